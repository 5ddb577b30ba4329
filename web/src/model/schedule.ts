// A schedule maps wall time to places in the run and back, as a chain of linear segments. Playback moves along it in either
// direction, and the scrubber and the lanes are drawn along it.
// Wall time is time on screen (ms). A place, or `Mark`, is a position together with a model time (µs).

import { firstIndexWhere } from '../engine/sorted';
import type { Mark } from '../engine/view';
import type { MomentGroup } from './grouping';

export type SegmentMode =
  /** Model time passes: messages travel. */
  | 'travel'
  /** Time stands still, so that a moment can be read. */
  | 'hold'
  /** A long idle wait, shortened and labelled. */
  | 'fold';

export interface Segment {
  mode: SegmentMode;
  from: Mark;
  to: Mark;
  /** The highest position within the segment. The engine finds the exact one from the time. */
  maxPosition: number;
  /** Set on a 'hold' that shows several moments as one. */
  group?: MomentGroup;
  /** `starts` and `ends` are ms of wall time from the start of the schedule. */
  startMs: number;
  endMs: number;
}

export interface PlaybackSchedule {
  segments: readonly Segment[];
  durationMs: number;
}

/** The point of a schedule at a wall time: a model time, and the range of positions that it may belong to. */
export interface SchedulePoint {
  time: number;
  /** The engine finds the exact position within these bounds from the time. They are equal on a hold. */
  minPosition: number;
  maxPosition: number;
  segment: Segment;
}

export class ScheduleBuilder {
  readonly #segments: Segment[] = [];
  #place: Mark;
  #wall = 0;

  constructor(begin: Mark) {
    this.#place = begin;
  }

  get place(): Mark {
    return this.#place;
  }

  /** Appends a segment of `wall` ms. By default `most` excludes the step at `to`, which belongs to the next segment. */
  go(mode: SegmentMode, to: Mark, wall: number, most = Math.max(this.#place.position, to.position - 1)): void {
    if (wall > 0)
      this.#segments.push({ mode, from: this.#place, to, maxPosition: most, startMs: this.#wall, endMs: this.#wall + wall });
    this.#wall += Math.max(0, wall);
    this.#place = to;
  }

  /** Adds a pause at a moment. */
  hold(group: MomentGroup, wall: number): void {
    if (wall <= 0) return;
    this.#place = group.place;
    this.go('hold', group.place, wall);
    if (group.count > 1) (this.#segments.at(-1) as Segment).group = group;
  }

  build(): PlaybackSchedule {
    return { segments: this.#segments, durationMs: this.#wall };
  }
}

export function pointAt(schedule: PlaybackSchedule, wall: number): SchedulePoint | undefined {
  const segment = schedule.segments[Math.max(0, firstIndexWhere(schedule.segments, ({ startMs: starts }) => starts > wall) - 1)];
  if (segment === undefined) return undefined;
  const fraction = Math.min(1, Math.max(0, (wall - segment.startMs) / (segment.endMs - segment.startMs)));
  const time = segment.from.time + fraction * (segment.to.time - segment.from.time);
  if (fraction === 1 && segment.to.position > segment.maxPosition)
    return { time, minPosition: segment.to.position, maxPosition: segment.to.position, segment };
  return { time, minPosition: segment.from.position, maxPosition: segment.maxPosition, segment };
}

/** The wall time at which a place is reached, or with `last` the time at which it is left. */
export function wallMsAt({ segments, durationMs: length }: PlaybackSchedule, place: Mark, last = false): number {
  // Segments are sorted by both start and end.
  const i = last
    ? firstIndexWhere(segments, ({ from }) => isAfter(from, place)) - 1
    : firstIndexWhere(segments, ({ to }) => !isAfter(place, to));
  const segment = segments[i];
  if (segment === undefined) return last ? 0 : length;
  return wallWithin(segment, place, last);
}

function wallWithin(segment: Segment, place: Mark, last: boolean): number {
  if (segment.mode === 'hold') return last ? segment.endMs : segment.startMs;
  const span = segment.to.time - segment.from.time;
  const fraction = span === 0 ? Number(isAfter(place, segment.from)) : (place.time - segment.from.time) / span;
  return segment.startMs + Math.min(1, Math.max(0, fraction)) * (segment.endMs - segment.startMs);
}

/** Compares by time, then by position. */
function isAfter(a: Mark, b: Mark): boolean {
  return a.time > b.time || (a.time === b.time && a.position > b.position);
}
