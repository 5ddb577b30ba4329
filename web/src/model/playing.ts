// Moving through the run: playing in either direction, steps, jumps, the pace, and playing on beyond the end.

import type { Mark } from '../engine/view';
import { playOnSteadily, playTo, searchOn, stoppedAt } from './beyond';
import { type Leg, type Place, placeAt, wallOf } from './course';
import { horizon, hurry, restBetweenFrames } from './free_play';
import { eventSpeeds, glide, type Pace, ROUTINE, routineCourse, steadyRates } from './pacing';
import { type Direction, Frames, Playback } from './playback';
import { momentBeside, nextStop, stopBefore } from './playback_plan';
import type { Presenter } from './presenter';
import type { Run } from './run';
import type { Shown, State } from './state';

/** Where motion is not wanted steady pace jumps, and no more often than this (ms). */
const STILL = 250;

/** Nothing is played and nothing is said of it. */
const atRest: Partial<State> = { playing: null, passing: null, stopped: null };

/** One press of "next" plays for at most so long (ms), however much lies between two captions. */
const LONGEST_STEP = 7000;

export class Playing {
  readonly #presenter: Presenter;
  readonly #playback = new Playback();
  readonly #frames: Frames;
  /** Playing is to go to the end of the run and beyond, not to a place before it. */
  #toEnd = false;
  /** While the run is played on in search of a moment. */
  #searching = false;
  /** When a still picture was shown last. */
  #jumped = 0;
  /** Factor on the speed, for this stretch of playing. */
  #haste = 1;
  /** Play was pressed after the last moment: if nothing more happens, the routine is shown instead of stopping again. */
  #mustMove = false;
  #showsRoutine = false;
  /** The next frame only paints what the user has just done; computing what follows would delay that picture. */
  #paintsFirst = false;

  /** Playback pauses for a suggestion that would pass too quickly: the first time, and when the page has invited it. */
  waitsForReader = true;

  readonly #beyond: () => void;

  /**
   * `guarded` does the work of a frame, and sees to the engine if it stops there. `beyond` is called at the end of the run
   * when it is to go on.
   */
  constructor(presenter: Presenter, guarded: (work: () => void) => void, beyond: () => void) {
    this.#presenter = presenter;
    this.#beyond = beyond;
    this.#frames = new Frames((now) => guarded(() => this.#frame(now)));
  }

  play(direction: Direction, until?: Mark): void {
    const { shown } = this.#presenter.state;
    if (shown === null || this.#presenter.run === null) return;
    const from = { position: shown.position, time: shown.time };
    this.#searching = false;
    this.#toEnd = direction === 'forwards' && until === undefined;
    const wall = wallOf(shown.course, from, true);
    const isAtEnd = this.#toEnd && wall >= shown.course.length;
    this.#mustMove = this.#toEnd && nextStop(shown, shown.position) === null;
    this.#showsRoutine = false;
    this.#haste = until === undefined ? 1 : Math.max(1, (wallOf(shown.course, until) - wall) / LONGEST_STEP);
    this.#presenter.set({ playing: direction, stopped: null, touched: true });
    if (isAtEnd) {
      this.#playback.stop();
      this.#paintsFirst = true;
      this.#beyond();
      return;
    }
    this.#playback.start(shown.course, from, direction, until);
    this.#frames.ask();
  }

  pause(): void {
    this.halt();
    this.#presenter.set({ playing: null, passing: null });
    this.#presenter.speak();
  }

  halt(): void {
    this.#playback.stop();
    this.#searching = false;
    this.#haste = 1;
    this.#presenter.run?.forgetAhead();
  }

  go(place: Mark): void {
    this.halt();
    this.#presenter.set({ ...atRest, touched: true });
    this.#presenter.place(place);
    this.#presenter.speak();
  }

  /** To a time beyond the end at which something is scheduled. */
  goAhead(time: number): void {
    const { run } = this.#presenter;
    if (run === null) return;
    const place = playTo(run, time);
    this.#presenter.visited = place;
    this.#presenter.replan();
    this.go(place);
  }

  scrub(wall: number): void {
    const { shown } = this.#presenter.state;
    if (shown === null || this.#presenter.run === null) return;
    const place = placeAt(shown.course, wall);
    if (place === undefined) return;
    this.halt();
    this.#presenter.set({ ...atRest, touched: true });
    this.#presenter.place({
      position: this.#presenter.run.positionAt(place.time, place.least, place.most),
      time: place.time,
    });
  }

