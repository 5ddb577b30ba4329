// How long each part of a run is shown. In Kafka a fetch takes a millisecond and a session ends after nine seconds, so no
// fixed speed shows both. Event pace gives each event time to be seen and shortens the waits. Steady pace keeps one ratio of
// model time to wall time. Both produce a schedule, so both can run backwards.
// Wall time is time on screen (ms); model time is in µs. A group is a set of moments shown as one. A fold is a shortened wait.

import { captionStop, type Timeline } from '../engine/timeline';
import type { Caption, Mark } from '../engine/view';
import { language } from '../text/language';
import { englishTextOf } from '../text/translation';
import { ALWAYS_SHOWN, type MomentGroup } from './grouping';
import { type PlaybackSchedule, ScheduleBuilder } from './schedule';

export type Pace = { kind: 'event'; speed: number } | { kind: 'steady'; rate: number };

/** Speed factors of event pace. */
export const EVENT_SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4];
/** Rates of steady pace, in model seconds per second. */
export const STEADY_RATES: readonly number[] = [0.001, 0.01, 0.1, 1, 10, 100, 1000];

const MILLISECOND = 1000;
const SECOND = 1_000_000;

/** Longer waits are shortened, except for the messages in flight at either end. */
const FOLD_ABOVE = 40 * MILLISECOND;
const KEPT_BEFORE_FOLD = 3 * MILLISECOND;
const KEPT_AFTER_FOLD = 4 * MILLISECOND;
const FOLD_WALL_MS = 900;
/** Moving to a group and holding it take at least this long (ms), so at most two are shown per second. */
const MIN_WALL_MS = 500;
/** Where a span of `DENSE_WINDOW` has more than `DENSE_GROUPS` groups, they are played at a steady pace. */
const DENSE_WINDOW = 5 * SECOND;
const DENSE_GROUPS = 100;
/** Slow enough to see that messages flow, not to follow one. */
const DENSE_WALL_PER_SECOND = 4_000;

/** Moments at which a message that matters arrives. */
export const ARRIVALS: ReadonlySet<string> = new Set([
  'appended',
  'pulled',
  'fetched',
  'high-watermark-moved',
  'acknowledged',
  'consumer-read',
  'produce-refused',
  'duplicate-recognised',
  'truncated',
  'vote-answered',
  'metadata-appended',
  'metadata-truncated',
  'controller-activated',
]);
/** A message takes up to `FLIGHT_MICROS` µs on a healthy network, and that is shown for `FLIGHT_WALL_MS` ms. */
const FLIGHT_MICROS = 500;
const FLIGHT_WALL_MS = 2200;

export function eventSchedule(timeline: Timeline, end: Mark, groups: readonly MomentGroup[]): PlaybackSchedule {
  const dense = denseGroups(groups);
  const captions = new Map(timeline.captions.map((caption) => [captionStop(caption).position, caption]));
  const schedule = new ScheduleBuilder(timeline.begin);
  groups.forEach((group, i) => {
    if (!dense[i]) {
      const held = holdFor(group, captions.get(group.place.position));
      const moves = group.place.time > schedule.place.time;
      if (moves && ARRIVALS.has(group.kind)) flyTo(schedule, group.place);
      else if (moves) travelTo(schedule, group.place, MIN_WALL_MS - held);
      schedule.hold(group, moves ? held : Math.max(held, MIN_WALL_MS));
    } else if (pausesDenseStretch(group) || !dense[i + 1]) {
      const span = group.place.time - schedule.place.time;
      schedule.go('travel', group.place, (span / SECOND) * DENSE_WALL_PER_SECOND);
      if (pausesDenseStretch(group)) schedule.hold(group, holdFor(group, captions.get(group.place.position)));
    }
  });
  if (end.time > schedule.place.time) travelTo(schedule, end, 0);
  return schedule.build();
}

export function steadySchedule(timeline: Timeline, end: Mark, rate: number): PlaybackSchedule {
  const schedule = new ScheduleBuilder(timeline.begin);
  schedule.go('travel', end, (end.time - timeline.begin.time) / MILLISECOND / rate);
  return schedule.build();
}

