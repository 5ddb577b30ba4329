// Draws the overview for an exported picture: the topics' health maps for a large cluster, and otherwise a tile for each replica.

import type { Board } from '../../engine/view';
import { middle, type Rect } from '../../scene/geometry';
import { mapPaths, overviewScene, tileWords } from '../../scene/overview';
import { round } from '../../scene/route';
import type { FoldedScene } from '../../scene/stage/folded';
import type { TileScene } from '../../scene/tile';
import { boardText } from '../../text/board';
import { overviewText } from '../../text/overview';
import { element, type Markup } from './markup';
import type { Palette } from './palette';
import { type TextRun, textElement, truncate } from './text';

/** px. */
const [TEXT, ROW, NAMES, MAX_COLUMN, MAP_CELL] = [13, 22, 130, 150, 10];

export function overviewDrawing(board: Board, width: number, colour: Palette): { height: number; shapes: Markup[] } {
  const say = (text: string, x: number, row: number, maxWidth: number, style: Partial<TextRun> = {}) =>
    textElement(
      { text: truncate(text, maxWidth, TEXT, style), x, y: (row + 0.5) * ROW, fill: 'ink', size: TEXT, ...style },
      colour,
    );
  if (board.topics.length > 0) {
    let row = 0;
    const across = Math.floor(width / MAP_CELL);
    const shapes = board.topics.flatMap((topic) => {
      const { w, u, m, n } = mapPaths(topic, across, MAP_CELL);
      const drawn = [
        say(topic.name, 0, row, width / 2, { bold: true, mono: true }),
        say(overviewText.topic(topic), width, row, width / 2, { fill: 'quiet', anchor: 'end' }),
        element(
          'g',
          { transform: `translate(0 ${round((row + 1) * ROW)})` },
          element('path', { d: w, fill: colour('epoch-0'), 'fill-opacity': 0.3 }),
          element('path', { d: u + m, fill: colour('warning'), stroke: colour('warning'), 'fill-rule': 'evenodd' }),
          element('path', { d: n, stroke: colour('error'), 'stroke-width': 2 }),
        ),
      ];
      row += 1.3 + (Math.ceil(topic.health.length / across) * MAP_CELL) / ROW;
      return drawn;
    });
    return { height: row * ROW, shapes };
  }
  const page = { first: 0, count: board.partitionCount, topic: null, find: '', troubled: false };
  const { columns, topics, rows } = overviewScene(board, page);
  const each = Math.min(MAX_COLUMN, (width - NAMES) / Math.max(1, columns.length));
  const left = (column: number) => NAMES + column * each;
  const centred = (text: string, column: number, row: number, fill: string) =>
    say(text, left(column + 0.5), row, Number.POSITIVE_INFINITY, { anchor: 'middle', fill });
  const shapes = [
    ...topics.map(({ name, column, span }) => say(name, left(column), 0, span * each, { bold: true, mono: true })),
    ...columns.map(({ partition, warning }, column) =>
      centred(`${partition.partition}${warning && '!'}`, column, 1, warning === '' ? 'quiet' : 'warning'),
    ),
    ...rows.flatMap(({ broker, state, tiles }, index) => [
      say(`${boardText.broker(broker.id)} ${state}`.trim(), 0, index + 2, NAMES, { fill: state ? 'warning' : 'ink' }),
      ...tiles.flatMap(({ column, tile }) => [
        ...tileShapes(tile, { x: left(column), y: (index + 2) * ROW, width: each, height: ROW }, colour),
        centred(tileWords(tile, each / TEXT), column, index + 2, tile.role === 'leader' ? 'on-epoch' : 'ink'),
      ]),
    ]),
  ];
  return { height: (rows.length + 2) * ROW, shapes };
}

/** A partition that has no room for its log on the stage. */
export function foldedShapes({ tile, rect, name }: FoldedScene, colour: Palette): Markup[] {
  const { x, y } = middle(rect);
  const style = { x, size: TEXT, fill: tile.role === 'leader' ? 'on-epoch' : 'ink', anchor: 'middle' } as const;
  return [
    ...tileShapes(tile, rect, colour),
    ...[name, tile.sign, String(tile.end)].map((text, line) =>
      textElement({ ...style, text, y: y + (line - 1) * ROW }, colour),
    ),
  ];
}

function tileShapes(tile: TileScene, { x, y, width, height }: Rect, colour: Palette): Markup[] {
  const { role, behind, out, diverges } = tile;
  const box = { x: round(x + 1), y: round(y + 1), width: round(width - 2), height: round(height - 2), rx: 4 };
  const isDashed = out || role === 'believes';
  return [
    element('rect', {
      ...box,
      width: round(box.width * tile.fill),
      fill: colour(role === 'offline' ? 'wire' : behind > 0 ? 'warning' : `epoch-${tile.tone}`),
      'fill-opacity': role === 'leader' ? null : behind > 0 ? 0.35 : 0.2,
    }),
    element('rect', {
      ...box,
      fill: 'none',
      stroke: colour(diverges ? 'error' : isDashed ? 'warning' : 'wire'),
      'stroke-dasharray': isDashed ? '3 2' : null,
    }),
  ];
}
