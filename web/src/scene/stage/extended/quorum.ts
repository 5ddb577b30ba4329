// Lays out the controllers as cards, each with its copy of the metadata log: a cell for each batch. They are placed
// beside the brokers if they fit, and above them otherwise. In a run that is not about them, they collapse to one line
// of names. A voter is Kafka's word for a controller of the quorum. `em` is the font size in px, and `body` the area of
// the brokers' rows.

import type { Board, ControllerView, QuorumMemberView, QuorumView } from '../../../engine/view';
import { boardWords } from '../../../text/labels/board';
import { quorumWords as text } from '../../../text/labels/quorum';
import { nodeName } from '../../../text/phrases';
import { batchDescription, cellLines, controllerRoleLabel } from '../../../text/quorum_stage';
import type { Frame } from '../../frame';
import { bottom, clamp, type Rect, right } from '../../geometry';
import { linkState } from '../../message';
import { epochColorOf, type RecordState, recordState } from '../../replica';
import { HEADING_HEIGHT, type Shape, smallFontSize } from '../layout';
import type { RowScene, StageScene } from '../scene';
import { isAnyCaptionAbout, isHighlighted } from '../subjects';

export interface BatchScene {
  index: number;
  rect: Rect;
  lines: string[];
  epochColor: number;
  state: RecordState;
  /** Whether the batch will be truncated. */
  isDoomed: boolean;
  description: string;
}

/** One controller's card. */
export interface VoterScene {
  controller: ControllerView;
  member: QuorumMemberView;
  card: Rect;
  /** The area of its name, role and button. */
  head: Rect;
  name: string;
  role: string;
  /** Whether this is the active controller and reaches a majority. */
  isWorking: boolean;
  isWarning: boolean;
  epochColor: number;
  isHighlighted: boolean;
  controls: RowScene['controls'];
  batches: BatchScene[];
  /** The flag of its high watermark is drawn after this cell. */
  lastCommittedCell: Rect | null;
  note: { label: string; isWarning: boolean; rect: Rect } | null;
  description: string;
}

export interface QuorumScene {
  /** `collapsed` is the single line of names; `within` puts each controller into the card of its combined broker. */
  placement: 'collapsed' | 'above' | 'beside' | 'within';
  heading: { rect: Rect; title: string; stateLabel: string; isWarning: boolean };
  voters: VoterScene[];
  /** The x at which messages between controllers travel, right of the cards. */
  routeX: number;
}

/** Sizes in em. */
const COLUMN_WIDTH = { min: 22, max: 34, forRoutes: 1.9 };
const CARD_HEIGHT = { aboveBrokers: 3.2, min: 6.2, withNote: 8.4, max: 17 };
const HEAD_WIDTH = { narrow: 9.4, withoutButton: 16, withButton: 22 };
const COLLAPSED_WIDTH = { title: 7, name: 6.5 };
const HEAD_HEIGHT = { withNote: 4, withoutNote: 3.1 };
const CELL = { minWidth: 5.2, maxWidth: 6, maxHeight: 3.6 };
const MAX_CELLS = 5;

/**
 * Whether the run is about the controllers. This seldom changes while a story plays, so the picture keeps its layout.
 */
function isAboutQuorum(frame: Frame): boolean {
  const { board, timeline, selected, isFreePlay, idleMessages } = frame;
  const isHealthy = board.quorum?.state === 'active' && board.controllers.every(({ state }) => state === 'running');
  const isWanted = isFreePlay || idleMessages || selected?.kind === 'controller' || board.partitionCount === 0;
  const isInCaptions = isAnyCaptionAbout(frame, 'quorum') || isAnyCaptionAbout(frame, 'controller');
  if (!isHealthy || isWanted || isInCaptions) return true;
  return timeline.acts.some(({ processes }) => board.controllers.some(({ node }) => processes.includes(node)));
}

/** The space in em to reserve for the controllers. `spareWidth` is what the brokers do not need. */
export function reserveForQuorum(frame: Frame, shape: Shape, spareWidth: number) {
  const count = frame.board.controllers.length;
  if (!isAboutQuorum(frame)) return { top: HEADING_HEIGHT + 0.3 };
  if (shape !== 'wide' || spareWidth < COLUMN_WIDTH.min)
    return { top: HEADING_HEIGHT + count * CARD_HEIGHT.aboveBrokers };
  const extraWidthForBrokers = 4.5;
  const quorumWidth = clamp(spareWidth - extraWidthForBrokers, COLUMN_WIDTH.min, COLUMN_WIDTH.max);
  return { quorumWidth, minRowsHeight: count * CARD_HEIGHT.min };
}

