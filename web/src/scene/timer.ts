// Time that runs out, in any picture: when it is worth a ring, and how much of the ring is left.

import type { Board, BrokerView, ReplicaView } from '../engine/view';

/** The share of the time that is left. */
export function remaining({ since, until }: { since: number; until: number }, time: number): number {
  const whole = until - since;
  return whole <= 0 ? 0 : Math.min(1, Math.max(0, (until - time) / whole));
}

/** A session is drawn while it matters: the broker is silent, or a third of the time is over without a heartbeat. */
const quietShare = 1 / 3;

/** The share of its lag time after which a follower's countdown appears. Every follower lags briefly. */
const behindShare = 0.05;

export function sessionRuns(
  { time, controllers, quorum }: Board,
  { state, fenced, lastHeartbeat, sessionEnds }: BrokerView,
): boolean {
  if (fenced || lastHeartbeat === null || sessionEnds === null) return false;
  // Only a running controller ends a session.
  if (quorum?.state === 'no-majority' || !controllers.some((controller) => controller.state === 'running'))
    return false;
  if (state === 'down' || state === 'paused') return true;
  return time - lastHeartbeat > (sessionEnds - lastHeartbeat) * quietShare;
}

/** Whether an ISR member has lagged long enough to show its countdown. */
export function lagRuns({ time, quorum }: Board, { caughtUpAt, lagEnds }: ReplicaView): boolean {
  if (quorum?.state === 'no-majority') return false;
  return caughtUpAt !== null && lagEnds !== null && time - caughtUpAt > (lagEnds - caughtUpAt) * behindShare;
}
