// The Help dialog: the language, how to read the stage, the keys, the glossary, and what the model leaves out.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isServedFromPackage, packageUrl } from '../engine/package_url';
import type { Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { allTerms, definitionOf, headingOf } from '../text/glossary';
import { type KeyHelp, keyHelp } from '../text/help';
import { helpWords as words } from '../text/labels/help';
import { pageWords } from '../text/labels/page';
import { leftOut } from '../text/left_out';
import { sitePage } from '../text/site_pages';
import { closeButton, collapsible, setModal, whenChanged } from './controls';
import { languageChoice } from './language_choice';
import { withCode } from './terms';

export function helpDialog({ helpOpen }: State, send: Send, hasSite: boolean): TemplateResult {
  const close = () => send({ kind: 'help', open: false });
  const openOrClose = (dialog: HTMLDialogElement) => setModal(dialog, helpOpen);
  return html`<dialog class="help" ${whenChanged([helpOpen], openOrClose)} aria-labelledby="help-title" @close=${close}>
    ${helpOpen ? helpContent(close, hasSite) : nothing}
  </dialog>`;
}

function helpContent(close: () => void, hasSite: boolean): TemplateResult {
  const link = (file: string, text: string) =>
    html`<p><a href=${packageUrl(file)} target="_blank" rel="noopener">${text}</a></p>`;
  const glossary = allTerms.map((term) => html`<dt>${headingOf(term)}</dt><dd>${definitionOf(term)}</dd>`);
  return html`<div class="help-head">
    <h2 id="help-title" tabindex="-1" autofocus>${words.title}</h2>${closeButton(close)}
  </div>
    ${languageChoice()}
    <p>${words.description}</p>
    <p>${words.howToRead}</p>
    ${hasSite ? [link('manual/', pageWords.manual), link(sitePage('search/'), pageWords.search)] : nothing}
    ${
      isServedFromPackage ? [link('conformance.html', words.conformance), link('gallery.html', words.gallery)] : nothing
    }
    <h3>${words.globalKeys}</h3>
    ${keyList(keyHelp().global)}
    ${collapsible(words.stageKeys, keyList(keyHelp().stage))}
    ${collapsible(words.timeBarKeys, keyList(keyHelp().timeBar))}
    ${collapsible(words.glossary, html`<dl class="terms">${glossary}</dl>`)}
    <h3>${words.leftOutTitle}</h3>
    <p>${words.leftOutIntroduction}</p>
    <details class="left-out">
      <summary>${words.showLeftOut({ points: leftOut.flatMap(({ points }) => points).length })}</summary>
      ${leftOut.map(leftOutChapter)}
    </details>`;
}

function keyList(rows: readonly KeyHelp[]): TemplateResult {
  const row = ({ keys, effect }: KeyHelp) =>
    html`<dt>${keys.map((key) => html`<kbd>${key}</kbd> `)}</dt><dd>${effect}</dd>`;
  return html`<dl class="keys">${rows.map(row)}</dl>`;
}

function leftOutChapter({ chapter, points }: (typeof leftOut)[number]): TemplateResult {
  return html`<h4>${chapter}</h4><dl>
    ${points.map(({ title, text }) => html`<dt>${title}</dt><dd>${withCode(text)}</dd>`)}
  </dl>`;
}
