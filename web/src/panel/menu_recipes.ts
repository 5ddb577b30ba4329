// Menu entries that no single command stands behind: a group's member, a transactional producer, the number of controllers.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import { addMember, addTransactionalProducer } from '../model/recipes';
import type { Shown } from '../model/state';
import type { Target } from '../model/target';
import { recipeWords as words } from '../text/recipe_words';

const QUORUMS = [
  { count: 1, combined: false },
  { count: 3, combined: false },
  { count: 5, combined: false },
  { count: 3, combined: true },
];

export function recipes(
  shown: Shown,
  target: Target,
  send: Send,
  isFirst: () => boolean,
): TemplateResult | typeof nothing {
  const entry = ([name, help]: readonly string[], line: string | null) =>
    line === null
      ? nothing
      : html`<li><button type="button" class="entry" ?data-first=${isFirst()} @click=${() => send({ want: 'act', line })}>
          <span>${name}</span><span class="quiet">${help}</span></button></li>`;
  const { groups = [] } = shown.board;
  if (target.kind === 'group')
    return html`<ul class="entries">${entry(
      words.member,
      addMember(
        shown,
        groups.find(({ name }) => name === target.name),
      ),
    )}</ul>`;
  if (target.kind !== 'cluster') return nothing;
  return html`<ul class="entries">
      ${entry(words.member, addMember(shown, groups.at(-1)))}
      ${entry(words.transactional, addTransactionalProducer(shown))}
    </ul>
    ${controllers(shown, send)}`;
}

function controllers({ board }: Shown, send: Send): TemplateResult {
  const isCombined = board.quorum?.members.some(({ broker }) => broker !== null) ?? false;
  const others = QUORUMS.filter(({ count, combined }) => count !== board.controllers.length || combined !== isCombined);
  return html`<h3>${words.runAgain}</h3>
    <ul class="chips">${others.map(
      ({ count, combined }) => html`<li><button type="button" class="entry short"
        @click=${() => send({ want: 'controllers', count, combined })}>
        <span>${words.controllers(count, combined)}</span></button></li>`,
    )}</ul>`;
}