/** From a place to a later one close by: one step, shown as it would be at event pace. */
export function glide(from: Mark, to: Mark): PlaybackSchedule {
  const schedule = new ScheduleBuilder(from);
  schedule.go('travel', to, Math.min(450, travelWallMs(Math.abs(to.time - from.time))));
  return schedule.build();
}

/** Even a dense stretch pauses for a new leader or a caption. */
function pausesDenseStretch({ weight, captionCount: captions }: MomentGroup): boolean {
  return weight >= ALWAYS_SHOWN || captions > 0;
}

/** How long (ms) playback pauses at a group: longer for a more important moment, and long enough to read a caption. */
function holdFor(group: MomentGroup, caption: Caption | undefined): number {
  const forMoment = group.weight < 4 ? 0 : 150 * (group.weight - 2);
  if (group.captionCount === 0) return forMoment;
  const letters = caption === undefined ? 0 : (language ? englishTextOf(caption) : caption.headline + caption.text).length;
  return Math.max(forMoment, Math.min(5000, 1200 + 20 * letters));
}

/** Wall time grows with the logarithm of model time. */
function travelWallMs(micros: number): number {
  return Math.min(1600, 300 + 350 * Math.log2(1 + micros / MILLISECOND));
}

/** The last stretch before an arrival is slow enough to follow the message. */
function flyTo(schedule: ScheduleBuilder, to: Mark): void {
  const { position, time } = schedule.place;
  if (to.time - time > FLIGHT_MICROS)
    travelTo(schedule, { position, time: to.time - FLIGHT_MICROS }, 0, to.position - 1);
  schedule.go('travel', to, Math.max(MIN_WALL_MS, ((to.time - schedule.place.time) / FLIGHT_MICROS) * FLIGHT_WALL_MS));
}

/** One idle round: the wait for a timer, then an answer and the next request in flight. */
export function idleRoundSchedule(from: Mark, timer: number, to: Mark): PlaybackSchedule {
  const schedule = new ScheduleBuilder(from);
  schedule.go(
    'travel',
    { position: from.position, time: timer },
    timer - from.time > FOLD_ABOVE ? FOLD_WALL_MS : 0,
    to.position,
  );
  schedule.go('travel', to, FLIGHT_WALL_MS, to.position);
  return schedule.build();
}

/** How long (µs) an idle round takes after its timer. */
export const ROUTINE = 2 * FLIGHT_MICROS;

/** Adds the way to a place. A long wait is folded (shortened). `most` is the highest position shown on the way. */
function travelTo(schedule: ScheduleBuilder, to: Mark, minWall: number, most = to.position - 1): void {
  const from = schedule.place;
  const span = to.time - from.time;
  if (span <= FOLD_ABOVE) {
    schedule.go('travel', to, Math.max(minWall, travelWallMs(span)), most);
    return;
  }
  // The positions at the ends of a fold are unknown here. The engine finds them from the time.
  const within = (time: number): Mark => ({ position: from.position, time });

  schedule.go('travel', within(from.time + KEPT_BEFORE_FOLD), travelWallMs(KEPT_BEFORE_FOLD), most);
  schedule.go('fold', within(to.time - KEPT_AFTER_FOLD), FOLD_WALL_MS, most);
  schedule.go('travel', to, travelWallMs(KEPT_AFTER_FOLD), most);
}

/** For each group, whether the `DENSE_WINDOW` around it holds more than `DENSE_GROUPS` groups. */
function denseGroups(groups: readonly MomentGroup[]): boolean[] {
  let first = 0;
  let last = 0;
  return groups.map(({ place: { time } }) => {
    while ((groups[first] as MomentGroup).place.time < time - DENSE_WINDOW / 2) first++;
    while (last < groups.length && (groups[last] as MomentGroup).place.time <= time + DENSE_WINDOW / 2) last++;
    return last - first > DENSE_GROUPS;
  });
}
