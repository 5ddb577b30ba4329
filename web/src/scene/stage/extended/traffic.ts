// Lays out the messages of the quorum and of coordinators, and each standby controller's arrow to the controller that it fetches
// from. A voter is a controller's card; a wire is such an arrow.

import type { Board, MessageView } from '../../../engine/view';
import { gistOf, isForCoordinator } from '../../../text/coordination';
import type { Frame } from '../../frame';
import { middle, type Point, right } from '../../geometry';
import { endpointsOf, isResponse, linkState } from '../../message';
import { type Route, routeVia, trimRoute } from '../../route';
import type { ArrowLine } from '../arrows';
import { dedupeLabels, type MessageScene, messageScene } from '../messages';
import type { StageScene } from '../scene';
import type { QuorumScene, VoterScene } from './quorum';

/** Whether a message is drawn here, and not by the plain stage. */
export function isCoordination({ quorum }: Board, message: MessageView): boolean {
  const ends = [message.from, message.to];
  return isForCoordinator(message) || (quorum?.members ?? []).some(({ node }) => ends.includes(node));
}

const voterOf = (quorum: QuorumScene | null, node: string | null) =>
  quorum?.voters.find(({ member }) => member.node === node);

/** A route between two controllers. It runs along the right side of the cards, so that it crosses no log. */
function voterRoute({ lane }: QuorumScene, from: VoterScene, to: VoterScene, em: number): Route {
  const anchor = ({ card }: VoterScene) => ({ x: right(card) + 2, y: middle(card).y });
  return routeVia(anchor(from), lane, anchor(to), 0.7 * em);
}

export function wiresOf(board: Board, quorum: QuorumScene | null, em: number): ArrowLine[] {
  if (quorum === null || quorum.place === 'quiet') return [];
  return quorum.voters.flatMap((from): ArrowLine[] => {
    const to = voterOf(quorum, from.member.follows);
    if (to === undefined) return [];
    const entity = { kind: 'connection', from: from.member.node, to: to.member.node } as const;
    const [route, link] = [voterRoute(quorum, from, to, em), linkState(board, entity.from, entity.to)];
    return [{ route, link, entity, phase: to.controller.active ? 'waiting' : 'resting' }];
  });
}

export function coordinationMessages(frame: Frame, scene: StageScene, quorum: QuorumScene | null): MessageScene[] {
  const { board, idleMessages } = frame;
  const messages = board.messages.flatMap((message): MessageScene[] => {
    // A message on a cut connection is hidden like an idle one, because it would stay in the picture until the cut ends.
    const isRoutine = message.idle || linkState(board, message.from, message.to) === 'cut';
    const route =
      isCoordination(board, message) && (idleMessages || !isRoutine) ? routeOf(message, scene, quorum) : null;
    if (route === null) return [];
    const sprite = messageScene({ ...scene, frame }, message, null, null, route);
    const { words, refuses } = gistOf(message);
    const answer = refuses ? 'error' : message.kind === 'metadata-fetch-answer' ? 'records' : 'done';
    const glyph = message.idle ? 'pulse' : isResponse(message) ? answer : 'request';
    // Every broker fetches each metadata change, so labels on those messages would only cover the logs.
    const isBrokerMetadataFetch =
      message.kind.startsWith('metadata') && voterOf(quorum, endpointsOf(message).requester) === undefined;
    return [{ ...sprite, glyph, label: sprite.label || (isBrokerMetadataFetch ? '' : words), hasTrail: !message.idle }];
  });
  return dedupeLabels(messages);
}

/** Null if either end is not on the stage, or if a broker sends the message to itself. */
function routeOf(message: MessageView, scene: StageScene, quorum: QuorumScene | null): Route | null {
  const { rows, clients, anchor, layout } = scene;
  const { requester, responder } = endpointsOf(message);
  const { body, em, shape } = layout;
  const [from, to] = [voterOf(quorum, requester), voterOf(quorum, responder)];
  if (quorum !== null && from !== undefined && to !== undefined)
    return quorum.place === 'quiet' ? null : voterRoute(quorum, from, to, em);
  const isConsumer = clients.some(({ node, kind }) => node === requester && kind === 'consumer');
  const isOnTheRight = shape === 'wide' && (isConsumer || (to !== undefined && layout.aside > 0));
  const x = isOnTheRight ? right(body) + 0.5 * em : Math.max(0.3 * em, body.x - 0.5 * em);
  const endOf = (node: string): Point | null => {
    const voter = voterOf(quorum, node)?.card;
    const card = rows.find(({ broker }) => broker.node === node)?.card;
    if (voter !== undefined) return { x: voter.x, y: middle(voter).y };
    if (card !== undefined) return { x: isOnTheRight ? right(body) - 2 * em : card.x + em, y: card.y + 1.4 * em };
    return clients.some((client) => client.node === node) ? anchor(node) : null;
  };
  const [start, end] = [endOf(requester), endOf(responder)];
  if (start === null || end === null || requester === responder) return null;
  return trimRoute(routeVia(start, x, end, em), 0.8 * em, 0.8 * em);
}
