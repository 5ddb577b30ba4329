// A message's symbol, label and position. The position is a pure function of the time, so seeking is exact.

import type { Board, LinkState, MessageKind, MessagePartView, MessageView } from '../engine/view';
import { boardText as text } from '../text/board';
import { nodeName } from '../text/quantity';
import { pointAlong, type Route, round } from './route';

export interface Flight {
  /** Runs from the requester to the responder. */
  route: Route;
  /** A response travels the route backwards. */
  isReversed: boolean;
  held: boolean;
  sentAt: number;
  deliverAt: number | null;
}

export const isResponse = ({ kind }: MessageView): boolean => kind.endsWith('-answer');

export const endpointsOf = (message: MessageView): Omit<Endpoints, 'partition'> =>
  isResponse(message)
    ? { requester: message.to, responder: message.from }
    : { requester: message.from, responder: message.to };

export type Glyph = 'request' | 'records' | 'news' | 'done' | 'error' | 'proposal' | 'pulse' | 'question' | 'answer';

/** A message's progress from 0 (sender) to 1 (receiver). A message that is not moving is drawn halfway. */
export function progress(flight: Flight, time: number, reducedMotion: boolean): number {
  if (reducedMotion || flight.held || flight.deliverAt === null) return 0.5;
  const whole = flight.deliverAt - flight.sentAt;
  return whole <= 0 ? 1 : Math.min(1, Math.max(0, (time - flight.sentAt) / whole));
}

export interface Pose {
  x: number;
  y: number;
  /** In degrees; 0 points right. */
  angle: number;
}

export function positionAt(flight: Flight, time: number, reducedMotion: boolean): Pose {
  const done = progress(flight, time, reducedMotion);
  const at = pointAlong(flight.route, flight.isReversed ? 1 - done : done);
  return { x: round(at.x), y: round(at.y), angle: flight.isReversed ? at.angle + 180 : at.angle };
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

/** A short label for what a message says about one partition. Messages without a partition show their API name. */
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

export function describeMessage(message: MessageView, part: MessagePartView | null): string {
  return text.messageSaid(message.api, nodeName(message.from), nodeName(message.to), messageLabel(message, part));
}

/** The two ends of a drawn connection. `partition` is set if the line belongs to one partition's column. */
export interface Endpoints {
  /** The responding end: the leader for a Fetch, the broker for a client. */
  responder: string;
  requester: string;
  partition: string | null;
}

/** The worst state of the connections that this line represents, in either direction. */
export function linkState(board: Board, { responder, requester, partition }: Endpoints): LinkState | null {
  const brokers = [responder, requester].every((end) => board.brokers.some(({ node }) => node === end));
  const states = board.links
    .filter(({ from, to }) => (from === responder && to === requester) || (from === requester && to === responder))
    .filter(({ purpose }) => purpose === null || !brokers || partition === null || purpose === 'fetch')
    .map(({ state }) => state);
  return (['cut', 'held', 'slow'] as const).find((state) => states.includes(state)) ?? null;
}
