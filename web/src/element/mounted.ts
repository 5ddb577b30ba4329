// The playground inside an element that has scrolled into view. It loads the story, owns the store, and renders each state
// into the shadow root. This is where the main script begins.

import { html, render } from 'lit/html.js';
import { inTime, takeOverDownloads } from '../engine/download';
import type { StartedDownload } from '../engine/early_download';
import type { EngineHost } from '../engine/engine';
import type { ReelFiles } from '../engine/reel_files';
import { FREE_PLAY, FREE_PLAY_REEL } from '../model/free_play';
import type { Intent } from '../model/intent';
import type { SavedWork } from '../model/saved_work';
import type { State } from '../model/state';
import { initialState } from '../model/state';
import { Store } from '../model/store';
import type { StoryRequest } from '../model/story_opener';
import { noStorage, type TabStorage, tabStorage, tryStorage } from '../model/tab_storage';
import { fallback } from '../panel/fallback';
import { clickerKey } from '../panel/keys';
import { fetchPanels, onDemand, onPanelsLoaded, panelsStyle } from '../panel/on_demand';
import style from '../panel/panel.css?inline';
import { loading, playground } from '../panel/playground';
import { trouble } from '../panel/trouble';
import { fitRemTo, sheet } from '../render/sheet';
import { documentTitle } from '../text/document';
import { language } from '../text/language';
import { partLoading, partMissing, type Trouble, troubleText } from '../text/trouble';
import { tokens } from '../tokens/tokens';
import { AddressSync, type LinkedElement } from './address_sync';
import { containKeys } from './contain_keys';
import { type Dialogs, dialogsOf } from './dialogs';
import { ElementEvents } from './events';
import { Loader, type PrefetchedReel } from './loader';
import { canOpenInFull, openInFull } from './open_in_full';
import { followPageTheme } from './page_theme';
import { listenForPastes } from './pastes';
import { PictureHost } from './picture_host';
import { StorySource } from './story_source';
import { WorkKeeper } from './work_keeper';

/** The full page remembers under this key whether the details are open. */
const DETAILS_KEY = 'highwater-details';

/** What the entry script passes in. Importing these instead would make the bundler split off another file. */
export interface EntryScript {
  reelFiles: ReelFiles;
  startedDownloads: Map<string, StartedDownload>;
  opensFreePlay(host: HTMLElement): boolean;
}

export function mount(host: LinkedElement, entry: EntryScript, prefetched: PrefetchedReel | null): MountedPlayground {
  takeOverDownloads(entry.startedDownloads);
  return new MountedPlayground(host, entry, prefetched);
}

export class MountedPlayground {
  readonly #host: LinkedElement;
  readonly #root: ShadowRoot;
  readonly #source: StorySource;
  readonly #opensFreePlay: EntryScript['opensFreePlay'];
  readonly #loader: Loader;
  readonly #address: AddressSync;
  readonly #storage: TabStorage;
  readonly #work: WorkKeeper;
  /** These belong to the store, and end with it. */
  #dialogs: Dialogs | null = null;
  /** Removes all listeners and observers. */
  readonly #unmounting = new AbortController();
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  #store: Store | null = null;
  #pictureHost: PictureHost | null = null;
  #queued: Intent[] = [];
  /** The story is still being computed, so `highwater-ready` has not been dispatched yet. */
  #isReadyPending = false;
  #wasFinderOpen = false;
  readonly #events: ElementEvents;
  /** Numbers the loads, so that the result of a superseded one is ignored. */
  #loadCount = 0;

