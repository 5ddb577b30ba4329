// Undo, redo, and the list of branches with their names.
// A branch is one version of the run that the user can return to; `parted` says where it forked from its parent.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { type Branch, isSameStory } from '../model/branch';
import type { Send } from '../model/intent';
import type { State } from '../model/state';
import { branchWords, runName } from '../text/branch';
import { pageWords, storyTitle } from '../text/page';
import { type Icon, icon } from './icon';

export function branchControls(state: State, send: Send): TemplateResult | typeof nothing {
  const { branches, currentBranch: branch, actToUndo: act, branchToRedo: undone, story } = state;
  const other = branches.find(({ id }) => id === state.comparedBranch);
  if (act === null && branches.length < 2) return nothing;
  const canCompare = other !== undefined && other.id !== branch && isSameStory(other.story, story);
  return html`<div class="past" part="past">
    ${branches.length < 2 ? nothing : branchList(state, send)}
    <div class="past-ways">
      ${canCompare ? historyButton('compare', branchWords.compare, runName(other), '', branchWords.compareTitle, () => send({ kind: 'return-to', branch: other.id })) : nothing}
      ${act === null ? nothing : historyButton('undo', branchWords.undo, act.label, 'Control+Z', 'Control Z', () => send({ kind: 'undo' }))}
      ${undone === null ? nothing : historyButton('redo', branchWords.redo, '', 'Control+Shift+Z', 'Control Shift Z', () => send({ kind: 'redo' }))}
    </div>
  </div>`;
}

function historyButton(
  iconName: Icon,
  name: string,
  what: string,
  keys: string,
  title: string,
  onClick: () => void,
): TemplateResult {
  return html`<button type="button" class="quiet-button with-icon" aria-keyshortcuts=${keys || nothing} title=${title} @click=${onClick}>
    ${icon(iconName)}<span>${name}${what === '' ? nothing : html` <code>${what}</code>`}</span></button>`;
}

/** The collapsible list of all branches, those of the current story first. */
function branchList({ branches, currentBranch: branch, story }: State, send: Send): TemplateResult {
  const current = branches.find(({ id }) => id === branch);
  const ofThisStory = branches.filter((one) => isSameStory(one.story, story));
  const elsewhere = branches.filter((one) => !ofThisStory.includes(one));
  return html`<details class="branches" part="branches">
    <summary><span>${branchWords.runCount(branches.length)} <strong>${current === undefined ? '' : runName(current)}</strong></span></summary>
    <ul>${[...ofThisStory, ...elsewhere].map((one) => branchItem(one, branches, one.id === branch, ofThisStory.includes(one), send))}</ul>
  </details>`;
}

function branchItem(
  one: Branch,
  all: readonly Branch[],
  isHere: boolean,
  isOfThisStory: boolean,
  send: Send,
): TemplateResult {
  const name = runName(one);
  const parent = all.find(({ id }) => id === one.forkPoint?.from);
  const origin =
    one.forkPoint === null
      ? branchWords.originalDescription
      : branchWords.forkedFrom(parent === undefined ? branchWords.originalName : runName(parent), one.forkPoint.time);
  const storyNote = isOfThisStory
    ? ''
    : `${branchWords.fromOtherStory(one.story === null || one.story.title === '' ? pageWords.ownStory : storyTitle(one.story.title))}, `;
  const rename = (event: Event) => {
    const { value } = event.target as HTMLInputElement;
    send({ kind: 'rename', branch: one.id, title: value === name ? (one.title ?? '') : value });
  };
  return html`<li class=${isHere ? 'here' : ''}>
    <span class="branch-words"><input class="branch-name" aria-label=${branchWords.nameField(name)} .value=${name} maxlength="80" size=${Math.max(8, name.length)} @change=${rename} />
      <span class="quiet">${storyNote}${origin}${branchWords.laterActs(one.laterActCount)}</span></span>
    ${
      isHere
        ? html`<span class="quiet">${branchWords.isCurrent}</span>`
        : html`<button type="button" class="quiet-button" aria-label=${branchWords.goToNamed(name)} @click=${() => send({ kind: 'return-to', branch: one.id })}>${branchWords.goTo}</button>`
    }
  </li>`;
}
