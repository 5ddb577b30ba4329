// A group's members are cards within the group's card. Each has arrows from the brokers it reads.

import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { inflate, middle, type Rect, right, sum } from '../geometry';
import { allot, byImportance, IMPORTANCE } from '../importance';
import { CORNER_RADIUS, routeVia } from '../route';
import type { Path, Shape } from '../shape';
import { shorten } from '../typesetting';
import { arrowPaths, clientWireTo } from './arrow_paths';
import { backdropOf } from './card_edges';
import { DENSE_FLOW, flow, moreNote, type Note, notesOf, PRIORITY } from './notes';
import type { Card, Member, PlacedMember, PlacedStage, StageLayout } from './plan';

/** In em. */
const PADDING = { x: 0.45, y: 0.2 };
const GAP = 0.3;
const MAX_HEIGHT = 30;
/** Below the rows, the arrows reach this far beyond the stage's edge, and turn more tightly. */
const BELOW = { overhang: 0.2, radius: 0.25 };
/** As shares of a row's height: the stretch of its edge from which arrows leave. */
const ON_ROW = { top: 0.2, height: 0.6 };

/** A group's card first gets room for this many members, or for all the important ones. Only then do cards grow. */
const MIN_MEMBERS = 3;

/**
 * Returns three heights of a member's card: with only its brief notes, with its whole state, and also with the records
 * that it has read. Each includes the gap above the card.
 */
function heightsOf(words: Words, { brief, notes, read }: Member, width: number, layout: StageLayout) {
  const { em } = layout;
  const box = { x: 0, y: 0, width: width - 2 * PADDING.x * em, height: MAX_HEIGHT * em };
  const heightOf = (all: Note[]) => flow(all, box, layout, DENSE_FLOW).height + (2 * PADDING.y + GAP) * em;
  const counter = read.length > 0 ? [moreNote(words, 99)] : [];
  const wanted = heightOf([...notes, ...read]);
  const usual = Math.min(wanted, heightOf([...notes, ...counter]));
  return [Math.min(usual, heightOf(brief)), usual, wanted] as const;
}

/** The count of hidden members is as tall as one brief member, so it never replaces just one. */
const countHeight = ({ lineHeight, em }: StageLayout) => lineHeight + (2 * PADDING.y + GAP) * em;

/**
 * The heights of a group's members together. `min` holds the members that are always shown, `all` holds every member
 * with its state, and `wanted` also holds the records that they have read.
 */
export function membersHeights(words: Words, members: readonly Member[], width: number, layout: StageLayout) {
  const ranked = byImportance(members, ({ importance }) => importance);
  const heights = ranked.map((member) => heightsOf(words, member, width, layout));
  const important = ranked.filter(({ importance }) => importance > IMPORTANCE.rest).length;
  const kept = heights.slice(0, Math.max(important, MIN_MEMBERS));
  const count = kept.length < heights.length ? countHeight(layout) : 0;
  return {
    min: sum(kept.map(([brief, usual], index) => (index < important ? usual : brief))) + count,
    all: sum(heights.map(([, usual]) => usual)),
    wanted: sum(heights.map(([, , wanted]) => wanted)),
  };
}

/** Places as many members as fit into `area`. The least important are left out. */
export function placeMembers(words: Words, members: Member[], area: Rect, layout: StageLayout): PlacedMember[] {
  const all = members.map((member) => ({ ...member, heights: heightsOf(words, member, area.width, layout) }));
  const steps = allot(all, ({ heights }) => heights, area.height + 0.5, countHeight(layout));
  let { y } = area;
  return all.flatMap((item) => {
    const { heights, ...member } = item;
    const height = heights[steps.get(item) ?? -1];
    if (height === undefined) return [];
    y += height;
    const rect = { ...area, y: y - height + GAP * layout.em, height: height - GAP * layout.em };
    return { ...member, ...(height < heights[1] && { notes: member.brief, read: [] }), rect };
  });
}

/** A group that names a member gets this share of a line of cards, where other cards get 1. */
const SHARE_WITH_MEMBER = 1.4;
/** In characters. On a narrow card a member's name is shortened, and its state becomes a sign. */
const NAME_LENGTHS = [12, 6];

/**
 * Returns the form of a card that has no room for buttons or for members' cards. A group then names only its most
 * important members, and says how many it has.
 */
export function withoutMembers(words: Words, { members, buttons: _, ...card }: Card): Card {
  if (members === undefined) return card;
  const top = Math.max(IMPORTANCE.trouble, ...members.map(({ importance }) => importance));
  const orShorter = (note: Note): Note => {
    const [text = ''] = note.wordings;
    const shorter = note.isAttached ? ['!'] : NAME_LENGTHS.map((most) => shorten(text, (it) => it.length <= most));
    return { ...note, wordings: [...note.wordings, ...shorter] };
  };
  const named = members.flatMap(({ importance, brief }) => (importance === top ? brief.map(orShorter) : []));
  const count = notesOf([stageLabels(words).memberCount({ count: members.length })], { priority: PRIORITY.important });
  const harmed = members.flatMap(({ read }) => read.filter(({ look }) => look === 'loss' || look === 'fault'));
  const widthShare = named.length > 0 ? SHARE_WITH_MEMBER : undefined;
  return { ...card, widthShare, notes: [...named, ...card.notes, ...count, ...harmed] };
}

export function memberShape(words: Words, member: PlacedMember, layout: StageLayout): Shape {
  const { node, rect, notes, read, isHighlighted, isUnwell } = member;
  const inner = inflate(rect, -PADDING.x * layout.em, -PADDING.y * layout.em);
  const { shapes } = flow([...notes, ...read], inner, layout, { ...DENSE_FLOW, countsIn: words });
  const children = [...backdropOf(rect, isUnwell, isHighlighted), ...shapes];
  const attributes = { 'data-kind': 'consumer', 'data-client': node };
  return { part: 'member-card', key: node, rect, children, attributes };
}

/** Each member has a line of its own beside the rows, so that arrows from one broker can be told apart. */
export function memberPaths({ plan, layout, cards }: PlacedStage): Path[] {
  const { em, rows, body, format, width } = layout;
  return cards.flatMap(({ rect: card, members }) => {
    const readers = members.filter(({ sources }) => sources.length > 0);
    const isBeside = format === 'wide';
    const isLeft = isBeside && card.x < body.x;
    const [from, to] = isLeft ? [body.x, right(card)] : [right(body), isBeside ? card.x : width + BELOW.overhang * em];
    return readers.flatMap(({ rect, sources }, index) => {
      const share = (index + 1) / (readers.length + 1);
      const atMember = { x: isBeside && !isLeft ? rect.x - 2 : right(rect) + 2, y: middle(rect).y };
      return sources.flatMap((source) => {
        const rowIndex = plan.brokers.findIndex(({ id }) => id === source);
        const row = rows[rowIndex];
        if (row === undefined) return [];
        const atRow = { x: from, y: row.y + (ON_ROW.top + ON_ROW.height * share) * row.height };
        // Arrows that run down to a card beside the rows cross least if the upper member's is the outer one.
        const x = from + (to - from) * (isBeside && atRow.y < atMember.y ? 1 - share : share);
        const look = clientWireTo(plan.brokers[rowIndex]);
        return arrowPaths(routeVia(atRow, x, atMember, (isBeside ? CORNER_RADIUS : BELOW.radius) * em), look, em);
      });
    });
  });
}
