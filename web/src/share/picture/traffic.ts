// The arrows, messages and rings of a picture, as render/stage/traffic.css has them.

import { bottom, middle, type Point, type Rect, right } from '../../scene/geometry';
import { spot } from '../../scene/message';
import { along, path, round } from '../../scene/route';
import { glyphShapes, type Look, linkSigns } from '../../scene/sign';
import type { ArrowScene } from '../../scene/stage/arrows';
import type { StageLayout } from '../../scene/stage/layout';
import type { MoverScene } from '../../scene/stage/movers';
import type { WaitScene } from '../../scene/stage/waits';
import { remaining } from '../../scene/timer';
import { stageText } from '../../text/stage';
import { element } from './markup';
import { GLOW, inset, movedTo, type Outline, type Pen, recordLook } from './pen';
import { widthOf } from './words';

type Line = Pick<ArrowScene, 'way' | 'phase' | 'link'>;

function toneOf({ phase, link }: Line, isLit: boolean): string {
  if (link !== null) return link === 'cut' ? 'error' : 'warning';
  return isLit ? 'accent' : phase === 'asking' ? 'ink' : 'quiet';
}

export function drawArrow(pen: Pen, line: Line, isLit = false): void {
  const { way, phase, link } = line;
  const [stroke, tip] = [toneOf(line, isLit), along(way, 1)];
  pen.path(path(way), { stroke, width: (isLit ? 0.2 : 0.11) * pen.em, dashed: phase === 'resting' || link !== null });
  pen.path('M2 0L-10 -6V6Z', { fill: stroke }, { transform: `${movedTo(tip)} rotate(${round(tip.turn)})` });
  if (link === null) return;
  const sign = along(way, 0.2);
  pen.circle(sign, 11, { fill: 'card', stroke, width: 1.75 });
  pen.path(linkSigns[link], { stroke, width: 1.75 }, { transform: movedTo(sign) });
  pen.taken.push(around(sign, 22, 22));
}

export function drawArrowLabel(pen: Pen, arrow: ArrowScene, isLit: boolean): void {
  const [stroke, dashed] = [toneOf(arrow, isLit), arrow.phase === 'resting'];
  pen.box(arrow.labelRect, pen.small, { fill: isLit ? GLOW : 'card', stroke, width: 1.3, dashed });
  pen.text(arrow.label, middle(arrow.labelRect), { fill: stroke, bold: true, anchor: 'middle' });
  pen.taken.push(arrow.labelRect);
}

