// The plan for playing a run at a pace: its end, its schedule, and the moments to stop at. It is rebuilt when the run or the
// pace changes, and only read during playback.

import { firstIndexWhere, lastWhere } from '../engine/sorted';
import { captionStop, type Timeline } from '../engine/timeline';
import type { ActMark, Mark } from '../engine/view';
import { freePlaySchedule, isFreePlay } from './free_play';
import { groupMoments, type MomentGroup } from './grouping';
import { eventSchedule, type Pace, steadySchedule } from './pacing';
import type { Run } from './run';
import type { PlaybackSchedule } from './schedule';

export interface PlaybackPlan {
  timeline: Timeline;
  /** The end of the part worth showing. */
  end: Mark;
  schedule: PlaybackSchedule;
  groups: readonly MomentGroup[];
  /** The partition that was open on the board when the plan was made. */
  openPartition: string | null;
  /** Whether the run is free play. */
  isFreePlay: boolean;
  /** Whether the story is a challenge, or has questions. */
  lesson: 'challenge' | 'ask' | null;
}

/** After the last thing that happened, this much is shown (µs). */
const TAIL_MICROS = 5_000;

/** `open` is the partition that is open on the board, `visited` the last place that the user went to. */
export function planPlayback(run: Run, pace: Pace, open: string | null, visited: Mark | null): PlaybackPlan {
  const { timeline } = run;
  const live = isFreePlay(timeline);
  if (live && pace.kind === 'event') return planFreePlay(run, open, visited);
  const end = pace.kind === 'steady' ? timeline.end : endWorthShowing(run, timeline, visited);
  const groups = groupMoments(timeline, end, open);
  const schedule =
    pace.kind === 'event' ? eventSchedule(timeline, end, groups) : steadySchedule(timeline, end, pace.rate);
  return { timeline, end, schedule, groups, openPartition: open, isFreePlay: live, lesson: lessonIn(run.story) };
}

function lessonIn(story: string): PlaybackPlan['lesson'] {
  return /^[^\S\n]*challenge\s/im.test(story) ? 'challenge' : /^[^\S\n]*ask\s/im.test(story) ? 'ask' : null;
}

/** Free play is planned this far (µs) beyond the last thing that happens, and then planned again. */
const FREE_PLAY_TAIL_MICROS = 1_500_000;
/** Lighter moments, such as a lost connection, do not interrupt a shortened wait. */
const FREE_PLAY_MIN_WEIGHT = 4;

function planFreePlay(run: Run, open: string | null, visited: Mark | null): PlaybackPlan {
  const { timeline } = run;
  const { begin } = timeline;
  const groups = groupMoments(timeline, timeline.end, open).filter(({ weight }) => weight >= FREE_PLAY_MIN_WEIGHT);
  const time = Math.max((groups.at(-1)?.place ?? begin).time, (visited ?? begin).time) + FREE_PLAY_TAIL_MICROS;
  const end = time < timeline.end.time ? { position: run.positionAtTime(time), time } : timeline.end;
  return { timeline, end, schedule: freePlaySchedule(begin, end, groups), groups, openPartition: open, isFreePlay: true, lesson: null };
}

/** Trims an idle tail from the run, unless the user went there. */
function endWorthShowing(run: Run, { begin, end, moments, captions, acts }: Timeline, visited: Mark | null): Mark {
  const marks = [moments.at(-1), captions.map(captionStop).at(-1), acts.at(-1), begin];
  const last = Math.max(...marks.map((mark) => mark?.time ?? begin.time)) + TAIL_MICROS;
  if (visited !== null && visited.time > last) return visited.position > end.position ? end : visited;
  if (end.time <= last) return end;
  return { position: run.positionAtTime(last), time: last };
}

/** Where "next" leads from a position: to the next caption, or where there is none to the next moment. */
export function nextStop({ timeline, groups }: PlaybackPlan, position: number): Mark | null {
  const stop = timeline.captions.map(captionStop).find((stop) => stop.position > position);
  if (stop !== undefined) return stop;
  return groups[firstIndexWhere(groups, ({ place }) => place.position > position)]?.place ?? null;
}

/** The story's actions up to the next stop. */
export function actsUntilNextStop(plan: PlaybackPlan, position: number): readonly ActMark[] {
  const stop = nextStop(plan, position);
  if (stop === null) return [];
  return plan.timeline.acts.filter((act) => !act.byHand && act.position > position && act.position <= stop.position);
}

/**
 * The story's actions after the next stop. They are offered only after the first acknowledgement, so as not to distract from
 * it.
 */
export function actsAfterNextStop(plan: PlaybackPlan, position: number): readonly ActMark[] {
  const { acts, begin, moments } = plan.timeline;
  const isAcknowledged = moments.some(
    ({ kind, position: at }) => kind === 'acknowledged' && at > begin.position && at <= position,
  );
  const stop = nextStop(plan, position);
  return isAcknowledged && stop !== null ? acts.filter((act) => !act.byHand && act.position > stop.position) : [];
}

/** The moment after a place, or before it. */
export function adjacentMoment({ timeline, end, groups }: PlaybackPlan, { position, time }: Mark, by: 1 | -1): Mark {
  if (by > 0) return groups[firstIndexWhere(groups, ({ place }) => place.position > position)]?.place ?? end;
  const before = (place: Mark) =>
    place.position < position || (place.position === position && place.time < Math.floor(time));
  return lastWhere(groups, ({ place }) => before(place))?.place ?? timeline.begin;
}

/** Where "back" leads: to the caption before, or after an act of the user to the moment before. */
export function previousStop(plan: PlaybackPlan, place: Mark): Mark {
  const { captions, acts, begin } = plan.timeline;
  const goesByMoments =
    captions.length === 0 || acts.some(({ byHand, position }) => byHand && position <= place.position);
  return goesByMoments
    ? adjacentMoment(plan, place, -1)
    : (captions.map(captionStop).findLast(({ position }) => position < place.position && position >= begin.position) ??
        begin);
}
