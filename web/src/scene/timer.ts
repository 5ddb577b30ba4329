// Decides when the stage shows a countdown: to the end of a broker's session, or to a lagging follower's removal from
// the ISR.

import type { Board, BrokerView, ReplicaView } from '../engine/view';
import { clamp } from './geometry';

/** Times in µs. */
export type Countdown = { since: number; until: number };

export const remainingShare = ({ since, until }: Countdown, time: number): number =>
  until <= since ? 0 : clamp((until - time) / (until - since), 0, 1);

/** The share that must pass before a countdown shows. Gaps between heartbeats and brief follower lag are normal. */
const VISIBLE_AFTER = { session: 1 / 3, lag: 0.05 };

/** Null while the broker's heartbeats arrive, or while no controller could end its session. */
export function sessionCountdown({ time }: Board, broker: BrokerView): Countdown | null {
  const { state, fenced, lastHeartbeat: since, sessionEnds: until, sessionSuspended } = broker;
  if (fenced || since === null || until === null || sessionSuspended) return null;
  const isSilent = state === 'down' || state === 'paused' || time - since > (until - since) * VISIBLE_AFTER.session;
  return isSilent ? { since, until } : null;
}

/** Counts down to `lagEnds`, when ISR removal is due. Null if the lag is brief or the quorum has no majority. */
export function lagCountdown({ time }: Board, { caughtUpAt: since, lagEnds: until, removalBlocked }: ReplicaView) {
  if (removalBlocked || since === null || until === null) return null;
  return time - since > (until - since) * VISIBLE_AFTER.lag ? { since, until } : null;
}

export const secondsLeft = ({ until }: Countdown, time: number): number => Math.max(0, Math.ceil((until - time) / 1e6));

/** The whole seconds that all countdowns of a board show at a time. */
export function countdownSeconds(board: Board, time: number): number[] {
  const sessions = board.brokers.map((broker) => sessionCountdown(board, broker));
  const lags = board.partitions.flatMap(({ replicas }) => replicas.map((replica) => lagCountdown(board, replica)));
  return [...sessions, ...lags].flatMap((countdown) => (countdown ? secondsLeft(countdown, time) : []));
}