  constructor(host: LinkedElement, { reelFiles, opensFreePlay }: EntryScript, prefetched: PrefetchedReel | null) {
    const { signal } = this.#unmounting;
    this.#source = new StorySource(host, () => this.#open(), signal);
    this.#opensFreePlay = opensFreePlay;
    this.#host = host;
    const callbacks = {
      engineWanted: () => void this.#loadEngineForTakeover(),
      recordedActsArrived: () => this.#store?.recordedActsLoaded(),
      storyWanted: (name: string | null) => void this.#load(name === null ? null : { name }, null),
    };
    this.#loader = new Loader(reelFiles, callbacks, prefetched);
    // The full page always needs the engine. Request it now, while the network is idle.
    if (this.#isFullPage && !this.#isMinimal) void this.#loader.engine();
    this.#events = new ElementEvents(host);
    this.#address = new AddressSync(host, () => this.#open(), signal);
    // A page in a frame is an embed.
    this.#storage = this.#isFullPage && !this.#isMinimal && window === window.top ? tabStorage : noStorage;
    this.#work = new WorkKeeper(this.#storage, this.#address, () => this.#store, signal);
    this.#root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    // Remove the placeholder that showed the fallback content.
    this.#root.querySelector('slot')?.remove();
    fitRemTo(this.#root);
    this.#root.adoptedStyleSheets = [sheet(tokens + style)];
    this.#adoptPanelStyles();
    followPageTheme(this.#root, signal);
    listenForPastes(host, (intent) => this.send(intent), signal);
    containKeys(this.#root, signal);
    const stopWatchingPanels = onPanelsLoaded(() => {
      this.#adoptPanelStyles();
      this.#redraw();
    });
    signal.addEventListener('abort', stopWatchingPanels);
    this.#reducedMotion.addEventListener('change', this.#motionChanged, { signal });
    host.addEventListener('fullscreenchange', this.#redraw, { signal });
    addEventListener('keydown', this.#onPageKeyDown, { signal });
    if (this.#isFullPage && !this.#isMinimal && tryStorage(() => localStorage.getItem(DETAILS_KEY)))
      this.#queued.push({ want: 'details', open: true });
    if (language && host.matches('[data-free-play]')) {
      document.documentElement.lang = language.tag;
      document.title = documentTitle;
    }
    this.#open();
  }

  /** Null while no story is open. */
  get store(): Store | null {
    return this.#store;
  }

  /** Intents are queued until a story is ready. */
  send(intent: Intent): void {
    if (this.#store === null || this.#isReadyPending) this.#queued.push(intent);
    else this.#store.send(intent);
  }

  attributeChanged(name: string): void {
    if (name === 'controls') this.#redraw();
    else this.#open();
  }

  unmount(): void {
    this.#work.save();
    this.#isReadyPending = false;
    this.#loadCount += 1;
    this.#closeStore();
    this.#unmounting.abort();
    render(html``, this.#root);
  }

  /** The store is forgotten too, so that a download which arrives later cannot make it draw again. */
  #closeStore(): void {
    this.#pictureHost?.end();
    this.#store?.close();
    for (const dialog of this.#dialogs ?? []) dialog.end();
    this.#pictureHost = this.#store = this.#dialogs = null;
  }

  /** Loads what the element should show: work saved before a reload, else a link, else what its attributes name. */
  #open(): void {
    this.#address.isOpening = true;
    const { privateLink, clusterOpen } = this.#address.remembered;
    const link = this.#host.link ?? privateLink ?? null;
    if (clusterOpen) this.#queued.push({ want: 'your-cluster', open: true });
    const change = link === null ? this.#host.getAttribute('what-if') : null;
    const time = this.#host.hasAttribute('at') ? 'shown' : null;
    if (change !== null) this.#queued.push({ want: 'what-if', whatIf: { change, time } });
    const work = this.#store === null ? this.#work.find() : null;
    if (work !== null) void this.#loadWork(work);
    else if (link === null) void this.#loadFromAttributes();
    else void this.#loadLink(link);
  }

  /** After a reload. The saved work is newer than the link in the address, and has the other branches too. */
  async #loadWork(work: SavedWork): Promise<void> {
    const loadNumber = ++this.#loadCount;
    render(html`<slot></slot>${loading()}`, this.#root);
    const name = work.branches.heads.find((head) => head?.name)?.name;
    const engine = await (name ? this.#loader.engineFor({ name }) : this.#loader.engine());
    if (loadNumber !== this.#loadCount) return;
    if ('failed' in engine) return this.#showDownloadError(engine.failed, () => this.#open());
    this.#store = this.#makeStore(engine.host);
    this.#store.restore(work, () => {
      this.#work.forget();
      queueMicrotask(() => this.#open());
    });
    this.#announceReady();
    this.#prefetchWhenIdle(loadNumber);
  }

  async #loadFromAttributes(): Promise<void> {
    const loadNumber = ++this.#loadCount;
    // The fallback content stays until the story can be shown.
    if (this.#store === null) render(html`<slot></slot>${loading(partLoading('story'))}`, this.#root);
    const page = this.#host.getAttribute('learn');
    const level = page ? await this.#source.level(page) : null;
    const request = level ?? (this.#opensFreePlay(this.#host) ? { text: FREE_PLAY } : await this.#source.story());
    if (loadNumber !== this.#loadCount) return;
    if (page !== null && level === null) this.#queued.push({ want: 'learn', page });
    if (request !== null && 'problem' in request)
      this.#fallBack({ kind: 'story-broken', message: request.problem }, () => this.#open());
    else await this.#load(request, this.#host.getAttribute('at'));
  }

  /** Opening a link replays it in the engine, unless it points to a recorded moment of an unchanged shipped story. */
  async #loadLink(link: string): Promise<void> {
    const loadNumber = ++this.#loadCount;
    if (this.#store === null) render(html`<slot></slot>${loading(partLoading('link'))}`, this.#root);
    const isInAddress = link === location.hash;
    // After a failure the address follows the run on screen again, so another try puts the link back.
    const retry = () => {
      if (isInAddress) this.#address.replaceLink(link);
      this.#open();
    };
    const share = await this.#importLinkReader(retry);
    if (loadNumber !== this.#loadCount) return;
    if (share === null) return this.#showDownloadError(partMissing('link'), retry);
    if (this.#store === null) {
      const isShown = await this.#showLinkOnReel(share, link, loadNumber);
      if (isShown || loadNumber !== this.#loadCount) return;
      render(html`<slot></slot>${loading()}`, this.#root);
    }
    const story = await share.linkedStory(link);
    if (loadNumber === this.#loadCount) this.#store?.awaitEngine();
    const engine = await (story === null ? this.#loader.engine() : this.#loader.engineFor(story));
    if (loadNumber !== this.#loadCount) return;
    if ('failed' in engine) return this.#showDownloadError(engine.failed, retry);
    const opened = await share.openLink(link, engine.host.engine);
    const level = 'text' in opened ? await this.#source.levelWithText(opened.text) : undefined;
    if (loadNumber !== this.#loadCount) return;
    this.#store ??= this.#makeStore(engine.host);
    if ('trouble' in opened) this.#store.refuseLink(opened.trouble);
    else this.#store.openLink(engine.host, level ? { ...opened, head: { ...opened.head, level } } : opened);
    this.#announceReady();
    this.#prefetchWhenIdle(loadNumber);
  }

  /** Loads the script that reads links. Null if that fails. */
  #importLinkReader(retry: () => void) {
    const script = import('../share/open');
    return (
      this.#store?.download('link', script, retry) ?? inTime('the script that reads links', script).catch(() => null)
    );
  }

  /** False if the link needs the engine. */
  async #showLinkOnReel(share: typeof import('../share/open'), link: string, loadNumber: number): Promise<boolean> {
    const linked = await share.linkedStory(link);
    const reel = linked?.hasActs === false ? await this.#loader.reel(linked.name) : null;
    if (reel === null) return false;
    const opened = await share.openLink(link, reel.engine);
    if ('trouble' in opened || opened.head.name !== linked?.name || loadNumber !== this.#loadCount) return false;
    this.#store = this.#makeStore(reel);
    if (!this.#store.openLinkOnReel(reel, opened)) {
      this.#closeStore();
      return false;
    }
    this.#announceReady();
    this.#prefetchWhenIdle(loadNumber);
    return true;
  }

  /** Opens a story from its reel if it has one, otherwise in the engine. */
  async #load(request: StoryRequest, at: string | null): Promise<void> {
    const loadNumber = ++this.#loadCount;
    const isGivenAsText = request !== null && 'text' in request;
    const reel =
      isGivenAsText && request.text !== FREE_PLAY
        ? null
        : await this.#loader.reel(isGivenAsText ? FREE_PLAY_REEL : (request?.name ?? null));
    if (loadNumber !== this.#loadCount) return;
    if (reel === null) await this.#openInEngine(loadNumber, request, at);
    else {
      // The first picture has all it needs, so the network is free while it is drawn.
      if (!this.#isMinimal) void this.#loader.engine();
      this.#openOnHost(reel, request, at);
    }
    this.#prefetchWhenIdle(loadNumber);
  }

  /** Opens a story that has no reel, once the engine has loaded. */
  async #openInEngine(loadNumber: number, request: StoryRequest, at: string | null): Promise<void> {
    if (this.#store === null) render(html`<slot></slot>${loading()}`, this.#root);
    const engine = await this.#loader.engineFor(request);
    if (loadNumber !== this.#loadCount) return;
    if ('host' in engine) this.#openOnHost(engine.host, request, at);
    else this.#showDownloadError(engine.failed, () => void this.#load(request, at));
  }

  /** Loads the engine to take over from the reel. After a failure, the next call tries again. */
  async #loadEngineForTakeover(): Promise<void> {
    const loadNumber = this.#loadCount;
    const engine = await this.#loader.engine();
    if (loadNumber !== this.#loadCount) return;
    if ('host' in engine) this.#store?.engineLoaded(engine.host);
    else this.#store?.engineFailed(engine.failed);
  }

  /** Downloads what may be needed later, the most urgent first, because the files share the bandwidth. */
  #prefetchWhenIdle(loadNumber: number): void {
    if (this.#isMinimal || this.#store === null) return;
    whenIdle(async () => {
      if (loadNumber === this.#loadCount) await this.#loadEngineForTakeover();
      if (loadNumber !== this.#loadCount) return;
      await Promise.all([fetchPanels(), this.#loadStoryList()]);
      if (this.#storage !== noStorage) onDemand('offerLanguage')(false, this.#root);
      // A failure is reported later, when a story's text is needed.
      await this.#loader.storyTexts().catch(() => {});
    });
  }

  async #loadStoryList(): Promise<void> {
    const stories = await this.#loader.stories();
    if (this.#store !== null && stories.length > 0) this.#store.set({ stories });
  }

  #openOnHost(engineHost: EngineHost, request: StoryRequest, at: string | null): void {
    this.#store ??= this.#makeStore(engineHost);
    this.#store.openIn(engineHost, request, at);
    this.#announceReady();
  }

  /** Dispatches `highwater-ready` and sends the queued intents. While the story is still computed, `#draw` calls this again later. */
  #announceReady(): void {
    this.#isReadyPending = this.#store?.state.opening != null;
    if (this.#isReadyPending) return;
    this.#address.isOpening = false;
    const { shown, trouble } = this.#store?.state ?? initialState;
    if (shown !== null) this.#events.ready();
    else if (trouble !== null && !this.#isFullPage && troubleText(trouble).way === 'first-story')
      this.#fallBack(trouble);
    for (const intent of this.#queued.splice(0)) this.send(intent);
  }

  #makeStore(engineHost: EngineHost): Store {
    return new Store(engineHost, (state) => this.#draw(state), this.#reducedMotion.matches, this.#storage);
  }

  /** Adds the style sheet of the lazily loaded panels, once it has arrived. */
  #adoptPanelStyles(): void {
    const style = panelsStyle();
    if (style === null) return;
    const { adoptedStyleSheets: sheets } = this.#root;
    if (!sheets.includes(sheet(style))) sheets.push(sheet(style));
  }

  /** The embedded story cannot be played: shows the fallback content and the error. */
  #fallBack(failure: Trouble, retry: (() => void) | null = null): void {
    if (failure !== this.#store?.state.trouble) this.#events.trouble(failure);
    const { title, text } = troubleText(failure);
    console.warn(`${title} ${text}`, this.#host);
    this.#closeStore();
    render(fallback(failure, retry), this.#root);
  }

  /** Reports a failed download and offers another try. A run that is on screen stays. */
  #showDownloadError(failure: Trouble, retry: () => void): void {
    if (this.#store !== null) {
      this.#address.isOpening = false;
      this.#store.downloadFailed(failure, retry);
      return;
    }
    this.#events.trouble(failure);
    render(
      html`<div class="main">
        ${trouble(failure, retry, null)}
        <slot></slot>
      </div>`,
      this.#root,
    );
  }

  get #isFullPage(): boolean {
    return this.#host.hasAttribute('fragment');
  }

  get #isMinimal(): boolean {
    return this.#host.getAttribute('controls') === 'minimal' && document.fullscreenElement !== this.#host;
  }

  /** A challenge has its own buttons for the moves that it allows, and a story of the course is there to be watched. */
  get #canActOnStage(): boolean {
    const { shown, story } = this.#store?.state ?? initialState;
    return !this.#isMinimal && shown?.lesson !== 'challenge' && !story?.level;
  }

  #draw(state: State): void {
    render(
      playground(
        state,
        this.#isMinimal,
        (intent) => {
          if (intent.want === 'details' && this.#storage !== noStorage)
            tryStorage(() =>
              intent.open ? localStorage.setItem(DETAILS_KEY, 'open') : localStorage.removeItem(DETAILS_KEY),
            );
          this.#store?.send(intent);
        },
        canOpenInFull(this.#host) ? this.#openInFull : null,
      ),
      this.#root,
    );
    const { shown } = state;
    if (this.#store !== null) {
      this.#address.update(state, this.#store);
      this.#dialogs ??= dialogsOf(this.#host, this.#root, this.#store, (link) => this.#address.replaceLink(link));
      for (const dialog of this.#dialogs) dialog.update(state);
    }
    this.#events.update(state);
    const opensFinder = state.finderOpen && !this.#wasFinderOpen;
    this.#wasFinderOpen = state.finderOpen;
    if (opensFinder) void this.#loadStoryList();
    if (this.#isReadyPending && state.opening === null)
      queueMicrotask(() => this.#isReadyPending && this.#announceReady());
    if (shown === null || this.#store === null) return;
    this.#pictureHost ??= new PictureHost(this.#root, this.#store, () => this.#canActOnStage);
    this.#pictureHost.draw();
  }

  readonly #redraw = () => {
    if (this.#store !== null) this.#draw(this.#store.state);
  };

  readonly #openInFull = () => {
    if (this.#store !== null) void openInFull(this.#host, this.#store);
  };

  /** On the full page a presenter's clicker works before anything has the focus. */
  readonly #onPageKeyDown = (event: KeyboardEvent) => {
    if (this.#isFullPage && event.target === document.body && this.#store !== null)
      clickerKey(event, this.#store.state, (intent) => this.send(intent));
  };

  readonly #motionChanged = () => this.#store?.set({ reducedMotion: this.#reducedMotion.matches });
}

/** Defers work until the browser has finished drawing. */
function whenIdle(work: () => void): void {
  if ('requestIdleCallback' in globalThis) requestIdleCallback(work, { timeout: 2000 });
  else setTimeout(work, 200);
}
