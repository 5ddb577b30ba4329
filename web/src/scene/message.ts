// A message's symbol (glyph), label and position, and the state of the connection that it travels on. The position is a
// pure function of the time, so seeking is exact. A message's part is its content for one partition.

import type { Board, BrokerView, LinkState, LinkView, MessagePartView, MessageView } from '../../types/view';
import { BOARD_INTERVAL_MS } from '../model/playback/board_pacer';
import { isLive, USUAL_DELAY_MICROS } from '../model/playback/free_play';
import { timeBefore } from '../model/playback/schedule';
import { isOverview } from '../model/subjects/picture';
import { recordRange } from '../text/board';
import { boardLabels } from '../text/labels/board';
import { processName } from '../text/process_name';
import type { Words } from '../text/words';
import type { Frame } from './frame';
import { clamp } from './geometry';
import { isFromFreePlay } from './mode';
import { pointAlong, type Route, roundPx } from './route';
import type { Glyph } from './symbols';

/** A message on its way. `view` is the engine's description of it. */
export interface Flight {
  view: MessageView;
  /** The time of the board that `view` belongs to. */
  boardTime: number;
  /** Runs from the requester to the responder. A response travels it backwards. */
  route: Route;
  /** Its progress while it does not move; by default halfway. */
  restingProgress?: number;
}

export const isResponse = ({ kind }: MessageView): boolean => kind.endsWith('-answer');

export function endpointsOf(message: MessageView) {
  const [requester, responder] = isResponse(message) ? [message.to, message.from] : [message.from, message.to];
  return { requester, responder };
}

/**
 * A message's progress from 0 (sender) to 1 (receiver). Under a bandwidth limit it starts from `transfer.progress`, in
 * thousandths.
 */
export function routeProgress(flight: Omit<Flight, 'route'>, time: number, reducedMotion: boolean): number {
  const { transfer, sentAt, deliverAt, held } = flight.view;
  const [since, startProgress] = transfer ? [flight.boardTime, transfer.progress / 1000] : [sentAt, 0];
  if (reducedMotion || held || deliverAt === null) return transfer ? startProgress : (flight.restingProgress ?? 0.5);
  return deliverAt <= since ? 1 : clamp(1 - ((1 - startProgress) * (deliverAt - time)) / (deliverAt - since), 0, 1);
}

/** Those of the board, and those that are still on their way at `messageTime`. */
export const messagesInMotion = ({ board, animates, arrivals = [] }: Frame): MessageView[] =>
  animates ? [...board.messages, ...arrivals] : board.messages;

/**
 * The time at which messages are drawn. While tapes or tiles play, their board may not have the newest messages yet. So
 * all are drawn that much later, and each is seen to set out.
 */
export function messageTime(frame: Frame): number {
  const { animates, playback, picture, board, time } = frame;
  if (!animates || playback?.from == null || !isOverview(picture) || !isLive(frame)) return time;
  const earlier = timeBefore(playback.schedule, { position: board.position, time }, BOARD_INTERVAL_MS * playback.speed);
  return Math.max(earlier, playback.from);
}

export function positionAt(flight: Flight, time: number, reducedMotion: boolean): ReturnType<typeof pointAlong> {
  const progress = routeProgress(flight, time, reducedMotion);
  const isReversed = isResponse(flight.view);
  const { x, y, angle } = pointAlong(flight.route, isReversed ? 1 - progress : progress);
  return { x: roundPx(x), y: roundPx(y), angle: isReversed ? angle + 180 : angle };
}

/** The symbol of a message that carries no records. */
export function glyphOf(message: MessageView, part: MessagePartView | null, isRefusal: boolean): Glyph {
  const { kind, idle } = message;
  if (isRefusal) return 'error';
  // A routine error only brings news, such as that of another leader.
  if (part?.error) return 'news';
  if (kind.startsWith('fetch')) return isResponse(message) ? fetchResponseGlyph(message, part) : 'request';
  if (idle) return 'routine';
  return isResponse(message) ? 'done' : 'request';
}

/** A response without records may still bring a new high watermark. */
const fetchResponseGlyph = ({ idle }: MessageView, part: MessagePartView | null) => (idle || !part ? 'empty' : 'news');

/** A short label for what a message says about one partition. Messages without a partition show their API name. */
function messageLabel(words: Words, { kind, api }: MessageView, part: MessagePartView | null): string {
  const labels = boardLabels(words);
  const { error, records = 0, baseOffset = null, fetchOffset = null, highWatermark = null } = part ?? {};
  if (error) return error;
  if (kind === 'produce') return labels.recordCount({ count: records });
  if (kind === 'produce-answer') return labels.acknowledgedRange(recordRange(baseOffset, records));
  if (kind === 'fetch' || kind === 'consumer-fetch') return labels.fetchAt({ offset: fetchOffset });
  if (kind !== 'fetch-answer' && kind !== 'consumer-fetch-answer') return api;
  if (records > 0) return labels.recordRange(recordRange(baseOffset ?? 0, records));
  return highWatermark === null ? labels.nothingNew : labels.highWatermark({ offset: highWatermark });
}

export const describeMessage = (words: Words, view: MessageView, part: MessagePartView | null): string =>
  boardLabels(words).messageDescription({
    api: view.api,
    from: processName(words, view.from),
    to: processName(words, view.to),
    what: messageLabel(words, view, part),
  });

/** A request that waits at a broker, at this offset of one of its partitions. */
export function describeParked(words: Words, { kind, from, broker }: Board['parked'][number], offset: number): string {
  const labels = boardLabels(words);
  return labels.parkedDescription({
    from: processName(words, from),
    broker,
    what: labels.parkedRequest({ kind, offset }),
  });
}

/**
 * The connections (links) that are cut, slow or held (paused). The small delay that free play adds to every connection
 * is not a fault.
 */
export const faultyLinks = (frame: Frame): LinkView[] =>
  frame.board.links.filter(
    ({ state, delay = 0 }) => !isFromFreePlay(frame) || state !== 'slow' || delay > USUAL_DELAY_MICROS,
  );

/**
 * The worst state of the connections between two processes, in either direction. `purpose` restricts it to one kind of
 * traffic.
 */
export function linkState(links: readonly LinkView[], a: string, b: string, purpose?: string): LinkState | null {
  const states = links
    .filter(({ from, to }) => (from === a && to === b) || (from === b && to === a))
    .filter((link) => link.purpose === null || purpose === undefined || link.purpose === purpose)
    .map(({ state }) => state);
  return (['cut', 'held', 'slow'] as const).find((state) => states.includes(state)) ?? null;
}

/** The fault, if any, of the connection on which a follower fetches from its leader. */
export const fetchFault = (frame: Frame, follower: BrokerView, leader: BrokerView): LinkState | null =>
  linkState(faultyLinks(frame), leader.node, follower.node, 'fetch');
