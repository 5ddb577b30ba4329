// A story's questions: playback stops at each, the learner predicts the outcome, and the run then shows who was right.
// The engine calls a question an `Ask`. It is asked at the point `at`, and its outcome is visible from the point
// `reveal`. A stop is a place at which *Next* pauses. `notes` has the answers given so far.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Timeline } from '../../src/engine/timeline';
import { previousStop } from '../../src/model/playback/playback_plan';
import type { ShownRun } from '../../src/model/store/state';
import { captionWithTerms } from '../../src/panel/terms';
import { courseLabels } from '../../src/text/labels/course';
import { withTranslatedFields } from '../../src/text/translation';
import type { Ask } from '../../types/view';
import type { LessonContext } from './lesson_context';

export class Questions {
  #timeline: Timeline | null = null;
  #questions: Ask[] = [];
  /** The position of the last update. Infinite at first, so that the first update passes no question. */
  #lastPosition = Number.POSITIVE_INFINITY;
  /** The id of the question that `showQueuedQuestion` last showed. */
  #dequeuedId: string | null = null;

  constructor(private readonly context: LessonContext) {}

  /** Stops the story when it reaches an unanswered question. Continuing from there skips the question. */
  update(shownRun: ShownRun): void {
    const { store } = this.context;
    if (shownRun.timeline !== this.#timeline)
      this.#questions = (store.read((run) => run.session.predictionQuestions()) ?? []).map((ask) =>
        withTranslatedFields(store.words, ask, ['question', 'text', 'explanation'], ask.question),
      );
    this.#timeline = shownRun.timeline;
    const passedQuestions = this.#questions.filter(
      ({ at }) => this.#lastPosition < at.position && at.position <= shownRun.position,
    );
    const questionToAsk = passedQuestions.find(this.#isUnanswered);
    this.#lastPosition = questionToAsk?.at.position ?? shownRun.position;
    // At the end of a story, *Next* would open another story.
    const isFinished = shownRun.nextAction === 'story' && store.state.hasInteracted;
    // The page is still being drawn, so the jump back waits for a microtask, which runs before the browser paints the
    // outcome.
    if (questionToAsk) queueMicrotask(() => store.send({ kind: 'go', ...questionToAsk.at }));
    else if (isFinished && this.context.progress()?.done === false) this.context.recordProgress({ done: true });
  }

  /**
   * Chooses an answer to the question on screen. Returns false if there is no such answer, or the outcome is visible.
   */
  answer(index: number): boolean {
    const { store } = this.context;
    const { shownRun } = store.state;
    const ask = shownRun && this.#visibleQuestion(shownRun);
    const chosen = ask?.answers[index];
    if (!ask || !chosen || shownRun.position >= ask.reveal.position) return false;
    this.context.saveNotes({ answers: { ...this.context.notes.answers, [ask.id]: index } });
    this.context.recordProgress({ answers: { [ask.id]: chosen.isRight } });
    this.context.dispatch('highwater-answer', { question: ask.id, index, text: chosen.text, isRight: chosen.isRight });
    if (store.state.playing === null) store.send({ kind: 'next' });
    return true;
  }

  /** Replaces the outcome on screen with the queued question. Returns false if none is queued. */
  showQueuedQuestion(): boolean {
    const { shownRun } = this.context.store.state;
    const queued = shownRun && this.#queuedQuestion(shownRun);
    if (!queued) return false;
    this.#dequeuedId = queued.id;
    this.context.redraw();
    return true;
  }

  /** Whether a question waits for its answer at the position on screen. */
  isAsking({ position }: ShownRun): boolean {
    const isOpen = ({ at, reveal }: Ask) => at.position <= position && position < reveal.position;
    return this.#questions.some((ask) => isOpen(ask) && this.#isUnanswered(ask));
  }

  readonly #isUnanswered = ({ id }: Ask) => !Object.hasOwn(this.context.notes.answers, id);

