// A challenge being played. The learner makes moves, which are acts from a fixed list, and decides when time passes.
// The engine judges the goals at the position on screen. Some challenges have an ending: a story line that puts the
// moves to the test. The store holds the page's state; an intent is a user's request to it. `store.read` queries the
// run; `store.withPlayer` moves playback.

import type { Challenge, Verdict } from '../engine/view';
import { letItRun, playFor, playToNextMoment } from '../model/playback/challenge_time';
import type { Intent } from '../model/store/intent';
import type { ShownRun } from '../model/store/state';
import { challengeWords as words } from '../text/labels/challenge';
import type { LessonContext } from './lesson_context';

export class ChallengePlay {
  verdict: Verdict | null = null;
  /** Why the last button press did nothing. */
  notice = '';
  #lastJudgedAt: Pick<ShownRun, 'timeline' | 'position'> | null = null;
  /** While a wait (see `wait`) is playing: the model time at which it ends. */
  #waitEnd: number | null = null;
  readonly #reportedSolutions = new Set<string>();

  constructor(
    readonly context: LessonContext,
    readonly challenge: Challenge,
  ) {}

  /** Judges the goals at the position on screen. When that decides the challenge, pauses, and reports a solution. */
  update({ timeline, position }: ShownRun): void {
    const { store } = this.context;
    if (store.state.playing === null) this.#waitEnd = null;
    if (this.#lastJudgedAt?.timeline === timeline && this.#lastJudgedAt.position === position) return;
    if (this.#lastJudgedAt?.position !== position) this.notice = '';
    this.#lastJudgedAt = { timeline, position };
    const wasDecided = isDecided(this.verdict);
    this.verdict = store.read((run) => run.session.judge(position));
    if (!isDecided(this.verdict) || wasDecided) return;
    if (store.state.playing === 'forwards') queueMicrotask(() => store.send({ kind: 'pause' }));
    if (this.verdict?.solvedAt && this.isOwnWork) this.#reportSolution(this.verdict.moves);
  }

  /**
   * False while a solution is being demonstrated, and in a run opened from a link until the learner has made a move in
   * it.
   */
  get isOwnWork(): boolean {
    const { story, isFromLink } = this.context.store.state;
    return this.context.store.read((run) => !story?.showsSolution && (!isFromLink || run.isChanged)) ?? false;
  }

  #reportSolution(moves: number): void {
    const { store } = this.context;
    const text = store.read((run) => run.session.userActsText()) ?? '';
    if (this.#reportedSolutions.has(text)) return;
    this.#reportedSolutions.add(text);
    this.context.recordProgress({ done: true, solutions: [{ text, moves }] });
    const detail = { moves, fewest: this.challenge.fewest, solution: text };
    // A listener may call methods of the element, so the event is dispatched only after the page has been drawn.
    queueMicrotask(() => this.context.dispatch('highwater-solved', detail));
  }

  /**
   * Turns *Next* into one step and *Play* into letting time run, and keeps menus from opening. Returns whether it took
   * the intent.
   */
  intercept(intent: Intent): boolean {
    if (intent.kind === 'next') this.oneStep();
    else if (intent.kind === 'play' && intent.direction === 'forwards') this.letItRun();
    else return intent.kind === 'menu' && intent.target !== null;
    return true;
  }

  /** Runs a story line at the position on screen, and stays paused. Returns whether the engine accepted the line. */
  move(line: string): boolean {
    const { store } = this.context;
    store.send({ kind: 'pause' });
    const error = store.act(line);
    this.showNotice(error?.reason ?? '');
    return error === null;
  }

  get hasEndingStarted(): boolean {
    const acts = this.context.store.state.shownRun?.timeline.acts ?? [];
    return acts.some(({ line }) => line === this.challenge.ending);
  }

  /** Runs lines that let time pass, as an ending or a solution does, and plays them from their start. */
  playLines(lines: string): void {
    const { store } = this.context;
    const start = store.state.shownRun;
    if (start === null || !this.move(lines)) return;
    store.send({ kind: 'go', position: start.position, time: start.time });
    this.letItRun();
  }

  letItRun(): void {
    this.#waitEnd = null;
    this.context.store.withPlayer(letItRun);
  }

  oneStep(): void {
    this.#waitEnd = null;
    this.context.store.withPlayer((presenter, player) => {
      if (!playToNextMoment(presenter, player)) this.showNotice(words.nothingHappens);
    });
  }

  /** Lets this much model time pass. A call during a wait makes that wait longer. */
  wait(micros: number): void {
    const { store } = this.context;
    const now = store.state.shownRun?.time ?? 0;
    const end = (this.#waitEnd ?? now) + micros;
    const waitMicros = Math.round(end - now);
    store.withPlayer((presenter, player) => playFor(presenter, player, waitMicros, store.state.reducedMotion));
    this.#waitEnd = store.state.playing === null ? null : end;
  }

  async showSolution(): Promise<void> {
    if (await this.restart({ showsSolution: true })) this.playLines(this.challenge.solution);
  }

  /** Plays the story lines of one of the learner's earlier solutions. */
  async replay(userActsText: string): Promise<void> {
    if (await this.restart({ showsSolution: true, userActsText })) this.letItRun();
  }

  /** Starts over; the user can return to the old run later. Resolves to whether the restart succeeded. */
  async restart({ showsSolution = false, userActsText = '' } = {}): Promise<boolean> {
    const { store } = this.context;
    const text = store.read((run) => run.story);
    const story = store.state.story;
    if (text === null || story === null) return false;
    const error = await store.rerun({ text, userActsText }, { ...story, showsSolution }, 'begin');
    this.showNotice(error?.reason ?? '');
    return error === null;
  }

  /** '' removes the notice. */
  showNotice(notice: string): void {
    this.notice = notice;
    this.context.redraw();
  }
}

/** Whether the challenge is solved, or can no longer be solved. */
export const isDecided = (verdict: Verdict | null) => verdict !== null && (verdict.solvedAt !== null || verdict.failed);
