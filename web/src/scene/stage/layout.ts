// Computes the rows and columns of the stage from its size alone, so drawing measures nothing and a host page may scale the
// stage. Sizes are in em of the stage's text unless marked px.

import { MAX_PARTITIONS } from '../../model/picture';
import { type Rect, sum } from '../geometry';

/** The space available to the stage, in px. */
export interface StageSize {
  width: number;
  height: number;
  /** The font size that the user has chosen. */
  text: number;
}

/** What the layout has to make space for. */
export interface StageContents {
  brokers: number;
  partitions: number;
  hasConsumers: boolean;
  /** Brokers have buttons. */
  canAct: boolean;
  /** Free play: the send button needs a place at every width. */
  live: boolean;
  /** The Internals layer is on: each log gets a band (two lines of details) below it. */
  hasBands: boolean;
  /** The lines wanted below a leader's log for marks: labels at offsets, such as a consumer's position. */
  markLines?: number;
  /** The space to reserve for the parts that load on demand, given the stage's width in em. */
  reserve?(shape: Shape, width: number): Partial<Reserved>;
}

interface Reserved {
  /** Extra space above the headings (`head`), below the brokers (`foot`) and to their right (`aside`). */
  head: number;
  foot: number;
  aside: number;
  /** The width of the consumers' column, in em of the small text. */
  readers: number;
  /** The minimum height of all rows together. */
  body: number;
  /** The space above each row, for the heading of a rack or a network split. */
  above: number[];
  /** For each row, the height of the gauges (bars for disk use, bandwidth and the like) at its bottom. */
  gauges: number[];
}

/**
 * On a wide stage clients are beside the brokers, on a medium one below them. A narrow one also shrinks the brokers' names and
 * buttons.
 */
export type Shape = 'wide' | 'medium' | 'narrow';

export interface RowPlace {
  card: Rect;
  name: Rect;
  gauges: Rect;
  /** The box of a replica's log, one for each partition on the stage. */
  panels: Rect[];
  /** Slim columns for the partitions that have no room for a log. */
  folded: Rect[];
}

export interface StageLayout {
  shape: Shape;
  /** The font size in px. All lengths and rectangles in this interface are in px. */
  em: number;
  width: number;
  height: number;
  /** Rows are so low that a broker's button stands beside its name. */
  flat: boolean;
  /** In free play: the topic's controls, if there is room for them. */
  topicBar: Rect | null;
  headings: Rect[];
  rows: RowPlace[];
  /** The bounding box of all rows. */
  body: Rect;
  /** px reserved between the rows and the consumers. */
  aside: number;
  markLines: number;
}

/** The smallest font size, in px. */
export const MIN_TEXT = 14;

/** Text grows beyond the user's font size only on a stage that exceeds both of these. */
const [USUAL_WIDTH, USUAL_HEIGHT] = [76, 32];
const MIN_STAGE_WIDTH = 21;
const MIN_PANEL_WIDTH = 17.5;
/** Three partitions may be narrower, if that shows them all. */
const MIN_PANEL_WIDTH_OF_THREE = 15;
/** The width of a folded column, and the minimum width of a log beside such columns. */
const [FOLDED_WIDTH, MIN_BESIDE_FOLDED] = [2.4, 13.5];
/** The heights of a band and of the partitions' headings. */
export const BAND = 2.6;
export const HEADING = 2.1;
const TOPIC_BAR_HEIGHT = 3.2;
const FREE_PLAY_INITIAL_BROKERS = 3;
const [MIN_ROW_HEIGHT, COMFORTABLE_ROW_HEIGHT, FLAT_BELOW_ROW_HEIGHT, MAX_ROW_HEIGHT] = [4.5, 6, 6.4, 17];
const NAME_WIDTH = { narrow: 6.3, withoutButton: 9, buttonBelow: 10.2, buttonBeside: 15.5 };
/** In em of the small text. */
const [PRODUCERS_WIDTH, CONSUMERS_WIDTH] = [14, 9.2];
export const CLIENTS_HEIGHT = 3.2;

const shapeOf = (ems: number): Shape => (ems >= 57 ? 'wide' : ems >= 36 ? 'medium' : 'narrow');

