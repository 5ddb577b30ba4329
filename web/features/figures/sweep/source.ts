// A sweep is a story played once for every moment of one act. A `SweepSource` is what its figure shows: the engine's
// report, and a board for each bar and moment. Times are in µs since the story's `sweep` line.

import type { Engine, Session, Sweep } from '../../../src/engine/engine';
import type { TimedBoard } from '../../../src/engine/recorded_figures';
import { lastWhere } from '../../../src/engine/sorted';
import { emptyViewport } from '../../../src/engine/viewport';
import type { Frame } from '../../../src/scene/frame';
import type { Words } from '../../../src/text/words';
import type { SweepBar, SweepReport, SweepStretch } from '../../../types/explain';
import type { Board } from '../../../types/view';
import { figureFrame } from '../figure_frame';

export interface SweepSource {
  report: SweepReport;
  timeline: Frame['timeline'];
  /** The stage of free play leaves out that its connections are slowed. */
  isFreePlay?: boolean;
  /** The board for a moment, and the earlier moment for which it was computed. */
  boardAt(bar: number, time: number): TimedBoard;
}

/** A bar, by its index, and a moment of the act. */
export type SweepPlace = { bar: number; time: number };

/** As many as the widest stage has cells. */
const RECORDS_PER_LOG = 32;
const MAX_PARTITIONS = 40;
/** Enough frames to find the stage's height. */
const MAX_SAMPLES_PER_BAR = 8;
const SLICE_MS = 12;

/** Computes for about one frame's time, and returns whether the sweep is complete. Throws a `StoryError`. */
export function advanceOneSlice(sweep: Sweep): boolean {
  const deadline = performance.now() + SLICE_MS;
  while (!sweep.advance()) if (performance.now() >= deadline) return false;
  return true;
}

export const stretchAt = ({ stretches }: SweepBar, time: number): SweepStretch =>
  lastWhere(stretches, ({ from }) => from <= time) as SweepStretch;

/** Where the figure opens: at the story as it is written. */
export function openingPlace({ bars, at }: SweepReport): SweepPlace {
  const asWritten = bars.findIndex(({ isAsWritten }) => isAsWritten);
  return { bar: Math.max(0, asWritten), time: at };
}

/** The moments from which a bar may have another board. */
export function boardTimes({ moments, stretches }: SweepBar): number[] {
  return [...new Set([...moments, ...stretches.map(({ from }) => from)])].sort((a, b) => a - b);
}

/** Takes each board from the engine when it is asked for. `sweep` must be complete, and outlive the source. */
export function liveSource(engine: Engine, sweep: Sweep): SweepSource {
  const report = sweep.report();
  const times = report.bars.map(boardTimes);
  const read = <T>({ bar, time }: SweepPlace, query: (session: Session) => T): T => {
    const session = engine.open(sweep.story(bar, time));
    const result = query(session);
    session.free();
    return result;
  };
  const timeline = read(openingPlace(report), (session) => session.timeline(0));
  const { partitions, partitionIds, internalPartitions, clients, acts } = timeline;
  const viewport = {
    ...emptyViewport,
    records: RECORDS_PER_LOG,
    landmarks: true,
    paginationThreshold: MAX_PARTITIONS,
    openPartitions: partitions.slice(0, MAX_PARTITIONS),
    routineMessages: true,
  };
  const boardAtEnd = (session: Session) => {
    const { end, acts } = session.timeline(0);
    const board = session.board(end.position, viewport);
    const act = acts.at(-1);
    const showsWire = !report.showsEnd && board.layers?.includes('fetches');
    return showsWire && act ? withRequestsToTheDead(board, session.board(act.position - 1, viewport)) : board;
  };
  let latest: { bar: number; timed: TimedBoard } | null = null;
  return {
    report,
    timeline: {
      partitions,
      partitionIds,
      ...(internalPartitions && { internalPartitions }),
      clients,
      acts,
      captions: [],
    },
    boardAt(bar, wanted) {
      const time = lastWhere(times[bar] ?? [], (each) => each <= wanted) ?? 0;
      if (latest?.bar !== bar || latest.timed[0] !== time)
        latest = { bar, timed: [time, withoutIdleTraffic(read({ bar, time }, boardAtEnd), report)] };
      return latest.timed;
    },
  };
}

/**
 * The engine drops the requests to a broker as soon as it dies. They are still on their way at that instant, though,
 * and show what the broker never got to.
 */
function withRequestsToTheDead(board: Board, beforeAct: Board): Board {
  if (board.time !== beforeAct.time) return board;
  const isDown = (node: string) => board.brokers.some((broker) => broker.node === node && broker.state === 'down');
  const dropped = beforeAct.messages.filter(
    ({ kind, to, key }) =>
      (kind === 'fetch' || kind === 'produce') && isDown(to) && !board.messages.some((other) => other.key === key),
  );
  return { ...board, messages: [...board.messages, ...dropped] };
}

/** Leaves out the messages that the figure does not draw. At the end of a run, none is about the act any more. */
function withoutIdleTraffic(board: Board, { showsEnd }: SweepReport): Board {
  if (showsEnd) return { ...board, messages: [], parked: [] };
  const drawsFetches = board.layers?.some((layer) => layer === 'fetches' || layer === 'all') ?? true;
  const messages = board.messages.filter(({ idle, kind }) => !idle || (drawsFetches && kind.startsWith('fetch')));
  return { ...board, messages, parked: drawsFetches ? board.parked : [] };
}

/** Between two boards only the messages move. */
export function frameAt(words: Words, source: SweepSource, { bar, time }: SweepPlace): Frame {
  const { report, timeline, boardAt, isFreePlay = false } = source;
  const [since, board] = boardAt(bar, time);
  const { partition } = stretchAt(report.bars[bar] as SweepBar, time);
  const frame = figureFrame({ words, board, timeline, time: board.time + (report.showsEnd ? 0 : time - since) });
  return { ...frame, isFreePlay, openPartition: board.partitionCount > 1 ? partition : null };
}

/** A few frames of each bar, to find what the stage needs for all of them. */
export function sampleFrames(words: Words, source: SweepSource): Frame[] {
  return source.report.bars.flatMap(({ stretches }, bar) => {
    const times = [...stretches.slice(0, MAX_SAMPLES_PER_BAR).map(({ from }) => from), source.report.over];
    return times.map((time) => frameAt(words, source, { bar, time }));
  });
}
