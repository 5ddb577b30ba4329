// Derives the state that panels read from the run, for each position shown. All changes of the state go through here.

import type { EngineHost } from '../engine/engine';
import type { ExplainedLedger, ExplainedMetric, Printed } from '../engine/explain';
import { captionAtPosition } from '../engine/timeline';
import type { Board, Mark, StoryListing } from '../engine/view';
import type { Viewport } from '../engine/viewport';
import { emptyViewport } from '../engine/viewport';
import { spokenMoment } from '../text/spoken';
import { printingLine } from './console';
import { acksInUse, aimedAt } from './draft';
import { type Entity, sameEntity } from './entity';
import { userActSinceCaption, captionAt, focusAt, hasManyRows } from './grouping';
import { lanesOf, laneRowsOf } from './lanes';
import { type OpenLedger, ROWS } from './ledger';
import { captionOf, suggestionAt } from './narration';
import { nextStop, type PlaybackPlan, planPlayback } from './playback_plan';
import { partitionInView } from './question';
import { eventsNeeded, LOG_LINES } from './recent_events';
import type { Run } from './run';
import { wallMsAt } from './schedule';
import { initialState, type ShownRun, type State } from './state';

/** Used until the picture has said what it needs. */
const initialViewport: Viewport = { ...emptyViewport, records: 16, whole: 40, fields: 8 };

export class Presenter {
  host: EngineHost;
  readonly #show: (state: State) => void;
  #batchDepth = 0;
  #needsRedraw = false;
  state: State;
  run: Run | null = null;
  plan: PlaybackPlan | null = null;
  /** The last position of this run that was ever shown. */
  furthestPosition = 0;
  #furthestPlace: Mark = { position: 0, time: 0 };
  /** The last place that the user went to. It stays on the time line even if nothing happens there. */
  visited: Mark | null = null;
  /** What a reel could not do at this position. The engine does it when it takes over, unless the user has moved on. */
  deferred: { position: number; work(run: Run): void } | null = null;
  #cachedLanes: (Pick<ShownRun, 'laneRows' | 'lanes'> & { plan: PlaybackPlan; open: string | null; first: number }) | null =
    null;
  /** The part of the board that the picture needs. Compared by identity. */
  viewport: Viewport = initialViewport;

  constructor(host: EngineHost, show: (state: State) => void, reducedMotion: boolean) {
    this.host = host;
    this.state = { ...initialState, reducedMotion };
    this.#show = show;
  }

