// The Why panel: a question, and the chain of causes down to the root.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Step, SuggestedQuestion } from '../engine/explain';
import type { Question } from '../engine/question';
import type { Send } from '../model/intent';
import { sameQuestion } from '../model/question';
import type { State } from '../model/state';
import type { Entry } from '../text/glossary';
import { say } from '../text/messages';
import { pageWords, whyWords } from '../text/page';
import { whenChanged } from './controls';
import { withTerms } from './terms';

export function why({ shown, selected, userQuestion }: State, hiddenClass: string, send: Send): TemplateResult {
  const { question = null, answer = null, inspectorContent: inspected, board } = shown ?? {};
  const chain = answer?.chain ?? [];
  const others = (inspected?.questions ?? []).filter(
    (other) => question === null || !sameQuestion(other.question, question),
  );
  const hasSeveralPartitions = (board?.partitions.length ?? 0) > 1;
  const partition = question !== null && 'partition' in question && hasSeveralPartitions ? question.partition : null;
  const offersDefaultQuestion =
    (selected !== null || userQuestion !== null) &&
    !isDefaultQuestion(question) &&
    !others.some((one) => isDefaultQuestion(one.question));
  return html`<section class="why ${hiddenClass}" part="why" aria-labelledby="why-title">
    <h3 id="why-title" tabindex="-1" ${whenChanged([userQuestion], (title) => userQuestion !== null && title.focus())}>${answer === null ? pageWords.tabs.why : say(answer.title)}</h3>
    ${partition === null ? nothing : html`<p class="quiet about"><code>${partition}</code></p>`}
    ${chain.length === 0 ? html`<p class="quiet">${pageWords.nothingToAsk}</p>` : causeList(chain, countCauses(chain) > MAX_EXPANDED_CAUSES, new Set())}
    ${questionButtons(others, send)}
    ${offersDefaultQuestion ? html`<button type="button" class="plain ask" @click=${() => send({ kind: 'select', entity: null })}>${pageWords.askAboutHighWatermark}</button>` : nothing}
  </section>`;
}

/** Buttons for the questions that can be asked about the selected item. */
export function questionButtons(questions: readonly SuggestedQuestion[], send: Send): TemplateResult | typeof nothing {
  if (questions.length === 0) return nothing;
  const one = ({ question, title }: SuggestedQuestion) =>
    html`<li><button type="button" class="plain ask" @click=${() => send({ kind: 'ask', question })}>${say(title)}</button></li>`;
  return html`<ul class="asks" aria-label=${pageWords.otherQuestions}>${questions.map(one)}</ul>`;
}

/** The default question asks about a partition's high watermark, without naming a broker. */
function isDefaultQuestion(question: Question | null): boolean {
  return question?.kind === 'high-watermark' && question.broker === undefined;
}

/** With more causes than this, the middle of each chain and the later branches are collapsed. */
const MAX_EXPANDED_CAUSES = 8;
/** How many branches stay expanded. */
const MAX_EXPANDED_BRANCHES = 3;

function countCauses(chain: readonly Step[]): number {
  return chain.reduce((sum, { branches }) => branches.reduce((sum, chain) => sum + countCauses(chain), sum + 1), 0);
}

/** One cause, with the chains that branch from it. `markedTerms` are the glossary terms that are underlined already. */
function causeItem(
  { message, branches }: Step,
  isLast: boolean,
  collapsesCauses: boolean,
  markedTerms: Set<Entry>,
): TemplateResult {
  const isRoot = isLast && branches.length === 0;
  const expanded =
    collapsesCauses && branches.length > MAX_EXPANDED_BRANCHES + 1 ? MAX_EXPANDED_BRANCHES : branches.length;
  const branch = (markedTerms: Set<Entry>) => (chain: Step[]) =>
    html`<li>${causeList(chain, collapsesCauses, markedTerms)}</li>`;
  return html`<li class=${isRoot ? 'root' : ''}>
    ${isRoot ? html`<span class="unseen">${whyWords.rootCause}: </span>` : nothing}${withTerms(say(message), markedTerms)}
    ${branches.length === 0 ? nothing : html`<ul class="branching" aria-label=${whyWords.allCausesApply}>${branches.slice(0, expanded).map(branch(markedTerms))}</ul>`}
    ${expanded === branches.length ? nothing : html`<details class="between"><summary>${whyWords.moreBranches(branches.length - expanded)}</summary><ul class="branching">${branches.slice(expanded).map(branch(new Set(markedTerms)))}</ul></details>`}
  </li>`;
}

/** A long chain shows its first cause and its root. A single step between them is not worth collapsing. */
function causeList(chain: readonly Step[], collapsesCauses: boolean, markedTerms: Set<Entry>): TemplateResult {
  const one = (markedTerms: Set<Entry>) => (cause: Step) =>
    causeItem(cause, cause === chain.at(-1), collapsesCauses, markedTerms);
  if (!collapsesCauses || chain.length < 4) return html`<ol class="chain">${chain.map(one(markedTerms))}</ol>`;
  const between = chain.slice(1, -1);
  return html`<ol class="chain">${chain.slice(0, 1).map(one(markedTerms))}
    <li class="between"><details><summary>${whyWords.stepsBetween(between.length)}</summary><ol class="chain">${between.map(one(new Set(markedTerms)))}</ol></details></li>
    ${chain.slice(-1).map(one(markedTerms))}</ol>`;
}
