// Draws the callout: the one note that points at the headline's subject. It is placed last, in room that the finished
// picture has left, so nothing moves for it. If there is no such room, the picture makes it an ordinary note.

import type { Callout, SubjectState } from '../../../types/explain';
import { type BoxLook, LINE_HEIGHT } from '../../tokens/looks';
import type { Frame } from '../frame';
import { bottom, clamp, inflate, middle, overlaps, type Rect, rectAround, right } from '../geometry';
import { allShapes, chip, type Shape } from '../shape';
import { fitsIn, widestOf, wrap } from '../typesetting';
import { worded } from './described';
import type { PlacedStage, StageLayout } from './plan';
import { isLayerDrawn } from './subjects';

/** The look of its box, and that of its text as an ordinary note. */
export const CALLOUT_LOOKS: Record<SubjectState, [BoxLook, BoxLook]> = {
  committed: ['committed', 'strongAccent'],
  unsent: ['waitingCallout', 'strong'],
  uncommitted: ['waitingCallout', 'strong'],
  atRisk: ['atRisk', 'fault'],
  lost: ['lost', 'loss'],
  refused: ['rejectionCallout', 'strong'],
};

/**
 * In multiples of the small font size: what the box adds to its text's width and height, and its distance from the
 * subject. A phone's row has just the room for a line of text.
 */
const SPACINGS = [
  { across: 1.2, down: 0.45, distance: 0.6 },
  { across: 0.7, down: 0.1, distance: 0.45 },
  { across: 0.6, down: -0.1, distance: 0.3 },
];
/** In multiples of the small font size: the side of the square whose corner is the pointer, and its least inset. */
const POINTER = { side: 0.6, inset: 0.8 };
const MAX_LINES = 2;
/** In px: from everything else. */
const CLEARANCE = 2;
/** The page's switch between clusters has this corner of a wide stage. Its width is in em, and its height in px. */
const CORNER = { x: 0, y: 0, width: 13, height: 36 };
/** Parts without a text that must stay in sight. */
const SOLID_PARTS = ['record', 'fetch', 'next', 'bar', 'omitted', 'own-watermark', 'star'];

/** A figure has a callout only if it draws what that speaks of, and a lesson only if it gives no answer away. */
export function calloutOf(frame: Frame): Callout | null {
  const { callout = null, hidesForecasts } = frame;
  if (callout === null || callout.kind === 'lost') return hidesForecasts ? null : callout;
  return isLayerDrawn(frame, callout.kind === 'onlyCopy' ? 'followers' : 'isr') ? callout : null;
}

/** Where a callout may stand. */
export interface CalloutRoom {
  subject: Rect;
  bounds: Rect;
  taken: readonly Rect[];
  /** It covers these only if it fits nowhere else. */
  avoided: readonly Rect[];
}

/** The records, controls and texts of a picture. A card's notes come and go, so it counts whole below its title. */
export function takenBy(shapes: readonly Shape[], { form, cards, layout }: PlacedStage): Rect[] {
  const solid = allShapes(shapes).filter(({ text, isButton, part }) => text || isButton || SOLID_PARTS.includes(part));
  const ofCards = cards.map(({ rect, sendsTo }) => {
    const y = form && sendsTo !== undefined && layout.format === 'wide' ? form.rect.y : rect.y;
    return { ...rect, y, height: bottom(rect) - y };
  });
  const corner = form && layout.format === 'wide' ? [{ ...CORNER, width: CORNER.width * layout.em }] : [];
  return [...solid.map(({ rect }) => rect), ...ofCards, ...corner];
}

/** A row's upper and lower edges, and the high watermark's line. */
export const linesAt = (row: Rect, shapes: readonly Shape[]): Rect[] => [
  ...[row.y, bottom(row)].map((y) => ({ ...row, y: y - CLEARANCE, height: 2 * CLEARANCE })),
  ...allShapes(shapes).flatMap(({ part, rect }) => (part === 'watermark' ? rect : [])),
];

