// Draws the stage for an exported picture. It uses the same scene as the page, and applies the styles that the page gets from
// CSS.

import { FREE_PLAY_PRODUCERS } from '../../model/free_play';
import { needsExtension } from '../../model/picture';
import type { Frame } from '../../scene/frame';
import { svgPath } from '../../scene/route';
import { extendedContents, extendedScene } from '../../scene/stage/extended/scene';
import { freeSpace, priorityOf } from '../../scene/stage/free_space';
import { heightsFor, type StageContents, stageLayout } from '../../scene/stage/layout';
import { withResourceSpace, withResources } from '../../scene/stage/resources';
import { contentsOf, stageScene } from '../../scene/stage/scene';
import { boardText } from '../../text/board';
import { drawClient } from './clients';
import { drawGroup, drawMarks, drawQuorum, drawResourceText } from './extended';
import { Pen } from './pen';
import { drawHeading, drawLogText, drawRow } from './rows';
import { drawArrow, drawArrowLabel, drawMessage, drawWait } from './traffic';

/** The font size in px. */
const FONT_SIZE = 16;

/**
 * Removes the buttons. As on the page, free play's three producers (one for each acks value) are shown as one, with the acks used
 * last.
 */
function withoutControls(frame: Frame): Frame {
  const { board } = frame;
  const freePlay = board.producers.filter(({ node }) => frame.live && FREE_PLAY_PRODUCERS.includes(node));
  // `told` lists a producer's records with their results. Those of the set-up (before time 0) are kept only if marked.
  const told = freePlay.flatMap(({ told = [] }) => told.filter(({ sentAt, mark }) => sentAt >= 0 || mark !== null));
  const newest = told.toSorted((a, b) => a.act - b.act).at(-1);
  const acks = freePlay.find(({ told }) => newest && told?.includes(newest))?.acks;
  const producers = [
    ...freePlay.slice(0, 1).map((first) => ({ ...first, told, acks: acks ?? first.acks })),
    ...board.producers.filter((one) => !freePlay.includes(one)),
  ];
  return { ...frame, board: { ...board, producers }, canAct: false, internals: false };
}

function contentsForExport(shown: Frame): StageContents {
  const frame = withoutControls(shown);
  return withResourceSpace(needsExtension(frame.board) ? extendedContents(frame) : contentsOf(frame), frame);
}

/** A width in px at which the clients fit beside the brokers, as on a laptop. */
export const stageWidth = (frame: Frame): number =>
  needsExtension(frame.board) || contentsForExport(frame).partitions > 1 ? 1232 : 1000;

export const stageHeight = (frame: Frame, width: number): number =>
  heightsFor({ width, height: 0, text: FONT_SIZE }, contentsForExport(frame)).preferred;

/** Draws the stage from back to front. Returns sentences for screen readers: unhealthy brokers, partitions, replicas, racks, gauges. */
export function drawStage({ colour, shapes }: Pen, shown: Frame, width: number, height: number): string[] {
  const [frame, layout] = [
    withoutControls(shown),
    stageLayout({ width, height, text: FONT_SIZE }, contentsForExport(shown)),
  ];
  const extended = needsExtension(frame.board) ? extendedScene(frame, layout) : null;
  const scene = withResources(extended ?? stageScene(frame, layout), frame);
  const { headings, rows, arrows } = scene;
  const pen = new Pen(colour, layout.em);
  const [isWide, highlightFetches] = [layout.shape === 'wide', scene.highlighted.includes('fetches')];
  // While playback fast-forwards through a wait, routine traffic would only flicker.
  const messages = scene.messages.filter(({ view }) => view.held || view.transfer || !frame.skipsWait);
  const waits = scene.waits.filter(({ kind }) => kind !== 'fetch' || !frame.skipsWait);

  for (const { area } of scene.dividers) if (area) pen.box(area, pen.em, { fill: 'panel' });
  for (const heading of headings) drawHeading(pen, heading, scene.highlighted.includes('isr'));
  for (const row of rows) drawRow(pen, row);
  if (extended?.quorum) drawQuorum(pen, extended.quorum);
  for (const wire of extended?.wires ?? []) drawArrow(pen, wire);
  const dotted = { 'stroke-dasharray': '0.1 7', 'stroke-linecap': 'round' };
  for (const { hasTrail, route } of messages)
    if (hasTrail) pen.path(svgPath(route), { stroke: 'accent', width: 2.2 }, dotted);
  for (const arrow of arrows) drawArrow(pen, arrow, highlightFetches);
  for (const arrow of arrows) drawArrowLabel(pen, arrow, highlightFetches);
  for (const panel of rows.flatMap(({ replicas }) => replicas)) if (panel !== null) drawLogText(pen, panel, scene);
  for (const group of extended?.groups ?? []) drawGroup(pen, group, isWide);
  drawMarks(pen, extended?.marks ?? []);
  for (const client of scene.clients) drawClient(pen, client, isWide);
  for (const wait of waits) drawWait(pen, wait, frame.time, highlightFetches);
  drawResourceText(pen, scene);
  const space = frame.animates ? null : freeSpace(layout, pen.occupied);
  for (const sprite of messages.toSorted((a, b) => priorityOf(b) - priorityOf(a)))
    drawMessage(pen, sprite, frame.time, space);
  shapes.push(...pen.shapes);
  return [
    ...rows.flatMap(({ broker, state }) => (state === '' ? [] : `${boardText.broker(broker.id)}: ${state}.`)),
    ...headings.flatMap(({ partition, facts }, column) => [
      `${partition.name}: ${facts}.`,
      ...rows.flatMap(({ replicas }) => replicas[column]?.description ?? []),
    ]),
    ...[...scene.dividers, ...scene.gauges].map(({ description }) => `${description}.`),
  ];
}