  step(by: 1 | -1): void {
    const { shown } = this.#presenter.state;
    const { run } = this.#presenter;
    if (shown === null || run === null) return;
    const position = shown.position + by;
    if (position < run.timeline.begin.position) return;
    run.reach(position);
    if (position > run.timeline.end.position) {
      this.#presenter.set({ stopped: stoppedAt(run, shown) });
      return;
    }
    const to = { position, time: this.#presenter.timeOf(position) };
    if (position > shown.end.position) {
      this.#presenter.visited = to;
      this.#presenter.replan();
    }
    // Paused between two positions, the first step back is to the position itself.
    const target = by < 0 && shown.time > shown.board.time ? { position: shown.position, time: shown.board.time } : to;
    if (by < 0 || this.#presenter.state.reducedMotion || this.#presenter.state.playing !== null) {
      this.go(target);
      return;
    }
    this.#playback.start(glide({ position: shown.position, time: shown.time }, target), shown, 'forwards');
    this.#presenter.set({ ...atRest, touched: true });
    this.#frames.ask();
  }

  toMoment(by: 1 | -1): void {
    const { shown } = this.#presenter.state;
    if (shown !== null) this.go(momentBeside(shown, shown, by));
  }

  /** Plays to the next caption, or where there is none to the next moment; pressed again on the way, it jumps there. */
  next(): void {
    const { shown } = this.#presenter.state;
    if (shown === null) return;
    const target = nextStop(shown, shown.position);
    if (target === null) this.play('forwards');
    else if (this.#presenter.state.playing === null) this.play('forwards', target);
    else this.go(target);
  }

  back(): void {
    const { shown } = this.#presenter.state;
    if (shown !== null) this.go(stopBefore(shown, shown));
  }

  changePace(by: 1 | -1): void {
    const { pace } = this.#presenter.state;
    const [all, now] = pace.kind === 'event' ? [eventSpeeds, pace.speed] : [steadyRates, pace.rate];
    const next = all[all.indexOf(now) + by];
    if (next !== undefined)
      this.setPace(pace.kind === 'event' ? { kind: 'event', speed: next } : { kind: 'steady', rate: next });
  }

  setPace(pace: Pace): void {
    this.#presenter.set({ pace });
    this.#presenter.replan();
    const { shown } = this.#presenter.state;
    if (shown === null) return;
    this.#presenter.place({ position: shown.position, time: shown.time });
    if (this.#presenter.plan !== null) this.#playback.follow(this.#presenter.plan.course, shown);
  }

  #frame(now: number): void {
    const paintsFirst = this.#paintsFirst;
    this.#paintsFirst = false;
    if (this.#searching) {
      if (paintsFirst) this.#frames.ask();
      else this.#goOn();
      return;
    }
    const { pace, shown, reducedMotion } = this.#presenter.state;
    this.#playback.speed = pace.kind === 'event' ? pace.speed * (shown?.live ? hurry(shown.board) : this.#haste) : 1;
    const step = this.#playback.advance(now);
    if (step === null || this.#presenter.run === null) {
      if (this.#presenter.state.playing !== null) this.#presenter.set({ playing: null });
      return;
    }
    const { place, ended } = step;
    this.#pass(place.leg);
    if (!reducedMotion || ended || place.leg.gait === 'hold') this.#placeAt(place.time, place);
    else if (pace.kind === 'event' && !shown?.live) this.#placeAt(place.leg.from.time, place);
    else if (now - this.#jumped >= STILL) {
      this.#jumped = now;
      const position = this.#presenter.run.positionAt(place.time, place.least, place.most);
      this.#presenter.place({ position, time: shown?.live ? place.time : this.#presenter.timeOf(position) });
    }
    // Pause once, when the suggestion appears. Play then lets the chance pass.
    const { shown: after, playing } = this.#presenter.state;
    if (playing === 'forwards' && this.waitsForReader && after?.suggestion?.pauses && !shown?.suggestion?.pauses) {
      this.waitsForReader = false;
      this.pause();
    } else if (!ended) this.#frames.ask(after?.live && pace.kind === 'event' ? restBetweenFrames(after.board) : 0);
    else this.#arrived();
  }

  #placeAt(time: number, { least, most }: Place): void {
    const position = this.#presenter.run?.positionAt(time, least, most);
    if (position !== undefined) this.#presenter.place({ position, time });
  }

  /** Says what is passed over: a wait, or what happens several times and is shown once. */
  #pass({ gait, from, to, group }: Leg): void {
    const before = this.#presenter.state.passing;
    const [fold, crowd] = [gait === 'fold' ? to.time - from.time : null, group ?? null];
    if (fold === (before?.fold ?? null) && crowd === (before?.crowd ?? null)) return;
    this.#presenter.set({ passing: fold === null && crowd === null ? null : { fold, crowd } });
  }

  /** Playing has come to the end of its course: at the end of the run it goes on if the run does, else it stops. */
  #arrived(): void {
    const { shown, playing } = this.#presenter.state;
    if (playing === 'forwards' && shown !== null && this.#toEnd) {
      this.#beyond();
      return;
    }
    this.#presenter.set({ playing: null, passing: null });
    this.#presenter.speak();
  }

