// The story editor. Errors are marked in the text and listed below it. What was typed is never discarded.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { ref } from 'lit/directives/ref.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { StoryCompletion, StoryError } from '../engine/view';
import type { Store } from '../model/store';
import { storyWords as words } from '../text/edit';
import { fileText } from '../text/file_text';

/** Larger files are not read. The engine has its own, lower limit for a story. */
const MAX_FILE_BYTES = 4 * 1_048_576;
/** Milliseconds after the last key until the text is checked. */
const CHECK_DELAY_MS = 150;
const STORAGE_KEY = 'editor';

type Piece = [style: string, text: string];

const askBeforeLeaving = (event: Event) => event.preventDefault();

export class StoryText {
  readonly #redraw: () => void;
  readonly #done: () => void;
  readonly #store: Store;
  #wasOpened = false;
  #text = '';
  /** The run's text when it was last loaded into the editor; null if the text is from before a reload. */
  #loadedRunText: string | null = '';
  #mistakes: readonly StoryError[] = [];
  /** An error that only running the text found. */
  #runError: StoryError | null = null;
  #status = '';
  #completion: StoryCompletion = { command: null, typed: '', proposals: [] };
  #area: HTMLTextAreaElement | null = null;
  #checkTimer: ReturnType<typeof setTimeout> | undefined;
  #isDraggedOver = false;

  /** `done` is called when the text has been run without an error. */
  constructor(store: Store, redraw: () => void, done: () => void) {
    this.#store = store;
    this.#redraw = redraw;
    this.#done = done;
  }

