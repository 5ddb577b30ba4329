// Chooses the moments worth showing and groups the repeated ones. A cluster does most things once per replica, per partition
// or per retry; each such series is shown as one moment with a count.
// A row is a partition; the open row is the one that the user is looking at. A moment's weight is its importance.

import { firstIndexWhere } from '../engine/sorted';
import { type Moment, captionStop, type Timeline } from '../engine/timeline';
import type { ActMark, Caption, Mark } from '../engine/view';
import { isInternal } from './partition_name';

/** Moments that are shown as one. */
export interface MomentGroup {
  /** Where it is shown: after its last moment, or for a retry loop after the first. */
  place: Mark;
  /** The kind of its most important moment. */
  kind: string;
  weight: number;
  partition: string | null;
  count: number;
  /** The time from its first moment to its last (µs). */
  durationMicros: number;
  /** For how many captions playback pauses here. */
  captionCount: number;
}

/** Moments below this weight are not shown, such as an idle fetch or a heartbeat. */
const MIN_WEIGHT = 3;
/** From this weight on (leader changes, actions, findings) a moment is shown even outside the rows in focus. */
export const ALWAYS_SHOWN = 9;
/** With more partitions than this, the default focus is only the open row. */
const FEW_ROWS = 8;
const MILLISECOND = 1000;
/** Attempts up to this far apart (µs) are one retry loop. A client backs off for up to 1.2 s. */
const MAX_RETRY_GAP_MICROS = 2_000_000;
/** A loop begins when something is refused or lost … */
const STARTS_RETRY_LOOP: ReadonlySet<string> = new Set(['produce-refused', 'connection-lost']);
/** … goes on with what is tried again … */
const CONTINUES_RETRY_LOOP: ReadonlySet<string> = new Set([...STARTS_RETRY_LOOP, 'produce-sent']);
/** … and is over when it has worked, or nobody tries any more. */
const ENDS_RETRY_LOOP: ReadonlySet<string> = new Set(['acknowledged', 'refused', 'leader-changed']);

/** The last result for each time line. A long run takes tens of milliseconds to group. */
const cached = new WeakMap<Timeline, { key: string; groups: readonly MomentGroup[] }>();

/** Groups of moments up to a place, and the captions, in the order of the run. `open` is the row that is open on the board. */
export function groupMoments(timeline: Timeline, end: Mark, open: string | null = null): readonly MomentGroup[] {
  const key = `${firstFrom(timeline.moments, end.position + 1)} ${hasManyRows(timeline) ? open : null}`;
  const known = cached.get(timeline);
  const groups = known?.key === key ? known.groups : computeGroups(timeline, end, open);
  cached.set(timeline, { key, groups });
  return groups;
}

function computeGroups(timeline: Timeline, end: Mark, open: string | null): MomentGroup[] {
  const grouping = new Grouping();
  const focus = new Focus(timeline, open);
  let step: Moment[] = [];
  for (const moment of timeline.moments) {
    if (moment.position > end.position) break;
    if (step[0] !== undefined && step[0].position !== moment.position) {
      grouping.add(step);
      step = [];
    }
    if (isShown(moment, timeline.begin, focus)) step.push(moment);
  }
  grouping.add(step);
  return withCaptions(grouping.groups, timeline);
}

/** False if no group can lie after this position. */
export function mayShowAfter({ moments, captions }: Timeline, position: number): boolean {
  const later = moments.slice(firstFrom(moments, position + 1));
  return later.some(({ weight }) => weight >= MIN_WEIGHT) || captions.some((one) => captionStop(one).position > position);
}

export function hasManyRows({ partitions }: Timeline): boolean {
  return partitions.length > FEW_ROWS;
}

function isShown({ position, weight, partition }: Moment, begin: Mark, focus: Focus): boolean {
  if (position <= begin.position || weight < MIN_WEIGHT) return false;
  if (weight >= ALWAYS_SHOWN || partition === null) return true;
  return focus.rowsAt(position)?.has(partition) ?? !isInternal(partition);
}

class Grouping {
  readonly groups: MomentGroup[] = [];
  /** By kind: the last group of that kind, and the time of its first moment. */
  readonly #recent = new Map<string, { group: MomentGroup; since: number }>();
  /** By partition: a retry loop that goes on, and the time of its last try. */
  readonly #retryLoops = new Map<string | null, { group: MomentGroup; since: number; last: number }>();

  /** Adds the moments of one step, as a new group or to an existing one. */
  add(step: readonly Moment[]): void {
    const [first] = step;
    if (first === undefined) return;
    const main = step.reduce((a, b) => (b.weight > a.weight ? b : a));
    const { position, time, kind, weight, partition } = main;
    for (const moment of step) if (ENDS_RETRY_LOOP.has(moment.kind)) this.#retryLoops.delete(moment.partition);
    const loop = this.#retryLoops.get(partition);
    if (loop !== undefined && CONTINUES_RETRY_LOOP.has(kind) && time - loop.last <= MAX_RETRY_GAP_MICROS) {
      loop.last = time;
      loop.group.count += step.length;
      loop.group.durationMicros = time - loop.since;
      return;
    }
    const recent = this.#recent.get(kind);
    if (recent !== undefined && time - recent.since <= MILLISECOND) {
      const { group } = recent;
      group.place = { position, time };
      group.count += step.length;
      group.durationMicros = time - recent.since;
      return;
    }
    const group = { place: { position, time }, kind, weight, partition, count: step.length, durationMicros: 0, captionCount: 0 };
    this.groups.push(group);
    this.#recent.set(kind, { group, since: time });
    if (STARTS_RETRY_LOOP.has(kind)) this.#retryLoops.set(partition, { group, since: time, last: time });
  }
}

