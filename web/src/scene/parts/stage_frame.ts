// The frame that all three pictures share. A picture says how tall its heading, rows and foot are at a given width, and
// the frame puts the cards around them, chooses the font size and shares out the height. It never reads the DOM.
//
//     wide                                   medium and narrow
//                  [ heading ]               [ a quorum's cards ]
//     [ cards ]    [ row     ]    [ cards ]  [ heading          ]
//     [       ]    [ row     ]    [       ]  [ row              ]
//     [       ]    [ foot    ]    [       ]  [ foot             ]
//                                            [ card   ] [ card  ]
//
// `frameHeights` tells the page how tall the stage would like to be. `frameLayout` divides the height that it gets.

import { LINE_HEIGHT } from '../../tokens/looks';
import { bottom, clamp } from '../geometry';
import { modeOf } from '../mode';
import { profileOf } from '../profile';
import { type CardOptions, cardsBelow, cardsBeside } from './card_areas';
import type { Card, Room, StagePlan } from './plan';
import { largestFontSize, MIN_FONT_SIZE, MIN_WIDTH, type RowPlaces, type StageSize, smallFontSize } from './sizes';
import { captionHighlights, processesInCaption } from './subjects';

/** The heights of a picture's parts, in px. Only those of its rows can vary. */
export interface Body {
  heading: number;
  /** The gap above the rows, and also below them. */
  street: number;
  rowCount: number;
  row: RowHeights;
  /** All that stands between the rows. */
  gaps: number;
  foot: number;
  /** The gap between the foot and the cards, if they are below it. */
  corridorBelow: number;
}

export interface RowHeights {
  /** In a fixed box. Text grows beyond the reader's size only if each row then has `spare` more than this. */
  least: number;
  spare?: number;
  /** On the full page, which scrolls rather than shrinking its rows further. */
  natural: number;
  /** From here on, the rows share any further height with the cards below them. */
  comfortable: number;
  /** In an exported picture, a figure, and an embed that chooses its own height. */
  preferred: number;
  most: number;
}

export interface FramedPicture<Parts extends Body = Body> extends CardOptions {
  /** In em: the width that a stage needs for cards beside this picture, if that is more than usual. */
  minWideWidth?(plan: StagePlan): number;
  /** `room.width` is what the cards leave. */
  bodyIn(room: Room, plan: StagePlan, hasLinesBelow: boolean): Parts;
}

/** The heights that a stage asks for, in px. They don't depend on the height it has, so they cause no resize loop. */
export interface StageHeights {
  /** In a box of fixed size. A shorter box scrolls. */
  minimum: number;
  /** On the full page, which scrolls if its window is shorter. */
  natural: number;
  /** In an exported picture, and in an embed that chooses its own height. */
  preferred: number;
  /** The rows at the preferred height, and what the cards below then have more than they need. */
  rows: RowPlaces & { spare: number };
  /** The format at its natural height. */
  format: Room['format'];
}

/**
 * The lines of cards below a picture take one part in `divisor` of the height that comfortable rows leave. In em, each
 * grows by at most `max`, and in a story on the full page by at least `natural`.
 */
const CARD_GROWTH = { divisor: 1.5, max: 3.6, natural: 3 };
/** From this many rows on, they may exceed a laptop's window. */
const MANY_ROWS = 4;
/** What a phone's window leaves to the stage of a story. */
const PHONE_HEIGHT_PX = 455;
/** In em, so that a figure with its slider and caption stays within 400 px at the usual font size. */
const FIGURE_MAX_HEIGHT = { wide: 19, medium: 20.6, narrow: 20.6 };

/** Where the reader acts, it matters most that the rows are seen together with the controls below them. */
export const isHandsOn = ({ frame }: StagePlan): boolean =>
  modeOf(frame).isHandsOn || frame.lesson === 'challenge' || frame.picture === 'tape';

/** Whether a story's own caption has such a card. A narration changes too often to move the rows for it. */
function hasCard(plan: StagePlan, isMeant: (card: Card) => boolean): boolean {
  const { frame, cards } = plan;
  return frame.caption?.id !== undefined && !isHandsOn(plan) && profileOf(frame).fillsHeight && cards.some(isMeant);
}

