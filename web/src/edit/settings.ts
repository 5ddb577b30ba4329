// The settings tab: common settings first, the others folded. Input stays until it is applied, and errors are shown beside it.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isStoryError } from '../engine/engine';
import type { ConfigListing, ConfigScope, ConfigView, StoryError } from '../engine/view';
import { changedHead } from '../model/branch';
import type { ConfigOf } from '../model/intent';
import type { RunSource } from '../model/run';
import type { Store } from '../model/store';
import { button, choices, fold, inputValue, select } from '../panel/controls';
import { errorNote } from '../panel/menu_form';
import { valueField } from '../panel/value_field';
import { boundsOf, whoseName, settingWords as words } from '../text/edit';
import { commonSettings, isFixed, isSet, lineNow, matches, owners, scopes, setupLineOwner, valuesOf } from './changes';

/** One setting of one owner: `of` names a topic or process, or is '' for all of them. `key` identifies the pair. */
interface Row {
  listing: ConfigListing;
  of: string;
  key: string;
}

/** Why a value was rejected. `written` is the changed story, if running that is what failed. */
interface Fault {
  error: StoryError;
  written: RunSource | null;
}

export class Settings {
  readonly #store: Store;
  readonly #redraw: () => void;
  readonly #openInStoryEditor: (text: string, error: StoryError) => void;
  #listings: readonly ConfigListing[] = [];
  #query = '';
  #scope: ConfigScope | 'all' = 'all';
  #ownerByScope: Partial<Record<ConfigScope, string>> = {};
  /** Input not yet applied, by setting and owner. */
  #unappliedInput = new Map<string, string>();
  #faults = new Map<string, Fault>();
  #status = '';
  /** Values sent to the controller, by setting and owner, with the act that sent them. */
  #sent = new Map<string, { value: string; line: string }>();

  constructor(store: Store, redraw: () => void, asText: (text: string, error: StoryError) => void) {
    this.#store = store;
    this.#redraw = redraw;
    this.#openInStoryEditor = asText;
  }

  /** Shows the settings of one topic or process. */
  turnTo({ scope, of }: ConfigOf): void {
    this.#scope = scope;
    this.#ownerByScope = { ...this.#ownerByScope, [scope]: of };
    this.#query = '';
    this.#status = '';
  }

