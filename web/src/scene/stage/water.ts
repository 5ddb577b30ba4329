// Draws what all replicas of a partition share: the ruler of offsets above them, the water behind the committed
// records with its line and label, and below that the marks, which point at offsets.

import type { PartitionView } from '../../engine/view';
import { stageWords as words } from '../../text/labels/stage';
import { type BoxLook, LINE_HEIGHT } from '../../tokens/looks';
import type { Frame } from '../frame';
import { bottom, clamp, inflate, type Rect, right } from '../geometry';
import { consumerPositionsOn, processName } from '../replica';
import { FOCUSABLE, type Shape } from '../shape';
import { fitsIn } from '../typesetting';
import { HEADING_LINE, waterLineCount } from './layout';
import type { Grid, Mark, Panel, StageLayout, StagePlan } from './plan';
import { isCaptionAbout, isHighlighted, isLayerDrawn } from './subjects';

const FREE_PLAY_CONSUMER = 'consumer';
const LINE_PX = 3;
const PIN = '▲';
const MARK_LOOKS = { position: 'plain', saved: 'quiet', pending: 'fault', stable: 'fault', lag: 'strong' } as const;

export function rulerShapes(grid: Grid, { frame }: StagePlan, layout: StageLayout): Shape[] {
  const { em, small, measure, heading } = layout;
  const { partition, firstOffset, endOffset, step } = grid;
  if (!isLayerDrawn(frame, 'offsets')) return [];
  const height = HEADING_LINE * em;
  const count = endOffset - firstOffset + (grid.trunkX === null ? 0 : 1);
  const every = Math.ceil((measure(`${endOffset}`, small, true) + 4) / step);
  const offsets = Array.from({ length: Math.ceil(count / every) }, (_, index) => firstOffset + index * every);
  return offsets.map((offset): Shape => {
    const named = words.offset({ offset });
    const isNamed = offset === firstOffset && measure(named, small, true) < step + (count > 1 ? 0.6 : 0.8) * em;
    const text = isNamed ? named : `${offset}`;
    const width = measure(text, small, true);
    const rect = { x: grid.xOf(offset) + (step - width) / 2, y: bottom(heading) - height, width, height };
    let look: BoxLook = frame.focus.includes(`${partition.name}@${offset}`) ? 'strong' : 'quiet';
    if (partition.lost?.some((record) => record.offset === offset)) look = 'loss';
    return { part: 'offset', rect, look, text, fontSize: small, align: 'middle' };
  });
}

/** The tint and the line. In a column with text above its cells, the line is broken so that it crosses none. */
export function waterShapes(grid: Grid, panels: readonly Panel[], { frame }: StagePlan, layout: StageLayout): Shape[] {
  const { em, isInline, foot, small } = layout;
  const { partition } = grid;
  const running = panels.filter(({ replica }) => replica.role !== 'offline');
  const first = running[0]?.row;
  const last = running.at(-1)?.row;
  const { committed } = partition;
  if (!first || !last || committed === undefined || !isLayerDrawn(frame, 'high-watermark')) return [];
  const left = grid.x + (isInline ? 0.2 * em : 0);
  const x = grid.xOf(committed);
  const top = first.y - 0.2 * em;
  const rect = {
    x: left,
    y: top,
    width: committed > grid.firstOffset ? x - left : 0,
    height: bottom(last) + 0.2 * em - top,
  };
  const tint: Shape = { part: 'water', key: partition.name, rect, look: 'water', corners: 'chip' };
  const end = foot.y + LINE_HEIGHT * small;
  const atCells = running.map(({ row }) => ({ y: row.y + grid.cellTop - 3, height: grid.cellHeight + 6 }));
  const tail = { y: bottom(layout.body), height: end - bottom(layout.body) };
  const lines = isInline ? [{ y: top, height: end - top }] : [...atCells, tail];
  const line = (span: Pick<Rect, 'y' | 'height'>, index: number): Shape => {
    const rect = { ...span, x: x - LINE_PX / 2, width: LINE_PX };
    return { part: 'watermark', key: `${partition.name} ${index}`, rect, look: 'accentBar', corners: 'chip' };
  };
  return [tint, ...(committed < grid.firstOffset ? [] : lines.map(line))];
}

/** The consumers whose positions are marked. That of free play follows the high watermark, and has only its card. */
export function markedConsumers(frame: Frame): string[] {
  const nodes = isLayerDrawn(frame, 'consumer') ? frame.board.consumers.map(({ node }) => node) : [];
  return frame.isFreePlay ? nodes.filter((node) => node !== FREE_PLAY_CONSUMER) : nodes;
}

function positionMarks({ frame }: StagePlan, partition: PartitionView): Mark[] {
  const marked = markedConsumers(frame);
  return partition.replicas
    .flatMap((replica) => consumerPositionsOn(frame.board, partition, replica))
    .filter(({ node }) => marked.includes(node))
    .map(({ node, position: offset }) => {
      const wordings = words.position({ node: processName(node), offset });
      const isLit = isHighlighted(frame, node);
      return { kind: 'position', offset, wordings, isLit, question: { kind: 'consumer', node } };
    });
}

