// Holds the page's state and the run on screen. For each position shown, it reads from the run what the panels need:
// the board, the caption and the timeline's lanes (one partition's history each). All changes of the state go through
// here. `host` provides the engine or, until that has loaded, a reel.

import type { Narration, Suggestion } from '../../../types/explain';
import type { Board, Place, StoryListing } from '../../../types/view';
import type { EngineHost } from '../../engine/engine';
import type { Host } from '../../engine/host';
import { captionStop } from '../../engine/timeline';
import { emptyViewport, type Viewport } from '../../engine/viewport';
import { captionNews, spokenMoment } from '../../text/playback';
import type { Problem } from '../../text/problem';
import type { Words } from '../../text/words';
import { arrivalsSince } from '../playback/board_pacer';
import { isLive } from '../playback/free_play';
import { captionAt, focusAt, hasManyPartitions } from '../playback/grouping';
import { nextStop, type PlaybackPlan, planPlayback } from '../playback/playback_plan';
import { isSameCaption } from '../playback/reading_time';
import { wallMsAt } from '../playback/schedule';
import { offeredWaitEnd } from '../playback/waits';
import { laneRowsOf, lanesOf } from '../run/lanes';
import { captionOf, captionToShow, mayKeepNarration, type NarratedFrame, narratedAct } from '../run/narration';
import { eventsNeeded } from '../run/recent_events';
import { type AnyRun, isInEngine } from '../run/reel_run';
import type { Run } from '../run/run';
import { isPastShortTour } from '../run/tour_end';
import { calloutOfStory, isSameCallout } from '../subjects/callout';
import { acksInUse, fitDraft } from '../subjects/draft';
import { partitionInView } from '../subjects/partition_in_view';
import { initialState, type ShownMenu, type ShownRun, type State } from './state';

type UnsuggestedRun = Omit<ShownRun, 'suggestion' | 'isTourOver'>;
type DrawnLanes = Pick<ShownRun, 'laneRows' | 'lanes'>;

export class Presenter {
  #batchDepth = 0;
  #needsRedraw = false;
  /**
   * The narration on screen was read at an earlier position. Reading one is costly, so playback and a drag keep it for
   * a few frames.
   */
  #isNarrationOutdated = false;
  #isWordedForPlayback = false;
  #drawnState = initialState;
  state: State;
  run: AnyRun | null = null;
  /** Where the run's playback slows down, pauses and ends. */
  plan: PlaybackPlan | null = null;
  /** The last place of this run that was ever shown. */
  furthest: Place = { position: 0, time: 0 };
  /** The last place that the user went to. It stays on the timeline even if nothing happens there. */
  visitedPlace: Place | null = null;
  /**
   * Work that a reel could not do at a position. The engine does it when it replaces the reel, unless the user has
   * moved on.
   */
  afterHandover: { position: number; work(run: Run): void } | null = null;
  /** For each problem, the retry that the button in its message runs. */
  readonly retries = new WeakMap<Problem, (() => void) | undefined>();
  #cachedLanes: { plan: PlaybackPlan; key: string; drawn: DrawnLanes } | null = null;
  /**
   * Limits how much of the board is read. The stage soon replaces these rough limits with its own. Compared by
   * identity.
   */
  viewport: Viewport = { ...emptyViewport, records: 16, paginationThreshold: 40, maxFields: 8 };
  isClosed = false;
  /** These three need a session, and so the parts that load with the engine set them. */
  readSuggestion = (_run: Run, _shownRun: UnsuggestedRun): Suggestion | null => null;
  withEarlierRun = (narration: Narration | null): Narration | null => narration;
  readMenu = (_state: State, _run: Run, _position: number): ShownMenu | null => null;

  constructor(
    words: Words,
    public host: Host,
    private readonly redraw: (state: State) => void,
    reducedMotion: boolean,
  ) {
    this.state = { ...initialState, words, reducedMotion };
  }

  /** Those of the run on screen. */
  get words(): Words {
    return this.state.words;
  }

  /** Null while a reel plays. */
  get engineHost(): EngineHost | null {
    return this.host.engine === null ? null : this.host;
  }

  /** The run on screen if it has a session, and so can be changed. Null while a reel plays. */
  get liveRun(): Run | null {
    return isInEngine(this.run) ? this.run : null;
  }

  /** Starts the engine's download, if a reel plays. */
  requestEngine(): void {
    if (this.host.engine === null) this.host.downloads.requestEngine();
  }

  get shownRun(): ShownRun | null {
    return this.state.shownRun;
  }

