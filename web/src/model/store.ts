// The only writer of the state: it passes each intent to the part that handles it and publishes the new state. If the engine
// panics, it rebuilds the run.
// An intent is a request of the user. `host.reel` is defined only while a reel stands in for the engine.

import type { Engine, EngineHost } from '../engine/engine';
import type { Suggestion } from '../engine/explain';
import type { Mark, StoryError } from '../engine/view';
import type { Viewport } from '../engine/viewport';
import type { Problem, ProblemText } from '../text/problem';
import { Actions } from './actions';
import type { StoryHead } from './branch';
import { Branches } from './branches';
import type { Comparison } from './comparison';
import { type Download, Downloads } from './downloads';
import { sameEntity } from './entity';
import { FREE_PLAY } from './free_play';
import { Handover } from './handover';
import type { Intent } from './intent';
import type { OpenedLink } from './link_content';
import { LinkOpener } from './link_opener';
import { openMenu } from './open_menu';
import { adjacentMoment, previousStop } from './playback_plan';
import { Player } from './player';
import { Presenter } from './presenter';
import type { EngineCall, Run, RunSource } from './run';
import { hasWork, type SavedWork } from './saved_work';
import { SliceRunner } from './slices';
import type { State } from './state';
import { StoryOpener, type StoryRequest } from './story_opener';
import { noStorage, type TabStorage } from './tab_storage';

export class Store {
  /** For what has to outlive a reload. */
  readonly storage: TabStorage;
  readonly download: Download;
  /** Set while two runs are side by side. It then takes the intents that move in time. */
  comparison: Comparison | null = null;
  /** Sees each intent first, and returns true if it has dealt with it. A lesson changes what some intents mean. */
  intercept: ((intent: Intent) => boolean) | undefined;
  readonly #downloads: Downloads;
  readonly #presenter: Presenter;
  readonly #player: Player;
  readonly #branches: Branches;
  readonly #slices: SliceRunner;
  readonly #opener: StoryOpener;
  readonly #links: LinkOpener;
  readonly #actions: Actions;
  readonly #handover: Handover;
  #stopListening: () => void;
  /** The call during which the engine panicked. */
  failedCall: EngineCall | null = null;

