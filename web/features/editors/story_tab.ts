// The story editor: a transparent text area over a syntax-highlighted copy of its text. Errors are marked in the text
// and listed below it.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { ref } from 'lit/directives/ref.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Store } from '../../src/model/store/store';
import { button, inputValue } from '../../src/panel/controls';
import { editorsLabels } from '../../src/text/labels/editors';
import type { StoryError } from '../../types/view';
import { completions } from './story_completion';
import { StoryDraft } from './story_draft';
import { highlightedLines, selectError } from './story_highlight';

const CHECK_AFTER_TYPING_MS = 150;

export class StoryTab {
  readonly #draft: StoryDraft;
  #textArea: HTMLTextAreaElement | undefined;
  #checkTimer: ReturnType<typeof setTimeout> | undefined;
  #isFileDraggedOver = false;

  constructor(
    private readonly store: Store,
    private readonly redraw: () => void,
  ) {
    this.#draft = new StoryDraft(store);
  }

  /** Loads the run's text, unless the editor holds changes that have not been run. */
  open(): void {
    const draft = this.#draft;
    draft.message = '';
    if (draft.text === draft.loadedRunText) draft.loadRunText();
  }

  /** Shows a text that has failed to run elsewhere, with its error. */
  showFailed(text: string, error: StoryError): void {
    this.#draft.loadFailed(text, error);
    this.#redrawAtFirstError();
  }

  template(): TemplateResult {
    const { store, redraw } = this;
    const labels = editorsLabels(store.words);
    const { text, errors, remarks } = this.#draft;
    const caret = this.#textArea?.selectionStart ?? 0;
    const notes = [...errors, ...remarks].map((note) => this.#errorItem(note));
    const lines = guard([text, errors], () => highlightedLines(store, text, errors));
    return html`<p class="edit-about">${labels.storyIntroduction}</p>
      <div class="editor ${this.#isFileDraggedOver ? 'over' : ''}"
        @dragover=${this.#onDrag} @dragleave=${this.#onDrag} @drop=${this.#onDrag}>
        <div class="editor-page">
          <div class="editor-lines" aria-hidden="true">${lines}</div>
          <textarea aria-label=${labels.text} aria-describedby="story-state" aria-invalid=${errors.length > 0}
            spellcheck="false" autocapitalize="off" autocomplete="off" .value=${live(text)}
            ${ref(this.#adoptTextArea)}
            @input=${this.#onInput} @keydown=${this.#onKeyDown} @keyup=${redraw} @click=${redraw}></textarea>
        </div>
        ${this.#isFileDraggedOver ? html`<p class="editor-drop">${labels.dropHint}</p>` : nothing}
      </div>
      ${guard([text, caret], () => completions(store, text.slice(0, caret), this.#insertAt))}
      ${notes.length === 0 ? nothing : html`<ol class="editor-errors">${notes}</ol>`}
      ${this.#foot()}`;
  }

  #foot(): TemplateResult {
    const labels = editorsLabels(this.store.words);
    const { text, runText, loadedRunText, errors, hasRunFailed, message, displacedText } = this.#draft;
    const checkResult = errors.length > 0 ? labels.errorCount({ count: errors.length }) : labels.noErrors;
    const revert = () => {
      this.#draft.loadRunText();
      this.redraw();
    };
    const restore = (displaced: string) => () => {
      this.#draft.replaceWith(displaced);
      this.redraw();
    };
    return html`<div class="edit-foot">
      <button type="button" class="primary" aria-keyshortcuts="Control+Enter" title=${labels.runKeys}
        @click=${this.#run}>${labels.run}</button>
      <label class="quiet-button editor-file">${labels.openFile}<input class="unseen" type="file"
        accept=".story,.txt,text/plain" @change=${this.#onFileChosen} /></label>
      ${text === runText ? nothing : button(loadedRunText === runText ? labels.revert : labels.loadCurrentRun, revert)}
      ${displacedText === null ? nothing : button(labels.restoreDisplaced, restore(displacedText))}
      <div id="story-state" class="editor-state"
        role="status">${message || (hasRunFailed ? labels.runFailed : checkResult)}</div>
    </div>`;
  }

  #errorItem(error: StoryError): TemplateResult {
    const location = editorsLabels(this.store.words).errorLocation({ line: error.line, column: error.column });
    return html`<li>
      <button type="button" class="plain" @click=${() => this.#select(error)}>${location}</button>
      <span class=${this.#draft.remarks.includes(error) ? 'quiet' : 'error'}>${error.reason}</span></li>`;
  }

  #select(error: StoryError | undefined): void {
    if (error && this.#textArea) selectError(this.store, this.#draft.text, this.#textArea, error);
  }

  #redrawAtFirstError(): void {
    this.redraw();
    this.#select(this.#draft.errors[0]);
  }

  /** Moves the caret to the top, because setting the value leaves it at the end. */
  readonly #adoptTextArea = (element: Element | undefined): void => {
    this.#textArea = element as HTMLTextAreaElement | undefined;
    this.#textArea?.setSelectionRange(0, 0);
  };

  readonly #insertAt = (text: string, start: number, end: number): void => {
    this.#textArea?.focus();
    this.#textArea?.setRangeText(text, start, end, 'end');
    this.#textArea?.dispatchEvent(new Event('input'));
  };

  readonly #onInput = (event: Event): void => {
    const draft = this.#draft;
    draft.set(inputValue(event));
    // The banner is about the text as it arrived.
    const { failedStory, problem } = this.store.state;
    if (failedStory !== null && problem !== null) this.store.send({ kind: 'dismiss' });
    // An error from running the old text no longer applies, so check at once to clear it.
    if (draft.hasRunFailed) draft.check();
    this.redraw();
    clearTimeout(this.#checkTimer);
    this.#checkTimer = setTimeout(() => {
      draft.check();
      this.redraw();
    }, CHECK_AFTER_TYPING_MS);
  };

  readonly #onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) void this.#run();
    else if (event.key === ' ' && event.ctrlKey)
      this.#textArea?.closest('.story-text')?.querySelector<HTMLElement>('.editor-proposals button')?.focus();
    else return;
    event.preventDefault();
  };

  readonly #run = async (): Promise<void> => {
    clearTimeout(this.#checkTimer);
    await this.#draft.run();
    this.#redrawAtFirstError();
  };

  readonly #onDrag = (event: DragEvent): void => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    this.#isFileDraggedOver = event.type === 'dragover';
    this.redraw();
    if (event.type === 'drop') void this.#loadFile(event.dataTransfer.files[0]);
  };

  readonly #onFileChosen = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    void this.#loadFile(input.files?.[0]);
    input.value = '';
  };

  async #loadFile(file: File | undefined): Promise<void> {
    if (file === undefined) return;
    await this.#draft.loadFile(file);
    this.#redrawAtFirstError();
  }
}
