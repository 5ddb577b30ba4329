// A course maps wall time to places in the run and back, as a chain of linear legs. Playback moves along it in either
// direction, and the scrubber and the lanes are drawn along it.

import type { Mark } from '../engine/view';
import type { Group } from './grouping';
import { firstWhere } from './sorted';

export type Gait =
  /** Model time passes: messages travel. */
  | 'travel'
  /** Time stands still, so that a moment can be read. */
  | 'hold'
  /** A long idle wait, shortened and labelled. */
  | 'fold';

export interface Leg {
  gait: Gait;
  from: Mark;
  to: Mark;
  /** The highest position within the leg. The engine finds the exact one from the time. */
  most: number;
  /** The moments that a hold shows as one. */
  group?: Group;
  /** ms of wall time from the begin of the course. */
  starts: number;
  ends: number;
}

export interface Course {
  legs: readonly Leg[];
  length: number;
}

/** Where a course is at a wall time: model time, and between which positions. */
export interface Place {
  time: number;
  /** The positions between which the engine has to find the one that belongs to the time; equal on a hold. */
  least: number;
  most: number;
  leg: Leg;
}

export class CourseBuilder {
  readonly #legs: Leg[] = [];
  #place: Mark;
  #wall = 0;

  constructor(begin: Mark) {
    this.#place = begin;
  }

  get place(): Mark {
    return this.#place;
  }

  /** What happens at the very end of a leg belongs to the next one, hence the default of `most`. */
  go(gait: Gait, to: Mark, wall: number, most = Math.max(this.#place.position, to.position - 1)): void {
    if (wall > 0) this.#legs.push({ gait, from: this.#place, to, most, starts: this.#wall, ends: this.#wall + wall });
    this.#wall += Math.max(0, wall);
    this.#place = to;
  }

  /** Adds a pause at a moment. */
  hold(group: Group, wall: number): void {
    if (wall <= 0) return;
    const { place } = group;
    const leg: Leg = {
      gait: 'hold',
      from: place,
      to: place,
      most: place.position,
      starts: this.#wall,
      ends: this.#wall + wall,
    };
    this.#legs.push(group.count > 1 ? { ...leg, group } : leg);
    this.#wall += wall;
    this.#place = place;
  }

  build(): Course {
    return { legs: this.#legs, length: this.#wall };
  }
}

export function placeAt(course: Course, wall: number): Place | undefined {
  const leg = course.legs[Math.max(0, firstWhere(course.legs, ({ starts }) => starts > wall) - 1)];
  if (leg === undefined) return undefined;
  const share = Math.min(1, Math.max(0, (wall - leg.starts) / (leg.ends - leg.starts)));
  const time = leg.from.time + share * (leg.to.time - leg.from.time);
  if (share === 1 && leg.to.position > leg.most) return { time, least: leg.to.position, most: leg.to.position, leg };
  return { time, least: leg.from.position, most: leg.most, leg };
}

/** The wall time at which a place is reached, or with `last` the time at which it is left. */
export function wallOf({ legs, length }: Course, place: Mark, last = false): number {
  // Legs are sorted by both start and end.
  const i = last
    ? firstWhere(legs, ({ from }) => after(from, place)) - 1
    : firstWhere(legs, ({ to }) => !after(place, to));
  const leg = legs[i];
  if (leg === undefined) return last ? 0 : length;
  return wallWithin(leg, place, last);
}

function wallWithin(leg: Leg, place: Mark, last: boolean): number {
  if (leg.gait === 'hold') return last ? leg.ends : leg.starts;
  const span = leg.to.time - leg.from.time;
  const share = span === 0 ? Number(after(place, leg.from)) : (place.time - leg.from.time) / span;
  return leg.starts + Math.min(1, Math.max(0, share)) * (leg.ends - leg.starts);
}

/** Compares by time, then by position. */
function after(a: Mark, b: Mark): boolean {
  return a.time > b.time || (a.time === b.time && a.position > b.position);
}
