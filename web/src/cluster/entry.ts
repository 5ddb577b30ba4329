// The way in: a field to paste into, a file, an example, or a cluster built by clicking.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { clusterWords as words } from '../text/cluster';
import collect from './collect.sh?raw';
import { button, command, errorNote } from './controls';
import { example, starter } from './inputs';
import type { Inquiry } from './inquiry';

/** `onStage` is the story on the stage, if an import wrote it. */
export function entry(inquiry: Inquiry, onStage: string | null): TemplateResult {
  const { draft, error, result, isAdding } = inquiry.state;
  // A paste that fills the whole field is read at once. One that adds to it is an edit.
  const pasted = (event: ClipboardEvent) => {
    const { value, selectionStart, selectionEnd } = event.target as HTMLTextAreaElement;
    const text = event.clipboardData?.getData('text/plain');
    if (!text || selectionEnd - selectionStart < value.length) return;
    event.preventDefault();
    if (isAdding) inquiry.readDraft(text);
    else void inquiry.bring(text);
  };
  const opened = ({ target }: Event) => {
    const field = target as HTMLInputElement;
    void inquiry.bring([...(field.files ?? [])]);
    field.value = '';
  };
  return html`<div class="entry">
    <h2>${words.invitation}</h2>
    <p class="reason">${words.promise}</p>
    <p class="collect">${words.collect}</p>
    ${command(collect.trimEnd())}
    <label for="paste">${isAdding ? words.addLabel : words.pasteLabel}</label>
    <textarea id="paste" wrap="off" spellcheck="false" autocapitalize="off" placeholder=${words.placeholder} .value=${draft ?? ''}
      @paste=${pasted} @input=${({ target }: Event) => inquiry.set({ draft: (target as HTMLTextAreaElement).value })}></textarea>
    ${errorNote(error)}
    <div class="row">
      ${button(words.read, () => inquiry.readDraft(draft ?? ''), { look: 'primary' })}
      <label class="file">${words.openFile}<input type="file" multiple @change=${opened} /></label>
      ${button(words.example, () => inquiry.bring(example))}
      ${button(words.build, () => inquiry.open(starter, { builderOpen: true, notesOpen: false }))}
      ${onStage === null || result !== null ? nothing : button(words.fromStage, () => inquiry.bring(onStage))}
      ${result === null ? nothing : button(words.back, () => inquiry.set({ draft: null, error: null }), { look: 'link' })}
    </div>
    <p class="quiet"><strong>${words.staysHere}</strong> ${words.alsoRead}</p>
  </div>`;
}
