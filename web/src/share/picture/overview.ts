// Draws the overview for an exported picture: the topics' health maps for a large cluster, and otherwise a tile for each replica.

import type { Board } from '../../engine/view';
import type { Rect } from '../../scene/geometry';
import { mapPaths, overviewScene, tileWords } from '../../scene/overview';
import type { TileScene } from '../../scene/tile';
import { boardText } from '../../text/board';
import { overviewText } from '../../text/overview';
import { inset, type Pen, type TextStyle, translation } from './pen';

/** Sizes in px. */
const [FONT_PX, ROW_PX, NAMES_WIDTH, MAX_COLUMN_WIDTH, MAP_CELL] = [13, 22, 130, 150, 10];

/** Draws the overview and returns its height in px. `board.topics` is filled only for a large cluster. */
export function drawOverview(pen: Pen, board: Board, width: number): number {
  let y = 0;
  const write = (text: string, x: number, style: TextStyle) =>
    pen.text(text, { x, y: y + ROW_PX / 2 }, { fill: 'ink', size: FONT_PX, ...style });
  const cellsPerLine = Math.floor(width / MAP_CELL);
  for (const topic of board.topics) {
    // The paths of the partitions that are healthy (w), under-replicated (u), under min ISR (m) and without a leader (n).
    const { w, u, m, n } = mapPaths(topic, cellsPerLine, MAP_CELL);
    write(topic.name, 0, { bold: true, mono: true, maxWidth: width / 2 });
    write(overviewText.topic(topic), width, { fill: 'quiet', anchor: 'end', maxWidth: width / 2 });
    const transform = translation({ x: 0, y: y + ROW_PX });
    pen.path(w, { fill: 'epoch-0', opacity: 0.3 }, { transform });
    pen.path(u + m, { fill: 'warning', stroke: 'warning' }, { transform, 'fill-rule': 'evenodd' });
    pen.path(n, { stroke: 'error', width: 2 }, { transform });
    y += 1.3 * ROW_PX + Math.ceil(topic.health.length / cellsPerLine) * MAP_CELL;
  }
  if (board.topics.length > 0) return y;

  const page = { first: 0, count: board.partitionCount, topic: null, find: '', troubled: false };
  const { columns, topics, rows } = overviewScene(board, page);
  const columnWidth = Math.min(MAX_COLUMN_WIDTH, (width - NAMES_WIDTH) / Math.max(1, columns.length));
  const left = (column: number) => NAMES_WIDTH + column * columnWidth;
  for (const { name, column, span } of topics)
    write(name, left(column), { bold: true, mono: true, maxWidth: span * columnWidth });
  y += ROW_PX;
  for (const [column, { partition, warning }] of columns.entries())
    write(`${partition.partition}${warning && '!'}`, left(column + 0.5), {
      anchor: 'middle',
      fill: warning ? 'warning' : 'quiet',
    });
  for (const { broker, state, tiles } of rows) {
    y += ROW_PX;
    write(`${boardText.broker(broker.id)} ${state}`.trim(), 0, {
      fill: state ? 'warning' : 'ink',
      maxWidth: NAMES_WIDTH,
    });
    for (const { column, tile } of tiles)
      drawTile(pen, tile, { x: left(column), y, width: columnWidth, height: ROW_PX }, [
        tileWords(tile, columnWidth / FONT_PX),
      ]);
  }
  return y + ROW_PX;
}

export function drawTile(pen: Pen, tile: TileScene, rect: Rect, lines: string[]): void {
  const { role, behind, out, diverges } = tile;
  const [box, dashed] = [inset(rect, 1), out || role === 'believes'];
  const fill = role === 'offline' ? 'wire' : behind > 0 ? 'warning' : `epoch-${tile.tone}`;
  const opacity = role === 'leader' ? null : behind > 0 ? 0.35 : 0.2;
  pen.box({ ...box, width: box.width * tile.fill }, 4, { fill, opacity });
  pen.box(box, 4, { stroke: diverges ? 'error' : dashed ? 'warning' : 'wire', dashed });
  const rows = lines.map((text) => ({ text, size: FONT_PX, fill: role === 'leader' ? 'on-epoch' : 'ink' }));
  pen.stack(box, rows, ROW_PX - FONT_PX);
}
