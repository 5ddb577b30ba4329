// A field whose value is chosen with a button or typed. The action forms and the settings use it.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { menuWords } from '../text/menu';
import { asOptions, choiceButtons, inputValue, dropDown } from './controls';

export interface ValueField {
  label: string;
  /** All valid values, if they are a fixed set. */
  choices: readonly string[];
  /** Common values of a field that takes others too. */
  presets: readonly string[];
  /** What applies while the field is empty. */
  fallback: string;
  /** It may be left empty. A second press then clears a choice. */
  isOptional?: boolean;
}

/** With more choices than this, a field is a drop-down list. */
const MAX_BUTTONS = 4;

export function valueField(field: ValueField, value: string, enter: (value: string) => void): TemplateResult {
  const { label, presets, fallback, isOptional } = field;
  const chosen = value || fallback;
  if (field.choices.length > MAX_BUTTONS)
    return dropDown(
      label,
      asOptions([...new Set([...(isOptional ? [fallback] : []), chosen, ...field.choices])]),
      chosen,
      enter,
    );
  if (field.choices.length > 0)
    return choiceButtons(label, asOptions(field.choices), [chosen], (one) => enter(isOptional && one === value ? '' : one));
  return html`<div class="value-field">
    ${presets.length === 0 ? nothing : choiceButtons(menuWords.presets, asOptions(presets), [chosen], enter)}
    <input class="input" aria-label=${label} .value=${live(value)} placeholder=${fallback} spellcheck="false" autocapitalize="off"
      enterkeyhint="done" @input=${(event: Event) => enter(inputValue(event))} />
  </div>`;
}
