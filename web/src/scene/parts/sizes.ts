// The sizes that all pictures share, and the font size that a stage gets. Constants are in em, which are multiples of
// that font size, unless they say otherwise.

import { sum } from '../geometry';
import { modeOf } from '../mode';
import type { Measure } from '../typesetting';
import type { StagePlan } from './plan';

/** The space for the stage and the user's font size in px, and how wide text is. */
export interface StageSize {
  width: number;
  height: number;
  fontSize: number;
  measure: Measure;
  /** The overview's unit of spacing, if the page sets one. */
  space?: number;
  /** Where an embed keeps its rows. The stage follows that if it has the room. */
  rows?: RowPlaces;
}

/** In px: where the first row begins, and how tall each is. */
export interface RowPlaces {
  top: number;
  height: number;
  count: number;
}

/** In px. */
export const MIN_FONT_SIZE = 14;
const MIN_BUTTON_PX = 44;
const BUTTON_HEIGHT = 2.5;
export const BUTTON_GAP = 0.4;
export const buttonHeight = (em: number): number => Math.max(MIN_BUTTON_PX, BUTTON_HEIGHT * em);

const SMALL_FONT = 0.875;
export const smallFontSize = (em: number) => Math.max(MIN_FONT_SIZE, SMALL_FONT * em);

/** The least width of each format. A frame's profile has the wide format's. */
export const MIN_WIDTH = { medium: 36, narrow: 20 };
/** The height of a record in flight, and the width of the corridor that it travels in. */
export const CHIP_HEIGHT = 1.55;
export const CORRIDOR = 2.1;
export const CARD_GAP = 0.6;
/** How far a tally at the foot of a wide stage may reach below the rows. */
export const TALLY_REACH = 3.5;
/** Where such a tally ends, below the last row. */
export const TALLY_DEPTH = 2.5;
export const HEADING_LINE = 1.55;
export const DIVIDER_HEIGHT = 2.2;

/** Text is larger than the user's font size only on a stage that exceeds this size. Three logs need more width. */
const USUAL_STAGE = { width: 79, ofThreeLogs: 84, height: 30 };
/** A stage with more records, replicas or cards than this is crowded. Beyond `fontPx`, its text grows more slowly. */
const MUCH = { records: 8, replicas: 9, cards: 4, fontPx: 16, growth: 0.3 };

/** Whether a large stage has better use for its room than large type. A long log of free play becomes a tape. */
function hasMuchToShow({ frame, partitions, brokers, cards }: StagePlan): boolean {
  const hasLongLog = modeOf(frame).isSizedForRun && frame.timeline.extents?.some(({ length }) => length > MUCH.records);
  const cardCount = sum(cards.map(({ members = [] }) => 1 + members.length));
  return (
    frame.picture === 'cluster' ||
    !!hasLongLog ||
    partitions.length * brokers.length > MUCH.replicas ||
    cardCount > MUCH.cards
  );
}

/** In px: the user's font size, or a larger one on a large stage. */
export function largestFontSize({ width, height, fontSize }: Omit<StageSize, 'measure'>, plan: StagePlan): number {
  const hasThreeLogs = !modeOf(plan.frame).isSizedForRun && plan.partitions.length === 3;
  const magnified = Math.min(width / USUAL_STAGE[hasThreeLogs ? 'ofThreeLogs' : 'width'], height / USUAL_STAGE.height);
  const excess = hasMuchToShow(plan) ? Math.max(0, magnified - MUCH.fontPx) : 0;
  const largest = Math.max(fontSize, magnified - (1 - MUCH.growth) * excess);
  return Math.max(MIN_FONT_SIZE, Math.floor(Math.min(largest, width / MIN_WIDTH.narrow)));
}
