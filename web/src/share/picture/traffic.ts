// Draws the arrows, messages and countdown rings of an exported picture. The styles mirror render/stage/traffic.css.

import { bottom, middle, type Point, type Rect, right } from '../../scene/geometry';
import { positionAt } from '../../scene/message';
import { pointAlong, round, svgPath } from '../../scene/route';
import type { ArrowScene } from '../../scene/stage/arrows';
import type { StageLayout } from '../../scene/stage/layout';
import type { MessageScene } from '../../scene/stage/messages';
import type { WaitScene } from '../../scene/stage/waits';
import { glyphShapes, linkSymbols, type ShapeStyle } from '../../scene/symbols';
import { remainingShare } from '../../scene/timer';
import { stageText } from '../../text/stage';
import { element } from './markup';
import { HIGHLIGHT, inset, type Outline, type Pen, recordStyle, translation } from './pen';
import { widthOf } from './text';

type Line = Pick<ArrowScene, 'route' | 'phase' | 'link'>;

function toneOf({ phase, link }: Line, isHighlighted: boolean): string {
  if (link !== null) return link === 'cut' ? 'error' : 'warning';
  return isHighlighted ? 'accent' : phase === 'asking' ? 'ink' : 'quiet';
}

export function drawArrow(pen: Pen, line: Line, isHighlighted = false): void {
  const { route, phase, link } = line;
  const [stroke, tip] = [toneOf(line, isHighlighted), pointAlong(route, 1)];
  pen.path(svgPath(route), {
    stroke,
    width: (isHighlighted ? 0.2 : 0.11) * pen.em,
    dashed: phase === 'resting' || link !== null,
  });
  pen.path('M2 0L-10 -6V6Z', { fill: stroke }, { transform: `${translation(tip)} rotate(${round(tip.angle)})` });
  if (link === null) return;
  const sign = pointAlong(route, 0.2);
  pen.circle(sign, 11, { fill: 'card', stroke, width: 1.75 });
  pen.path(linkSymbols[link], { stroke, width: 1.75 }, { transform: translation(sign) });
  pen.occupied.push(around(sign, 22, 22));
}

export function drawArrowLabel(pen: Pen, arrow: ArrowScene, isHighlighted: boolean): void {
  const [stroke, dashed] = [toneOf(arrow, isHighlighted), arrow.phase === 'resting'];
  pen.box(arrow.labelRect, pen.small, { fill: isHighlighted ? HIGHLIGHT : 'card', stroke, width: 1.3, dashed });
  pen.text(arrow.label, middle(arrow.labelRect), { fill: stroke, bold: true, anchor: 'middle' });
  pen.occupied.push(arrow.labelRect);
}

export function drawWait(pen: Pen, wait: WaitScene, time: number, isHighlighted: boolean): void {
  const { kind, y, radius } = wait;
  // The scene only estimates the width of the role text, so a timer after it may have to move right.
  const touched = pen.occupied.find((text) => kind === 'timer' && overlap(text, around(wait, 2 * radius + 8, radius)));
  const x = touched === undefined ? wait.x : Math.min(wait.x + pen.em, right(touched) + radius + 6);
  const stroke = { fetch: isHighlighted ? 'accent' : 'quiet', produce: 'good', timer: 'warning' }[kind];
  const [width, whole] = [(kind === 'timer' ? 0.28 : 0.16) * pen.em, 2 * Math.PI * radius];
  pen.circle({ x, y }, radius, { stroke: 'line', width, fill: kind === 'produce' ? 'card' : undefined });
  // In steps, so that a ring does not make every frame of an animation a new one.
  const dashes = `${round((Math.round(50 * remainingShare(wait, time)) / 50) * whole)} ${round(whole)}`;
  const transform = `rotate(-90 ${round(x)} ${round(y)})`;
  pen.circle({ x, y }, radius, { stroke, width }, { 'stroke-dasharray': dashes, transform });
  pen.occupied.push(around({ x, y }, 2 * radius, 2 * radius));
  const label = kind === 'timer' ? `${wait.label} ${stageText.seconds(wait.until - time)}` : wait.label;
  const left = x + (kind === 'timer' ? radius + 0.6 * pen.small : 1.7 * radius);
  pen.text(label, { x: left, y: kind === 'produce' ? y - radius - 0.45 * pen.small : y }, { fill: stroke });
}

const around = ({ x, y }: Point, width: number, height: number): Rect => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

const overlap = (a: Rect, b: Rect) => a.x < right(b) && b.x < right(a) && a.y < bottom(b) && b.y < bottom(a);

/**
 * With `keepsClear`, a message that would cover something moves along its route to the nearest free place, and shrinks if that is
 * far away. The page does the same in render/stage/keep_clear.ts.
 */
