// Computes the rows and columns of the stage from its size alone, so drawing measures nothing and an embedding page may
// scale the stage. Each broker has a card (the box of its row), and in it a panel (the box of a log) for each
// partition. Constants and reserved space are in em, multiples of the stage's font size; results are in px. Free play
// is the mode without a story to follow.

import { MAX_STAGE_PARTITIONS } from '../../model/subjects/picture';
import { clamp, type Rect, sum } from '../geometry';
import { textWidth } from '../text_width';

/** The space available to the stage and the user's font size, in px. */
export type StageSize = Record<'width' | 'height' | 'fontSize', number>;

/** What the layout has to make space for. */
export interface StageContents {
  brokerCount: number;
  partitionCount: number;
  hasConsumers: boolean;
  /** The user can act on the cluster, so brokers have buttons. */
  canAct: boolean;
  isFreePlay: boolean;
  /** The user has switched on *Internals*, so each log gets a band (two lines of details) below it. */
  showsInternals: boolean;
  /** The lines wanted below a leader's log for marks: labels at offsets, such as a consumer's position. */
  markLines?: number;
  /** The space to reserve for the parts that load on demand, given the stage's width in em. */
  reserve?(shape: Shape, width: number): Reserved;
}

/** Space in em for the controller quorum, consumer groups, racks and gauges. */
interface Reserved {
  top?: number;
  belowRows?: number;
  quorumWidth?: number;
  /** In multiples of `smallFontSize`. */
  consumersWidth?: number;
  minRowsHeight?: number;
  /** The space above each row, for the heading of a rack or a network split. */
  dividerHeights?: number[];
  /** For each row, the height of the gauges (bars for disk use, bandwidth and the like) at its bottom. */
  gaugeHeights?: number[];
}

/**
 * Clients are beside the brokers on a wide stage, and otherwise below them. A narrow one also shrinks names and
 * buttons.
 */
export type Shape = 'wide' | 'medium' | 'narrow';

export interface RowPlace {
  card: Rect;
  /** The part of the card with the broker's name, state and button. */
  header: Rect;
  gaugeStrip: Rect;
  panels: Rect[];
  /** The slim columns, in which a partition without space for logs shows each replica as a small tile. */
  slimColumns: Rect[];
}

export interface StageLayout {
  shape: Shape;
  /** The font size in px. */
  em: number;
  width: number;
  height: number;
  /** Rows have so little height that a broker's button stands beside its name instead of below it. */
  isCompact: boolean;
  /** In free play: the topic's controls, if there is space for them. */
  topicBar: Rect | null;
  headings: Rect[];
  rows: RowPlace[];
  /** The bounding box of all rows. */
  body: Rect;
  /** The width reserved for a quorum's controllers, between the rows and the consumers. */
  quorumWidth: number;
  markLines: number;
}

/** In px. */
export const MIN_FONT_SIZE = 14;
export const smallFontSize = (em: number): number => Math.max(MIN_FONT_SIZE, 0.88 * em);
/** The width in px of a label in the small font. */
export const labelWidth = (label: string, em: number, style?: Parameters<typeof textWidth>[2]): number =>
  textWidth(label, smallFontSize(em), style);
/** `labelWidth` is an estimate. A label that must not be clipped is given this much more. */
export const LABEL_SAFETY = 1.04;

/** Text is larger than the user's font size only on a stage that exceeds this size. */
const USUAL_STAGE = { width: 76, height: 32 };
const MIN_STAGE_WIDTH = { wide: 57, medium: 36, narrow: 21 };
/** A panel may be narrower if that shows all three partitions, or makes space for slim columns. */
const MIN_PANEL_WIDTH = { usual: 17.5, oneOfThree: 15, besideSlim: 13.5 };
const SLIM_COLUMN_WIDTH = 2.4;
export const BAND_HEIGHT = 2.6;
export const HEADING_HEIGHT = 2.1;
export const CLIENTS_HEIGHT = 3.2;
const TOPIC_BAR_HEIGHT = 3.2;
const FREE_PLAY_INITIAL_BROKERS = 3;
const ROW_HEIGHT = { min: 4.5, minIfNarrow: 5.6, comfortable: 6, compactBelow: 6.4, max: 17 };
const PREFERRED_ROW_HEIGHT = { usual: 8.4, withMarks: 11, ofFiveOrMore: 5.5 };
const ROW_GAP = 0.8;
const COMPACT_ROW_GAP = 0.4;
const NAME_WIDTH = { narrow: 6.3, withoutButton: 9, buttonBelow: 10.2, buttonBeside: 15.5 };
/** In multiples of `smallFontSize`. */
const PRODUCERS_WIDTH = 14;
const CONSUMERS_WIDTH = 9.2;

