// Keeps the page's address in step with the state: whenever playback pauses, the fragment becomes a link to the moment shown.
// The code that reads and writes links is loaded on demand.

import type { Engine } from '../engine/engine';
import { lastUserAct } from '../model/branch';
import { hasWork } from '../model/saved_work';
import { initialState, type State } from '../model/state';
import type { Store } from '../model/store';
import { noStorage } from '../model/tab_storage';
import { pageAddress } from '../share/address';
import { frameWords } from '../text/frame';
import { type HistoryEntryState, PageHistory } from './page_history';

/** Delay (ms) before the address is updated. Some browsers allow only a hundred changes in half a minute. */
const WRITE_DELAY_MS = 700;

export interface LinkedElement extends HTMLElement {
  readonly link: string | null;
}

/** Whether a new history entry is due: for another story or a restart, but not for a link, which is in the address already. */
function beginsAnotherStory(before: State, after: State): boolean {
  const isStartedOver = after.currentBranch !== before.currentBranch && !after.hasInteracted;
  const isLinkOpening = after.isFromLink && !after.hasInteracted;
  return (
    !isLinkOpening &&
    (isStartedOver || after.story?.title !== before.story?.title || after.story?.level !== before.story?.level)
  );
}

export class AddressSync {
  readonly #host: LinkedElement;
  readonly #history: PageHistory;
  /** The element is opening what its address or attributes say. That makes no new entry in the history. */
  isOpening = false;
  #lastState = initialState;
  /** The position of the user's last action in what was drawn. */
  #lastActPosition: number | undefined;
  #engine: Engine | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `navigated` is called when the address asks for something else. */
  constructor(host: LinkedElement, navigated: () => void, signal: AbortSignal) {
    this.#host = host;
    this.#history = new PageHistory(host, navigated, signal);
    signal.addEventListener('abort', () => this.#cancelWrite());
  }

  get remembered(): HistoryEntryState {
    return this.#history.remembered;
  }

  /** Chromium drops `history.state` if the address is updated while a reload waits for the server. This puts the id back. */
  recoverEntryId(entryId: unknown): void {
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    if (navigation?.type === 'reload' && history.state === null && typeof entryId === 'string')
      this.#history.remember({ entryId });
  }

  /** Called with every state that is drawn. */
  update(state: State, store: Store): void {
    const before = this.#lastState;
    const { playing, hasInteracted, shown, story, problem: trouble } = state;
    this.#lastState = state;
    if (trouble !== before.problem && trouble?.kind === 'engine-stopped') void this.#makePanicLink(store, trouble);
    if (!this.#host.hasAttribute('fragment') || this.isOpening || shown === null) {
      this.#cancelWrite();
      return;
    }
    if (beginsAnotherStory(before, state)) {
      this.#cancelWrite();
      this.#history.pushStory(story?.name ?? null, story?.level);
    }
    if (store.storage !== noStorage && hasWork(state)) this.#history.identify();
    if (state.clusterOpen !== before.clusterOpen) this.#history.remember({ clusterOpen: state.clusterOpen });

    // Free play never pauses, so while it plays the address is updated after each action and each new caption.
    const act = lastUserAct(shown.timeline);
    const hasChanged =
      act?.position !== this.#lastActPosition || shown.caption?.headline !== before.shown?.caption?.headline;
    this.#lastActPosition = act?.position;
    // Only the engine can make a link, so an act on a reel gets its link when the engine takes over from the reel.
    const isTakeover = store.engine !== this.#engine;
    this.#engine = store.engine;
    // While playing, a pending write is not postponed: quick actions would delay it for ever.
    const needsNewWrite = (hasChanged || isTakeover) && this.#timer === undefined;
    if (playing !== null && !needsNewWrite) return;
    this.#cancelWrite();
    // Free play that was only watched keeps the plain address, which opens it playing.
    const isOnlyWatched = story?.title === frameWords.freePlay && this.#host.link === null;
    const differsFromQuery = hasInteracted || store.showsPastedNames || this.#history.needsLinkFor(story?.name ?? null);
    if (differsFromQuery && (act !== undefined || (playing === null && !isOnlyWatched)))
      this.#timer = setTimeout(() => void this.#write(store), WRITE_DELAY_MS);
  }

  /** Puts a link into the address, without an entry of its own in the history. */
  replaceLink(link: string): void {
    if (!this.isOpening) this.#history.replaceLink(link);
  }

  #cancelWrite(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  async #write(store: Store): Promise<void> {
    this.#timer = undefined;
    const { currentBranch: branch } = store.state;
    const share = await import('../share/make').catch(() => null);
    const link = await share?.makeLink(store);
    if (!link || store.state.currentBranch !== branch) return;
    if (store.showsPastedNames) this.#history.remember({ privateLink: link });
    else this.replaceLink(link);
  }

  /** Makes the link that reproduces a crash of the engine. */
  async #makePanicLink(store: Store, trouble: State['problem']): Promise<void> {
    const share = await import('../share/make').catch(() => null);
    const link = await share?.makeFaultLink(store);
    if (link && store.state.problem === trouble && !store.showsPastedNames)
      store.set({ panicLink: pageAddress(this.#host) + link });
  }
}
