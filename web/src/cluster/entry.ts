// The start view: a field to paste into, a file, an example, or a cluster built by clicking.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { clusterWords as words } from '../text/cluster';
import collect from './collect.sh?raw';
import { button, command, errorNote } from './controls';
import { example, starter } from './inputs';
import type { ClusterModel } from './model';

/** `stageStory` is the text of the story on the stage if that describes an existing cluster, and null otherwise. */
export function entry(model: ClusterModel, stageStory: string | null): TemplateResult {
  const { draft, error, result, isAdding } = model.state;
  // A paste that fills the whole field is read at once. One that adds to it is an edit.
  const onPaste = (event: ClipboardEvent) => {
    const { value, selectionStart, selectionEnd } = event.target as HTMLTextAreaElement;
    const text = event.clipboardData?.getData('text/plain');
    if (!text || selectionEnd - selectionStart < value.length) return;
    event.preventDefault();
    if (isAdding) model.readDraft(text);
    else void model.importText(text);
  };
  const onFilesChosen = ({ target }: Event) => {
    const field = target as HTMLInputElement;
    void model.importText([...(field.files ?? [])]);
    field.value = '';
  };
  return html`<div class="entry">
    <h2>${words.headline}</h2>
    <p class="reason">${words.subtitle}</p>
    <p class="collect">${words.scriptIntroduction}</p>
    ${command(collect.trimEnd())}
    <label for="paste">${isAdding ? words.addLabel : words.pasteLabel}</label>
    <textarea id="paste" wrap="off" spellcheck="false" autocapitalize="off" placeholder=${words.placeholder} .value=${draft ?? ''}
      @paste=${onPaste} @input=${({ target }: Event) => model.set({ draft: (target as HTMLTextAreaElement).value })}></textarea>
    ${errorNote(error)}
    <div class="row">
      ${button(words.readPaste, () => model.readDraft(draft ?? ''), { variant: 'primary' })}
      <label class="file">${words.openFile}<input type="file" multiple @change=${onFilesChosen} /></label>
      ${button(words.tryExample, () => model.importText(example))}
      ${button(words.buildByClicking, () => model.open(starter, { builderOpen: true, notesOpen: false }))}
      ${stageStory === null || result !== null ? nothing : button(words.fromStage, () => model.importText(stageStory))}
      ${result === null ? nothing : button(words.back, () => model.set({ draft: null, error: null }), { variant: 'link' })}
    </div>
    <p class="quiet"><strong>${words.privacyNote}</strong> ${words.otherFormats}</p>
  </div>`;
}