const hasFreePlayControls = ({ isFreePlay, canAct }: StageContents) => isFreePlay && canAct;
const topicBarHeight = (contents: StageContents) => (hasFreePlayControls(contents) ? TOPIC_BAR_HEIGHT : 0);

/** The shape of a stage `width` em wide, and the space in em that it needs for everything but logs. */
function spaceFor(width: number, contents: StageContents) {
  const shape = (['wide', 'medium'] as const).find((name) => width >= MIN_STAGE_WIDTH[name]) ?? ('narrow' as Shape);
  const reserved = contents.reserve?.(shape, width) ?? {};
  const { top = 0, belowRows = 0, dividerHeights = [], gaugeHeights = [] } = reserved;
  const extraForClients = 1.9;
  const sendFormHeight = shape === 'narrow' ? 6.9 : 3.4;
  const clientsHeight = CLIENTS_HEIGHT + (hasFreePlayControls(contents) ? sendFormHeight : extraForClients);
  return {
    ...reserved,
    shape,
    outsideRows: top + HEADING_HEIGHT + belowRows + (shape === 'wide' ? 0 : clientsHeight),
    betweenRows: sum([...dividerHeights, ...gaugeHeights]),
    // To save width, a narrow stage without buttons has a broker's name above its log.
    nameLineHeight: shape === 'narrow' && !contents.canAct ? 1.8 : 0,
  };
}

function nameWidthOf(shape: Shape, { canAct }: StageContents, isCompact: boolean): number {
  if (shape === 'narrow') return canAct ? NAME_WIDTH.narrow : 0;
  if (!canAct) return NAME_WIDTH.withoutButton;
  return isCompact ? NAME_WIDTH.buttonBeside : NAME_WIDTH.buttonBelow;
}

/** The stage's height in px, with the topic's controls, if each broker's log is `logHeight` em high. */
function heightFor(width: number, em: number, contents: StageContents, logHeight: number): number {
  const { shape, outsideRows, betweenRows, nameLineHeight, minRowsHeight = 0 } = spaceFor(width / em, contents);
  const rowHeight = Math.max(logHeight + nameLineHeight, shape === 'narrow' ? ROW_HEIGHT.minIfNarrow : 0);
  const rowsHeight = contents.brokerCount * (rowHeight + (contents.showsInternals ? BAND_HEIGHT : 0)) + betweenRows;
  return (outsideRows + Math.max(minRowsHeight, rowsHeight) + topicBarHeight(contents)) * em;
}

/**
 * The stage's minimum and preferred height in px. They depend only on the width, so applying them cannot cause a resize
 * loop.
 */
export function heightsFor({ width, fontSize }: StageSize, contents: StageContents) {
  const em = clamp(Math.max(fontSize, width / USUAL_STAGE.width), MIN_FONT_SIZE, width / MIN_STAGE_WIDTH.narrow);
  // The minimum leaves no space for the topic's controls, unless the user may have added a broker and needs them to
  // remove it.
  const omittedBar = contents.brokerCount > FREE_PLAY_INITIAL_BROKERS ? 0 : topicBarHeight(contents);
  const { usual, withMarks, ofFiveOrMore } = PREFERRED_ROW_HEIGHT;
  const ofUpToFour = contents.markLines ? withMarks : usual;
  return {
    minimum: Math.ceil(heightFor(width, MIN_FONT_SIZE, contents, ROW_HEIGHT.min) - omittedBar * MIN_FONT_SIZE),
    preferred: Math.ceil(heightFor(width, em, contents, contents.brokerCount >= 5 ? ofFiveOrMore : ofUpToFour)),
  };
}

/** The font size in px: the user's, or larger on a large stage, but reduced until all logs fit. */
function fontSizeFor({ width, height, fontSize }: StageSize, contents: StageContents): number {
  const largestSize = Math.max(fontSize, Math.min(width / USUAL_STAGE.width, height / USUAL_STAGE.height));
  let em = Math.floor(Math.min(largestSize, width / MIN_STAGE_WIDTH.narrow));
  while (em > MIN_FONT_SIZE && heightFor(width, em, contents, ROW_HEIGHT.comfortable) > height) em -= 1;
  return Math.max(MIN_FONT_SIZE, em);
}

