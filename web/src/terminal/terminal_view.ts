// Draws the terminal into the place that the console panel keeps for it. Entry point of a script that is loaded on demand.

import { live } from 'lit/directives/live.js';
import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import type { ConsoleEditor } from '../engine/view';
import { initialConsole } from '../model/console';
import type { Store } from '../model/store';
import { button } from '../panel/controls';
import { terminalWords as words } from '../text/terminal';
import { Prompt } from './prompt';
import { Terminal } from './terminal';
import { transcript } from './transcript';

export class TerminalView {
  readonly #root: ShadowRoot;
  readonly #store: Store;
  readonly #terminal: Terminal;
  readonly #prompt: Prompt;
  #container: HTMLElement | null = null;
  #lastInputs: unknown[] = [];

  constructor(root: ShadowRoot, store: Store) {
    this.#root = root;
    this.#store = store;
    this.#terminal = new Terminal(store);
    this.#prompt = new Prompt(this.#terminal, {
      field: () => this.#container?.querySelector('.command-line textarea') ?? null,
      draw: () => this.#draw(),
      perform: (work) => this.#perform(work),
    });
  }

  /** Called for every state while the console is open; most frames change nothing here. */
  open(): void {
    const { shown, console, opening } = this.#store.state;
    const isNew = !this.#container?.isConnected;
    const inputs = [shown?.position, shown?.timeline, console?.tool, opening === null];
    if (!isNew && inputs.every((part, n) => part === this.#lastInputs[n])) return;
    this.#lastInputs = inputs;
    if (isNew) this.#container = this.#root.querySelector('.terminal');
    this.#draw();
    if (!isNew) return;
    if (console === initialConsole && this.#terminal.entries.length > 0) this.#showTranscript();
    this.#prompt.read();
    // On a touch screen the keyboard would cover the output.
    if (matchMedia('(pointer: fine)').matches) this.#focus();
  }

  /** Opens the terminal if its container has appeared since `open`, as when the panel's script arrives after this one. */
  update(): void {
    if (this.#container === null && this.#store.state.console !== null && this.#root.querySelector('.terminal'))
      this.open();
  }

  close(): void {
    this.#container = null;
  }

  end(): void {
    this.close();
    this.#terminal.free();
  }

  #perform(work: () => void): void {
    work();
    this.#showTranscript();
    this.#draw();
    this.#prompt.read();
    this.#focus();
    // Scrolling needs the layout, which would lengthen this task.
    requestAnimationFrame(() => this.#container?.querySelector('.transcript')?.scrollTo(0, 0));
  }

  #showTranscript(): void {
    this.#store.send({ want: 'console', of: { ...initialConsole, tool: 'typed' } });
  }

  #focus(): void {
    this.#container?.querySelector('textarea')?.focus();
  }

  #draw(): void {
    if (this.#container === null) return;
    const terminal = this.#terminal;
    const showsTranscript = this.#store.state.console?.tool === 'typed';
    render(
      html`${showsTranscript ? transcript(terminal, (job) => this.#perform(() => terminal.stop(job))) : nothing}
        ${terminal.editor === null ? this.#prompt.template() : this.#editor(terminal.editor)}`,
      this.#container,
    );
  }

  #editor(editor: ConsoleEditor): TemplateResult {
    const save = () => this.#perform(() => this.#terminal.saveFile());
    const cancel = () => this.#perform(() => this.#terminal.closeEditor());
    const type = (event: Event) => {
      editor.text = (event.target as HTMLTextAreaElement).value;
    };
    return html`<div class="file-editor">
      <label>${editor.name}
        <textarea rows="4" spellcheck="false" autocapitalize="off" .value=${live(editor.text)} @input=${type}></textarea>
      </label>
      ${button(editor.pending === null ? words.save : words.saveAndRun, save)}${button(words.cancel, cancel)}
    </div>`;
  }
}
