// The settings tab: each setting with its current value, and a form to change it. Input stays until it is applied, and
// errors are shown beside it.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isStoryError } from '../engine/engine';
import type { ConfigListing, ConfigScope, ConfigView, StoryError } from '../engine/view';
import { changedHead } from '../model/branch';
import type { Written } from '../model/run';
import type { ConfigOf } from '../model/state';
import type { Store } from '../model/store';
import { boundsOf, settingWords, whoseName } from '../text/edit';
import { mistake } from '../text/menu';
import { sentenceCase } from '../text/quantity';
import { isFixed, isSet, lineNow, matches, owners, scopes, starterOf, valuesOf, type Whose } from './changes';

/** Why a value was rejected. `written` is the changed story, if running that is what failed. */
interface Fault {
  error: StoryError;
  written: Written | null;
}

export class Settings {
  readonly #redraw: () => void;
  readonly #asText: (text: string, error: StoryError) => void;
  #listings: readonly ConfigListing[] = [];
  #query = '';
  #scope: ConfigScope | 'all' = 'all';
  #whose: Partial<Whose> = {};
  /** Input not yet applied, by setting and owner. */
  #entered = new Map<string, string>();
  #faults = new Map<string, Fault>();
  #status = '';
  /** Values sent to the controller, by setting and owner, with the act that sent them. */
  #sent = new Map<string, { value: string; line: string }>();

  constructor(redraw: () => void, asText: (text: string, error: StoryError) => void) {
    this.#redraw = redraw;
    this.#asText = asText;
  }

  /** Shows the settings of one topic or process. */
  turnTo({ scope, of }: ConfigOf): void {
    this.#scope = scope;
    this.#whose = { ...this.#whose, [scope]: of };
    this.#query = '';
    this.#status = '';
  }

