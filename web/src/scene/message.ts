// A message: its sign, its words, and how far it has come. Pure in the time, so that seeking is exact.

import type { Board, LinkState, MessageKind, MessagePartView, MessageView } from '../engine/view';
import { boardText as text } from '../text/board';
import { nodeName } from '../text/quantity';
import { along, type Route, round } from './route';

export interface Flight {
  /** From the one who asks to the one who answers. */
  way: Route;
  /** It is an answer, and travels the way backwards. */
  back: boolean;
  held: boolean;
  sentAt: number;
  deliverAt: number | null;
}

export const isAnswer = ({ kind }: MessageView): boolean => kind.endsWith('-answer');

export const endsOf = (message: MessageView): Omit<Ends, 'partition'> =>
  isAnswer(message) ? { asker: message.to, hub: message.from } : { asker: message.from, hub: message.to };

export type Glyph = 'request' | 'records' | 'news' | 'done' | 'error' | 'proposal' | 'pulse' | 'question' | 'answer';

export const drawnRecords = 5;

/** A token's progress from 0 (sender) to 1; one half if it is drawn at rest. */
export function progress(token: Flight, time: number, reducedMotion: boolean): number {
  if (reducedMotion || token.held || token.deliverAt === null) return 0.5;
  const whole = token.deliverAt - token.sentAt;
  return whole <= 0 ? 1 : Math.min(1, Math.max(0, (time - token.sentAt) / whole));
}

export interface Spot {
  x: number;
  y: number;
  /** Degrees; 0 looks right. */
  turn: number;
}

export function spot(token: Flight, time: number, reducedMotion: boolean): Spot {
  const done = progress(token, time, reducedMotion);
  const at = along(token.way, token.back ? 1 - done : done);
  return { x: round(at.x), y: round(at.y), turn: token.back ? at.turn + 180 : at.turn };
}

export function glyphOf(kind: MessageKind, part: MessagePartView | null): Glyph {
  if (part?.error) return 'error';
  switch (kind) {
    case 'produce':
      return 'records';
    case 'produce-answer':
      return 'done';
    case 'fetch':
    case 'consumer-fetch':
    case 'metadata-fetch':
      return 'request';
    case 'fetch-answer':
    case 'consumer-fetch-answer':
      return part && part.records > 0 ? 'records' : 'news';
    case 'alter-partition':
    case 'registration':
      return 'proposal';
    case 'alter-partition-answer':
    case 'registration-answer':
      return 'done';
    case 'heartbeat':
    case 'heartbeat-answer':
      return 'pulse';
    case 'metadata':
    case 'other':
      return 'question';
    case 'metadata-answer':
    case 'metadata-fetch-answer':
    case 'other-answer':
      return 'answer';
  }
}

/** What a message says about one partition, or else its API. */
export function messageLabel(message: MessageView, part: MessagePartView | null): string {
  if (part?.error) return part.error;
  switch (message.kind) {
    case 'produce':
      return text.records(null, part?.records ?? 0);
    case 'produce-answer':
      return text.writtenAt(part?.baseOffset ?? null, part?.records ?? 0);
    case 'fetch':
    case 'consumer-fetch':
      return text.fetchAt(part?.fetchOffset ?? null);
    case 'fetch-answer':
    case 'consumer-fetch-answer':
      if (part && part.records > 0) return text.records(part.baseOffset, part.records);
      return part?.highWatermark == null ? text.nothingNew : text.highWatermark(part.highWatermark);
    default:
      return message.api;
  }
}

export function messageSaid(message: MessageView, part: MessagePartView | null): string {
  return text.messageSaid(message.api, nodeName(message.from), nodeName(message.to), messageLabel(message, part));
}

/** A connection as the person sees it: between two processes, in one partition's row or above all rows. */
export interface Ends {
  /** The responding end: the leader for a Fetch, the broker for a client. */
  hub: string;
  /** Who asked. */
  asker: string;
  partition: string | null;
}

/** The worst state of the connections that this line represents, in either direction. */
export function linkState(board: Board, { hub, asker, partition }: Ends): LinkState | null {
  const brokers = [hub, asker].every((end) => board.brokers.some(({ node }) => node === end));
  const states = board.links
    .filter(({ from, to }) => (from === hub && to === asker) || (from === asker && to === hub))
    .filter(({ purpose }) => purpose === null || !brokers || partition === null || purpose === 'fetch')
    .map(({ state }) => state);
  return (['cut', 'held', 'slow'] as const).find((state) => states.includes(state)) ?? null;
}
