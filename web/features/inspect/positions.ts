// The table of offsets under the Why tab. For each replica it lists the log end offset (LEO), the LEO that the leader
// has recorded for that replica (`leaderKnows`), and the high watermark.

import { html, nothing } from 'lit/html.js';
import { partitionInView } from '../../src/model/subjects/partition_in_view';
import type { OptionalTemplate, StateWithRun } from '../../src/panel/controls';
import { glossaryButton } from '../../src/panel/terms';
import { boardLabels } from '../../src/text/labels/board';
import { inspectLabels } from '../../src/text/labels/inspect';
import { tabVisibilityClass } from './tab_parts';

export function positionsTable(state: StateWithRun): OptionalTemplate {
  const { words } = state;
  const labels = inspectLabels(words);
  const partition = partitionInView(state.shownRun.board, state.selected, state.openPartition, state.shownRun.focus);
  if (partition === null) return nothing;
  const rows = partition.replicas.map(
    ({ broker, role, logEndOffset, leaderKnows, leadersKnowledge, highWatermark }) => {
      // `leaderKnows` is null for the leader itself.
      const known = leadersKnowledge === 'no-fetch-yet' ? labels.notYetKnown : (leaderKnows ?? '–');
      return html`<tr class=${role}>
      <th scope="row">${boardLabels(words).broker({ id: broker })}
      <span class="quiet">${boardLabels(words).tileRole[role]}</span></th>
      <td>${logEndOffset}</td>
      <td class=${leadersKnowledge ? 'behind' : ''}>${known}</td>
      <td>${highWatermark ?? '–'}</td>
    </tr>`;
    },
  );
  const columns = [
    labels.replica,
    glossaryButton(words, 'LEO', 'log end offset'),
    labels.leaderKnows,
    glossaryButton(words, 'HW', 'high watermark'),
  ];
  return html`<section class="positions ${tabVisibilityClass(state, 'why')}" part="positions">
    <table>
      <caption>${labels.positionsTitle} <code>${partition.name}</code></caption>
      <thead><tr>${columns.map((column) => html`<th scope="col">${column}</th>`)}</tr></thead>
      <tbody>${rows}</tbody>
    </table>
  </section>`;
}
