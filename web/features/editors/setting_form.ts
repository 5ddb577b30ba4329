// The form for one setting of one owner: a topic, a process, or with '' the whole cluster. A dynamic setting is changed
// by an act, as soon as one of its choices is pressed; any other by rerunning the story with the new value.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isStoryError } from '../../src/engine/engine';
import { metadataOfChangedStory } from '../../src/model/run/changed_story';
import type { RunSource } from '../../src/model/run/run';
import type { Store } from '../../src/model/store/store';
import { button, whenChanged } from '../../src/panel/controls';
import { errorNote } from '../../src/panel/menu_form';
import { valueField } from '../../src/panel/value_field';
import { editorsLabels } from '../../src/text/labels/editors';
import type { ConfigListing, ConfigView, StoryError } from '../../types/view';
import { appliedNote, defaultLabel, rangeLabel } from './labels';
import {
  effectiveValues,
  hasPendingChange,
  isSetExplicitly,
  setupLineOwner,
  withPendingChanges,
} from './setting_values';

/** Why a value was rejected. `source` is the changed story, if running that is what failed. */
type Failure = { error: StoryError; source?: RunSource };

/** What a form asks of the tab that it is in. */
export interface FormHost {
  /** Redraws the tab with this message, which may be empty. */
  showStatus(status: string): void;
  /** Switches to the story tab, and shows there a changed story that has failed to run. */
  openInEditor(text: string, error: StoryError): void;
}

export class SettingForm {
  #unappliedInput: string | null = null;
  #failure: Failure | null = null;
  /** The user has just used the form, so its buttons and messages have to come into view. */
  #isJustUsed = false;

  /** `presets` are values to suggest. Without any, the setting's own choices are offered. */
  constructor(
    private readonly store: Store,
    private readonly tab: FormHost,
    private readonly setting: ConfigListing,
    private readonly owner: string,
    private readonly presets: readonly string[],
  ) {}

  template(inForce: readonly ConfigView[]): TemplateResult {
    const labels = editorsLabels(this.store.words);
    const { setting, owner, presets } = this;
    const isPending = hasPendingChange(inForce, setting, owner);
    const configs = withPendingChanges(inForce);
    const values = effectiveValues(configs, setting, owner);
    const doBrokersDiffer = values.length > 1;
    const currentValue = doBrokersDiffer ? '' : (values[0] ?? '');
    const value = this.#unappliedInput ?? currentValue;
    const isEdited = value !== currentValue;
    const isExplicit = isSetExplicitly(configs, setting, owner);
    const onInput = (text: string) => {
      this.#unappliedInput = text;
      this.#failure = null;
      this.#isJustUsed = true;
      this.tab.showStatus('');
    };
    const choose = (choice: string) =>
      setting.dynamic && choice !== currentValue ? this.#applyNow(choice) : onInput(choice);
    const submit = (event: Event) => {
      event.preventDefault();
      if (!isEdited) return;
      if (setting.dynamic) this.#applyNow(value);
      else this.#applyFromStart(value);
    };
    // Racks can only be changed for all brokers together.
    const isReadOnly = setting.name === 'broker.rack' && owner !== '';
    const choices = presets.length > 0 ? [] : setting.choices;
    // `fallback` is shown while the field is empty (''), as it is when brokers differ. The default would be misleading
    // then.
    const field = { label: setting.name, presets, choices, fallback: doBrokersDiffer ? '' : setting.default };
    const defaultNote = `${defaultLabel(this.store.words, setting.default)} ${setting.unit}`.trim();
    const defaultAndRange = [defaultNote, rangeLabel(this.store.words, setting)].filter(Boolean).join(', ');
    // Applying '' restores the default.
    const resetButton =
      isExplicit && setting.dynamic ? button(labels.resetToDefault, () => this.#applyNow('')) : nothing;
    const chosen = setting.dynamic ? currentValue : value;
    const input = valueField(this.store.words, field, chosen, choose, { text: value, onInput });
    const mark = (isEdited && labels.isUnapplied) || (isPending && labels.isPending) || (isExplicit && labels.isSet);
    return html`<form class="edit-setting" autocomplete="off" @submit=${submit}>
      <div><code class="edit-name">${setting.name}</code>
        ${mark ? html`<span class="edit-mark">${mark}</span>` : nothing}
        <p>${setting.meaning} <span class="quiet">${defaultAndRange}.
          ${doBrokersDiffer ? labels.brokersDiffer({ values }) : nothing}</span></p></div>
      ${isReadOnly ? html`<code>${value}</code>` : input}
      <div class="edit-done" ${whenChanged([value, mark, this.#failure], this.#bringIntoView)}>
        ${isPending && !isEdited ? html`<p class="quiet">${labels.pending}</p>` : nothing}
        ${errorNote(this.#failure?.error)}${this.#recoveryButton()}
        ${isEdited ? this.#applyButtons(value) : resetButton}
      </div>
    </form>`;
  }

  readonly #bringIntoView = (element: HTMLElement): void => {
    if (this.#isJustUsed) element.scrollIntoView({ block: 'nearest' });
    this.#isJustUsed = false;
  };

  /** Unlike Kafka, the model can also change some static settings while it runs. A second button offers that. */
  #applyButtons(value: string): TemplateResult {
    const labels = editorsLabels(this.store.words);
    const { setting } = this;
    const applyFromHere = html`<button type="button" class="quiet-button" title=${labels.applyFromHereHint}
      @click=${() => this.#applyNow(value)}>${labels.applyFromHere}</button>`;
    return html`<button type="submit" class="primary">${setting.dynamic ? labels.apply : labels.applyAndRerun}</button>
      ${!setting.dynamic && this.#configLine(value) !== null ? applyFromHere : nothing}`;
  }

