// A field whose value is chosen with a button or typed. The action forms and the settings use it.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { panelsLabels } from '../text/labels/panels';
import type { Words } from '../text/words';
import { inputValue } from './controls';
import { asOptions, choiceButtons, dropDown } from './widgets';

export interface ValueField {
  label: string;
  /** All valid values, if they are a fixed set. */
  choices: readonly string[];
  /** Values to offer as buttons. */
  presets: readonly string[];
  /** The value that applies while the field is empty. */
  fallback: string;
  /** Whether the field may be left empty. If so, pressing the chosen button again clears it. */
  isOptional?: boolean;
}

/** With more choices than this, a field is a drop-down list. */
const MAX_BUTTONS = 4;

/** `typing` is for a field whose typed text doesn't count until it is applied. */
export function valueField(
  words: Words,
  field: ValueField,
  value: string,
  setValue: (value: string) => void,
  typing = { text: value, onInput: setValue },
): TemplateResult {
  const { label, choices, presets, fallback, isOptional } = field;
  const chosen = value || fallback;
  const dropDownValues = new Set([...(isOptional ? [fallback] : []), chosen, ...choices]);
  const toggle = (choice: string) => setValue(isOptional && choice === value ? '' : choice);
  if (choices.length > MAX_BUTTONS) return dropDown(label, asOptions([...dropDownValues]), chosen, setValue);
  if (choices.length > 0) return choiceButtons(label, asOptions(choices), [chosen], toggle);
  const labels = panelsLabels(words);
  return html`<div class="value-field">
    ${presets.length === 0 ? nothing : choiceButtons(labels.presets, asOptions(presets), [chosen], setValue)}
    <input class="input" aria-label=${label} .value=${live(typing.text)} placeholder=${fallback} spellcheck="false"
      autocapitalize="off"
      enterkeyhint="done" @input=${(event: Event) => typing.onInput(inputValue(event))} />
  </div>`;
}
