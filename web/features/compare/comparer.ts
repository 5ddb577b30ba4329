// Answers *What if …?*. It computes the two runs that `state.whatIf` asks for, and plays them in place of the user's
// run.

import type { Timeline } from '../../src/engine/timeline';
import { type Direction, FrameScheduler, Playback } from '../../src/model/playback/playback';
import { placeAtTime, pointAt } from '../../src/model/playback/schedule';
import type { Run } from '../../src/model/run/run';
import type { Driver, Steer } from '../../src/model/store/driver';
import type { Intent, WhatIfRequest } from '../../src/model/store/intent';
import type { Presenter } from '../../src/model/store/presenter';
import type { ShownRun } from '../../src/model/store/state';
import type { Store } from '../../src/model/store/store';
import type { WhatIf } from '../../types/explain';
import { Comparison } from './comparison';

/** Two runs side by side, at one model time (µs). Both stages show `partition`. */
export interface ShownComparison {
  compared: Comparison;
  time: number;
  playing: Direction | null;
  partition: string | null;
  /** False while the runs are played from just before a fault, so that their ending is not given away. */
  hasVerdicts: boolean;
}

/** The store draws the page after each change of `result` or `shown`. */
export class Comparer implements Driver {
  /** The engine's answer to the request, and the two runs if that names a valid change. */
  result: WhatIf | null = null;
  shown: ShownComparison | null = null;
  /** What the present result was computed for, and the original run's time when the comparison last followed it. */
  #source: { timeline: Timeline; change: string | null; time: number } | null = null;
  /** The direction in which the runs were playing when *Share* opened. */
  #interrupted: Direction | null = null;
  readonly #steer: Steer;
  readonly #playback = new Playback();
  readonly #frames = new FrameScheduler((now) => this.#advance(now));

  constructor(store: Store) {
    this.#steer = store.drive(this);
    // The request is in the state already.
    store.refresh();
  }

  /** Starts, replaces or ends the comparison, as the state now requires. */
  follow(presenter: Presenter): void {
    const { liveRun: run, shownRun, state } = presenter;
    const source = this.#source;
    if (state.whatIf === null || run === null || shownRun === null) {
      if (source !== null) this.free();
    } else if (source?.timeline !== shownRun.timeline || source.change !== state.whatIf.change) {
      this.#compare(presenter, run, shownRun, state.whatIf);
    } else if (source.time !== shownRun.time) {
      // The original run's time changes if the embedding page calls the element's `seek`.
      source.time = shownRun.time;
      this.#seek(shownRun.time);
    } else if (this.shown && this.#interrupted && !state.shareOpen) this.#play(this.shown, this.#interrupted);
  }

  /** Carries out an intent that moves in time or picks a partition, and returns true. Returns false for any other. */
  handle(intent: Intent): boolean {
    const { result, shown } = this;
    // Without two runs, no key may move the run behind the panel.
    if (shown === null) return result !== null && ['next', 'back', 'step'].includes(intent.kind);
    const { compared, time } = shown;
    // Sharing pauses first, so that the link has the time on screen. The intent itself is left to the caller.
    if (intent.kind === 'share' && intent.open) {
      this.#seek(time);
      this.#interrupted = shown.playing;
    }
    if (intent.kind === 'play') this.#play(shown, intent.direction);
    else if (intent.kind === 'pause') this.#seek(time);
    else if (intent.kind === 'scrub') this.#seek(pointAt(compared.schedule, intent.wallMs)?.time ?? 0);
    else if (intent.kind === 'step' || intent.kind === 'moment') this.#seek(compared.adjacentStop(time, intent.by));
    else if (intent.kind === 'next') this.#seek(compared.adjacentStop(time, 1));
    else if (intent.kind === 'back') this.#seek(compared.adjacentStop(time, -1));
    else if (intent.kind === 'open-partition') this.#show({ partition: intent.partition });
    else return false;
    return true;
  }

  goToFirstDifference(): void {
    if (this.shown !== null) this.#seek(this.shown.compared.report.differenceTime ?? this.shown.time);
  }

  free(): void {
    this.#playback.stop();
    this.#frames.cancel();
    this.shown?.compared.free();
    this.result = this.shown = this.#source = this.#interrupted = null;
  }

  /** Without a valid change, the result only lists the changes to choose from. */
  #compare(presenter: Presenter, run: Run, { timeline, time, isFreePlay }: ShownRun, request: WhatIfRequest): void {
    const { engine } = run;
    this.free();
    // If the engine panics, the panel stays closed, and the same comparison is not tried again and again.
    presenter.set({ whatIf: null });
    const until = request.time === 'fault' || request.time === 'clearest' ? Math.floor(time) : request.until;
    const result = engine.whatIf(run.session.text(), request.change ?? '', until);
    const compared = result.report && new Comparison(engine, result.report, isFreePlay);
    this.result = result;
    this.#source = { timeline, change: request.change, time };
    const hasVerdicts = request.time !== 'fault';
    this.shown = compared && { compared, time: 0, playing: null, partition: compared.report.partition, hasVerdicts };
    presenter.set({ whatIf: until && result.report?.addedLine ? { ...request, until } : request });
    if (this.shown === null) return;
    const { end, report } = this.shown.compared;
    if (request.time === 'clearest') this.#seek(report.clearestTime);
    else if (request.time !== 'fault') this.#seek(request.time === 'shown' ? time : (request.time ?? end));
    else if (presenter.state.reducedMotion) this.#seek(end);
    else {
      this.#seek(this.shown.compared.timeBeforeFault());
      this.#play(this.shown, 'forwards');
    }
  }

  #seek(time: number): void {
    this.#playback.stop();
    this.#show({ time: Math.floor(Math.min(this.shown?.compared.end ?? 0, Math.max(0, time))) });
  }

  #play({ compared, time: shownTime }: ShownComparison, direction: Direction): void {
    const time = direction === 'forwards' && shownTime >= compared.end ? 0 : shownTime;
    this.#playback.start(compared.schedule, placeAtTime(time), direction);
    this.#frames.request();
    this.#show({ time });
  }

  #advance(now: number): void {
    const frame = this.#playback.advance(now);
    if (frame === null) return;
    if (!frame.isLast) this.#frames.request();
    this.#show({ time: frame.point.time });
  }

  /** Once playback has stopped, the request gets the time too, so that a shared link includes it. */
  #show(change: Partial<ShownComparison>): void {
    this.#interrupted = null;
    this.#steer((presenter) => {
      const { whatIf } = presenter.state;
      if (this.shown === null || whatIf === null) return;
      this.shown = { ...this.shown, ...change, playing: this.#playback.direction };
      this.shown.hasVerdicts ||= this.shown.time >= this.shown.compared.end;
      const time = Math.floor(this.shown.time);
      const isRequestCurrent = this.shown.playing !== null || whatIf.time === time;
      presenter.set({ whatIf: isRequestCurrent ? whatIf : { ...whatIf, time } });
    });
  }
}
