// Divides the stage for tapes. Everything follows from the stage's size and from which brokers, partitions and cards
// there are, so that nothing but the records moves while the run plays. Constants are in em unless they say otherwise.

import { boardLabels } from '../../text/labels/board';
import { overviewLabels } from '../../text/labels/overview';
import { stageLabels } from '../../text/labels/stage';
import { LINE_HEIGHT } from '../../tokens/looks';
import { bottom, clamp, type Rect, right } from '../geometry';
import { mostImportant } from '../importance';
import { profileOf } from '../profile';
import { CARD_SIZE, controllerLast } from '../stage/card_places';
import {
  buttonHeight,
  CARD_GAP,
  formatOf,
  formLines,
  largestFontSize,
  MIN_FONT_SIZE,
  type StageSize,
  smallFontSize,
} from '../stage/layout';
import { PRIORITY } from '../stage/notes';
import type { Card, StageLayout, StagePlan } from '../stage/plan';
import { racksOnStage } from '../stage/subjects';
import type { Type } from '../typesetting';

/** The places within one partition's column, in px. */
export interface Column {
  x: number;
  width: number;
  /** From one mark to the next. */
  pitch: number;
  /** Marks are drawn between these two. */
  start: number;
  end: number;
  line: number;
  /** Where the fetch arrows pass other rows. */
  trunk: number;
  /** It has no room for the leader's star, and its lines are thin. */
  isNarrow: boolean;
}

export interface TapeLayout extends StageLayout {
  tapes: Column[];
  /** The row of what the producer has been told. */
  told: Rect;
  /** The width left of the rows for the names of racks. */
  rackWidth: number;
  /** A broker's name stands above its buttons, or beside them, or is only its id. */
  header: 'stacked' | 'beside' | 'id';
  headerPadding: number;
  buttonWidth: number;
  /** The card with the tally, and the controller's card beside the brokers. Other cards go to `cardAreas`. */
  sender: { card: Card; rect: Rect } | null;
  controller: { card: Card; rect: Rect } | null;
  /** Those for which the stage is too low or too narrow. */
  cardsLeftOut: Card[];
}

/** What differs between a stage with cards beside the brokers, and one with cards below them. */
const BESIDE = { heading: 3.1, told: 2.4, toldGap: 0.6, rowGap: 0.5, tightRowGap: 0.25, rackGap: 0.85, rack: 1.5 };
const BELOW = { heading: 1.8, told: 1.85, toldGap: 0.35, rowGap: 0.3, tightRowGap: 0.14, rackGap: 0.45, rack: 1.2 };
const FOOT = 1.55;
const GUTTER = 1.9;
const ROW = { min: 2.5, ofMany: 3.6, max: 8.6, paddingPx: 2 };
/** More brokers than this are many. */
const FEW_BROKERS = 4;
const CARD = { sender: 12.75, others: 11.5, controller: 10, title: 1.4, line: 3.6, maxLine: 5.4, minWidth: 8.2 };
/** The tally has a row for each state beside the brokers, and below them a number above each name. */
export const LEGEND = { row: 1.85, minRow: 1.4, rows: 4, below: 2.5 };
const HEADER = { padding: 0.8, tightPadding: 0.3, buttonPadding: 0.6, roomyButton: 4.4, more: 2.75, gap: 0.4 };
export const NAME_SIZE = 1.06;
/** A column is roomy from `roomy`, and narrow below `narrow`. `starless` is too narrow for the names of brokers. */
const COLUMN = { roomy: 12, starless: 6, narrow: 5.2 };
const LINE_SHARE = 0.3;
/** A column has about `marks` marks. They are at least `minPx` apart, and at most `max` unless it has `mostMarks`. */
const PITCH = { minPx: 4, max: 0.75, marks: 17, mostMarks: 36 };
/** From a column's left edge to its marks, from there to the trunk, and from there to its right edge. */
const INSETS = { narrow: [0.2, 0.2, 0.3], usual: [0.95, 0.55, 0.5], roomy: [1.6, 0.9, 0.8] } as const;

