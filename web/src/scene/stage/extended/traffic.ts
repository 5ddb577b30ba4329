// Lays out the messages of the quorum and of coordinators, and each standby controller's arrow to the controller that
// it fetches from. A `VoterScene` is a controller's card. An idle message is routine traffic without news. `em` is the
// font size in px.

import type { Board, MessageView } from '../../../engine/view';
import { isForCoordinator, messageLabel } from '../../../text/coordination';
import { middle, type Point, right } from '../../geometry';
import { endpointsOf, isResponse, linkState } from '../../message';
import { type Route, routeVia, trimRoute } from '../../route';
import type { Glyph } from '../../symbols';
import type { ArrowLine } from '../arrows';
import { clientAnchor } from '../clients';
import { dedupeLabels, type MessageScene, messageScene } from '../messages';
import type { StageScene } from '../scene';
import type { QuorumScene, VoterScene } from './quorum';

/** Whether a message is drawn here, and not by the plain stage. */
export const isCoordination = ({ quorum }: Board, message: MessageView): boolean =>
  isForCoordinator(message) || (quorum?.members ?? []).some(({ node }) => node === message.from || node === message.to);

const findVoter = (quorum: QuorumScene | null, node: string | null) =>
  quorum?.voters.find(({ member }) => member.node === node);

/** A route between two controllers. It runs along the right side of the cards, so that it crosses no log. */
function voterRoute({ routeX }: QuorumScene, from: VoterScene, to: VoterScene, em: number): Route {
  const anchor = ({ card }: VoterScene) => ({ x: right(card) + 2, y: middle(card).y });
  return routeVia(anchor(from), routeX, anchor(to), 0.7 * em);
}

/** No arrows while the placement is `collapsed`, in which the controllers are only a line of names. */
export function quorumArrowsOf({ frame, layout }: StageScene, quorum: QuorumScene | null): ArrowLine[] {
  if (quorum === null || quorum.placement === 'collapsed') return [];
  return quorum.voters.flatMap((from): ArrowLine[] => {
    const to = findVoter(quorum, from.member.follows);
    if (to === undefined) return [];
    const entity = { kind: 'connection', from: from.member.node, to: to.member.node } as const;
    const route = voterRoute(quorum, from, to, layout.em);
    const linkFault = linkState(frame.board, entity.from, entity.to);
    const phase = to.controller.active ? 'waiting' : 'resting';
    const faultSymbol = { x: right(from.card) + 0.6 * layout.em, y: middle(from.card).y };
    return [{ route, linkFault, faultSymbol, entity, phase }];
  });
}

function glyphOf(message: MessageView, isRefusal: boolean): Glyph {
  if (message.idle) return 'smallDot';
  if (!isResponse(message)) return 'request';
  if (isRefusal) return 'error';
  return message.kind === 'metadata-fetch-answer' ? 'records' : 'done';
}

export function coordinationMessages(scene: StageScene, quorum: QuorumScene | null): MessageScene[] {
  const { board, idleMessages } = scene.frame;
  const messages = board.messages.flatMap((message): MessageScene[] => {
    // A message on a cut connection is hidden like an idle one, because it would stay in the picture until the cut
    // ends.
    const isRoutine = message.idle || linkState(board, message.from, message.to) === 'cut';
    const isWanted = isCoordination(board, message) && (idleMessages || !isRoutine);
    const route = isWanted ? routeOf(message, scene, quorum) : null;
    if (route === null) return [];
    // The nulls: these messages have no content for a partition, and no target replica.
    const plainScene = messageScene(scene, message, null, null, route);
    const { label: summary, isRefusal } = messageLabel(message);
    // Every broker fetches each metadata change, so labels on those messages would only cover the logs.
    const isBrokerFetch = message.kind.startsWith('metadata') && !findVoter(quorum, endpointsOf(message).requester);
    const label = plainScene.label || (isBrokerFetch ? '' : summary);
    return [{ ...plainScene, glyph: glyphOf(message, isRefusal), label, hasTrail: !message.idle }];
  });
  return dedupeLabels(messages);
}

/** Null if either end is not on the stage, or if a broker sends the message to itself. */
function routeOf(message: MessageView, scene: StageScene, quorum: QuorumScene | null): Route | null {
  const { requester, responder } = endpointsOf(message);
  const { body, em, shape, quorumWidth } = scene.layout;
  const from = findVoter(quorum, requester);
  const to = findVoter(quorum, responder);
  if (quorum && from && to) return quorum.placement === 'collapsed' ? null : voterRoute(quorum, from, to, em);
  // The route runs along the brokers' right side if a consumer or controller is there, and otherwise along their left
  // side.
  const isConsumer = scene.clients.some(({ node, kind }) => node === requester && kind === 'consumer');
  const isOnTheRight = shape === 'wide' && (isConsumer || (to !== undefined && quorumWidth > 0));
  const x = isOnTheRight ? right(body) + 0.5 * em : Math.max(0.3 * em, body.x - 0.5 * em);
  const endOf = (node: string): Point | null => {
    const voterCard = findVoter(quorum, node)?.card;
    const brokerCard = scene.cards.get(node);
    if (voterCard) return { x: voterCard.x, y: middle(voterCard).y };
    if (brokerCard) return { x: isOnTheRight ? right(body) - 2 * em : brokerCard.x + em, y: brokerCard.y + 1.4 * em };
    return scene.clients.some((client) => client.node === node) ? clientAnchor(scene, node) : null;
  };
  const start = endOf(requester);
  const end = endOf(responder);
  return start && end && requester !== responder ? trimRoute(routeVia(start, x, end, em), 0.8 * em, 0.8 * em) : null;
}
