// Decides when the stage shows a countdown for a broker's session or a follower's lag time.

import type { Board, BrokerView, ReplicaView } from '../engine/view';

/** The share of the time that is left. */
export function remainingShare({ since, until }: { since: number; until: number }, time: number): number {
  const duration = until - since;
  return duration <= 0 ? 0 : Math.min(1, Math.max(0, (until - time) / duration));
}

/** The session countdown of a running broker appears after this share of the timeout has passed without a heartbeat. */
const SILENT_SHARE = 1 / 3;

/** The share of its lag time after which a follower's countdown appears. Every follower lags briefly. */
const LAG_SHARE = 0.05;

export function showsSessionTimer(
  { time, controllers, quorum }: Board,
  { state, fenced, lastHeartbeat, sessionEnds }: BrokerView,
): boolean {
  if (fenced || lastHeartbeat === null || sessionEnds === null) return false;
  // Only a running controller ends a session.
  if (quorum?.state === 'no-majority' || !controllers.some((controller) => controller.state === 'running'))
    return false;
  if (state === 'down' || state === 'paused') return true;
  return time - lastHeartbeat > (sessionEnds - lastHeartbeat) * SILENT_SHARE;
}

/** Whether an ISR member has lagged long enough to show its countdown. */
export function showsLagTimer({ time, quorum }: Board, { caughtUpAt, lagEnds }: ReplicaView): boolean {
  if (quorum?.state === 'no-majority') return false;
  return caughtUpAt !== null && lagEnds !== null && time - caughtUpAt > (lagEnds - caughtUpAt) * LAG_SHARE;
}