function columnAt(x: number, width: number, em: number): Column {
  const isNarrow = width < COLUMN.narrow * em;
  const roomyInsets = width < COLUMN.roomy * em ? INSETS.usual : INSETS.roomy;
  const [before, between, after] = isNarrow ? INSETS.narrow : roomyInsets;
  const trunk = Math.round(x + width - after * em);
  return {
    x,
    width,
    pitch: Math.round(clamp(width / PITCH.marks, PITCH.minPx, Math.max(PITCH.max * em, width / PITCH.mostMarks))),
    start: Math.round(x + before * em),
    line: Math.round(x + LINE_SHARE * width),
    end: Math.round(trunk - between * em),
    trunk,
    isNarrow,
  };
}

/** All that does not depend on the stage's height, in px. */
function divide(width: number, em: number, plan: StagePlan) {
  const { frame, brokers, cards, hasButtons } = plan;
  // A figure is too low for cards beside its brokers.
  const usualFormat = formatOf(width / em, plan);
  const format = !profileOf(frame).hasRoomyCards && usualFormat === 'wide' ? 'medium' : usualFormat;
  const isWide = format === 'wide';
  const sizes = isWide ? BESIDE : BELOW;
  const sender = cards.find(({ kind }) => kind === 'producer');
  const hasRacks = racksOnStage(frame).length > 0;
  const rowGap = (hasRacks || brokers.length > FEW_BROKERS ? sizes.tightRowGap : sizes.rowGap) * em;
  const gaps = brokers.map(({ rack }, row) => {
    if (row === 0) return (sizes.toldGap + (hasRacks ? sizes.tightRowGap : 0)) * em;
    return hasRacks && rack !== brokers[row - 1]?.rack ? sizes.rackGap * em : rowGap;
  });
  const line = LINE_HEIGHT * smallFontSize(em);
  const hasForm = sender?.sendsTo !== undefined;
  const formBelow = hasForm ? formLines(width / em + CARD_GAP) * (buttonHeight(em) + HEADER.gap * em) : 0;
  const senderBelow = (1.7 * CARD_SIZE.paddingBelow + LEGEND.below) * em + formBelow;
  const senderBeside = (hasForm ? CARD_SIZE.form : 0) + 2 * CARD_SIZE.padding + 2 * CARD_SIZE.title;
  const heading = (isWide && !frame.canAct ? BELOW.heading : sizes.heading) * em;
  const around = heading + (sizes.told + FOOT) * em + gaps.reduce((total, gap) => total + gap, 0);
  return {
    format,
    isWide,
    sizes,
    sender,
    others: cards.filter((card) => card !== sender),
    hasRacks,
    rowGap,
    gaps,
    heading,
    senderBelow,
    /** Below the brokers, the producer's card has a line for its title only if there is room, or trouble to tell of. */
    titleHeight: sender && !isWide ? Math.ceil(CARD.title * em) : 0,
    needsTitle: sender?.notes.some(({ priority = PRIORITY.usual }) => priority >= PRIORITY.outcome) ?? false,
    /** The height of everything but the rows, that title, and the line of other cards. */
    fixedHeight: around + (sender && !isWide ? senderBelow : 0),
    minSideHeight: sender && isWide ? heading + (senderBeside + LEGEND.rows * LEGEND.minRow) * em + 2 * line : 0,
    minRow: hasButtons ? buttonHeight(em) + (isWide ? 3 * ROW.paddingPx : 1) : Math.max(ROW.min * em, 2 * line + 2),
  };
}

type Division = ReturnType<typeof divide>;

function heightWith(rowHeight: number, division: Division, hasTitle = division.needsTitle): number {
  const { fixedHeight, titleHeight, minSideHeight, gaps } = division;
  return Math.ceil(Math.max(minSideHeight, fixedHeight + Number(hasTitle) * titleHeight + gaps.length * rowHeight));
}

function minHeight(width: number, em: number, plan: StagePlan): number {
  const division = divide(width, em, plan);
  // A card that matters keeps the line below the brokers, even if the page must then scroll. Running tapes stay put.
  const keepsLine = !plan.frame.board.tapes?.isBusy && division.others.some(({ importance }) => importance);
  const line = keepsLine ? Math.ceil(otherCardsHeight(division, em)) : 0;
  return line > 0 ? heightWith(division.minRow, division, true) + line : heightWith(division.minRow, division);
}

