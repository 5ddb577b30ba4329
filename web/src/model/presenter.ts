// Derives the state that panels read from the run, for each position shown. All changes of the state go through here.

import type { EngineHost, Seen } from '../engine/engine';
import type { ExplainedLedger, ExplainedMetric, Printed } from '../engine/explain';
import { nothingSeen } from '../engine/sight';
import { captionMarking } from '../engine/timeline';
import type { Board, Mark, StoryListing } from '../engine/view';
import { spokenMoment } from '../text/spoken';
import { printingLine } from './console';
import { wallOf } from './course';
import { acksInUse, aimedAt } from './draft';
import { actSince, captionAt, focusAt, hasManyRows } from './grouping';
import { lanesOf, rowsOf } from './lanes';
import { type OpenLedger, ROWS } from './ledger';
import { captionOf, suggestionAt } from './narration';
import { nextStop, type PlaybackPlan, planPlayback } from './playback_plan';
import { partitionInView } from './question';
import { eventsNeeded, LOG_LINES } from './recent_events';
import type { Run } from './run';
import { initialState, type Shown, type State } from './state';
import { sameThing, type Thing } from './thing';

/** Used until the picture has said what it needs. */
const firstSight: Seen = { ...nothingSeen, records: 16, whole: 40, fields: 8 };

export class Presenter {
  room: EngineHost;
  readonly #show: (state: State) => void;
  #together = 0;
  #isDue = false;
  state: State;
  run: Run | null = null;
  plan: PlaybackPlan | null = null;
  /** The last position of this run that was ever shown. */
  seen = 0;
  #furthest: Mark = { position: 0, time: 0 };
  /** The last place that the user went to. It stays on the time line even if nothing happens there. */
  visited: Mark | null = null;
  #drawn: (Pick<Shown, 'rows' | 'lanes'> & { plan: PlaybackPlan; open: string | null; first: number }) | null = null;
  /** The part of the board that the picture needs. Compared by identity. */
  sight: Seen = firstSight;

  constructor(room: EngineHost, show: (state: State) => void, reducedMotion: boolean) {
    this.room = room;
    this.state = { ...initialState, reducedMotion };
    this.#show = show;
  }