  /** What to offer after a failed rerun. If the user has acted, those acts may be the cause, so offer to drop them. */
  #recoveryButton(): unknown {
    const labels = editorsLabels(this.store.words);
    if (!this.#failure?.source) return nothing;
    const { source, error } = this.#failure;
    if (source.userActsText === '') return button(labels.openInEditor, () => this.tab.openInEditor(source.text, error));
    return button(labels.rerunWithoutActs, () => this.#rerun({ ...source, userActsText: '' }));
  }

  /** The story line that changes the setting mid-run; null if only a rerun can change it. */
  #configLine(value: string): string | null {
    const { scope, name } = this.setting;
    const { owner } = this;
    return this.store.linesOf({ kind: 'configure', scope, owner, name, value });
  }

  #applyNow(value: string): void {
    const error = this.store.act(this.#configLine(value) ?? '');
    this.#showResult(error && { error }, appliedNote(this.store.words, this.setting.name, value));
  }

  /** Reruns the story with the value in its setup. */
  #applyFromStart(value: string): void {
    try {
      const source = this.store.read((run) => ({
        text: run.engine.withSetting(run.story, setupLineOwner(this.setting, this.owner), this.setting.name, value),
        userActsText: run.session.userActsText(),
      }));
      if (source !== null) void this.#rerun(source);
    } catch (error) {
      if (!isStoryError(error)) throw error;
      this.#showResult({ error });
    }
  }

  /**
   * Runs the changed story and stays at the current point ('here'). If its `expect` lines fail, runs it again without
   * them.
   */
  async #rerun(source: RunSource): Promise<void> {
    const labels = editorsLabels(this.store.words);
    // The name and title for the rerun. Once changed, a shipped story counts as the user's own.
    const storyHeading = metadataOfChangedStory(this.store.words, this.store.state.story);
    let error = await this.store.rerun(source, storyHeading, 'here');
    const keepsExpectations = error?.code !== 'expectation-failed';
    if (!keepsExpectations) {
      const text = this.store.read(({ engine }) => engine.withoutExpectations(source.text)) ?? source.text;
      error = await this.store.rerun({ ...source, text }, storyHeading, 'here');
    }
    this.#showResult(
      error && { error, source },
      labels.wasRerun({ name: this.setting.name, isChecked: keepsExpectations }),
    );
  }

  #showResult(failure: Failure | null, successMessage = ''): void {
    this.#failure = failure;
    this.#isJustUsed = true;
    if (failure === null) this.#unappliedInput = null;
    this.tab.showStatus(failure === null ? successMessage : '');
  }
}
