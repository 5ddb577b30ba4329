// Chooses the positions of a run that a reel holds and a figure shows: every position near an event, and only a few of
// each wait in between.

import type { TimelinePart } from '../../types/view';
import type { Frames } from './frames';

/** µs of model time before and after whatever happens. Event pace skips only waits longer than their sum. */
const MARGINS = { before: 5_000, after: 40_000 };
/** How many positions of a wait are kept, and their minimum distance in µs. */
const WAIT_SAMPLES = { count: 12, distance: 250_000 };

/** The most that a figure or the recording of an author's story may have. */
export const RECORDING_LIMITS = { positions: 5_000, partitions: 40 };

export function positionsToRecord(
  frames: Pick<Frames, 'positionAt'>,
  { begin, end, moments, captions, acts }: TimelinePart,
  { before, after } = MARGINS,
  { count, distance } = WAIT_SAMPLES,
): number[] {
  const momentTimes = moments.filter((_, i) => i % 4 === 1);
  const places = [begin, ...captions, ...captions.flatMap(({ stop }) => stop ?? []), ...acts, end];
  const marks = [...momentTimes, ...places.map(({ time }) => time)]
    .filter((time) => time >= begin.time)
    .sort((a, b) => a - b);
  const at = (time: number) => Math.min(end.position, Math.max(begin.position, frames.positionAt(time).position));
  const positions = new Set<number>();
  let firstUnvisited = 0;
  for (const [i, mark] of marks.entries()) {
    const last = at(mark + after);
    for (let position = Math.max(firstUnvisited, at(mark - before)); position <= last; position++)
      positions.add(position);
    firstUnvisited = last + 1;
    const from = mark + after;
    const wait = (marks[i + 1] ?? mark) - before - from;
    const samples = Math.min(count, Math.floor(wait / distance));
    for (let sample = 1; sample <= samples; sample++)
      positions.add(at(from + Math.floor((wait * sample) / (samples + 1))));
  }
  return [...positions].sort((a, b) => a - b);
}

function rejectAbove(limit: number, count: number, what: string): void {
  if (count > limit) throw new RangeError(`a figure or a recording has at most ${limit} ${what}; this story has more`);
}

export const rejectManyPartitions = (partitions: readonly string[]): void =>
  rejectAbove(RECORDING_LIMITS.partitions, partitions.length, 'partitions');

/** Like `positionsToRecord`, but throws if the run exceeds `RECORDING_LIMITS`. */
export function positionsWithinLimits(
  frames: Pick<Frames, 'positionAt'>,
  timeline: TimelinePart,
  samples = WAIT_SAMPLES,
  limit = RECORDING_LIMITS.positions,
): number[] {
  rejectManyPartitions(timeline.partitions);
  // Counting the positions of a very long run would take a while itself.
  rejectAbove(limit, timeline.moments.length / 4, 'events');
  const positions = positionsToRecord(frames, timeline, MARGINS, samples);
  rejectAbove(limit, positions.length, 'steps near its events');
  return positions;
}
