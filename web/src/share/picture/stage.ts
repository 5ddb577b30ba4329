// Draws the stage for an exported picture. The page's scene says where everything is; the files beside this one apply
// the styles that the page gets from CSS. A `Frame` is the input of a scene: a board, a time and the user's options.

import { FREE_PLAY_PRODUCERS } from '../../model/playback/free_play';
import { needsExtension } from '../../model/subjects/picture';
import type { Frame } from '../../scene/frame';
import { sentSinceBegin } from '../../scene/stage/clients';
import { extendedContents, extendedScene } from '../../scene/stage/extended/scene';
import { heightsFor, type StageContents, stageLayout } from '../../scene/stage/layout';
import { type ResourceScene, resourcesOf, withResourceSpace, withResources } from '../../scene/stage/resources';
import { contentsOf, stageScene } from '../../scene/stage/scene';
import { boardWords } from '../../text/labels/board';
import { drawClient, drawController } from './clients';
import { drawDivider, drawGauge, drawGroup, drawMarks, drawQuorum } from './extended';
import { Pen } from './pen';
import { drawLogText, drawPartitionHeading, drawRow } from './rows';
import { drawArrow, drawArrowsAndTrails, drawMessages, drawWait } from './traffic';

/** In px. */
const FONT_SIZE = 16;
/** In px. At these widths the clients fit beside the brokers, as on a laptop. */
const PLAIN_STAGE_WIDTH = 1000;
const FULL_STAGE_WIDTH = 1232;

/**
 * Removes the buttons. Free play has a producer for each acks value; they are shown as one, with the acks used last.
 */
function withoutControls(frame: Frame): Frame {
  const { board } = frame;
  const toMerge = board.producers.filter(({ node }) => frame.isFreePlay && FREE_PLAY_PRODUCERS.includes(node));
  const sent = toMerge.flatMap(sentSinceBegin);
  // `told` lists a producer's records with their results. A record's `act` is the position in the run at which it was
  // sent.
  const lastAct = Math.max(...sent.map(({ act }) => act));
  const acks = toMerge.find(({ told }) => told?.some(({ act }) => act === lastAct))?.acks;
  const merged = toMerge.slice(0, 1).map((first) => ({ ...first, told: sent, acks: acks ?? first.acks }));
  const producers = [...merged, ...board.producers.filter((producer) => !toMerge.includes(producer))];
  return { ...frame, board: { ...board, producers }, canAct: false, internals: false, reducedMotion: false };
}

/**
 * What the layout must make space for. The extension draws a quorum, groups and transactions; resources are racks and
 * gauges.
 */
function contentsForExport(pageFrame: Frame): StageContents {
  const frame = withoutControls(pageFrame);
  return withResourceSpace((needsExtension(frame.board) ? extendedContents : contentsOf)(frame), resourcesOf(frame));
}

export const stageWidth = (frame: Frame): number =>
  needsExtension(frame.board) || contentsForExport(frame).partitionCount > 1 ? FULL_STAGE_WIDTH : PLAIN_STAGE_WIDTH;

export const stageHeight = (frame: Frame, width: number): number =>
  heightsFor({ width, height: 0, fontSize: FONT_SIZE }, contentsForExport(frame)).preferred;

/** Draws the stage from back to front, and returns its sentences for screen readers. */
export function drawStage(picturePen: Pen, pageFrame: Frame, width: number, height: number): string[] {
  const frame = withoutControls(pageFrame);
  const layout = stageLayout({ width, height, fontSize: FONT_SIZE }, contentsForExport(pageFrame));
  const extended = needsExtension(frame.board) ? extendedScene(frame, layout) : null;
  const scene = withResources(extended ?? stageScene(frame, layout), resourcesOf(frame));
  const pen = new Pen(picturePen.theme, layout.em);
  const isWide = layout.shape === 'wide';
  const highlights = scene.highlightedSubjects;
  // While playback fast-forwards, parked fetches and messages would only flicker. Held messages and slow transfers
  // stay.
  const messages = scene.messages.filter(({ view }) => view.held || view.transfer || !frame.skipsWait);
  const countdownRings = scene.waits.filter(({ kind }) => kind !== 'fetch' || !frame.skipsWait);

  for (const { area } of scene.dividers) if (area) pen.box(area, 'card', { fill: 'panel' });
  for (const heading of scene.headings) drawPartitionHeading(pen, heading, highlights.includes('isr'));
  for (const row of scene.rows) drawRow(pen, row);
  if (extended?.quorum) drawQuorum(pen, extended.quorum);
  for (const arrow of extended?.quorumArrows ?? []) drawArrow(pen, arrow);
  drawArrowsAndTrails(pen, scene.arrows, messages, highlights.includes('fetches'));
  for (const panel of scene.rows.flatMap(({ replicas }) => replicas))
    if (panel !== null) drawLogText(pen, panel, highlights.includes('high-watermark'));
  for (const group of extended?.groups ?? []) drawGroup(pen, group, isWide);
  drawMarks(pen, extended?.marks ?? []);
  for (const client of scene.clients) (client.kind === 'controller' ? drawController : drawClient)(pen, client, isWide);
  for (const wait of countdownRings) drawWait(pen, wait, frame.time, highlights.includes('fetches'));
  for (const divider of scene.dividers) drawDivider(pen, divider);
  for (const gauge of scene.gauges) drawGauge(pen, gauge);
  if (scene.elapsed) pen.text(scene.elapsed.label, scene.elapsed.rect);
  drawMessages(pen, messages, frame, scene);
  picturePen.shapes.push(...pen.shapes);
  return describeStage(scene);
}

function describeStage({ rows, headings, dividers, gauges }: ResourceScene): string[] {
  return [
    ...rows.flatMap(({ broker, stateLabel }) =>
      stateLabel ? `${boardWords.broker({ id: broker.id })}: ${stateLabel}.` : [],
    ),
    ...headings.flatMap(({ partition, isrLabel }, column) => [
      `${partition.name}: ${isrLabel}.`,
      ...rows.flatMap(({ replicas }) => replicas[column]?.description ?? []),
    ]),
    ...[...dividers, ...gauges].map(({ description }) => `${description}.`),
  ];
}
