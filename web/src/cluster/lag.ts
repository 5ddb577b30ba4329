// The lag table: a consumer group's partitions and offsets, in the order of the answer's findings. It replaces the replica grid.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { clusterWords as words } from '../text/cluster';
import { button } from './controls';
import { type ClusterModel, COLUMNS, type Result } from './model';

export function lagTable(model: ClusterModel, { overview: { groups }, answer }: Result, group: string): TemplateResult {
  const rows = new Map(groups.find(({ name }) => name === group)?.rows.map((row) => [row.partition, row]));
  const shown = answer.findings
    .flatMap(({ tone, partitions }) =>
      partitions.flatMap((name) => rows.get(name) ?? []).map((row) => ({ ...row, tone, size: Number(row.lag) || 0 })),
    )
    .slice(0, model.state.columns);
  // A full bar stands for at least 20 records, so that a lag of 1 does not look large.
  const fullBarLag = Math.max(20, ...shown.map(({ size }) => size));
  const choose = ({ target }: Event) => model.ask({ kind: 'lag', group: (target as HTMLSelectElement).value });
  const choice = html`<label class="row choice"><strong>${words.lag.group}</strong>
    <select @change=${choose}>${groups.map(({ name }) => html`<option value=${name} .selected=${name === group}>${name}</option>`)}</select></label>`;
  const more = html`<p class="row quiet">${words.partitionsShown(shown.length, rows.size)}
    ${button(words.showMore, () => model.set({ columns: shown.length + COLUMNS }), { variant: 'link' })}</p>`;
  return html`<div class="replicas">
    ${groups.length > 1 ? choice : nothing}
    <div class="grid lags" role="region" tabindex="0" aria-label=${words.lag.table(group)}>
      <table>
        <thead><tr>${words.lag.titles.map((title) => html`<th class="quiet" scope="col">${title}</th>`)}</tr></thead>
        <tbody>${shown.map(
          ({ partition, saved, end, lag, member, tone, size }) => html`<tr>
            <th scope="row"><strong>${partition}</strong></th><td>${saved}</td><td>${end}</td>
            <td class="lag-bar ${tone}" .style=${`--share:${size / fullBarLag}`}>${lag}</td>
            <td class="member quiet" title=${member}>${member}</td>
          </tr>`,
        )}</tbody>
      </table>
    </div>
    ${shown.length < rows.size ? more : nothing}
  </div>`;
}