const otherCardsHeight = ({ isWide, others }: Division, em: number) =>
  isWide || others.length === 0 ? 0 : (CARD.line + CARD_GAP) * em;

export function tapeHeights({ width, fontSize }: Pick<StageSize, 'width' | 'fontSize'>, plan: StagePlan) {
  const { frame, brokers } = plan;
  const { fillsHeight, tapeRowHeight } = profileOf(frame);
  const em = fillsHeight ? largestFontSize({ width, height: Number.POSITIVE_INFINITY, fontSize }, plan) : fontSize;
  const division = divide(width, em, plan);
  const rowHeight = Math.max(division.minRow, (brokers.length > FEW_BROKERS ? ROW.ofMany : tapeRowHeight) * em);
  const preferred = heightWith(rowHeight, division, true) + Math.ceil(otherCardsHeight(division, em));
  return { minimum: fillsHeight ? minHeight(width, MIN_FONT_SIZE, plan) : preferred, preferred };
}

function fontSizeFor(size: StageSize, plan: StagePlan): number {
  if (!profileOf(plan.frame).fillsHeight) return size.fontSize;
  let em = largestFontSize(size, plan);
  while (em > MIN_FONT_SIZE && minHeight(size.width, em, plan) > size.height) em -= 1;
  return em;
}

/** The most generous header that fits the rows' height and leaves the columns enough width. */
function headerOf({ frame, brokers, partitions, hasButtons }: StagePlan, row: Omit<Rect, 'x' | 'y'>, type: Type) {
  const { em, small, measure } = type;
  const { words } = frame;
  const widest = (texts: readonly string[], size: number) => Math.max(...texts.map((it) => measure(it, size, true)));
  const names = brokers.map((broker) => boardLabels(words).broker(broker));
  const verbs = [stageLabels(words).verbs.crash, ...Object.values(stageLabels(words).shortVerbs)];
  const tight = hasButtons ? widest(verbs, small) + HEADER.buttonPadding * em : 0;
  const roomy = hasButtons ? Math.max(tight, HEADER.roomyButton * em) : 0;
  const gap = hasButtons ? HEADER.gap * em : 0;
  const name = widest(names, NAME_SIZE * em) + 1;
  const id = widest([...brokers.map(({ id }) => `${id}`), '0'], small) + 2 * HEADER.tightPadding * em;
  const option = (header: TapeLayout['header'], padding: number, buttonWidth: number, content: number) => ({
    header,
    headerPadding: padding * em,
    buttonWidth,
    headerWidth: Math.ceil(content + 2 * padding * em),
  });
  const canStack = hasButtons && row.height >= buttonHeight(em) + LINE_HEIGHT * em + 4 * ROW.paddingPx;
  const stacked = [
    option('stacked', HEADER.padding, roomy, Math.max(name, roomy + gap + HEADER.more * em)),
    option('stacked', HEADER.tightPadding, Math.max(tight, name), Math.max(tight, name)),
  ];
  const options = [...(canStack ? stacked : []), option('beside', HEADER.padding, roomy, name + gap + roomy)];
  const columnWidth = (headerWidth: number) => (row.width - headerWidth) / partitions.length;
  return (
    options.find(({ headerWidth }) => columnWidth(headerWidth) >= COLUMN.starless * em) ??
    option('id', 0, tight, Math.max(id + tight + 2, measure(overviewLabels(words).told.at(-1) ?? '', small) + em))
  );
}