  draw(): TemplateResult {
    if (this.#listings.length === 0) this.#listings = this.#store.engine.configs();
    const views = this.#store.read((run) => run.session.configs()) ?? [];
    const isInScope = ({ scope }: ConfigListing) => this.#scope === 'all' || this.#scope === scope;
    const found = this.#listings.filter((one) => isInScope(one) && matches(this.#query, one.name, one.meaning));
    const filters = (['all', ...scopes] as const).map((scope) => [scope, words.scopes[scope]] as const);
    const search = (event: Event) => {
      this.#query = inputValue(event);
      this.#redrawWithStatus();
    };
    const filter = (scope: ConfigScope | 'all') => {
      this.#scope = scope;
      this.#redrawWithStatus();
    };
    return html`<div class="edit-ways">
        ${choices(words.scope, filters, [this.#scope], filter)}
        <input type="search" class="input" aria-label=${words.search} placeholder=${words.search} .value=${live(this.#query)}
          maxlength="80" spellcheck="false" autocapitalize="off" data-first @input=${search} />
      </div>
      <p class="edit-said" role="status">${this.#status}</p>
      ${found.length === 0 ? html`<p class="quiet">${words.none}</p>` : nothing}
      ${scopes.map((scope) =>
        this.#group(
          scope,
          found.filter((one) => one.scope === scope),
          views,
        ),
      )}`;
  }

  #group(scope: ConfigScope, listings: readonly ConfigListing[], views: readonly ConfigView[]): unknown {
    if (listings.length === 0) return nothing;
    const all = owners(views, scope);
    // Until the user picks an owner, show the first topic (index 0 is the cluster's default), or else the first entry.
    const of =
      all.find((one) => one === this.#ownerByScope[scope]) ?? (scope === 'topic' ? all[1] : undefined) ?? all[0];
    const title = html`<h3 id="settings-${scope}">${words.scopes[scope]}</h3>`;
    if (of === undefined)
      return html`<div class="edit-group-head">${title}<p class="quiet">${words.nobody(scope)}</p></div>`;
    const choose = (owner: string) => {
      this.#ownerByScope = { ...this.#ownerByScope, [scope]: owner };
      this.#redrawWithStatus();
    };
    const folded = this.#query === '' ? listings.filter(({ name }) => !(`${scope} ${name}` in commonSettings)) : [];
    const row = (listing: ConfigListing) =>
      this.#setting({ listing, of, key: `${scope} ${of} ${listing.name}` }, views);
    return html`<section class="edit-group" aria-labelledby="settings-${scope}">
      <div class="edit-group-head">
        ${title}${select(
          words.owner(scope),
          all.map((one) => [one, whoseName(scope, one)]),
          of,
          choose,
        )}
        <p class="quiet">${scope === 'topic' ? words.dynamic : words.atStart}</p>
      </div>
      ${listings.filter((listing) => !folded.includes(listing)).map(row)}
      ${folded.length === 0 ? nothing : fold(words.others(folded.length, scope), folded.map(row))}
    </section>`;
  }

  #setting(row: Row, views: readonly ConfigView[]): TemplateResult {
    const { listing, of, key } = row;
    const { scope, name, unit } = listing;
    const requested = this.#valueInFlight(row);
    const values = requested === undefined ? valuesOf(views, listing, of) : [requested];
    const current = values.length === 1 ? (values[0] ?? '') : '';
    const value = this.#unappliedInput.get(key) ?? current;
    const isEdited = value !== current;
    const isExplicit = isSet(views, listing, of);
    const enter = (text: string) => {
      this.#unappliedInput.set(key, text);
      this.#faults.delete(key);
      this.#redrawWithStatus();
    };
    const submit = (event: Event) => {
      event.preventDefault();
      if (!isEdited) return;
      if (listing.dynamic) this.#applyNow(row, value);
      else this.#applyFromStart(row, value);
    };
    const presets = commonSettings[`${scope} ${name}`] ?? [];
    const field = {
      label: name,
      presets,
      choices: presets.length > 0 ? [] : listing.choices,
      fallback: values.length > 1 ? '' : listing.default,
    };
    const facts = [`${words.defaultIs(listing.default)} ${unit}`.trim(), boundsOf(listing)].filter(Boolean).join(', ');
    const fault = this.#faults.get(key);
    return html`<form class="edit-setting" autocomplete="off" @submit=${submit}>
      <div><code class="edit-name">${name}</code> ${isExplicit ? html`<span class="edit-mark">${words.isSet}</span>` : nothing}
        <p>${listing.meaning} <span class="quiet">${facts}. ${values.length > 1 ? words.differ(values) : nothing}
          ${requested === undefined ? nothing : words.underWay}</span></p></div>
      ${isFixed(listing, of) ? html`<code>${value}</code>` : valueField(field, value, enter)}
      <div class="edit-done">${errorNote(fault?.error)}${this.#recovery(row, fault)}${
        isEdited
          ? html`<button type="submit" class="primary">${listing.dynamic ? words.now : words.again}</button>
            ${listing.dynamic || lineNow(listing, of, value) === null ? nothing : button(words.fromHere, () => this.#applyNow(row, value), words.fromHereHint)}`
          : isExplicit && listing.dynamic
            ? button(words.toDefault, () => this.#applyNow(row, ''))
            : nothing
      }</div>
    </form>`;
  }

  /** The value that was sent to the controller at the very time shown. It cannot have arrived, as no time has passed. */
  #valueInFlight({ key }: Row): string | undefined {
    const { shown } = this.#store.state;
    const sent = this.#sent.get(key);
    const isUnderWay = shown?.timeline.acts.some(
      ({ line, position, time }) => line === sent?.line && position <= shown.position && time === shown.board.time,
    );
    return isUnderWay ? sent?.value : undefined;
  }

  #applyNow({ listing, of, key }: Row, value: string): void {
    const line = lineNow(listing, of, value) ?? '';
    if (listing.dynamic) this.#sent.set(key, { value, line });
    const error = this.#store.act(line);
    this.#finish(key, error && { error, written: null }, words.done(listing.name, value));
  }

  /** Reruns the story with the value in its setup. */
  #applyFromStart(row: Row, value: string): void {
    const { listing, of, key } = row;
    try {
      const changed = this.#store.read((run) => ({
        text: this.#store.engine.withSetting(run.story, setupLineOwner(listing, of), listing.name, value),
        byHand: run.byHand(),
      }));
      if (changed !== null) void this.#rerun(row, changed);
    } catch (error) {
      if (!isStoryError(error)) throw error;
      this.#finish(key, { error, written: null }, '');
    }
  }

  /** The story's `expect` lines may no longer hold. It then runs without them. */
  async #rerun({ listing, key }: Row, written: RunSource): Promise<void> {
    const head = changedHead(this.#store.state.story);
    let error = await this.#store.rerun(written, head, 'here');
    const keepsExpectations = error?.code !== 'expectation-failed';
    if (!keepsExpectations) {
      const text = this.#store.read(() => this.#store.engine.withoutExpectations(written.text)) ?? written.text;
      error = await this.#store.rerun({ ...written, text }, head, 'here');
    }
    this.#finish(key, error && { error, written }, words.rerun(listing.name, keepsExpectations));
  }

  /** What to offer after a failed rerun. If the user has acted (`byHand`), those actions may be the cause, so offer to drop them. */
  #recovery(row: Row, fault: Fault | undefined): TemplateResult | typeof nothing {
    if (!fault?.written) return nothing;
    const { text, byHand } = fault.written;
    if (byHand === '') return button(words.asText, () => this.#openInStoryEditor(text, fault.error));
    return button(words.withoutActs, () => this.#rerun(row, { text, byHand: '' }));
  }

  #finish(key: string, fault: Fault | null, success: string): void {
    if (fault === null) {
      this.#unappliedInput.delete(key);
      this.#faults.delete(key);
    } else this.#faults.set(key, fault);
    this.#redrawWithStatus(fault === null ? success : '');
  }

  #redrawWithStatus(status = ''): void {
    this.#status = status;
    this.#redraw();
  }
}
