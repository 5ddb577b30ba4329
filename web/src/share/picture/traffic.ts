// Draws the arrows, messages and countdown rings of an exported picture. The styles mirror render/stage/traffic.css.

import { around, middle, overlap, type Rect, right } from '../../scene/geometry';
import { positionAt } from '../../scene/message';
import { pointAlong, round, svgPath } from '../../scene/route';
import type { ArrowLine, ArrowScene } from '../../scene/stage/arrows';
import type { FreeSpace } from '../../scene/stage/free_space';
import type { MessageScene } from '../../scene/stage/messages';
import type { WaitScene } from '../../scene/stage/waits';
import { ARROW_HEAD, glyphs, linkSymbols } from '../../scene/symbols';
import { remainingShare } from '../../scene/timer';
import { stageText } from '../../text/stage';
import { HIGHLIGHT, inset, type Pen, recordStyle, translation } from './pen';
import { widthOf } from './text';

function arrowColour({ phase, link }: ArrowLine, isHighlighted: boolean): string {
  if (link !== null) return link === 'cut' ? 'error' : 'warning';
  return isHighlighted ? 'accent' : phase === 'asking' ? 'ink' : 'quiet';
}

/** Draws an arrow. If its connection is cut, held or slow (`link`), a round sign near its start says so. */
export function drawArrow(pen: Pen, line: ArrowLine, isHighlighted = false): void {
  const { route, phase, link } = line;
  const [stroke, tip] = [arrowColour(line, isHighlighted), pointAlong(route, 1)];
  const dashed = phase === 'resting' || link !== null;
  pen.path(svgPath(route), { stroke, width: (isHighlighted ? 0.2 : 0.11) * pen.em, dashed });
  pen.path(ARROW_HEAD, { fill: stroke }, { transform: `${translation(tip)} rotate(${round(tip.angle)})` });
  if (link === null) return;
  const faultSign = pointAlong(route, 0.2);
  pen.circle(faultSign, 11, { fill: 'card', stroke, width: 1.75 });
  pen.path(linkSymbols[link], { stroke, width: 1.75 }, { transform: translation(faultSign) });
  pen.occupied.push(around(faultSign, 22, 22));
}

export function drawArrowLabel(pen: Pen, arrow: ArrowScene, isHighlighted: boolean): void {
  const [stroke, dashed] = [arrowColour(arrow, isHighlighted), arrow.phase === 'resting'];
  pen.box(arrow.labelRect, pen.small, { fill: isHighlighted ? HIGHLIGHT : 'card', stroke, width: 1.3, dashed });
  pen.text(arrow.label, middle(arrow.labelRect), { fill: stroke, bold: true, anchor: 'middle' });
  pen.occupied.push(arrow.labelRect);
}

/** Draws the countdown ring of a parked request or a timer: a full grey circle, and over it an arc for the time left. */
export function drawWait(pen: Pen, wait: WaitScene, time: number, isHighlighted: boolean): void {
  const { kind, y, radius } = wait;
  // The scene only estimates the width of the role text, so a timer after it may have to move right.
  const overlapped = pen.occupied.find(
    (text) => kind === 'timer' && overlap(text, around(wait, 2 * radius + 8, radius)),
  );
  const x = overlapped === undefined ? wait.x : Math.min(wait.x + pen.em, right(overlapped) + radius + 6);
  const stroke = { fetch: isHighlighted ? 'accent' : 'quiet', produce: 'good', timer: 'warning' }[kind];
  const [width, circumference] = [(kind === 'timer' ? 0.28 : 0.16) * pen.em, 2 * Math.PI * radius];
  pen.circle({ x, y }, radius, { stroke: 'line', width, fill: kind === 'produce' ? 'card' : undefined });
  // Round to 50 steps, so that consecutive frames of an animation stay identical and can be merged.
  const dashes = `${round((Math.round(50 * remainingShare(wait, time)) / 50) * circumference)} ${round(circumference)}`;
  const transform = `rotate(-90 ${round(x)} ${round(y)})`;
  pen.circle({ x, y }, radius, { stroke, width }, { 'stroke-dasharray': dashes, transform });
  pen.occupied.push(around({ x, y }, 2 * radius, 2 * radius));
  const label = kind === 'timer' ? `${wait.label} ${stageText.seconds(wait.until - time)}` : wait.label;
  const left = x + (kind === 'timer' ? radius + 0.6 * pen.small : 1.7 * radius);
  pen.text(label, { x: left, y: kind === 'produce' ? y - radius - 0.45 * pen.small : y }, { fill: stroke });
}

