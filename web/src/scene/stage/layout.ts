// Where the parts of the stage stand. Everything is computed from the size of the stage, so drawing measures nothing and is
// not disturbed by a host page that scales it. Sizes are in em of the stage's text unless they say px.

import { MOST_PARTITIONS } from '../../model/picture';
import type { Rect } from '../geometry';

/** The place that the stage has, in px. */
export interface Room {
  width: number;
  height: number;
  /** The reader's size of text. */
  text: number;
}

/** What has to fit. */
export interface Cast {
  brokers: number;
  partitions: number;
  hasConsumers: boolean;
  /** Brokers have buttons. */
  canAct: boolean;
  /** Free play: the send button needs a place at every width. */
  live: boolean;
  /** The layer of internals has a band below each log. */
  hasBands: boolean;
  /** Lines of marks below a leader's log. */
  markLines?: number;
  /** Room for a quorum and for groups, on a stage so many em wide. */
  reserve?(shape: Shape, width: number): Partial<Reserved>;
}

interface Reserved {
  /** Above the headings, below the brokers, and right of them. */
  head: number;
  foot: number;
  aside: number;
  /** The width of the consumers' column, in em of the small text. */
  readers: number;
  /** The least height of all rows together. */
  body: number;
}

/** Wide: clients stand beside the brokers. Medium: below them. Narrow: a broker's name and button get little room, too. */
export type Shape = 'wide' | 'medium' | 'narrow';

export interface RowPlace {
  card: Rect;
  name: Rect;
  /** One for each partition on the stage. */
  panels: Rect[];
  /** Slim columns for the partitions that have no room for a log. */
  folded: Rect[];
}

export interface StageLayout {
  shape: Shape;
  /** px. */
  em: number;
  width: number;
  height: number;
  /** Rows are so low that a broker's button stands beside its name. */
  flat: boolean;
  /** In free play: the topic's controls, if there is room for them. */
  topicBar: Rect | null;
  headings: Rect[];
  rows: RowPlace[];
  /** Around all rows. */
  body: Rect;
  /** px reserved between the rows and the consumers. */
  aside: number;
  markLines: number;
}

/** px. */
export const LEAST_TEXT = 14;

/** The width at which text has the reader's size; on a wider stage it grows. */
const USUAL_WIDTH = 76;
const LEAST_WIDTH = 21;
const LEAST_PANEL = 17.5;
/** Three partitions may be narrower, if that shows them all. */
const LEAST_OF_THREE = 15;
/** A folded column, and what a log keeps at least beside such columns. */
const [FOLDED, LEAST_BESIDE_FOLDED] = [2.4, 13.5];
const BAND = 2.6;
export const HEADING = 2.1;
const TOPIC_BAR = 3.2;
const FREE_PLAY_BROKERS = 3;
export const CLIENTS_HEIGHT = 3.2;

const shapeOf = (ems: number): Shape => (ems >= 57 ? 'wide' : ems >= 36 ? 'medium' : 'narrow');

function reservedOf(cast: Cast, width: number): Reserved {
  const readers = cast.hasConsumers ? 9.2 : 0;
  return { head: 0, foot: 0, aside: 0, body: 0, readers, ...cast.reserve?.(shapeOf(width), width) };
}

function footOf(shape: Shape, { live, canAct }: Cast): number {
  if (shape === 'wide') return 0;
  if (!live || !canAct) return CLIENTS_HEIGHT + 1.9;
  return CLIENTS_HEIGHT + (shape === 'narrow' ? 6.9 : 3.4);
}

/** A name without a button takes less room above a narrow log than beside it. */
const nameLineOf = (shape: Shape, { canAct }: Cast): number => (shape === 'narrow' && !canAct ? 1.8 : 0);

function nameWidthOf(shape: Shape, { canAct }: Cast, flat: boolean): number {
  if (shape === 'narrow') return canAct ? 6.3 : 0;
  if (!canAct) return 9;
  return flat ? 15.5 : 10.2;
}

/** px, with `row` em for the log of each broker. */
function heightFor(width: number, em: number, cast: Cast, row: number): number {
  const shape = shapeOf(width / em);
  // On a narrow stage a button stands below the broker's name.
  const each = Math.max(row + nameLineOf(shape, cast), shape === 'narrow' ? 5.6 : 0) + (cast.hasBands ? BAND : 0);
  const { head, body, foot } = reservedOf(cast, width / em);
  return (head + HEADING + Math.max(body, cast.brokers * each) + foot + footOf(shape, cast)) * em;
}

const LEAST_ROW = 4.5;

const topicBarOf = ({ live, canAct }: Cast): number => (live && canAct ? TOPIC_BAR : 0);

