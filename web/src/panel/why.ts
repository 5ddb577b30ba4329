// The Why panel: a question, and the chain of causes down to the root.

import { ref } from 'lit/directives/ref.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Question } from '../engine/engine';
import type { Step, SuggestedQuestion } from '../engine/explain';
import type { Send } from '../model/intent';
import { sameQuestion } from '../model/question';
import type { State } from '../model/state';
import type { Entry } from '../text/glossary';
import { say } from '../text/messages';
import { page, whyWords } from '../text/page';
import { withTerms } from './terms';

export function why({ shown, selected, asked }: State, off: string, send: Send): TemplateResult {
  const { question = null, answer = null, inspected, board } = shown ?? {};
  const chain = answer?.chain ?? [];
  const others = (inspected?.questions ?? []).filter(
    (other) => question === null || !sameQuestion(other.question, question),
  );
  const many = (board?.partitions.length ?? 0) > 1;
  const partition = question !== null && 'partition' in question && many ? question.partition : null;
  const away =
    (selected !== null || asked !== null) && !isPlain(question) && !others.some((one) => isPlain(one.question));
  return html`<section class="why ${off}" part="why" aria-labelledby="why-title">
    <h3 id="why-title" tabindex="-1" ${ref(focusWhenAsked(asked))}>${answer === null ? page.tabs.why : say(answer.title)}</h3>
    ${partition === null ? nothing : html`<p class="quiet about"><code>${partition}</code></p>`}
    ${chain.length === 0 ? html`<p class="quiet">${page.nothingToAsk}</p>` : links(chain, causes(chain) > LONG, new Set())}
    ${asks(others, send)}
    ${away ? html`<button type="button" class="plain ask" @click=${() => send({ want: 'select', thing: null })}>${page.askAboutHighWatermark}</button>` : nothing}
  </section>`;
}

/** What can be asked about the selected thing, as buttons. */
export function asks(questions: readonly SuggestedQuestion[], send: Send): TemplateResult | typeof nothing {
  if (questions.length === 0) return nothing;
  const one = ({ question, title }: SuggestedQuestion) =>
    html`<li><button type="button" class="plain ask" @click=${() => send({ want: 'ask', question })}>${say(title)}</button></li>`;
  return html`<ul class="asks" aria-label=${page.askAlso}>${questions.map(one)}</ul>`;
}

/** Whether this is the default question. */
function isPlain(question: Question | null): boolean {
  return question?.kind === 'high-watermark' && question.broker === undefined;
}

const answered = new WeakMap<Element, Question | null>();

/** Moves the focus to the answer when the user asked the question. */
function focusWhenAsked(asked: Question | null): (element: Element | undefined) => void {
  return (element) => {
    if (element === undefined) return;
    const isNew = asked !== null && answered.get(element) !== asked;
    answered.set(element, asked);
    if (isNew) queueMicrotask(() => (element as HTMLElement).focus());
  };
}

/** With more causes than this, the middle of each chain and the later branches are collapsed. */
const LONG = 8;
/** How many branches stay expanded. */
const BRANCHES = 3;

function causes(chain: readonly Step[]): number {
  return chain.reduce((sum, { branches }) => branches.reduce((sum, chain) => sum + causes(chain), sum + 1), 0);
}

function link({ message, branches }: Step, isLast: boolean, isLong: boolean, seen: Set<Entry>): TemplateResult {
  const isRoot = isLast && branches.length === 0;
  const shown = isLong && branches.length > BRANCHES + 1 ? BRANCHES : branches.length;
  const branch = (seen: Set<Entry>) => (chain: Step[]) => html`<li>${links(chain, isLong, seen)}</li>`;
  return html`<li class=${isRoot ? 'root' : ''}>
    ${isRoot ? html`<span class="unseen">${whyWords.root}: </span>` : nothing}${withTerms(say(message), seen)}
    ${branches.length === 0 ? nothing : html`<ul class="branching" aria-label=${whyWords.severalHold}>${branches.slice(0, shown).map(branch(seen))}</ul>`}
    ${shown === branches.length ? nothing : html`<details class="between"><summary>${whyWords.branchesMore(branches.length - shown)}</summary><ul class="branching">${branches.slice(shown).map(branch(new Set(seen)))}</ul></details>`}
  </li>`;
}

/** A long chain shows its first cause and its root. A single step between them is not worth collapsing. */
function links(chain: readonly Step[], isLong: boolean, seen: Set<Entry>): TemplateResult {
  const one = (seen: Set<Entry>) => (cause: Step) => link(cause, cause === chain.at(-1), isLong, seen);
  if (!isLong || chain.length < 4) return html`<ol class="chain">${chain.map(one(seen))}</ol>`;
  const between = chain.slice(1, -1);
  return html`<ol class="chain">${chain.slice(0, 1).map(one(seen))}
    <li class="between"><details><summary>${whyWords.stepsBetween(between.length)}</summary><ol class="chain">${between.map(one(new Set(seen)))}</ol></details></li>
    ${chain.slice(-1).map(one(seen))}</ol>`;
}
