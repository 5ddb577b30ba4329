// The page's copy of a run's timeline. A long run has tens of thousands of moments, so the engine sends only the new
// part, with moments as plain numbers.

import type { Caption, MomentKindView, Place, TimelinePart } from '../../types/view';

/** The engine sends a moment as its position, its time, the index of its kind, and the index of its partition or -1. */
const NUMBERS_PER_MOMENT = 4;
const NO_CUES: Moment['cues'] = [];

/** A step worth showing. */
export interface Moment extends Place {
  kind: string;
  /** Importance, from 1 to 10. */
  weight: number;
  /** How playback paces and groups it. */
  cues: Readonly<Required<MomentKindView>['cues']>;
  partition: string | null;
}

/**
 * The run's `begin` and `end`, its partitions' names, captions, acts and violated invariants (`findings`), and its
 * moments. Each point on it is a `Place`: a *position*, which is the number of steps so far, with a model time (µs).
 */
export type Timeline = Readonly<Omit<TimelinePart, 'moments'> & { moments: readonly Moment[] }>;

/** What the stage needs to know of the whole run. */
export type StageTimeline = Pick<
  Timeline,
  'partitions' | 'partitionIds' | 'internalPartitions' | 'extents' | 'clients' | 'captions' | 'acts' | 'isFreePlay'
>;

/**
 * Where playback stops for a caption: at its later `stop`, where what it describes is visible, or else where it begins.
 */
export const captionStop = ({ stop, position, time }: Caption): Place => stop ?? { position, time };

/** Replaces `previous` from position `from` on with the new `part`. `kinds` is the table of moment kinds. */
export function mergeTimeline(
  previous: Timeline | null,
  part: TimelinePart,
  from: number,
  kinds: readonly MomentKindView[],
): Timeline {
  const join = <T extends Place>(old: readonly T[] | undefined, fresh: readonly T[]) =>
    (old ?? []).filter(({ position }) => position < from).concat(fresh.filter(({ position }) => position >= from));
  // An old caption loses its `stop` if the stop lies in the replaced part.
  const oldCaptions = previous?.captions.map(({ stop, ...caption }) =>
    stop === undefined || stop.position > from ? caption : { ...caption, stop },
  );
  return {
    ...part,
    moments: join(previous?.moments, unpackMoments(part, kinds)),
    captions: join(oldCaptions, part.captions),
    acts: join(previous?.acts, part.acts),
    findings: join(previous?.findings, part.findings),
  };
}

function unpackMoments({ moments, partitions }: TimelinePart, kinds: readonly MomentKindView[]): Moment[] {
  const all: Moment[] = [];
  for (let i = 0; i < moments.length; i += NUMBERS_PER_MOMENT) {
    const [position = 0, time = 0, kindIndex = 0, partitionIndex = -1] = moments.slice(i, i + NUMBERS_PER_MOMENT);
    const { name, weight, cues = NO_CUES } = kinds[kindIndex] as MomentKindView;
    all.push({ position, time, kind: name, weight, cues, partition: partitions[partitionIndex] ?? null });
  }
  return all;
}
