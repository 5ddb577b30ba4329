// Computes the columns for one partition's offsets. All its replicas share them, so the copies of a record line up vertically. A
// panel is the box of one replica's log, a cell the box of one record, and a note a line of text below the cells. `em` is the font
// size; all results are in px.

import type { BrokerView, PartitionView, RecordView, ReplicaView } from '../../engine/view';
import { stageText } from '../../text/stage';
import type { Frame } from '../frame';
import { clamp, type Rect, right } from '../geometry';
import { MONO_CHAR_WIDTH } from '../text_width';
import { labelWidth, type StageLayout, smallFontSize } from './layout';

/** In px: the width of a cell's margins, borders and padding, and the minimum height for two lines of text. */
export const [CELL_EDGES, TWO_LINES_HEIGHT] = [12, 37];
/** In em: the panel heights that have room for one and two lines of notes, and the widths of kinds of panel. */
const MIN_PANEL_HEIGHT = { oneNote: 5.7, twoNotes: 8.4 };
const PANEL_WIDTH = { narrow: 17, wide: 28, withWaitLabel: 34 };
/** Cells shrink, and long names are shortened, until this many cells fit into a panel. */
const MIN_CELLS = 4;

/** Shortens a name to `maxLength` characters. A name that ends in a digit keeps its end, which tells neighbours apart. */
export function shortName(name: string, maxLength: number): string {
  const chars = [...name];
  if (chars.length <= maxLength) return name;
  if (/\d$/.test(name)) return `…${chars.slice(1 - maxLength).join('')}`;
  // A first word that just fits says more than its start with an ellipsis: "web" for web-first, not "we…".
  if (chars.indexOf('-') === maxLength) return chars.slice(0, maxLength).join('');
  return `${chars.slice(0, maxLength - 1).join('')}…`;
}

export interface Grid {
  /** The first visible offset. */
  firstOffset: number;
  cellWidth: number;
  cellHeight: number;
  fontSize: number;
  /** The cells are too low for a name above the offset, so the two stand side by side. */
  isInline: boolean;
  maxNameLength: number;
  /** From the top of a panel to its cells. */
  cellsTop: number;
  hasNotes: boolean;
  /** The width of a label such as "fetch 42". */
  labelWidth: number;
  /** Where arrows pass other rows: right of every log and label. */
  detourX: number;
  /** The left edge of an offset's column, kept within the panel. */
  xOf(offset: number): number;
}

/** A replica with the index of its row, its panel's rectangle and its columns. */
export interface PlacedReplica {
  frame: Frame;
  em: number;
  partition: PartitionView;
  replica: ReplicaView;
  broker: BrokerView;
  row: number;
  rect: Rect;
  grid: Grid;
}

/** The heights above and below the cells, for the role, notes, and marks (labels that point at offsets). */
function marginsOf({ height }: Rect, { em, markLines }: StageLayout): [above: number, below: number] {
  if (height < MIN_PANEL_HEIGHT.oneNote * em) return [1.65 * em, 0.3 * em];
  const [roleHeight, roleAndMarkHeight, noteHeight] = [2.05 * em, 3.7 * em, 1.55 * em];
  if (markLines === 0) return [roleHeight, noteHeight];
  const marksHeight = (markLines > 1 && height >= MIN_PANEL_HEIGHT.twoNotes * em ? 3.8 : 2) * smallFontSize(em);
  const hasRoomForMarkAbove = height - marksHeight >= 6.5 * em;
  return [hasRoomForMarkAbove ? roleAndMarkHeight : roleHeight, marksHeight];
}

/** The side of a square cell that suits the panel's width. */
function squareSide({ width }: Rect, { em, shape }: StageLayout): number {
  const widthBesideCells = 8.2 * em;
  if (shape === 'narrow') return clamp((width - widthBesideCells) / MIN_CELLS, 1.9 * em, 3.6 * em);
  return Math.max((width < PANEL_WIDTH.narrow * em ? 2.4 : 3.25) * em, width / 10);
}