function reservedOf(contents: StageContents, width: number): Reserved {
  const readers = contents.hasConsumers ? CONSUMERS_WIDTH : 0;
  return {
    head: 0,
    foot: 0,
    aside: 0,
    body: 0,
    above: [],
    gauges: [],
    readers,
    ...contents.reserve?.(shapeOf(width), width),
  };
}

/** The height below the brokers for the clients and the send button. */
function clientsHeightOf(shape: Shape, { live, canAct }: StageContents): number {
  if (shape === 'wide') return 0;
  const [extraForClients, sendForm] = [1.9, shape === 'narrow' ? 6.9 : 3.4];
  return CLIENTS_HEIGHT + (live && canAct ? sendForm : extraForClients);
}

/** The height of the line for a broker's name above its log. It is used only on a narrow stage without buttons, to save width. */
const nameLineOf = (shape: Shape, { canAct }: StageContents): number => (shape === 'narrow' && !canAct ? 1.8 : 0);

function nameWidthOf(shape: Shape, { canAct }: StageContents, flat: boolean): number {
  if (shape === 'narrow') return canAct ? NAME_WIDTH.narrow : 0;
  if (!canAct) return NAME_WIDTH.withoutButton;
  return flat ? NAME_WIDTH.buttonBeside : NAME_WIDTH.buttonBelow;
}

/** The stage's height in px if each broker's log is `row` em high. */
function heightFor(width: number, em: number, contents: StageContents, row: number): number {
  const shape = shapeOf(width / em);
  // On a narrow stage a button stands below the broker's name.
  const rowHeight =
    Math.max(row + nameLineOf(shape, contents), shape === 'narrow' ? 5.6 : 0) + (contents.hasBands ? BAND : 0);
  const { head, body, foot, above, gauges } = reservedOf(contents, width / em);
  const rows = contents.brokers * rowHeight + sum([...above, ...gauges]);
  return (head + HEADING + Math.max(body, rows) + foot + clientsHeightOf(shape, contents)) * em;
}

const topicBarOf = ({ live, canAct }: StageContents): number => (live && canAct ? TOPIC_BAR_HEIGHT : 0);

/** The stage's minimum and preferred height in px. They depend only on the width, so applying them cannot cause a resize loop. */
export function heightsFor({ width, text }: StageSize, contents: StageContents): { least: number; preferred: number } {
  const em = Math.max(MIN_TEXT, Math.min(Math.max(text, width / USUAL_WIDTH), width / MIN_STAGE_WIDTH));
  // A low stage omits the topic's controls. They stay if they may have added a broker, so that the user can remove it again.
  const bar = contents.brokers > FREE_PLAY_INITIAL_BROKERS ? topicBarOf(contents) : 0;
  const preferredRowHeight = contents.brokers > 4 ? 5.5 : contents.markLines ? 11 : 8.4;
  return {
    least: Math.ceil(heightFor(width, MIN_TEXT, contents, MIN_ROW_HEIGHT) + bar * MIN_TEXT),
    preferred: Math.ceil(heightFor(width, em, contents, preferredRowHeight) + topicBarOf(contents) * em),
  };
}

/** The font size in px: the user's, or larger on a large stage, but reduced until all logs fit. */
function emFor({ width, height, text }: StageSize, contents: StageContents): number {
  let em = Math.floor(
    Math.min(Math.max(text, Math.min(width / USUAL_WIDTH, height / USUAL_HEIGHT)), width / MIN_STAGE_WIDTH),
  );
  while (em > MIN_TEXT && heightFor(width, em, contents, COMFORTABLE_ROW_HEIGHT) + topicBarOf(contents) * em > height)
    em -= 1;
  return Math.max(MIN_TEXT, em);
}