  set(change: Partial<State>): void {
    this.state = { ...this.state, ...change };
    this.#needsRedraw = this.#batchDepth > 0;
    if (this.#needsRedraw) return;
    this.#drawnState = this.state;
    this.redraw(this.state);
  }

  /** Batches all state changes within `work` into one redraw. */
  batch<T>(work: () => T): T {
    this.#batchDepth += 1;
    try {
      return work();
    } finally {
      this.#batchDepth -= 1;
      if (this.#batchDepth === 0 && this.#needsRedraw) this.set({});
    }
  }

  showProblem(problem: Problem, retry?: () => void): void {
    this.retries.set(problem, retry);
    this.set({ problem });
  }

  /**
   * Rebuilds the playback plan, after the run or the pace has changed, or so that it includes a newly visited place.
   */
  replan(visited = this.visitedPlace, partition = this.partitionInView()): void {
    this.visitedPlace = visited;
    if (this.run === null) return;
    this.plan = planPlayback(this.run, this.state.pace, partition, visited);
    const { timeline } = this.run;
    const words = this.words.withClients(timeline.clients);
    this.state = { ...this.state, words, draft: fitDraft(this.state.draft, timeline) };
  }

  replanAndShow(place: Place | null = this.shownRun): void {
    this.replan();
    if (place !== null) this.showAt(place);
  }

  /** The name of the partition that the user is looking at. */
  partitionInView(shownRun: Pick<ShownRun, 'board' | 'focus'> | null = this.shownRun): string | null {
    const { selected, openPartition } = this.state;
    return shownRun && (partitionInView(shownRun.board, selected, openPartition, shownRun.focus)?.name ?? null);
  }

  /**
   * Shows the run at a place. What depends only on the board is reused while the board is the same. `isMoving` says
   * that playback or a drag will leave the place at once.
   */
  showAt({ position, time }: Place, isMoving = this.state.playing !== null): void {
    const { run, plan, shownRun: previous } = this;
    if (run === null || plan === null) return;
    const { timeline, schedule } = plan;
    const { frames } = run;
    const board = run.board(position, this.viewport);
    const reusable = previous?.board === board ? previous : null;
    if (reusable === null && previous !== null) this.#followAcks(previous.board, board);
    const shown = { position, time: Math.max(run.clampTime(position, time), board.time) };
    if (position >= this.furthest.position && shown.time >= this.furthest.time) this.furthest = shown;

    const wallMs = wallMsAt(schedule, { position, time });
    const narration = this.#narrationAt(run, { ...plan, board, position, wallMs }, isMoving);
    const focus = narration?.partition ? [narration.partition] : focusAt(timeline, position);
    const partition = this.partitionInView({ board, focus });
    const lanes = this.#lanes(run, plan, partition);
    const recentEvents = reusable?.recentEvents ?? frames.latestEvents(position, eventsNeeded(timeline, board));
    const isGliding = previous !== null && this.state.playing === 'forwards' && isLive(previous);
    const subject = (narration && captionToShow(narration, this.state.playing !== null).subject) ?? null;
    const readyCallout = narration === null ? calloutOfStory(board, focus) : (subject?.callout ?? null);
    const shownRun: UnsuggestedRun = {
      ...plan,
      ...lanes,
      end: plan.end.position < position ? { position, time } : plan.end,
      board,
      ...shown,
      wallMs,
      furthestWallMs: Math.max(wallMs, wallMsAt(schedule, this.furthest)),
      narration,
      caption: narration === null ? captionAt(timeline, position) : this.#captionFor(narration),
      subject,
      readyCallout,
      callout: !isMoving || isSameCallout(readyCallout, previous?.callout ?? null) ? readyCallout : null,
      focus,
      recentEvents,
      arrivals: isGliding ? arrivalsSince(previous, { board, schedule, position, time }, this.state.pace) : [],
      menu: isInEngine(run) ? this.readMenu(this.state, run, position) : null,
      nextAction: this.#nextAction(plan, position),
    };
    const { playing, skipNotice, isQuiet } = this.state;
    const isWaitingOut = offeredWaitEnd(shownRun) !== null && skipNotice?.waitMicros != null;
    const suggestion = isWaitingOut || isQuiet ? null : this.#suggestionAt(run, shownRun);
    const isTourOver = suggestion !== null && !this.offers(suggestion);
    this.set({ shownRun: { ...shownRun, suggestion: isTourOver ? null : suggestion, isTourOver } });
    if (playing === 'forwards' && narration !== null) this.#announceNewCaption();
  }

  #suggestionAt(run: AnyRun, shownRun: UnsuggestedRun): Suggestion | null {
    const { isFreePlay, narration } = shownRun;
    if (!isFreePlay) return narration?.urgent ?? null;
    if (isInEngine(run)) return this.readSuggestion(run, shownRun);
    return narration === null ? (run.reel.suggestion ?? null) : narration.urgent;
  }

  /** The narration for a new frame, which is that of the frame on screen if that will do. */
  #narrationAt(run: AnyRun, next: NarratedFrame, isMoving: boolean): Narration | null {
    const shown = this.shownRun;
    if (shown?.board === next.board && !this.#isNarrationOutdated) return shown.narration;
    const movement = this.state.playing === null ? 'drag' : this.state.pace.kind;
    const keepsShown = isMoving && shown !== null && mayKeepNarration(shown, next, movement);
    this.#isNarrationOutdated = keepsShown;
    if (keepsShown) return shown.narration;
    const { timeline, position } = next;
    return narratedAct(timeline, position) && this.withEarlierRun(run.frames.narration(position));
  }

  /** A narration is put into words only once, and again when playback starts or stops. */
  #captionFor(narration: Narration): ShownRun['caption'] {
    const isPlaying = this.state.playing !== null;
    const isWorded = narration === this.shownRun?.narration && isPlaying === this.#isWordedForPlayback;
    this.#isWordedForPlayback = isPlaying;
    return isWorded ? this.shownRun.caption : captionOf(this.words, narration, isPlaying);
  }

