// A group's members are cards within the group's card. Each has arrows from the brokers it reads.

import type { Words } from '../../text/words';
import { LINE_HEIGHT } from '../../tokens/looks';
import { inflate, middle, type Rect, right, sum } from '../geometry';
import { CORNER_RADIUS, routeVia } from '../route';
import type { Path, Shape } from '../shape';
import { arrowPaths } from './arrows';
import { flow, moreNote, type Note } from './notes';
import type { Member, PlacedStage, StageLayout } from './plan';

export type PlacedMember = Member & { rect: Rect };

/** In em. */
const PADDING = { x: 0.45, y: 0.2 };
const GAP = 0.3;
const MAX_HEIGHT = 30;
/** Below the rows, the arrows reach this far beyond the stage's edge, and turn more tightly. */
const BELOW = { overhang: 0.2, radius: 0.25 };
/** As shares of a row's height: the stretch of its edge from which arrows leave. */
const ON_ROW = { top: 0.2, height: 0.6 };
const FLOW = { chipSize: 1.4, isDense: true };

/** With its name and state only, and with the records that it has read. Each includes the gap above it. */
export function memberHeights(words: Words, { notes, read }: Member, width: number, layout: StageLayout) {
  const { em } = layout;
  const box = { x: 0, y: 0, width: width - 2 * PADDING.x * em, height: MAX_HEIGHT * em };
  const heightOf = (all: Note[]) => flow(all, box, layout, FLOW).height + (2 * PADDING.y + GAP) * em;
  const counter = read.length > 0 ? [moreNote(words, 99)] : [];
  const wanted = heightOf([...notes, ...read]);
  return { min: Math.min(wanted, heightOf([...notes, ...counter])), wanted };
}

/** As many as fit into `area`. Those that the caption names or that are unwell are the last to be left out. */
export function placeMembers(
  words: Words,
  members: readonly Member[],
  area: Rect,
  layout: StageLayout,
): PlacedMember[] {
  const all = members.map((member) => ({ member, ...memberHeights(words, member, area.width, layout) }));
  const rank = ({ member }: (typeof all)[number]) => 2 * Number(member.isLit) + Number(member.isUnwell);
  const fitsAll = sum(all.map(({ min }) => min)) <= area.height + 0.5;
  let free = area.height + 0.5 - (fitsAll ? 0 : LINE_HEIGHT * layout.small);
  const heights = new Map<Member, number>();
  const byRank = all.toSorted((a, b) => rank(b) - rank(a));
  for (const size of ['min', 'wanted'] as const)
    for (const { member, ...sizes } of byRank) {
      const growth = sizes[size] - (heights.get(member) ?? 0);
      if (growth > free || (size === 'wanted' && !heights.has(member))) continue;
      heights.set(member, sizes[size]);
      free -= growth;
    }
  let { y } = area;
  return members.flatMap((member) => {
    const height = heights.get(member);
    if (height === undefined) return [];
    y += height;
    return { ...member, rect: { ...area, y: y - height + GAP * layout.em, height: height - GAP * layout.em } };
  });
}

export function memberShape(words: Words, member: PlacedMember, layout: StageLayout): Shape {
  const { node, rect, notes, read, isLit, isUnwell } = member;
  const inner = inflate(rect, -PADDING.x * layout.em, -PADDING.y * layout.em);
  const { shapes } = flow([...notes, ...read], inner, layout, { ...FLOW, countsIn: words });
  const usualLook = isLit ? 'litCard' : 'card';
  const card: Shape = { part: 'card', rect, look: isUnwell ? 'downCard' : usualLook, corners: 'chip' };
  const attributes = { 'data-kind': 'consumer', 'data-client': node };
  return { part: 'member-card', key: node, rect, children: [card, ...shapes], attributes };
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
        const look = plan.brokers[rowIndex]?.state === 'down' ? 'faultyWire' : 'wire';
        return arrowPaths(routeVia(atRow, x, atMember, (isBeside ? CORNER_RADIUS : BELOW.radius) * em), look, em);
      });
    });
  });
}
