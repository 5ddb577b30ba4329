// The messages of the quorum and of coordinators, and each standby controller's arrow to the one that it fetches from.

import type { Board, MessageView } from '../../../engine/view';
import { gistOf, isForCoordinator } from '../../../text/coordination';
import type { Frame } from '../../frame';
import { middle, type Point, right } from '../../geometry';
import { endsOf, isAnswer, linkState } from '../../message';
import { type Route, route, trimmed } from '../../route';
import type { ArrowScene } from '../arrows';
import { type MoverScene, moverOf, saidOnce } from '../movers';
import type { StageScene } from '../scene';
import type { QuorumScene, VoterScene } from './quorum';

export type WireScene = Pick<ArrowScene, 'key' | 'way' | 'phase' | 'link' | 'thing'>;

/** Whether a message is drawn here, and not by the plain stage. */
export function isCoordination({ quorum }: Board, message: MessageView): boolean {
  return (
    isForCoordinator(message) ||
    (quorum?.members.some(({ node }) => node === message.from || node === message.to) ?? false)
  );
}

const voterOf = (quorum: QuorumScene | null, node: string | null) =>
  quorum?.voters.find(({ member }) => member.node === node);

/** Round the right side of the cards, so that it crosses no log. */
function between({ lane }: QuorumScene, from: VoterScene, to: VoterScene, em: number): Route {
  const door = ({ card }: VoterScene) => ({ x: right(card) + 2, y: middle(card).y });
  return route([door(from), { ...door(from), x: lane }, { ...door(to), x: lane }, door(to)], 0.7 * em);
}

export function wiresOf(board: Board, quorum: QuorumScene | null, em: number): WireScene[] {
  if (quorum === null || quorum.place === 'quiet') return [];
  return quorum.voters.flatMap((from): WireScene[] => {
    const to = voterOf(quorum, from.member.follows);
    if (to === undefined) return [];
    const [asker, hub] = [from.member.node, to.member.node];
    return [
      {
        key: asker,
        way: between(quorum, from, to, em),
        phase: to.controller.active ? 'waiting' : 'resting',
        link: linkState(board, { asker, hub, partition: null }),
        thing: { kind: 'connection', from: asker, to: hub },
      },
    ];
  });
}

export function coordinationMovers(frame: Frame, scene: StageScene, quorum: QuorumScene | null): MoverScene[] {
  const { board, idleMessages } = frame;
  const movers = board.messages.flatMap((message): MoverScene[] => {
    // What is stuck on a cut connection would stand in the picture for as long as the cut lasts.
    const isRoutine = message.idle || linkState(board, { ...endsOf(message), partition: null }) === 'cut';
    const way = isCoordination(board, message) && (idleMessages || !isRoutine) ? wayOf(message, scene, quorum) : null;
    if (way === null) return [];
    const mover = moverOf(scene, message, null, null, way);
    const { words, refuses } = gistOf(message);
    const answer = refuses ? 'error' : message.kind === 'metadata-fetch-answer' ? 'records' : 'done';
    const glyph = message.idle ? 'pulse' : isAnswer(message) ? answer : 'request';
    // Every broker fetches each change; words on that would only cover the log.
    const isObserver = message.kind.startsWith('metadata') && voterOf(quorum, endsOf(message).asker) === undefined;
    return [{ ...mover, glyph, label: mover.label || (isObserver ? '' : words), hasTrail: !message.idle }];
  });
  return saidOnce(movers);
}

/** None if an end is not on the stage, or if a broker talks to itself. */
function wayOf(
  message: MessageView,
  { rows, clients, door, layout }: StageScene,
  quorum: QuorumScene | null,
): Route | null {
  const { asker, hub } = endsOf(message);
  const { body, em, shape } = layout;
  const [from, to] = [voterOf(quorum, asker), voterOf(quorum, hub)];
  if (quorum !== null && from !== undefined && to !== undefined)
    return quorum.place === 'quiet' ? null : between(quorum, from, to, em);
  const isReader = clients.some(({ node, kind }) => node === asker && kind === 'consumer');
  const isOnTheRight = shape === 'wide' && (isReader || (to !== undefined && layout.aside > 0));
  const x = isOnTheRight ? right(body) + 0.5 * em : Math.max(0.3 * em, body.x - 0.5 * em);
  const endOf = (node: string): Point | null => {
    const voter = voterOf(quorum, node)?.card;
    const card = rows.find(({ broker }) => broker.node === node)?.card;
    if (voter !== undefined) return { x: voter.x, y: middle(voter).y };
    if (card !== undefined) return { x: isOnTheRight ? right(body) - 2 * em : card.x + em, y: card.y + 1.4 * em };
    return clients.some((client) => client.node === node) ? door(node) : null;
  };
  const [start, end] = [endOf(asker), endOf(hub)];
  return start === null || end === null || asker === hub
    ? null
    : trimmed(route([start, { x, y: start.y }, { x, y: end.y }, end], em), 0.8 * em, 0.8 * em);
}