  constructor(host: EngineHost, show: (state: State) => void, reducedMotion = false, storage = noStorage) {
    this.storage = storage;
    this.#presenter = new Presenter(host, show, reducedMotion);
    this.#downloads = new Downloads(this.#presenter);
    this.download = this.#downloads.download;
    this.#handover = new Handover(this.#presenter);
    this.#player = new Player(
      this.#presenter,
      (work) => this.#withPanicRecovery(work),
      () => this.send({ kind: 'play-on' }),
    );
    this.#branches = new Branches(this.#presenter);
    this.#slices = new SliceRunner(
      (opening) => {
        if (opening !== this.state.progressPercent) this.#presenter.set({ progressPercent: opening });
      },
      (work, host) => this.#withPanicRecovery(work, host),
    );
    const parts = [this.#presenter, this.#player, this.#branches, this.#slices] as const;
    this.#opener = new StoryOpener(...parts);
    // Only the full page has a storage.
    this.#opener.isPage = storage !== noStorage;
    this.#links = new LinkOpener(...parts);
    this.#actions = new Actions(...parts);
    this.#stopListening = host.onRestart(() => this.#rebuild());
  }

  get state(): State {
    return this.#presenter.state;
  }

  get digest(): string | null {
    return this.read((run, { shown }) => shown && run.digest(shown.position));
  }

  get storyText(): string | null {
    return this.#withPanicRecovery(() => this.#presenter.run?.session.text() ?? null) ?? null;
  }

  /** The picture needs another part of the board. */
  setViewport(viewport: Viewport): void {
    if (this.#presenter.viewport === viewport) return;
    this.#presenter.viewport = viewport;
    this.refresh();
  }

  open(request: StoryRequest, at: string | null = null): void {
    this.#withPanicRecovery(() => this.#opener.open(request, at));
  }

  /** Opens a story on a reel or in the engine. */
  openIn(host: EngineHost, request: StoryRequest, at: string | null = null): void {
    this.#withPanicRecovery(() => {
      this.#startOn(host);
      this.#opener.open(request, at);
    }, host);
  }

  /** Sets what does not come from the run or from an intent. */
  set(change: Partial<Pick<State, 'stories' | 'panicLink' | 'reducedMotion'>>): void {
    this.#presenter.set(change);
  }

  /** Whether the story is somebody's own cluster, whose names must not reach a link unasked. */
  get showsPastedNames(): boolean {
    return this.read(({ story }) => this.engine.hasPastedNames(story)) ?? false;
  }

  /** Switches to the engine only if the link is valid. Otherwise the current run stays. */
  openLink(host: EngineHost, link: OpenedLink): void {
    this.#withPanicRecovery(() => this.#links.open(host, link, () => this.#startOn(host)), host);
  }

  /** Shows a link on its story's reel. If the reel lacks that moment, returns false and changes nothing. */
  openLinkOnReel(host: EngineHost, link: OpenedLink): boolean {
    return (
      this.#withPanicRecovery(() => this.#links.openOnReel(host.engine, link, () => this.#startOn(host)), host) ?? false
    );
  }

  refuseLink(words: ProblemText): void {
    if (this.state.actsWaiting === 0) this.#presenter.set({ isWaitingForDownload: false });
    this.#withPanicRecovery(() => this.#links.refuse(words));
  }

  /** Shows the loading notice, unless the engine has taken over already. */
  awaitEngine(): void {
    if (this.#presenter.host.reel !== undefined) this.#presenter.set({ isWaitingForDownload: true });
  }

  /** What was asked for could not be downloaded. The run on screen stays. */
  downloadFailed(trouble: Problem, retry: () => void): void {
    this.#presenter.set({ isWaitingForDownload: false, loadingPart: null });
    this.#downloads.fail(trouble, retry);
  }

  /** Null if nothing would be lost by a reload. */
  savedWork(): SavedWork | null {
    const branches = hasWork(this.state) ? this.#withPanicRecovery(() => this.#branches.saved()) : null;
    if (!branches) return null;
    const { selected, openPartition, pace, idleMessages, diskLayer, draft, whatIf } = this.state;
    const view = { selected, openPartition, pace, idleMessages, diskLayer, draft, whatIf };
    return { format: 1, branches, view, waiting: this.#handover.waitingActs };
  }

  /** Needs the engine. `failed` is called if that cannot play the work any more. */
  restore(work: SavedWork, failed: () => void): void {
    this.#withPanicRecovery(() =>
      this.#actions.restore(work, (isRestored) => {
        if (!isRestored) return failed();
        for (const intent of work.waiting) this.#handle(intent);
      }),
    );
  }

  /** Queries the current run directly. Null while there is no run or no engine. */
  read<T>(work: (run: Run, state: State) => T): T | null {
    const { run, host, state } = this.#presenter;
    if (run === null || host.reel !== undefined) return null;
    return this.#withPanicRecovery(() => work(run, state)) ?? null;
  }

  /** Runs a line at the current position. Returns its error, if any. */
  act(line: string): StoryError | null {
    return this.#withPanicRecovery(() => this.#actions.act(line)) ?? null;
  }

  /** Like `act`, for a line that may let much time pass. Returns whether it is still being played. */
  actInSlices(...act: Parameters<Actions['actInSlices']>): boolean {
    return this.#withPanicRecovery(() => this.#actions.actInSlices(...act)) ?? false;
  }

  /** Runs another text and keeps the current run as a branch. Resolves to its error, if any; never, if the user stops it. */
  rerun(written: RunSource, story: StoryHead, at: 'here' | 'begin'): Promise<StoryError | null> {
    return new Promise((resolve) => this.#withPanicRecovery(() => this.#actions.rerun(written, story, at, resolve)));
  }

  get engine(): Engine {
    return this.#presenter.host.engine;
  }

  /** Lets code that is loaded on demand use the presenter and the player, with recovery from panics. */
  drive(work: (presenter: Presenter, player: Player) => void): void {
    this.#withPanicRecovery(() => work(this.#presenter, this.#player));
  }

  send(intent: Intent): void {
    if (this.comparison?.handle(intent) || this.intercept?.(intent)) return;
    if (intent.kind === 'recover' && this.#downloads.retry()) return;
    const recorded = this.#placeOfRecorded(intent);
    if (recorded !== null) this.#withPanicRecovery(() => this.#actOnReel(intent, recorded));
    else if (intent.kind === 'recover' && this.#links.awaitsConfirmation)
      this.#withPanicRecovery(() => this.#links.playAnyway());
    else if (this.#handover.queueIfEngineNeeded(intent)) this.#takeOver();
    else this.#withPanicRecovery(() => this.#handle(intent));
  }

  /** The engine has loaded. It takes over from the reel when playback pauses. */
  engineLoaded(host: EngineHost): void {
    this.#handover.offer(host);
    this.#takeOver();
  }

  /** Free play's precomputed first acts have loaded. Sends the waiting intents again, as the reel may now serve them. */
  recordedActsLoaded(): void {
    if (this.state.actsWaiting === 0 || !this.state.isWaitingForDownload) return;
    this.#withPanicRecovery(() => {
      for (const intent of this.#handover.takeQueue()) this.send(intent);
    });
  }

  /** The engine could not be loaded; the reel goes on. */
  engineFailed(trouble: Problem): void {
    this.#handover.refuse(trouble);
  }

  /** Reads the current position from the engine again. */
  refresh(): void {
    this.#withPanicRecovery(() => this.#presenter.refresh());
  }

  close(): void {
    this.#downloads.close();
    this.#slices.stop();
    this.#stopListening();
    this.#player.end();
    this.#branches.free();
  }

  // ── intents ──

  #handle<Kind extends Intent['kind']>(intent: Intent & { kind: Kind }): void {
    this.#handlers[intent.kind as Kind](intent, this.state);
  }

  readonly #handlers: { [Kind in Intent['kind']]: (intent: Intent & { kind: Kind }, state: State) => unknown } = {
    play: ({ direction }) => this.#player.play(direction),
    'play-on': () => this.#player.playPastEnd(),
    pause: () => this.#player.pause(),
    step: ({ by }) => this.#player.step(by),
    moment: ({ by }, { shown }) => shown && this.#player.go(adjacentMoment(shown, shown, by)),
    next: () => this.#next(),
    back: (_, { shown }) => shown && this.#player.go(previousStop(shown, shown)),
    go: ({ position, time }) => this.#player.go({ position, time: time ?? this.#presenter.timeOf(position) }),
    'go-ahead': ({ time }) => this.#player.goAhead(time),
    at: ({ at }) => this.#opener.goTo(at),
    scrub: ({ wallMs: wall }) => this.#player.scrub(wall),
    start: () => this.#presenter.run && this.#player.go(this.#presenter.run.timeline.begin),
    end: (_, { shown }) => shown && this.#player.go(shown.end),
    faster: () => this.#player.changePace(1),
    slower: () => this.#player.changePace(-1),
    pace: ({ pace }) => this.#player.setPace(pace),

    select: ({ entity, add }, { selected, alsoSelected }) => {
      if (entity !== null && add) return this.#presenter.selectAlso(entity);
      if (entity !== null) this.#presenter.set({ sideOpen: true });
      this.#presenter.select(sameEntity(entity, selected) && alsoSelected.length === 0 ? null : entity);
    },
    'select-more': () => this.#presenter.set({ isAddingToSelection: true, menu: null }),
    menu: ({ target, at = null }) =>
      target === null ? this.#presenter.set({ menu: null }) : openMenu(this.#presenter, this.#player, target, at),
    'menu-form': ({ key }, { menu }) => menu && this.#presenter.set({ menu: { ...menu, formKey: key, error: null } }),
    'menu-input': ({ key, value }, { formValues, menu }) =>
      this.#presenter.set({ formValues: { ...formValues, [key]: value }, menu: menu && { ...menu, error: null } }),

    act: ({ line }) => this.#actions.actAndPlay(line),
    controllers: ({ count, combined }) => this.#actions.setControllers(count, combined),
    'send-record': ({ partition, losesAnswer }) => this.#actions.sendRecord(partition, losesAnswer),
    draft: ({ change }, { draft }) => this.#presenter.refresh({ draft: { ...draft, ...change }, draftError: null }),
    produce: () => this.#actions.produce(),
    'produce-to': ({ partition }) => this.#actions.produceTo(partition),
    'return-to': ({ branch }) => this.#actions.returnTo(branch),
    rename: ({ branch, title }) => this.#branches.rename(branch, title),
    undo: () => this.#actions.undo(),
    redo: () => this.#actions.redo(),

    story: ({ listing }) => this.#opener.open({ name: listing.name }),
    'own-story': (story) => this.#opener.open(story),
    'free-play': ({ text = FREE_PLAY }) => {
      this.#player.waitsForReader = true;
      this.#opener.open({ text, isFreePlay: true });
    },
    'stop-opening': () => this.#opener.stop(),
    recover: () => this.#opener.recover(),
    dismiss: () => this.#presenter.set({ problem: null, idleStop: null }),

    ask: ({ question }) => this.#presenter.updatePanels({ userQuestion: question, tab: 'why', sideOpen: true }),
    tab: ({ tab }) => this.#presenter.updatePanels({ tab, sideOpen: true }),
    details: ({ open }) => this.#presenter.updatePanels({ lanesOpen: open, sideOpen: open }),
    'open-partition': ({ partition }) => this.#presenter.updatePanels({ openPartition: partition }),
    'lane-rows': ({ first }) => this.#presenter.refresh({ firstLane: first }),
    overview: ({ shown }) => this.#presenter.set({ overview: shown }),
    internals: ({ shown }) => this.#presenter.set({ internals: shown }),
    'idle-messages': ({ shown }) => this.#presenter.set({ idleMessages: shown }),
    'disk-layer': ({ shown }) => this.#presenter.set({ diskLayer: shown }),
    console: ({ view: of }) => this.#presenter.refresh({ console: of, menu: null }),
    'console-status': ({ words }, { console }) =>
      console && this.#presenter.set({ console: { ...console, status: words } }),
    'close-console': () => this.#presenter.refresh({ console: null }),
    ledger: ({ open }) => this.#presenter.refresh({ ledger: open ? { part: 'records', row: null } : null }),
    'ledger-part': ({ part }, { ledger }) => ledger && this.#presenter.set({ ledger: { ...ledger, part } }),
    'ledger-row': ({ row, record }, { selected }) => {
      this.#presenter.expandLedgerRow(row);
      if (row !== null && !sameEntity(record, selected)) this.#presenter.select(record);
    },

    rule: ({ rule }) => this.#presenter.set({ rule }),
    help: ({ open }) => this.#presenter.set({ helpOpen: open }),
    'find-story': ({ open }) => this.#presenter.set({ finderOpen: open }),
    learn: ({ page }) => this.#presenter.set({ coursePage: page }),
    metrics: ({ open }) => this.#setDialog(open, { metricsOpen: open }),
    'find-loss': ({ request }) => this.#setDialog(request !== null, { lossSearch: request }),
    'your-cluster': ({ open, pasted = null }) => this.#setDialog(open, { clusterOpen: open, pasted, whatIf: null }),
    edit: ({ editing }) => this.#setDialog(editing !== null, { editing, menu: null }),
    share: ({ open }, { playing }) => this.#setDialog(open && playing !== null, { shareOpen: open, menu: null }),
    'what-if': ({ whatIf }, { playing }) =>
      this.#setDialog(playing !== null, { whatIf, menu: null, hasInteracted: true }),
  };

  #setDialog(pauses: boolean, change: Partial<State>): void {
    if (pauses) this.#player.pause();
    this.#presenter.set(change);
  }

  #followSuggestion({ action }: Suggestion): void {
    if (action.kind === 'stories') this.send({ kind: 'find-story', open: true });
    else if (action.kind === 'line') this.send({ kind: 'act', line: action.line });
    else {
      // The suggestion to risk a record is followed by one to crash the leader in time.
      if (action.acks === '1') this.#player.waitsForReader = true;
      this.send({ kind: 'draft', change: { acks: action.acks } });
      this.send({ kind: 'send-record', partition: action.partition });
    }
  }

  /** *Next*: follows the suggestion if there is one, else plays to the story's next stop, else opens the next story. */
  #next(): void {
    const suggestion = this.state.shown?.suggestion ?? null;
    if (suggestion !== null) {
      this.#followSuggestion(suggestion);
      return;
    }
    if (this.state.shown?.nextAction !== 'story') {
      this.#player.next();
      return;
    }
    const following = this.#presenter.storyAfter();
    if (following !== undefined) this.send({ kind: 'story', listing: following });
  }

  #placeOfRecorded(intent: Intent): Mark | null {
    if (this.#presenter.host.reel === undefined) return null;
    if (intent.kind === 'act') return this.#handover.placeOfRecorded(intent.line);
    const line =
      intent.kind === 'send-record' && !intent.losesAnswer ? this.#actions.lineToSend(intent.partition) : null;
    return line === null ? null : this.#handover.placeOfRecorded(line);
  }

  /** The act runs where it was recorded, so that the engine later computes the very run that the user has seen. */
  #actOnReel(intent: Intent, place: Mark): void {
    // The reel may have been waiting at its end, from which the act leads away.
    const waiting = this.#handover.takeQueue().filter(({ kind }) => kind !== 'play-on');
    this.#player.go(place);
    // Forget the idle seconds that were watched beyond this place, so that they are not kept as a branch.
    this.#presenter.furthestPosition = place.position;
    this.#handle(intent);
    for (const other of waiting) this.send(other);
    this.#presenter.host.reel?.requestEngine();
  }

  #switchHost(host: EngineHost): void {
    this.#stopListening();
    this.#stopListening = host.onRestart(() => this.#rebuild());
    this.#presenter.host = host;
  }

  /** Another story is about to be shown, so the intents that wait for the old one are dropped. */
  #startOn(host: EngineHost): void {
    this.#switchHost(host);
    this.#handover.forget();
  }

  #takeOver(): void {
    const host = this.#handover.due;
    if (host === null) return;
    this.#switchHost(host);
    this.#withPanicRecovery(() => {
      for (const intent of this.#handover.takeOver(host)) this.#handle(intent);
    });
  }

  // ── panics ──

  /** Runs `work` with one redraw at its end. If the engine panics, restarts it, reports that and returns undefined. */
  #withPanicRecovery<T>(work: () => T, host = this.#presenter.host): T | undefined {
    try {
      const result = this.#presenter.together(work);
      this.#takeOver();
      return result;
    } catch (error) {
      if (!host.isPanic(error)) throw error;
      const position = this.state.shown?.position ?? 0;
      this.failedCall = this.#presenter.run?.pendingCall ?? null;
      host.restart();
      if (this.state.shown !== null) {
        const { position: rebuilt } = this.state.shown;
        this.#presenter.set({ problem: { kind: 'engine-stopped', position, rebuilt }, panicLink: null });
      }
      return undefined;
    }
  }

  /** Builds the run again in a fresh engine, at the place that was shown. */
  #rebuild(): void {
    const presenter = this.#presenter;
    const { run } = presenter;
    const { shown } = presenter.state;
    this.#player.end();
    if (run === null || shown === null) {
      this.#opener.broken({ kind: 'engine-stopped-for-good' });
      return;
    }
    try {
      run.rebuild();
      run.extendToPosition(shown.position);
      presenter.set({ playing: null, skipping: null });
      presenter.replan();
      presenter.showAt({ position: Math.min(shown.position, run.timeline.end.position), time: shown.time });
    } catch (error) {
      if (!presenter.host.isPanic(error)) throw error;
      presenter.run = null;
      this.#opener.broken({ kind: 'engine-stopped-for-good' });
    }
  }
}
