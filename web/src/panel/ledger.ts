// The durability ledger. It has a row for each record, which expands to the record's history, and a tab with the run's costs.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { ref } from 'lit/directives/ref.js';
import { html, nothing, svg, type TemplateResult } from 'lit/html.js';
import type { ExplainedLedger, History, Problem } from '../engine/explain';
import type { LedgerCopy, LedgerRow } from '../engine/view';
import type { Send } from '../model/intent';
import { type OpenLedger, recordEntityOf } from '../model/ledger';
import type { State } from '../model/state';
import type { Entry } from '../text/glossary';
import {
  copyDescription,
  type FateSign,
  fateSign,
  fateLabel,
  recordLocation,
  recordName,
  producerResult,
  ledgerWords as words,
} from '../text/ledger';
import { say } from '../text/messages';
import { choiceButtons, closeButton, toolsButtonOf } from './controls';
import { costs } from './ledger_costs';
import { withTerms } from './terms';

export function ledgerPanel({ shown, ledger: open, diskLayer }: State, send: Send): TemplateResult {
  const ledger = shown?.ledger ?? null;
  if (open === null || ledger === null) return html``;
  return html`<section class="ledger" part="ledger" aria-labelledby="ledger-title">
    ${head(ledger, open, send)}
    <div class="ledger-scroll">
      ${guard([ledger, open, diskLayer], () => (open.part === 'costs' ? costs(ledger.ledger.costs) : records(ledger, open, diskLayer, send)))}
    </div>
  </section>`;
}

function head({ summary }: ExplainedLedger, open: OpenLedger, send: Send): TemplateResult {
  return html`<div class="ledger-head">
    <h3 id="ledger-title" tabindex="-1" ${ref(takeFocus)}>${words.title}</h3>
    <p class="quiet ledger-summary">${say(summary)}</p>
    ${choiceButtons(words.viewSelector, words.views, [open.part], (part) => send({ kind: 'ledger-part', part }))}
    ${closeButton(words.close, (event) => close(event, send))}
  </div>`;
}

/** Moves the focus into the ledger when it was opened from the Tools menu, or has hidden the focused control. */
function takeFocus(title: Element | undefined): void {
  requestAnimationFrame(() => {
    if (!(title instanceof HTMLElement)) return;
    const { activeElement } = title.getRootNode() as ShadowRoot;
    if (!activeElement?.checkVisibility() || activeElement.matches('.tools-button'))
      title.focus({ preventScroll: true });
  });
}

function close(event: Event, send: Send): void {
  const tools = toolsButtonOf(event.currentTarget);
  send({ kind: 'ledger', open: false });
  tools?.focus();
}

function records(
  { ledger, omitted, history }: ExplainedLedger,
  open: OpenLedger,
  diskLayer: boolean,
  send: Send,
): TemplateResult {
  if (ledger.rows.length === 0) return html`<p class="quiet ledger-note">${words.noneYet}</p>`;
  const head = (name: string, column: string) => html`<th scope="col" class=${column}>${name}</th>`;
  return html`<table class="ledger-table">
      <caption class="unseen">${words.caption}</caption>
      <thead>
        <tr>
          ${head(words.record, 'record')}${head(words.producer, 'producer')}${head(words.acks, 'with')}
          ${head(words.location, 'place')}${head(words.producerResult, 'told')}${head(words.copies, 'copies')}${head(words.fate, 'fate')}
        </tr>
      </thead>
      <tbody>${ledger.rows.map((row) => record(row, row.producer === open.row?.producer && row.n === open.row.n ? history : null, send))}</tbody>
    </table>
    ${omitted === null ? nothing : html`<p class="quiet ledger-note">${say(omitted)}</p>`}
    ${legend(diskLayer, send)}`;
}

/** The row is expanded if it has a history. */
function record(row: LedgerRow, history: History | null, send: Send): TemplateResult {
  const { producer, n } = row;
  const isOpen = history !== null;
  const toggle = () =>
    send({ kind: 'ledger-row', row: isOpen ? null : { producer, n }, record: isOpen ? null : recordEntityOf(row) });
  return html`<tr class="ledger-row ${row.fate} ${isOpen ? 'open' : ''}" @click=${toggle}>
      <th scope="row" class="record"><button type="button" class="plain" aria-expanded=${isOpen}>${opener}${recordName(row)}</button></th>
      <td class="producer">${row.producer}</td>
      <td class="with">${row.acks}</td>
      <td class="place">${recordLocation(row)}</td>
      <td class="told">${producerResult(row)}</td>
      <td class="copies">${row.copies.map(copy)}</td>
      <td class="fate">${sign(fateSign(row))} ${fateLabel(row)}</td>
    </tr>
    ${isOpen ? html`<tr class="ledger-chain"><td class="text" colspan="7">${chain(row, history)}</td></tr>` : nothing}`;
}

