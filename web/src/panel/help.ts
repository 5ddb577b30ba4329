// The help dialog: how to read the picture, the keys, the glossary.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isServedFromPackage, packageUrl } from '../engine/package_url';
import type { Send } from '../model/intent';
import { embeddedWords } from '../text/embedded';
import { glossary, termOf } from '../text/glossary';
import { type HelpRow, helpKeys, helpWords } from '../text/help';
import { pageWords } from '../text/page';
import { closeButton, collapsible, setModal, whenChanged } from './controls';
import { leftOutPart } from './left_out';

export function help(open: boolean, send: Send): TemplateResult {
  return html`<dialog class="help" ${whenChanged([open], (dialog: HTMLDialogElement) => setModal(dialog, open))} aria-labelledby="help-title" @close=${() => send({ kind: 'help', open: false })}>
    ${open ? content(send) : ''}
  </dialog>`;
}

function content(send: Send): TemplateResult {
  return html`<div class="help-head">
      <h2 id="help-title" tabindex="-1" autofocus>${helpWords.title}</h2>
      ${closeButton(pageWords.close, () => send({ kind: 'help', open: false }))}
    </div>
    <p>${pageWords.description}</p>
    <p>${helpWords.intro}</p>
    ${isServedFromPackage ? [pageLink('conformance.html', helpWords.conformance), pageLink('gallery.html', embeddedWords.gallery)] : nothing}
    <h3>${helpWords.globalKeys}</h3>
    ${keys(helpKeys.everywhere)}
    ${collapsible(helpWords.stageKeys, keys(helpKeys.onBoard))}
    ${collapsible(helpWords.timeBarKeys, keys(helpKeys.inTimeBar))}
    ${collapsible(helpWords.glossary, html`<dl class="terms">${glossary.map((entry) => html`<dt>${termOf(entry)}</dt><dd>${entry.definition}</dd>`)}</dl>`)}
    ${leftOutPart()}`;
}

function keys(rows: readonly HelpRow[]): TemplateResult {
  return html`<dl class="keys">
    ${rows.map(({ keys, does }) => html`<dt>${keys.map((key) => html`<kbd>${key}</kbd> `)}</dt><dd>${does}</dd>`)}
  </dl>`;
}

function pageLink(file: string, text: string): TemplateResult {
  return html`<p><a href=${packageUrl(file)} target="_blank" rel="noopener">${text}</a></p>`;
}
