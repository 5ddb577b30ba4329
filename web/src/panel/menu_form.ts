// The form of a menu entry that takes arguments. An error is shown beside it, and the input stays.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { StoryError } from '../engine/view';
import type { Send } from '../model/intent';
import { formValueKey, type Field, fieldValue, runsWithoutForm, storyLineOf, type MenuEntry } from '../model/menu';
import type { State } from '../model/state';
import { asSentence, fieldLabel, menuWords as words } from '../text/menu';
import { withCode } from './code';
import { asOptions, choiceButtons, collapsible } from './controls';
import { valueField } from './value_field';

export function errorNote(error: StoryError | null | undefined): TemplateResult | typeof nothing {
  return error ? html`<p class="error" role="alert">${asSentence(error.reason)}</p>` : nothing;
}

export function form(state: State, offer: MenuEntry, send: Send): TemplateResult {
  const line = storyLineOf(offer, state.formValues);
  const submit = (event: Event) => {
    event.preventDefault();
    send({ kind: 'act', line });
  };
  // A form without common fields is opened for its options, so they are not folded.
  const folded = runsWithoutForm(offer) ? [] : offer.fields.filter(({ isCommon }) => !isCommon);
  const draw = (one: Field) => field(state, offer, one, send);
  return html`<form @submit=${submit} autocomplete="off">
    <p class="quiet" title=${offer.command.help}>${withCode(offer.command.summary)}</p>
    ${offer.fields.filter((one) => !folded.includes(one)).map(draw)}
    ${folded.length === 0 ? nothing : collapsible(words.options, folded.map(draw))}
    <div class="menu-foot">
      ${errorNote(state.menu?.error)}
      <button type="submit" class="primary">${offer.label}</button>
      <p class="quiet hint">${words.storyLine} <code>${line}</code></p>
    </div>
  </form>`;
}

function field({ formValues, shown }: State, offer: MenuEntry, field: Field, send: Send): TemplateResult {
  const value = fieldValue(formValues, offer, field);
  const enter = (value: string) => send({ kind: 'menu-input', key: formValueKey(offer.key, field.name), value });
  const label = fieldLabel(offer.command.name, field.name);
  // The help text is omitted for a common field that offers values to pick from and has no default.
  const hasHint = field.fallback !== '' || !field.isCommon || field.choices.length + field.presets.length === 0;
  const brokers = field.name === 'replicas' ? shown?.board.brokers.map(({ id }) => String(id)) : undefined;
  return html`<div class="field"><span aria-hidden="true">${label}</span>
    ${brokers === undefined ? nothing : brokerToggles(brokers, value, enter)}
    ${valueField({ ...field, label }, value, enter)}
    ${hasHint ? html`<p class="quiet hint">${withCode(asSentence(field.help))}</p>` : nothing}</div>`;
}

/** Adds a broker to the end of a list such as `1,2`, or removes it. */
function brokerToggles(brokers: readonly string[], list: string, enter: (list: string) => void): TemplateResult {
  const chosen = list.match(/\d+/g) ?? ([] as string[]);
  const toggle = (id: string) => (chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id]);
  return choiceButtons(words.brokers, asOptions(brokers), chosen, (id) => enter(toggle(id).join(',')));
}
