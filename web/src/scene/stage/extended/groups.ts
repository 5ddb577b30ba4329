// Lays out consumer groups. Each is a card that contains its members: to the right of the brokers on a wide stage, and below them
// otherwise.

import type { Question } from '../../../engine/question';
import type { Board, GroupView } from '../../../engine/view';
import { lagQuestion } from '../../../model/question';
import { addMember } from '../../../model/recipes';
import { memberLines, groupText as text } from '../../../text/group_stage';
import type { Frame } from '../../frame';
import { bottom, type Rect, right } from '../../geometry';
import type { ClientScene } from '../clients';
import { type Shape, type StageLayout, smallText } from '../layout';
import { RECORD_LINE, readRecords, recordLines } from '../record_list';
import { isHighlighted, runHasSign } from '../subjects';

export interface GroupScene {
  group: GroupView;
  card: Rect;
  head: Rect;
  title: string;
  lag: string;
  question: Question | undefined;
  /** Lines that name its coordinator and any unusual state. */
  status: string[];
  warns: boolean;
  members: ClientScene[];
  /** The button that adds a member, and the story lines that it runs. */
  add: { rect: Rect; lines: string } | null;
}

/** Only the newest groups are shown. The Internals layer lists all. */
const MAX_GROUPS = 2;
/** Sizes in em of the small text. */
export const GROUP_WIDTH = 13.4;
const [HEAD_HEIGHT, MEMBER_HEIGHT, BUTTON_HEIGHT] = [6.2, 4.9, 3.7];
/** The most lines used for the records that a member has read. */
const READ_LINES = 2;
/** Heights in em of a group's heading and card when it is below the brokers. */
const [HEAD_BELOW, CARD_BELOW] = [3.2, 6.6];

export const groupsOnStage = ({ groups = [] }: Board): GroupView[] => groups.slice(-MAX_GROUPS);

/** The space that so many groups need: a column on a wide stage, and otherwise cards below the brokers. */
export function reserveForGroups(count: number, shape: Shape) {
  if (count === 0) return {};
  return shape === 'wide' ? { readers: GROUP_WIDTH } : { foot: count * (CARD_BELOW + 0.4) };
}

/** `height` is the height available to all cards on a wide stage. */
export function groupScenes(frame: Frame, layout: StageLayout, height: number): GroupScene[] {
  const { body, em, aside, width, shape } = layout;
  const groups = groupsOnStage(frame.board);
  const x = right(body) + aside + 0.8 * em;
  let y = shape === 'wide' ? body.y : bottom(body) + 0.4 * em;
  return groups.map((group) => {
    const scene =
      shape === 'wide'
        ? placeBeside(
            frame,
            group,
            { x, y, width: width - x, height: height / groups.length - 0.4 * em },
            smallText(em),
          )
        : placeBelow(frame, group, { x: 0, y, width, height: CARD_BELOW * em }, em);
    y = bottom(scene.card) + 0.4 * em;
    const generation = runHasSign(frame, 'generation') ? text.generation(group) : '';
    const hidden = group.members.length - scene.members.length;
    return {
      ...scene,
      group,
      title: text.name(group.name),
      lag: text.lag(group),
      question: frame.canAct ? lagQuestion(group) : undefined,
      status: [text.coordinator(group), text.state(group) || (hidden > 0 ? text.more(hidden) : generation)].filter(
        Boolean,
      ),
      warns: group.coordinator === null || text.state(group) !== '',
    };
  });
}

type Places = Pick<GroupScene, 'card' | 'head' | 'members' | 'add'>;

/** A tall card with its members one below the other, and a button to add one if there is space. */
function placeBeside(frame: Frame, group: GroupView, available: Rect, em: number): Places {
  const head = { ...available, height: HEAD_HEIGHT * em };
  const inner = (y: number, height: number) => ({
    x: available.x + 0.4 * em,
    y,
    width: available.width - 0.8 * em,
    height: height - 0.4 * em,
  });
  const free = available.height - head.height;
  const perMember = (free - BUTTON_HEIGHT * em) / group.members.length;
  const readLines = Math.max(0, Math.min(READ_LINES, Math.floor((perMember / em - MEMBER_HEIGHT) / RECORD_LINE)));
  const memberHeight = Math.max(
    3.6 * em,
    Math.min((MEMBER_HEIGHT + readLines * RECORD_LINE) * em, free / group.members.length),
  );
  const partitions = frame.board.partitions.map(({ name }) => name);
  const members = membersOf(frame, group, Math.floor(free / memberHeight + 0.01), (index) =>
    inner(bottom(head) + index * memberHeight, memberHeight),
  ).map((member) => {
    const consumer = frame.board.consumers.find(({ node }) => node === member.node);
    const read = consumer === undefined ? [] : readRecords(consumer, partitions);
    return { ...member, list: recordLines(read, member.rect.width - 0.6 * em, readLines, em) };
  });
  const end = bottom(head) + members.length * memberHeight;
  const lines = frame.canAct && end + BUTTON_HEIGHT * em <= bottom(available) ? addMember(frame, group) : null;
  return {
    card: { ...available, height: end - available.y + (lines === null ? 0 : BUTTON_HEIGHT * em) },
    head,
    members,
    add: lines === null ? null : { rect: inner(end, BUTTON_HEIGHT * em), lines },
  };
}

/** A flat card with its members side by side. */
function placeBelow(frame: Frame, group: GroupView, card: Rect, em: number): Places {
  const head = { ...card, height: HEAD_BELOW * em };
  const count = Math.min(group.members.length, Math.floor(card.width / (8 * em)));
  const memberWidth = (card.width - 0.3 * em) / count;
  const members = membersOf(frame, group, count, (index) => ({
    x: 0.3 * em + index * memberWidth,
    y: bottom(head),
    width: memberWidth - 0.3 * em,
    height: card.height - head.height - 0.3 * em,
  }));
  return { card, head, members, add: null };
}

/** The first `count` members as clients. `placeOf` gives the rectangle of each. */
function membersOf(frame: Frame, group: GroupView, count: number, placeOf: (index: number) => Rect): ClientScene[] {
  return group.members.slice(0, Math.max(0, count)).map((member, index) => {
    const { node } = member;
    const consumer = frame.board.consumers.find((one) => one.node === node);
    const lines = consumer === undefined ? [] : memberLines(consumer, member);
    const showsIsolation = consumer?.isolation === 'read_committed' && lines.length === 1;
    return {
      kind: 'consumer',
      node,
      name: node,
      lines: showsIsolation ? [...lines, consumer.isolation] : lines,
      rect: placeOf(index),
      highlighted: isHighlighted(frame, node),
      variant: consumer?.state === undefined ? 'member' : 'member down',
    };
  });
}
