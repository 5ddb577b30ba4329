// The only writer of the page's state. It passes each intent to the part that handles it:
// - The presenter holds the state and the run. A run is a story with the user's acts; its session is its instance in
//   the engine.
// - The player moves through the run.
// - Branches are the versions of the run that the user can return to, such as the one before an undo.
// - The slice runner splits a long computation into slices, between which the page can draw.
// - A driver is a feature that takes over some intents, such as those that move in time.
// - The handover queues the intents that need a session, until the engine has loaded and takes over from a reel.
// - Interruptions stop playback while a menu or a dialog is open, and let it carry on afterwards.
// The parts that need a session are downloaded with the engine; see `session_parts.ts`.
// After a panic the run is rebuilt. If a reel fails, the engine takes over.

import type { Suggestion } from '../../../types/explain';
import type { ActionRequest, StoryError } from '../../../types/view';
import type { EngineHost } from '../../engine/engine';
import type { Host, ReelHost } from '../../engine/host';
import { outdatedStamps } from '../../engine/module_stamp';
import type { PrecomputedAct } from '../../engine/reel';
import type { Viewport } from '../../engine/viewport';
import { type LazyPart, type Problem, type ProblemText, playbackFailed } from '../../text/problem';
import type { Words } from '../../text/words';
import { FREE_PLAY, FREE_PLAY_CLUSTERS, isSendingSteadily } from '../playback/free_play';
import { adjacentMoment, previousStop } from '../playback/playback_plan';
import { PAUSED, Player } from '../playback/player';
import type { AdviceRunner } from '../run/advice';
import type { StoryMetadata } from '../run/branch';
import { Branches } from '../run/branches';
import { type AnyRun, ReelRun } from '../run/reel_run';
import type { EngineCall, Run, RunSource } from '../run/run';
import { SEEN_LESSONS_KEY } from '../run/tour_lessons';
import type { OpenedLink } from '../saved/link_content';
import { hasWork, type SavedWork } from '../saved/saved_work';
import { noStorage } from '../saved/tab_storage';
import type { Draft } from '../subjects/draft';
import { type Entity, isServer, sameEntity } from '../subjects/entity';
import type { LessonStage } from '../subjects/moves';
import { ActPlayer } from './act_player';
import type { Actions } from './actions';
import { closingDock, isInStillTab, isTabOpen, needsSession, openingTab } from './dock';
import { type Download, downloadWithNotices, offerReloadIfNeeded, showFailedDownload } from './downloads';
import type { Driver, Steer } from './driver';
import { Handover, movesInTime } from './handover';
import type { FailedStory, Intent, Tab } from './intent';
import { Interruptions, isCovered, type Reason } from './interruptions';
import type { LinkOpener } from './link_opener';
import type { PageRoute } from './page';
import { Presenter } from './presenter';
import { select, toggleSelected } from './selection';
import type { SessionParts } from './session_parts';
import type { ShownRun, State } from './state';
import type { StoreCore } from './store_part';
import { StoryOpener, type StoryRequest } from './story_opener';

type Handler<Kind extends Intent['kind']> = (intent: Intent & { kind: Kind }, state: State) => unknown;

let sessionScript: typeof import('./session_parts') | null = null;

/** This has to resolve before a store is given the engine or a link. */
export async function loadSessionParts(): Promise<void> {
  sessionScript ??= await import('./session_parts');
}

export class Store {
  readonly download: Download;
  /** False in an embed, which must not use the storage of the site around it. */
  readonly isFullPage: boolean;
  /** The call during which the engine panicked. */
  failedCall: EngineCall | null = null;
  readonly #presenter: Presenter;
  readonly #player: Player;
  readonly #branches: Branches;
  readonly #stories: StoryOpener;
  readonly #actPlayer: ActPlayer;
  #createdSessionParts: SessionParts | null = null;
  readonly #handover: Handover;
  readonly #interruptions: Interruptions;
  readonly #drivers: Driver[] = [];
  /** Opens again what the element has opened last, once the engine has taken over. */
  #reopen = (_host: EngineHost) => {};
  /** A branch belongs to the host that it was started on, so every host used so far is watched for restarts. */
  readonly #stopWatchingByHost = new Map<EngineHost, () => void>();

