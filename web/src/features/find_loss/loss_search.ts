// Runs the search for a lost record in a worker, and draws its progress and result inside a dialog. The search tries
// faults on copies of a cluster. Topics and producers may differ in their settings; each combination is a case,
// searched separately.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { LossClient, loadLossSearch } from '../../engine/loss';
import type { Basis, LossReport, LossRequest } from '../../engine/plan';
import { InvalidInputError } from '../../engine/worker_client';
import type { Store } from '../../model/store/store';
import { button, collapsible } from '../../panel/controls';
import { findLossLabels } from '../../text/labels/find_loss';
import { yourClusterLabels } from '../../text/labels/your_cluster';
import { partLoading } from '../../text/problem';

type Dialog = { redraw(): void; close(): void };

export class LossSearch {
  readonly #client = new LossClient();
  /** A new object for each search, so that a late reply to an earlier one is recognised. */
  #request: LossRequest | null = null;
  #report: LossReport | null = null;
  #error: string | null = null;
  #isRunning = false;

  constructor(
    private readonly root: ShadowRoot,
    private readonly store: Store,
    private readonly dialog: Dialog,
  ) {
    void loadLossSearch();
  }

  /** No loss was found, and every case accepts writes, also while one broker is down. */
  get areSettingsSound(): boolean {
    const outcome = this.#report?.outcome;
    return outcome?.kind === 'not-found' && outcome.neverAcknowledged.length + outcome.refusingWithOneDown.length === 0;
  }

  /** Resolves at the end of the search. If the search is stopped or cleared, it may never resolve. */
  async run(text: string, options: LossRequest): Promise<void> {
    const request = { ...options };
    this.#request = request;
    this.#report = this.#error = null;
    this.#isRunning = true;
    this.dialog.redraw();
    const isCurrent = () => this.#isRunning && this.#request === request;
    try {
      for await (const report of this.#client.search({ text, request })) {
        if (!isCurrent()) return;
        this.#report = report;
        this.dialog.redraw();
      }
    } catch (error) {
      if (isCurrent())
        this.#error =
          error instanceof InvalidInputError
            ? error.message
            : findLossLabels(this.store.words).failed({ detail: String(error) });
    }
    if (isCurrent()) this.#stop();
    this.root.querySelector('dialog[open] .loss-result')?.scrollIntoView({ block: 'nearest' });
  }

  #stop(): void {
    this.#isRunning = false;
    this.#client.stop();
    this.dialog.redraw();
  }

  /** Stops the search and drops its result, so that a stale result is not shown beside changed settings. */
  clear(): void {
    this.#request = this.#report = this.#error = null;
    this.#stop();
  }

  /**
   * One button both starts and stops the search, so that the focus stays on it. `noLossHeadline` is shown if no loss is
   * found.
   */
  view(
    startLabel: string,
    start: () => void,
    noLossHeadline = findLossLabels(this.store.words).notFound,
  ): TemplateResult {
    const { outcome, runs: runCount = 0 } = this.#report ?? {};
    const progress = outcome?.kind === 'searching' ? outcome : null;
    const status = progress
      ? findLossLabels(this.store.words).progress({ faults: progress.faults, runs: runCount })
      : partLoading(this.store.words, 'loss');
    const progressBar = html`<label>${status}
      <progress max=${progress?.total || 1} value=${progress?.done ?? 0}></progress></label>`;
    const [label, onClick] = this.#isRunning
      ? [findLossLabels(this.store.words).stop, () => this.#stop()]
      : [startLabel, start];
    return html`<div class="loss-run">
        ${button(label, onClick, outcome?.kind === 'lost' ? 'quiet-button' : 'primary')}
        ${this.#isRunning ? progressBar : nothing}
      </div>
      <div class="loss-result" role="status">${this.#isRunning ? nothing : this.#result(noLossHeadline)}</div>`;
  }

  #factTable(facts: Basis[]): TemplateResult {
    const labels = yourClusterLabels(this.store.words);
    const source = ({ origin, line }: Pick<Basis, 'origin' | 'line'>) =>
      origin === 'assumed' && line !== null ? labels.hint({ line }) : labels.origins({ line: line ?? 0 })[origin];
    const row = ({ fact, value, origin, line }: Basis) => html`<tr>
      <th scope="row">${labels.names[fact]}</th>
      <td>${origin === 'unknown' ? '?' : value}</td>
      <td class="quiet">${source({ origin, line })}</td>
    </tr>`;
    return html`<table class="loss-facts" aria-label=${labels.title}>${facts.map(row)}</table>`;
  }

  #result(noLossHeadline: string): unknown {
    const labels = findLossLabels(this.store.words);
    const request = this.#request;
    const report = this.#report;
    if (this.#error !== null) return html`<p class="error">${this.#error}</p>`;
    if (request === null) return nothing;
    if (report === null || report.outcome.kind === 'searching')
      return html`<p>${labels.stopped({ runs: report?.runs ?? 0 })}</p>`;
    const { outcome, cases, runs: runCount, states: stateCount } = report;
    const notes = report.notes.map((note) => html`<p class="quiet">${note}</p>`);
    const assumptions = notes.length === 0 ? nothing : collapsible(labels.assumptions, notes);
    const facts = report.facts.length === 0 ? nothing : this.#factTable(report.facts);
    const warnings = report.warnings.map((warning) => html`<p class="loss-warning">${warning}</p>`);
    if (outcome.kind === 'lost') {
      const playLoss = () => {
        this.dialog.close();
        this.store.send({ kind: 'own-story', text: outcome.story, title: labels.storyTitle });
      };
      const losingCase = cases[outcome.case];
      return html`${warnings}<h3 class="error">${labels.lossFound({ count: outcome.faults.length })}</h3>
        <p>${losingCase && labels.searchedSettings(losingCase)}.
          ${cases.length > 1 ? labels.weakestCombination({ count: cases.length }) : nothing}</p>
        <ol>${outcome.faults.map((fault) => html`<li>${labels.faults(fault)[fault.kind]}</li>`)}</ol>
        ${button(labels.play, playLoss, 'primary')}${facts}${assumptions}`;
    }
    const warning = (caseIndex: number) => {
      if (outcome.neverAcknowledged.includes(caseIndex)) return labels.neverAcknowledged;
      return outcome.refusingWithOneDown.includes(caseIndex) ? labels.refusesWrites : nothing;
    };
    const kinds = request.allow.map((kind) => labels.kinds[kind]);
    const summary = labels.searchSummary({ runs: runCount, states: stateCount, most: request.faults, kinds });
    const assurance = report.condition === '' ? noLossHeadline : labels.notFoundAsAssumed;
    return html`${warnings}<h3>${report.isInconclusive ? labels.inconclusive : assurance}</h3>${facts}
      ${cases.map(
        (settings, index) => html`<p>${labels.searchedSettings(settings)}. <strong>${warning(index)}</strong></p>`,
      )}
      <p class="quiet">${summary} ${labels.method}</p>
      <p class="quiet">${labels.notTried}</p>${assumptions}`;
  }
}
