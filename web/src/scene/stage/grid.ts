// Computes the columns for one partition's offsets. All its replicas share them, so the copies of a record line up
// vertically. A panel is the box of one replica's log, a cell the box of one record, and a note a line of text below
// the cells. `em` is the font size; all results are in px.

import type { BrokerView, PartitionView, RecordView, ReplicaView } from '../../engine/view';
import { stageWords } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { clamp, type Rect, right } from '../geometry';
import { MONO_CHAR_WIDTH } from '../text_width';
import { labelWidth, type StageLayout, smallFontSize } from './layout';

/** In px: the width of a cell's margins, borders and padding, and the minimum height for two lines of text. */
export const CELL_EDGES = 12;
export const TWO_LINES_HEIGHT = 37;
/** In em: the panel heights that have space for one and two lines of notes, and the widths of kinds of panel. */
const MIN_PANEL_HEIGHT = { oneNote: 5.7, twoNotes: 8.4 };
/** In em: the limits of a cell's size, by the width of the stage or the panel. */
const MIN_SIDE = 3.25;
const MIN_SIDE_IN_NARROW_PANEL = 2.4;
const MAX_CELL_HEIGHT = 4.4;
const MIN_SIDE_ON_NARROW_STAGE = 1.9;
const MAX_SIDE_ON_NARROW_STAGE = 3.6;
const PANEL_WIDTH = { narrow: 17, wide: 28, withWaitLabel: 34 };
/** Cells shrink, and long names are shortened, until this many cells fit into a panel, or else the whole log. */
const MIN_CELLS = 4;
/** The font size in a cell as a share of its height. */
const FONT_SHARE = 0.34;
/** The share of a panel's spare height that goes above the cells. */
const SPARE_SHARE_ABOVE = 0.6;
export const MAX_NAME_LENGTH = 10;

/**
 * Shortens a name to `maxLength` characters. A name that ends in a digit keeps its end, which tells neighbours apart.
 */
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
  /** The cells lack the height for a record's name above its offset, so the two stand side by side. */
  isInline: boolean;
  maxNameLength: number;
  /** From the top of a panel to its cells. */
  cellsTop: number;
  /** The panel has the height for notes. */
  hasNotes: boolean;
  /** The width of a label such as "fetch 42". */
  fetchLabelWidth: number;
  /** Where arrows pass other rows: right of every log and label. */
  detourX: number;
  /** The left edge of an offset's column, kept within the panel. */
  xOf(offset: number): number;
}

/** A replica with the index of its broker's row, its panel's rectangle and its columns. */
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
  const compactRoleHeight = 1.65 * em;
  const bottomPadding = 0.3 * em;
  if (height < MIN_PANEL_HEIGHT.oneNote * em) return [compactRoleHeight, bottomPadding];
  const roleHeight = 2.05 * em;
  const roleAndMarkHeight = 3.7 * em;
  const noteHeight = 1.55 * em;
  if (markLines === 0) return [roleHeight, noteHeight];
  const marksHeight = (markLines > 1 && height >= MIN_PANEL_HEIGHT.twoNotes * em ? 3.8 : 2) * smallFontSize(em);
  const hasSpaceForMarkAbove = height - marksHeight >= 6.5 * em;
  return [hasSpaceForMarkAbove ? roleAndMarkHeight : roleHeight, marksHeight];
}

/** The side of a square cell that suits the panel's width. */
function squareSide({ width }: Rect, { em, shape }: StageLayout): number {
  const widthBesideCells = 8.2 * em;
  const fittingSide = (width - widthBesideCells) / MIN_CELLS;
  if (shape === 'narrow') return clamp(fittingSide, MIN_SIDE_ON_NARROW_STAGE * em, MAX_SIDE_ON_NARROW_STAGE * em);
  return Math.max((width < PANEL_WIDTH.narrow * em ? MIN_SIDE_IN_NARROW_PANEL : MIN_SIDE) * em, width / 10);
}

/**
 * Chooses the cell size and the window of visible offsets for a panel. `focus` names records to keep visible
 * (`orders-0@42`).
 */