  /** Plays on beyond the end of the run. */
  on(): void {
    const { shown, playing } = this.#presenter.state;
    if (shown === null || playing !== 'forwards') return;
    this.#searching = true;
    this.#frames.ask();
  }

  /** One piece of the run for a frame, so that the page stays awake, until there is something to go to. */
  #goOn(): void {
    const { shown } = this.#presenter.state;
    const { run } = this.#presenter;
    if (run === null || shown === null) return;
    const found = this.#showsRoutine ? 'nothing' : this.#search(run, shown);
    if (found === 'nothing' && this.#mustMove && this.#playRoutine(run, shown)) return;
    if (found === 'nothing') {
      this.#searching = false;
      this.#presenter.set({ playing: null, passing: null, stopped: stoppedAt(run, shown) });
      this.#presenter.refresh();
      this.#presenter.speak();
      return;
    }
    if (found === 'found') {
      this.#presenter.replan();
      this.#presenter.place({ position: shown.position, time: shown.time });
      this.play('forwards');
    }
    this.#frames.ask();
  }

  #search(run: Run, shown: Shown): ReturnType<typeof searchOn> {
    const { pace } = this.#presenter.state;
    if (pace.kind === 'steady') return playOnSteadily(run, pace.rate) ? 'found' : 'nothing';
    if (!shown.live) return searchOn(this.#presenter, run);
    const missing = Math.ceil(shown.time + horizon(shown.board, run.timeline) - run.timeline.end.time);
    if (missing > 0) run.playOn(missing);
    this.#presenter.visited = { position: shown.position, time: shown.time };
    return run.timeline.end.time > shown.time ? 'found' : 'nothing';
  }

  /** Plays the next idle fetch, or else the next timer. False where nothing is scheduled. */
  #playRoutine(run: Run, { position, time }: Mark): boolean {
    const stopped = stoppedAt(run, { position, time });
    const timer = stopped.scheduled.find(({ kind }) => kind === 'delayed-fetch') ?? stopped.scheduled[0];
    if (timer === undefined || stopped.looked === null) return false;
    const to = playTo(run, timer.time + ROUTINE);
    this.#presenter.visited = to;
    this.#presenter.replan();
    this.#presenter.set({ stopped });
    this.#searching = false;
    this.#showsRoutine = true;
    this.#playback.start(routineCourse({ position, time }, timer.time, to), { position, time }, 'forwards');
    this.#frames.ask();
    return true;
  }

  /** Nothing moves any more. */
  end(): void {
    this.halt();
    this.#frames.cancel();
  }
}
