// Which callout belongs to the caption on screen. The engine decides whether one is true, and words it.

import type { Callout, DescribedBoard } from '../../../types/explain';

/** The board has that of its story's caption, which a figure or a comparison may not be showing. */
export function calloutOfStory({ stage }: DescribedBoard, focus: readonly string[]): Callout | null {
  const callout = stage?.callout;
  return callout && focus.includes(`${callout.partition}@${callout.offset}`) ? callout : null;
}

/** Under traffic, a loss or a rejection goes on from record to record, and keeps its callout. */
export const isSameCallout = (one: Callout | null, other: Callout | null): boolean =>
  one?.kind === other?.kind &&
  one?.partition === other?.partition &&
  one?.broker === other?.broker &&
  (one?.offset === other?.offset || one?.kind === 'lost');
