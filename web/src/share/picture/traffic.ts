// Draws the arrows, messages and countdown rings of an exported picture. The styles mirror render/stage/traffic.css. An
// arrow's phase is `asking` while its fetch travels, and `resting` while there is none. A parked request waits at a
// broker.

import type { Frame } from '../../scene/frame';
import { middle, type Point, type Rect, rectAround, right } from '../../scene/geometry';
import { pointAlong, svgPath } from '../../scene/route';
import type { ArrowLine, ArrowScene } from '../../scene/stage/arrows';
import { freeSpace, placementPriority } from '../../scene/stage/free_space';
import { type MessageScene, messagePosition, trailHeads } from '../../scene/stage/messages';
import { chipWidth } from '../../scene/stage/record_list';
import type { StageScene } from '../../scene/stage/scene';
import { type WaitScene, waitLabel } from '../../scene/stage/waits';
import { ARROW_HEAD, type Glyph, glyphs, linkSymbols } from '../../scene/symbols';
import { remainingShare } from '../../scene/timer';
import { recordStyle } from './figures';
import { HIGHLIGHT, inset, type Pen, rotation, translation } from './pen';
import { measureText } from './text';

const STROKE_EM = { arrow: 0.11, highlightedArrow: 0.2, ring: 0.16, timerRing: 0.28 };
const FAULT_SYMBOL_PX = 22;
/** A ring empties in this many steps, so that consecutive frames of an animation stay identical and can be merged. */
const RING_STEPS = 50;
/** The size of a message's symbol (a glyph). */
const GLYPH_EM = 1.8;
/** The height of a message that had to shrink to find a free place. */
const SHRUNK_GLYPH_EM = 1.2;
const SHRUNK_RECORD_EM = 1.5;
/** Glyphs are designed for a square of this size. `GLYPH_STYLES` zooms or recolours some, or puts them on a disc. */
const GLYPH_DESIGN_PX = 20;
const ON_DISC = { colour: 'on-accent', zoom: 0.6, hasDisc: true };
const GLYPH_STYLES: Partial<Record<Glyph, Partial<typeof ON_DISC>>> = {
  request: ON_DISC,
  flag: ON_DISC,
  records: { colour: 'accent', zoom: 2 },
  done: { colour: 'good', zoom: 1.4 },
  error: { colour: 'error' },
  hollowDot: { colour: 'accent' },
};

function arrowColour({ phase, linkFault }: ArrowLine, isHighlighted: boolean): string {
  if (linkFault !== null) return linkFault === 'cut' ? 'error' : 'warning';
  if (isHighlighted) return 'accent';
  return phase === 'asking' ? 'ink' : 'quiet';
}

/** Draws an arrow. If its connection is cut, held or slow, a round symbol near its start says so. */
export function drawArrow(pen: Pen, arrow: ArrowLine, isHighlighted = false): void {
  const { route, phase, linkFault, faultSymbol } = arrow;
  const tip = pointAlong(route, 1);
  const stroke = arrowColour(arrow, isHighlighted);
  const strokeWidth = STROKE_EM[isHighlighted ? 'highlightedArrow' : 'arrow'] * pen.em;
  pen.path(svgPath(route), { stroke, strokeWidth, dashed: phase === 'resting' || linkFault !== null });
  pen.path(ARROW_HEAD, { fill: stroke }, { transform: `${translation(tip)} rotate(${tip.angle})` });
  if (linkFault === null) return;
  const symbolStyle = { stroke, strokeWidth: 1.75 };
  pen.badge(rectAround(faultSymbol, FAULT_SYMBOL_PX, FAULT_SYMBOL_PX), 'card', { ...symbolStyle, fill: 'card' });
  pen.path(linkSymbols[linkFault], symbolStyle, { transform: translation(faultSymbol) });
}

/** Draws the followers' fetch arrows, and the dotted trails of messages that follow no arrow. */
export function drawArrowsAndTrails(pen: Pen, arrows: ArrowScene[], messages: MessageScene[], isHighlighted: boolean) {
  const dotted = { 'stroke-dasharray': '0.1 7', 'stroke-linecap': 'round' };
  for (const { hasTrail, route } of messages)
    if (hasTrail) pen.path(svgPath(route), { stroke: 'accent', strokeWidth: 2.2 }, dotted);
  for (const tip of trailHeads(messages, pen.em))
    pen.path(ARROW_HEAD, { fill: 'error' }, { transform: `${translation(tip)} rotate(${tip.angle})` });
  for (const arrow of arrows) drawArrow(pen, arrow, isHighlighted);
  // The labels come last, so that no arrow crosses one.
  for (const arrow of arrows) {
    const stroke = arrowColour(arrow, isHighlighted);
    const fill = isHighlighted ? HIGHLIGHT : 'card';
    const style = { fill, stroke, strokeWidth: 1.3, dashed: arrow.phase === 'resting' };
    pen.badge(arrow.labelRect, 'card', style, { text: arrow.label, colour: stroke, bold: true });
  }
}

/**
 * Draws the countdown ring of a parked request or a timer: a full grey circle, and over it an arc from the top for the
 * time left.
 */
