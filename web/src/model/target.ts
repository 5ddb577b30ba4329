// What a menu can be opened for: an entity, several processes together, the cluster as a whole.

import type { Board } from '../engine/view';
import type { Entity } from './entity';

/** Every entity has a menu, and so have several processes together, a rack and the cluster as a whole. */
export type Target = Entity | Several | { kind: 'cluster' } | { kind: 'rack'; name: string };

/** Brokers and controllers, by their names in a story. */
export interface Several {
  kind: 'several';
  nodes: readonly string[];
}

export const isEntity = (target: Target): target is Entity => !['several', 'cluster', 'rack'].includes(target.kind);

/** The menu of a message or parked request is that of its connection. */
export function menuTargetOf(board: Board, target: Target): Target {
  if (target.kind === 'message') {
    const message = board.messages.find(({ key }) => key === target.key);
    return message === undefined ? target : { kind: 'connection', from: message.from, to: message.to };
  }
  if (target.kind !== 'parked') return target;
  const parked = board.parked.find(({ key }) => key === target.key);
  const to = board.brokers.find(({ id }) => id === parked?.broker)?.node;
  return parked === undefined || to === undefined ? target : { kind: 'connection', from: parked.from, to };
}

export function nodeOf(board: Board, target: Target): string | null {
  switch (target.kind) {
    case 'broker':
      return board.brokers.find(({ id }) => id === target.id)?.node ?? null;
    case 'controller':
    case 'producer':
    case 'consumer':
      return target.node;
    default:
      return null;
  }
}
