// A message's symbol, label and position. The position is a pure function of the time, so seeking is exact.

import type { Board, LinkState, MessagePartView, MessageView } from '../engine/view';
import { boardText as text } from '../text/board';
import { nodeName } from '../text/quantity';
import { pointAlong, type Route, round } from './route';
import type { Glyph } from './symbols';
import { remainingShare } from './timer';

export interface Flight {
  view: MessageView;
  /** The time of the board that `view` belongs to. */
  boardTime: number;
  /** Runs from the requester to the responder. A response travels it backwards. */
  route: Route;
}

export const isResponse = ({ kind }: MessageView): boolean => kind.endsWith('-answer');

export function endpointsOf(message: MessageView) {
  const [requester, responder] = isResponse(message) ? [message.to, message.from] : [message.from, message.to];
  return { requester, responder };
}

/**
 * A message's progress from 0 (sender) to 1 (receiver). One that is not moving is drawn halfway. Under a bandwidth limit, the
 * engine says how far it has come, in thousandths.
 */
export function progress({ view, boardTime }: Flight, time: number, reducedMotion: boolean): number {
  const { transfer, deliverAt } = view;
  const [since, done] = transfer ? [boardTime, transfer.progress / 1000] : [view.sentAt, 0];
  if (reducedMotion || view.held || deliverAt === null) return transfer ? done : 0.5;
  return 1 - (1 - done) * remainingShare({ since, until: deliverAt }, time);
}

export function positionAt(flight: Flight, time: number, reducedMotion: boolean): ReturnType<typeof pointAlong> {
  const [done, isReversed] = [progress(flight, time, reducedMotion), isResponse(flight.view)];
  const { x, y, angle } = pointAlong(flight.route, isReversed ? 1 - done : done);
  return { x: round(x), y: round(y), angle: isReversed ? angle + 180 : angle };
}

export function glyphOf(message: MessageView, part: MessagePartView | null): Glyph {
  const [{ kind }, isAnswer] = [message, isResponse(message)];
  if (part?.error) return 'error';
  if (kind.startsWith('produce')) return isAnswer ? 'done' : 'records';
  if (kind.startsWith('heartbeat')) return 'pulse';
  if (/^(alter-partition|registration)/.test(kind)) return isAnswer ? 'done' : 'proposal';
  if (kind.endsWith('fetch')) return 'request';
  if (/^(consumer-)?fetch/.test(kind)) return part?.records ? 'records' : 'news';
  return isAnswer ? 'answer' : 'question';
}

/** A short label for what a message says about one partition. Messages without a partition show their API name. */
export function messageLabel(message: MessageView, part: MessagePartView | null): string {
  if (part?.error) return part.error;
  switch (message.kind) {
    case 'produce':
      return text.recordCount(part?.records ?? 0);
    case 'produce-answer':
      return text.writtenAt(part?.baseOffset ?? null, part?.records ?? 0);
    case 'fetch':
    case 'consumer-fetch':
      return text.fetchAt(part?.fetchOffset ?? null);
    case 'fetch-answer':
    case 'consumer-fetch-answer':
      if (part && part.records > 0) return text.records(part.baseOffset ?? 0, part.records);
      return part?.highWatermark == null ? text.nothingNew : text.highWatermark(part.highWatermark);
    default:
      return message.api;
  }
}

export function describeMessage(message: MessageView, part: MessagePartView | null): string {
  return text.messageSaid(message.api, nodeName(message.from), nodeName(message.to), messageLabel(message, part));
}

/** The worst state of the connections between two processes, in either direction. `purpose` restricts it to one kind of traffic. */
export function linkState({ links }: Board, one: string, other: string, purpose?: string): LinkState | null {
  const states = links
    .filter(({ from, to }) => (from === one && to === other) || (from === other && to === one))
    .filter((link) => link.purpose === null || purpose === undefined || link.purpose === purpose)
    .map(({ state }) => state);
  return (['cut', 'held', 'slow'] as const).find((state) => states.includes(state)) ?? null;
}
