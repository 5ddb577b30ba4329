// The form of the page: four settings, and folded away a field for a paste and the limits of the search.

import { html, noChange, nothing, type TemplateResult } from 'lit/html.js';
import type { FaultKind } from '../../engine/plan';
import type { CheckRequest, CheckSettings } from '../../model/subjects/check';
import { KAFKA_VERSIONS, PRODUCER_CLIENTS } from '../../model/subjects/software';
import { asOptions, button, choiceButtons, choiceField, collapsible, type Options } from '../../panel/controls';
import { findLossLabels } from '../../text/labels/find_loss';
import type { Words } from '../../text/words';
import { DEFAULTS, FAULT_COUNTS, FAULT_KINDS, type RECOMMENDED } from './question';

const EXAMPLE_PASTE = 'default.replication.factor=3\nmin.insync.replicas=2\nacks=all';

export interface Form {
  words: Words;
  request: CheckRequest;
  /** False while the settings of a paste or of the stage are not known. No value is marked as chosen then. */
  areSettingsKnown: boolean;
  /** Asks about the form's settings with this change, and no longer about a paste or the stage. */
  set(change: CheckSettings): void;
  /** Changes the limits of the search, and keeps its source. */
  limit(change: CheckSettings): void;
  paste(content: string | readonly Blob[]): void;
  useStage(): void;
}

const valuesOf = ({ request }: Form) => ({ ...DEFAULTS, ...request.settings });

/** A value from an address or a paste gets a button of its own, if the usual ones lack it. */
function settingChoices(form: Form, name: keyof typeof DEFAULTS, label: string, usual: Options<string>) {
  const value = valuesOf(form)[name];
  const isListed = !form.areSettingsKnown || usual.some(([option]) => option === value);
  const options = isListed ? usual : [...usual, ...asOptions([value])];
  return choiceButtons(label, options, form.areSettingsKnown ? [value] : [], (value) => form.set({ [name]: value }));
}

export function settingsForm(form: Form): TemplateResult {
  const labels = findLossLabels(form.words);
  const { level, settings = {} } = form.request;
  const row = (name: keyof typeof RECOMMENDED, label: string, values: string[]) => html`<div class="check-setting">
    <span aria-hidden="true">${label}</span>${settingChoices(form, name, label, asOptions(values))}</div>`;
  const counts = ['1', '2', '3'];
  // Whoever opens a link should see that it has another client or version, also while those fields are folded.
  const software = [settings.client, settings.kafka].filter((value) => value && form.areSettingsKnown).join(', ');
  const more = software === '' ? labels.more : `${labels.more} (${software})`;
  // These come only from a paste, the stage or a fix, so they can only be removed.
  const rare = (['flush.messages', 'eligible.leader.replicas.version'] as const).filter((name) => name in settings);
  const removable = (name: (typeof rare)[number]) => html`<p class="check-rare"><code>${name}=${settings[name]}</code>
    ${button(labels.remove, () => form.set({ [name]: '' }), 'plain')}</p>`;
  return html`<div class="check-settings">
      ${row('replication.factor', labels.replicationFactor, level ? counts : [...counts, '4'])}
      ${row('min.insync.replicas', 'min.insync.replicas', counts)}
      ${row('unclean.leader.election.enable', labels.uncleanElection, ['false', 'true'])}
      ${row('acks', 'acks', ['0', '1', 'all'])}
    </div>
    ${form.areSettingsKnown ? rare.map(removable) : nothing}
    ${level ? nothing : [collapsible(labels.paste, pasteField(form)), collapsible(more, moreFields(form))]}`;
}

function pasteField({ words, request: { source }, paste, useStage }: Form): TemplateResult {
  const labels = findLossLabels(words);
  const submit = (event: Event) => {
    event.preventDefault();
    paste((event.currentTarget as Element).querySelector('textarea')?.value ?? '');
  };
  // The field has the pasted text only after this event.
  const submitSoon = ({ target }: Event) => setTimeout(() => (target as HTMLTextAreaElement).form?.requestSubmit());
  const openFiles = ({ target }: Event) => {
    const field = target as HTMLInputElement;
    if (field.files?.length) paste([...field.files]);
    field.value = '';
  };
  // The text stays in the field when the page goes on with other settings.
  const text = source?.kind === 'paste' ? source.text : noChange;
  return html`<form class="check-fields" @submit=${submit}>
    <label class="field"><small class="hint">${labels.pasteLabel}</small>
      <textarea class="input" rows="5" wrap="off" spellcheck="false" autocapitalize="off" placeholder=${EXAMPLE_PASTE}
        .value=${text} @paste=${submitSoon}></textarea></label>
    <div class="check-buttons">
      <button class="quiet-button">${labels.checkText}</button>
      <label class="quiet-button check-file">${labels.openFile}
        <input type="file" multiple @change=${openFiles} /></label>
    </div>
    ${button(labels.useStage, useStage, 'plain')}
  </form>`;
}

function moreFields(form: Form): TemplateResult {
  const labels = findLossLabels(form.words);
  const { failures, 'max-failures': most } = valuesOf(form);
  const allowed = FAULT_KINDS.filter((kind) => failures.includes(kind));
  const checkbox = (kind: FaultKind) => {
    const toggled = FAULT_KINDS.filter((other) => allowed.includes(other) !== (other === kind));
    return html`<label class="check-kind">
      <input type="checkbox" .checked=${allowed.includes(kind)} ?disabled=${toggled.length === 0}
        @change=${() => form.limit({ failures: toggled.join() })} />
      <span>${labels.kinds[kind]} <small class="hint quiet">${labels.kindHints[kind]}</small></span></label>`;
  };
  const field = (name: 'client' | 'kafka', label: string, options: Options<string>) =>
    html`<div class="field"><span aria-hidden="true">${label}</span>
      ${settingChoices(form, name, label, options)}</div>`;
  return html`<div class="check-fields">
    ${field('client', labels.producerClient, PRODUCER_CLIENTS)}
    ${field('kafka', labels.kafkaVersion, asOptions(KAFKA_VERSIONS.map(([version]) => version)))}
    <div class="field" role="group" aria-label=${labels.allowedFaults}>
      <span aria-hidden="true">${labels.allowedFaults}</span>${FAULT_KINDS.map(checkbox)}</div>
    ${choiceField(labels.maxFaults, asOptions(FAULT_COUNTS), [most], (most) => form.limit({ 'max-failures': most }))}
  </div>`;
}