/** A text on one line, and then on two that are as narrow as can be. */
function lineBreaks(text: string, layout: StageLayout): string[][] {
  const whole = widestOf([text], layout);
  for (let width = whole / MAX_LINES; width < whole; width += layout.small / 2) {
    const lines = wrap(text, fitsIn(width, layout, true));
    if (lines.length === MAX_LINES) return [[text], lines];
  }
  return [[text]];
}

/** A box of this size right of the subject, or else above or below it, that keeps clear of `taken`. */
function boxBeside({ subject, bounds }: CalloutRoom, taken: readonly Rect[], size: Rect, distance: number) {
  const { width, height } = size;
  const centre = middle(subject);
  const inLine = (y: number) => {
    // It slides along its line, between the nearest things on either side of the subject.
    const others = taken.filter((rect) => rect.y < y + height - 1 && y + 1 < bottom(rect));
    const from = Math.max(bounds.x, ...others.map((rect) => (rect.x < centre.x ? right(rect) + CLEARANCE : 0)));
    const ends = others.flatMap((rect) => (right(rect) > centre.x ? rect.x - CLEARANCE : []));
    const to = Math.min(right(bounds), ...ends);
    const isAtSubject = from <= centre.x - distance && centre.x + distance <= to;
    return isAtSubject && to - from >= width ? { ...size, x: clamp(centre.x - width / 2, from, to - width), y } : [];
  };
  const after = { ...size, x: right(subject) + distance, y: centre.y - height / 2 };
  const way = { ...after, x: right(subject), width: distance + width };
  const isFree = right(after) <= right(bounds) && !taken.some((rect) => overlaps(inflate(way, -1), rect));
  return [isFree ? after : [], inLine(subject.y - distance - height), inLine(bottom(subject) + distance)]
    .flat()
    .find((box) => box.y >= bounds.y && bottom(box) <= bottom(bounds));
}

/** The callout in its longest wording that has room. Empty if none has. */
export function calloutShapes(frame: Frame, callout: Callout, room: CalloutRoom, layout: StageLayout): Shape[] {
  const { small, measure } = layout;
  const { error, state, kind, wording } = callout;
  const [look] = CALLOUT_LOOKS[state];
  const line = LINE_HEIGHT * small;
  const errorHeight = error === null ? 0 : line;
  for (const text of worded(frame, wording))
    for (const taken of [[...room.taken, ...room.avoided], room.taken])
      for (const { across, down, distance } of SPACINGS)
        for (const lines of lineBreaks(text, layout)) {
          const width = Math.max(widestOf(lines, layout), measure(error ?? '', small)) + across * small;
          const size = { x: 0, y: 0, width, height: lines.length * line + errorHeight + down * small };
          const box = boxBeside(room, taken, size, distance * small);
          if (box === undefined) continue;
          const inner = inflate(box, 0, (-down * small) / 2);
          const label = { ...inner, height: inner.height - errorHeight };
          const main = chip('callout', error === null ? box : label, look, lines.join('\n'), small);
          const shapes = [pointerOf(box, room.subject, look, small), { ...main, attributes: { 'data-kind': kind } }];
          if (error === null) return shapes;
          const below = { ...inner, y: bottom(label), height: line };
          const backing: Shape = { part: 'callout-box', rect: box, look, corners: 'chip' };
          return [backing, ...shapes, chip('callout-error', below, 'calloutError', error, small)];
        }
  return [];
}

/** A turned square, of which the box leaves one corner in sight. */
function pointerOf(box: Rect, subject: Rect, look: BoxLook, small: number): Shape {
  const { x, y } = middle(subject);
  const inset = POINTER.inset * small;
  const isAfter = box.x >= right(subject);
  const along = isAfter ? box.x + 1 : clamp(x, box.x + inset, right(box) - inset);
  const at = { x: along, y: clamp(y, box.y + 1, bottom(box) - 1) };
  const rect = rectAround(at, POINTER.side * small, POINTER.side * small);
  return { part: 'callout-pointer', rect, look, rotation: 45 };
}