/** Divides the stage into headings, one row for each broker, and in each row one panel for each partition that fits. */
export function stageLayout(available: StageSize, contents: StageContents): StageLayout {
  const { width } = available;
  const height = Math.max(available.height, heightsFor(available, contents).least);
  const em = emFor(available, contents);
  const shape = shapeOf(width / em);
  const left = shape === 'wide' ? PRODUCERS_WIDTH * smallText(em) : 0;
  const { foot, aside, readers, above, gauges, ...reserved } = reservedOf(contents, width / em);
  const bar =
    heightFor(width, em, contents, MIN_ROW_HEIGHT) + topicBarOf(contents) * em <= height ? topicBarOf(contents) : 0;
  const head = reserved.head + bar;
  const right = shape === 'wide' ? aside * em + readers * smallText(em) : 0;
  const body = {
    x: left,
    y: (head + HEADING) * em,
    width: width - left - right,
    height: height - (head + HEADING + foot + clientsHeightOf(shape, contents)) * em,
  };

  const heightPerRow = (body.height - sum([...above, ...gauges]) * em) / Math.max(1, contents.brokers);
  const flat = shape !== 'narrow' && heightPerRow < FLAT_BELOW_ROW_HEIGHT * em;
  const isTight = flat || shape === 'narrow';
  const gap = (isTight ? 0.4 : 0.8) * em;
  const inset = (isTight ? 0.2 : 0.4) * em;
  // There is one gap fewer than there are rows, so the rows share the spare one.
  const rowHeight = Math.min(heightPerRow - gap + gap / Math.max(1, contents.brokers), MAX_ROW_HEIGHT * em);
  const nameWidth = Math.max(inset, nameWidthOf(shape, contents, flat) * em);
  const isNameAboveLogs = nameWidth === inset;
  const nameHeight = Math.max(inset, nameLineOf(shape, contents) * em);

  // Columns: as many full logs as fit, then slim folded columns for further partitions.
  const freeWidth = (body.width - nameWidth) / em;
  const fittingColumns = freeWidth >= 3 * MIN_PANEL_WIDTH_OF_THREE ? 3 : Math.floor(freeWidth / MIN_PANEL_WIDTH);
  const logColumns = Math.max(1, Math.min(contents.partitions, MAX_PARTITIONS, fittingColumns));
  const folded = Math.max(
    0,
    Math.min(contents.partitions - logColumns, Math.floor((freeWidth - logColumns * MIN_BESIDE_FOLDED) / FOLDED_WIDTH)),
  );
  const logsWidth = (freeWidth - folded * FOLDED_WIDTH) * em;
  const headings = Array.from({ length: logColumns }, (_, column) => ({
    x: left + nameWidth + (column * logsWidth) / logColumns,
    y: head * em,
    width: logsWidth / logColumns - inset,
    height: HEADING * em,
  }));
  const rows = Array.from({ length: contents.brokers }, (_, index): RowPlace => {
    const y = body.y + index * (rowHeight + gap) + sum([...above.slice(0, index + 1), ...gauges.slice(0, index)]) * em;
    const gaugesHeight = (gauges[index] ?? 0) * em;
    const card = { ...body, y, height: rowHeight };
    const panelBounds = {
      y: card.y + nameHeight,
      height: rowHeight - nameHeight - (contents.hasBands ? BAND * em : inset),
    };
    return {
      card: { ...card, height: rowHeight + gaugesHeight },
      gauges: { ...card, y: y + rowHeight, height: gaugesHeight },
      name: isNameAboveLogs ? { ...card, height: nameHeight } : { ...card, width: nameWidth },
      panels: headings.map((heading) => ({ ...heading, ...panelBounds })),
      folded: Array.from({ length: folded }, (_, column) => ({
        x: left + nameWidth + logsWidth + column * FOLDED_WIDTH * em,
        width: FOLDED_WIDTH * em - inset,
        ...panelBounds,
      })),
    };
  });
  const barLeft = shape === 'narrow' ? 0 : left + Math.min(nameWidth, NAME_WIDTH.buttonBelow * em);
  const barHeight = (bar - (shape === 'narrow' ? 0 : 0.5)) * em;
  return {
    shape,
    em,
    width,
    height,
    flat,
    topicBar: bar === 0 ? null : { x: barLeft, y: reserved.head * em, width: width - barLeft, height: barHeight },
    headings: shape === 'narrow' ? [{ x: 0, y: head * em, width, height: HEADING * em }] : headings,
    aside: aside * em,
    markLines: contents.markLines ?? 0,
    rows,
    body,
  };
}

/** The size of the stage's small text in px. */
export const smallText = (em: number): number => Math.max(MIN_TEXT, 0.88 * em);