  /** During playback, screen readers get each caption that the user's act leads to. */
  #announceNewCaption(): void {
    const caption = this.shownRun?.caption ?? null;
    if (!isSameCaption(caption, this.state.announcedCaption)) this.#announce((news) => news);
  }

  /** `compose` gets what screen readers haven't heard of the caption. If it returns nothing, they hear nothing. */
  #announce(compose: (news: string) => string): void {
    const caption = this.shownRun?.caption ? this.words.caption(this.shownRun.caption) : null;
    // Only what has been drawn was heard. Another run begins without an announcement.
    const heard = this.state.announcement === '' ? this.state : this.#drawnState;
    const isNew = caption !== null && !isSameCaption(caption, heard.announcedCaption);
    const announcement = compose(isNew ? captionNews(caption, heard.announcedCaption) : '') || heard.announcement;
    this.set({ announcement, announcedCaption: caption });
  }

  /** Takes back what has been shown since a frame. That keeps its narration, even one read at an earlier position. */
  returnTo(frame: ShownRun, furthest: Place): void {
    this.furthest = furthest;
    this.state = { ...this.state, shownRun: frame };
    this.#isNarrationOutdated = true;
    this.showAt(frame);
  }

  offers(suggestion: Suggestion): boolean {
    return !(this.state.isSelfContained && isPastShortTour(suggestion));
  }

  /** Playback has started or a movement has ended, and the caption on screen may be the wrong one for that. */
  updateCaption(): void {
    const isOutdated = this.#isNarrationOutdated && this.state.playing === null;
    if (isOutdated || this.shownRun?.narration?.whilePlaying) this.refresh();
    else if (this.state.playing === null) this.showCallout();
  }

  showCallout(): void {
    const { shownRun } = this;
    if (shownRun?.readyCallout && !shownRun.callout)
      this.set({ shownRun: { ...shownRun, callout: shownRun.readyCallout } });
  }

  /** When the run sends with another acks, the choice of acks in the produce form (`draft`) follows. */
  #followAcks(previousBoard: Board, board: Board): void {
    const acks = acksInUse(board);
    if (acks !== undefined && acks !== acksInUse(previousBoard)) this.set({ draft: { ...this.state.draft, acks } });
  }

  #lanes(run: AnyRun, plan: PlaybackPlan, openPartition: string | null): DrawnLanes {
    const key = `${openPartition} ${this.state.firstLane}`;
    if (this.#cachedLanes?.plan !== plan || this.#cachedLanes.key !== key) {
      const laneRows = laneRowsOf(plan.timeline, openPartition, this.state.firstLane);
      this.#cachedLanes = { plan, key, drawn: { laneRows, lanes: lanesOf(run, plan.schedule, laneRows) } };
    }
    return this.#cachedLanes.drawn;
  }

  /** Applies a change, if any, and derives the state again at the same place. */
  refresh(change?: Partial<State>): void {
    if (change !== undefined) this.set(change);
    if (this.shownRun !== null) this.showAt(this.shownRun);
  }

  /** Like `refresh`, for a change that may bring another partition into view, such as one of the selection. */
  updatePanels(change: Partial<State>): void {
    this.refresh(change);
    // With many partitions, playback slows down only for the moments of the one in view, so the plan depends on it.
    const { shownRun } = this;
    if (shownRun && hasManyPartitions(shownRun.timeline) && shownRun.plannedPartition !== this.partitionInView())
      this.replanAndShow();
  }

  /** Describes the moment on screen for screen readers. */
  announce(): void {
    if (this.shownRun === null || this.run === null) return;
    const { position, time } = this.shownRun;
    const lines = this.run.frames.log(position, 1).filter(({ lastPosition }) => lastPosition === position);
    this.#announce((news) => spokenMoment(this.words, time, news, lines));
  }

  placeOf(position: number): Place {
    return { position, time: this.run?.board(position, this.viewport).time ?? 0 };
  }

  get nextStory(): StoryListing | undefined {
    const { stories, story, isSelfContained } = this.state;
    const index = stories.findIndex(({ name }) => name === story?.name);
    return index < 0 || isSelfContained ? undefined : stories[index + 1];
  }

  #nextAction(plan: PlaybackPlan, position: number): ShownRun['nextAction'] {
    const { acts, captions } = plan.timeline;
    const hasUserActed = acts.some(({ isUserAction }) => isUserAction);
    // A shipped story ends with its last caption, although its run may have more moments.
    const isTold = Boolean(this.state.story?.name) && captions.every((each) => captionStop(each).position <= position);
    if (nextStop(plan, position) !== null && (hasUserActed || !isTold)) return 'step';
    return !hasUserActed && (this.state.story?.level || this.nextStory) ? 'story' : 'play-past-end';
  }
}
