// The help below the story editor.

import { html, type TemplateResult } from 'lit/html.js';
import type { Store } from '../../src/model/store/store';
import { editorsLabels } from '../../src/text/labels/editors';

/** Replaces a range of the editor's text. */
type InsertAt = (text: string, start: number, end: number) => void;

/** The usage of the command at the caret, and a button for each word that could be typed there. */
export function completions(store: Store, beforeCaret: string, insertAt: InsertAt): TemplateResult {
  const labels = editorsLabels(store.words);
  const completion = store.read(({ engine }) => engine.complete(beforeCaret));
  const command = store.state.commands.find(({ name }) => name === completion?.command);
  const translated = (text: string) => store.words.translated(text, command?.summaryId);
  const usage = command
    ? html`<code>${command.usage}</code> <span class="quiet">${translated(command.summary)}</span>`
    : html`<span class="quiet">${labels.syntaxHint}</span>`;
  const wordStart = beforeCaret.length - (completion?.typed.length ?? 0);
  const insert = (word: string) => insertAt(word.endsWith('=') ? word : `${word} `, wordStart, beforeCaret.length);
  const proposals = completion?.proposals.map(
    (word) =>
      html`<li><button type="button" class="entry short"
        @click=${() => insert(word)}><code>${word}</code></button></li>`,
  );
  return html`<div class="editor-help">
    <p title=${translated(command?.help ?? '')}>${usage}</p>
    <ul class="editor-proposals chips" aria-label=${labels.suggestions} title=${labels.suggestionsHint}>
      ${proposals}
    </ul>
  </div>`;
}