/** How many partitions get a full log in `width` em, and how many more a slim column. */
function columnCounts(width: number, { partitionCount }: StageContents) {
  const fitting = width >= 3 * MIN_PANEL_WIDTH.oneOfThree ? 3 : Math.floor(width / MIN_PANEL_WIDTH.usual);
  const logCount = clamp(Math.min(partitionCount, fitting), 1, MAX_STAGE_PARTITIONS);
  const fittingSlim = Math.floor((width - logCount * MIN_PANEL_WIDTH.besideSlim) / SLIM_COLUMN_WIDTH);
  return { logCount, slimCount: clamp(partitionCount - logCount, 0, fittingSlim) };
}

/** Divides the stage into headings, one row for each broker, and in each row one panel for each partition that fits. */
export function stageLayout(available: StageSize, contents: StageContents): StageLayout {
  const { width } = available;
  const { brokerCount, markLines = 0 } = contents;
  const height = Math.max(available.height, heightsFor(available, contents).minimum);
  const em = fontSizeFor(available, contents);
  const space = spaceFor(width / em, contents);
  const { shape, top = 0, dividerHeights = [], gaugeHeights = [] } = space;
  const quorumWidth = (space.quorumWidth ?? 0) * em;
  const barHeight = heightFor(width, em, contents, ROW_HEIGHT.min) <= height ? topicBarHeight(contents) : 0;
  const consumersWidth = (space.consumersWidth ?? (contents.hasConsumers ? CONSUMERS_WIDTH : 0)) * smallFontSize(em);
  const left = shape === 'wide' ? PRODUCERS_WIDTH * smallFontSize(em) : 0;
  const headingLine = { x: 0, y: (top + barHeight) * em, width, height: HEADING_HEIGHT * em };
  const body = {
    x: left,
    y: headingLine.y + headingLine.height,
    width: shape === 'wide' ? width - left - quorumWidth - consumersWidth : width,
    height: height - (space.outsideRows + barHeight) * em,
  };

  const heightPerRow = (body.height - space.betweenRows * em) / Math.max(1, brokerCount);
  const isCompact = shape !== 'narrow' && heightPerRow < ROW_HEIGHT.compactBelow * em;
  const gap = (isCompact || shape === 'narrow' ? COMPACT_ROW_GAP : ROW_GAP) * em;
  const inset = gap / 2;
  // There is one gap fewer than there are rows, so the rows share the spare one.
  const rowHeight = Math.min(heightPerRow - gap + gap / Math.max(1, brokerCount), ROW_HEIGHT.max * em);
  const nameWidth = Math.max(inset, nameWidthOf(shape, contents, isCompact) * em);
  const nameHeight = Math.max(inset, space.nameLineHeight * em);

  const { logCount, slimCount } = columnCounts((body.width - nameWidth) / em, contents);
  const logsWidth = body.width - nameWidth - slimCount * SLIM_COLUMN_WIDTH * em;
  const columns = (count: number, x: number, step: number) =>
    Array.from({ length: count }, (_, column) => ({ ...headingLine, x: x + column * step, width: step - inset }));
  const logColumns = columns(logCount, left + nameWidth, logsWidth / logCount);
  const slimColumns = columns(slimCount, left + nameWidth + logsWidth, SLIM_COLUMN_WIDTH * em);
  const panelHeight = rowHeight - nameHeight - (contents.showsInternals ? BAND_HEIGHT * em : inset);
  const rows = Array.from({ length: brokerCount }, (_, row): RowPlace => {
    const extrasAbove = sum([...dividerHeights.slice(0, row + 1), ...gaugeHeights.slice(0, row)]) * em;
    const card = { ...body, y: body.y + row * (rowHeight + gap) + extrasAbove, height: rowHeight };
    const gaugeStrip = { ...card, y: card.y + rowHeight, height: (gaugeHeights[row] ?? 0) * em };
    const inThisRow = (column: Rect) => ({ ...column, y: card.y + nameHeight, height: panelHeight });
    return {
      card: { ...card, height: rowHeight + gaugeStrip.height },
      gaugeStrip,
      header: space.nameLineHeight > 0 ? { ...card, height: nameHeight } : { ...card, width: nameWidth },
      panels: logColumns.map(inThisRow),
      slimColumns: slimColumns.map(inThisRow),
    };
  });

  const [barX, barGap] = shape === 'narrow' ? [0, 0] : [left + Math.min(nameWidth, NAME_WIDTH.buttonBelow * em), 0.5];
  const topicBar = barHeight ? { x: barX, y: top * em, width: width - barX, height: (barHeight - barGap) * em } : null;
  const headings = shape === 'narrow' ? [headingLine] : logColumns;
  return { shape, em, width, height, isCompact, topicBar, headings, quorumWidth, markLines, rows, body };
}
