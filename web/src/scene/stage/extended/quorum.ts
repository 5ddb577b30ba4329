// Lays out the controllers as cards, each with its copy of the metadata log. They are placed beside the brokers if they fit, and
// above them otherwise. In a run that is not about them, they shrink to one line of names.

import type { Board, ControllerView, QuorumMemberView, QuorumView } from '../../../engine/view';
import { boardText } from '../../../text/board';
import { nodeName } from '../../../text/quantity';
import { roleWords, quorumText as text } from '../../../text/quorum_stage';
import { epochTones } from '../../../tokens/tokens';
import type { Frame } from '../../frame';
import { bottom, type Rect, right } from '../../geometry';
import { linkState } from '../../message';
import { type RecordState, recordState } from '../../replica';
import { HEADING, type Shape, type StageLayout, smallText } from '../layout';
import { type RowScene, verbFor } from '../scene';
import { isHighlighted, runHasSign } from '../subjects';

export interface BatchScene {
  index: number;
  rect: Rect;
  words: string[];
  tone: number;
  state: RecordState;
  doomed: boolean;
  description: string;
}

export interface VoterScene {
  controller: ControllerView;
  member: QuorumMemberView;
  card: Rect;
  /** The area of its name, role and button. */
  head: Rect;
  name: string;
  role: string;
  /** It is active, and reaches a majority. */
  isWorking: boolean;
  warns: boolean;
  tone: number;
  highlighted: boolean;
  verb: RowScene['verb'];
  batches: BatchScene[];
  /** The last batch below its high watermark; the watermark's flag is drawn after it. */
  flagAfter: Rect | null;
  note: { words: string; warns: boolean; rect: Rect } | null;
  description: string;
}

export interface QuorumScene {
  /** `quiet` is the single line of names; `within` puts each controller into the card of its combined broker. */
  place: 'quiet' | 'above' | 'beside' | 'within';
  heading: { rect: Rect; title: string; facts: string; warns: boolean };
  voters: VoterScene[];
  /** The x at which messages between controllers travel. */
  lane: number;
}

/** Sizes in em. Messages travel in the lane right of the cards; `CARD_ABOVE` is a card's height above the brokers. */
const [MIN_WIDTH, MAX_WIDTH] = [22, 34];
const LANE_WIDTH = 1.9;
const CARD_ABOVE = 3.2;
const MIN_CARD_HEIGHT = 6.2;
const CELL_WIDTH = 5.2;
const MAX_CELLS = 5;

/** Whether the run is about the controllers. This seldom changes while a story plays, so the picture keeps its layout. */
export function isAboutQuorum(frame: Frame): boolean {
  const { board, timeline, selected, live, idleMessages } = frame;
  return (
    live ||
    idleMessages ||
    board.partitionCount === 0 ||
    selected?.kind === 'controller' ||
    board.quorum?.state !== 'active' ||
    board.controllers.some(({ state }) => state !== 'running') ||
    runHasSign(frame, 'quorum') ||
    runHasSign(frame, 'controller') ||
    timeline.acts.some(({ processes }) => board.controllers.some(({ node }) => processes.includes(node)))
  );
}

/** The space to reserve for the controllers. `spare` is the width in em that the brokers do not need. */
export function reserveForQuorum(count: number, showsLogs: boolean, shape: Shape, spare: number) {
  if (!showsLogs) return { head: HEADING + 0.3 };
  if (shape !== 'wide' || spare < MIN_WIDTH) return { head: HEADING + count * CARD_ABOVE };
  return { aside: Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, spare - 4.5)), body: count * MIN_CARD_HEIGHT };
}

