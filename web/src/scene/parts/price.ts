// The price of each choice of acks: how long its records wait for their acknowledgements. While the ISR is below its
// minimum, whether they are accepted at all takes the place of that.

import { isSendingSteadily } from '../../model/playback/free_play';
import type { Acks } from '../../model/subjects/draft';
import { stageLabels } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { modeOf } from '../mode';
import { admissionOf } from './outlook';

interface ChoiceRemark {
  text: string;
  description: string;
  isStalled?: boolean;
  verdict?: 'accepted' | 'rejected';
}

/** A stream has a median. Single records are too few and too unlike for one, so they show the last wait. */
const kindOf = ({ board }: Frame) => (isSendingSteadily(board) || board.tapes ? 'median' : 'last');

/** Verdicts replace the times only if acks=all is sure to be rejected, in every partition that the record may go to. */
const isBelowMinimum = (frame: Frame) => admissionOf(frame, 'all') === 'rejected';

/** What the times are, once there are any. That goes by the chosen acks, whose oldest record may still be waiting. */
export function priceKind(frame: Frame) {
  const { ackTimes } = frame.board;
  if (isBelowMinimum(frame)) return undefined;
  const isWaiting = ackTimes?.some(({ acks, waitingSince }) => acks === frame.acks && waitingSince !== null);
  return ackTimes && (isWaiting ? 'oldest' : kindOf(frame));
}

/** What stands beside a choice of acks. */
export function remarkOnChoice(frame: Frame, acks: Acks): ChoiceRemark | undefined {
  if (!isBelowMinimum(frame)) return priceOf(frame, acks);
  const labels = stageLabels(frame.words);
  const verdict = admissionOf(frame, acks);
  return verdict && { text: labels.admission[verdict], description: labels.aboutAdmission[verdict], verdict };
}

/** Returns undefined for a choice that has not been used. acks=0 is priced as soon as another choice is. */
export function priceOf(frame: Frame, acks: Acks) {
  const { words, board, acks: chosen } = frame;
  const labels = stageLabels(words);
  if (acks === '0')
    return board.ackTimes || chosen === '0'
      ? { text: labels.noWait, description: labels.noWait, isStalled: false }
      : undefined;
  const { typical = null, last = null, waitingSince = null } = board.ackTimes?.find((time) => time.acks === acks) ?? {};
  if (waitingSince !== null) {
    const seconds = Math.floor((board.time - waitingSince) / 1e6);
    return { text: labels.waitingFor({ seconds }), description: labels.oldestWaiting({ seconds }), isStalled: true };
  }
  const isMedian = kindOf(frame) === 'median';
  const wait = isMedian ? typical : last;
  if (wait === null) return undefined;
  // A third digit would never stand still.
  const micros = Number(wait.toPrecision(2));
  const meaning = (isMedian ? labels.medianAckTime : labels.lastAckTime)({ micros });
  const description = [meaning, ...(modeOf(frame).hasSlowNetwork ? [labels.scale] : [])].join(' ');
  // "0.17 s" and "1.1 s" are easier to compare than two units.
  const text = micros < 1e5 ? words.duration(micros) : labels.inSeconds({ seconds: `${micros / 1e6}` });
  return { text, description, isStalled: false };
}
