// Moving through the run: playing in either direction, steps, jumps, the pace, and playing on beyond the end.

import type { Mark } from '../engine/view';
import { frameDelayMs, lookAheadMicros, speedUpFactor } from './free_play';
import { EVENT_SPEEDS, glide, idleRoundSchedule, type Pace, ROUTINE, STEADY_RATES } from './pacing';
import { describeStop, extendAtSteadyPace, searchNextMoment } from './play_past_end';
import { type Direction, FrameScheduler, Playback } from './playback';
import { nextStop } from './playback_plan';
import type { Presenter } from './presenter';
import type { Run } from './run';
import { pointAt, type SchedulePoint, type Segment, wallMsAt } from './schedule';
import type { ShownRun, State } from './state';

/** Minimum time between redraws under `prefers-reduced-motion`. */
const REDUCED_MOTION_INTERVAL_MS = 250;

/** The change of state that ends playback and clears its notes about skipped waits and idle stops. */
export const paused: Partial<State> = { playing: null, skipping: null, idleStop: null };

/** One press of "next" plays for at most this long, however much lies between two captions. */
const MAX_NEXT_MS = 7000;

export class Player {
  readonly #presenter: Presenter;
  readonly #playback = new Playback();
  readonly #frames: FrameScheduler;
  /** Playback has no target, so it continues past the end of the run. */
  #playsPastEnd = false;
  /** The run is being extended in search of the next moment. */
  #isSearchingPastEnd = false;
  /** The time of the last redraw under reduced motion. */
  #lastRedraw = 0;
  /** Speeds up one press of "next" so that it fits into `MAX_NEXT_MS`. */
  #speedFactor = 1;
  /** Play was pressed after the last moment: if nothing more happens, idle traffic is shown instead of stopping again. */
  #showsIdleAtEnd = false;
  #isShowingIdle = false;
  /** The next frame only paints what the user has just done; computing what follows would delay that picture. */
  #paintsFirst = false;

  /** Whether to pause at the next suggestion that would pass too quickly. Cleared by that pause; the store may set it again. */
  waitsForReader = true;

  readonly #onEndReached: () => void;

  /** `withPanicRecovery` wraps each frame and restarts the engine after a panic. `onEndReached` extends the run. */
  constructor(presenter: Presenter, withPanicRecovery: (work: () => void) => void, onEndReached: () => void) {
    this.#presenter = presenter;
    this.#onEndReached = onEndReached;
    this.#frames = new FrameScheduler((now) => withPanicRecovery(() => this.#frame(now)));
  }