/** The heights (px) that the stage needs and that it likes. They depend on the width alone, so they cannot feed back. */
export function heightsFor({ width, text }: Room, cast: Cast): { least: number; liked: number } {
  const em = Math.max(LEAST_TEXT, Math.min(Math.max(text, width / USUAL_WIDTH), width / LEAST_WIDTH));
  // A low stage does without the topic's controls. But if they may have added a broker, they stay, to take it back.
  const bar = cast.brokers > FREE_PLAY_BROKERS ? topicBarOf(cast) : 0;
  return {
    least: Math.ceil(heightFor(width, LEAST_TEXT, cast, LEAST_ROW) + bar * LEAST_TEXT),
    liked: Math.ceil(
      heightFor(width, em, cast, cast.brokers > 4 ? 5.5 : cast.markLines ? 11 : 8.4) + topicBarOf(cast) * em,
    ),
  };
}

/** As large as the reader wants or the room invites, but never so large that a log leaves the room. */
function emFor({ width, height, text }: Room, cast: Cast): number {
  let em = Math.floor(Math.min(Math.max(text, Math.min(width / USUAL_WIDTH, height / 32)), width / LEAST_WIDTH));
  while (em > LEAST_TEXT && heightFor(width, em, cast, LEAST_ROW + 1.5) + topicBarOf(cast) * em > height) em -= 1;
  return Math.max(LEAST_TEXT, em);
}

export function stageLayout(room: Room, cast: Cast): StageLayout {
  const { width } = room;
  const height = Math.max(room.height, heightsFor(room, cast).least);
  const em = emFor(room, cast);
  const shape = shapeOf(width / em);
  const left = shape === 'wide' ? 14 * smallText(em) : 0;
  const { foot, aside, readers, ...reserved } = reservedOf(cast, width / em);
  const bar = heightFor(width, em, cast, LEAST_ROW) + topicBarOf(cast) * em <= height ? topicBarOf(cast) : 0;
  const head = reserved.head + bar;
  const right = shape === 'wide' ? aside * em + readers * smallText(em) : 0;
  const body = {
    x: left,
    y: (head + HEADING) * em,
    width: width - left - right,
    height: height - (head + HEADING + foot + footOf(shape, cast)) * em,
  };

  const share = body.height / Math.max(1, cast.brokers);
  const flat = shape !== 'narrow' && share < 6.4 * em;
  const isTight = flat || shape === 'narrow';
  const gap = (isTight ? 0.4 : 0.8) * em;
  const inset = (isTight ? 0.2 : 0.4) * em;
  const rowHeight = Math.min(share - gap + gap / Math.max(1, cast.brokers), 17 * em);
  const nameWidth = Math.max(inset, nameWidthOf(shape, cast, flat) * em);
  const nameHeight = Math.max(inset, nameLineOf(shape, cast) * em);

  const free = (body.width - nameWidth) / em;
  const fitting = free >= 3 * LEAST_OF_THREE ? 3 : Math.floor(free / LEAST_PANEL);
  const count = Math.max(1, Math.min(cast.partitions, MOST_PARTITIONS, fitting));
  const folded = Math.max(
    0,
    Math.min(cast.partitions - count, Math.floor((free - count * LEAST_BESIDE_FOLDED) / FOLDED)),
  );
  const logs = (free - folded * FOLDED) * em;
  const headings = Array.from({ length: count }, (_, column) => ({
    x: left + nameWidth + (column * logs) / count,
    y: head * em,
    width: logs / count - inset,
    height: HEADING * em,
  }));
  const rows = Array.from({ length: cast.brokers }, (_, index): RowPlace => {
    const card = { ...body, y: body.y + index * (rowHeight + gap), height: rowHeight };
    const level = { y: card.y + nameHeight, height: rowHeight - nameHeight - (cast.hasBands ? BAND * em : inset) };
    return {
      card,
      name: nameWidth === inset ? { ...card, height: nameHeight } : { ...card, width: nameWidth },
      panels: headings.map((heading) => ({ ...heading, ...level })),
      folded: Array.from({ length: folded }, (_, column) => ({
        x: left + nameWidth + logs + column * FOLDED * em,
        width: FOLDED * em - inset,
        ...level,
      })),
    };
  });
  const barLeft = shape === 'narrow' ? 0 : left + Math.min(nameWidth, 10.2 * em);
  return {
    shape,
    em,
    width,
    height,
    flat,
    topicBar:
      bar === 0
        ? null
        : {
            x: barLeft,
            y: reserved.head * em,
            width: width - barLeft,
            height: (bar - (shape === 'narrow' ? 0 : 0.5)) * em,
          },
    headings: shape === 'narrow' ? [{ x: 0, y: head * em, width, height: HEADING * em }] : headings,
    aside: aside * em,
    markLines: cast.markLines ?? 0,
    rows,
    body,
  };
}

/** px of the stage's smaller text. */
export const smallText = (em: number): number => Math.max(LEAST_TEXT, 0.88 * em);
