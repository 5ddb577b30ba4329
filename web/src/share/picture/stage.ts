// The stage as elements of a picture. The page's scene places everything; this gives it the looks that the page takes from its
// style sheets.

import { FREE_PLAY_PRODUCERS } from '../../model/free_play';
import { needsExtension } from '../../model/picture';
import type { Frame } from '../../scene/frame';
import { path } from '../../scene/route';
import { extendedCast, extendedScene } from '../../scene/stage/extended/scene';
import { type Cast, heightsFor } from '../../scene/stage/layout';
import { castOf, stageScene } from '../../scene/stage/scene';
import { drawClient } from './clients';
import { drawGroup, drawMarks, drawQuorum } from './extended';
import type { Palette } from './palette';
import { Pen } from './pen';
import { drawHeading, drawLogWords, drawRow } from './rows';
import { drawArrow, drawArrowLabel, drawMover, drawWait } from './traffic';

/** px. */
const TEXT = 16;

/** A picture has no buttons. As on the stage, the three producers of free play are one, with the acks that it used last. */
function withoutControls(frame: Frame): Frame {
  const { board } = frame;
  const own = board.producers.filter(({ node }) => frame.live && FREE_PLAY_PRODUCERS.includes(node));
  const told = own.flatMap(({ told = [] }) => told.filter(({ sentAt, mark }) => sentAt >= 0 || mark !== null));
  const newest = told.toSorted((a, b) => a.act - b.act).at(-1);
  const acks = own.find(({ told }) => newest && told?.includes(newest))?.acks;
  const producers = [
    ...own.slice(0, 1).map((first) => ({ ...first, told, acks: acks ?? first.acks })),
    ...board.producers.filter((one) => !own.includes(one)),
  ];
  return { ...frame, board: { ...board, producers }, canAct: false, internals: false };
}

function castIn(shown: Frame): Cast {
  const frame = withoutControls(shown);
  return needsExtension(frame.board) ? extendedCast(frame) : castOf(frame);
}

/** px: enough for the clients to stand beside the brokers, as on a laptop. */
export const stageWidth = (frame: Frame): number =>
  needsExtension(frame.board) || castIn(frame).partitions > 1 ? 1232 : 1000;

export const stageHeight = (frame: Frame, width: number): number =>
  heightsFor({ width, height: 0, text: TEXT }, castIn(frame)).liked;

export function stageDrawing(shown: Frame, colour: Palette, width: number, height: number) {
  const [frame, room] = [withoutControls(shown), { width, height, text: TEXT }];
  const extended = needsExtension(frame.board) ? extendedScene(frame, room) : null;
  const scene = extended ?? stageScene(frame, room);
  const { layout, rows, arrows } = scene;
  const pen = new Pen(colour, layout.em);
  const [isWide, litFetches] = [layout.shape === 'wide', scene.lit.includes('fetches')];
  // While a wait is shortened, routine traffic would only flicker.
  const movers = scene.movers.filter(({ held }) => held || !frame.rushes);
  const waits = scene.waits.filter(({ kind }) => kind !== 'fetch' || !frame.rushes);

  for (const heading of scene.headings) drawHeading(pen, heading, scene);
  for (const row of rows) drawRow(pen, row);
  if (extended?.quorum) drawQuorum(pen, extended.quorum);
  for (const wire of extended?.wires ?? []) drawArrow(pen, wire);
  const dotted = { 'stroke-dasharray': '0.1 7', 'stroke-linecap': 'round' };
  for (const { hasTrail, way } of movers) if (hasTrail) pen.path(path(way), { stroke: 'accent', width: 2.2 }, dotted);
  for (const arrow of arrows) drawArrow(pen, arrow, litFetches);
  for (const arrow of arrows) drawArrowLabel(pen, arrow, litFetches);
  for (const panel of rows.flatMap(({ replicas }) => replicas)) if (panel !== null) drawLogWords(pen, panel, scene);
  for (const group of extended?.groups ?? []) drawGroup(pen, group, isWide);
  drawMarks(pen, extended?.marks ?? []);
  for (const client of scene.clients) drawClient(pen, client, isWide);
  for (const wait of waits) drawWait(pen, wait, frame.time, litFetches);
  // Records say the most, so they choose their places first.
  for (const mover of movers.toSorted((a, b) => b.cargo.length - a.cargo.length))
    drawMover(pen, mover, frame.time, layout, !frame.glides);
  return { scene, shapes: pen.shapes };
}