  /** Loads the run's text, unless the editor holds unsaved changes. */
  open(): void {
    const stored = this.#wasOpened ? null : this.#store.storage.read(STORAGE_KEY);
    this.#wasOpened = true;
    this.#status = '';
    if (typeof stored === 'string') {
      this.#loadedRunText = null;
      this.#setText(stored);
      this.#check();
    } else if (this.#text === this.#loadedRunText) this.#loadRunText();
  }

  /** Loads a text that failed, and shows its error. */
  turnTo(text: string, error: StoryError): void {
    this.#setText(text);
    this.#check();
    if (this.#mistakes.length === 0) this.#runError = error;
  }

  draw(): TemplateResult {
    const run = this.#store.storyText ?? '';
    const isChanged = this.#text !== run;
    const errors = this.#runError === null ? this.#mistakes : [this.#runError];
    const drag = (over: boolean) => (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      this.#isDraggedOver = over;
      this.#redraw();
    };
    const drop = (event: DragEvent) => {
      drag(false)(event);
      const [file] = event.dataTransfer?.files ?? [];
      if (file !== undefined) void this.#loadFile(file);
    };
    return html`<p class="edit-about">${words.about}</p>
      <div class="editor ${this.#isDraggedOver ? 'over' : ''}" @dragover=${drag(true)} @dragleave=${drag(false)} @drop=${drop}>
        <div class="editor-page">
          <div class="editor-lines" aria-hidden="true">${guard([this.#text, this.#mistakes, this.#runError], () => this.#highlighted(errors).map(styledLine))}</div>
          <textarea aria-label=${words.text} aria-describedby="story-state" aria-invalid=${errors.length > 0}
            data-first spellcheck="false" autocapitalize="off" autocomplete="off" .value=${live(this.#text)} ${ref(this.#adoptTextArea)}
            @input=${this.#onInput} @keydown=${this.#onKeyDown} @keyup=${this.#onCaretMoved} @click=${this.#onCaretMoved}></textarea>
        </div>
        ${this.#isDraggedOver ? html`<p class="editor-drop">${words.drop}</p>` : nothing}
      </div>
      ${this.#proposals()}
      <div id="story-state" class="editor-state" role="status">${this.#statusText(errors)}</div>
      ${this.#errorList(errors)}
      <div class="edit-foot">
        <button type="button" class="primary" aria-keyshortcuts="Control+Enter" title=${words.runKeys} @click=${() => this.#run()}>${words.run}</button>
        <label class="quiet-button editor-file">${words.file}<input class="unseen" type="file" accept=".story,.txt,text/plain" @change=${this.#onFileChosen} /></label>
        ${isChanged ? html`<button type="button" class="quiet-button" @click=${this.#revert}>${this.#loadedRunText === run ? words.revert : words.takeRun}</button>` : nothing}
      </div>`;
  }

  // ── the text ──

  /** A text that has not been run is stored for a reload. If storing fails, the user is warned before leaving the page. */
  #setText(text: string): void {
    this.#text = text;
    const isStored = this.#store.storage.write(STORAGE_KEY, text === this.#loadedRunText ? null : text);
    if (isStored) removeEventListener('beforeunload', askBeforeLeaving);
    else addEventListener('beforeunload', askBeforeLeaving);
  }

  #highlighted(errors: readonly StoryError[]): Piece[][] {
    const places = Uint32Array.from(errors.flatMap(({ line, column }) => [line, column]));
    return this.#store.read(() => this.#store.engine.highlight(this.#text, places)) ?? [[['', this.#text]]];
  }

  /** Moves the caret to the top; setting the value leaves it at the end. */
  readonly #adoptTextArea = (element: Element | undefined): void => {
    this.#area = (element as HTMLTextAreaElement | undefined) ?? null;
    this.#area?.setSelectionRange(0, 0);
  };

  readonly #onInput = (event: Event): void => {
    this.#setText((event.target as HTMLTextAreaElement).value);
    this.#runError = null;
    this.#status = '';
    this.#propose();
    this.#redraw();
    clearTimeout(this.#checkTimer);
    this.#checkTimer = setTimeout(() => {
      this.#check();
      this.#redraw();
    }, CHECK_DELAY_MS);
  };

  readonly #onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      this.#run();
    } else if (event.key === ' ' && event.ctrlKey) {
      event.preventDefault();
      this.#area?.closest('.edit-panel')?.querySelector<HTMLElement>('.editor-proposals button')?.focus();
    }
  };

  readonly #onCaretMoved = (): void => {
    this.#propose();
    this.#redraw();
  };

  #loadRunText(): void {
    this.#loadedRunText = this.#store.storyText ?? '';
    this.#setText(this.#loadedRunText);
    this.#check();
    this.#propose();
  }

  readonly #revert = (): void => {
    this.#status = '';
    this.#loadRunText();
    this.#redraw();
  };

  #check(): void {
    this.#runError = null;
    this.#mistakes = this.#store.read(() => this.#store.engine.mistakes(this.#text)) ?? [];
  }

  async #run(): Promise<void> {
    const store = this.#store;
    clearTimeout(this.#checkTimer);
    this.#check();
    const [firstMistake] = this.#mistakes;
    if (firstMistake === undefined) {
      const head = {
        name: null,
        title: words.own,
        summary: store.read(() => store.engine.storySummary(this.#text)) ?? '',
      };
      const error = await store.rerun({ text: this.#text, byHand: '' }, head, 'begin');
      if (error === null) {
        this.#loadRunText();
        this.#done();
        return;
      }
      this.#runError = error;
    }
    const error = firstMistake ?? this.#runError;
    this.#redraw();
    if (error !== null) this.#goTo(error);
  }

  /** Selects the word at fault, and scrolls to it. */
  #goTo(error: StoryError): void {
    const lines = this.#highlighted([error]);
    const lengthOf = (pieces: Piece[]) => pieces.reduce((sum, [, text]) => sum + text.length, 0);
    const pieces = lines[error.line - 1] ?? [];
    const marked = pieces.findIndex(([style]) => style === 'error');
    const lineStart = lines.slice(0, error.line - 1).reduce((sum, line) => sum + lengthOf(line) + 1, 0);
    const start = lineStart + lengthOf(pieces.slice(0, Math.max(0, marked)));
    this.#area?.focus({ preventScroll: true });
    this.#area?.setSelectionRange(start, start + (pieces[marked]?.[1].length ?? 0));
    this.#area?.previousElementSibling?.children[error.line - 1]?.scrollIntoView({ block: 'center' });
  }

  // ── errors ──

  #statusText(errors: readonly StoryError[]): string {
    if (this.#status !== '') return this.#status;
    if (this.#runError !== null) return words.inRun;
    if (errors.length > 0) return words.mistakes(errors.length);
    return words.fine;
  }

  #errorList(errors: readonly StoryError[]): TemplateResult | typeof nothing {
    const item = (error: StoryError) => html`<li>
      <button type="button" class="plain" @click=${() => this.#goTo(error)}>${words.place(error.line, error.column)}</button>
      <span class="error">${error.reason}</span></li>`;
    return errors.length === 0 ? nothing : html`<ol class="editor-errors">${errors.map(item)}</ol>`;
  }

  // ── completion ──

  #propose(): void {
    const store = this.#store;
    const before = this.#text.slice(0, this.#area?.selectionStart ?? 0);
    this.#completion = store.read(() => store.engine.complete(before)) ?? this.#completion;
  }

  #proposals(): TemplateResult {
    const { proposals } = this.#completion;
    const command = this.#store.state.commands.find(({ name }) => name === this.#completion.command) ?? null;
    return html`<div class="editor-help">
      <p title=${command?.help ?? ''}>${command === null ? html`<span class="quiet">${words.language}</span>` : html`<code>${command.usage}</code> <span class="quiet">${command.summary}</span>`}</p>
      <ul class="editor-proposals chips" aria-label=${words.propose} title=${words.proposeKeys}>
        ${proposals.map((one) => html`<li><button type="button" class="entry short" @click=${() => this.#insert(one)}><code>${one}</code></button></li>`)}
      </ul>
    </div>`;
  }

  #insert(text: string): void {
    const area = this.#area;
    if (area === null) return;
    const caret = area.selectionStart;
    const begin = caret - this.#completion.typed.length;
    const insertion = text.endsWith('=') ? text : `${text} `;
    area.focus();
    area.setSelectionRange(begin, caret);
    area.setRangeText(insertion, begin, caret, 'end');
    area.dispatchEvent(new Event('input'));
  }

  // ── files ──

  readonly #onFileChosen = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    const [file] = input.files ?? [];
    if (file !== undefined) void this.#loadFile(file);
    input.value = '';
  };

  async #loadFile(file: File): Promise<void> {
    if (file.size > MAX_FILE_BYTES) this.#status = words.tooLarge(file.name, file.size, MAX_FILE_BYTES);
    else
      try {
        this.#setText(fileText(new Uint8Array(await file.arrayBuffer())));
        this.#check();
        this.#status = this.#mistakes.length === 0 ? words.opened(file.name) : '';
      } catch {
        this.#status = words.unreadable(file.name);
      }
    this.#redraw();
    const [firstMistake] = this.#mistakes;
    if (firstMistake !== undefined) this.#goTo(firstMistake);
  }
}

/** A line of the styled copy that shows through the transparent text area. Whitespace in the template would show too. */
function styledLine(pieces: readonly Piece[]): TemplateResult {
  const isWrong = pieces.some(([style]) => style === 'error');
  return html`<div class=${isWrong ? 'wrong' : ''}>${pieces.map(([style, text]) => html`<span class="is-${style}">${text}</span>`)}</div>`;
}
