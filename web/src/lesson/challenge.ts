// A challenge being played: the player's moves, the passing of time, and the engine's verdict at the position on screen.

import type { Challenge, Verdict } from '../engine/view';
import { letItRun, playToNextMoment, playFor } from '../model/challenge_time';
import type { Intent } from '../model/intent';
import type { ShownRun } from '../model/state';
import { challengeWords as words } from '../text/learn';
import type { LessonContext } from './lesson_context';

export class ChallengePlay {
  readonly context: LessonContext;
  readonly challenge: Challenge;
  verdict: Verdict | null = null;
  /** Why the last press did nothing. */
  notice = '';
  #lastJudgedAt: Pick<ShownRun, 'timeline' | 'position'> | null = null;
  /** The model time at which the wait that is being played ends. */
  #waitEnd: number | null = null;
  /** The solutions that have been reported. */
  readonly #reported = new Set<string>();

  constructor(context: LessonContext, challenge: Challenge) {
    this.context = context;
    this.challenge = challenge;
  }

  update({ timeline, position }: ShownRun): void {
    const { store } = this.context;
    if (store.state.playing === null) this.#waitEnd = null;
    if (this.#lastJudgedAt?.timeline === timeline && this.#lastJudgedAt.position === position) return;
    if (this.#lastJudgedAt?.position !== position) this.notice = '';
    this.#lastJudgedAt = { timeline, position };
    const before = this.verdict;
    this.verdict = store.read((run) => run.session.judge(position));
    if (!isDecided(this.verdict) || isDecided(before)) return;
    if (store.state.playing === 'forwards') queueMicrotask(() => store.send({ kind: 'pause' }));
    if (this.verdict?.solvedAt && this.isOwnWork) this.#report(this.verdict.moves);
  }

  /** False for a solution that is shown, and for somebody's link until the player has made a move in it. */
  get isOwnWork(): boolean {
    const isOwn = this.context.store.read(
      ({ acts }, { story, isFromLink: fromLink }) => !story?.showsSolution && (!fromLink || acts.length > 0),
    );
    return isOwn ?? false;
  }

  #report(moves: number): void {
    const { store } = this.context;
    const text = store.read((run) => run.userActsText()) ?? '';
    if (this.#reported.has(text)) return;
    this.#reported.add(text);
    this.context.record({ done: true, solutions: [{ text, moves }] });
    const detail = { moves, fewest: this.challenge.fewest, solution: text };
    // A listener may call the element, so the event is dispatched only after the store has drawn.
    queueMicrotask(() => this.context.dispatch('highwater-solved', detail));
  }

  /** Gives the page's playback controls their meaning in a challenge. Returns whether the intent is dealt with. */
  intercept(intent: Intent): boolean {
    if (intent.kind === 'next') this.step();
    else if (intent.kind === 'play' && intent.direction === 'forwards') this.run();
    else return intent.kind === 'menu' && intent.target !== null;
    return true;
  }

  /** Acts at the moment shown, and stays paused. */
  move(line: string): boolean {
    const { store } = this.context;
    store.send({ kind: 'pause' });
    const error = store.act(line);
    this.say(error?.reason ?? '');
    return error === null;
  }

  /** Whether the player has started the challenge's ending: the closing story line that tests the moves. */
  get isFinishing(): boolean {
    const acts = this.context.store.state.shown?.timeline.acts ?? [];
    return acts.some(({ line }) => line === this.challenge.ending);
  }

  /** Runs lines that let time pass, as an ending or a solution does, and plays them from their start. */
  play(lines: string): void {
    const { store } = this.context;
    const from = store.state.shown;
    if (from === null || !this.move(lines)) return;
    store.send({ kind: 'go', position: from.position, time: from.time });
    this.run();
  }

  run(): void {
    this.#waitEnd = null;
    this.context.store.drive(letItRun);
  }

  step(): void {
    this.#waitEnd = null;
    this.context.store.drive((presenter, player) => playToNextMoment(presenter, player) || this.say(words.nothingHappens));
  }

  /** Presses during a wait add up. */
  wait(micros: number): void {
    const { store } = this.context;
    const now = store.state.shown?.time ?? 0;
    const end = (this.#waitEnd ?? now) + micros;
    store.drive((presenter, player) => playFor(presenter, player, Math.round(end - now), store.state.reducedMotion));
    this.#waitEnd = store.state.playing === null ? null : end;
  }

  async showSolution(): Promise<void> {
    if (await this.restart(true)) this.play(this.challenge.solution);
  }

  /** `byHand` is one of the player's own solutions. */
  async replay(byHand: string): Promise<void> {
    if (await this.restart(true, byHand)) this.run();
  }

  /** Starts over, and keeps the run on screen as a branch. Resolves to whether it could. */
  async restart(showsSolution = false, byHand = ''): Promise<boolean> {
    const { store } = this.context;
    const [text, { story }] = [store.read((run) => run.story), store.state];
    if (text === null || story === null) return false;
    const error = await store.rerun({ text, userActsText: byHand }, { ...story, showsSolution }, 'begin');
    this.say(error?.reason ?? '');
    return error === null;
  }

  /** Shows a notice; '' removes it. The empty `note` only triggers a redraw. */
  say(notice: string): void {
    this.notice = notice;
    this.context.note({});
  }
}

const isDecided = (verdict: Verdict | null) => verdict !== null && (verdict.solvedAt !== null || verdict.failed);