  set(change: Partial<State>): void {
    this.state = { ...this.state, ...change };
    if (this.#batchDepth > 0) this.#needsRedraw = true;
    else this.#show(this.state);
  }

  /** Batches all state changes within `work` into one redraw. */
  together<T>(work: () => T): T {
    this.#batchDepth += 1;
    try {
      return work();
    } finally {
      this.#batchDepth -= 1;
      if (this.#batchDepth === 0 && this.#needsRedraw) {
        this.#needsRedraw = false;
        this.#show(this.state);
      }
    }
  }

  /** Rebuilds the playback plan, after the run or the pace has changed, or so that it includes a newly visited place. */
  replan(visited = this.visited): void {
    this.visited = visited;
    if (this.run === null) return;
    this.plan = planPlayback(this.run, this.state.pace, this.openRow, this.visited);
    this.state = { ...this.state, draft: aimedAt(this.state.draft, this.run.timeline.partitions) };
  }

  /** The name of the partition that is open on the board. */
  get openRow(): string | null {
    const { shown, selected, openPartition } = this.state;
    return shown === null ? null : (partitionInView(shown.board, selected, openPartition, shown.focus)?.name ?? null);
  }

  /** Shows the run at a place. What depends only on the board is reused while the board is the same. */
  showAt({ position, time }: Mark): void {
    const run = this.run;
    const plan = this.plan;
    if (run === null || plan === null) return;
    const board = run.board(position, this.viewport);
    this.furthestPosition = Math.max(this.furthestPosition, position);
    const before = this.state.shown;
    const isNewBoard = before === null || before.board !== board;
    // In a story the acks selector follows the story's producer.
    const acks = isNewBoard && before !== null && !plan.isFreePlay ? acksInUse(board) : undefined;
    if (acks !== undefined && acks !== acksInUse(before?.board))
      this.state = { ...this.state, draft: { ...this.state.draft, acks } };
    const shownTime = Math.max(run.within(position, time), board.time);
    const isNarrated = userActSinceCaption(plan.timeline, position) !== null;
    const narration = !isNewBoard ? before.narration : isNarrated ? run.session.narration(position) : null;
    const narrated = narration && (isNewBoard ? captionOf(narration) : before.caption);
    const focus = narration?.partition ? [narration.partition] : focusAt(plan.timeline, position);
    const { laneRows: rows, lanes } = this.#lanes(run, plan, board, focus);
    if (position >= this.furthestPosition) this.#furthestPlace = { position, time };
    const { topic, key } = this.state.draft;
    const happened = isNewBoard ? run.session.happened(position, eventsNeeded(plan.timeline, board)) : before.recentEvents;
    const shown: Omit<ShownRun, 'suggestion'> = {
      ...(isNewBoard ? this.#sidePanel(run, board, focus) : before),
      ...plan,
      end: plan.end.position < position ? { position, time } : plan.end,
      board,
      position,
      time: shownTime,
      wallMs: wallMsAt(plan.schedule, { position, time }),
      laneRows: rows,
      lanes,
      furthestWallMs: wallMsAt(plan.schedule, this.#furthestPlace),
      narration,
      caption: narrated ?? captionAt(plan.timeline, position),
      focus,
      recentEvents: happened,
      consoleOutput: this.#consoleOutput(plan, board, position),
      keyPartition: key === '' ? null : (run.session.partitionFor(topic, key) ?? null),
      ledger: this.#ledger(isNewBoard ? null : before.ledger),
      nextAction: this.#nextKind(plan, position),
    };
    this.set({ shown: { ...shown, suggestion: suggestionAt(run, shown) } });
    // During playback, screen readers also get the narration of the user's act.
    if (
      narrated !== null &&
      this.state.playing === 'forwards' &&
      !this.state.announcement.startsWith(narrated.headline)
    )
      this.set({ announcement: `${narrated.headline} ${narrated.text}` });
  }

  /** The time line's lanes (each is one partition's history). Cached until the schedule or the visible rows change. */
  #lanes(run: Run, plan: PlaybackPlan, board: Board, focus: readonly string[]): Pick<ShownRun, 'laneRows' | 'lanes'> {
    const { selected, openPartition, firstLane } = this.state;
    const open = partitionInView(board, selected, openPartition, focus)?.name ?? null;
    const before = this.#cachedLanes;
    if (before?.plan === plan && before.open === open && before.first === firstLane) return before;
    const rows = laneRowsOf(plan.timeline.partitions, open, firstLane);
    this.#cachedLanes = { plan, open, first: firstLane, laneRows: rows, lanes: lanesOf(run, plan.schedule, rows) };
    return this.#cachedLanes;
  }

  /** Applies a change, if any, and derives the state again at the same place. */
  refresh(change?: Partial<State>): void {
    if (change !== undefined) this.set(change);
    const { shown } = this.state;
    if (shown !== null) this.showAt({ position: shown.position, time: shown.time });
  }

  select(selected: Entity | null): void {
    const { tab } = this.state;
    const nextTab = selected === null ? (tab === 'inspector' ? 'happened' : tab) : tab === 'why' ? tab : 'inspector';
    this.updatePanels({ selected, alsoSelected: [], isAddingToSelection: false, userQuestion: null, tab: nextTab });
  }

  /** Toggles a process in the selection. Only brokers and controllers can be selected together. */
  selectAlso(entity: Entity): void {
    const { selected, alsoSelected } = this.state;
    if (selected === null || !isServer(selected) || !isServer(entity)) {
      this.select(entity);
      return;
    }
    const all = [selected, ...alsoSelected];
    const others = all.filter((one) => !sameEntity(one, entity));
    const [first = null, ...rest] = others.length < all.length ? others : [...all, entity];
    this.updatePanels({ selected: first, alsoSelected: rest, userQuestion: null });
  }

  /** Applies a change of the selection, the question or the open panels, and updates answers, lanes and the log for it. */
  updatePanels(change: Partial<State>): void {
    this.set(change);
    const { run, plan } = this;
    const { shown } = this.state;
    if (shown === null || run === null || plan === null) return;
    const { board, focus } = shown;
    const { laneRows: rows, lanes } = this.#lanes(run, plan, board, focus);
    this.set({ shown: { ...shown, laneRows: rows, lanes, ...this.#sidePanel(run, board, focus) } });
    if (plan.openPartition !== this.openRow && hasManyRows(plan.timeline)) {
      // With many partitions, playback slows down only for the open one's moments, so the schedule depends on it.
      this.replan();
      this.refresh();
    }
  }

  /** Describes the moment on screen for screen readers. */
  speak(): void {
    const { shown } = this.state;
    if (shown === null || this.run === null) return;
    const lines = this.run.session.log(shown.position, 1).filter(({ lastPosition }) => lastPosition === shown.position);
    const caption = captionAtPosition(shown.timeline, shown.position) ?? null;
    this.set({ announcement: spokenMoment(shown.time, caption, lines) });
  }

  timeOf(position: number): number {
    return this.run?.board(position, this.viewport).time ?? 0;
  }

  storyAfter(): StoryListing | undefined {
    const { stories, story } = this.state;
    const i = stories.findIndex(({ name }) => name === story?.name);
    return i < 0 ? undefined : stories[i + 1];
  }

  /** The console's output at the position of the last board; null while the console is closed. */
  #consoleOutput({ timeline }: PlaybackPlan, board: Board, position: number): Printed[] | null {
    const { console } = this.state;
    if (console === null || this.run === null) return null;
    const acts = timeline.acts.filter((act) => act.position <= position);
    const line = printingLine(console, board, acts);
    return line === null ? [] : this.run.print(line);
  }

  /** The ledger at the position of the last board; null while it is closed. `known` is a cached result. */
  #ledger(known: ExplainedLedger | null): ExplainedLedger | null {
    const { ledger } = this.state;
    return ledger === null || this.run === null
      ? null
      : (known ?? this.run.session.explainLedger(ROWS, ledger.row?.producer, ledger.row?.n));
  }

  /** Expands a row of the open ledger, or none. */
  expandLedgerRow(row: OpenLedger['row']): void {
    const { ledger, shown } = this.state;
    if (ledger === null || shown === null) return;
    this.state = { ...this.state, ledger: { ...ledger, row } };
    this.set({ shown: { ...shown, ledger: this.#ledger(null) } });
  }

  #nextKind(plan: PlaybackPlan, position: number): ShownRun['nextAction'] {
    if (nextStop(plan, position) !== null) return 'step';
    const byHand = plan.timeline.acts.some(({ byHand }) => byHand);
    return !byHand && (this.state.story?.level || this.storyAfter()) ? 'story' : 'play-on';
  }

  /** Most steps add no event. The lines are then kept, so that they are neither formatted nor drawn again. */
  #log(run: Run, position: number): ShownRun['log'] {
    const { shown } = this.state;
    const lastEvent = run.session.happened(position, 1).at(-1)?.position;
    const isSame = shown?.timeline === run.timeline && shown.log.at(-1)?.lastPosition === lastEvent;
    return isSame ? shown.log : run.session.log(position, LOG_LINES);
  }

  /** Answers the user's question, or else the first about the selection, or else why the high watermark is where it is. */
  #sidePanel(run: Run, board: Board, focus: readonly string[]): SidePanel {
    const { selected, userQuestion, openPartition, sideOpen } = this.state;
    if (!sideOpen) return { log: [], question: null, answer: null, inspectorContent: null, metrics: [] };
    const log = this.#log(run, board.position);
    const inspected = selected === null ? null : run.session.inspect(board.position, this.viewport, selected);
    const open = partitionInView(board, selected, openPartition, focus);
    let question = userQuestion ?? inspected?.questions[0]?.question ?? null;
    let answer = question === null ? null : run.session.answer(question);
    if (!answer?.chain.length && open !== null) {
      question = { kind: 'high-watermark', partition: open.name };
      answer = run.session.answer(question);
    }
    return { log, question, answer, inspectorContent: inspected, metrics: metricsOf(run, selected) };
  }
}

type SidePanel = Pick<ShownRun, 'log' | 'question' | 'answer' | 'inspectorContent' | 'metrics'>;

function metricsOf(run: Run, selected: Entity | null): ExplainedMetric[] {
  if (selected?.kind === 'broker') return run.session.explainMetrics(`b${selected.id}`);
  return selected?.kind === 'controller' ? run.session.explainMetrics(selected.node) : [];
}

export function isServer({ kind }: { kind: string }): boolean {
  return kind === 'broker' || kind === 'controller';
}
