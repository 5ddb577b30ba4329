// The positions that a figure shows. `check` and *Share* apply a figure's limits through this.

import type { Frames } from '../../src/engine/frames';
import { positionsWithinLimits, RECORDING_LIMITS } from '../../src/engine/reel_positions';
import { emptyViewport, type Viewport } from '../../src/engine/viewport';
import type { Board, TimelinePart } from '../../types/view';

/** Enough to catch each heartbeat of a session on a slowed connection. */
const DENSE_WAIT_SAMPLES = { count: 100, distance: 100_000 };

/** As many as the widest figure has cells. */
const RECORDS_PER_LOG = 32;

export const figureViewport = (partitions: readonly string[]): Viewport => ({
  ...emptyViewport,
  openPartitions: [...partitions],
  records: RECORDS_PER_LOG,
  landmarks: true,
  paginationThreshold: partitions.length,
  routineMessages: true,
});

/** A figure whose `draw` line names the controller shows the heartbeats, and no other routine traffic. */
export const showsHeartbeats = ({ layers }: Board): boolean => layers?.includes('controller') ?? false;

type FigureFrames = Pick<Frames, 'positionAt' | 'board'>;

/** The positions of a whole story. Throws a `RangeError` if the run is too long. */
function storyPositions(frames: FigureFrames, timeline: TimelinePart, limit?: number): number[] {
  const isDense = showsHeartbeats(frames.board(timeline.begin.position, emptyViewport));
  return positionsWithinLimits(frames, timeline, isDense ? DENSE_WAIT_SAMPLES : undefined, limit);
}

/** A correction of the model can lengthen a published figure beyond its limit, so the element thins it out instead. */
export function shownPositions(frames: FigureFrames, timeline: TimelinePart): number[] {
  const positions = figurePositions(frames, timeline, Number.POSITIVE_INFINITY);
  const stride = Math.ceil(positions.length / RECORDING_LIMITS.positions);
  return positions.filter((_, index) => (positions.length - 1 - index) % stride === 0);
}

/** A figure's clock runs from `begin`, but it shows nothing before its first caption, however long that takes. */
export function figurePositions(frames: FigureFrames, timeline: TimelinePart, limit?: number): number[] {
  const { begin, captions, moments } = timeline;
  const first = captions.find(({ position }) => position >= begin.position);
  if (first === undefined || first.position === begin.position) return storyPositions(frames, timeline, limit);
  // Each moment has four numbers, and the first is its position.
  const later = moments.filter((_, index) => (moments[index - (index % 4)] ?? 0) >= first.position);
  return [begin.position, ...storyPositions(frames, { ...timeline, begin: first, moments: later }, limit)];
}

/**
 * A recording may be played with controls that start at `begin`. It therefore has the time before the first caption
 * too, unless that exceeds the limit. The engine then takes over from such a recording.
 */
export function recordedPositions(frames: FigureFrames, timeline: TimelinePart): number[] {
  try {
    return storyPositions(frames, timeline);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return figurePositions(frames, timeline);
  }
}