/** What a caption says of the controller shows in the rows. */
const isAboutClient = (plan: StagePlan) =>
  hasCard(
    plan,
    ({ kind, nodes, isHighlighted }) =>
      kind !== 'controller' && (isHighlighted || nodes.some((node) => captionHighlights(plan.frame, node))),
  );

function mentionsCard(plan: StagePlan): boolean {
  const named = processesInCaption(plan.frame);
  return hasCard(
    plan,
    ({ kind, nodes, isVoter }) => kind === 'metrics' || (!isVoter && nodes.some((node) => named.includes(node))),
  );
}

/** All that follows from the stage's width and font size. */
function frameAt<Parts extends Body>(
  width: number,
  em: number,
  plan: StagePlan,
  picture: FramedPicture<Parts>,
  isShort = false,
) {
  const isWide = width >= Math.max(profileOf(plan.frame).minWideWidth, picture.minWideWidth?.(plan) ?? 0) * em;
  const otherwise = width >= MIN_WIDTH.medium * em ? 'medium' : 'narrow';
  const small = smallFontSize(em);
  const whole: Room = {
    format: isWide ? 'wide' : otherwise,
    em,
    small,
    lineHeight: LINE_HEIGHT * small,
    width,
    isShort,
  };
  const cards = isWide ? cardsBeside(whole, plan) : cardsBelow(whole, plan, picture);
  const room = { ...whole, width: width - cards.left - cards.right };
  const parts = picture.bodyIn(room, plan, cards.lineCount > 0);
  const top = cards.above + parts.heading + parts.street;
  const below = cards.lineCount > 0 ? parts.corridorBelow + cards.below : 0;
  const amongRows = parts.gaps + parts.street + parts.foot;
  /** The stage's height with rows of this height, and with cards beside them that need `beside`. */
  const heightWith = (row: number, beside = cards.beside.least) =>
    Math.ceil(top + Math.max(beside, parts.rowCount * row + amongRows) + below);
  return { room, cards, parts, top, below, withoutRows: top + amongRows + below, heightWith };
}

type FrameAtWidth = ReturnType<typeof frameAt>;

/**
 * Spare height goes to the rows until they are comfortable, then to the cards below, and then to the rows again. With
 * `cardsFirst`, it goes to the cards at once.
 */
function rowsIn(frame: FrameAtWidth, height: number, cardsFirst = false) {
  const { room, cards, parts, top, withoutRows } = frame;
  const { row, rowCount } = parts;
  const free = height - withoutRows;
  const spareBeyond = (rowHeight: number) => (free - rowCount * rowHeight) / Math.max(1, cards.lineCount);
  const first = cardsFirst ? Math.min(spareBeyond(row.least), CARD_GROWTH.natural * room.em) : 0;
  const forEachLine = Math.max(first, spareBeyond(row.comfortable) / CARD_GROWTH.divisor);
  const growth = clamp(forEachLine, 0, CARD_GROWTH.max * room.em);
  const spare = cards.lineCount * growth;
  return { top, height: Math.min((free - spare) / rowCount, row.most), count: rowCount, growth, spare };
}

/** The rows that an embed holds, with the growth that they leave to the cards below. Null if they don't fit. */
function heldRowsIn({ room, cards, parts, top, withoutRows }: FrameAtWidth, height: number, rows?: RowPlaces) {
  if (rows?.count !== parts.rowCount || rows.top < top || rows.height < parts.row.least) return null;
  const free = height - withoutRows - (rows.top - top) - rows.count * rows.height;
  const growth = clamp(free / Math.max(1, cards.lineCount), 0, CARD_GROWTH.max * room.em);
  // Heights are rounded to whole px.
  return free > -1 ? { ...rows, growth } : null;
}

