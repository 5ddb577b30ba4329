// Runs the search for a lost record in a worker, and draws its progress and result inside a dialog. The search tries
// faults on copies of a cluster. Topics and producers may differ in their settings; each combination is a case,
// searched separately.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { LossClient, loadLossSearch } from '../engine/loss';
import type { LossReport, LossRequest } from '../engine/plan';
import { InvalidInputError } from '../engine/worker_client';
import type { Store } from '../model/store/store';
import { button, collapsible } from '../panel/controls';
import { lossWords as words } from '../text/labels/loss';
import { rememberLanguage } from '../text/language';
import { partLoading } from '../text/problem';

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
    const restoreLanguage = rememberLanguage();
    const isCurrent = () => this.#isRunning && this.#request === request;
    try {
      for await (const report of this.#client.search({ text, request })) {
        if (!isCurrent()) return;
        this.#report = report;
        this.dialog.redraw();
      }
    } catch (error) {
      restoreLanguage();
      if (isCurrent())
        this.#error = error instanceof InvalidInputError ? error.message : words.failed({ detail: String(error) });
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
  view(startLabel: string, start: () => void, noLossHeadline = words.notFound): TemplateResult {
    const { outcome, runs: runCount = 0 } = this.#report ?? {};
    const progress = outcome?.kind === 'searching' ? outcome : null;
    const status = progress ? words.progress({ faults: progress.faults, runs: runCount }) : partLoading('loss');
    const progressBar = html`<label>${status}
      <progress max=${progress?.total || 1} value=${progress?.done ?? 0}></progress></label>`;
    const [label, onClick] = this.#isRunning ? [words.stop, () => this.#stop()] : [startLabel, start];
    return html`<div class="loss-run">
        ${button(label, onClick, outcome?.kind === 'lost' ? 'quiet-button' : 'primary')}
        ${this.#isRunning ? progressBar : nothing}
      </div>
      <div class="loss-result" role="status">${this.#isRunning ? nothing : this.#result(noLossHeadline)}</div>`;
  }

  #result(noLossHeadline: string): unknown {
    const request = this.#request;
    const report = this.#report;
    if (this.#error !== null) return html`<p class="error">${this.#error}</p>`;
    if (request === null) return nothing;
    if (report === null || report.outcome.kind === 'searching')
      return html`<p>${words.stopped({ runs: report?.runs ?? 0 })}</p>`;
    const { outcome, cases, runs: runCount, states: stateCount } = report;
    const notes = report.notes.map((note) => html`<p class="quiet">${note}</p>`);
    const assumptions = notes.length === 0 ? nothing : collapsible(words.assumptions, notes);
    const warnings = report.warnings.map((warning) => html`<p class="loss-warning">${warning}</p>`);
    if (outcome.kind === 'lost') {
      const playLoss = () => {
        this.dialog.close();
        this.store.send({ kind: 'own-story', text: outcome.story, title: words.storyTitle });
      };
      const losingCase = cases[outcome.case];
      return html`${warnings}<h3 class="error">${words.lossFound({ count: outcome.faults.length })}</h3>
        <p>${losingCase && words.searchedSettings(losingCase)}.
          ${cases.length > 1 ? words.weakestCombination({ count: cases.length }) : nothing}</p>
        <ol>${outcome.faults.map((fault) => html`<li>${words.faults(fault)[fault.kind]}</li>`)}</ol>
        ${button(words.play, playLoss, 'primary')}${assumptions}`;
    }
    const warning = (caseIndex: number) => {
      if (outcome.neverAcknowledged.includes(caseIndex)) return words.neverAcknowledged;
      return outcome.refusingWithOneDown.includes(caseIndex) ? words.refusesWrites : nothing;
    };
    const kinds = request.allow.map((kind) => words.kinds[kind]);
    const summary = words.searchSummary({ runs: runCount, states: stateCount, most: request.faults, kinds });
    return html`${warnings}<h3>${report.isInconclusive ? words.inconclusive : noLossHeadline}</h3>
      ${cases.map(
        (settings, index) => html`<p>${words.searchedSettings(settings)}. <strong>${warning(index)}</strong></p>`,
      )}
      <p class="quiet">${summary} ${words.method}</p>
      <p class="quiet">${words.notTried}</p>${assumptions}`;
  }
}