/** Chooses where the controllers go, and lays out their heading and cards. `rows` are the brokers' rows. */
export function quorumScene(
  frame: Frame,
  quorum: QuorumView,
  layout: StageLayout,
  rows: readonly RowScene[],
): QuorumScene {
  const { body, em, aside, shape } = layout;
  const brokerCards = quorum.members.map(({ broker }) => rows.find((row) => row.broker.id === broker)?.card);
  const sharesRows = brokerCards.every((card) => card !== undefined && card.height >= MIN_CARD_HEIGHT * em);
  const place = !isAboutQuorum(frame) ? 'quiet' : aside === 0 ? 'above' : sharesRows ? 'within' : 'beside';
  const x = aside === 0 ? body.x : right(body) + (place === 'within' ? 0 : 1.4 * em);
  const end = right(body) + aside;
  const area = { x, y: 0, width: end - x - (shape === 'narrow' ? 0.7 : 1) * LANE_WIDTH * em, height: HEADING * em };
  const count = quorum.members.length;
  const cardOf = (row: number): Rect => {
    const host = brokerCards[row];
    if (place === 'within' && host !== undefined)
      return { x, y: host.y + 0.4 * em, width: area.width - 0.4 * em, height: host.height - 0.8 * em };
    if (place === 'above') return { ...area, y: (HEADING + row * CARD_ABOVE) * em, height: (CARD_ABOVE - 0.25) * em };
    if (place === 'quiet') {
      const each = Math.min(6.5 * em, (body.width - 7 * em) / count);
      return { ...area, x: x + 7 * em + row * each, width: each - 0.3 * em };
    }
    const gap = (count > 3 ? 0.3 : 0.8) * em;
    const each = Math.min(17 * em, (body.height + gap) / count);
    return { ...area, y: body.y + row * each, height: each - gap };
  };
  return {
    place,
    heading:
      place === 'quiet'
        ? { rect: { ...area, width: 7 * em }, title: text.controllers, facts: '', warns: false }
        : {
            rect: { ...area, width: end - x },
            title: text.log,
            facts: text.state(quorum),
            warns: quorum.state !== 'active',
          },
    voters: quorum.members.map((member, row) => voterScene(frame, quorum, member, cardOf(row), place, layout)),
    lane: end - 0.3 * em,
  };
}

/** One controller's card: its name and role, the newest batches of its metadata log, and a note below them. */
function voterScene(
  frame: Frame,
  quorum: QuorumView,
  member: QuorumMemberView,
  card: Rect,
  place: QuorumScene['place'],
  { em, shape }: StageLayout,
): VoterScene {
  const { node } = member;
  const controller = frame.board.controllers.find((one) => one.node === node) as ControllerView;
  const hasButton = frame.canAct && shape !== 'narrow' && (place === 'above' || place === 'beside');
  const isWorking = controller.active && quorum.state === 'active';
  const hasNote = card.height > 8.4 * em;
  const headWidth = (shape === 'narrow' ? 9.4 : hasButton ? 22 : 16) * em;
  const head =
    place === 'above'
      ? { ...card, width: headWidth }
      : { ...card, height: Math.min(card.height, (hasNote ? 4 : 3.1) * em) };
  const log =
    place === 'above'
      ? { ...card, x: right(head), width: card.width - headWidth - 0.3 * em }
      : {
          x: card.x + 0.7 * em,
          y: bottom(head),
          width: card.width - 1.6 * em,
          height: card.height - head.height - (hasNote ? 2 * em : 0),
        };
  const batches = place === 'quiet' ? [] : batchesOf(frame.board, quorum, member, log, em);
  const role = roleWords(controller, member, quorum);
  const cut = cutOff(frame.board, node);
  const roleDetail = cut !== '' && !hasNote ? text.isolated : boardText.epoch(member.epoch);
  const brief = shape === 'narrow' ? [role] : [role, roleDetail];
  const isStuck = holdsUncommitted(frame.board, member);
  const note = [cut, isStuck ? text.uncommitted(member.uncommitted) : text.logEnd(controller.metadataOffset)]
    .filter(Boolean)
    .join(' · ');
  return {
    controller,
    member,
    card,
    head,
    name: place === 'quiet' ? `${node}${controller.active ? ' ★' : ''}` : nodeName(node),
    role: place === 'quiet' ? '' : brief.join(' · '),
    isWorking,
    warns: !isWorking && member.follows === null,
    tone: toneOf(member.epoch),
    highlighted: isHighlighted(frame, node),
    verb: hasButton ? verbFor(controller.state) : null,
    batches,
    flagAfter: batches.findLast(({ state }) => state === 'below')?.rect ?? null,
    note: hasNote
      ? { words: note, warns: isStuck || cut !== '', rect: { ...log, y: bottom(log), height: 1.5 * em } }
      : null,
    description: [
      `${nodeName(node)}: ${role}, ${boardText.epoch(member.epoch)}, ${note}`,
      ...batches.slice(-2).map(({ description }) => description),
    ].join('. '),
  };
}