export function drawWait(pen: Pen, wait: WaitScene, time: number, isLit: boolean): void {
  const { kind, y, radius } = wait;
  // The scene only estimates the width of the role that a timer may follow.
  const touched = pen.taken.find((text) => kind === 'timer' && overlap(text, around(wait, 2 * radius + 8, radius)));
  const x = touched === undefined ? wait.x : Math.min(wait.x + pen.em, right(touched) + radius + 6);
  const stroke = { fetch: isLit ? 'accent' : 'quiet', produce: 'good', timer: 'warning' }[kind];
  const [width, whole] = [(kind === 'timer' ? 0.28 : 0.16) * pen.em, 2 * Math.PI * radius];
  pen.circle({ x, y }, radius, { stroke: 'line', width, fill: kind === 'produce' ? 'card' : undefined });
  // In steps, so that a ring does not make every frame of an animation a new one.
  const dashes = `${round((Math.round(50 * remaining(wait, time)) / 50) * whole)} ${round(whole)}`;
  const transform = `rotate(-90 ${round(x)} ${round(y)})`;
  pen.circle({ x, y }, radius, { stroke, width }, { 'stroke-dasharray': dashes, transform });
  pen.taken.push(around({ x, y }, 2 * radius, 2 * radius));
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
 * With `keepsClear`, a message that would cover something moves along its way to the nearest free place, and shrinks if it has
 * to go far. So it does on the page where a story's step stops.
 */
export function drawMover(pen: Pen, mover: MoverScene, time: number, layout: StageLayout, keepsClear: boolean): void {
  const { cargo, cell, label, way } = mover;
  const { em, small } = pen;
  const now = spot(mover, time, false);
  const shift = cargo.length === 0 ? 0 : ((cargo.length - 1) / 2) * cell.width;
  const here = { x: Math.min(now.x, mover.edge - Math.max(0, cargo.length - 0.5) * cell.width) + shift, y: now.y };
  const isFree = (rect: Rect) =>
    !keepsClear || (rect.x >= 0 && right(rect) <= layout.width && !pen.taken.some((other) => overlap(rect, other)));
  const distance = ({ x, y }: Point) => (x - here.x) ** 2 + (y - here.y) ** 2;
  const onWay = Array.from({ length: keepsClear ? 61 : 0 }, (_, step): Point => along(way, step / 60));
  const places = [here, ...onWay.sort((a, b) => distance(a) - distance(b))];
  const beside = [0, 1, -1, 2, -2].flatMap((side) => places.map(({ x, y }) => ({ x: x + side * em, y })));
  const chip = Math.max(0, ...cargo.map((words) => widthOf(words, small, { mono: true }))) + 0.8 * small + 4;
  const sized = (candidates: Point[], width: number, height: number) =>
    candidates.map((place) => around(place, width * Math.max(1, cargo.length), height));
  const [whole, shrunk] =
    cargo.length === 0
      ? [sized(places, 1.8 * em, 1.8 * em), sized(beside, 1.2 * em, 1.2 * em)]
      : [sized([here], cell.width, cell.height), sized(beside, chip, 1.4 * small + 4)];
  const box = whole.find(isFree) ?? shrunk.find(isFree) ?? (shrunk[0] as Rect);
  if (cargo.length === 0) drawGlyph(pen, mover, box, now.turn);
  const look = recordLook(`epoch-${mover.tone}`, mover.committed ? 'below' : 'above');
  for (const [index, words] of cargo.entries()) {
    const width = box.width / cargo.length;
    const rect = inset({ ...box, x: box.x + index * width, width }, 2);
    const size = whole.includes(box) ? cell.text : small;
    pen.box(rect, 0.45 * size, look);
    pen.text(words, middle(rect), { fill: look.ink, size, mono: true, bold: true, anchor: 'middle' });
  }
  pen.taken.push(box);

  const width = widthOf(label, small) + 0.6 * small;
  const isBefore = cargo.length > 0 || now.x > Math.max(layout.width / 2, layout.width - 18 * em);
  const [{ x, y }, across, down] = [middle(box), (box.width + width) / 2 + 0.3 * em, box.height / 2 + 0.7 * small];
  const sides = [0, -down, down].flatMap((dy) =>
    (isBefore ? [-across, across] : [across, -across]).map((dx) => around({ x: x + dx, y: y + dy }, width, small)),
  );
  const side = sides.find((rect) => rect.x >= 0 && isFree(rect));
  if (side !== undefined) pen.text(label, middle(side), { fill: 'ink', ground: 'card', anchor: 'middle' });
}

function drawGlyph(pen: Pen, { glyph }: MoverScene, box: Rect, turn: number): void {
  const hasDisc = glyph === 'request' || glyph === 'news';
  const tones: Partial<Record<typeof glyph, string>> = { question: 'accent', done: 'good', error: 'error' };
  const ink = hasDisc ? 'on-accent' : (tones[glyph] ?? 'ink');
  if (hasDisc) pen.circle(middle(box), box.width / 2, { fill: 'accent' });
  const looks: Record<Look, Outline> = {
    solid: { fill: ink },
    stroke: { stroke: ink, width: 1.6 },
    paper: { fill: 'card', stroke: ink, width: 1.6 },
    little: { fill: 'card', stroke: 'accent' },
  };
  const zoom = hasDisc ? 0.6 : glyph === 'records' ? 2 : glyph === 'done' || glyph === 'error' ? 1.4 : 1;
  const [angle, scale] = [glyph === 'request' ? Math.round(turn) : 0, ((zoom * box.width) / 20).toFixed(2)];
  const shapes = glyphShapes(glyph, 0).map(({ tag, look, at }) => element(tag, { ...at, ...pen.paint(looks[look]) }));
  pen.shapes.push(element('g', { transform: `${movedTo(middle(box))} rotate(${angle}) scale(${scale})` }, ...shapes));
}
