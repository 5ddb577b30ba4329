// The table of incidents, with the result for the reader's settings beside the result after the change.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { findLossLabels } from '../../src/text/labels/find_loss';
import type { Words } from '../../src/text/words';
import type { Incident, IncidentOutcome, IncidentRow, IncidentRun, IncidentRuns, Phase } from '../../types/plan';
import type { Answer } from './decision_view';
import { isExample } from './question';
import { outcomeBadge, type Playlist, playerSlot, type ShownOutcome } from './run_player';

const FAILURES: Phase[] = ['isolate-leader', 'cut-followers', 'lose-disk', 'lose-power', 'crash-others'];

export function incidentsView(answer: Answer, open: IncidentRuns, press: (incident: Incident) => void): TemplateResult {
  const { words, decision, request } = answer;
  const labels = findLossLabels(words);
  const hasChange = open.changed !== null;
  const { isAssumed } = decision;
  const ownColumn = isExample(request) ? labels.exampleColumn : labels.givenColumn;
  // A run with assumed values earns no tick.
  const earned = (outcome: IncidentOutcome) => (isAssumed && outcome === 'kept' ? 'kept-as-assumed' : outcome);
  const notApplicable = html`<span class="quiet">${labels.notApplicable}</span>`;
  const cell = (outcome: IncidentOutcome | null) =>
    html`<td>${outcome ? outcomeBadge(words, earned(outcome)) : notApplicable}</td>`;
  const cutOff = decision.incidents.find(({ incident }) => incident === 'leader-cut-off');
  const isStuck = [cutOff?.given, cutOff?.changed].some((outcome) => outcome === 'waits' || outcome === 'fails');
  // The button's click reaches the row.
  const row = ({ incident, given, changed }: IncidentRow) => html`<tr @click=${() => press(incident)}>
    <th scope="row"><button type="button" aria-pressed=${incident === open.incident}
      >${labels.incidents[incident]}</button></th>${cell(given)}${hasChange ? cell(changed) : nothing}</tr>`;
  return html`<table class="check-incidents">
      <thead><tr><th scope="col">${labels.pressRow}</th>
        <th scope="col">${isAssumed ? labels.assumedColumn : ownColumn}</th>
        ${hasChange ? html`<th scope="col">${labels.changedColumn}</th>` : nothing}</tr></thead>
      <tbody>${decision.incidents.map(row)}</tbody>
    </table>
    <div class="check-remaining quiet">
      ${isStuck ? html`<p>${labels.needsResend}</p>` : nothing}
      ${decision.remaining.includes('last-replica-standing') ? html`<p>${labels.needsElr}</p>` : nothing}
      <p>${decision.remaining.includes('all-lose-power') ? labels.needsZones : nothing} ${labels.needsBackups}</p>
    </div>
    <section class="check-incident"><h4>${labels.incidents[open.incident]}</h4>
      ${playerSlot(open, playlistOf(words, open, earned))}</section>`;
}

function playlistOf(words: Words, runs: IncidentRuns, earned: (outcome: IncidentOutcome) => ShownOutcome): Playlist {
  const { incident, phases, given, changed } = runs;
  const labels = findLossLabels(words);
  const played = (run: IncidentRun | null, heading: string) =>
    run ? [{ ...run, heading, outcome: earned(run.outcome) }] : [];
  return {
    title: labels.incidents[incident],
    steps: phases.map((phase) => ({ name: labels.phases[phase], isFailure: FAILURES.includes(phase) })),
    runs: [...played(given, labels.asGiven), ...played(changed, labels.withChange)],
  };
}
