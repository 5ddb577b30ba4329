// The page's copy of a run's time line. A long run has tens of thousands of moments, so the engine sends only the new part,
// with moments as plain numbers.

import type { ActMark, Caption, FindingMark, Mark, MomentKindView, TimelinePart } from './view';

/** An event worth showing. */
export interface Moment {
  position: number;
  time: number;
  kind: string;
  /** Importance, from 1 to 10. */
  weight: number;
  partition: string | null;
}

export interface Timeline {
  /** Position and time at which the story begins to be shown. */
  begin: Mark;
  /** Where what has been played so far ends. */
  end: Mark;
  /** Lanes (the partitions' histories) and client events refer to a partition by its index here. */
  partitions: readonly string[];
  moments: readonly Moment[];
  captions: readonly Caption[];
  /** The actions of the story and of the user. */
  acts: readonly ActMark[];
  findings: readonly FindingMark[];
}

/** Where playback stops for a caption: at the caption itself, or later, when what it says can be seen. */
export const stopOf = ({ stop, position, time }: Caption): Mark => stop ?? { position, time };

/** The caption that begins at a position, or for which playback stops there. */
export const captionMarking = ({ captions }: Timeline, position: number): Caption | undefined =>
  captions.find((caption) => caption.position === position || caption.stop?.position === position);

/** Replaces the time line from position `from` on with the new part. */
export function mergeTimeline(
  known: Timeline | null,
  part: TimelinePart,
  from: number,
  kinds: readonly MomentKindView[],
): Timeline {
  const before = <T extends { position: number }>(all: readonly T[] | undefined) =>
    all?.filter(({ position }) => position < from) ?? [];
  const withoutStopInReplacedPart = ({ stop, ...caption }: Caption) =>
    stop === undefined || stop.position > from ? caption : { ...caption, stop };
  const { begin, end, partitions } = part;
  return {
    begin,
    end,
    partitions,
    moments: before(known?.moments).concat(momentsOf(part, kinds)),
    captions: [...before(known?.captions).map(withoutStopInReplacedPart), ...part.captions],
    acts: [...before(known?.acts), ...part.acts],
    findings: [...before(known?.findings), ...part.findings],
  };
}

/** The engine sends four numbers per moment: position, time, index of the kind, and index of the partition or -1. */
function momentsOf({ moments, partitions }: TimelinePart, kinds: readonly MomentKindView[]): Moment[] {
  const all: Moment[] = [];
  for (let i = 0; i < moments.length; i += 4) {
    const { name, weight } = kinds[moments[i + 2] as number] as MomentKindView;
    const partition = partitions[moments[i + 3] as number] ?? null;
    all.push({ position: moments[i] as number, time: moments[i + 1] as number, kind: name, weight, partition });
  }
  return all;
}
