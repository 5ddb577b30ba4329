// The stage of a cluster with a controller quorum, groups or transactions: the plain stage, with room reserved and filled.

import { isInternal } from '../../../model/partition_name';
import type { Frame } from '../../frame';
import { right } from '../../geometry';
import type { Cast, Room } from '../layout';
import { castOf, composeStage, type StageScene } from '../scene';
import { withWords } from './cells';
import { type ExtendedClients, extendedClients } from './clients';
import { GROUP_WIDTH, groupsOnStage, roomForGroups } from './groups';
import { type MarkScene, marked } from './marks';
import { isolated, matters, type QuorumScene, quorumScene, roomForQuorum } from './quorum';
import { coordinationMovers, isCoordination, type WireScene, wiresOf } from './traffic';

export interface ExtendedScene extends StageScene, ExtendedClients {
  quorum: QuorumScene | null;
  wires: WireScene[];
  marks: MarkScene[];
}

/** In em: producers, the brokers' names and one log; and a consumer that says its isolation level. */
const PLAIN_WIDTH = 40.5;
const READER_WIDTH = 10;

/** A caption that names an internal topic brings in its partition. */
function withNamedTopics(frame: Frame): Frame {
  // Beside two other partitions there is no column for it.
  if (frame.board.partitions.filter(({ name }) => !isInternal(name)).length > 1) return frame;
  const named = frame.board.partitions.filter(({ topic }) => frame.caption?.subjects.topics.includes(topic));
  return { ...frame, focus: [...frame.focus, ...named.map(({ name }) => name)] };
}

export function extendedCast(frame: Frame): Cast {
  const { board } = frame;
  const cast = castOf(withNamedTopics(frame));
  const groups = groupsOnStage(board).length;
  const readers = groups > 0 ? GROUP_WIDTH : cast.hasConsumers ? READER_WIDTH : 0;
  const isOpen = board.quorum !== undefined && matters(frame);
  return {
    ...cast,
    markLines: Math.max(
      2 * groups,
      board.consumers.length,
      Number(board.producers.some(({ transaction }) => transaction)),
    ),
    reserve: (shape, width) => ({
      readers,
      ...roomForGroups(groups, shape),
      ...(board.quorum && roomForQuorum(board.controllers.length, isOpen, shape, width - PLAIN_WIDTH - readers)),
    }),
  };
}

/** What is left for the plain stage to say. */
function withoutCoordination(frame: Frame): Frame {
  const { board } = frame;
  const messages = board.messages.filter((message) => !isCoordination(board, message));
  // An isolated controller says so itself, in place of every broker.
  const alone = isolated(board);
  const links = board.links.filter(({ from, to }) => !alone.includes(from) && !alone.includes(to));
  return { ...frame, board: { ...board, messages, links } };
}

export function extendedScene(frame: Frame, room: Room): ExtendedScene {
  const { board } = frame;
  const plain = composeStage(withoutCoordination(withNamedTopics(frame)), room, extendedCast(frame), extendedClients);
  const { em } = plain.layout;
  const quorum = board.quorum === undefined ? null : quorumScene(frame, board.quorum, plain.layout, plain.rows);
  const marks: MarkScene[] = [];
  const rows = plain.rows.map((row) => {
    const replicas = row.replicas.map((panel) => (panel === null ? null : marked(board, withWords(panel, em), em)));
    marks.push(...replicas.flatMap((one) => one?.marks ?? []));
    // One process is one card.
    const half =
      quorum?.place === 'within' ? quorum.voters.find(({ member }) => member.broker === row.broker.id) : undefined;
    const card = half === undefined ? row.card : { ...row.card, width: right(half.card) + 0.4 * em - row.card.x };
    return { ...row, card, replicas: replicas.map((one) => one?.panel ?? null) };
  });
  return {
    ...plain,
    rows,
    quorum,
    marks,
    // The last stable offset's flag has the place of these words.
    waits: plain.waits.map((wait) =>
      wait.kind === 'produce' && marks.some(({ kind }) => kind === 'stable') ? { ...wait, label: '' } : wait,
    ),
    wires: wiresOf(board, quorum, em),
    movers: [...plain.movers, ...coordinationMovers(frame, plain, quorum)],
  };
}
