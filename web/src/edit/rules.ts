// Kafka's safety rules as switches. Toggling one adds a story line at the current moment.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { RuleListing, StoryError } from '../engine/view';
import type { Store } from '../model/store';
import { inputValue } from '../panel/controls';
import { errorNote } from '../panel/menu_form';
import { ruleWords } from '../text/edit';
import { matches } from './changes';

export class Rules {
  readonly #store: Store;
  readonly #redraw: () => void;
  #query = '';
  #lastRejection: { rule: string; error: StoryError } | null = null;

  constructor(store: Store, redraw: () => void) {
    this.#store = store;
    this.#redraw = redraw;
  }

  draw(): TemplateResult {
    const off = this.#store.state.shown?.board.rulesOff ?? [];
    const found = this.#store.state.rules.switches.filter(({ name, says, without, source }) =>
      matches(this.#query, name, says, without, source),
    );
    const search = (event: Event) => {
      this.#query = inputValue(event);
      this.#redraw();
    };
    return html`<p class="edit-about">${ruleWords.about}</p>
      <div class="edit-ways"><input type="search" class="input" aria-label=${ruleWords.search} placeholder=${ruleWords.search}
        .value=${live(this.#query)} maxlength="80" spellcheck="false" autocapitalize="off" data-first @input=${search} /></div>
      ${found.length === 0 ? html`<p class="quiet">${ruleWords.none}</p>` : nothing}
      <ul class="edit-rules">${found.map((rule) => this.#rule(rule, !off.includes(rule.name)))}</ul>`;
  }

  #rule({ name, says, without, source, since }: RuleListing, isOn: boolean): TemplateResult {
    const fault = this.#lastRejection?.rule === name ? this.#lastRejection.error : null;
    const toggle = () => {
      const error = this.#store.act(`rule ${name} ${isOn ? 'off' : 'on'}`);
      this.#lastRejection = error === null ? null : { rule: name, error };
      this.#redraw();
    };
    return html`<li class=${isOn ? '' : 'off'}>
      <button type="button" class="switch" role="switch" aria-checked=${isOn} aria-label=${ruleWords.state(name)} aria-describedby="rule-${name}" @click=${toggle}>
        <span class="knob" aria-hidden="true">${isOn ? ruleWords.on : ruleWords.off}</span></button>
      <div id="rule-${name}">
        <p class="edit-rule">${says}</p>
        <p>${without}</p>
        <p class="quiet hint"><code>${name}</code> · ${ruleWords.source(source, since)}</p>
        ${errorNote(fault)}
      </div>
    </li>`;
  }
}
