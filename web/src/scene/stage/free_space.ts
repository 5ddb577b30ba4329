// Finds places for messages and their labels in a still picture, so that they cover nothing. The page and the export share it.

import { bottom, distance, middle, overlaps, type Point, type Rect, rectAround, right } from '../geometry';
import { pointAlong } from '../route';
import type { StageLayout } from './layout';
import type { MessageScene } from './messages';

/** The number of candidate places along a route. */
const CANDIDATE_COUNT = 60;
/** How far beside its route a shrunken message is tried, in em (multiples of the font size). */
const SHIFTS_EM = [0, 0.5, -0.5, 1, -1, 2, -2];
const LABEL_GAP_PX = 4;

/** Each method returns a free place and adds it to `occupied`, or returns undefined if there is none. */
export function freeSpace({ width, height, em }: StageLayout, occupied: Rect[]) {
  const isOnStage = (rect: Rect) => rect.x >= 0 && rect.y >= 0 && right(rect) <= width && bottom(rect) <= height;
  const isFree = (rect: Rect) => isOnStage(rect) && !occupied.some((other) => overlaps(rect, other));
  const claimFirstFree = (box: Rect, centres: Point[]): Rect | undefined => {
    const boxAt = (centre: Point) => rectAround(centre, box.width, box.height);
    const free = isFree(box) ? box : centres.map(boxAt).find(isFree);
    if (free) occupied.push(free);
    return free;
  };
  return {
    /** The nearest free place on a message's route. Failing that, `shrink` gives a smaller box, which may also go beside the route. */
    placeMessage({ route, recordLabels, view }: MessageScene, box: Rect, shrink: () => Rect) {
      const origin = middle(box);
      const points = Array.from({ length: CANDIDATE_COUNT + 1 }, (_, i) => pointAlong(route, i / CANDIDATE_COUNT));
      const nearestFirst = points.sort((a, b) => distance(a, origin) - distance(b, origin));
      // Full-size records far from their true position would look like a second log, so they are shrunk instead.
      const isNear = (place: Point) => recordLabels.length === 0 || distance(place, origin) < 1.5 * em;
      const shiftedBy = (ems: number) =>
        [origin, ...nearestFirst].flatMap((point) => [
          { ...point, x: point.x + ems * em },
          { ...point, y: point.y + ems * em },
        ]);
      // Held Produce requests form a queue, in which all are equally small.
      const fullSize =
        view.held && view.kind === 'produce' ? undefined : claimFirstFree(box, nearestFirst.filter(isNear));
      return fullSize ?? claimFirstFree(shrink(), SHIFTS_EM.flatMap(shiftedBy));
    },
    /** A free place for a label next to its message. */
    placeLabel(label: Rect, message: Rect) {
      const { x, y } = middle(message);
      const shiftX = (message.width + label.width) / 2 + LABEL_GAP_PX;
      const shiftY = (message.height + label.height) / 2;
      const centresInRow = (dy: number) => [shiftX, -shiftX, 0].map((dx) => ({ x: x + dx, y: y + dy }));
      return claimFirstFree(label, [0, -shiftY, shiftY].flatMap(centresInRow));
    },
  };
}

export type FreeSpace = ReturnType<typeof freeSpace>;

/** Messages with records or an error matter most, so they are placed first. */
export const placementPriority = ({ recordLabels, glyph }: MessageScene) =>
  Number(recordLabels.length > 0 || glyph === 'error');
