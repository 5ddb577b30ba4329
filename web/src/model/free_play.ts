// Free play is a story text like any other, so it is shared, edited and undone like any other. What differs is its pace: time
// goes on for ever in slow motion, and only long waits are shortened.

import type { Timeline } from '../engine/timeline';
import type { Board, Mark } from '../engine/view';
import text from './free_play.story?raw';
import type { MomentGroup } from './grouping';
import { ARRIVALS } from './pacing';
import { type PlaybackSchedule, ScheduleBuilder } from './schedule';

export const FREE_PLAY: string = text;
export const FREE_PLAY_TOPIC = 'orders';
/** The name of its reel. */
export const FREE_PLAY_REEL = 'free_play';
/** One producer per value of acks. The stage draws them as one producer with a choice of acks. */
export const FREE_PLAY_PRODUCERS: readonly string[] = ['producer', 'producer-acks-1', 'producer-acks-0'];

/** µs by which a connection between brokers is slowed. A follower counts as slow only beyond `USUAL_DELAY`. */
export const LINK_DELAY = 180_000;
export const USUAL_DELAY_MICROS = 200_000;

/** Free play is recognised by its first caption id, which survives links and changed settings. */
export const isFreePlay = ({ captions }: Timeline): boolean => captions[0]?.id === 'free-play';

/** ms on the screen for 1 µs of the cluster: ten times slower than real time. */
const WALL_MS_PER_MICRO = 0.01;
/** µs. A longer wait is shortened, except for its start and for the flight of the message that ends it. */
const LONG_WAIT_MICROS = 700_000;
const KEPT_BEFORE_FOLD_MICROS = 120_000;
const FLIGHT_MICROS = 100_000;
/** ms between the answer to an acks=1 record and its first copy: time enough to crash the leader. */
const CRASH_WINDOW_MS = 2400;
/** The controllers' connections are not slowed, so the last `QUICK_FLIGHT` µs before their moments take `QUICK_FLIGHT_WALL` ms. */
const QUORUM_MOMENT = /^(vote|quorum|metadata|controller)-/;
const [QUICK_FLIGHT, QUICK_FLIGHT_WALL] = [500, 1000];

/** Slow motion from one group of moments to the next. A long wait is folded, that is, skipped in at most 3.6 s. */
export function freePlaySchedule(begin: Mark, end: Mark, groups: readonly MomentGroup[]): PlaybackSchedule {
  const schedule = new ScheduleBuilder(begin);
  const travel = (to: Mark, minWall = 0, maxPosition?: number) =>
    schedule.go('travel', to, Math.max(minWall, (to.time - schedule.place.time) * WALL_MS_PER_MICRO), maxPosition);
  groups.forEach(({ place, kind }, index) => {
    const { position, time } = schedule.place;
    const wait = place.time - time;
    if (wait > LONG_WAIT_MICROS) {
      travel({ position, time: time + KEPT_BEFORE_FOLD_MICROS }, 0, place.position - 1);
      const until = place.time - (ARRIVALS.has(kind) ? FLIGHT_MICROS : 1);
      schedule.go('fold', { position, time: until }, Math.min(3600, 600 + wait / 3000), place.position - 1);
    }
    if (QUORUM_MOMENT.test(kind)) {
      travel({ position, time: Math.max(schedule.place.time, place.time - QUICK_FLIGHT) }, 0, place.position - 1);
      travel(place, QUICK_FLIGHT_WALL);
    } else travel(place, kind === 'pulled' && groups[index - 1]?.kind === 'acknowledged' ? CRASH_WINDOW_MS : 0);
  });
  travel(end);
  return schedule.build();
}

/**
 * How much faster than its schedule free play runs. A broker takes a producer's next request only after it has answered the one
 * before, so records that are sent in quick succession would otherwise queue for a whole round of replication.
 */
export function speedUpFactor({ producers, partitions }: Board): number {
  const isQueued = producers.some(({ waiting, inFlight }) => waiting > 0 && inFlight > 0);
  return isQueued && !partitions.some(({ underMinIsr }) => underMinIsr) ? 6 : 1;
}

/** While only idle fetches travel: about 20 frames a second. */
const DELAY_WITH_FETCHES_MS = 35;
/** While only the rings of parked requests move: about 12 frames a second. */
const DELAY_WITH_RINGS_MS = 68;

/**
 * How long (ms) the page may wait before the next frame. Free play never ends, and mostly shows only idle traffic:
 * small dots and slow rings, which need few frames.
 */
export function frameDelayMs({ messages, producers }: Board): number {
  if (messages.some(({ idle }) => !idle) || producers.some(({ waiting }) => waiting > 0)) return 0;
  return messages.some(({ kind }) => kind.startsWith('fetch')) ? DELAY_WITH_FETCHES_MS : DELAY_WITH_RINGS_MS;
}

/** After these commands a follower may fall behind, although no connection is broken. */
const DELAYING_COMMANDS = ['slow', 'slow-disk', 'hold-replica'];

/** How far (µs) free play is computed ahead: past a broker's session, and if a follower may lag, past its lag time. */
export function lookAheadMicros({ links }: Board, { acts }: Timeline): number {
  const mayLag =
    links.some(({ state }) => state !== 'slow') || acts.some(({ command }) => DELAYING_COMMANDS.includes(command));
  return mayLag ? 50_000_000 : 12_000_000;
}