/**
 * Draws a message as the records that it carries, or else as a symbol, with its label beside it. In a still picture, `space`
 * finds a place where it covers nothing, and may shrink it. In an animation `space` is null.
 */
export function drawMessage(pen: Pen, message: MessageScene, time: number, space: FreeSpace | null): void {
  const [{ view, recordLabels, cell, label }, { em, small }] = [message, pen];
  const [position, count] = [positionAt(message, time, false), recordLabels.length];
  // Shift the records left if they would stick out past `edge`.
  const firstX = Math.min(position.x, message.edge - Math.max(0, count - 0.5) * cell.width);
  const centre = { x: firstX + (Math.max(0, count - 1) * cell.width) / 2, y: position.y };
  const chipWidth =
    Math.max(0, ...recordLabels.map((words) => widthOf(words, small, { mono: true }))) + 0.8 * small + 4;
  const fullBox = count === 0 ? around(centre, 1.8 * em, 1.8 * em) : around(centre, count * cell.width, cell.height);
  const smallBox =
    count === 0 ? around(centre, 1.2 * em, 1.2 * em) : around(centre, count * chipWidth, 1.4 * small + 4);
  const box = space ? (space.placeMessage(message, fullBox, () => smallBox) ?? smallBox) : fullBox;
  if (count === 0) drawGlyph(pen, message, box, position.angle);
  // Records on their way to a consumer are below the high watermark, so they are filled.
  const style = recordStyle(`epoch-${message.tone}`, view.kind === 'consumer-fetch-answer' ? 'below' : 'above');
  for (const [index, words] of recordLabels.entries()) {
    const rect = inset({ ...box, x: box.x + (index * box.width) / count, width: box.width / count }, 2);
    const size = box.height === fullBox.height ? cell.text : small;
    pen.box(rect, 0.45 * size, style);
    pen.text(words, middle(rect), { fill: style.ink, size, mono: true, bold: true, anchor: 'middle' });
  }
  const width = widthOf(label, small) + 0.6 * small;
  // The label goes left of records if there is room, and otherwise to the right.
  const x = count > 0 && box.x > width + em ? box.x - width - 4 : right(box) + 4;
  const labelBox = { x, y: middle(box).y - small / 2, width, height: small };
  const place = space && label ? space.placeLabel(labelBox, box) : labelBox;
  if (place) pen.text(label, middle(place), { fill: 'ink', background: 'card', anchor: 'middle' });
}

/** Draws the symbol of a message without records, scaled from its 20 px design to `box`. scene/symbols.ts explains the styles. */
function drawGlyph(pen: Pen, { glyph }: MessageScene, box: Rect, angle: number): void {
  const hasDisc = glyph === 'request' || glyph === 'news';
  const tones: Partial<Record<typeof glyph, string>> = { question: 'accent', done: 'good', error: 'error' };
  const ink = hasDisc ? 'on-accent' : (tones[glyph] ?? 'ink');
  if (hasDisc) pen.circle(middle(box), box.width / 2, { fill: 'accent' });
  const zoom = hasDisc ? 0.6 : glyph === 'records' ? 2 : glyph === 'done' || glyph === 'error' ? 1.4 : 1;
  const [rotation, scale] = [glyph === 'request' ? Math.round(angle) : 0, ((zoom * box.width) / 20).toFixed(2)];
  const transform = `${translation(middle(box))} rotate(${rotation}) scale(${scale})`;
  for (const [style, d] of Object.entries(glyphs[glyph])) {
    const outline = {
      stroke: style === 'little' ? 'accent' : ink,
      width: 1.6,
      fill: style === 'stroke' ? undefined : 'card',
    };
    pen.path(d, style === 'solid' ? { fill: ink } : outline, { transform });
  }
}
