// Finds places for messages and their labels in a still picture, so that they cover nothing. The page and the export
// share it.

import { bottom, distance, middle, overlaps, type Point, type Rect, rectAround, right } from '../geometry';
import { pointAlong } from '../route';
import { findPanel } from './base_scene';
import type { MessageScene } from './messages';
import type { StageScene } from './scene';

/** The number of candidate places along a route. */
const CANDIDATE_COUNT = 60;
/** How far beside its route a shrunken message is tried, in em (multiples of the font size). */
const SHIFTS_EM = [0, 0.5, -0.5, 1, -1, 2, -2];
const LABEL_GAP_PX = 4;

/** Each method returns a free place and adds it to `occupied`, or returns undefined if there is none. */
export function freeSpace({ layout: { width, height, em }, arrowBoxes, panels }: StageScene, occupied: Rect[]) {
  const isOnStage = (rect: Rect) => rect.x >= 0 && rect.y >= 0 && right(rect) <= width && bottom(rect) <= height;
  const isFree = (rect: Rect) => isOnStage(rect) && !occupied.some((other) => overlaps(rect, other));
  const boxAround = (centre: Point, box: Rect) => rectAround(centre, box.width, box.height);
  const claimFirstFree = (box: Rect, centres: Point[], avoided: Rect[] = []): Rect | undefined => {
    const fits = (rect: Rect) => isFree(rect) && !avoided.some((other) => overlaps(rect, other));
    const free = fits(box) ? box : centres.map((centre) => boxAround(centre, box)).find(fits);
    if (free) occupied.push(free);
    return free;
  };
  return {
    /**
     * The nearest free place on a message's route. Failing that, `shrink` gives a smaller box, which may also go beside
     * the route.
     */
    placeMessage({ route, recordLabels, view, part, hasTrail, maxX }: MessageScene, box: Rect, shrink: () => Rect) {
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
      // Records in their sender's panel would look stored there, and a message on another's arrow would seem to follow
      // it.
      const sender = recordLabels.length > 0 && findPanel(panels, view.from, part?.partition ?? '');
      const beyondColumn = { x: maxX, y: 0, width, height };
      const misleading = [...(sender ? [sender.rect, beyondColumn] : []), ...(hasTrail ? arrowBoxes : [])];
      // A refusal on another partition's panel would seem to come from that partition.
      if (part?.error)
        misleading.push(...panels.flatMap(({ partition, rect }) => (partition.name === part.partition ? [] : rect)));
      const fullSize = claimFirstFree(box, nearestFirst.filter(isNear), misleading);
      if (fullSize) return fullSize;
      const small = boxAround(origin, shrink());
      const centres = SHIFTS_EM.flatMap(shiftedBy);
      return claimFirstFree(small, centres, misleading) ?? claimFirstFree(small, centres);
    },
    /** A free place for a label next to its message, off the arrows if possible. */
    placeLabel(label: Rect, message: Rect) {
      const { x, y } = middle(message);
      const shiftX = (message.width + label.width) / 2 + LABEL_GAP_PX;
      const shiftY = (message.height + label.height) / 2;
      const shiftsX = [shiftX, -shiftX, 0, shiftX + em, shiftX + 2 * em];
      const centres = [0, -shiftY, shiftY].flatMap((dy) => shiftsX.map((dx) => ({ x: x + dx, y: y + dy })));
      return claimFirstFree(label, centres, arrowBoxes) ?? claimFirstFree(label, centres);
    },
  };
}

/**
 * Messages with records or an error matter most, so they are placed first. Among equals, a label must not take
 * another's place.
 */
export const placementPriority = ({ recordLabels, glyph, label }: MessageScene) =>
  2 * Number(recordLabels.length > 0 || glyph === 'error') + Number(label === '');
