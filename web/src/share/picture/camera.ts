// Captures a run at any moment for export. It uses its own `Presenter` (which turns a run into what is shown), so a shot has the
// caption and highlights that the page would show.

import type { Engine } from '../../engine/engine';
import { stopOf } from '../../engine/timeline';
import type { Mark } from '../../engine/view';
import type { Viewport } from '../../engine/viewport';
import { actSince } from '../../model/grouping';
import { hasOverview } from '../../model/picture';
import type { PlaybackPlan } from '../../model/playback_plan';
import { Presenter } from '../../model/presenter';
import type { Run } from '../../model/run';
import type { PlaybackSchedule, SchedulePoint } from '../../model/schedule';
import type { Shown, State } from '../../model/state';
import { type Frame, frameOf, viewportOf } from '../../scene/frame';
import { partitionsOnStage } from '../../scene/stage/selection';
import type { Shot } from './picture';

/** A `Mark` is a moment of a run: a step number (`position`) and a time. */
export interface Interval {
  from: Mark;
  to: Mark;
}

/** A source of shots, which are the moments to draw. It shows one run, or two side by side. */
export interface Camera {
  /** `from` and `to` are times (µs). */
  interval(from: number, to: number): Interval;
  /** The page's playback schedule, computed at least up to `end`. */
  scheduleUpTo(end: Mark): PlaybackSchedule;
  positionOf(place: SchedulePoint): number;
  /** The moments that summarise an interval in a few stills. It may stop early once it has more than `most`. */
  stills(interval: Interval, most: number): Mark[];
  shot(place: Mark, isPlaying?: boolean): Shot;
}

/** The user's choices that change what the stage shows. */
export type ViewOptions = Partial<Pick<State, 'openPartition' | 'overview' | 'idleMessages' | 'diskLayer'>>;

/** Records to request per log: as many as the widest stage has cells. */
const RECORDS_PER_LOG = 32;
/** After a user's act, captions are sampled at no more than this many moments. */
const MAX_SAMPLES = 100;

/** The viewport that includes the records of the logs on the stage. It takes a first board to know which logs those are. */
export function viewportFor(frame: Frame): Viewport {
  const named = frame.board.partitions.filter(({ topic }) => frame.caption?.subjects.topics.includes(topic));
  return viewportOf(frame, [...partitionsOnStage(frame), ...named.map(({ name }) => name)], RECORDS_PER_LOG);
}

/** Capturing seeks the run's session, so pass a fork if the run is on screen. */
export class RunCamera implements Camera {
  /** Where the page's playback ends: an idle tail is left out. */
  readonly endOfPlay: Mark;
  readonly #presenter: Presenter;

  constructor(
    engine: Engine,
    readonly run: Run,
    readonly story: string,
    options: ViewOptions = {},
  ) {
    const host = { engine, restart: () => {}, onRestart: () => () => {}, isDead: () => false };
    this.#presenter = new Presenter(host, () => {}, false);
    this.#presenter.set(options);
    this.#presenter.run = run;
    this.#presenter.replan();
    this.endOfPlay = (this.#presenter.plan as PlaybackPlan).end;
  }

  /** The interval starts before the events at the time `from`, or at the caption with that time if there is one. */
  interval(from: number, to: number): Interval {
    const { begin, captions } = this.run.timeline;
    const before = from <= begin.time ? begin.position : this.run.positionOf(from - 1);
    const first = captions.find(({ time }) => time === from)?.position ?? before;
    return { from: { position: first, time: from }, to: { position: this.run.positionOf(to), time: to } };
  }

  scheduleUpTo(end: Mark): PlaybackSchedule {
    return this.#planUpTo(end).schedule;
  }

  #planUpTo(end: Mark): PlaybackPlan {
    this.#presenter.replan(end);
    return this.#presenter.plan as PlaybackPlan;
  }

  positionOf({ time, least, most }: SchedulePoint): number {
    return this.run.positionAt(time, least, most);
  }

  /** One moment for each caption: where a story step stops, or where a sentence about the user's act first appears. */
  stills({ from, to }: Interval, most: number): Mark[] {
    const { timeline } = this.run;
    const isWithin = ({ position }: Mark) => position >= from.position && position <= to.position;
    const moments = this.#planUpTo(to).groups.map(({ place }) => place);
    const afterUserActs = moments.filter((place) => isWithin(place) && actSince(timeline, place.position) !== null);
    const samples = afterUserActs.filter((_, index) => index % Math.ceil(afterUserActs.length / MAX_SAMPLES) === 0);
    const places = [...timeline.captions.map(stopOf).filter(isWithin), ...samples];
    const stills: Mark[] = [];
    let previousText = '';
    for (const place of [...places.sort((a, b) => a.position - b.position), to]) {
      const { caption } = this.shot(place);
      const text = `${caption?.headline} ${caption?.text}`;
      if (text !== previousText && stills.push(place) > most) break;
      previousText = text;
    }
    return stills.length > 1 || from.time === to.time ? stills : [from, to];
  }

  shot(place: Mark, isPlaying = false): Shot {
    const isHere = ({ position, time }: Mark) => position === place.position && time === place.time;
    const animates = isPlaying && !this.run.timeline.captions.map(stopOf).some(isHere);
    const frame = { ...this.#frameAt(place), animates };
    const panes = [{ frame, hasOverview: hasOverview(this.#presenter.state) }];
    return { story: this.story, caption: frame.caption, panes };
  }

  #frameAt(place: Mark): Frame {
    const presenter = this.#presenter;
    const frameNow = () => {
      presenter.place(place);
      return frameOf(presenter.state, presenter.state.shown as Shown, false);
    };
    const frame = frameNow();
    const viewport = viewportFor(frame);
    if (JSON.stringify(viewport) === JSON.stringify(presenter.viewport)) return frame;
    presenter.viewport = viewport;
    return frameNow();
  }
}
