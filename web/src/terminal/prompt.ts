// The console's input line: its text, its keys, history and suggestions.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Candidate } from '../engine/view';
import { terminalWords as words } from '../text/terminal';
import type { Terminal } from './terminal';

const MAX_SUGGESTIONS = 30;
const MAX_ROWS = 5;

interface Host {
  field(): HTMLTextAreaElement | null;
  draw(): void;
  /** Does something in the terminal and shows the result. */
  perform(work: () => void): void;
}

/** What Tab inserts: the only candidate, or the beginning that all share. */
export function sharedStart([first, ...others]: readonly Candidate[]): string {
  let text = first?.text ?? '';
  if (others.length === 0) return /[^=]$/.test(text) ? `${text} ` : text;
  while (others.some((other) => !other.text.startsWith(text))) text = text.slice(0, -1);
  return text;
}

export class Prompt {
  readonly #terminal: Terminal;
  readonly #host: Host;
  #text = '';
  /** `from` is where the text begins that a candidate replaces. */
  #completion = { from: 0, candidates: [] as Candidate[] };
  /** How far back in the history the text is from, and what had been typed before going there. */
  #historyDepth = 0;
  #draft = '';

  constructor(terminal: Terminal, host: Host) {
    this.#terminal = terminal;
    this.#host = host;
  }

  template(): TemplateResult {
    const isTypingRecord = this.#terminal.isProducing;
    return html`<div class="command-line">
        <span aria-hidden="true">${isTypingRecord ? '>' : '$'}</span>
        <textarea rows=${Math.min(MAX_ROWS, this.#text.split('\n').length)} spellcheck="false" autocapitalize="off" autocomplete="off"
          autocorrect="off" enterkeyhint="send" aria-label=${isTypingRecord ? words.record : words.command}
          placeholder=${isTypingRecord ? words.recordPlaceholder : words.placeholder} .value=${live(this.#text)}
          @input=${() => this.read()} @focus=${() => this.read()} @click=${() => this.read()}
          @keydown=${(event: KeyboardEvent) => this.#handleKey(event) && event.preventDefault()}></textarea>
        <button type="button" class="quiet-button" @click=${() => this.#submit()}>${isTypingRecord ? words.send : words.run}</button>
        ${isTypingRecord ? html`<button type="button" class="quiet-button" @click=${() => this.#stop()}>${words.stop}</button>` : nothing}
      </div>
      <div class="suggestions" role="group" aria-label=${words.suggestions} ?hidden=${isTypingRecord}>
        ${this.#completion.candidates
          .slice(0, MAX_SUGGESTIONS)
          .map(
            (candidate) =>
              html`<button type="button" title=${candidate.help || nothing} @click=${() => this.#insert([candidate])}>${candidate.text}</button>`,
          )}
      </div>`;
  }

  /** Copies the field's text, and suggests what may follow at its cursor. */
  read(): void {
    const field = this.#host.field();
    if (field === null) return;
    this.#text = field.value;
    const before = this.#text.slice(0, field.selectionStart);
    const { typed, candidates } = this.#terminal.complete(this.#text === '' ? undefined : before);
    this.#completion = { from: before.length - typed.length, candidates };
    this.#host.draw();
  }

  #replace(text: string, from = 0, to = this.#text.length): void {
    this.#host.field()?.setRangeText(text, from, to, 'end');
    this.read();
  }

  #insert(candidates: readonly Candidate[]): void {
    const field = this.#host.field();
    const [text, from, to] = [sharedStart(candidates), this.#completion.from, field?.selectionStart ?? 0];
    if (candidates.length === 1 || text.includes(this.#text.slice(from, to))) this.#replace(text, from, to);
    field?.focus();
  }

  #submit(): void {
    const text = this.#text;
    if (text.trim() === '' && !this.#terminal.isProducing) return;
    this.#historyDepth = 0;
    this.#replace('');
    this.#host.perform(() => this.#terminal.enter(text));
  }

  #stop(): void {
    this.#host.perform(() => this.#terminal.stop());
  }

  /** Acts on a key as a shell would, and returns whether it did. */
  #handleKey(event: KeyboardEvent): boolean {
    if (event.isComposing || event.shiftKey || event.altKey || event.metaKey) return false;
    const { selectionStart: start, selectionEnd: end } = event.target as HTMLTextAreaElement;
    const key = (event.ctrlKey ? 'Ctrl+' : '') + event.key;
    const isEmpty = this.#text === '';
    const isTypingRecord = this.#terminal.isProducing;
    if (key === 'Enter' && !this.#terminal.needsMore(this.#text)) this.#submit();
    // On an empty line Tab moves the focus, so the keyboard is never trapped.
    else if (key === 'Tab' && !isEmpty && isTypingRecord) this.#replace('\t', start, end);
    else if (key === 'Tab' && !isEmpty) this.#complete();
    else if (key === 'ArrowUp' && !isTypingRecord && this.#mayRecall(0, start)) this.#recall(this.#historyDepth + 1);
    else if (key === 'ArrowDown' && !isTypingRecord && this.#mayRecall(end)) this.#recall(this.#historyDepth - 1);
    else if (key === 'Ctrl+c' && start === end && !isEmpty) this.#replace('');
    else if ((key === 'Ctrl+c' || (key === 'Ctrl+d' && isTypingRecord)) && isEmpty) this.#stop();
    else if (key === 'Ctrl+l') this.#host.perform(() => this.#terminal.clear());
    else return false;
    return true;
  }

  #complete(): void {
    this.read();
    this.#insert(this.#completion.candidates);
  }

  /** An arrow key recalls history only if this range of the text has no line break; otherwise it moves the cursor. */
  #mayRecall(from: number, to?: number): boolean {
    return !this.#text.slice(from, to).includes('\n');
  }

  #recall(back: number): void {
    const { history } = this.#terminal;
    if (back < 0 || back > history.length) return;
    if (this.#historyDepth === 0) this.#draft = this.#text;
    this.#historyDepth = back;
    this.#replace(history[history.length - back] ?? this.#draft);
  }
}
