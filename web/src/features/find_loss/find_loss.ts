// The page "Would our settings lose a record?", which stands in for everything below the header. The store's
// `lossSearch` has what it is asked, so that the address can follow. Each new question starts a search in a worker.

import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import { LossClient, loadLossSearch } from '../../engine/loss';
import type { LossInput } from '../../engine/loss_service';
import type { CheckReport } from '../../engine/plan';
import { InvalidInputError } from '../../engine/worker_client';
import { pageAddress } from '../../link/address';
import type { Driver } from '../../model/store/driver';
import type { Intent } from '../../model/store/intent';
import type { Store } from '../../model/store/store';
import { type CheckRequest, type CheckSettings, withCheckSettings } from '../../model/subjects/check';
import { checkTabs } from '../../panel/check_tabs';
import { button, closeButton, copyText } from '../../panel/controls';
import { adoptStyle, createElement } from '../../render/nodes';
import { readTextFiles } from '../../text/file_text';
import { findLossLabels } from '../../text/labels/find_loss';
import { pageLabels } from '../../text/labels/page';
import { partLoading } from '../../text/problem';
import { type Answer, answerBody, isSound, verdictOf } from './answer';
import { AttackPlayer } from './attack_player';
import defaultAnswer from './default_answer.json';
import style from './find_loss.css?inline';
import { type Form, settingsForm } from './form';
import { changed, hasDefaultAnswer, inputOf, LEVEL_START, settingsOf } from './question';

/** A search for one input. It has ended once it has `error`, or its `report` is done. */
interface Search {
  input: LossInput | string;
  source: CheckRequest['source'];
  report: CheckReport | null;
  error: { text: string; canRetry: boolean } | null;
}

const isRunning = (search: Search | null) => search !== null && search.error === null && !search.report?.isDone;

export class CheckPage implements Driver {
  readonly #element = createElement('section', 'check');
  readonly #client = new LossClient();
  #request: CheckRequest = {};
  /** The last requests outside and inside the course's level. The page returns to them. */
  readonly #left: { own?: CheckRequest; level?: CheckRequest } = {};
  #search: Search | null = null;
  /** The newest answer. It stays, dimmed, while the next one is computed, so that the page does not jump. */
  #answered: Pick<Answer, 'report' | 'request' | 'most'> | null = null;
  #player: AttackPlayer | null = null;
  #linkStatus: 'copied' | 'notCopied' | null = null;

  constructor(
    private readonly root: ShadowRoot,
    private readonly store: Store,
  ) {
    store.drive(this);
    adoptStyle(root, style);
    this.#element.setAttribute('aria-labelledby', 'check-title');
    // The shortcuts of the page are for the run, which is out of sight.
    this.#element.addEventListener('keydown', (event) => event.stopPropagation());
    // A failed download is reported when a search needs it.
    loadLossSearch().catch(() => {});
  }