/** Chooses where the controllers go, and lays out their heading and cards. */
export function quorumScene(scene: StageScene, quorum: QuorumView): QuorumScene {
  const { body, em, quorumWidth, shape } = scene.layout;
  const brokerCards = quorum.members.map(({ broker }) => scene.cards.get(`b${broker}`));
  let placement: QuorumScene['placement'] = 'beside';
  if (!isAboutQuorum(scene.frame)) placement = 'collapsed';
  else if (quorumWidth === 0) placement = 'above';
  else if (brokerCards.every((card) => card && card.height >= CARD_HEIGHT.min * em)) placement = 'within';
  const x = quorumWidth === 0 ? body.x : right(body) + (placement === 'within' ? 0 : 1.4 * em);
  const end = right(body) + quorumWidth;
  const routesWidth = (shape === 'narrow' ? 0.7 : 1) * COLUMN_WIDTH.forRoutes * em;
  const topLine = { x, y: 0, width: end - x - routesWidth, height: HEADING_HEIGHT * em };
  const count = quorum.members.length;
  const titleWidth = COLLAPSED_WIDTH.title * em;
  const inset = 0.4 * em;
  const cardOf = (row: number): Rect => {
    const brokerCard = brokerCards[row];
    if (placement === 'within' && brokerCard)
      return { x, y: brokerCard.y + inset, width: topLine.width - inset, height: brokerCard.height - 2 * inset };
    if (placement === 'collapsed') {
      const step = Math.min(COLLAPSED_WIDTH.name * em, (body.width - titleWidth) / count);
      return { ...topLine, x: x + titleWidth + row * step, width: step - 0.3 * em };
    }
    const gapBeside = (count > 3 ? 0.3 : 0.8) * em;
    const stepBeside = Math.min(CARD_HEIGHT.max * em, (body.height + gapBeside) / count);
    const [top, step, gap] =
      placement === 'above'
        ? [bottom(topLine), CARD_HEIGHT.aboveBrokers * em, em / 4]
        : [body.y, stepBeside, gapBeside];
    return { ...topLine, y: top + row * step, height: step - gap };
  };
  const [title, stateLabel, width] =
    placement === 'collapsed' ? [text.controllers, '', titleWidth] : [text.log, text.state(quorum), end - x];
  const heading = { rect: { ...topLine, width }, title, stateLabel, isWarning: quorum.state !== 'active' };
  const voters = quorum.members.map((member, row) => voterScene(scene, member, cardOf(row), placement));
  return { placement, heading, voters, routeX: end - 0.3 * em };
}

/** One controller's card: its name and role, the newest batches of its metadata log, and a note below them. */
function voterScene(scene: StageScene, member: QuorumMemberView, card: Rect, placement: QuorumScene['placement']) {
  const { frame } = scene;
  const { em, shape } = scene.layout;
  const { node } = member;
  const { board } = frame;
  const quorum = board.quorum as QuorumView;
  const controller = board.controllers.find((view) => view.node === node) as ControllerView;
  const hasButton = frame.canAct && shape !== 'narrow' && (placement === 'above' || placement === 'beside');
  const isWorking = controller.active && quorum.state === 'active';
  const hasNote = card.height > CARD_HEIGHT.withNote * em;
  // The head has the name, role and button. The log is to its right in a card above the brokers, and otherwise below
  // it.
  const headWidth =
    (shape === 'narrow' ? HEAD_WIDTH.narrow : HEAD_WIDTH[hasButton ? 'withButton' : 'withoutButton']) * em;
  const headHeight = hasNote ? HEAD_HEIGHT.withNote * em : Math.min(card.height, HEAD_HEIGHT.withoutNote * em);
  const noteHeight = hasNote ? 2 * em : 0;
  const head = placement === 'above' ? { ...card, width: headWidth } : { ...card, height: headHeight };
  const logBeside = { ...card, x: right(head), width: card.width - headWidth - 0.3 * em };
  const logBelow = { x: card.x + 0.7 * em, y: bottom(head), width: card.width - 1.6 * em };
  const log = placement === 'above' ? logBeside : { ...logBelow, height: card.height - headHeight - noteHeight };
  const batches = placement === 'collapsed' ? [] : placeCells(board, member, log, em);

  const role = controllerRoleLabel(controller, member, quorum);
  const epoch = boardWords.epoch({ epoch: member.epoch });
  const cutOff = cutOffLabel(board, node);
  const isStuck = isStuckWithUncommitted(board, member);
  const fullRole = shape === 'narrow' ? role : `${role} · ${cutOff !== '' && !hasNote ? text.isolated : epoch}`;
  const logLabel = isStuck
    ? text.uncommitted({ count: member.uncommitted })
    : text.logEnd({ offset: controller.metadataOffset });
  const label = [cutOff, logLabel].filter(Boolean).join(' · ');
  const note = { label, isWarning: isStuck || cutOff !== '', rect: { ...log, y: bottom(log), height: 1.5 * em } };
  const newestBatches = batches.slice(-2).map(({ description }) => description);
  return {
    controller,
    member,
    card,
    head,
    name: placement === 'collapsed' ? `${node}${controller.active ? ' ★' : ''}` : nodeName(node),
    role: placement === 'collapsed' ? '' : fullRole,
    isWorking,
    isWarning: !isWorking && member.follows === null,
    epochColor: quorumEpochColor(member.epoch),
    isHighlighted: isHighlighted(frame, node),
    controls: hasButton ? controller.controls : [],
    batches,
    lastCommittedCell: batches.findLast(({ state }) => state === 'below')?.rect ?? null,
    note: hasNote ? note : null,
    description: [`${nodeName(node)}: ${role}, ${epoch}, ${label}`, ...newestBatches].join('. '),
  };
}

