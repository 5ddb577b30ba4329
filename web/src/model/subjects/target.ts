// The things that a menu can be opened for. Most are entities, which the user can select: brokers, replicas, records
// and so on. A `node` is a process's name in a story, such as b1.

import type { Board } from '../../../types/view';
import type { Entity } from './entity';

/** Every entity has a menu, and so have several processes together, a rack and the cluster as a whole. */
export type MenuTarget =
  Entity | { kind: 'several'; nodes: string[] } | { kind: 'cluster' } | { kind: 'rack'; name: string };

export const isEntity = (target: MenuTarget): target is Entity => !['several', 'cluster', 'rack'].includes(target.kind);

/** The menu of a message, or of a parked request (one that waits at a broker), is that of its connection. */
export function menuTargetOf(board: Board, target: MenuTarget): MenuTarget {
  if (target.kind === 'message') {
    const message = board.messages.find(({ key }) => key === target.key);
    return message === undefined ? target : { kind: 'connection', from: message.from, to: message.to };
  }
  if (target.kind !== 'parked') return target;
  const parked = board.parked.find(({ key }) => key === target.key);
  const to = parked && nodeOf(board, { kind: 'broker', id: parked.broker });
  return to ? { kind: 'connection', from: parked.from, to } : target;
}

/** The name of the target's process. Null if the target is not a process. */
export function nodeOf(board: Board, target: MenuTarget): string | null {
  if (target.kind === 'broker') return board.brokers.find(({ id }) => id === target.id)?.node ?? null;
  return 'node' in target ? target.node : null;
}

export const nodesOf = (...lists: (readonly { node: string }[])[]): string[] => lists.flat().map(({ node }) => node);
