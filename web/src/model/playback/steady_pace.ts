// How steady sending is played. It runs in real time, because faster marks would flicker, with two exceptions: a wait
// in which no tape advances is shortened, and the few moments of a failover are slowed down so that each can be seen.
// Model time is in µs, and wall time (time on screen) in ms.

import type { Board, Period, Place } from '../../../types/view';
import type { MomentGroup } from './grouping';
import type { ScheduleBuilder, Segment } from './schedule';

const MS_PER_MICRO = 0.001;
/** A wait above `aboveMicros` is skipped in `wallMs`, except for its start. */
const LONG_WAIT = { aboveMicros: 4_000_000, keptMicros: 500_000, wallMs: 2500 };
/** The kinds of moment that end the wait for a broker's session, or for a lag check. */
const ENDS_WAIT = ['broker-fenced', 'leader-changed', 'isr-changed', 'isr-proposed'];
/**
 * The last `micros` before a moment in `before`, and the first `micros` after one in `after`, are stretched to
 * `wallMs`. An ISR proposal is the moment at which a follower has caught up.
 */
const SLOWED = {
  before: ['truncated', 'isr-proposed'],
  after: ['leader-changed', 'truncated'],
  micros: 300_000,
  wallMs: 2500,
};
/** Moments of one kind within this time are slowed down only once, such as those of a broker's partitions. */
const SAME_EVENT_MICROS = 1_000_000;

/** A period that is not played in real time. */
interface Stretch extends Period {
  mode: Segment['mode'];
  wallMs: number;
}

/** Whether steady sending is on between two times. Each period begins and ends with an act, and so with a group. */
export function isSteadyBetween(periods: readonly Period[], from: Place, to: Place): boolean {
  const middle = (from.time + to.time) / 2;
  return periods.some((period) => period.from <= middle && middle <= period.to);
}

/** In order, and without overlaps. */
function stretchesOf(groups: readonly MomentGroup[], standstills: readonly Period[]): Stretch[] {
  const stretches: Stretch[] = [];
  const slowedAt = new Map<string, number>();
  let actedAt = 0;
  const slowDown = (from: number, to: number) => stretches.push({ mode: 'play', from, to, wallMs: SLOWED.wallMs });
  /** Shortens the previous stretch if it reaches `time`, and returns the earliest time at which the next can start. */
  const makeRoom = (time: number) => {
    const last = stretches.at(-1);
    if (last !== undefined && last.to >= time) last.to = Math.floor((last.from + time) / 2);
    return Math.max(actedAt, last?.to ?? 0);
  };
  for (const { kind, place } of groups) {
    const { time } = place;
    if (kind === 'acted') actedAt = time;
    const standstill = ENDS_WAIT.includes(kind) && standstills.find(({ from, to }) => from < time && time <= to);
    const waitsSince = standstill ? Math.max(standstill.from, actedAt, stretches.at(-1)?.to ?? 0) : time;
    const isSkipped = time - waitsSince > LONG_WAIT.aboveMicros;
    if (isSkipped)
      stretches.push({ mode: 'skip', from: waitsSince + LONG_WAIT.keptMicros, to: time - 1, wallMs: LONG_WAIT.wallMs });
    if (time - (slowedAt.get(kind) ?? Number.NEGATIVE_INFINITY) < SAME_EVENT_MICROS) continue;
    slowedAt.set(kind, time);
    if (SLOWED.before.includes(kind) && !isSkipped) slowDown(Math.max(makeRoom(time), time - SLOWED.micros), time);
    if (SLOWED.after.includes(kind)) slowDown(Math.max(time, stretches.at(-1)?.to ?? 0), time + SLOWED.micros);
  }
  return stretches.filter(({ from, to }) => from < to);
}

/**
 * Returns the function that plays steady sending from the schedule's end up to a place. `standstills` are the periods
 * in which no tape advances.
 */
export function steadyPacer(schedule: ScheduleBuilder, groups: readonly MomentGroup[], standstills: readonly Period[]) {
  let stretches: Stretch[] | undefined;
  let next = 0;
  return (to: Place): void => {
    stretches ??= stretchesOf(groups, standstills);
    // On the way only the time is known. Playback looks up the position.
    const { position } = schedule.end;
    do {
      const { time } = schedule.end;
      while ((stretches[next]?.to ?? Number.POSITIVE_INFINITY) <= time) next++;
      const ahead = stretches[next];
      const within = ahead !== undefined && ahead.from <= time ? ahead : undefined;
      const until = Math.min(to.time, within?.to ?? ahead?.from ?? to.time);
      const wallMs = (until - time) * (within ? within.wallMs / (within.to - within.from) : MS_PER_MICRO);
      const end = until < to.time ? { position, time: until } : to;
      schedule.add(within?.mode ?? 'play', end, wallMs, Math.max(position, to.position - 1));
    } while (schedule.end.time < to.time);
  };
}

/** If every tape is waiting for a replica to leave the ISR, the time until the first of them can advance. Else 0. */
export function standstillMicros({ tapes, time }: Board): number {
  const ends = (tapes?.partitions ?? []).map(({ replicas }) =>
    Math.max(time, ...replicas.map(({ isrExit }) => isrExit?.at ?? time)),
  );
  return ends.length === 0 ? 0 : Math.min(...ends) - time;
}