  open(request: CheckRequest): void {
    const { settings, source, level } = request;
    const place = level ? 'level' : 'own';
    if (!settings && !source) {
      this.#ask(this.#left[place] ?? { ...request, settings: level ? LEVEL_START : {} });
      return;
    }
    this.#request = request;
    // The stage may have changed by the next visit.
    this.#left[place] = source?.kind === 'stage' ? { settings: settings ?? {} } : request;
    this.#linkStatus = null;
    const isNew = !this.#element.isConnected;
    if (isNew) this.root.querySelector('.main')?.append(this.#element);
    this.#searchIfChanged();
    this.#draw();
    if (!isNew) return;
    this.#element.parentElement?.scrollTo(0, 0);
    // An embed must not take the focus from the page around it.
    if (this.store.isFullPage || this.root.activeElement !== null)
      this.#element.querySelector('h2')?.focus({ preventScroll: true });
  }

  /** Called with each new state, of which only the engine's arrival matters. */
  update(): void {
    void this.#player?.loadStages();
  }

  close(): void {
    this.#client.stop();
    this.#player?.destroy();
    this.#search = this.#answered = this.#player = null;
    render(nothing, this.#element);
    this.#element.remove();
  }

  end(): void {
    this.close();
  }

  /** What is pasted or dropped on this page is for this page, and not for "Your cluster". */
  handle(intent: Intent): boolean {
    if (intent.kind !== 'your-cluster' || !intent.pasted || !this.#element.isConnected) return false;
    if (!this.#request.level) void this.#paste(intent.pasted.content);
    return true;
  }

  #ask(request: CheckRequest): void {
    this.store.send({ kind: 'find-loss', request });
  }

  async #paste(content: string | readonly Blob[]): Promise<void> {
    const text = typeof content === 'string' ? content : await readTextFiles(content);
    if (this.#element.isConnected) this.#ask({ ...this.#request, source: { kind: 'paste', text } });
  }

  #searchIfChanged(): void {
    const { source } = this.#request;
    const input = inputOf(this.#request, this.store);
    const before = this.#search;
    if (before && before.source === source && JSON.stringify(before.input) === JSON.stringify(input)) return;
    const search: Search = { input, source, report: null, error: null };
    this.#search = search;
    this.#player?.pause();
    if (typeof input === 'string') search.error = { text: input, canRetry: false };
    else if (hasDefaultAnswer(this.#request)) this.#take(search, input, defaultAnswer as CheckReport);
    else void this.#run(search, input);
  }

  async #run(search: Search, input: LossInput): Promise<void> {
    try {
      for await (const report of this.#client.search(input)) {
        if (search !== this.#search) return;
        this.#take(search, input, report);
        this.#draw();
      }
    } catch (error) {
      if (search !== this.#search) return;
      const isInvalid = error instanceof InvalidInputError;
      const text = isInvalid ? error.message : findLossLabels(this.store.words).failed({ detail: String(error) });
      search.error = { text, canRetry: !isInvalid };
      this.#draw();
    }
  }

  #take(search: Search, input: LossInput, report: CheckReport): void {
    search.report = report;
    if (!report.isDone) return;
    const request = this.#request;
    const { settings = {}, source, level } = request;
    this.#answered = { report, request, most: input.request.faults };
    const found = report.attack?.case ?? report.search.cases[0];
    if (source && found && !report.search.isInconclusive)
      this.#ask({ ...request, settings: settingsOf(found, settings) });
    if (!level || !isSound(report)) return;
    const pairs = Object.entries(settings).map((pair) => pair.join('='));
    const solution = pairs.join(' ').replace('replication.factor', 'replication-factor');
    this.store.send({ kind: 'level-solved', level, solution });
  }

  get #form(): Form {
    const request = this.#request;
    const { source, ...withoutSource } = request;
    const report = this.#search?.report;
    const settingsWith = (change: CheckSettings) => changed(request.settings ?? {}, change);
    return {
      words: this.store.words,
      request,
      areSettingsKnown: !source || Boolean(report?.isDone && !report.search.isInconclusive),
      set: (change) => this.#ask({ ...withoutSource, settings: settingsWith(change) }),
      limit: (change) => this.#ask({ ...request, settings: settingsWith(change) }),
      paste: (content) => void this.#paste(content),
      useStage: () => this.#ask({ ...request, source: { kind: 'stage' } }),
    };
  }

  #draw(): void {
    const hadFocus = this.#element.contains(this.root.activeElement);
    if (this.#search?.error) this.#answered = null;
    render(this.#template(), this.#element);
    // The button that was pressed may be gone with the old answer.
    if (hadFocus && this.root.activeElement?.closest('[inert]') !== null)
      this.#element.querySelector<HTMLElement>('.check-verdict')?.focus();
    const container = this.#element.querySelector<HTMLElement>('.attack');
    if (container === (this.#player?.container ?? null)) return;
    this.#player?.destroy();
    const { attack = null, fix = null } = this.#answered?.report ?? {};
    // The level would be no challenge with its solution beside it.
    this.#player =
      container && attack && new AttackPlayer(container, this.store, attack, this.#request.level ? null : fix);
    // The words of the answer are painted first.
    setTimeout(() => this.update());
  }

  #template(): TemplateResult {
    const { store } = this;
    const { words } = store;
    const labels = findLossLabels(words);
    const form = this.#form;
    const { level } = form.request;
    const send = (intent: Intent) => store.send(intent);
    const isBusy = isRunning(this.#search);
    const answer = this.#answered && { ...form, ...this.#answered, send };
    const close = () => send(level ? { kind: 'learn', page: '' } : { kind: 'find-loss', request: null });
    return html`<div class="check-question">
        ${level ? nothing : checkTabs(words, 'yourSettings', send)}${closeButton(words, close)}
        <h2 id="check-title" tabindex="-1">${level ? labels.levelTitle : pageLabels(words).findLoss}</h2>
        <p class="quiet">${level ? labels.task : labels.introduction}</p>
        ${settingsForm(form)}
      </div>
      <div class="check-answer" aria-busy=${isBusy}>
        <div class="check-head">
          <div class="check-verdict" role="status" tabindex="-1">${this.#verdict(isBusy ? null : answer)}</div>
          ${level || !form.areSettingsKnown || this.#search?.error ? nothing : this.#linkButton()}
        </div>
        <div class="check-body" ?inert=${isBusy}>${answer ? answerBody(answer) : nothing}</div>
      </div>`;
  }

  #verdict(answer: Answer | null): TemplateResult {
    const { words } = this.store;
    const labels = findLossLabels(words);
    const { error = null, report = null } = this.#search ?? {};
    if (answer !== null) {
      const { tone, headline, sentences } = verdictOf(answer);
      return html`<h3 data-tone=${tone}>${headline}</h3><p>${sentences.filter(Boolean).join(' ')}</p>`;
    }
    const retry = () => {
      this.#search = null;
      this.open(this.#request);
    };
    if (error !== null)
      return html`<h3 data-tone="caution">${labels.noAnswer}</h3><p class="check-error">${error.text}</p>
        ${error.canRetry ? button(pageLabels(words).recoveries['try-again'], retry) : nothing}`;
    const outcome = report?.search.outcome;
    const searching = outcome?.kind === 'searching' ? outcome : null;
    const progress = searching ? labels.progress({ faults: searching.faults }) : labels.lookingForFix;
    return html`<h3 data-tone="busy">${labels.searching}</h3>
      <p aria-hidden="true">${report === null ? partLoading(words, 'loss') : progress}</p>`;
  }

  #linkButton(): TemplateResult {
    const { words } = this.store;
    const labels = pageLabels(words);
    const settings = changed(this.#request.settings ?? {}, {});
    const { href } = withCheckSettings(pageAddress(words, this.root.host as HTMLElement), settings);
    const copy = async () => {
      this.#linkStatus = (await copyText(href)) ? 'copied' : 'notCopied';
      this.#draw();
      this.#element.querySelector<HTMLInputElement>('.check-link input')?.select();
    };
    const field = html`<input class="input" readonly aria-label=${labels.copy} .value=${href} />`;
    return html`<div class="check-link">${button(labels.copy, copy, 'primary')}
      <span role="status">${this.#linkStatus && labels[this.#linkStatus]}</span>
      ${this.#linkStatus === 'notCopied' ? field : nothing}</div>`;
  }
}
