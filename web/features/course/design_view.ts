// Draws a design challenge: the task above the stage, and beside it the choices, the budget and the verdict. It shares
// the layout of a challenge. An element with `data-news` is scrolled into view: the stage's top for an attack.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ShownRun } from '../../src/model/store/state';
import { captionWithTerms } from '../../src/panel/terms';
import { choiceField, collapsible } from '../../src/panel/widgets';
import { courseLabels } from '../../src/text/labels/course';
import { pageLabels } from '../../src/text/labels/page';
import type { ChoiceView, VerbText } from '../../types/view';
import { actionButton, statusLine } from './challenge_view';
import type { DesignPlay, DesignVerdict } from './design';

export function designView(play: DesignPlay, shownRun: ShownRun, navigation: unknown): TemplateResult {
  const { words } = play.context.store;
  const labels = courseLabels(words);
  const { design, outline, verdict, cost } = play;
  const task = words.caption(design.task);
  const isAffordable = cost <= design.budget;
  const attackLabel = play.isSearching ? labels.searching : labels.attack;
  const moves = html`<ul>${outline.verbs.map((verb) => moveItem(play, verb))}</ul>`;
  return html`<section class="task" aria-labelledby="task" data-news=${verdict?.attack ? 'attack' : nothing}>
      <h2 id="task">${task.headline}</h2>
      <p class="situation">${captionWithTerms(words, task.text)}</p>
      <p class="now">${statusLine(words, shownRun)}</p>
    </section>
    <section class="lesson-card challenge design" part="lesson" aria-label=${labels.designTitle}>
      <div class="design-choices">
        ${outline.choices.map((choice, index) => choiceView(play, choice, index))}
        <p class=${isAffordable ? 'quiet' : 'error'}>${labels.budget({ cost, budget: design.budget })}</p>
        ${actionButton(attackLabel, 'primary', () => play.attack(), isAffordable && !play.isSearching)}
        <div class="design-verdict" role="status" data-news=${verdict?.attack === null ? 'held' : nothing}>
          ${play.error}${verdict && verdictView(play, verdict)}
        </div>
      </div>
      <div class="lesson-help">
        ${collapsible(labels.attackerMoves({ presses: design.presses }), moves)}${navigation}</div>
    </section>`;
}

const moveItem = ({ context }: DesignPlay, verb: VerbText) =>
  html`<li>${context.store.words.caption(verb).headline}</li>`;

function choiceView(play: DesignPlay, { options }: ChoiceView, choice: number): TemplateResult {
  const { words } = play.context.store;
  const named = options.map(({ label, cost }) => ({ ...words.caption(label), cost }));
  const buttons = named.map(
    ({ text, cost }, index) => [`${index}`, cost === 0 ? text : courseLabels(words).option({ text, cost })] as const,
  );
  return choiceField(named[0]?.headline ?? '', buttons, [`${play.options[choice]}`], (index) =>
    play.choose(choice, Number(index)),
  );
}

function verdictView(play: DesignPlay, { runs, attack }: DesignVerdict): TemplateResult {
  const { store, progress, openNextLevel } = play.context;
  const { words } = store;
  const labels = courseLabels(words);
  if (attack === null)
    return html`<p class="verdict">${labels.held}</p>
      <p class="quiet">${labels.searched({ runs, presses: play.design.presses })}</p>
      <p class="closing">${captionWithTerms(words, words.caption(play.design.closing).headline)}</p>
      ${progress() && actionButton(pageLabels(words).nextLevel, 'primary', openNextLevel)}`;
  const moves = attack.presses.flatMap((verb) => play.outline.verbs[verb] ?? []);
  const blamed = attack.blamed
    .flatMap((choice) => play.chosen[choice] ?? [])
    .map(({ label }) => labels.chosenOption(words.caption(label)));
  return html`<p class="verdict">${words.caption(attack.failure).headline}</p>
    <p>${blamed.length > 0 ? labels.blamed({ choices: blamed, count: blamed.length }) : labels.noSingleChoice}</p>
    <p class="quiet">${labels.shortest}</p>
    <ol>${moves.map((verb) => moveItem(play, verb))}
      ${attack.failsLater ? html`<li>${labels.timePasses}</li>` : nothing}</ol>
    ${actionButton(labels.playAgain, 'plain', () => play.playAttack())}`;
}