  #visibleQuestion(shownRun: ShownRun): Ask | undefined {
    const queued = this.#queuedQuestion(shownRun);
    return this.#questions.findLast((ask) => ask.at.position <= shownRun.position && ask !== queued);
  }

  /**
   * One press of *Next* may both reveal an outcome and ask the next question. That question is queued until the learner
   * continues.
   */
  #queuedQuestion(shownRun: ShownRun): Ask | undefined {
    const index = this.#questions.findLastIndex(({ at }) => at.position === shownRun.position);
    const previous = this.#questions[index - 1];
    const ask = this.#questions[index];
    if (!previous || !ask || ask.id === this.#dequeuedId || !this.#isUnanswered(ask)) return undefined;
    const isOutcomeNew = previous.reveal.position > previousStop(shownRun).position;
    return isOutcomeNew ? ask : undefined;
  }

  view(shownRun: ShownRun, navigation: unknown): unknown {
    const { words } = this.context.store;
    const labels = courseLabels(words);
    if (this.#questions.length === 0 && navigation === nothing) return nothing;
    const ask = this.#visibleQuestion(shownRun);
    const isRevealed = ask !== undefined && shownRun.position >= ask.reveal.position;
    const phaseOfAsk = isRevealed ? 'revealed' : 'open';
    const phase = ask === undefined ? 'none' : phaseOfAsk;
    // The story has gone beyond the stop that showed the outcome.
    const isPast =
      isRevealed && shownRun.position > ask.reveal.position && previousStop(shownRun).position >= ask.reveal.position;
    const number = ask === undefined ? 1 : this.#questions.indexOf(ask) + 1;
    const all = this.#questions.length;
    const text = ask?.question ?? labels.beforeQuestion;
    const heading = all === 1 ? labels.prediction : labels.numbered({ number, all });
    return html`<section class="lesson-card questions" part="lesson" data-phase=${phase} ?data-past=${isPast}
      aria-label=${labels.prediction}>
      <div class="question" ?hidden=${this.#questions.length === 0} data-news=${ask ? `${ask.id} ${phase}` : nothing}>
        <h3>${heading}</h3>
        <p class=${ask ? 'question-text' : 'quiet'} role="status">${captionWithTerms(words, text)}</p>
        ${ask === undefined ? nothing : this.#answers(ask, isRevealed)}
      </div>
      ${navigation}
    </section>`;
  }

  #answers(ask: Ask, isRevealed: boolean): TemplateResult {
    const labels = courseLabels(this.context.store.words);
    const chosen = this.#isUnanswered(ask) ? undefined : ask.answers[this.context.notes.answers[ask.id] as number];
    const item = (answer: Ask['answers'][number], index: number) => {
      // If no answer was chosen, because the question was skipped, every answer is explained.
      const isExplained = isRevealed && (answer.isRight || answer === chosen || chosen === undefined);
      const resultIcon = answer.isRight ? 'holds' : 'broken';
      const spokenPrefix = answer.isRight ? labels.rightAnswerPrefix : answer === chosen && labels.ownAnswerPrefix;
      return html`<li data-state=${isExplained ? resultIcon : nothing}>
        <button type="button" class="answer" aria-pressed=${answer === chosen} aria-disabled=${isRevealed}
          aria-keyshortcuts=${index + 1}
          @click=${() => this.answer(index)}><i aria-hidden="true">${isExplained ? nothing : index + 1}</i><span><span
            class="unseen">${(isRevealed && spokenPrefix) || ''} </span>${answer.text}</span></button>
        ${isExplained ? html`<p>${answer.explanation}</p>` : nothing}
      </li>`;
    };
    const hint = chosen ? labels.watchHint : labels.chooseHint;
    const verdict = chosen ? labels[chosen.isRight ? 'right' : 'wrong'] : labels.unanswered;
    return html`<p class=${isRevealed ? 'verdict' : 'quiet'} role="status">${isRevealed ? verdict : hint}</p>
      <ol class="answers">${ask.answers.map(item)}</ol>`;
  }
}
