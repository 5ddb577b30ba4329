// What moves on a tape between two boards: committed records glide through the line, truncated ones drop out of their
// row, and fetch responses travel along their arrows. A paused picture has none of this delay, so seeking is exact.

import type { Place, Tape, TapeRun } from '../../../types/view';
import { BOARD_INTERVAL_MS } from '../../model/playback/board_pacer';
import { isSendingSteadily } from '../../model/playback/free_play';
import { wallMsAt } from '../../model/playback/schedule';
import type { Frame } from '../frame';
import { clamp } from '../geometry';
import { messagesInMotion, messageTime, routeProgress } from '../message';

/** In playback time. */
const MOVEMENT_MS = 400;
/** A large rise takes longer, because faster marks would flicker. */
const MIN_MS_PER_MARK = 50;
/** Any more are skipped, so that those that glide don't push the uncommitted records out of the column. */
const MAX_MARKS = 12;

/** From 0 to 1, for the movement that a step has started. While paused, and with reduced motion, it is over at once. */
export function progressSince(step: Place, frame: Frame, durationMs = MOVEMENT_MS): number {
  const { animates, playback, board, time } = frame;
  // What came before playback began is on screen already. Animating it would take the marks back.
  if (!animates || playback === undefined || step.time <= (playback.from ?? 0)) return 1;
  const { schedule, speed } = playback;
  // Where playback holds for a moment to be read, the movement is over.
  const now = wallMsAt(schedule, { position: board.position, time }, 'leaving');
  return clamp(((now - wallMsAt(schedule, step)) / speed - BOARD_INTERVAL_MS) / durationMs, 0, 1);
}

/** The fetch responses with records of a partition that are on their way, and how far each has come, from 0 to 1. */
export function responsesUnderWay(frame: Frame, partition: string) {
  const time = messageTime(frame);
  return (frame.skipsWait ? [] : messagesInMotion(frame)).flatMap((view) => {
    if (view.kind !== 'fetch-answer' || view.held || view.sentAt > time) return [];
    const part = view.parts.find((it) => it.partition === partition && it.records > 0);
    if (part === undefined) return [];
    const progress = routeProgress({ view, boardTime: frame.board.time }, time, frame.reducedMotion);
    return progress < 1 ? { view, part, progress } : [];
  });
}

/** A mark keeps its look until it has crossed the line. Otherwise acks=all would seem to be acknowledged early. */
export const stateBeforeLine = ({ isAcknowledgedEarly }: TapeRun) => (isAcknowledgedEarly ? 'atRisk' : 'waiting');

/** Not a whole number while marks glide. Otherwise it is the tape's own `line`. */
export function offsetAtLine({ line, rises }: Tape, frame: Frame): number {
  let remaining = 0;
  for (const rise of rises) {
    const marks = Math.min(rise.records, MAX_MARKS);
    remaining += marks * (1 - progressSince(rise, frame, Math.max(MOVEMENT_MS, marks * MIN_MS_PER_MARK)));
  }
  return line - Math.min(remaining, MAX_MARKS);
}

/**
 * The line that the numbers beside a tape go by. While steady sending plays, they change as the marks cross it, so that
 * the high watermark, the tally and the consumer agree with the marks and with each other.
 */
export const countedLine = (tape: Tape, frame: Frame): number =>
  isSendingSteadily(frame.board) ? Math.round(offsetAtLine(tape, frame)) : tape.line;