export function frameHeights(
  { width, fontSize }: Pick<StageSize, 'width' | 'fontSize'>,
  plan: StagePlan,
  picture: FramedPicture,
): StageHeights {
  if (!profileOf(plan.frame).fillsHeight) {
    // A figure is as tall as its limit allows, but never so short that it would lose a line.
    const frame = frameAt(width, fontSize, plan, picture);
    const { room, parts, heightWith } = frame;
    const limit = Math.floor(FIGURE_MAX_HEIGHT[room.format] * fontSize);
    const height = clamp(limit, heightWith(parts.row.least), heightWith(parts.row.preferred));
    return { minimum: height, natural: height, preferred: height, rows: rowsIn(frame, height), format: room.format };
  }
  const inHeight = (height: number) =>
    frameAt(width, largestFontSize({ width, height, fontSize }, plan), plan, picture);
  const short = frameAt(width, MIN_FONT_SIZE, plan, picture, true);
  const minimum = short.heightWith(short.parts.row.least);
  const { room, cards, parts, below, heightWith } = inHeight(0);
  // The cards below only grow once the rows are comfortable, and not where both have to be seen together. A client
  // that the caption is about keeps its growth, and gets it from the rows (`cardsFirst`).
  const hasClientSubject = isAboutClient(plan);
  const isCompact = isHandsOn(plan) || (!hasClientSubject && mentionsCard(plan));
  const growth = isCompact ? 0 : cards.lineCount * CARD_GROWTH.natural * CARD_GROWTH.divisor * room.em;
  const row = growth > 0 ? parts.row.comfortable + growth / parts.rowCount : parts.row.natural;
  const large = inHeight(Number.POSITIVE_INFINITY);
  const preferred = Math.max(minimum, large.heightWith(large.parts.row.preferred));
  const natural = heightWith(row, cards.beside.natural);
  // Nobody scrolls to something of which nothing shows: the last broker, or a client below the rows that the caption
  // is about. The stage asks for no more than lets those end within the window, if it can be that short.
  const isWide = room.format === 'wide';
  const mayHideSubject = isWide ? parts.rowCount >= MANY_ROWS : !isHandsOn(plan);
  const inWindow = isWide ? heightWith(0, cards.beside.natural) : PHONE_HEIGHT_PX + (hasClientSubject ? 0 : below);
  return {
    minimum,
    natural: mayHideSubject ? clamp(inWindow, minimum, natural) : natural,
    preferred,
    rows: rowsIn(large, preferred),
    format: room.format,
  };
}

/** The frame in the largest font at which it fits. If it fits in none, it is short. */
function fittingFrame<Parts extends Body>(size: StageSize, plan: StagePlan, picture: FramedPicture<Parts>) {
  const { fillsHeight } = profileOf(plan.frame);
  for (let em = fillsHeight ? largestFontSize(size, plan) : size.fontSize; ; em -= 1) {
    const frame = frameAt(size.width, em, plan, picture);
    const { least, spare = 0 } = frame.parts.row;
    if (frame.heightWith(least + (em > size.fontSize ? spare : 0)) <= size.height) return frame;
    if (!fillsHeight || em <= MIN_FONT_SIZE) return frameAt(size.width, em, plan, picture, true);
  }
}

/** Places the picture's parts and the cards' areas. The picture then divides `body` into rows of `rowHeight`. */
export function frameLayout<Parts extends Body>(size: StageSize, plan: StagePlan, picture: FramedPicture<Parts>) {
  const frame = fittingFrame(size, plan, picture);
  const { room, cards, parts, heightWith } = frame;
  const { format } = room;
  const { row, rowCount } = parts;
  const height = Math.max(size.height, heightWith(row.least));
  const cardsFirst = height < heightWith(row.preferred) && isAboutClient(plan);
  const { top, height: rowHeight, growth } = heldRowsIn(frame, height, size.rows) ?? rowsIn(frame, height, cardsFirst);

  const across = { x: cards.left, width: room.width };
  const heading = { ...across, y: top - parts.street - parts.heading, height: parts.heading };
  const body = { ...across, y: top, height: rowCount * rowHeight + parts.gaps };
  const foot = { ...across, y: bottom(body) + parts.street, height: parts.foot };
  const cardAreas = cards.place(format === 'wide' ? top : bottom(foot) + parts.corridorBelow, height, growth);
  const { width, measure } = size;
  return { layout: { ...room, measure, width, height, heading, body, foot, cardAreas }, parts, rowHeight };
}