export function gridOf({ name, replicas }: PartitionView, panel: Rect, layout: StageLayout, focus: string[]): Grid {
  const { em, shape } = layout;
  const smallEm = smallFontSize(layout.em);
  const endOffset = Math.max(0, ...replicas.map(({ logEndOffset }) => logEndOffset));
  const startOffset = Math.min(endOffset, ...replicas.map(({ logStartOffset }) => logStartOffset));
  const [above, below] = marginsOf(panel, layout);
  const freeHeight = panel.height - above - below;
  const side = squareSide(panel, layout);
  const cellHeight = Math.floor(Math.min(freeHeight, MAX_CELL_HEIGHT * em, Math.max(side, TWO_LINES_HEIGHT)));
  const isInline = cellHeight < TWO_LINES_HEIGHT;

  const fetchLabelWidth =
    labelWidth(stageWords.fetch({ offset: endOffset }), em, { bold: true }) + (shape === 'narrow' ? 1 : 1.5) * em;
  const paddingAndWaitLabelWidth = (panel.width > PANEL_WIDTH.withWaitLabel * em ? 6.65 : 1.55) * em;
  const logWidth = panel.width - fetchLabelWidth - paddingAndWaitLabelWidth;
  const charWidth = MONO_CHAR_WIDTH * smallEm;
  const widthBesideName = CELL_EDGES + (isInline ? (String(endOffset).length + 0.5) * charWidth : 0);
  const maxShortWidth = Math.floor(logWidth / MIN_CELLS);
  const isWide = panel.width > PANEL_WIDTH.wide * em;
  const [maxNameLength, kindLabelWidth] = isWide ? [MAX_NAME_LENGTH, 4.9 * smallEm] : [5, 3.9 * smallEm];
  // A cell also fits a word for the kind of a coordinator's record (`gist`) and, in a wide panel, of a transaction's
  // (`nature`).
  const widthFor = ({ name = '', gist, nature }: RecordView) => {
    const widthOf = (maxLength: number) => Math.min(name.length, maxLength) * charWidth + widthBesideName;
    const whole = widthOf(MAX_NAME_LENGTH);
    const short = Math.min(widthOf(maxNameLength), maxShortWidth);
    const staysWhole = name.length <= 2 || Math.ceil(whole) * (endOffset - startOffset) <= logWidth;
    return Math.max(staysWhole ? whole : short, (gist ?? (isWide && nature)) ? kindLabelWidth : 0);
  };
  const offsetWidth = labelWidth(String(endOffset), em, { mono: true }) + 0.7 * em;
  const recordWidths = replicas.flatMap(({ records }) => records.map(widthFor));
  const minCellWidth = Math.ceil(Math.max(offsetWidth, ...recordWidths));
  const usualCellWidth = Math.max(Math.ceil(Math.min(cellHeight, side)), minCellWidth);
  // While the caption names a record, cells get narrower if that brings every log into view, with its truncated
  // records.
  const focusedOffsets = focus.flatMap((item) => (item.startsWith(`${name}@`) ? Number(item.split('@')[1]) : []));
  const truncatedEnds = replicas.flatMap(({ cut = [] }) => cut.map(({ offset }) => offset + 1));
  const widthToFitAll = Math.floor(logWidth / (Math.max(endOffset, ...truncatedEnds) - startOffset));
  const canFitAll = focusedOffsets.length > 0 && widthToFitAll >= minCellWidth;
  const cellWidth = canFitAll ? Math.min(usualCellWidth, widthToFitAll) : usualCellWidth;

  const visibleCells = Math.max(1, Math.floor(logWidth / cellWidth));
  const hiddenCells = Math.max(0, endOffset - startOffset - visibleCells);
  const minFirstOffset = startOffset + hiddenCells;
  const ellipsisWidth = hiddenCells > 0 ? clamp(logWidth - visibleCells * cellWidth + 0.2 * em, 0.2 * em, 0.6 * em) : 0;
  const left = panel.x + 0.65 * em + ellipsisWidth;
  // The window over a long log advances by several cells at once, so that most new records do not move the others.
  const stride = Math.max(1, Math.floor(visibleCells / 3));
  const firstByStride = startOffset + Math.ceil(hiddenCells / stride) * stride;
  // A record that the caption names, and the last of each log, stay in sight as long as the end of the longest log
  // does.
  const lastOffsets = replicas.map(({ logEndOffset }) => logEndOffset - 1).filter((last) => last >= minFirstOffset);
  const firstOffset = Math.max(minFirstOffset, Math.min(firstByStride, ...focusedOffsets, ...lastOffsets));
  const xOf = (offset: number) => left + clamp(offset - firstOffset, 0, visibleCells) * cellWidth;
  return {
    firstOffset,
    cellWidth,
    cellHeight,
    fontSize: Math.max(smallEm, cellHeight * FONT_SHARE),
    isInline,
    maxNameLength: Math.floor((cellWidth - widthBesideName) / charWidth),
    cellsTop: above + (freeHeight - cellHeight) * SPARE_SHARE_ABOVE,
    hasNotes: panel.height >= MIN_PANEL_HEIGHT.oneNote * em,
    fetchLabelWidth,
    detourX: Math.min(right(panel) - 0.4 * em, xOf(endOffset) + fetchLabelWidth + 2.2 * em),
    xOf,
  };
}
