// The plan for playing a run: where playback ends, its schedule (which maps time on screen to the run), and the stops
// that *Next* and *Back* lead to. The plan is rebuilt when the run or the pace changes, and only read during playback.
// Event pace gives each event time to be seen; steady pace keeps one ratio of model time to time on screen. An act is
// the user's if `isUserAction` is set, and otherwise the story's.

import type { ActView, Place } from '../../../types/view';
import { firstIndexWhere, lastWhere } from '../../engine/sorted';
import { captionStop, type Timeline } from '../../engine/timeline';
import type { ReadableRun } from '../run/readable_run';
import { clusterIndexOf, freePlaySchedule } from './free_play';
import { groupMoments, MIN_STOP_WEIGHT, type MomentGroup } from './grouping';
import { eventSchedule, type Pace, steadySchedule } from './pacing';
import type { PlaybackSchedule } from './schedule';

export interface PlaybackPlan {
  timeline: Timeline;
  /** The end of the part worth showing. */
  end: Place;
  schedule: PlaybackSchedule;
  /** The notable moments. A series of similar ones is one group, whose `weight` is its importance. */
  groups: readonly MomentGroup[];
  /** The partition that the user was looking at when the plan was made. */
  plannedPartition: string | null;
  isFreePlay: boolean;
  /** The index of the cluster that free play has started from. -1 if it was changed or is of an older version. */
  freePlayCluster: number;
  /** The command that makes the story a lesson, if it has one. */
  lesson: 'challenge' | 'design' | 'ask' | null;
}

/** The engine's timeline does not tell, because a `design` line is no part of the run. */
export const isDesignChallenge = (story: string): boolean => /^[ \t]*design[ \t]/im.test(story);

/** A challenge allows only its own moves. */
export const isChallenge = ({ lesson }: PlaybackPlan): boolean => lesson === 'challenge' || lesson === 'design';

/**
 * How much model time is shown after the last event. Free play and steady sending have a longer tail, and get a new
 * plan when that is played.
 */
const TAIL_MICROS = 5_000;
const FREE_PLAY_TAIL_MICROS = 1_500_000;

/** `visited` is the last place that the user went to. The plan reaches at least that far. */
export function planPlayback(
  run: ReadableRun,
  pace: Pace,
  openPartition: string | null,
  visited: Place | null,
): PlaybackPlan {
  const { timeline } = run;
  const plan = {
    timeline,
    plannedPartition: openPartition,
    isFreePlay: timeline.isFreePlay ?? false,
    lesson: timeline.lesson ?? (isDesignChallenge(run.story) ? ('design' as const) : null),
    freePlayCluster: timeline.isFreePlay ? clusterIndexOf(run.story) : -1,
  };
  if (plan.isFreePlay && pace.kind === 'event') {
    const { begin } = timeline;
    const allGroups = groupMoments(timeline, timeline.end, openPartition);
    const groups = allGroups.filter(({ weight }) => weight >= MIN_STOP_WEIGHT);
    const lastTime = Math.max((groups.at(-1)?.place ?? begin).time, (visited ?? begin).time);
    const end = placeAtTimeOrEnd(run, lastTime + FREE_PLAY_TAIL_MICROS);
    const schedule = freePlaySchedule(begin, end, groups, timeline.steady);
    return { ...plan, end, groups, schedule, lesson: null };
  }
  const end = pace.kind === 'steady' ? timeline.end : endWorthShowing(run, visited);
  const groups = groupMoments(timeline, end, openPartition);
  if (pace.kind === 'steady') return { ...plan, end, groups, schedule: steadySchedule(timeline, end, pace.rate) };
  return { ...plan, end, groups, schedule: eventSchedule(timeline, end, groups) };
}

const placeAtTimeOrEnd = (run: ReadableRun, time: number): Place =>
  time < run.timeline.end.time ? { position: run.positionAtTime(time), time } : run.timeline.end;

/** Trims an idle tail from the run, unless the user went there. */
function endWorthShowing(run: ReadableRun, visited: Place | null): Place {
  const { begin, end, moments, captions, acts } = run.timeline;
  const lastEvents = [moments.at(-1), captions.map(captionStop).at(-1), acts.at(-1)];
  const lastTime = Math.max(begin.time, ...lastEvents.map((event) => event?.time ?? 0));
  const isStillSending = run.timeline.steady?.live.at(-1)?.to === end.time;
  if (isStillSending) return placeAtTimeOrEnd(run, Math.max(lastTime, visited?.time ?? 0) + FREE_PLAY_TAIL_MICROS);
  const tailEnd = lastTime + TAIL_MICROS;
  if (visited !== null && visited.time > tailEnd) return visited.position > end.position ? end : visited;
  return placeAtTimeOrEnd(run, tailEnd);
}

const nextMoment = (groups: readonly MomentGroup[], position: number): Place | undefined =>
  groups[firstIndexWhere(groups, ({ place }) => place.position > position)]?.place;

/** Where *Next* leads from a position: to the next caption, or where there is none to the next moment. */
export function nextStop({ timeline, groups }: PlaybackPlan, position: number): Place | null {
  const stop = timeline.captions.map(captionStop).find((stop) => stop.position > position);
  return stop ?? nextMoment(groups, position) ?? null;
}

/** The story's acts up to the next stop. */
export function actsUntilNextStop(plan: PlaybackPlan, position: number): readonly ActView[] {
  const stop = nextStop(plan, position);
  if (stop === null) return [];
  return plan.timeline.acts.filter(
    (act) => !act.isUserAction && act.position > position && act.position <= stop.position,
  );
}

/**
 * The story's acts after the next stop. Empty until a record has been acknowledged, so that no user skips that moment.
 */
export function actsAfterNextStop(plan: PlaybackPlan, position: number): readonly ActView[] {
  const { acts, begin, moments } = plan.timeline;
  const isPast = (moment: Place) => moment.position > begin.position && moment.position <= position;
  const isAcknowledged = moments.some((moment) => moment.kind === 'acknowledged' && isPast(moment));
  const stop = nextStop(plan, position);
  return isAcknowledged && stop !== null ? acts.filter((act) => !act.isUserAction && act.position > stop.position) : [];
}

type PlanAtPlace = PlaybackPlan & Place;

/** The moment after the place on screen (`by` is 1), or before it (-1). */
export function adjacentMoment({ timeline, end, groups, position, time }: PlanAtPlace, by: 1 | -1): Place {
  if (by > 0) return nextMoment(groups, position) ?? end;
  const isEarlier = ({ place }: MomentGroup) =>
    place.position < position || (place.position === position && place.time < Math.floor(time));
  return lastWhere(groups, isEarlier)?.place ?? timeline.begin;
}

/** Where *Back* leads: to the caption before, or after an act of the user to the moment before. */
export function previousStop(plan: PlanAtPlace): Place {
  const { captions, acts, begin } = plan.timeline;
  const hasUserActed = acts.some(({ isUserAction, position }) => isUserAction && position <= plan.position);
  if (captions.length === 0 || hasUserActed) return adjacentMoment(plan, -1);
  const stops = captions.map(captionStop);
  return stops.findLast(({ position }) => position < plan.position && position >= begin.position) ?? begin;
}
