// Takes shots of a run at any place. It has a presenter of its own, so a shot has what the page would show there.

import type { Engine, Seen } from '../../engine/engine';
import { nothingSeen } from '../../engine/sight';
import { stopOf } from '../../engine/timeline';
import type { Mark } from '../../engine/view';
import type { Course, Place } from '../../model/course';
import { actSince } from '../../model/grouping';
import { hasOverview } from '../../model/picture';
import type { PlaybackPlan } from '../../model/playback_plan';
import { Presenter } from '../../model/presenter';
import type { Run } from '../../model/run';
import type { Shown, State } from '../../model/state';
import { type Frame, frameOf, sightOf } from '../../scene/frame';
import { partitionsOnStage } from '../../scene/stage/selection';
import type { Shot } from './picture';

export interface Interval {
  from: Mark;
  to: Mark;
}

/** What can be pictured: one run, or two side by side. */
export interface Camera {
  /** `from` and `to` are times (µs). */
  interval(from: number, to: number): Interval;
  /** How the page plays it, at least up to a place. */
  courseUpTo(end: Mark): Course;
  positionOf(place: Place): number;
  /** The places that tell an interval in a few stills. It may stop after more than `most`. */
  stills(interval: Interval, most: number): Mark[];
  shot(place: Mark, isPlaying?: boolean): Shot;
}

/** The user's choices that change what the stage shows. */
export type ViewOptions = Partial<Pick<State, 'openPartition' | 'overview' | 'idleMessages' | 'diskLayer'>>;

/** As many as the widest stage has cells. */
const RECORDS = 32;
/** Of the moments that follow a user's acts, at most so many are asked for their caption. */
const MOST_SAMPLES = 100;

/** Which logs are on the stage follows from a first board. Only a second one, asked for with this, has their records. */
export function sightFor(frame: Frame): Seen {
  const named = frame.board.partitions.filter(({ topic }) => frame.caption?.subjects.topics.includes(topic));
  const open = [...partitionsOnStage(frame), ...named.map(({ name }) => name)];
  return { ...nothingSeen, ...sightOf(frame, open), records: RECORDS, idle: true, fields: 6 };
}

/** It moves the run's session, so a run that is on screen needs a fork. */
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

  /** What happens at the very time `from` is still to come there, unless it leads to a caption. */
  interval(from: number, to: number): Interval {
    const { begin, captions } = this.run.timeline;
    const before = from <= begin.time ? begin.position : this.run.positionOf(from - 1);
    const first = captions.find(({ time }) => time === from)?.position ?? before;
    return { from: { position: first, time: from }, to: { position: this.run.positionOf(to), time: to } };
  }

  courseUpTo(end: Mark): Course {
    return this.#planUpTo(end).course;
  }

  #planUpTo(end: Mark): PlaybackPlan {
    this.#presenter.visited = end;
    this.#presenter.replan();
    return this.#presenter.plan as PlaybackPlan;
  }

  positionOf({ time, least, most }: Place): number {
    return this.run.positionAt(time, least, most);
  }

  /** One for each caption: where a story's step stops, or where a sentence about the user's act is first said. */
  stills({ from, to }: Interval, most: number): Mark[] {
    const { timeline } = this.run;
    const isWithin = ({ position }: Mark) => position >= from.position && position <= to.position;
    const moments = this.#planUpTo(to).groups.map(({ place }) => place);
    const narrated = moments.filter((place) => isWithin(place) && actSince(timeline, place.position) !== null);
    const samples = narrated.filter((_, index) => index % Math.ceil(narrated.length / MOST_SAMPLES) === 0);
    const places = [...timeline.captions.map(stopOf).filter(isWithin), ...samples];
    const stills: Mark[] = [];
    let before = '';
    for (const place of [...places.sort((a, b) => a.position - b.position), to]) {
      const { caption } = this.shot(place);
      const words = `${caption?.headline} ${caption?.text}`;
      if (words !== before && stills.push(place) > most) break;
      before = words;
    }
    return stills.length > 1 || from.time === to.time ? stills : [from, to];
  }

  shot(place: Mark, isPlaying = false): Shot {
    const isHere = ({ position, time }: Mark) => position === place.position && time === place.time;
    const glides = isPlaying && !this.run.timeline.captions.map(stopOf).some(isHere);
    const frame = { ...this.#frameAt(place), glides };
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
    const sight = sightFor(frame);
    if (JSON.stringify(sight) === JSON.stringify(presenter.sight)) return frame;
    presenter.sight = sight;
    return frameNow();
  }
}
