// Moves along a course in wall time.

import type { Mark } from '../engine/view';
import { type Course, type Place, placeAt, wallOf } from './course';

export type Direction = 'forwards' | 'backwards';

/** Caps the time of a frame (ms), so that playback does not jump after a hidden tab or a long task. */
const LONGEST_FRAME = 100;

export class Playback {
  #course: Course | null = null;
  #direction: Direction = 'forwards';
  #wall = 0;
  #target = 0;
  #before: number | null = null;
  speed = 1;

  get direction(): Direction | null {
    return this.#course === null ? null : this.#direction;
  }

  /** Plays from a place, skipping any hold there, up to `until` or the end of the course. */
  start(course: Course, from: Mark, direction: Direction, until?: Mark): void {
    const forwards = direction === 'forwards';
    this.#course = course;
    this.#direction = direction;
    this.#wall = wallOf(course, from, forwards);
    this.#target = until === undefined ? (forwards ? course.length : 0) : wallOf(course, until);
    this.#before = null;
  }

  /** Switches to a rebuilt course, keeping place and direction. */
  follow(course: Course, at: Mark): void {
    if (this.#course === null) return;
    const before = this.#before;
    this.start(course, at, this.#direction);
    this.#before = before;
  }

  stop(): void {
    this.#course = null;
  }

  /** The place at this frame, and whether it is the last one. */
  advance(now: number): { place: Place; ended: boolean } | null {
    if (this.#course === null) return null;
    const passed = this.#before === null ? 0 : Math.min(LONGEST_FRAME, now - this.#before);
    this.#before = now;
    const forwards = this.#direction === 'forwards';
    const next = this.#wall + (forwards ? passed : -passed) * this.speed;
    const ended = forwards ? next >= this.#target : next <= this.#target;
    this.#wall = ended ? this.#target : next;
    const place = placeAt(this.#course, this.#wall);
    if (place === undefined) {
      this.#course = null;
      return null;
    }
    if (ended) this.#course = null;
    return { place, ended };
  }
}

/** Merges any number of requests into one callback per animation frame. */
export class Frames {
  readonly #work: (now: number) => void;
  #asked: number | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The time of the last frame, and how long after the one before it came (ms). */
  #last = 0;
  #interval = 0;

  constructor(work: (now: number) => void) {
    this.#work = work;
  }

  /**
   * Lets `rest` ms pass first, unless frames come slowly anyway or their clock stands still. A request without a rest ends the
   * one under way.
   */
  ask(rest = 0): void {
    clearTimeout(this.#timer);
    if (rest > 0 && this.#interval > 0 && this.#interval < LONGEST_FRAME) {
      this.#timer = setTimeout(() => this.ask(), rest);
      return;
    }
    this.#asked ??= requestAnimationFrame((now) => {
      this.#asked = null;
      this.#interval = now - this.#last;
      this.#last = now;
      this.#work(now);
    });
  }

  cancel(): void {
    clearTimeout(this.#timer);
    if (this.#asked !== null) cancelAnimationFrame(this.#asked);
    this.#asked = null;
  }
}