  set(change: Partial<State>): void {
    this.state = { ...this.state, ...change };
    if (this.#together > 0) this.#isDue = true;
    else this.#show(this.state);
  }

  /** Batches all state changes within `work` into one redraw. */
  together<T>(work: () => T): T {
    this.#together += 1;
    try {
      return work();
    } finally {
      this.#together -= 1;
      if (this.#together === 0 && this.#isDue) {
        this.#isDue = false;
        this.#show(this.state);
      }
    }
  }

  replan(): void {
    if (this.run === null) return;
    this.plan = planPlayback(this.run, this.state.pace, this.openRow, this.visited);
    this.state = { ...this.state, draft: aimedAt(this.state.draft, this.run.timeline.partitions) };
  }

  /** The row that is open on the board. */
  get openRow(): string | null {
    const { shown, selected, openPartition } = this.state;
    return shown === null ? null : (partitionInView(shown.board, selected, openPartition, shown.focus)?.name ?? null);
  }

  place({ position, time }: Mark): void {
    const run = this.run;
    const plan = this.plan;
    if (run === null || plan === null) return;
    const board = run.board(position, this.sight);
    this.seen = Math.max(this.seen, position);
    const before = this.state.shown;
    const isNew = before === null || before.board !== board;
    // In a story the acks selector follows the story's producer.
    const acks = isNew && before !== null && !plan.live ? acksInUse(board) : undefined;
    if (acks !== undefined && acks !== acksInUse(before?.board))
      this.state = { ...this.state, draft: { ...this.state.draft, acks } };
    const seenAt = Math.max(run.within(position, time), board.time);
    const isTold = actSince(plan.timeline, position) !== null;
    const narration = !isNew ? before.narration : isTold ? run.narration(position) : null;
    const told = narration && (isNew ? captionOf(narration) : before.caption);
    const focus = narration?.partition ? [narration.partition] : focusAt(plan.timeline, position);
    const { rows, lanes } = this.#lanes(run, plan, board, focus);
    if (position >= this.seen) this.#furthest = { position, time };
    const shown: Omit<Shown, 'suggestion'> = {
      ...plan,
      end: plan.end.position < position ? { position, time } : plan.end,
      board,
      position,
      time: seenAt,
      wall: wallOf(plan.course, { position, time }),
      rows,
      lanes,
      reached: wallOf(plan.course, this.#furthest),
      narration,
      caption: told ?? captionAt(plan.timeline, position),
      focus,
      happened: isNew ? run.happened(position, eventsNeeded(plan.timeline, board)) : before.happened,
      ...(isNew ? this.#side(run, board, focus) : sideOf(before)),
      printed: this.#printed(plan, board, position),
      aim: this.#aim(run),
      ledger: this.#ledger(isNew ? null : before.ledger),
      next: this.#nextKind(plan, position),
    };
    this.set({ shown: { ...shown, suggestion: suggestionAt(run, shown) } });
    // While it plays, the story of one's own act is told to a screen reader as well.
    if (told !== null && this.state.playing === 'forwards' && !this.state.spoken.startsWith(told.headline))
      this.set({ spoken: `${told.headline} ${told.text}` });
  }

  /** Cached until the course or the visible rows change. */
  #lanes(run: Run, plan: PlaybackPlan, board: Board, focus: readonly string[]): Pick<Shown, 'rows' | 'lanes'> {
    const { selected, openPartition, firstLane } = this.state;
    const open = partitionInView(board, selected, openPartition, focus)?.name ?? null;
    const before = this.#drawn;
    if (before?.plan === plan && before.open === open && before.first === firstLane) return before;
    const rows = rowsOf(plan.timeline.partitions, open, firstLane);
    this.#drawn = { plan, open, first: firstLane, rows, lanes: lanesOf(run, plan.course, rows) };
    return this.#drawn;
  }

  /** Derives the state again at the same place. */
  refresh(): void {
    const { shown } = this.state;
    if (shown !== null) this.place({ position: shown.position, time: shown.time });
  }

  select(selected: Thing | null): void {
    const { tab } = this.state;
    const turned = selected === null ? (tab === 'inspector' ? 'happened' : tab) : tab === 'why' ? tab : 'inspector';
    this.set({ selected, also: [], adding: false, asked: null, tab: turned });
    this.ask();
  }

  /** Toggles a process in the selection. Only brokers and controllers can be selected together. */
  selectAlso(thing: Thing): void {
    const { selected, also } = this.state;
    if (selected === null || !isServer(selected) || !isServer(thing)) {
      this.select(thing);
      return;
    }
    const all = [selected, ...also];
    const others = all.filter((one) => !sameThing(one, thing));
    const [first = null, ...rest] = others.length < all.length ? others : [...all, thing];
    this.set({ selected: first, also: rest, asked: null });
    this.ask();
  }

  /** Updates answers, lanes and the running log after the selection or the question changed, or the side opened. */
  ask(): void {
    const { run, plan } = this;
    const { shown } = this.state;
    if (shown === null || run === null || plan === null) return;
    const { board, focus } = shown;
    const { rows, lanes } = this.#lanes(run, plan, board, focus);
    this.set({ shown: { ...shown, rows, lanes, ...this.#side(run, board, focus) } });
    if (plan.open !== this.openRow && hasManyRows(plan.timeline)) {
      // With many rows only the open one is paced, so the course depends on it.
      this.replan();
      this.refresh();
    }
  }

  speak(): void {
    const { shown } = this.state;
    if (shown === null || this.run === null) return;
    const lines = this.run.log(shown.position, 1).filter(({ lastPosition }) => lastPosition === shown.position);
    const caption = captionMarking(shown.timeline, shown.position) ?? null;
    this.set({ spoken: spokenMoment(shown.time, caption, lines) });
  }

  timeOf(position: number): number {
    return this.run?.board(position, this.sight).time ?? 0;
  }

  storyAfter(): StoryListing | undefined {
    const { stories, story } = this.state;
    const i = stories.findIndex(({ name }) => name === story?.name);
    return i < 0 ? undefined : stories[i + 1];
  }

  #aim(run: Run): number | null {
    const { topic, key } = this.state.draft;
    return key === '' ? null : (run.partitionFor(topic, key) ?? null);
  }

  /** At the position that the board was asked for last. */
  #printed({ timeline }: PlaybackPlan, board: Board, position: number): Printed[] | null {
    const { console } = this.state;
    if (console === null || this.run === null) return null;
    const acts = timeline.acts.filter((act) => act.position <= position);
    const line = printingLine(console, board, acts);
    return line === null ? [] : this.run.print(line);
  }

  /** At the position of the last board. `known` is a cached result. */
  #ledger(known: ExplainedLedger | null): ExplainedLedger | null {
    const { ledger } = this.state;
    return ledger === null || this.run === null ? null : (known ?? this.run.explainLedger(ROWS, ledger.row));
  }

  /** Expands a row of the open ledger, or none. */
  expandLedgerRow(row: OpenLedger['row']): void {
    const { ledger, shown } = this.state;
    if (ledger === null || shown === null) return;
    this.state = { ...this.state, ledger: { ...ledger, row } };
    this.set({ shown: { ...shown, ledger: this.#ledger(null) } });
  }

  #nextKind(plan: PlaybackPlan, position: number): Shown['next'] {
    if (nextStop(plan, position) !== null) return 'step';
    const byHand = plan.timeline.acts.some(({ byHand }) => byHand);
    return !byHand && (this.state.story?.level || this.storyAfter()) ? 'story' : 'play-on';
  }

  /** Most steps add no event. The lines are then kept, so that they are neither formatted nor drawn again. */
  #log(run: Run, position: number): Shown['log'] {
    const { shown } = this.state;
    const lastEvent = run.happened(position, 1).at(-1)?.position;
    const isSame = shown?.timeline === run.timeline && shown.log.at(-1)?.lastPosition === lastEvent;
    return isSame ? shown.log : run.log(position, LOG_LINES);
  }

  /** Answers the user's question, or else the first about the selection, or else why the high watermark is where it is. */
  #side(run: Run, board: Board, focus: readonly string[]): Side {
    const { selected, asked, openPartition, sideOpen } = this.state;
    if (!sideOpen) return { log: [], question: null, answer: null, inspected: null, metrics: [] };
    const log = this.#log(run, board.position);
    const inspected = selected === null ? null : run.inspect(board.position, this.sight, selected);
    const open = partitionInView(board, selected, openPartition, focus);
    let question = asked ?? inspected?.questions[0]?.question ?? null;
    let answer = question === null ? null : run.answer(question);
    if (!answer?.chain.length && open !== null) {
      question = { kind: 'high-watermark', partition: open.name };
      answer = run.answer(question);
    }
    return { log, question, answer, inspected, metrics: metricsOf(run, selected) };
  }
}

type Side = Pick<Shown, 'log' | 'question' | 'answer' | 'inspected' | 'metrics'>;

const sideOf = ({ log, question, answer, inspected, metrics }: Side): Side => ({
  log,
  question,
  answer,
  inspected,
  metrics,
});

function metricsOf(run: Run, selected: Thing | null): ExplainedMetric[] {
  if (selected?.kind === 'broker') return run.metrics(`b${selected.id}`);
  return selected?.kind === 'controller' ? run.metrics(selected.node) : [];
}

export function isServer({ kind }: { kind: string }): boolean {
  return kind === 'broker' || kind === 'controller';
}