  play(direction: Direction, until?: Mark): void {
    const { shown } = this.#presenter.state;
    if (shown === null || this.#presenter.run === null) return;
    const from = { position: shown.position, time: shown.time };
    this.#isSearchingPastEnd = false;
    this.#playsPastEnd = direction === 'forwards' && until === undefined;
    const wall = wallMsAt(shown.schedule, from, true);
    const isAtEnd = this.#playsPastEnd && wall >= shown.schedule.durationMs;
    this.#showsIdleAtEnd = this.#playsPastEnd && nextStop(shown, shown.position) === null;
    this.#isShowingIdle = false;
    this.#speedFactor = until === undefined ? 1 : Math.max(1, (wallMsAt(shown.schedule, until) - wall) / MAX_NEXT_MS);
    this.#presenter.set({ playing: direction, idleStop: null, hasInteracted: true });
    if (isAtEnd) {
      this.#playback.stop();
      this.#paintsFirst = true;
      this.#onEndReached();
      return;
    }
    this.#playback.start(shown.schedule, from, direction, until);
    this.#frames.request();
  }

  pause(): void {
    this.halt();
    this.#presenter.set({ playing: null, skipping: null });
    this.#presenter.speak();
  }

  /** Stops playback without changing the state. */
  halt(): void {
    this.#playback.stop();
    this.#isSearchingPastEnd = false;
    this.#speedFactor = 1;
    this.#presenter.run?.forgetAhead();
  }

  go(place: Mark): void {
    this.halt();
    this.#presenter.set({ ...paused, hasInteracted: true });
    this.#presenter.showAt(place);
    this.#presenter.speak();
  }

  /** Extends the run to a time past its end, and jumps there. */
  goAhead(time: number): void {
    const { run } = this.#presenter;
    if (run === null) return;
    const place = run.extendToTime(time);
    this.#presenter.replan(place);
    this.go(place);
  }

  scrub(wall: number): void {
    const { shown } = this.#presenter.state;
    if (shown === null || this.#presenter.run === null) return;
    const place = pointAt(shown.schedule, wall);
    if (place === undefined) return;
    this.halt();
    this.#presenter.set({ ...paused, hasInteracted: true });
    this.#placeAt(place.time, place);
  }

  step(by: 1 | -1): void {
    const { shown } = this.#presenter.state;
    const { run } = this.#presenter;
    if (shown === null || run === null) return;
    const position = shown.position + by;
    if (position < run.timeline.begin.position) return;
    run.extendToPosition(position);
    if (position > run.timeline.end.position) {
      this.#presenter.set({ idleStop: describeStop(run, shown) });
      return;
    }
    const to = { position, time: this.#presenter.timeOf(position) };
    if (position > shown.end.position) this.#presenter.replan(to);
    // Paused between two positions, the first step back is to the position itself.
    const target = by < 0 && shown.time > shown.board.time ? { position: shown.position, time: shown.board.time } : to;
    if (by < 0 || this.#presenter.state.reducedMotion || this.#presenter.state.playing !== null) {
      this.go(target);
      return;
    }
    this.#playback.start(glide({ position: shown.position, time: shown.time }, target), shown, 'forwards');
    this.#presenter.set({ ...paused, hasInteracted: true });
    this.#frames.request();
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

  changePace(by: 1 | -1): void {
    const { pace } = this.#presenter.state;
    const [all, current] = pace.kind === 'event' ? [EVENT_SPEEDS, pace.speed] : [STEADY_RATES, pace.rate];
    const next = all[all.indexOf(current) + by];
    if (next !== undefined)
      this.setPace(pace.kind === 'event' ? { kind: 'event', speed: next } : { kind: 'steady', rate: next });
  }

  setPace(pace: Pace): void {
    this.#presenter.set({ pace });
    this.#presenter.replan();
    const { shown } = this.#presenter.state;
    if (shown === null) return;
    this.#presenter.refresh();
    if (this.#presenter.plan !== null) this.#playback.follow(this.#presenter.plan.schedule, shown);
  }

  /** One animation frame: goes on searching past the end of the run, or else advances playback. */
  #frame(now: number): void {
    const paintsFirst = this.#paintsFirst;
    this.#paintsFirst = false;
    if (this.#isSearchingPastEnd) {
      if (paintsFirst) this.#frames.request();
      else this.#computeNextSlice();
      return;
    }
    const { pace, shown, reducedMotion } = this.#presenter.state;
    this.#playback.speed =
      pace.kind === 'event' ? pace.speed * (shown?.isFreePlay ? speedUpFactor(shown.board) : this.#speedFactor) : 1;
    const step = this.#playback.advance(now);
    if (step === null || this.#presenter.run === null) {
      if (this.#presenter.state.playing !== null) this.#presenter.set({ playing: null });
      return;
    }
    const { place, ended } = step;
    this.#labelSkipped(place.segment);
    // Under reduced motion, event pace jumps from segment to segment; free play and steady pace redraw a few times a second.
    if (!reducedMotion || ended || place.segment.mode === 'hold') this.#placeAt(place.time, place);
    else if (pace.kind === 'event' && !shown?.isFreePlay) this.#placeAt(place.segment.from.time, place);
    else if (now - this.#lastRedraw >= REDUCED_MOTION_INTERVAL_MS) {
      this.#lastRedraw = now;
      const position = this.#presenter.run.positionAt(place.time, place.minPosition, place.maxPosition);
      this.#presenter.showAt({ position, time: shown?.isFreePlay ? place.time : this.#presenter.timeOf(position) });
    }
    // Pause once, when a short-lived suggestion appears. If the user presses Play, playback runs past it.
    const { shown: after, playing } = this.#presenter.state;
    if (playing === 'forwards' && this.waitsForReader && after?.suggestion?.pauses && !shown?.suggestion?.pauses) {
      this.waitsForReader = false;
      this.pause();
    } else if (!ended) this.#frames.request(after?.isFreePlay && pace.kind === 'event' ? frameDelayMs(after.board) : 0);
    else this.#finishSchedule();
  }

  #placeAt(time: number, { minPosition: least, maxPosition: most }: SchedulePoint): void {
    const position = this.#presenter.run?.positionAt(time, least, most);
    if (position !== undefined) this.#presenter.showAt({ position, time });
  }

  /** Labels what playback is skipping: a long wait, or repeated moments that are shown as one. */
  #labelSkipped({ mode, from, to, group }: Segment): void {
    const before = this.#presenter.state.skipping;
    const [fold, crowd] = [mode === 'fold' ? to.time - from.time : null, group ?? null];
    if (fold === (before?.waitMicros ?? null) && crowd === (before?.group ?? null)) return;
    this.#presenter.set({ skipping: fold === null && crowd === null ? null : { waitMicros: fold, group: crowd } });
  }

  /** At the end of the schedule, playback without a target extends the run. Any other stops. */
  #finishSchedule(): void {
    const { shown, playing } = this.#presenter.state;
    if (playing === 'forwards' && shown !== null && this.#playsPastEnd) this.#onEndReached();
    else this.pause();
  }

  /** Starts to extend the run past its end. */
  playPastEnd(): void {
    const { shown, playing } = this.#presenter.state;
    if (shown === null || playing !== 'forwards') return;
    this.#isSearchingPastEnd = true;
    this.#frames.request();
  }

  /** Computes one slice per frame, so that the page stays responsive, until there is a moment to play to. */
  #computeNextSlice(): void {
    const { shown } = this.#presenter.state;
    const { run } = this.#presenter;
    if (run === null || shown === null) return;
    const found = this.#isShowingIdle ? 'nothing' : this.#search(run, shown);
    if (found === 'nothing' && this.#showsIdleAtEnd && this.#playIdleRound(run, shown)) return;
    if (found === 'nothing') {
      this.#isSearchingPastEnd = false;
      this.#presenter.refresh({ playing: null, skipping: null, idleStop: describeStop(run, shown) });
      this.#presenter.speak();
      return;
    }
    if (found === 'found') {
      this.#presenter.replan();
      this.#presenter.refresh();
      this.play('forwards');
    }
    this.#frames.request();
  }

  /** Extends the run by one slice, in the way that suits the pace, and says whether there is more to play. */
  #search(run: Run, shown: ShownRun): ReturnType<typeof searchNextMoment> {
    const { pace } = this.#presenter.state;
    if (pace.kind === 'steady') return extendAtSteadyPace(run, pace.rate) ? 'found' : 'nothing';
    if (!shown.isFreePlay) return searchNextMoment(run, this.#presenter.openRow);
    const missing = Math.ceil(shown.time + lookAheadMicros(shown.board, run.timeline) - run.timeline.end.time);
    if (missing > 0) run.playOn(missing);
    this.#presenter.visited = { position: shown.position, time: shown.time };
    return run.timeline.end.time > shown.time ? 'found' : 'nothing';
  }

  /** Plays the next idle fetch, or else the next timer. False where nothing is scheduled. */
  #playIdleRound(run: Run, { position, time }: Mark): boolean {
    const stopped = describeStop(run, { position, time });
    const timer = stopped.scheduled.find(({ kind }) => kind === 'delayed-fetch') ?? stopped.scheduled[0];
    if (timer === undefined || stopped.searchedMicros === null) return false;
    const to = run.extendToTime(timer.time + ROUTINE);
    this.#presenter.replan(to);
    this.#presenter.set({ idleStop: stopped });
    this.#isSearchingPastEnd = false;
    this.#isShowingIdle = true;
    this.#playback.start(idleRoundSchedule({ position, time }, timer.time, to), { position, time }, 'forwards');
    this.#frames.request();
    return true;
  }

  /** Stops playback and cancels the pending frame. */
  end(): void {
    this.halt();
    this.#frames.cancel();
  }
}
