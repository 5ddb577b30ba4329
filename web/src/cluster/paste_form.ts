// The start view of the page "Your cluster": a field to paste into, a file, an example, or a cluster built by clicking.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { clusterWords as words } from '../text/labels/cluster';
import collectScript from './collect.sh?raw';
import { button, copyableCommand, errorNote, linkButton } from './controls';
import { BUILDER_START, EXAMPLE_PASTE } from './inputs';
import type { ClusterModel } from './model';

/**
 * If the playground is showing a story that was made from a real cluster, `importedStory` is its text, offered as an
 * input.
 */
export function pasteForm(model: ClusterModel, importedStory: string | null): TemplateResult {
  // `analysis` is that of an earlier paste, if any. If that paste is too long to edit, the field's text is appended to
  // it.
  const { pasteFieldText, error, analysis, isAppendingToPaste } = model.state;
  // A paste that replaces all of the field is read at once. Any other paste is an ordinary edit.
  const onPaste = (event: ClipboardEvent) => {
    const { value, selectionStart, selectionEnd } = event.target as HTMLTextAreaElement;
    const text = event.clipboardData?.getData('text/plain');
    if (!text || selectionEnd - selectionStart < value.length) return;
    event.preventDefault();
    if (isAppendingToPaste) model.submitPasteField(text);
    else void model.importText(text);
  };
  const onFilesChosen = ({ target }: Event) => {
    const field = target as HTMLInputElement;
    void model.importText([...(field.files ?? [])]);
    field.value = '';
  };
  return html`<div class="entry">
    <h2>${words.headline}</h2>
    <p class="subtitle">${words.subtitle}</p>
    <p class="collect">${words.scriptIntroduction}</p>
    ${copyableCommand(collectScript.trimEnd())}
    <p class="muted">${words.securedCluster}</p>
    <label for="paste">${isAppendingToPaste ? words.addLabel : words.pasteLabel}</label>
    <textarea id="paste" wrap="off" spellcheck="false" autocapitalize="off" placeholder=${words.placeholder}
      .value=${pasteFieldText ?? ''}
      @paste=${onPaste}
      @input=${({ target }: Event) => model.set({ pasteFieldText: (target as HTMLTextAreaElement).value })}></textarea>
    ${errorNote(error)}
    <div class="row">
      ${button(words.readPaste, () => model.submitPasteField(pasteFieldText ?? ''), { variant: 'primary' })}
      <label class="file">${words.openFile}<input type="file" multiple @change=${onFilesChosen} /></label>
      ${button(words.tryExample, () => model.importText(EXAMPLE_PASTE))}
      ${button(words.buildByClicking, () => model.open(BUILDER_START, { builderOpen: true, notesOpen: false }))}
      ${
        importedStory === null || analysis !== null
          ? nothing
          : button(words.fromStage, () => model.importText(importedStory))
      }
      ${analysis === null ? nothing : linkButton(words.back, () => model.set({ pasteFieldText: null, error: null }))}
    </div>
    <p class="muted"><strong>${words.privacyNote}</strong> ${words.otherFormats}</p>
  </div>`;
}