/** Chooses the cell size and the window of visible offsets for a panel. `focus` names records to keep visible (`orders-0@42`). */
export function gridOf({ name, replicas }: PartitionView, panel: Rect, layout: StageLayout, focus: string[]): Grid {
  const { em, shape } = layout;
  const smallEm = smallFontSize(layout.em);
  const endOffset = Math.max(0, ...replicas.map(({ logEndOffset }) => logEndOffset));
  const startOffset = Math.min(endOffset, ...replicas.map(({ logStartOffset }) => logStartOffset));
  const [above, below] = marginsOf(panel, layout);
  const freeHeight = panel.height - above - below;
  const side = squareSide(panel, layout);
  const cellHeight = Math.floor(Math.min(freeHeight, 4.4 * em, Math.max(side, TWO_LINES_HEIGHT)));
  const isInline = cellHeight < TWO_LINES_HEIGHT;

  const fetchLabelWidth =
    labelWidth(stageText.fetch(endOffset), em, { bold: true }) + (shape === 'narrow' ? 1 : 1.5) * em;
  const paddingAndWaitLabelWidth = (panel.width > PANEL_WIDTH.withWaitLabel * em ? 6.65 : 1.55) * em;
  const logWidth = panel.width - fetchLabelWidth - paddingAndWaitLabelWidth;
  const charWidth = MONO_CHAR_WIDTH * smallEm;
  const widthBesideName = CELL_EDGES + (isInline ? (String(endOffset).length + 0.5) * charWidth : 0);
  const isWide = panel.width > PANEL_WIDTH.wide * em;
  const [maxNameLength, wordWidth] = isWide ? [10, 4.9 * smallEm] : [5, 3.9 * smallEm];
  // A cell needs `wordWidth` if it shows its record's kind: always for a coordinator's (`gist`), in a wide panel for a transaction's (`nature`).
  const widthFor = ({ name = '', gist, nature }: RecordView) => {
    const nameWidth = Math.min(name.length, maxNameLength) * charWidth + widthBesideName;
    const limit = name.length > 2 ? Math.floor(logWidth / MIN_CELLS) : logWidth;
    return Math.max(Math.min(nameWidth, limit), (gist ?? (isWide && nature)) ? wordWidth : 0);
  };
  const offsetWidth = labelWidth(String(endOffset), em, { mono: true }) + 0.7 * em;
  const recordWidths = replicas.flatMap(({ records }) => records.map(widthFor));
  const minCellWidth = Math.ceil(Math.max(offsetWidth, ...recordWidths));
  const usualCellWidth = Math.max(Math.ceil(Math.min(cellHeight, side)), minCellWidth);
  // While the caption names a record, cells get narrower if that brings every log into view, with its truncated records.
  const focusedOffsets = focus.flatMap((item) => (item.startsWith(`${name}@`) ? Number(item.split('@')[1]) : []));
  const truncatedEnds = replicas.flatMap(({ cut = [] }) => cut.map(({ offset }) => offset + 1));
  const widthToFitAll = Math.floor(logWidth / (Math.max(endOffset, ...truncatedEnds) - startOffset));
  const canFitAll = focusedOffsets.length > 0 && widthToFitAll >= minCellWidth;
  const cellWidth = canFitAll ? Math.min(usualCellWidth, widthToFitAll) : usualCellWidth;

  const visibleCells = Math.max(1, Math.floor(logWidth / cellWidth));
  const hiddenCells = Math.max(0, endOffset - startOffset - visibleCells);
  const ellipsisWidth = hiddenCells > 0 ? clamp(logWidth - visibleCells * cellWidth + 0.2 * em, 0.2 * em, 0.6 * em) : 0;
  const left = panel.x + 0.65 * em + ellipsisWidth;
  // The window over a long log advances by several cells at once, so that most new records do not move the others.
  const stride = Math.max(1, Math.floor(visibleCells / 3));
  const firstByStride = startOffset + Math.ceil(hiddenCells / stride) * stride;
  // A record that the caption names stays in sight as long as the end of the log does.
  const firstOffset = Math.max(startOffset + hiddenCells, Math.min(firstByStride, ...focusedOffsets));
  const xOf = (offset: number) => left + clamp(offset - firstOffset, 0, visibleCells) * cellWidth;
  return {
    firstOffset,
    cellWidth,
    cellHeight,
    fontSize: Math.max(smallEm, cellHeight * 0.34),
    isInline,
    maxNameLength: Math.floor((cellWidth - widthBesideName) / charWidth),
    cellsTop: above + (freeHeight - cellHeight) * 0.6,
    hasNotes: panel.height >= MIN_PANEL_HEIGHT.oneNote * em,
    labelWidth: fetchLabelWidth,
    detourX: Math.min(right(panel) - 0.4 * em, xOf(endOffset) + fetchLabelWidth + 2.2 * em),
    xOf,
  };
}
