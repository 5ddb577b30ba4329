// How long each part of a run is shown. In Kafka a fetch takes a millisecond and a session ends after nine seconds, so no
// fixed speed shows both. Event pace gives each event time to be seen and shortens the waits. Steady pace keeps one ratio of
// model time to wall time. Both produce a course, so both can run backwards.

import { stopOf, type Timeline } from '../engine/timeline';
import type { Caption, Mark } from '../engine/view';
import { language } from '../text/language';
import { inEnglish } from '../text/translation';
import { type Course, CourseBuilder } from './course';
import { ALWAYS_SEEN, type Group } from './grouping';

export type Pace = { kind: 'event'; speed: number } | { kind: 'steady'; rate: number };

/** Speed factors of event pace. */
export const eventSpeeds: readonly number[] = [0.25, 0.5, 1, 2, 4];
/** Rates of steady pace, in model seconds per second. */
export const steadyRates: readonly number[] = [0.001, 0.01, 0.1, 1, 10, 100, 1000];

const MILLISECOND = 1000;
const SECOND = 1_000_000;

/** Longer waits are shortened, except for the messages in flight at either end. */
const FOLD_ABOVE = 40 * MILLISECOND;
const KEPT_BEFORE_FOLD = 3 * MILLISECOND;
const KEPT_AFTER_FOLD = 4 * MILLISECOND;
const FOLD_WALL = 900;
/** A group and the way to it take at least this long: at most two in a second. */
const LEAST_WALL = 500;
/** Where this window has more than `DENSE_GROUPS` groups, they are played at a steady pace. */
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
/** A message takes up to so long (µs) on a healthy network, and that is shown for so long (ms). */
const FLIGHT = 500;
const FLIGHT_WALL = 2200;

export function eventCourse(timeline: Timeline, end: Mark, groups: readonly Group[]): Course {
  const dense = denseGroups(groups);
  const captions = new Map(timeline.captions.map((caption) => [stopOf(caption).position, caption]));
  const course = new CourseBuilder(timeline.begin);
  groups.forEach((group, i) => {
    if (!dense[i]) {
      const held = holdFor(group, captions.get(group.place.position));
      const moves = group.place.time > course.place.time;
      if (moves && ARRIVALS.has(group.kind)) flyTo(course, group.place);
      else if (moves) travelTo(course, group.place, LEAST_WALL - held);
      course.hold(group, moves ? held : Math.max(held, LEAST_WALL));
    } else if (isSeenInACrowd(group) || !dense[i + 1]) {
      const span = group.place.time - course.place.time;
      course.go('travel', group.place, (span / SECOND) * DENSE_WALL_PER_SECOND);
      if (isSeenInACrowd(group)) course.hold(group, holdFor(group, captions.get(group.place.position)));
    }
  });
  if (end.time > course.place.time) travelTo(course, end, 0);
  return course.build();
}

export function steadyCourse(timeline: Timeline, end: Mark, rate: number): Course {
  const course = new CourseBuilder(timeline.begin);
  course.go('travel', end, (end.time - timeline.begin.time) / MILLISECOND / rate);
  return course.build();
}

/** From a place to a later one close by: one step, shown as it would be at event pace. */
export function glide(from: Mark, to: Mark): Course {
  const course = new CourseBuilder(from);
  course.go('travel', to, Math.min(450, travelWall(Math.abs(to.time - from.time))));
  return course.build();
}

/** Even a dense stretch pauses for a new leader or a caption. */
function isSeenInACrowd({ weight, captions }: Group): boolean {
  return weight >= ALWAYS_SEEN || captions > 0;
}

function holdFor(group: Group, caption: Caption | undefined): number {
  const seen = group.weight < 4 ? 0 : 150 * (group.weight - 2);
  if (group.captions === 0) return seen;
  const letters = caption === undefined ? 0 : (language ? inEnglish(caption) : caption.headline + caption.text).length;
  return Math.max(seen, Math.min(5000, 1200 + 20 * letters));
}

/** Wall time grows with the logarithm of model time. */
function travelWall(micros: number): number {
  return Math.min(1600, 300 + 350 * Math.log2(1 + micros / MILLISECOND));
}

/** The last stretch before an arrival is slow enough to follow the message. */
function flyTo(course: CourseBuilder, to: Mark): void {
  const { position, time } = course.place;
  if (to.time - time > FLIGHT) travelTo(course, { position, time: to.time - FLIGHT }, 0, to.position - 1);
  course.go('travel', to, Math.max(LEAST_WALL, ((to.time - course.place.time) / FLIGHT) * FLIGHT_WALL));
}

/** One round of routine: the wait for a timer, then an answer and the next request in flight. */
export function routineCourse(from: Mark, timer: number, to: Mark): Course {
  const course = new CourseBuilder(from);
  course.go(
    'travel',
    { position: from.position, time: timer },
    timer - from.time > FOLD_ABOVE ? FOLD_WALL : 0,
    to.position,
  );
  course.go('travel', to, FLIGHT_WALL, to.position);
  return course.build();
}

/** How long (µs) such a round takes after its timer. */
export const ROUTINE = 2 * FLIGHT;

function travelTo(course: CourseBuilder, to: Mark, least: number, most = to.position - 1): void {
  const from = course.place;
  const span = to.time - from.time;
  if (span <= FOLD_ABOVE) {
    course.go('travel', to, Math.max(least, travelWall(span)), most);
    return;
  }
  // Which position belongs to the ends of a fold only the engine knows; it finds them by the time.
  const within = (time: number): Mark => ({ position: from.position, time });

  course.go('travel', within(from.time + KEPT_BEFORE_FOLD), travelWall(KEPT_BEFORE_FOLD), most);
  course.go('fold', within(to.time - KEPT_AFTER_FOLD), FOLD_WALL, most);
  course.go('travel', to, travelWall(KEPT_AFTER_FOLD), most);
}

function denseGroups(groups: readonly Group[]): boolean[] {
  let first = 0;
  let last = 0;
  return groups.map(({ place: { time } }) => {
    while ((groups[first] as Group).place.time < time - DENSE_WINDOW / 2) first++;
    while (last < groups.length && (groups[last] as Group).place.time <= time + DENSE_WINDOW / 2) last++;
    return last - first > DENSE_GROUPS;
  });
}
