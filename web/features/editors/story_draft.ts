// The text in the story editor, with its errors. What was typed is never discarded: it survives closing its tab and
// reloading the page.

import type { Store } from '../../src/model/store/store';
import { readTextFiles } from '../../src/text/file_text';
import { editorsLabels } from '../../src/text/labels/editors';
import { withThousandsSeparators } from '../../src/text/quantity';
import type { StoryError } from '../../types/view';
import { withMarkedActs } from '../shared/marked_text';

/** Larger files are not read. The engine has its own, lower limit for a story. */
const MAX_FILE_BYTES = 4 * 1_048_576;
const STORAGE_KEY = 'editor';

const askBeforeLeaving = (event: Event) => event.preventDefault();

export class StoryDraft {
  text = '';
  /** The run's story as it was last loaded into the editor; null if `text` was restored from storage instead. */
  loadedRunText: string | null = '';
  errors: readonly StoryError[] = [];
  /** The settings that are not modelled, by line. They do not keep the story from running. */
  remarks: readonly StoryError[] = [];
  /** Whether `errors` comes from running the text, rather than from checking it. */
  hasRunFailed = false;
  /** The outcome of opening a file or of running the text, shown until the text changes. */
  message = '';
  /** Changes that had not been run when a file or a paste took their place. */
  displacedText: string | null = null;

  constructor(private readonly store: Store) {
    const storedText = store.storage.read(STORAGE_KEY);
    if (typeof storedText !== 'string') return;
    this.loadedRunText = null;
    this.#setAndCheck(storedText);
  }

  /** Stores a text that has not been run. If that fails, the user is warned before leaving the page. */
  set(text: string): void {
    this.text = text;
    this.message = '';
    const isStored = this.store.storage.write(STORAGE_KEY, text === this.loadedRunText ? null : text);
    if (isStored) removeEventListener('beforeunload', askBeforeLeaving);
    else addEventListener('beforeunload', askBeforeLeaving);
  }

  check(): void {
    this.hasRunFailed = false;
    this.errors = this.store.read(({ engine }) => engine.findErrors(this.text)) ?? [];
    this.remarks = this.store.read(({ engine }) => engine.findRemarks(this.text)) ?? [];
  }

  /** The run on screen. It tells the user's acts from the story's, so that it is the same run when it is run again. */
  get runText(): string {
    return this.store.read(({ session }) => withMarkedActs(session.text(), session.userActsText())) ?? '';
  }

  loadRunText(): void {
    this.loadedRunText = this.runText;
    this.#setAndCheck(this.loadedRunText);
  }

  /** Takes a text that has failed to run elsewhere, with its error. */
  loadFailed(text: string, error: StoryError): void {
    if (text.length > MAX_FILE_BYTES) this.message = error.reason;
    else {
      this.replaceWith(text);
      if (this.errors.length === 0) this.#setRunError(error);
    }
  }

  /** Shows another text, and keeps the changes that it displaces. */
  replaceWith(text: string): void {
    const hasChanges = this.text !== this.loadedRunText && this.text !== text;
    if (hasChanges) this.displacedText = this.text;
    else if (text === this.displacedText) this.displacedText = null;
    this.#setAndCheck(text);
  }

  async loadFile(file: File): Promise<void> {
    const labels = editorsLabels(this.store.words);
    const { name, size } = file;
    if (size > MAX_FILE_BYTES) {
      const bytes = withThousandsSeparators(size);
      const most = withThousandsSeparators(MAX_FILE_BYTES);
      this.message = labels.tooLarge({ name, bytes, most });
      return;
    }
    const content = await readTextFiles([file]).catch(() => null);
    const undecoded = content && this.store.read(({ engine }) => engine.findUndecoded(content));
    if (content === null) this.message = labels.unreadable({ name });
    else if (undecoded) this.message = `${name}: ${undecoded.message}`;
    else {
      this.replaceWith(content);
      if (this.errors.length === 0) this.message = labels.fileLoaded({ name });
    }
  }

  /** Puts the text on the stage, unless it has errors. */
  async run(): Promise<void> {
    const { store, text } = this;
    const labels = editorsLabels(store.words);
    this.#setAndCheck(text);
    if (this.errors.length > 0) return;
    const summary = store.read(({ engine }) => engine.storySummary(text)) ?? '';
    const metadata = { name: null, title: labels.defaultTitle, summary };
    const error = await store.rerun({ text, userActsText: '' }, metadata, 'begin');
    if (error !== null) return this.#setRunError(error);
    this.loadRunText();
    this.message = labels.isOnStage;
  }

  #setAndCheck(text: string): void {
    this.set(text);
    this.check();
  }

  /** For an error that only running the text could find. */
  #setRunError(error: StoryError): void {
    this.errors = [error];
    this.hasRunFailed = true;
  }
}
