// The page's copy of a run's time line. A long run has tens of thousands of moments, so the engine sends only the new part,
// with moments as plain numbers.

import type { Caption, Mark, MomentKindView, TimelinePart } from './view';

/** The engine sends a moment as its position, its time, the index of its kind, and the index of its partition or -1. */
const NUMBERS_PER_MOMENT = 4;

/** An event worth showing. A `Mark` is a position with its time. */
export interface Moment extends Mark {
  kind: string;
  /** Importance, from 1 to 10. */
  weight: number;
  partition: string | null;
}

/** The run's `begin` and `end`, its partitions' names, captions, acts and violated invariants (`findings`), and its moments. */
export type Timeline = Readonly<Omit<TimelinePart, 'moments'> & { moments: readonly Moment[] }>;

/** Where playback stops for a caption: at the caption itself, or later, when what it says can be seen. */
export const captionStop = ({ stop, position, time }: Caption): Mark => stop ?? { position, time };

/** The caption that begins at a position, or for which playback stops there. */
export const captionAtPosition = ({ captions }: Timeline, position: number): Caption | undefined =>
  captions.find((caption) => caption.position === position || caption.stop?.position === position);

/** Replaces the time line from position `from` on with the new part. */
export function mergeTimeline(
  known: Timeline | null,
  part: TimelinePart,
  from: number,
  kinds: readonly MomentKindView[],
): Timeline {
  const join = <T extends Mark>(old: readonly T[] | undefined, fresh: readonly T[]) =>
    (old ?? []).filter(({ position }) => position < from).concat(fresh.filter(({ position }) => position >= from));
  // A caption that is kept loses its stop, if that was in the replaced part.
  const oldCaptions = known?.captions.map(({ stop, ...caption }) =>
    stop === undefined || stop.position > from ? caption : { ...caption, stop },
  );
  return {
    ...part,
    moments: join(known?.moments, unpackMoments(part, kinds)),
    captions: join(oldCaptions, part.captions),
    acts: join(known?.acts, part.acts),
    findings: join(known?.findings, part.findings),
  };
}

function unpackMoments({ moments, partitions }: TimelinePart, kinds: readonly MomentKindView[]): Moment[] {
  const all: Moment[] = [];
  for (let i = 0; i < moments.length; i += NUMBERS_PER_MOMENT) {
    const { name, weight } = kinds[moments[i + 2] as number] as MomentKindView;
    const partition = partitions[moments[i + 3] as number] ?? null;
    all.push({ position: moments[i] as number, time: moments[i + 1] as number, kind: name, weight, partition });
  }
  return all;
}