/** The water's label, and a line for each mark. */
export function footShapes(grid: Grid, plan: StagePlan, layout: StageLayout): Shape[] {
  const { frame, extensions } = plan;
  const { em, small, measure, foot, format, lane, columns } = layout;
  const { partition } = grid;
  const height = LINE_HEIGHT * small;
  // Messages of the cards below cross the foot in the trunk.
  const isCrossed = format !== 'wide' && grid.trunkX !== null && layout.cardAreas.length > 0;
  const end = isCrossed ? (grid.trunkX ?? 0) - lane / 2 : grid.x + grid.width - 0.3 * em;
  const start = columns[0]?.partition === partition ? foot.x : grid.x + 0.2 * em;
  const shapes: Shape[] = [];

  const { committed: offset } = partition;
  if (offset !== undefined && isLayerDrawn(frame, 'high-watermark')) {
    const hasLeader = partition.replicas.some(({ standing }) => standing === 'leads');
    const wordings = hasLeader ? words.watermark({ offset }) : words.committedBelow({ offset });
    const isLit = isCaptionAbout(frame, 'high-watermark');
    const x = grid.xOf(offset);
    const places = wordings.slice((offset === 0 || frame.isFigure) && hasLeader ? 1 : 0).flatMap((text) => {
      const width = measure(text, small, isLit) + 1;
      // Right of the line, the word "committed" would stand below the records that are not.
      const isLeftOnly = hasLeader && text === wordings[0];
      const lefts = [x - 0.55 * em - width, ...(isLeftOnly ? [] : [x + 0.55 * em])];
      return lefts.map((left) => ({ text, rect: { ...foot, x: left, width, height } }));
    });
    const place = places.find(({ rect }) => rect.x >= start && right(rect) <= end);
    if (place && isLit) shapes.push({ part: 'glow', rect: inflate(place.rect, 4, 0), look: 'glow', corners: 'chip' });
    if (place) shapes.push({ part: 'water-label', ...place, look: isLit ? 'strongAccent' : 'accent', fontSize: small });
  }

  const marks = [
    ...extensions.flatMap(({ marks }) => marks?.(partition, plan) ?? []),
    ...positionMarks(plan, partition),
  ];
  const lineCount = Math.floor(foot.height / height) - waterLineCount(plan);
  for (const [index, mark] of marks.slice(0, lineCount).entries()) {
    const { kind, offset, end: barEnd = offset, wordings, question } = mark;
    const look = mark.isLit ? 'strong' : MARK_LOOKS[kind];
    const isBold = look === 'fault' || look === 'strong';
    const pinWidth = measure(PIN, small, isBold);
    const pinX = grid.xOf(offset) + (grid.step - pinWidth) / 2;
    const widthOf = (text: string) => measure(text, small, isBold) + 1;
    const y = foot.y + (index + waterLineCount(plan)) * height + 2;
    const bar = {
      x: grid.xOf(offset),
      y: y + 0.2 * height,
      width: grid.xOf(barEnd) - grid.xOf(offset),
      height: 0.6 * height,
    };
    if (bar.width > 0) shapes.push({ part: 'span', rect: bar, look: 'inkBar', corners: 'chip' });
    const besideBar = (text: string) => [
      { text, x: bar.x - 0.4 * em - widthOf(text) },
      { text, x: right(bar) + 0.4 * em },
    ];
    const atPin = (wording: string) => [
      { text: `${PIN} ${wording}`, x: pinX },
      { text: `${wording} ${PIN}`, x: pinX + pinWidth - widthOf(`${wording} ${PIN}`) },
    ];
    const pinned = wordings.flatMap(bar.width > 0 ? besideBar : atPin);
    const isVisible = offset >= grid.firstOffset;
    const unpinned = wordings.map((wording) => (isVisible ? wording : `← ${wording}`));
    const text = unpinned.find(fitsIn(end - start - 1, layout, isBold));
    const place =
      pinned.find(({ text, x }) => (isVisible || bar.width > 0) && x >= start && x + widthOf(text) <= end) ??
      (text === undefined || bar.width > 0 ? undefined : { text, x: clamp(pinX, start, end - widthOf(text)) });
    if (place === undefined) continue;
    const rect = {
      x: place.x,
      y,
      width: widthOf(place.text),
      height,
    };
    const description = words.inPartition({ words: place.text, partition: partition.name });
    const attributes = { ...FOCUSABLE, 'aria-label': description, 'data-mark': kind };
    const interaction = { intent: { kind: 'ask', question } } as const;
    shapes.push({ part: 'mark', rect, look, text: place.text, fontSize: small, attributes, interaction });
  }
  return shapes;
}