export function tapeLayout(size: StageSize, plan: StagePlan): TapeLayout {
  const { width, measure } = size;
  const em = fontSizeFor(size, plan);
  const type = { em, small: smallFontSize(em), measure };
  const division = divide(width, em, plan);
  const { format, isWide, sizes, sender, others, hasRacks, gaps, fixedHeight, minRow } = division;
  const height = Math.max(size.height, minHeight(width, em, plan));

  // Spare height goes to the producer's title, then to the other cards' line, then to the rows, and back to the cards.
  const spare = Math.max(0, height - fixedHeight - gaps.length * minRow - division.titleHeight);
  const lineHeight = spare >= otherCardsHeight(division, em) ? otherCardsHeight(division, em) : 0;
  const rowHeight = Math.floor(Math.min(minRow + (spare - lineHeight) / gaps.length, Math.max(minRow, ROW.max * em)));
  const slack = height - fixedHeight - lineHeight - gaps.length * rowHeight;

  const rackWidth = hasRacks ? Math.round(sizes.rack * em) : 0;
  const x = Math.round(isWide && sender ? (CARD.sender + GUTTER) * em : 0) + rackWidth;
  const end = Math.round(
    width - (isWide && others.length > 0 ? (CARD.others + GUTTER) * em : 0) - Number(hasRacks) * 2,
  );
  const across = { x, width: end - x };
  const told = { ...across, y: Math.round(division.heading), height: Math.round(sizes.told * em) };
  let y = bottom(told);
  const rows = gaps.map((gap) => {
    y += gap + rowHeight;
    return { ...across, y: Math.round(y - rowHeight), height: rowHeight };
  });
  const foot = { ...across, y, height: FOOT * em };
  const header = headerOf(plan, { ...across, height: rowHeight }, type);
  const columnWidth = (across.width - header.headerWidth) / plan.partitions.length;
  const tapes = plan.partitions.map((_, index) =>
    columnAt(x + header.headerWidth + index * columnWidth, columnWidth, em),
  );

  const body = { ...across, y: told.y, height: y - told.y };
  const cards = isWide
    ? cardsBeside(division, body, { width, height }, em)
    : cardsBelow(division, { x: 0, y: bottom(foot), width, height: lineHeight }, slack, em);
  return {
    ...type,
    ...header,
    ...cards,
    format,
    width,
    height,
    heading: { ...across, y: 0, height: told.y - 2 },
    told,
    body,
    rows,
    foot,
    tapes,
    rackWidth,
    rowGap: (isWide ? sizes.toldGap : CARD_GAP) * em,
    rowPadding: ROW.paddingPx,
    columns: [],
    corridor: 0,
    isInline: false,
    hasButtonsBeside: header.header !== 'stacked',
  };
}

type CardPlaces = Pick<TapeLayout, 'sender' | 'controller' | 'cardAreas' | 'cardsLeftOut'>;

function cardsBeside({ sender, others }: Division, body: Rect, stage: Omit<Rect, 'x' | 'y'>, em: number): CardPlaces {
  const side = { y: body.y, height: stage.height - body.y };
  const column = { ...side, x: stage.width - CARD.others * em, width: CARD.others * em };
  const card = others.find(({ kind }) => kind === 'controller');
  const controller = card ? { card, rect: { ...column, height: CARD.controller * em } } : null;
  const taken = controller ? (CARD.controller + BESIDE.toldGap) * em : 0;
  const rest = { ...column, y: column.y + taken, height: column.height - taken };
  return {
    sender: sender ? { card: sender, rect: { ...side, x: 0, width: CARD.sender * em } } : null,
    controller,
    cardAreas: right(body) < column.x ? [{ cards: others.filter((other) => other !== card), rect: rest }] : [],
    cardsLeftOut: [],
  };
}

/** `line` is where the cards begin, and has the height for the other cards with the gap above them. */
function cardsBelow(
  { sender, others, senderBelow, titleHeight }: Division,
  line: Rect,
  slack: number,
  em: number,
): CardPlaces {
  const count = line.height === 0 ? 0 : Math.floor(line.width / (CARD.minWidth * em));
  const kept = mostImportant(controllerLast(others), count, ({ importance = 0 }) => importance);
  const growth = kept.length === 0 ? 0 : clamp(slack - titleHeight, 0, (CARD.maxLine - CARD.line) * em);
  const rect = { ...line, height: sender ? senderBelow + Math.min(slack - growth, titleHeight + CARD.line * em) : 0 };
  const below = { ...line, y: bottom(rect) + CARD_GAP * em, height: CARD.line * em + growth };
  return {
    sender: sender ? { card: sender, rect } : null,
    controller: null,
    cardAreas: kept.length > 0 ? [{ cards: others.filter((card) => kept.includes(card)), rect: below }] : [],
    cardsLeftOut: others.filter((card) => !kept.includes(card)),
  };
}
