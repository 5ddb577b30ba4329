// A search for a lost record in a worker, and its progress and result on screen.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { LossClient, loadLossSearch } from '../engine/loss';
import type { LossReport, LossRequest } from '../engine/plan';
import { InvalidInputError } from '../engine/worker_client';
import { collapsible } from '../panel/controls';
import { lossWords as words } from '../text/find_loss';
import { partLoading } from '../text/problem';

export class LossSearch {
  readonly #client = new LossClient();
  readonly #changed: () => void;
  /** A new object for each search, so that a late reply to an earlier one is recognised. */
  #request: LossRequest | null = null;
  #report: LossReport | null = null;
  #error: string | null = null;
  #isRunning = false;

  constructor(changed: () => void) {
    this.#changed = changed;
    void loadLossSearch();
  }

  get outcome(): LossReport['outcome'] | null {
    return this.#report?.outcome ?? null;
  }

  /** Resolves at the end of the search. After `stop` or `clear` it may never resolve. */
  async run(text: string, request: LossRequest): Promise<void> {
    this.#request = request;
    this.#report = this.#error = null;
    this.#isRunning = true;
    this.#changed();
    const isCurrent = () => this.#isRunning && this.#request === request;
    try {
      for await (const report of this.#client.search({ text, request })) {
        if (!isCurrent()) return;
        this.#report = report;
        this.#changed();
      }
    } catch (error) {
      if (isCurrent()) this.#error = error instanceof InvalidInputError ? error.message : words.failed(String(error));
    }
    if (isCurrent()) this.stop();
  }

  stop(): void {
    this.#isRunning = false;
    this.#client.stop();
    this.#changed();
  }

  /** Stops the search and drops its result, so that a stale result is not shown beside changed settings. */
  clear(): void {
    this.#request = this.#report = this.#error = null;
    this.stop();
  }

  /** One button starts and stops, so that it keeps the focus. `verdict` replaces the headline when no loss was found. */
  view(label: string, start: () => void, play: (story: string) => void, verdict = words.notFound): TemplateResult {
    const { outcome } = this;
    const runs = this.#report?.runs ?? 0;
    const progress = outcome?.kind === 'searching' ? outcome : null;
    return html`<div class="loss-run">
        <button type="button" class=${outcome?.kind === 'lost' ? 'quiet-button' : 'primary'}
          @click=${() => (this.#isRunning ? this.stop() : start())}>${this.#isRunning ? words.stop : label}</button>
        ${
          this.#isRunning
            ? html`<label>${progress ? words.progress(progress.faults, runs) : partLoading('loss')}
                <progress max=${progress?.total || 1} value=${progress?.done ?? 0}></progress></label>`
            : nothing
        }
      </div>
      <div class="loss-result" role="status">${this.#isRunning ? nothing : this.#result(play, verdict)}</div>`;
  }

  #result(play: (story: string) => void, verdict: string): unknown {
    const [request, report] = [this.#request, this.#report];
    if (this.#error !== null) return html`<p class="error">${this.#error}</p>`;
    if (request === null) return nothing;
    if (report === null || report.outcome.kind === 'searching') return html`<p>${words.stopped(report?.runs ?? 0)}</p>`;
    const { outcome, cases, runs, states } = report;
    const notes = report.notes.map((note) => html`<p class="quiet">${note}</p>`);
    const foldedNotes = notes.length === 0 ? nothing : collapsible(words.assumptions, notes);
    if (outcome.kind === 'lost') {
      return html`<h3 class="error">${words.lossFound(outcome.faults.length)}</h3>
        <p>${cases.filter((_, index) => index === outcome.case).map(words.searchedSettings)}.
          ${cases.length > 1 ? words.weakestCombination(cases.length) : nothing}</p>
        <ol>${outcome.faults.map((fault) => html`<li>${words.fault(fault)}</li>`)}</ol>
        <button type="button" class="primary" @click=${() => play(outcome.story)}>${words.play}</button>${foldedNotes}`;
    }
    const warning = (index: number) => {
      if (outcome.neverAcknowledged.includes(index)) return words.neverAcknowledged;
      return outcome.refusingWithOneDown.includes(index) ? words.refusesWrites : nothing;
    };
    return html`<h3>${verdict}</h3>
      ${cases.map((one, index) => html`<p>${words.searchedSettings(one)}. <strong>${warning(index)}</strong></p>`)}
      <p class="quiet">${words.searchSummary(runs, states, request.faults, request.allow)} ${words.method}</p>
      <p class="quiet">${words.notTried}</p>${foldedNotes}`;
  }
}

/** Brings a result that has just appeared into sight. */
export function revealResult(root: ShadowRoot): void {
  root.querySelector('dialog[open] .loss-result')?.scrollIntoView({ block: 'nearest' });
}

export function field(label: string, control: (label: string) => TemplateResult): TemplateResult {
  return html`<div class="field"><span>${label}</span>${control(label)}</div>`;
}
