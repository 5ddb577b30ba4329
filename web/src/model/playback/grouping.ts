// Chooses which moments playback shows, and groups the repeated ones. A cluster does most things once per replica, per
// partition or per retry; each such series is shown as one moment with a count. A moment is chosen by its `weight`,
// which is its importance from 1 to 10, and by whether its partition is in focus. The focus is what the current caption
// or the user's last act is about, or by default `openPartition`, the one that the user is looking at.

import type { ActView, Caption, Place } from '../../../types/view';
import { firstIndexWhere, lastWhere } from '../../engine/sorted';
import { captionStop, type Moment, type Timeline } from '../../engine/timeline';
import { userActsAfter } from '../run/branch';
import { isInternal } from '../subjects/partition_name';

/** It has the kind, weight and cues of its most important moment. */
export interface MomentGroup extends Pick<Moment, 'kind' | 'weight' | 'cues'> {
  /** Where it is shown: at its last moment, or for a retry loop at the first. */
  place: Place;
  count: number;
  /** The time from its first moment to its last. */
  durationMicros: number;
  /** For how many captions playback pauses here. */
  captionCount: number;
}

/** Moments below this weight are not shown, such as an idle fetch or a heartbeat. */
export const MIN_SHOWN_WEIGHT = 3;
/** Playback does not slow down for a group below this weight, such as a lost connection. */
export const MIN_STOP_WEIGHT = 4;
/**
 * From this weight on (leader changes, acts, violated invariants) a moment is shown even if its partition is not in
 * focus.
 */
export const ALWAYS_SHOWN_WEIGHT = 9;
/** With more partitions than this, only the open one is in focus by default. */
const MAX_PARTITIONS_IN_FOCUS = 8;
/** Moments of one kind within this time of the first are one group. */
const GROUP_SPAN_MICROS = 1000;
/** Attempts up to this far apart are one retry loop. A client backs off for up to 1.2 s. */
const MAX_RETRY_GAP_MICROS = 2_000_000;

/** The last result for each timeline. It is cached because a long run takes tens of milliseconds to group. */
const cache = new WeakMap<Timeline, { key: string; groups: readonly MomentGroup[] }>();

/** The groups of moments up to `end`, and the stops of all captions, in the order of the run. */
export function groupMoments(timeline: Timeline, end: Place, openPartition: string | null = null) {
  const momentCount = countUpTo(timeline.moments, end.position);
  const defaultFocus = openPartition !== null && hasManyPartitions(timeline) ? [openPartition] : null;
  const key = `${momentCount} ${defaultFocus}`;
  const cached = cache.get(timeline);
  if (cached?.key === key) return cached.groups;
  const focusChanges = focusChangesOf(timeline, defaultFocus);
  const isShown = ({ position, weight, partition }: Moment) => {
    if (position <= timeline.begin.position || weight < MIN_SHOWN_WEIGHT) return false;
    if (weight >= ALWAYS_SHOWN_WEIGHT || partition === null) return true;
    const focus = lastWhere(focusChanges, (change) => change.position <= position)?.focus;
    return focus?.includes(partition) ?? !isInternal(timeline, partition);
  };
  const groups = withCaptions(groupSeries(timeline.moments.slice(0, momentCount).filter(isShown)), timeline);
  cache.set(timeline, { key, groups });
  return groups;
}

export const hasManyPartitions = ({ partitions }: Timeline): boolean => partitions.length > MAX_PARTITIONS_IN_FOCUS;

/**
 * The moments of each step join their partition's retry loop, or a recent group of the same kind, or else start a
 * group.
 */
