// The ledger's tables of what the run cost: the time until a response, and bytes on disk and on the network.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Costs } from '../engine/view';
import { costWords as words } from '../text/labels/cost';
import { formatDuration } from '../text/phrases';
import { withThousandsSeparators } from '../text/quantity';
import { collapsible } from './controls';

export function costTables(costs: Costs): TemplateResult {
  const { waited: latencies, brokers, replicas, replicasFolded: omittedCount } = costs;
  const latencyRows = latencies.map(({ acks, records, least, median, most }) => {
    return [html`<code>${acks}</code>`, records, ...[least, median, most].map(formatDuration)];
  });
  const byteColumns = Object.keys(words.byteColumns) as (keyof typeof words.byteColumns)[];
  const byteRows = brokers.map((broker) => byteColumns.map((column) => broker[column]));
  const sizeRows = replicas.map(({ partition, broker, bytes, flushed }) => [partition, String(broker), bytes, flushed]);
  const noLatencies = html`<h4>${words.latencyTitle}</h4><p class="quiet">${words.noLatencies}</p>`;
  const omitted =
    omittedCount === 0 ? nothing : html`<p class="quiet">${words.moreReplicas({ count: omittedCount })}</p>`;
  return html`<div class="costs">
    <div>
      ${
        latencies.length === 0
          ? noLatencies
          : html`${table(words.latencyTitle, Object.values(words.latencyColumns), latencyRows)}<p
            class="quiet">${words.latencyNote}</p>`
      }
    </div>
    <div>
      ${table(words.bytesTitle, Object.values(words.byteColumns), byteRows)}<p class="quiet">${words.bytesNote}</p>
    </div>
    ${
      replicas.length === 0
        ? nothing
        : collapsible(words.replicaSizes, [table('', Object.values(words.sizeColumns), sizeRows), omitted])
    }
  </div>`;
}

/** The first value of a row is its header. Numbers after it get thousands separators, so ids must be strings. */
function table(caption: string, columns: string[], rows: unknown[][]): TemplateResult {
  const cell = (value: unknown) =>
    html`<td class="number">${typeof value === 'number' ? withThousandsSeparators(value) : value}</td>`;
  return html`<table>${caption === '' ? nothing : html`<caption>${caption}</caption>`}
    <thead>
      <tr>${columns.map((name, index) => html`<th scope="col" class=${index === 0 ? '' : 'number'}>${name}</th>`)}</tr>
    </thead>
    <tbody>
      ${rows.map(([header, ...values]) => html`<tr><th scope="row">${header}</th>${values.map(cell)}</tr>`)}
    </tbody>
  </table>`;
}
