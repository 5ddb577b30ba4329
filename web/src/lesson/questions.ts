// A story's questions: playback stops at each, the learner predicts, and the run then shows who was right.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Timeline } from '../engine/timeline';
import type { Ask } from '../engine/view';
import { previousStop } from '../model/playback_plan';
import type { ShownRun } from '../model/state';
import { questionWords as words } from '../text/learn';
import type { LessonContext } from './lesson_context';

export class Questions {
  readonly #context: LessonContext;
  #timeline: Timeline | null = null;
  #asks: Ask[] = [];
  /** The position of the last update. */
  #lastPosition = Number.POSITIVE_INFINITY;
  /** The id of the question that `turnToWaiting` last showed. */
  #turnedTo: string | null = null;

  constructor(context: LessonContext) {
    this.#context = context;
  }

  /** Holds the story at a question that has no answer yet. Going on from there skips it, as a presenter's clicker does. */
  update(shown: ShownRun): void {
    const { store } = this.#context;
    if (shown.timeline !== this.#timeline) this.#asks = store.read((run) => run.session.asks()) ?? [];
    this.#timeline = shown.timeline;
    const [before, { answers }] = [this.#lastPosition, this.#context.notes()];
    const reached = this.#asks.find(
      ({ id, at }) => before < at.position && at.position <= shown.position && !Object.hasOwn(answers, id),
    );
    this.#lastPosition = reached?.at.position ?? shown.position;
    // The store is still drawing. A microtask comes before the browser paints what lies beyond the question.
    if (reached) queueMicrotask(() => store.send({ kind: 'go', ...reached.at }));
    else if (shown.nextAction === 'story' && store.state.hasInteracted && this.#context.progress()?.done === false)
      this.#context.record({ done: true });
  }

  /** Answers the question on screen, if it has such an answer and its outcome is still open. Returns whether it did. */
  answer(index: number): boolean {
    const { store } = this.#context;
    const { shown } = store.state;
    const ask = shown && this.#askAt(shown);
    const chosen = ask?.answers[index];
    if (!ask || !chosen || shown.position >= ask.reveal.position) return false;
    this.#context.note({ answers: { ...this.#context.notes().answers, [ask.id]: index } });
    this.#context.record({ answers: { [ask.id]: chosen.isRight } });
    this.#context.dispatch('highwater-answer', { question: ask.id, index, text: chosen.text, isRight: chosen.isRight });
    if (store.state.playing === null) store.send({ kind: 'next' });
    return true;
  }

  /** Replaces an answered question's outcome with the next question, if one is waiting (see `#waitingAt`). Returns whether it did. */
  turnToWaiting(): boolean {
    const { shown } = this.#context.store.state;
    const waiting = shown && this.#waitingAt(shown);
    if (!waiting) return false;
    this.#turnedTo = waiting.id;
    this.#context.note({});
    return true;
  }

  #askAt(shown: ShownRun): Ask | undefined {
    const waiting = this.#waitingAt(shown);
    return this.#asks.findLast((ask) => ask.at.position <= shown.position && ask !== waiting);
  }

  /** One step of a story may reveal an outcome and ask the next question. That question waits until the outcome is read. */
  #waitingAt(shown: ShownRun): Ask | undefined {
    const index = this.#asks.findLastIndex(({ at }) => at.position === shown.position);
    const [before, ask] = [this.#asks[index - 1], this.#asks[index]];
    if (!before || !ask || ask.id === this.#turnedTo || Object.hasOwn(this.#context.notes().answers, ask.id)) return;
    return before.reveal.position > previousStop(shown, shown).position ? ask : undefined;
  }

  view(shown: ShownRun, navigation: unknown): unknown {
    if (this.#asks.length === 0 && navigation === nothing) return nothing;
    const ask = this.#askAt(shown);
    const isRevealed = ask !== undefined && shown.position >= ask.reveal.position;
    const phase = ask === undefined ? 'none' : isRevealed ? 'revealed' : 'open';
    // The story has gone a step beyond the one that showed the outcome.
    const isPast =
      isRevealed && shown.position > ask.reveal.position && previousStop(shown, shown).position >= ask.reveal.position;
    const number = this.#asks.indexOf(ask ?? (this.#asks[0] as Ask)) + 1;
    return html`<section class="lesson-card questions" part="lesson" data-phase=${phase} ?data-past=${isPast} aria-label=${words.title(1, 1)}>
      <div class="question" ?hidden=${number === 0} data-news=${ask ? `${ask.id} ${phase}` : nothing}>
        <h3>${words.title(number, this.#asks.length)}</h3>
        <p class=${ask ? 'question-text' : 'quiet'} role="status">${ask?.question ?? words.beforeQuestion}</p>
        ${ask === undefined ? nothing : this.#answers(ask, isRevealed)}
      </div>
      ${navigation}
    </section>`;
  }

  #answers({ id, answers }: Ask, isRevealed: boolean): TemplateResult {
    const notes = this.#context.notes();
    const chosen = Object.hasOwn(notes.answers, id) ? answers[notes.answers[id] as number] : undefined;
    const verdict = chosen === undefined ? words.unanswered : chosen.isRight ? words.right : words.wrong;
    const item = (one: Ask['answers'][number], index: number) => {
      // If no answer was chosen, as when a presenter skips the question, every answer is explained.
      const isExplained = isRevealed && (one.isRight || one === chosen || chosen === undefined);
      const mark = !isExplained ? null : one.isRight ? 'holds' : 'broken';
      const prefix = !isRevealed ? '' : one.isRight ? words.rightAnswerPrefix : one === chosen ? words.ownAnswerPrefix : '';
      return html`<li data-state=${mark ?? nothing}>
        <button type="button" class="answer" aria-pressed=${one === chosen} aria-disabled=${isRevealed} aria-keyshortcuts=${index + 1}
          @click=${() => this.answer(index)}><i aria-hidden="true">${mark ? nothing : index + 1}</i><span><span class="unseen">${prefix} </span>${one.text}</span></button>
        ${isExplained ? html`<p>${one.explanation}</p>` : nothing}
      </li>`;
    };
    return html`<p class=${isRevealed ? 'verdict' : 'quiet'} role="status">${isRevealed ? verdict : chosen ? words.watchHint : words.chooseHint}</p>
      <ol class="answers">${answers.map(item)}</ol>`;
  }
}
