// Lays out consumer groups. Each is a card with a heading and its members: to the right of the brokers on a wide stage,
// and below them otherwise. `em` is the font size in px, and `body` the area of the brokers' rows.

import type { Board, GroupView, Question } from '../../../engine/view';
import { groupLagLabel, groupStateLabel, memberLines } from '../../../text/group_stage';
import { groupWords as text } from '../../../text/labels/group';
import type { Frame } from '../../frame';
import { bottom, clamp, type Rect, right } from '../../geometry';
import type { ClientScene } from '../clients';
import { type Shape, type StageLayout, smallFontSize } from '../layout';
import { arrangeRecords, RECORD_LINE_HEIGHT, readRecords } from '../record_list';
import { isAnyCaptionAbout, isHighlighted } from '../subjects';

export interface GroupScene {
  group: GroupView;
  card: Rect;
  head: Rect;
  title: string;
  lag: string;
  /** What the "Why?" button beside the lag asks. */
  question: Question | undefined;
  /** Lines that name its coordinator and any unusual state. */
  status: string[];
  isWarning: boolean;
  members: ClientScene[];
  /** The button that adds a member, and the story lines that it runs. */
  addButton: { rect: Rect; lines: string } | null;
}

type CardLayout = Pick<GroupScene, 'card' | 'head' | 'members' | 'addButton'>;

/** Only the newest groups are shown. The Internals layer lists all. */
const MAX_GROUPS = 2;
const MAX_RECORD_LINES = 2;
/** The width of a card beside the brokers, and the heights of its parts, in em of the small text. */
export const GROUP_WIDTH = 13.4;
const HEIGHT_BESIDE = { head: 6.2, member: 4.9, minMember: 3.6, button: 3.7 };
/**
 * For a card below the brokers, in em: the heights of its heading and of the whole card, and the spacing of its
 * members.
 */
const SIZE_BELOW = { head: 3.2, card: 6.6, minMemberWidth: 8, padding: 0.3 };
const GAP = 0.4;

export const groupsOnStage = ({ groups = [] }: Board): GroupView[] => groups.slice(-MAX_GROUPS);

/** The height in em that so many groups need below the brokers. */
export const heightOfGroups = (count: number, shape: Shape) => (shape === 'wide' ? 0 : count * (SIZE_BELOW.card + GAP));

/** `height` is the height available to all cards on a wide stage. */
export function groupScenes(frame: Frame, { body, em, quorumWidth, width, shape }: StageLayout, height: number) {
  const groups = groupsOnStage(frame.board);
  const x = right(body) + quorumWidth + 2 * GAP * em;
  let y = shape === 'wide' ? body.y : bottom(body) + GAP * em;
  return groups.map((group): GroupScene => {
    const column = { x, y, width: width - x, height: height / groups.length - GAP * em };
    const places =
      shape === 'wide'
        ? placeBeside(frame, group, column, smallFontSize(em))
        : placeBelow(frame, group, { x: 0, y, width, height: SIZE_BELOW.card * em }, em);
    y = bottom(places.card) + GAP * em;
    const hiddenMemberCount = group.members.length - places.members.length;
    const epoch = isAnyCaptionAbout(frame, 'generation') ? text.epochLabel(group) : '';
    const detail =
      groupStateLabel(group) || (hiddenMemberCount > 0 ? text.moreMembers({ count: hiddenMemberCount }) : epoch);
    return {
      ...places,
      group,
      title: text.name({ name: group.name }),
      lag: groupLagLabel(group),
      question: frame.canAct ? lagQuestion(group) : undefined,
      status: [text.coordinator(group), detail].filter(Boolean),
      isWarning: group.coordinator === null || groupStateLabel(group) !== '',
    };
  });
}

/** A tall card with its members one below the other, and a button to add one if there is space. */
function placeBeside(frame: Frame, group: GroupView, column: Rect, fontSize: number): CardLayout {
  const gap = GAP * fontSize;
  const buttonHeight = HEIGHT_BESIDE.button * fontSize;
  const head = { ...column, height: HEIGHT_BESIDE.head * fontSize };
  const inner = { x: column.x + gap, width: column.width - 2 * gap };
  const slot = (y: number, height: number) => ({ ...inner, y, height: height - gap });
  const freeHeight = column.height - head.height;
  const spareEms = (freeHeight - buttonHeight) / group.members.length / fontSize - HEIGHT_BESIDE.member;
  const maxLines = clamp(Math.floor(spareEms / RECORD_LINE_HEIGHT), 0, MAX_RECORD_LINES);
  const wantedHeight = (HEIGHT_BESIDE.member + maxLines * RECORD_LINE_HEIGHT) * fontSize;
  const memberHeight = clamp(wantedHeight, HEIGHT_BESIDE.minMember * fontSize, freeHeight / group.members.length);
  const count = Math.floor(freeHeight / memberHeight + 0.01);
  const partitions = frame.board.partitions.map(({ name }) => name);
  const members = membersOf(frame, group, count).map(({ consumer, ...member }, index) => {
    const rect = slot(bottom(head) + index * memberHeight, memberHeight);
    const space = { width: rect.width - 0.6 * fontSize, maxLines, fontSize };
    return { ...member, rect, recordLines: consumer ? arrangeRecords(readRecords(consumer, partitions), space) : [] };
  });
  const membersBottom = bottom(head) + members.length * memberHeight;
  const lines = frame.canAct && membersBottom + buttonHeight <= bottom(column) ? group.addMember : null;
  const addButton = lines === null ? null : { rect: slot(membersBottom, buttonHeight), lines };
  const card = { ...column, height: membersBottom - column.y + (addButton ? buttonHeight : 0) };
  return { card, head, members, addButton };
}

/** A wide card with its members side by side. */
function placeBelow(frame: Frame, group: GroupView, card: Rect, em: number): CardLayout {
  const head = { ...card, height: SIZE_BELOW.head * em };
  const padding = SIZE_BELOW.padding * em;
  const fittingMembers = membersOf(frame, group, Math.floor(card.width / (SIZE_BELOW.minMemberWidth * em)));
  const step = (card.width - padding) / fittingMembers.length;
  const slot = { y: bottom(head), width: step - padding, height: card.height - head.height - padding };
  const members = fittingMembers.map((member, index) => ({ ...member, rect: { ...slot, x: padding + index * step } }));
  return { card, head, members, addButton: null };
}

/** The first `count` members as clients that still need a place, each with its consumer. */
function membersOf(frame: Frame, group: GroupView, count: number) {
  return group.members.slice(0, Math.max(0, count)).map((member) => {
    const { node } = member;
    const consumer = frame.board.consumers.find((candidate) => candidate.node === node);
    const lines = consumer === undefined ? [] : memberLines(consumer, member);
    if (consumer?.isolation === 'read_committed' && lines.length === 1) lines.push(consumer.isolation);
    // A consumer has a `state` only while it is not running.
    const variant = consumer?.state === undefined ? 'member' : 'member down';
    const client = { kind: 'consumer', node, name: node, lines, variant } as const;
    return { ...client, isHighlighted: isHighlighted(frame, node), consumer };
  });
}

/**
 * Asks why a group lags, preferably on a partition that does. For a group without offsets it asks about the rebalance.
 */
function lagQuestion({ name: group, offsets }: GroupView): Question {
  const partition = (offsets.find(({ lag }) => lag !== 0) ?? offsets[0])?.partition;
  return partition === undefined ? { kind: 'rebalance', group } : { kind: 'lag', group, partition };
}
