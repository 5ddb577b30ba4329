// Computes the columns for one partition's offsets. All its replicas share them, so the copies of a record line up vertically.

import type { BrokerView, PartitionView, ReplicaView } from '../../engine/view';
import { stageText } from '../../text/stage';
import type { Frame } from '../frame';
import { type Rect, right } from '../geometry';
import { textWidth } from '../text_width';
import { type StageLayout, smallText } from './layout';

/** Width of a character of the monospaced font, in em. */
export const MONO = 0.61;
/** In px: the width of a cell's margins, borders and padding, and the minimum height for two lines of text. */
export const CELL_EDGES = 12;
const TWO_LINES_HEIGHT = 37;

/** Shortens a name to `letters` characters. A name that ends in a digit keeps its end, which tells neighbours apart. */
export function shortName(name: string, letters: number): string {
  const all = [...name];
  if (all.length <= letters) return name;
  return /\d$/.test(name) ? `…${all.slice(1 - letters).join('')}` : `${all.slice(0, letters - 1).join('')}…`;
}

/** Lengths are in px. */
export interface Grid {
  /** The first visible offset. */
  first: number;
  cellWidth: number;
  cellHeight: number;
  /** Size of the offsets' text. */
  text: number;
  /** The cells are too low for a name above the offset, so the two stand side by side. */
  isInline: boolean;
  /** Characters of a name that fit into a cell. */
  letters: number;
  /** From the top of a panel to its cells. */
  top: number;
  /** There is room for a line of words below the cells. */
  hasNotes: boolean;
  /** The width of a label such as "fetch 42". */
  labelWidth: number;
  /** The x coordinate, right of every log and label, at which arrows pass other rows. */
  lane: number;
  /** The left edge of an offset's column, kept within the panel. */
  x(offset: number): number;
}

/** A replica with its frame, its row, its panel's rectangle and its columns. `em` is the font size in px. */
export interface PlacedReplica {
  frame: Frame;
  em: number;
  partition: PartitionView;
  replica: ReplicaView;
  broker: BrokerView;
  row: number;
  panel: Rect;
  grid: Grid;
}

/** Chooses the cell size and the window of visible offsets for a panel. `focus` names records to keep visible (`orders-0@42`). */
export function gridOf(
  partition: PartitionView,
  panel: Rect,
  { em, shape, markLines }: StageLayout,
  focus: readonly string[],
): Grid {
  const end = Math.max(0, ...partition.replicas.map(({ logEndOffset }) => logEndOffset));
  const start = Math.min(end, ...partition.replicas.map(({ logStartOffset }) => logStartOffset));
  const hasNotes = panel.height >= 5.7 * em;
  // Marks (labels that point at offsets) take one or two lines below the cells, and one above them if there is room.
  const notesBelow = markLines > 0 ? (markLines > 1 && panel.height >= 8.4 * em ? 3.8 : 2) * smallText(em) : 1.55 * em;
  const notesAbove = markLines > 0 && panel.height - notesBelow >= 6.5 * em ? 3.7 * em : 2.05 * em;
  const [above, below] = hasNotes ? [notesAbove, notesBelow] : [1.65 * em, 0.3 * em];
  const free = panel.height - above - below;
  // A narrow stage shrinks its cells until four of them fit.
  const maxSquareWidth =
    shape === 'narrow'
      ? Math.max(1.9 * em, Math.min(3.6 * em, (panel.width - 8.2 * em) / 4))
      : Math.max((panel.width < 17 * em ? 2.4 : 3.25) * em, panel.width / 10);
  const cellHeight = Math.floor(Math.min(free, 4.4 * em, Math.max(maxSquareWidth, TWO_LINES_HEIGHT)));
  const text = Math.max(smallText(em), cellHeight * 0.34);
  // Cells widen for the word on a coordinator's record (`gist`), and in a wide panel for that on a transactional one (`nature`).
  const isWidePanel = panel.width > 28 * em;
  const hasWords = partition.replicas.some(({ records }) =>
    records.some(({ nature, gist }) => gist ?? (isWidePanel && nature)),
  );
  const isInline = cellHeight < TWO_LINES_HEIGHT;
  const letterWidth = MONO * smallText(em);
  const widthBesideName = CELL_EDGES + (isInline ? (String(end).length + 0.5) * letterWidth : 0);
  const labelWidth =
    textWidth(stageText.fetch(end), smallText(em), { bold: true }) + (shape === 'narrow' ? 1 : 1.5) * em;
  const logWidth = panel.width - labelWidth - (panel.width > 34 * em ? 6.65 : 1.55) * em;
  // Cells widen for names of one or two letters, and for longer ones as long as four cells fit.
  const names = partition.replicas.flatMap(({ records }) => records.map(({ name = '' }) => name.length));
  const cellWidth = Math.ceil(
    Math.max(
      Math.min(cellHeight, maxSquareWidth),
      ...names.map((length) =>
        Math.min(
          Math.min(length, isWidePanel ? 10 : 5) * letterWidth + widthBesideName,
          length > 2 ? Math.floor(logWidth / 4) : logWidth,
        ),
      ),
      hasWords ? (isWidePanel ? 4.9 : 3.9) * smallText(em) : 0,
      textWidth(String(end), smallText(em), { mono: true }) + 0.7 * em,
    ),
  );
  const visibleCells = Math.max(1, Math.floor(logWidth / cellWidth));
  // Where records are hidden, an ellipsis stands before the first cell.
  const left =
    panel.x +
    0.65 * em +
    (end - start > visibleCells ? Math.min(0.6 * em, Math.max(0, logWidth - visibleCells * cellWidth) + 0.2 * em) : 0);
  // The window over a long log advances by several cells at once, so that most new records do not move the others.
  const stride = Math.max(1, Math.floor(visibleCells / 3));
  const firstByStride = start + Math.max(0, Math.ceil((end - start - visibleCells) / stride) * stride);
  // A record that the caption names stays in sight as long as the end of the log does.
  const focusedOffsets = focus.flatMap((one) =>
    one.startsWith(`${partition.name}@`) ? Number(one.split('@')[1]) : [],
  );
  const first = Math.max(start, end - visibleCells, Math.min(firstByStride, ...focusedOffsets));
  const x = (column: number) => left + Math.min(visibleCells, Math.max(0, column - first)) * cellWidth;
  return {
    first,
    cellWidth,
    cellHeight,
    text,
    isInline,
    letters: Math.floor((cellWidth - widthBesideName) / letterWidth),
    top: above + (free - cellHeight) * 0.6,
    hasNotes,
    labelWidth,
    lane: Math.min(right(panel) - 0.4 * em, x(end) + labelWidth + 2.2 * em),
    x,
  };
}