/** A quorum's first epoch is 1, and gets the colour of a partition's epoch 0. */
const quorumEpochColor = (epoch: number) => epochColorOf(epoch - 1);

/** The controllers to which this one's connection is cut. */
const unreachablePeers = (board: Board, self: string): string[] =>
  board.controllers.map(({ node }) => node).filter((peer) => peer !== self && linkState(board, peer, self) === 'cut');

/** The controllers that reach no other. */
export function isolatedControllers(board: Board): string[] {
  const nodes = board.controllers.map(({ node }) => node);
  return nodes.filter((node) => nodes.length > 1 && unreachablePeers(board, node).length === nodes.length - 1);
}

/**
 * Says from which controllers this one is cut off; empty if from none. Isolated peers are omitted: their own cards say
 * so.
 */
function cutOffLabel(board: Board, node: string): string {
  const isolated = isolatedControllers(board);
  if (isolated.includes(node)) return text.isolated;
  const peers = unreachablePeers(board, node).filter((peer) => !isolated.includes(peer));
  return peers.length === 0 ? '' : text.cutOff({ names: peers.map(nodeName) });
}

/** A member of a working quorum always has a record or two in progress, which is no reason to warn. */
function isStuckWithUncommitted({ quorum, controllers }: Board, { node, follows, uncommitted }: QuorumMemberView) {
  const leadsOrFollowsActive = controllers.some((peer) => peer.active && (peer.node === node || peer.node === follows));
  return uncommitted > 0 && !(quorum?.state === 'active' && leadsOrFollowsActive);
}

/**
 * A cell for each batch that changes metadata. A controller that is stuck with only no-op records uncommitted gets one
 * more for them.
 */
function cellsOf(board: Board, member: QuorumMemberView): Omit<BatchScene, 'rect'>[] {
  const cells = member.batches.map((batch) => ({
    index: batch.index,
    lines: cellLines(batch),
    epochColor: quorumEpochColor(batch.epoch),
    state: recordState(batch),
    isDoomed: batch.diverges,
    description: batchDescription(batch),
  }));
  const last = cells.at(-1);
  if (last?.state !== 'below' || !isStuckWithUncommitted(board, member)) return cells;
  const lines = [text.emptyBatch, `× ${member.uncommitted}`];
  const description = text.uncommitted({ count: member.uncommitted });
  return [...cells, { ...last, index: last.index + 1, state: 'above', lines, description }];
}

/** All controllers use the same columns, so the copies of a batch line up vertically. */
function placeCells(board: Board, member: QuorumMemberView, log: Rect, em: number): BatchScene[] {
  const count = clamp(Math.floor(log.width / (CELL.minWidth * smallFontSize(em))), 1, MAX_CELLS);
  const step = Math.min(log.width / count, CELL.maxWidth * em);
  const gap = 4;
  const height = Math.min(CELL.maxHeight * em, log.height - 0.2 * em);
  const voters = board.quorum?.members ?? [];
  const lastIndex = Math.max(0, ...voters.map((voter) => cellsOf(board, voter).at(-1)?.index ?? 0));
  // As in a partition's log, the window advances by several cells at once, so that it seldom has to move.
  const stride = Math.max(1, count - 2);
  const windowStart = Math.max(0, Math.ceil((lastIndex + 1 - count) / stride) * stride);
  // A log that ends before the window keeps its last cell in the first column, so that it does not look empty.
  const cells = cellsOf(board, member);
  const first = Math.min(windowStart, cells.at(-1)?.index ?? 0);
  const y = log.y + (log.height - height) / 2;
  return cells
    .filter(({ index }) => index >= first)
    .map((cell) => ({ ...cell, rect: { x: log.x + (cell.index - first) * step, y, width: step - gap, height } }));
}