export function drawWait(pen: Pen, wait: WaitScene, time: number, isFetchHighlighted: boolean): void {
  const { kind, x, y, radius } = wait;
  const isTimer = kind === 'timer';
  const circumference = 2 * Math.PI * radius;
  const stroke = { fetch: isFetchHighlighted ? 'accent' : 'quiet', produce: 'good', timer: 'warning' }[kind];
  const strokeWidth = STROKE_EM[isTimer ? 'timerRing' : 'ring'] * pen.em;
  const arcLength = (Math.round(RING_STEPS * remainingShare(wait, time)) / RING_STEPS) * circumference;
  const circle = { cx: x, cy: y, r: radius, transform: rotation(-90, { x, y }) };
  pen.shape('circle', circle, { stroke: 'line', strokeWidth, fill: kind === 'produce' ? 'card' : undefined });
  pen.shape('circle', { ...circle, 'stroke-dasharray': `${arcLength} ${circumference}` }, { stroke, strokeWidth });
  pen.occupied.push(rectAround({ x, y }, 2 * radius, 2 * radius));
  // A produce request's ring is at the top corner of a record, so its label goes above the records.
  const labelY = kind === 'produce' ? y - radius - pen.small / 2 : y;
  pen.text(waitLabel(wait, time), { x: x + radius + pen.padding, y: labelY }, { colour: stroke });
}

/**
 * Draws each message as the records that it carries, or else as a glyph, with its label beside it. In a still picture a
 * message moves, and may shrink, so that it covers nothing.
 */
export function drawMessages(pen: Pen, messages: MessageScene[], frame: Frame, scene: StageScene): void {
  const space = frame.animates ? null : freeSpace(scene, pen.occupied);
  for (const message of messages.toSorted((a, b) => placementPriority(b) - placementPriority(a))) {
    const position = messagePosition(message, frame);
    const hasRecords = message.recordLabels.length > 0;
    const [fullBox, shrunkBox] = boxesOf(pen, message, position);
    const box = space ? (space.placeMessage(message, fullBox, () => shrunkBox) ?? shrunkBox) : fullBox;
    if (hasRecords) drawRecords(pen, message, box, box.height === fullBox.height ? message.cell.fontSize : pen.small);
    else drawGlyph(pen, message.glyph, box, position.angle);
    if (message.label === '') continue;
    const width = measureText(message.label, pen.small) + 2 * pen.gap;
    // The label goes left of records if there is space, and otherwise to the right.
    const x = hasRecords && box.x > width + pen.em ? box.x - width - pen.gap : right(box) + pen.gap;
    const besideBox = { x, y: middle(box).y - pen.small / 2, width, height: pen.small };
    const labelBox = space ? space.placeLabel(besideBox, box) : besideBox;
    if (labelBox) pen.text(message.label, middle(labelBox), { colour: 'ink', background: 'card', anchor: 'middle' });
  }
}

/**
 * A message's box at full size, and when it has shrunk. `position` is the centre of its glyph or of its first record.
 */
function boxesOf({ em, small, gap }: Pen, { recordLabels, cell }: MessageScene, position: Point): [Rect, Rect] {
  const count = recordLabels.length;
  const glyphBox = (sizeEm: number) => rectAround(position, sizeEm * em, sizeEm * em);
  if (count === 0) return [glyphBox(GLYPH_EM), glyphBox(SHRUNK_GLYPH_EM)];
  const centre = { x: position.x + ((count - 1) * cell.width) / 2, y: position.y };
  const shrunkWidth = count * (Math.max(...recordLabels.map((text) => chipWidth(text, small))) + gap);
  return [rectAround(centre, count * cell.width, cell.height), rectAround(centre, shrunkWidth, SHRUNK_RECORD_EM * em)];
}

function drawRecords(pen: Pen, { recordState, epochColor, recordLabels }: MessageScene, box: Rect, size: number): void {
  const style = recordStyle(`epoch-${epochColor}`, recordState);
  const width = box.width / recordLabels.length;
  for (const [index, text] of recordLabels.entries()) {
    const rect = inset({ ...box, x: box.x + index * width, width }, pen.gap / 2);
    pen.badge(rect, 'cell', style, { text, size, mono: true, bold: true });
  }
}

/**
 * A request points along `angle`. Each path of a glyph is `solid`, a bare `stroke`, or else an outline that is filled.
 */
function drawGlyph(pen: Pen, glyph: Glyph, box: Rect, angle: number): void {
  const { colour = 'ink', zoom = 1, hasDisc } = GLYPH_STYLES[glyph] ?? {};
  if (hasDisc) pen.box(box, 'card', { fill: 'accent' });
  const degrees = glyph === 'request' ? angle : 0;
  const scale = (zoom * box.width) / GLYPH_DESIGN_PX;
  const transform = `${translation(middle(box))} rotate(${degrees}) scale(${scale})`;
  for (const [kind, path] of Object.entries(glyphs[glyph])) {
    const outline = { stroke: colour, strokeWidth: 1.6, fill: kind === 'stroke' ? undefined : 'card' };
    pen.path(path, kind === 'solid' ? { fill: colour } : outline, { transform });
  }
}