  /** `storage` is for what has to outlive a reload. Only the full page has one. */
  constructor(
    words: Words,
    host: Host,
    redraw: (state: State) => void,
    reducedMotion = false,
    readonly storage = noStorage,
    readonly pages: readonly PageRoute[] = [],
  ) {
    this.#presenter = new Presenter(words, host, redraw, reducedMotion);
    const seenLessons = storage.read(SEEN_LESSONS_KEY);
    if (Array.isArray(seenLessons)) this.#presenter.state.seenLessons = seenLessons;
    this.download = downloadWithNotices(this.#presenter, storage !== noStorage);
    this.#player = new Player(
      this.#presenter,
      this.#playFrame,
      () => this.send({ kind: 'play-past-end' }),
      () => this.#sessionParts.pastEnd,
    );
    this.#branches = new Branches(this.#presenter, this.#player, (...saved) =>
      this.#sessionParts.runFromSaved(...saved),
    );
    this.#stories = new StoryOpener(this.#core, () => sessionScript && this.#sessionParts.sliceRunner);
    this.#stories.isFullPage = this.isFullPage = storage !== noStorage;
    this.#stories.onFailed = this.#editFailedStory;
    this.#actPlayer = new ActPlayer(...this.#core);
    this.#handover = new Handover(...this.#core);
    this.#interruptions = new Interruptions(...this.#core);
    this.#useHost(host);
  }

  get #core(): StoreCore {
    return [this.#presenter, this.#player, this.#branches];
  }

  get #sessionParts(): SessionParts {
    if (sessionScript === null) throw new Error('The parts that need a session have not been loaded.');
    if (this.#createdSessionParts === null) {
      this.#createdSessionParts = new sessionScript.SessionParts(this.#core, this.#withPanicRecovery.bind(this));
      this.#drivers.push(sessionScript.seenLessonsDriver(this.#presenter, this.storage));
      // In an embed, the link is its author's.
      if (this.isFullPage) this.#createdSessionParts.links.onFailed = this.#editFailedStory;
    }
    return this.#createdSessionParts;
  }

  get #actions(): Actions {
    return this.#sessionParts.actions;
  }

  get #links(): LinkOpener {
    return this.#sessionParts.links;
  }

  /** It is there only once the engine has loaded. */
  get advice(): AdviceRunner {
    return this.#sessionParts.advice;
  }

  get state(): State {
    return this.#presenter.state;
  }

  /** What the drivers change on the stage. */
  get lessonStage(): LessonStage {
    return Object.assign({}, ...this.#drivers.map(({ stage }) => stage));
  }

  /** False while a reel plays. */
  get hasEngine(): boolean {
    return this.#presenter.engineHost !== null;
  }

  /** A hash of the cluster's whole state at the position on screen. */
  get digest(): string | null {
    return this.read((run, { shownRun }) => shownRun && run.session.digestAt(shownRun.position));
  }

  get storyText(): string | null {
    return this.#withPanicRecovery(() => this.#presenter.run?.frames.text()) ?? null;
  }

  /** Whether the story has names from a pasted cluster. They may be put into a link only with the user's consent. */
  get showsPastedNames(): boolean {
    return this.read(({ story, engine }) => engine.hasPastedNames(story)) ?? false;
  }

  /**
   * Calls `query` with the current run. Changes of the state within it cause one redraw. Null while there is no run or
   * no engine.
   */
  read<T>(query: (run: Run, state: State) => T): T | null {
    const { liveRun: run, state } = this.#presenter;
    if (run === null) return null;
    return this.#withPanicRecovery(() => query(run, state)) ?? null;
  }

  /**
   * Like `read`, for what the dock shows, and so also while a reel plays. `viewport` is the one that the board was read
   * with. A panic closes the dock, because each redraw would repeat it.
   */
  readForDock<T>(query: (run: AnyRun, shownRun: ShownRun, viewport: Viewport) => T): T | null {
    const { run, shownRun, viewport } = this.#presenter;
    try {
      return run && shownRun && query(run, shownRun, viewport);
    } catch (error) {
      this.#withPanicRecovery(() => {
        this.#presenter.set(closingDock(this.state));
        throw error;
      });
      return null;
    }
  }

  /** Sets which part of the board the picture needs, and reads that part. */
  setViewport(viewport: Viewport): void {
    if (this.#presenter.viewport === viewport) return;
    this.#presenter.viewport = viewport;
    this.refresh();
  }

  refresh(): void {
    this.#withPanicRecovery(() => this.#presenter.refresh());
  }

  /** Sets the few fields of the state that come neither from the run nor from an intent. */
  set(
    change: Partial<Pick<State, 'stories' | 'linkToReproducePanic' | 'reducedMotion' | 'isSelfContained' | 'isQuiet'>>,
  ): void {
    this.#presenter.set(change);
  }

  /** Opens a story on a reel or in the engine. `at` is a time or the id of a caption. */
  open(request: StoryRequest, at: string | null = null, host: Host = this.#presenter.host): void {
    this.#reopen = () => this.#stories.open(request, at);
    this.#withPanicRecovery(() => {
      this.#startStoryOn(host);
      this.#stories.open(request, at);
    }, host);
  }

  /** Keeps free play at its start, for which the reel has the likely first acts, until the engine takes over. */
  holdFreePlayOnReel(): void {
    const { shownRun, actToUndo } = this.state;
    if (!this.hasEngine && shownRun?.isFreePlay && actToUndo === null) this.#player.suspend();
  }

  /** Switches to the engine only if the link is valid. Otherwise the current run stays. */
  openLink(host: EngineHost, link: OpenedLink): void {
    this.#withPanicRecovery(() => this.#links.open(host, link, () => this.#startLinkOn(host, link)), host);
  }

  /** Shows a link on its story's reel. If the reel lacks that moment, returns false and changes nothing. */
  openLinkOnReel(host: ReelHost, link: OpenedLink): boolean {
    return this.#presenter.batch(() => this.#links.openOnReel(host.reel, link, () => this.#startLinkOn(host, link)));
  }

  rejectLink(text: ProblemText): void {
    if (this.state.queuedActCount === 0) this.#presenter.set({ isWaitingForDownload: false });
    this.#withPanicRecovery(() => this.#links.reject(text));
  }

  /** Shows the loading notice, unless the engine has taken over already. */
  awaitEngine(): void {
    if (!this.hasEngine) this.#presenter.set({ isWaitingForDownload: true });
  }

  /** Reports a failed download. The run on screen stays. */
  downloadFailed(problem: Problem, retry?: () => void): void {
    this.#presenter.set({ isWaitingForDownload: false, loadingPart: null });
    showFailedDownload(this.#presenter, this.isFullPage, problem, retry);
  }

  /** A page's own download has failed. Offers *Reload* if trying again cannot succeed. */
  offerReloadIfNeeded(part: LazyPart): void {
    void offerReloadIfNeeded(this.#presenter, this.isFullPage, part);
  }

  /** What the user has done, for storage. Null if nothing would be lost by a reload. */
  savedWork(): SavedWork | null {
    const branches = hasWork(this.state) ? this.#withPanicRecovery(() => this.#branches.toSaved()) : null;
    if (!branches) return null;
    const { pace, idleMessages, diskLayer, whatIf, sideOpen, tab, lanesOpen, internals, keepsInternals } = this.state;
    const view = { pace, idleMessages, diskLayer, whatIf, sideOpen, tab, lanesOpen, internals, keepsInternals };
    // Released versions stored an intent's `kind` under the name `want`, so that name is part of the format.
    const waiting = this.#handover.queuedActs.map(({ kind, ...fields }) => ({ want: kind, ...fields }));
    return { format: 1, branches, view, waiting };
  }

  /** Restores saved work. `onFailed` is called if the engine can no longer replay it. */
  restore(host: EngineHost, work: SavedWork, onFailed: () => void): void {
    const onDone = (isRestored: boolean) => {
      if (!isRestored) return onFailed();
      for (const reason of [isCovered, isInStillTab]) if (reason(this.state)) this.#interruptions.add(reason);
      this.#handover.restoreQueue(work.waiting.map(({ want: kind, ...fields }) => ({ kind, ...fields }) as Intent));
    };
    this.#withPanicRecovery(() => this.#actions.restore(host, work, onDone));
  }

  /** The story lines that carry out a request at the position on screen, if any can. */
  linesOf(request: ActionRequest): string | null {
    return this.read(() => this.#actions.linesOf(request) ?? null);
  }

  /** Runs a line at the current position. Returns its error, if any. */
  act(line: string): StoryError | null {
    return this.read(() => this.#actions.act(line));
  }

  /** Like `act`, for a line that may let much time pass. Returns whether it is still being computed. */
  actInSlices(...act: Parameters<Actions['actInSlices']>): boolean {
    return this.read(() => this.#actions.actInSlices(...act)) ?? false;
  }

  /**
   * Runs another text and keeps the current run as a branch. Resolves to its error or null. It never resolves if the
   * user stops it.
   */
  rerun(source: RunSource, story: StoryMetadata, at: 'here' | 'begin'): Promise<StoryError | null> {
    return new Promise((resolve) => this.#withPanicRecovery(() => this.#actions.rerun(source, story, at, resolve)));
  }

  get words(): Words {
    return this.#presenter.words;
  }

  noteInput(): void {
    this.#player.noteInput();
  }

  notePress(): void {
    this.#player.notePress();
  }

  /** Stops playback for as long as a reason outside the state holds. Call this again when it no longer does. */
  interruptWhile(reason: Reason): void {
    this.#withPanicRecovery(() => reason(this.state) && this.#interruptions.add(reason));
  }

  /** Lets a feature drive playback, until the store is closed. */
  drive(driver: Driver): Steer {
    this.#drivers.push(driver);
    return (work) => this.#withPanicRecovery(() => work(this.#presenter, this.#player));
  }

  /** `onMove` gets the frames of playback that change only the time, and not the state. */
  followMotion(onMove: ((time: number) => void) | null): void {
    this.#player.pacer.onMove = onMove;
  }

  /** The time of the last such frame, if that is later than the state's. */
  get motionTime(): number | undefined {
    return this.#player.pacer.pointAheadOf(this.state)?.time;
  }

  send(intent: Intent): void {
    if (this.motionTime === undefined) {
      this.#dispatch(intent);
      return;
    }
    this.#withPanicRecovery(() => {
      this.#player.catchUp();
      this.#dispatch(intent);
    });
  }

  #dispatch(intent: Intent): void {
    // A driver may take this intent, but the run behind it has to stay paused too.
    if (intent.kind === 'pause') this.#player.stayPaused();
    if (this.#drivers.some((driver) => driver.handle(intent))) return;
    const { problem } = this.state;
    const retry = intent.kind === 'recover' && problem !== null && this.#presenter.retries.get(problem);
    const precomputed = this.#handover.precomputedActFor(intent);
    if (retry) {
      this.#withPanicRecovery(() => {
        this.#presenter.set({ problem: null });
        retry();
      });
    } else if (precomputed !== null) this.#withPanicRecovery(() => this.#actOnReel(precomputed.act, precomputed.sent));
    else this.#withPanicRecovery(() => this.#handle(intent));
  }

  /** The engine has loaded. It takes over from the reel when playback pauses. */
  engineLoaded(host: EngineHost): void {
    // Each caller that waited for the engine reports it. A second takeover would drop the acts done after the first.
    if (!this.hasEngine) this.#handover.loadedEngine = host;
    this.#takeOverIfDue();
  }

  /**
   * Called when the reel has loaded precomputed results of free play's first acts. Resends the waiting intents, which
   * it may now serve.
   */
  precomputedActsLoaded(): void {
    if (this.state.queuedActCount === 0 || !this.state.isWaitingForDownload) return;
    this.#withPanicRecovery(() => {
      for (const intent of this.#handover.takeQueue()) this.send(intent);
    });
  }

  /**
   * The engine failed to load. Reports that if the user waits or has acted, or if only a reload can help. Queued
   * intents are kept, and the reel plays on unless an act is among them.
   */
  engineFailed(problem: Problem): void {
    const { isWaitingForDownload, actToUndo } = this.state;
    const hasUserActed = actToUndo !== null;
    if (!this.#handover.hasQueuedAct) this.#player.resume();
    if (isWaitingForDownload || hasUserActed || outdatedStamps.size > 0) this.downloadFailed(problem);
  }

  close(): void {
    this.#presenter.isClosed = true;
    this.#createdSessionParts?.sliceRunner.stop();
    for (const stopWatching of this.#stopWatchingByHost.values()) stopWatching();
    this.#player.cancel();
    this.#branches.free();
  }

  // ── intents ──

  #handle<Kind extends Intent['kind']>(intent: Intent & { kind: Kind }): void {
    const isMovement = movesInTime(intent, this.state);
    try {
      // A queued act changes the run that the user wants to move through.
      if (isMovement && this.#handover.hasQueuedAct) this.#handover.defer(intent);
      else this.#handlers[intent.kind as Kind](intent, this.state);
    } catch (error) {
      if (this.hasEngine || !isMovement) throw error;
      // The reel is damaged.
      console.error(error);
      this.#handover.defer(intent);
    }
  }

  /** While a reel plays, the intent waits for the engine, unless the reel `isEnough` for it. */
  #withSession<Kind extends Intent['kind']>(
    handle: Handler<Kind>,
    isEnough?: (...request: Parameters<Handler<Kind>>) => boolean,
  ): Handler<Kind> {
    return (intent, state) => {
      const canBeServed = this.hasEngine ? !this.#handover.hasQueuedAct : isEnough?.(intent, state);
      return canBeServed ? handle(intent, state) : this.#handover.defer(intent);
    };
  }

  /** A reel serves the intent only in part, so it also starts the engine's download. */
  #betterWithSession<Kind extends Intent['kind']>(handle: Handler<Kind>): Handler<Kind> {
    return (intent, state) => {
      this.#presenter.requestEngine();
      handle(intent, state);
    };
  }

  #isOnReel(position: number): boolean {
    const { run } = this.#presenter;
    return run instanceof ReelRun && run.frames.hasPosition(position);
  }

  readonly #handlers: { [Kind in Intent['kind']]: Handler<Kind> } = {
    play: ({ direction }) => this.#player.play(direction),
    'play-past-end': this.#withSession((_, { shownRun }) => shownRun && this.#player.playPastEnd()),
    pause: (intent) => {
      this.#handover.repeatAmongActs(intent);
      this.#player.pause();
    },
    step: this.#withSession(
      ({ by }) => this.#player.step(by),
      ({ by }, { shownRun }) => this.#isOnReel((shownRun?.position ?? 0) + by),
    ),
    moment: ({ by }, { shownRun }) => shownRun && this.#player.goTo(adjacentMoment(shownRun, by)),
    next: (_, { shownRun }) => shownRun && this.#next(shownRun),
    back: (_, { shownRun }) => shownRun && this.#player.goTo(previousStop(shownRun)),
    go: this.#withSession(
      ({ position, time }) => this.#player.goTo({ position, time: time ?? this.#presenter.placeOf(position).time }),
      ({ position }) => this.#isOnReel(position),
    ),
    'go-past-end': this.#withSession(({ time }) => this.#player.goPastEnd(time)),
    'wait-out': this.#withSession(() => this.#actions.waitOut()),
    at: ({ at }) => this.#stories.goTo(at),
    scrub: ({ wallMs, isDragged }, { shownRun }) => shownRun && this.#player.scrub(shownRun, wallMs, isDragged),
    start: () => this.#presenter.run && this.#player.goTo(this.#presenter.run.timeline.begin),
    end: (_, { shownRun }) => shownRun && this.#player.goTo(shownRun.end),
    faster: () => this.#player.changePace(1),
    slower: () => this.#player.changePace(-1),
    pace: this.#betterWithSession(({ pace }) => this.#player.setPace(pace)),

    select: this.#betterWithSession(({ entity, add, keepsTab }, { selected, alsoSelected, tab }) => {
      if (entity !== null && add) return toggleSelected(this.#presenter, entity);
      if (entity !== null && !keepsTab) this.#presenter.set(openingTab(this.state, tab === 'why' ? tab : 'inspector'));
      const isSelectedAlone = sameEntity(entity, selected) && alsoSelected.length === 0;
      select(this.#presenter, isSelectedAlone ? null : entity);
    }),
    'select-more': this.#withSession(() => this.#presenter.set({ isAddingToSelection: true, menu: null })),
    menu: this.#withSession(({ target, at = null }, { isAddingToSelection }) => {
      if (target === null) return this.#presenter.set({ menu: null });
      if (isAddingToSelection && isServer(target)) return toggleSelected(this.#presenter, target as Entity);
      this.#interruptions.add(isCovered);
      this.#sessionParts.openMenu(this.#presenter, target, at);
    }),
    'menu-form': this.#withSession(
      ({ key }, { menu }) => menu && this.#presenter.refresh({ menu: { ...menu, formKey: key, error: null } }),
    ),
    'menu-input': this.#withSession(({ key, value }, { formValues, menu }) =>
      this.#presenter.refresh({ formValues: { ...formValues, [key]: value }, menu: menu && { ...menu, error: null } }),
    ),

    act: this.#withSession(({ line }) => this.#actions.actAndPlay(line)),
    'slow-connection': this.#withSession((request) => this.#actions.request(request)),
    'add-topic': this.#withSession((request) => this.#actions.request(request)),
    'add-broker': this.#withSession((request) => this.#actions.request(request)),
    'keep-sending': this.#withSession(({ isOn, rate }, { draft }) =>
      this.#actions.keepSending(isOn ? draft.acks : null, rate),
    ),
    controllers: this.#withSession(({ count, combined }) => this.#actions.setControllers(count, combined)),
    'send-record': this.#withSession((intent, { shownRun }) => shownRun && this.#actions.sendRecord(shownRun, intent)),
    draft: (intent) => {
      this.#handover.repeatAmongActs(intent);
      this.#actPlayer.changeDraft(intent.change, (acks) => this.hasEngine && this.#actions.keepSending(acks));
    },
    produce: this.#withSession((_, { draft }) => this.#actions.produce(draft)),
    'produce-to': ({ partition: name }, state) => {
      const found = state.shownRun?.board.partitions.find((partition) => partition.name === name);
      if (found === undefined) return;
      const draft = { ...state.draft, topic: found.topic, partition: found.partition };
      this.#openTab('produce', { draft, openPartition: name });
    },
    'switch-branch': this.#withSession(({ branch }) => this.#actions.switchTo(branch)),
    'rename-branch': this.#withSession(({ branch, title }) => this.#branches.rename(branch, title)),
    undo: this.#withSession(() => this.#actions.undo()),
    redo: this.#withSession(() => this.#actions.redo()),

    'back-to-run': this.#withSession(({ branch }, { freePlayBranch }) =>
      this.#actions.backToRun(branch ?? freePlayBranch),
    ),
    lesson: this.#withSession(({ number }) => this.#sessionParts.lessons.open(number, this.#stories)),
    story: ({ listing: { name }, keepsFreePlay }, { shownRun }) => {
      const { host } = this.#presenter;
      if (keepsFreePlay && shownRun?.isFreePlay) this.#branches.keepCurrent();
      if (host.engine !== null) return this.#stories.open({ name });
      this.#presenter.set({ loadingPart: 'story', isWaitingForDownload: true });
      host.downloads.requestStory(name);
    },
    'own-story': this.#withSession((story) => this.#stories.open(story)),
    'free-play': this.#withSession(({ cluster = 0, origin }) =>
      this.#stories.open({ text: FREE_PLAY_CLUSTERS[cluster] ?? FREE_PLAY, isFreePlay: true, origin }),
    ),
    'start-over': this.#withSession(() => {
      const { engineHost } = this.#presenter;
      if (engineHost !== null) this.#reopen(engineHost);
    }),
    'remove-partition': this.#withSession((_, { shownRun }) => {
      const text = shownRun && this.#presenter.liveRun?.session.freePlayWithoutLastPartition(shownRun.position);
      if (text) this.#stories.open({ text, isFreePlay: true });
    }),
    'stop-computing': () => {
      // The queued acts were meant for the result.
      this.#handover.takeQueue();
      this.#stories.stop();
    },
    recover: () => {
      if (this.hasEngine) return this.#stories.startOver();
      this.#presenter.set({ problem: null });
      this.#handover.awaitEngine();
    },
    dismiss: (_, { isWaitingForDownload }) => {
      // Closing the message of a failed download drops the intents that waited for it.
      if (!isWaitingForDownload) this.#handover.takeQueue();
      this.#presenter.set({ problem: null, idleNotice: null });
    },

    ask: this.#betterWithSession(({ question, at }, { sideOpen }) => {
      if (at === undefined || sideOpen) this.#openTab('why', { userQuestion: question });
      else this.#presenter.updatePanels({ userQuestion: question, answerAt: at });
    }),
    'close-answer': (_, { answerAt }) =>
      answerAt && this.#presenter.updatePanels({ userQuestion: null, answerAt: null }),
    tab: this.#withSession(
      ({ tab, choice = null }) => this.#openTab(tab, { tabChoice: choice }),
      ({ tab }) => !needsSession(tab),
    ),
    'edit-story': this.#withSession(({ failed }) =>
      this.#openTab('story', { page: null, whatIf: null, failedStory: failed, editing: null }),
    ),
    details: ({ open }, state) => this.#presenter.updatePanels(open ? { sideOpen: true } : closingDock(state)),
    lanes: ({ open }) => this.#presenter.set({ lanesOpen: open }),
    'open-partition': ({ partition }) => this.#presenter.updatePanels({ openPartition: partition }),
    'show-logs': ({ partition }) => this.#presenter.updatePanels({ openPartition: partition, overview: false }),
    'lane-rows': ({ first }) => this.#presenter.refresh({ firstLane: first }),
    overview: ({ isOn }) => this.#presenter.set({ overview: isOn }),
    internals: ({ isOn }, state) =>
      this.#presenter.set({ keepsInternals: isOn, internals: isOn || isTabOpen(state, 'internals') }),
    'idle-messages': this.#betterWithSession(({ isOn }) => this.#presenter.set({ idleMessages: isOn })),
    'take-over': () => this.#presenter.set({ hasTakenOver: true }),
    'disk-layer': ({ isOn }) => this.#presenter.set({ diskLayer: isOn }),

    rule: this.#withSession(({ rule }) => this.#presenter.set({ rule })),
    help: ({ open }) => this.#presenter.set({ helpOpen: open }),
    'find-story': ({ open }) => this.#presenter.set({ finderOpen: open }),
    map: ({ map }) => this.#setCover({ map }),
    page: ({ name, request }) => this.#showPage((route) => route.name === name, request),
    paste: ({ pasted }) => this.#showPage((route) => route.takesPastes, pasted),
    'show-run': () => this.#presenter.set({ page: null, whatIf: null }),
    // The course takes these two, as a driver.
    'level-finished': () => {},
    'level-solved': () => {},
    edit: this.#withSession(({ editing }) => this.#setCover({ editing, menu: null })),
    share: this.#withSession(({ open, note = '' }) => this.#setCover({ shareOpen: open, shareNote: note, menu: null })),
    'what-if': this.#withSession(({ whatIf }) => this.#setCover({ whatIf, menu: null, hasInteracted: true })),
  };

  /** The editor stands beside a run, so an empty page first gets free play. The error message stays. */
  readonly #editFailedStory = (failed: FailedStory): void => {
    const { shownRun, problem } = this.state;
    if (shownRun === null && this.hasEngine) this.#stories.open({ text: FREE_PLAY });
    this.#presenter.set({ problem });
    this.#handle({ kind: 'edit-story', failed });
  };

  #openTab(tab: Tab, change: Partial<State>): void {
    this.#presenter.updatePanels({ ...openingTab(this.state, tab), menu: null, ...change });
    if (isInStillTab(this.state)) this.#interruptions.add(isInStillTab);
  }

  /** A null request closes the page, if it is the one that is open. */
  #showPage(isWanted: (route: PageRoute) => unknown, request: unknown): void {
    const route = this.pages.find(isWanted);
    const { page, whatIf } = this.state;
    if (route === undefined) return;
    if (route.wantsEngine) this.#presenter.requestEngine();
    if (request === null) this.#presenter.set({ page: page?.route === route ? null : page });
    else this.#setCover({ page: { route, request }, whatIf: route.keepsComparison ? whatIf : null });
  }

  /** Opens or closes something in front of the run. */
  #setCover(change: Partial<State>): void {
    this.#presenter.set(change);
    if (isCovered(this.state)) this.#interruptions.add(isCovered);
  }

  /**
   * The *Next* button does what free play suggests trying, if anything. Otherwise it plays on, or at the end opens the
   * next story.
   */
  #next({ suggestion, nextAction, board, position }: ShownRun): void {
    const { nextStory, liveRun } = this.#presenter;
    // Time has passed since the suggestion was tried. That matters under traffic, and to a step that picks its moment.
    const mayBeTimed = suggestion?.step !== undefined && suggestion.action.kind === 'line' && !suggestion.pauses;
    const isStale = suggestion !== null && (mayBeTimed || isSendingSteadily(board));
    const retried = isStale ? liveRun?.session.suggestion(position) : null;
    if (suggestion !== null) this.#followSuggestion(retried && this.#presenter.offers(retried) ? retried : suggestion);
    else if (nextAction !== 'story') this.#player.next();
    else if (nextStory !== undefined) this.send({ kind: 'story', listing: nextStory });
  }

  /** The essay is another page, so its suggestion is a link. */
  #followSuggestion({ action, step, recap }: Suggestion): void {
    // The next step may be possible only for a moment, and playback must then pause for it.
    if (step !== undefined) this.#player.pausesAtSuggestion = true;
    if (action.kind === 'stories') this.send({ kind: 'find-story', open: true });
    else if (action.kind === 'line') this.send({ kind: 'act', line: action.line });
    else if (action.kind === 'cluster')
      this.send({ kind: 'free-play', cluster: action.index, origin: recap ? { recap } : {} });
    else if (action.kind === 'keep-sending') this.#actions.request(action);
    else if (action.kind === 'send') this.send({ kind: 'send-record', partition: action.partition, acks: action.acks });
  }

  // ── reel and engine ──

  #actOnReel(act: PrecomputedAct, sent: Draft | null): void {
    // A queued request to play past the reel's end is dropped, because the act leaves that place.
    const queued = this.#handover.takeQueue().filter(({ kind }) => kind !== 'play-past-end');
    this.#actPlayer.playPrecomputed(act, sent);
    for (const queuedIntent of queued) this.send(queuedIntent);
    this.#presenter.requestEngine();
  }

  #useHost(host: Host): void {
    this.#presenter.host = host;
    if (host.engine === null) return;
    const onRestart = () => {
      this.#branches.dropSessions();
      if (host === this.#presenter.host) this.#actions.rebuild(host);
    };
    if (!this.#stopWatchingByHost.has(host)) this.#stopWatchingByHost.set(host, host.onRestart(onRestart));
  }

  /** Another story is about to be shown, so the intents that wait for the old one are dropped. */
  #startStoryOn(host: Host): void {
    this.#useHost(host);
    this.#handover.loadedEngine = null;
    this.#handover.takeQueue();
  }

  #startLinkOn(host: Host, link: OpenedLink): void {
    this.#startStoryOn(host);
    this.#reopen = (engineHost) => this.#links.open(engineHost, link, () => {}, /* isConfirmed */ true);
  }

  #takeOverIfDue(): void {
    const host = this.#handover.loadedEngine;
    if (host === null || !this.#handover.isTakeOverDue) return;
    this.#useHost(host);
    this.#withPanicRecovery(() => this.#handover.takeOver());
  }

  // ── errors ──

  /** Runs a frame of playback, which no error may leave hanging. */
  readonly #playFrame = (frame: () => void): void => {
    const { playing } = this.state;
    try {
      this.#withPanicRecovery(frame);
    } catch (error) {
      const wasOnReel = !this.hasEngine;
      this.#withPanicRecovery(() => this.#recoverPlayback(playing));
      if (!wasOnReel) throw error;
      console.error(error);
    }
  };

  /** The engine continues what a reel could not play. If it was playing already, the user can skip what fails. */
  #recoverPlayback(direction: State['playing']): void {
    const { target } = this.#player;
    this.#player.cancel();
    this.#presenter.set(PAUSED);
    if (this.hasEngine) {
      const skip = () => this.send({ kind: 'moment', by: direction === 'backwards' ? -1 : 1 });
      this.#presenter.showProblem(playbackFailed(this.words), skip);
    } else {
      // Only a single step is animated without a direction.
      const work = () => (direction === null ? this.#player.step(1) : this.#player.play(direction, target));
      this.#presenter.afterHandover = { position: this.state.shownRun?.position ?? 0, work };
      this.#handover.awaitEngine();
    }
  }

  /** Runs `work` with one redraw at its end. If the engine panics, restarts it, reports that and returns undefined. */
  #withPanicRecovery<T>(work: () => T, host = this.#presenter.host): T | undefined {
    try {
      const result = this.#presenter.batch(() => {
        const result = work();
        this.#handover.replayQueue((intent) => this.#handle(intent));
        if (!this.#presenter.isClosed) for (const driver of this.#drivers) driver.follow?.(this.#presenter);
        if (this.#interruptions.follow()) this.holdFreePlayOnReel();
        return result;
      });
      this.#takeOverIfDue();
      return result;
    } catch (error) {
      if (host.engine === null || !host.isPanic(error)) throw error;
      const position = this.state.shownRun?.position ?? 0;
      this.failedCall = this.#presenter.liveRun?.failedCall ?? null;
      host.restart();
      const rebuilt = this.state.shownRun?.position;
      if (rebuilt !== undefined)
        this.#presenter.set({ problem: { kind: 'engine-stopped', position, rebuilt }, linkToReproducePanic: null });
      return undefined;
    }
  }
}
