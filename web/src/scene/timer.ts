// Decides when the stage shows a countdown: to the end of a broker's session, or to a lagging follower's removal from the ISR.

import type { Board, BrokerView, ReplicaView } from '../engine/view';
import { clamp } from './geometry';

/** Times in µs. */
type Countdown = { since: number; until: number };

export const remainingShare = ({ since, until }: Countdown, time: number): number =>
  until <= since ? 0 : clamp((until - time) / (until - since), 0, 1);

/** A countdown appears after this share of it has passed. Heartbeats have pauses, and every follower lags briefly. */
const VISIBLE_AFTER = { session: 1 / 3, lag: 0.05 };

/** Null while the broker's heartbeats arrive, or while no controller could end its session. */
export function sessionCountdown({ time, controllers, quorum }: Board, broker: BrokerView): Countdown | null {
  const { state, fenced, lastHeartbeat: since, sessionEnds: until } = broker;
  const hasController = quorum?.state !== 'no-majority' && controllers.some(({ state }) => state === 'running');
  if (fenced || since === null || until === null || !hasController) return null;
  const isSilent = state === 'down' || state === 'paused' || time - since > (until - since) * VISIBLE_AFTER.session;
  return isSilent ? { since, until } : null;
}

/** Null unless an ISR member has lagged for a while, and a controller could remove it. */
export function lagCountdown({ time, quorum }: Board, { caughtUpAt: since, lagEnds: until }: ReplicaView) {
  if (quorum?.state === 'no-majority' || since === null || until === null) return null;
  return time - since > (until - since) * VISIBLE_AFTER.lag ? { since, until } : null;
}