/** One copy of a record: its broker's id, and whether it is absent, in the page cache or on disk. */
function copy(one: LedgerCopy): TemplateResult {
  const title = copyDescription(one);
  return html`<span class="copy ${one.process === 'down' ? 'down' : ''}" title=${title}><span aria-hidden="true"><span class="broker">${one.broker}</span>${disk(one)}</span><span class="unseen">${title}; </span></span>`;
}

/** The cause of a problem comes first, then the record's history. */
function chain(row: LedgerRow, { problems, steps }: History): TemplateResult {
  const markedTerms = new Set<Entry>();
  return html`<div class="became" role="group" aria-label=${words.historyLabel(recordName(row))}>
    ${problems.map((problem) => verdict(problem, markedTerms))}
    <ol class="chain">${steps.map((step) => html`<li>${withTerms(say(step), markedTerms)}</li>`)}</ol>
  </div>`;
}

function verdict({ message, prevention: { title, remedies } }: Problem, markedTerms: Set<Entry>): TemplateResult {
  const items = remedies.map(
    ({ settings, reason }) =>
      html`<li>${settings.map((setting, n) => html`${n === 0 ? '' : ' '}<code>${say(setting)}</code>`)}: ${say(reason)}</li>`,
  );
  return html`<div class="verdict"><p>${withTerms(say(message), markedTerms)}</p><p class="kept-with">${say(title)}</p>
    ${items.length === 0 ? nothing : html`<ul class="remedies">${items}</ul>`}</div>`;
}

function legend(diskLayer: boolean, send: Send): TemplateResult {
  const sample = (copy: Pick<LedgerCopy, 'offset' | 'flushed'>, name: string) =>
    html`<span class="sample"><span aria-hidden="true">${disk(copy)}</span> ${name}</span>`;
  return html`<div class="ledger-legend quiet">
    ${sample({ offset: 0, flushed: true }, words.onDisk)}
    ${sample({ offset: 0, flushed: false }, words.inPageCache)}
    ${sample({ offset: null, flushed: false }, words.noCopy)}
    <span class="sample copy down"><span class="broker" aria-hidden="true">1</span> ${words.processDown}</span>
    <label class="layer"><input type="checkbox" .checked=${live(diskLayer)} @change=${() => send({ kind: 'disk-layer', shown: !diskLayer })} />
      ${words.showFlushed}</label>
  </div>`;
}

/** A filled disc if flushed, a ring if only in the page cache, a dash if absent. */
function disk({ offset, flushed }: Pick<LedgerCopy, 'offset' | 'flushed'>): TemplateResult {
  const shape =
    offset === null
      ? svg`<path d="M3 6h6" />`
      : svg`<circle cx="6" cy="6" r="3.75" fill=${flushed ? 'currentColor' : 'none'} />`;
  return html`<svg class="sign" viewBox="0 0 12 12">${shape}</svg>`;
}

/** The symbol for a record's state: filled if committed, outlined if not, a cross if lost. */
function sign(fate: FateSign): TemplateResult {
  return html`<svg class="sign" viewBox="0 0 12 12" aria-hidden="true">${shapes[fate]}</svg>`;
}

const opener = html`<svg class="sign opener" viewBox="0 0 12 12" aria-hidden="true"><path d="M4 2l4 4-4 4" /></svg>`;

const shapes: Record<FateSign, TemplateResult<2>> = {
  committed: svg`<rect x="1.5" y="1.5" width="9" height="9" fill="currentColor" />`,
  twice: svg`<rect x="1.5" y="1.5" width="6.5" height="6.5" fill="currentColor" /><path d="M10.5 4.5v6h-6" />`,
  uncommitted: svg`<rect x="1.5" y="1.5" width="9" height="9" />`,
  undecided: svg`<rect x="1.5" y="1.5" width="9" height="9" stroke-dasharray="2.2 1.5" />`,
  waiting: svg`<path d="M1 6h9M7 2.8 10.2 6 7 9.2" />`,
  'not-stored': svg`<path d="M2 6h8" />`,
  lost: svg`<path d="M2 2l8 8M10 2l-8 8" />`,
};
