// Plays two runs side by side: the original, and one with a changed setting. Each counts model time (µs) from its own
// beginning, so one time finds the matching point in both. They share one playback schedule, which maps wall time (ms
// on screen) to model time.

import type { Engine } from '../../engine/engine';
import type { WhatIfReport } from '../../engine/explain';
import type { Moment, Timeline } from '../../engine/timeline';
import type { Board, Place } from '../../engine/view';
import type { Viewport } from '../../engine/viewport';
import { eventsNeeded } from '../run/recent_events';
import { Run } from '../run/run';
import type { Intent } from '../store/intent';
import type { ShownRun } from '../store/state';
import { FREE_PLAY_PRODUCERS, freePlaySchedule } from './free_play';
import { ALWAYS_SHOWN_WEIGHT, groupMoments, MIN_STOP_WEIGHT } from './grouping';
import { eventSchedule } from './pacing';
import { type Direction, FrameScheduler, Playback } from './playback';
import { type PlaybackSchedule, pointAt, wallMsAt } from './schedule';

/** The two runs number their steps differently, so their shared time line uses the time as the position too. */
export const placeAtTime = (time: number): Place => ({ position: time, time });

export class Comparison {
  /** The run as it was, and the changed one. */
  readonly runs: readonly [Run, Run];
  readonly schedule: PlaybackSchedule;
  /** The model time (µs) at which the shared time line ends. */
  readonly end: number;
  time: number;
  /** The partition that both stages show. */
  partition: string | null;
  /** Where *Back* and *Next* stop. */
  readonly #stopTimes: readonly number[];
  /** Free play has one producer for each value of acks. Those that the user has not used are not drawn. */
  readonly #unusedProducers: readonly string[];
  readonly #filteredBoards = new WeakMap<Board, Board>();
  readonly #playback = new Playback();
  readonly #frames = new FrameScheduler((now) => this.#advance(now));

  /** `onChange` is called whenever the time, the direction of play or the partition has changed. */
  constructor(
    engine: Engine,
    readonly report: WhatIfReport,
    isFreePlay: boolean,
    private readonly onChange: () => void,
  ) {
    this.runs = report.sides.map(({ story }) => new Run(engine, story)) as [Run, Run];
    this.partition = report.partition;
    const original = this.runs[0].timeline;
    const changed = this.runs[1].timeline;
    this.time = this.end = original.end.time;
    const usedProcesses = original.acts.flatMap(({ processes }) => processes);
    this.#unusedProducers = isFreePlay ? FREE_PLAY_PRODUCERS.filter((name) => !usedProcesses.includes(name)) : [];
    // Playback also stops at the first difference and at the end.
    const stopMoment = (time: number): Moment => ({
      ...placeAtTime(time),
      kind: 'stop',
      weight: ALWAYS_SHOWN_WEIGHT,
      cues: [],
      partition: null,
    });
    const moments = [...original.moments, ...changed.moments]
      .map((moment) => ({ ...moment, position: moment.time }))
      .concat(stopMoment(report.differenceTime ?? this.end), stopMoment(this.end))
      .sort((a, b) => a.time - b.time);
    const begin = placeAtTime(0);
    const end = placeAtTime(this.end);
    const shared: Timeline = { ...original, begin, end, moments, captions: [], acts: [] };
    // Repeated moments, such as one for each replica, are merged into groups. Playback stops at the important groups.
    const groups = groupMoments(shared, end, this.partition);
    const stops = groups.filter(({ weight }) => weight >= MIN_STOP_WEIGHT);
    this.#stopTimes = stops.map(({ place }) => place.time);
    this.schedule = isFreePlay ? freePlaySchedule(begin, end, stops) : eventSchedule(shared, end, groups);
  }

  get playing(): Direction | null {
    return this.#playback.direction;
  }

  /** The wall time (ms) at which the schedule reaches a model time. */
  wallMsAtTime(time: number): number {
    return time >= this.end ? this.schedule.durationMs : wallMsAt(this.schedule, placeAtTime(time));
  }

  /**
   * A copy of `base` that shows `runs[side]` at `time`. Captions are left out: they are true only of the run they were
   * written for.
   */
  shownRunAt(side: number, time: number, viewport: Viewport, base: ShownRun): ShownRun {
    const run = this.runs[side] as Run;
    const timeline = { ...run.timeline, captions: [] };
    const position = run.positionAtTime(time);
    const fullBoard = run.board(position, viewport);
    const producers = fullBoard.producers.filter(({ node }) => !this.#unusedProducers.includes(node));
    // The stage is redrawn whenever the board is another object, so each filtered board is cached.
    const board = this.#filteredBoards.get(fullBoard) ?? { ...fullBoard, producers };
    this.#filteredBoards.set(fullBoard, board);
    const recentEvents = run.session.latestEvents(position, eventsNeeded(timeline, board));
    const focus = this.partition === null ? [] : [this.partition];
    return { ...base, timeline, position, time, board, recentEvents, focus, caption: null, narration: null };
  }

  /**
   * Carries out a request of the user that moves in time or picks a partition, and returns true. Returns false for any
   * other.
   */
  handle(intent: Intent): boolean {
    // Sharing pauses first, so that the link has the time on screen. The intent itself is left to the caller.
    if (intent.kind === 'share') this.seek(this.time);
    if (intent.kind === 'play') this.#play(intent.direction);
    else if (intent.kind === 'pause') this.seek(this.time);
    else if (intent.kind === 'scrub') this.seek(pointAt(this.schedule, intent.wallMs)?.time ?? 0);
    else if (intent.kind === 'step' || intent.kind === 'moment') this.#step(intent.by);
    else if (intent.kind === 'next' || intent.kind === 'back') this.#step(intent.kind === 'next' ? 1 : -1);
    else if (intent.kind === 'open-partition') {
      this.partition = intent.partition;
      this.onChange();
    } else return false;
    return true;
  }

  seek(time: number): void {
    this.#playback.stop();
    this.time = Math.floor(Math.min(this.end, Math.max(0, time)));
    this.onChange();
  }

  free(): void {
    this.#frames.cancel();
    for (const run of this.runs) run.free();
  }

  #step(by: 1 | -1): void {
    if (by > 0) this.seek(this.#stopTimes.find((time) => time > this.time) ?? this.end);
    else this.seek(this.#stopTimes.findLast((time) => time < this.time) ?? 0);
  }

  #play(direction: Direction): void {
    if (direction === 'forwards' && this.time >= this.end) this.time = 0;
    this.#playback.start(this.schedule, placeAtTime(this.time), direction);
    this.#frames.request();
    this.onChange();
  }

  #advance(now: number): void {
    const frame = this.#playback.advance(now);
    if (frame === null) return;
    this.time = frame.point.time;
    if (!frame.isLast) this.#frames.request();
    this.onChange();
  }
}