export function drawMessage(
  pen: Pen,
  sprite: MessageScene,
  time: number,
  layout: StageLayout,
  keepsClear: boolean,
): void {
  const { recordLabels, cell, label, route } = sprite;
  const { em, small } = pen;
  const now = positionAt(sprite, time, false);
  const shift = recordLabels.length === 0 ? 0 : ((recordLabels.length - 1) / 2) * cell.width;
  const here = {
    x: Math.min(now.x, sprite.edge - Math.max(0, recordLabels.length - 0.5) * cell.width) + shift,
    y: now.y,
  };
  const isFree = (rect: Rect) =>
    !keepsClear || (rect.x >= 0 && right(rect) <= layout.width && !pen.occupied.some((other) => overlap(rect, other)));
  const distance = ({ x, y }: Point) => (x - here.x) ** 2 + (y - here.y) ** 2;
  const onRoute = Array.from({ length: keepsClear ? 61 : 0 }, (_, step): Point => pointAlong(route, step / 60));
  const places = [here, ...onRoute.sort((a, b) => distance(a) - distance(b))];
  const beside = [0, 1, -1, 2, -2].flatMap((side) => places.map(({ x, y }) => ({ x: x + side * em, y })));
  const chip = Math.max(0, ...recordLabels.map((words) => widthOf(words, small, { mono: true }))) + 0.8 * small + 4;
  const sized = (candidates: Point[], width: number, height: number) =>
    candidates.map((place) => around(place, width * Math.max(1, recordLabels.length), height));
  const [whole, shrunk] =
    recordLabels.length === 0
      ? [sized(places, 1.8 * em, 1.8 * em), sized(beside, 1.2 * em, 1.2 * em)]
      : [sized([here], cell.width, cell.height), sized(beside, chip, 1.4 * small + 4)];
  const box = whole.find(isFree) ?? shrunk.find(isFree) ?? (shrunk[0] as Rect);
  if (recordLabels.length === 0) drawGlyph(pen, sprite, box, now.angle);
  const style = recordStyle(`epoch-${sprite.tone}`, sprite.committed ? 'below' : 'above');
  for (const [index, words] of recordLabels.entries()) {
    const width = box.width / recordLabels.length;
    const rect = inset({ ...box, x: box.x + index * width, width }, 2);
    const size = whole.includes(box) ? cell.text : small;
    pen.box(rect, 0.45 * size, style);
    pen.text(words, middle(rect), { fill: style.ink, size, mono: true, bold: true, anchor: 'middle' });
  }
  pen.occupied.push(box);

  const width = widthOf(label, small) + 0.6 * small;
  const isBefore = recordLabels.length > 0 || now.x > Math.max(layout.width / 2, layout.width - 18 * em);
  const [{ x, y }, across, down] = [middle(box), (box.width + width) / 2 + 0.3 * em, box.height / 2 + 0.7 * small];
  const sides = [0, -down, down].flatMap((dy) =>
    (isBefore ? [-across, across] : [across, -across]).map((dx) => around({ x: x + dx, y: y + dy }, width, small)),
  );
  const side = sides.find((rect) => rect.x >= 0 && isFree(rect));
  if (side !== undefined) pen.text(label, middle(side), { fill: 'ink', background: 'card', anchor: 'middle' });
}

function drawGlyph(pen: Pen, { glyph }: MessageScene, box: Rect, angle: number): void {
  const hasDisc = glyph === 'request' || glyph === 'news';
  const tones: Partial<Record<typeof glyph, string>> = { question: 'accent', done: 'good', error: 'error' };
  const ink = hasDisc ? 'on-accent' : (tones[glyph] ?? 'ink');
  if (hasDisc) pen.circle(middle(box), box.width / 2, { fill: 'accent' });
  const styles: Record<ShapeStyle, Outline> = {
    solid: { fill: ink },
    stroke: { stroke: ink, width: 1.6 },
    paper: { fill: 'card', stroke: ink, width: 1.6 },
    little: { fill: 'card', stroke: 'accent' },
  };
  const zoom = hasDisc ? 0.6 : glyph === 'records' ? 2 : glyph === 'done' || glyph === 'error' ? 1.4 : 1;
  const [rotation, scale] = [glyph === 'request' ? Math.round(angle) : 0, ((zoom * box.width) / 20).toFixed(2)];
  const shapes = glyphShapes(glyph).map(({ tag, style, attributes }) =>
    element(tag, { ...attributes, ...pen.paint(styles[style]) }),
  );
  pen.shapes.push(
    element('g', { transform: `${translation(middle(box))} rotate(${rotation}) scale(${scale})` }, ...shapes),
  );
}