function groupSeries(moments: readonly Moment[]): MomentGroup[] {
  type Series = { group: MomentGroup; startTime: number };
  const series: Series[] = [];
  const latestByKind = new Map<string, Series>();
  const retryLoopByPartition = new Map<string | null, Series>();
  for (let next = 0; next < moments.length;) {
    const stepMoments = moments.slice(next, countUpTo(moments, (moments[next] as Moment).position));
    next += stepMoments.length;
    const mostImportant = stepMoments.reduce((a, b) => (b.weight > a.weight ? b : a));
    const { position, time, kind, cues, partition } = mostImportant;
    for (const each of stepMoments) if (each.cues.includes('ends-retries')) retryLoopByPartition.delete(each.partition);

    const loop = cues.includes('retry') ? retryLoopByPartition.get(partition) : undefined;
    const isRetry = loop !== undefined && time - (loop.startTime + loop.group.durationMicros) <= MAX_RETRY_GAP_MICROS;
    const latestOfKind = latestByKind.get(kind);
    const isRepetition = latestOfKind !== undefined && time - latestOfKind.startTime <= GROUP_SPAN_MICROS;
    const repeatedSeries = isRepetition ? latestOfKind : undefined;
    let target = isRetry ? loop : repeatedSeries;
    if (target === undefined) {
      target = { group: emptyGroup({ position, time }, mostImportant), startTime: time };
      series.push(target);
      latestByKind.set(kind, target);
      if (cues.includes('starts-retries')) retryLoopByPartition.set(partition, target);
    }
    if (!isRetry) target.group.place = { position, time };
    target.group.count += stepMoments.length;
    target.group.durationMicros = time - target.startTime;
  }
  // Sort, because a group is placed at its last moment, and other groups may have begun since its first.
  return series.map(({ group }) => group).sort((a, b) => a.place.position - b.place.position);
}

function emptyGroup(place: Place, { kind, weight, cues }: Pick<Moment, 'kind' | 'weight' | 'cues'>): MomentGroup {
  return { place, kind, weight, cues, count: 0, durationMicros: 0, captionCount: 0 };
}

const CAPTION_ONLY = { kind: 'caption', weight: 0, cues: [] };

/** Counts each caption in the group at which playback pauses for it. Where there is no group, an empty one is added. */
function withCaptions(groups: MomentGroup[], { captions, begin }: Timeline): MomentGroup[] {
  for (const stop of captions.map(captionStop).filter(({ position }) => position >= begin.position)) {
    const index = firstIndexWhere(groups, ({ place }) => place.position >= stop.position);
    if (groups[index]?.place.position !== stop.position) groups.splice(index, 0, emptyGroup(stop, CAPTION_ONLY));
    (groups[index] as MomentGroup).captionCount += 1;
  }
  return groups;
}

/**
 * The positions at which a caption or an act of the user changes the focus, in order. A null focus is all but internal
 * topics.
 */
function focusChangesOf(timeline: Timeline, defaultFocus: string[] | null) {
  const byCaptions = timeline.captions.map(({ position, focus }) => {
    // Internal topics never get the focus: showing every offset commit of a consumer group would take minutes.
    const focusable = focus.filter((name) => timeline.partitions.includes(name) && !isInternal(timeline, name));
    return { position, focus: focusable.length > 0 ? focusable : defaultFocus };
  });
  const byActs = userActsAfter(timeline).map((act) => ({
    position: act.position,
    focus: defaultFocus && [...defaultFocus, ...focusOfAct(timeline, act)],
  }));
  return [{ position: 0, focus: defaultFocus }, ...byCaptions, ...byActs].sort((a, b) => a.position - b.position);
}

export function captionAt({ captions }: Timeline, position: number): Caption | null {
  return captions.findLast((caption) => caption.position <= position) ?? null;
}

/** The user's last act since the current caption, if any. After it the caption's focus no longer applies. */
export function userActSinceCaption(timeline: Timeline, position: number): ActView | null {
  const act = timeline.acts.findLast((act) => act.isUserAction && act.position <= position);
  return act !== undefined && act.position >= (captionAt(timeline, position)?.position ?? 0) ? act : null;
}

/**
 * The focus at a position: what the caption names, or, after an act of the user, the first partition that the act
 * affected.
 */
export function focusAt(timeline: Timeline, position: number): string[] {
  const act = userActSinceCaption(timeline, position);
  return act === null ? (captionAt(timeline, position)?.focus ?? []) : focusOfAct(timeline, act);
}

/** The first partition in which something happens after an act; empty if there is none. */
function focusOfAct(timeline: Timeline, act: ActView): string[] {
  const { moments } = timeline;
  for (let index = countUpTo(moments, act.position - 1); index < moments.length; index++) {
    const partition = moments[index]?.partition;
    if (partition && !isInternal(timeline, partition)) return [partition];
  }
  return [];
}

/** How many of the sorted moments lie at or before a position. */
export function countUpTo(moments: readonly Moment[], position: number): number {
  return firstIndexWhere(moments, (moment) => moment.position > position);
}