  draw(store: Store): TemplateResult {
    if (this.#listings.length === 0) this.#listings = store.engine.configs();
    const views = store.read((run) => run.configs()) ?? [];
    const shown = scopes.filter((scope) => this.#scope === 'all' || this.#scope === scope);
    const found = this.#listings.filter(({ name, meaning }) => matches(this.#query, name, meaning));
    const groups = shown.map((scope) => ({ scope, listings: found.filter((listing) => listing.scope === scope) }));
    return html`<p class="edit-about">${settingWords.about}</p>
      <div class="edit-ways">
        <label class="field edit-search"><span>${settingWords.search}</span>
          <input type="search" .value=${live(this.#query)} maxlength="80" spellcheck="false" autocapitalize="off" data-first
            @input=${(event: Event) =>
              this.#change(() => {
                this.#query = entered(event);
              })} /></label>
        <div class="edit-scopes" role="group" aria-label=${settingWords.whose}>
          ${(['all', ...scopes] as const).map(
            (scope) => html`<button type="button" class="quiet-button" aria-pressed=${scope === this.#scope}
              @click=${() =>
                this.#change(() => {
                  this.#scope = scope;
                })}>${settingWords.scopes[scope]}</button>`,
          )}
        </div>
      </div>
      <p class="edit-said" role="status">${this.#status}</p>
      ${found.length === 0 ? html`<p class="quiet">${settingWords.none}</p>` : nothing}
      ${groups.map(({ scope, listings }) => (listings.length === 0 ? nothing : this.#group(scope, listings, views, store)))}`;
  }

  #group(
    scope: ConfigScope,
    listings: readonly ConfigListing[],
    views: readonly ConfigView[],
    store: Store,
  ): TemplateResult {
    const all = owners(views, scope);
    const wanted = this.#whose[scope];
    const of = wanted !== undefined && all.includes(wanted) ? wanted : this.#defaultOwner(scope, all);
    const choose = (event: Event) =>
      this.#change(() => {
        this.#whose = { ...this.#whose, [scope]: entered(event) };
      });
    return html`<section class="edit-group" aria-labelledby="settings-${scope}">
      <div class="edit-group-head">
        <h3 id="settings-${scope}">${settingWords.scopes[scope]}</h3>
        ${
          of === undefined
            ? html`<p class="quiet">${settingWords.nobody[scope]}</p>`
            : html`<label class="field"><span class="unseen">${settingWords.whose}</span>
                <select class="edit-whose" @change=${choose}>
                  ${all.map((one) => html`<option value=${one} .selected=${one === of}>${whoseName(scope, one)}</option>`)}
                </select></label>
              <p class="quiet">${scope === 'topic' ? settingWords.dynamic : settingWords.atStart}</p>`
        }
      </div>
      ${of === undefined ? nothing : html`<ul class="edit-settings">${listings.map((listing) => this.#setting(listing, of, views, store))}</ul>`}
    </section>`;
  }

  /** The owner selected at first: a topic rather than the cluster's default, all brokers rather than one. */
  #defaultOwner(scope: ConfigScope, all: readonly string[]): string | undefined {
    return scope === 'topic' ? (all.find((of) => of !== '') ?? all[0]) : all[0];
  }

  #setting(listing: ConfigListing, of: string, views: readonly ConfigView[], store: Store): TemplateResult {
    const { scope, name, default: initial, unit } = listing;
    const key = `${scope} ${of} ${name}`;
    const requested = this.#requested(key, store);
    const values = requested === undefined ? valuesOf(views, listing, of) : [requested];
    const [only] = values.length === 1 ? values : [];
    const value = this.#entered.get(key) ?? only ?? '';
    const isEdited = this.#entered.has(key) && this.#entered.get(key) !== (only ?? '');
    const fault = this.#faults.get(key);
    const id = `setting-${key.replaceAll(' ', '-')}`;
    const enter = (text: string) =>
      this.#change(() => {
        this.#entered.set(key, text);
        this.#faults.delete(key);
      });
    const submit = (event: Event) => {
      event.preventDefault();
      if (isEdited) this.#apply(listing, of, value, key, store);
    };
    return html`<li><form class="edit-setting ${isEdited ? 'other' : ''}" autocomplete="off" @submit=${submit}>
      <div class="edit-what"><label for=${id}><code class="edit-name">${name}</code></label>
        ${isSet(views, listing, of) ? html`<span class="edit-mark">${settingWords.isSet}</span>` : nothing}</div>
      <div class="edit-value">${this.#control(listing, id, value, only === undefined, isFixed(listing, of), enter)}
        <span class="quiet">${unit}</span></div>
      <div class="edit-meaning">${listing.meaning}
        <span class="quiet">${sentenceCase([boundsOf(listing), settingWords.defaultIs(initial)].filter(Boolean).join(', '))}.
          ${only === undefined ? settingWords.differ(values) : nothing}
          ${requested === undefined ? nothing : settingWords.underWay}</span></div>
      ${this.#buttons(listing, of, value, isEdited, isSet(views, listing, of) && scope === 'topic', key, store)}
      ${
        fault === undefined
          ? nothing
          : html`<div class="edit-fault"><p class="error" role="alert">${mistake(fault.error)}</p>${this.#recoveryButton(fault, name, key, store)}</div>`
      }
    </form></li>`;
  }

  /** The value that was sent to the controller at the very time shown. It cannot have arrived, as no time has passed. */
  #requested(key: string, { state: { shown } }: Store): string | undefined {
    const sent = this.#sent.get(key);
    const isUnderWay = shown?.timeline.acts.some(
      ({ line, position, time }) => line === sent?.line && position <= shown.position && time === shown.board.time,
    );
    return isUnderWay ? sent?.value : undefined;
  }

  #control(
    { kind, choices, default: initial }: ConfigListing,
    id: string,
    value: string,
    differ: boolean,
    fixed: boolean,
    enter: (text: string) => void,
  ): TemplateResult {
    if (kind === 'choice')
      return html`<select id=${id} @change=${(event: Event) => enter(entered(event))}>
        ${differ ? html`<option value="" .selected=${value === ''}></option>` : nothing}
        ${[...new Set([...choices, value])].map((choice) => html`<option .selected=${choice === value}>${choice}</option>`)}
      </select>`;
    return html`<input id=${id} .value=${live(value)} placeholder=${initial} spellcheck="false" autocapitalize="off"
      inputmode=${kind === 'number' ? 'numeric' : 'text'} enterkeyhint="done" ?readonly=${fixed}
      @input=${(event: Event) => enter(entered(event))} />`;
  }

  #buttons(
    listing: ConfigListing,
    of: string,
    value: string,
    isEdited: boolean,
    canReset: boolean,
    key: string,
    store: Store,
  ): TemplateResult | typeof nothing {
    const line = lineNow(listing, of, value);
    const button = (name: string, go: () => void, hint = '') =>
      html`<button type="button" class="quiet-button" title=${hint} @click=${go}>${name}</button>`;
    if (!isEdited)
      return canReset
        ? html`<div class="edit-done">${button(settingWords.toDefault, () => this.#apply(listing, of, '', key, store))}</div>`
        : nothing;
    return html`<div class="edit-done">
      <button type="submit" class="primary">${listing.dynamic ? settingWords.now : settingWords.again}</button>
      ${listing.dynamic || line === null ? nothing : button(settingWords.fromHere, () => this.#applyNow(line, key, store), settingWords.fromHereHint)}
    </div>`;
  }

  #apply(listing: ConfigListing, of: string, value: string, key: string, store: Store): void {
    if (!listing.dynamic) {
      this.#applyFromStart(listing, of, value, key, store);
      return;
    }
    const line = lineNow(listing, of, value) ?? '';
    this.#sent.set(key, { value, line });
    this.#applyNow(line, key, store);
  }

  #applyNow(line: string, key: string, store: Store): void {
    const error = store.act(line);
    this.#change(() => {
      if (error !== null) this.#faults.set(key, { error, written: null });
      else this.#finish(key, settingWords.done(line));
    });
  }

  /** Reruns the story with the value in its setup. Its `expect` lines may no longer hold. */
  #applyFromStart(listing: ConfigListing, of: string, value: string, key: string, store: Store): void {
    const written = store.read((run) => run.written());
    if (written === null) return;
    try {
      const text = store.read(() =>
        store.engine.withSetting(written.text, starterOf(listing, of), listing.name, value),
      );
      if (text !== null) void this.#rerun({ ...written, text }, listing.name, key, store);
    } catch (error) {
      if (!isStoryError(error)) throw error;
      this.#change(() => this.#faults.set(key, { error, written: null }));
    }
  }

  async #rerun(written: Written, name: string, key: string, store: Store): Promise<void> {
    const head = changedHead(store.state.story);
    let error = await store.rerun(written, head, 'here');
    let said = settingWords.rerun(name);
    if (error?.code === 'expectation-failed') {
      const text = store.read(() => store.engine.withoutExpectations(written.text)) ?? written.text;
      error = await store.rerun({ ...written, text }, head, 'here');
      said = settingWords.rerunUnchecked(name);
    }
    this.#change(() => {
      if (error === null) this.#finish(key, said);
      else this.#faults.set(key, { error, written });
    });
  }

  /** What to offer after a failed rerun. The user's own actions may be what no longer fits. */
  #recoveryButton({ error, written }: Fault, name: string, key: string, store: Store): TemplateResult | typeof nothing {
    if (written === null) return nothing;
    const alone = () => this.#rerun({ text: written.text, byHand: '' }, name, key, store);
    return html`${
      written.byHand === ''
        ? html`<button type="button" class="quiet-button" @click=${() => this.#asText(written.text, error)}>${settingWords.asText}</button>`
        : html`<button type="button" class="quiet-button" @click=${alone}>${settingWords.withoutActs}</button>`
    }`;
  }

  #finish(key: string, said: string): void {
    this.#entered.delete(key);
    this.#faults.delete(key);
    this.#status = said;
  }

  #change(change: () => void): void {
    this.#status = '';
    change();
    this.#redraw();
  }
}

function entered(event: Event): string {
  return (event.target as HTMLInputElement | HTMLSelectElement).value;
}