/** Tracks the rows (partitions) in focus, that is, those whose moments are shown. Must be queried with ascending positions. */
class Focus {
  readonly #timeline: Timeline;
  readonly #userActs: readonly ActMark[];
  readonly #openRows: ReadonlySet<string> | null;
  readonly #partitions: ReadonlySet<string>;
  #captionIndex = -1;
  #actIndex = -1;
  /** The rows of the current caption; null if it names no partition. */
  #captionRows: ReadonlySet<string> | null;
  /** The rows of the latest action. */
  #actRows: ReadonlySet<string> | null = null;
  /** The rows in focus, up to the position of the next caption or action. */
  #current: ReadonlySet<string> | null = null;
  #nextChange = 0;

  constructor(timeline: Timeline, open: string | null) {
    this.#timeline = timeline;
    this.#userActs = timeline.acts.filter(({ byHand }) => byHand);
    // A group commits every few seconds. Following each commit to its replicas would take minutes.
    this.#partitions = new Set(timeline.partitions.filter((name) => !isInternal(name)));
    this.#openRows = open !== null && hasManyRows(timeline) ? new Set([open]) : null;
    this.#captionRows = this.#openRows;
  }

  /** Null means all rows. */
  rowsAt(position: number): ReadonlySet<string> | null {
    if (position >= this.#nextChange) {
      this.#current = this.#advanceTo(position);
      const next = [this.#timeline.captions[this.#captionIndex + 1], this.#userActs[this.#actIndex + 1]];
      this.#nextChange = Math.min(...next.map((mark) => mark?.position ?? Number.POSITIVE_INFINITY));
    }
    return this.#current;
  }

  #advanceTo(position: number): ReadonlySet<string> | null {
    const { captions } = this.#timeline;
    while ((captions[this.#captionIndex + 1]?.position ?? Number.POSITIVE_INFINITY) <= position) {
      this.#captionIndex += 1;
      const named = captions[this.#captionIndex]?.focus.filter((name) => this.#partitions.has(name)) ?? [];
      this.#captionRows = named.length > 0 ? new Set(named) : this.#openRows;
    }
    while ((this.#userActs[this.#actIndex + 1]?.position ?? Number.POSITIVE_INFINITY) <= position) {
      this.#actIndex += 1;
      const reached = firstPartitionAfter(this.#timeline, this.#userActs[this.#actIndex] as ActMark);
      this.#actRows =
        this.#openRows === null || reached === null ? this.#openRows : new Set([...this.#openRows, reached]);
    }
    const acted = this.#actIndex < 0 ? undefined : this.#userActs[this.#actIndex];
    const isSinceCaption = acted !== undefined && acted.position >= (captions[this.#captionIndex]?.position ?? 0);
    return isSinceCaption ? this.#actRows : this.#captionRows;
  }
}

/** Counts each caption in the group at its stop. A caption that stops where there is no group gets one of its own. */
function withCaptions(groups: MomentGroup[], { captions, begin }: Timeline): MomentGroup[] {
  // A group stands at its last moment, and others may have begun since its first one.
  const all = groups.sort((a, b) => a.place.position - b.place.position);
  const alone: MomentGroup[] = [];
  let i = 0;
  for (const { position, time } of captions.map(captionStop)) {
    if (position < begin.position) continue;
    while ((all[i]?.place.position ?? Number.POSITIVE_INFINITY) < position) i += 1;
    const there = all[i];
    const before = alone.at(-1);
    if (there?.place.position === position) there.captionCount += 1;
    else if (before?.place.position === position) before.captionCount += 1;
    else {
      const place = { position, time };
      alone.push({ place, kind: 'caption', weight: 0, partition: null, count: 0, durationMicros: 0, captionCount: 1 });
    }
  }
  return alone.length === 0 ? all : [...all, ...alone].sort((a, b) => a.place.position - b.place.position);
}

/** The caption in force at a position. */
export function captionAt({ captions }: Timeline, position: number): Caption | null {
  return captions.findLast((caption) => caption.position <= position) ?? null;
}

/** The user's action since the current caption, if any. After it the caption's focus no longer applies. */
export function userActSinceCaption(timeline: Timeline, position: number): ActMark | null {
  const act = timeline.acts.findLast((act) => act.byHand && act.position <= position);
  return act !== undefined && act.position >= (captionAt(timeline, position)?.position ?? 0) ? act : null;
}

/** The partitions in focus: those that the caption names, or after an act the first one that it affected. */
export function focusAt(timeline: Timeline, position: number): string[] {
  const act = userActSinceCaption(timeline, position);
  if (act === null) return captionAt(timeline, position)?.focus ?? [];
  const reached = firstPartitionAfter(timeline, act);
  return reached === null ? [] : [reached];
}

/** The first partition in which something happens after an act. */
function firstPartitionAfter({ moments }: Timeline, act: ActMark): string | null {
  for (let i = firstFrom(moments, act.position); i < moments.length; i++) {
    const partition = moments[i]?.partition ?? null;
    if (partition !== null && !isInternal(partition)) return partition;
  }
  return null;
}

/** The index of the first mark at or after a position. The marks are sorted. */
export function firstFrom(marks: readonly { position: number }[], position: number): number {
  return firstIndexWhere(marks, (mark) => mark.position >= position);
}