/** The index of an epoch's colour. A quorum's first epoch is 1, and gets colour 0. */
const toneOf = (epoch: number) => (epoch + epochTones - 1) % epochTones;

/** The controllers to which this one's connection is cut. */
function unreachablePeers(board: Board, requester: string): string[] {
  return board.controllers
    .map(({ node }) => node)
    .filter((responder) => responder !== requester && linkState(board, responder, requester) === 'cut');
}

/** The controllers that reach no other. */
export function isolated(board: Board): string[] {
  const nodes = board.controllers.map(({ node }) => node);
  return nodes.filter((node) => nodes.length > 1 && unreachablePeers(board, node).length === nodes.length - 1);
}

/** Says from which controllers this one is cut off; empty if from none. */
function cutOff(board: Board, node: string): string {
  const isolatedNodes = isolated(board);
  const lost = unreachablePeers(board, node).filter((other) => !isolatedNodes.includes(other));
  return isolatedNodes.includes(node) ? text.isolated : lost.length === 0 ? '' : text.cutOff(lost);
}

/** Whether to warn of uncommitted records. A working quorum always has one or two in progress, which is normal. */
function holdsUncommitted({ quorum, controllers }: Board, { node, follows, uncommitted }: QuorumMemberView): boolean {
  const takesPart = controllers.some((one) => one.active && (one.node === node || one.node === follows));
  return uncommitted > 0 && !(quorum?.state === 'active' && takesPart);
}

/**
 * A cell for each batch that changes metadata. No-op records get one extra cell only if they are all that a controller cannot
 * commit.
 */
function cellsOf(board: Board, member: QuorumMemberView): Omit<BatchScene, 'rect'>[] {
  const cells = member.batches.map(
    (batch): Omit<BatchScene, 'rect'> => ({
      index: batch.index,
      words: text.cell(batch),
      tone: toneOf(batch.epoch),
      state: recordState(batch),
      doomed: batch.diverges,
      description: text.batchSaid(batch),
    }),
  );
  const last = cells.at(-1);
  if (last?.state !== 'below' || !holdsUncommitted(board, member)) return cells;
  const count = member.uncommitted;
  return [
    ...cells,
    {
      ...last,
      index: last.index + 1,
      words: [text.idle, `× ${count}`],
      state: 'above',
      description: text.uncommitted(count),
    },
  ];
}

/** Places the cells. All controllers use the same columns, so the copies of a batch line up vertically. */
function batchesOf(
  board: Board,
  { members }: QuorumView,
  member: QuorumMemberView,
  log: Rect,
  em: number,
): BatchScene[] {
  const count = Math.max(1, Math.min(MAX_CELLS, Math.floor(log.width / (CELL_WIDTH * smallText(em)))));
  const width = Math.min(log.width / count, 6 * em);
  const height = Math.min(3.6 * em, log.height - 0.2 * em);
  const last = Math.max(0, ...members.map((one) => cellsOf(board, one).at(-1)?.index ?? 0));
  // As in a partition's log, the window advances by several cells at once, so that it seldom has to move.
  const stride = Math.max(1, count - 2);
  const first = Math.max(0, Math.ceil((last + 1 - count) / stride) * stride);
  const y = log.y + (log.height - height) / 2;
  return cellsOf(board, member)
    .filter(({ index }) => index >= first)
    .map((cell) => ({ ...cell, rect: { x: log.x + (cell.index - first) * width, y, width: width - 4, height } }));
}
