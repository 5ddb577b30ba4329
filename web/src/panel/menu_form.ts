// The form of a menu entry that takes arguments. It shows the story line of its values, and runs it as an act. If the
// engine rejects the line, the form shows the error and keeps what was entered.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { FormFieldView, MenuEntry, StoryError } from '../../types/view';
import type { Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { fieldValue, formValueKey, runsWithoutForm } from '../model/subjects/form_values';
import { panelsLabels } from '../text/labels/panels';
import { asSentence, fieldLabel } from '../text/menu';
import type { Words } from '../text/words';
import { withCode } from './terms';
import { valueField } from './value_field';
import { asOptions, choiceButtons, collapsible, preventingDefault } from './widgets';

export function errorNote(error: StoryError | null | undefined) {
  const text = error && asSentence(error.reason);
  return text ? html`<p class="error" role="alert">${text}</p>` : nothing;
}

export function entryForm(
  state: State,
  { entry, line }: { entry: MenuEntry; line: string },
  send: Send,
): TemplateResult {
  const labels = panelsLabels(state.words);
  // Uncommon fields are collapsed, unless the entry could run without a form: then the user came for exactly those
  // fields.
  const collapsedFields = runsWithoutForm(entry) ? [] : entry.fields.filter(({ isCommon }) => !isCommon);
  const drawField = (field: FormFieldView) => formField(state, entry, field, send);
  return html`<form @submit=${preventingDefault(() => send({ kind: 'act', line }))} autocomplete="off">
    <p class="quiet" title=${entry.help}>${withCode(entry.summary)}</p>
    ${entry.fields.filter((field) => !collapsedFields.includes(field)).map(drawField)}
    ${collapsedFields.length === 0 ? nothing : collapsible(labels.options, collapsedFields.map(drawField))}
    <div class="menu-foot">
      ${errorNote(state.menu?.error)}
      <button type="submit" class="primary">${entry.label}</button>
      <p class="quiet hint">${labels.storyLine} <code>${line}</code></p>
    </div>
  </form>`;
}

function formField(
  { words, formValues, shownRun }: State,
  entry: MenuEntry,
  field: FormFieldView,
  send: Send,
): TemplateResult {
  const value = fieldValue(formValues, entry, field);
  const setValue = (value: string) => send({ kind: 'menu-input', key: formValueKey(entry.key, field.name), value });
  const label = fieldLabel(words, entry.template.command, field.name);
  const offersValues = field.choices.length + field.presets.length > 0;
  const hasDefault = field.fallback !== '';
  // A disk's presets don't say which of them costs a follower its place in the ISR.
  const needsHelp = !field.isCommon || !offersValues || hasDefault || entry.template.command === 'slow-disk';
  const brokers = field.name === 'replicas' ? shownRun?.board.brokers.map(({ id }) => String(id)) : undefined;
  return html`<div class="field"><span aria-hidden="true">${label}</span>
    ${brokers === undefined ? nothing : brokerToggles(words, brokers, value, setValue)}
    ${valueField(words, { ...field, label }, value, setValue)}
    ${needsHelp ? html`<p class="quiet hint">${withCode(asSentence(field.help))}</p>` : nothing}</div>`;
}

/** A button for each broker, which adds it to the end of a list such as `1,2`, or removes it. */
function brokerToggles(
  words: Words,
  brokers: readonly string[],
  list: string,
  setValue: (list: string) => void,
): TemplateResult {
  const chosen = list.match(/\d+/g) ?? ([] as string[]);
  const toggle = (id: string) => (chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id]);
  return choiceButtons(panelsLabels(words).brokers, asOptions(brokers), chosen, (id) => setValue(toggle(id).join(',')));
}
