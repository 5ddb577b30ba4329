// The Help dialog: the language, how to read the stage, the keys, the glossary, and what the model leaves out.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isServedFromPackage, packageUrl } from '../engine/package_url';
import type { Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { allTerms, definitionOf, headingOf } from '../text/glossary';
import { type KeyHelp, keyHelp } from '../text/help';
import { pageLabels } from '../text/labels/page';
import { panelsLabels } from '../text/labels/panels';
import { leftOut } from '../text/left_out';
import { sitePage } from '../text/site_pages';
import type { Words } from '../text/words';
import { whenChanged } from './controls';
import { languageChoice } from './language_choice';
import { withCode } from './terms';
import { closeButton, collapsible, onDismissal, setModal } from './widgets';

export function helpDialog({ words, helpOpen, isSelfContained }: State, send: Send, hasSite: boolean): TemplateResult {
  const close = () => send({ kind: 'help', open: false });
  const openOrClose = (dialog: HTMLDialogElement) => setModal(dialog, helpOpen);
  return html`<dialog class="help" ${whenChanged([helpOpen], openOrClose)} aria-labelledby="help-title"
    @cancel=${onDismissal(close)} @close=${onDismissal(close)}>
    ${helpOpen ? helpContent(words, close, hasSite, isSelfContained) : nothing}
  </dialog>`;
}

function otherPages(words: Words, hasSite: boolean): TemplateResult {
  const labels = panelsLabels(words);
  const { destinations, search } = pageLabels(words);
  const allStories = hasSite ? sitePage(words, 'stories/') : 'gallery.html';
  const link = (file: string, text: string) =>
    html`<p><a href=${packageUrl(file)} target="_blank" rel="noopener">${text}</a></p>`;
  return html`${hasSite ? [link('manual/', destinations.docs), link(sitePage(words, 'search/'), search)] : nothing}
    ${isServedFromPackage ? [link('conformance.html', labels.conformance), link(allStories, labels.gallery)] : nothing}
  `;
}

function helpContent(words: Words, close: () => void, hasSite: boolean, isSelfContained: boolean): TemplateResult {
  const labels = panelsLabels(words);
  const glossary = allTerms.map(
    (term) => html`<dt>${headingOf(words, term)}</dt><dd>${definitionOf(words, term)}</dd>`,
  );
  return html`<div class="help-head">
    <h2 id="help-title" tabindex="-1" autofocus>${labels.title}</h2>${closeButton(words, close)}
  </div>
    ${isSelfContained ? nothing : languageChoice(words, hasSite)}
    <p>${labels.description} ${labels.tour}</p>
    <p>${labels.howToRead}</p>
    ${isSelfContained ? nothing : otherPages(words, hasSite)}
    <h3>${labels.globalKeys}</h3>
    ${keyList(keyHelp(words).global)}
    ${collapsible(labels.stageKeys, keyList(keyHelp(words).stage))}
    ${collapsible(labels.timeBarKeys, keyList(keyHelp(words).timeBar))}
    ${collapsible(labels.glossary, html`<dl class="terms">${glossary}</dl>`)}
    <h3>${labels.leftOutTitle}</h3>
    <p>${labels.leftOutIntroduction}</p>
    <details class="left-out">
      <summary>${labels.showLeftOut({ points: leftOut.flatMap(({ points }) => points).length })}</summary>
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
