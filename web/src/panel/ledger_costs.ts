// The ledger's tables of what the run cost: the time until a response, and bytes on disk and on the network.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Costs } from '../engine/view';
import { ledgerWords as words } from '../text/ledger';
import { formatDuration, plural, withThousandsSeparators } from '../text/quantity';
import { collapsible } from './controls';

export function costs({ waited, brokers, replicas, replicasFolded }: Costs): TemplateResult {
  const latencies = table(
    words.latencyTitle,
    [words.acks, words.recordCount, words.shortest, words.median, words.longest],
    waited.map((row) => [
      html`<code>${row.acks}</code>`,
      row.records,
      ...[row.least, row.median, row.most].map(formatDuration),
    ]),
  );
  const bytes = table(
    words.bytesTitle,
    [
      words.broker,
      words.stored,
      words.flushed,
      words.fromProducers,
      words.fromLeaders,
      words.toFollowers,
      words.toConsumers,
    ],
    brokers.map((b) => [b.broker, b.onDisk, b.flushed, b.fromProducers, b.fromLeaders, b.toFollowers, b.toConsumers]),
  );
  const sizes = replicas.map(({ partition, broker, bytes, flushed }) => [partition, `${broker}`, bytes, flushed]);
  const omitted = replicasFolded === 0 ? nothing : html`<p class="quiet">+ ${plural(replicasFolded, 'replica')}</p>`;
  return html`<div class="costs">
    <div>${waited.length === 0 ? html`<h4>${words.latencyTitle}</h4><p class="quiet">${words.noLatencies}</p>` : html`${latencies}<p class="quiet">${words.latencyNote}</p>`}</div>
    <div>${bytes}<p class="quiet">${words.bytesNote}</p></div>
    ${sizes.length === 0 ? nothing : collapsible(words.replicaSizes, [table('', [words.partition, words.broker, words.size, words.flushed], sizes), omitted])}
  </div>`;
}

/** The first value of a row is its header. Numbers after it get thousands separators. */
function table(caption: string, columns: string[], rows: unknown[][]): TemplateResult {
  const cell = (value: unknown) =>
    html`<td class="number">${typeof value === 'number' ? withThousandsSeparators(value) : value}</td>`;
  return html`<table>${caption === '' ? nothing : html`<caption>${caption}</caption>`}
    <thead><tr>${columns.map((name, index) => html`<th scope="col" class=${index === 0 ? '' : 'number'}>${name}</th>`)}</tr></thead>
    <tbody>${rows.map(([header, ...values]) => html`<tr><th scope="row">${header}</th>${values.map(cell)}</tr>`)}</tbody>
  </table>`;
}
