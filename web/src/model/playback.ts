// Advances along a playback schedule in wall time (ms on screen), one animation frame at a time.

import type { Mark } from '../engine/view';
import { type PlaybackSchedule, pointAt, type SchedulePoint, wallMsAt } from './schedule';

export type Direction = 'forwards' | 'backwards';

/** Caps the time of a frame (ms), so that playback does not jump after a hidden tab or a long task. */
const MAX_FRAME_MS = 100;

export class Playback {
  #schedule: PlaybackSchedule | null = null;
  #direction: Direction = 'forwards';
  #wallMs = 0;
  #targetWallMs = 0;
  #lastFrameTime: number | null = null;
  speed = 1;

  get direction(): Direction | null {
    return this.#schedule === null ? null : this.#direction;
  }

  /** Plays from a place, skipping the schedule's pause there, if any, up to `until` or the end of the schedule. */
  start(schedule: PlaybackSchedule, from: Mark, direction: Direction, until?: Mark): void {
    const forwards = direction === 'forwards';
    this.#schedule = schedule;
    this.#direction = direction;
    this.#wallMs = wallMsAt(schedule, from, forwards);
    this.#targetWallMs = until === undefined ? (forwards ? schedule.durationMs : 0) : wallMsAt(schedule, until);
    this.#lastFrameTime = null;
  }

  /** Switches to a rebuilt schedule, keeping place and direction. */
  follow(schedule: PlaybackSchedule, at: Mark): void {
    if (this.#schedule === null) return;
    const before = this.#lastFrameTime;
    this.start(schedule, at, this.#direction);
    this.#lastFrameTime = before;
  }

  stop(): void {
    this.#schedule = null;
  }

  /** The place at this frame, and whether it is the last one. */
  advance(now: number): { place: SchedulePoint; ended: boolean } | null {
    if (this.#schedule === null) return null;
    const passed = this.#lastFrameTime === null ? 0 : Math.min(MAX_FRAME_MS, now - this.#lastFrameTime);
    this.#lastFrameTime = now;
    const forwards = this.#direction === 'forwards';
    const next = this.#wallMs + (forwards ? passed : -passed) * this.speed;
    const ended = forwards ? next >= this.#targetWallMs : next <= this.#targetWallMs;
    this.#wallMs = ended ? this.#targetWallMs : next;
    const place = pointAt(this.#schedule, this.#wallMs);
    if (ended || place === undefined) this.#schedule = null;
    return place === undefined ? null : { place, ended };
  }
}

/** Merges any number of requests into one callback per animation frame. */
export class FrameScheduler {
  readonly #work: (now: number) => void;
  #requestId: number | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The time of the last frame, and how long after the one before it came (ms). */
  #lastFrameMs = 0;
  #frameIntervalMs = 0;

  constructor(work: (now: number) => void) {
    this.#work = work;
  }

  /**
   * Waits `delay` ms first, unless frames are slow anyway or their clock is frozen. A request without a delay cancels a
   * pending delay.
   */
  request(delay = 0): void {
    clearTimeout(this.#timer);
    if (delay > 0 && this.#frameIntervalMs > 0 && this.#frameIntervalMs < MAX_FRAME_MS) {
      this.#timer = setTimeout(() => this.request(), delay);
      return;
    }
    this.#requestId ??= requestAnimationFrame((now) => {
      this.#requestId = null;
      this.#frameIntervalMs = now - this.#lastFrameMs;
      this.#lastFrameMs = now;
      this.#work(now);
    });
  }

  cancel(): void {
    clearTimeout(this.#timer);
    if (this.#requestId !== null) cancelAnimationFrame(this.#requestId);
    this.#requestId = null;
  }
}
