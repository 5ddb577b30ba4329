// The start view of the page "Your cluster": a field to paste into, a file, an example, or a cluster built by clicking.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { yourClusterLabels } from '../../src/text/labels/your_cluster';
import type { Words } from '../../src/text/words';
import type { Answer } from '../../types/plan';
import collectScript from './collect.sh?raw';
import { button, copyableCommand, errorNote, linkButton } from './controls';
import { BUILDER_START, EXAMPLE_PASTE, SAMPLE } from './inputs';
import type { ClusterModel } from './model';

/** `MASK` in the planner's reader. */
const PLACEHOLDER = '•••';
const MAX_NAMED_LINES = 12;

/**
 * If the playground is showing a story that was made from a real cluster, `importedStory` is its text, offered as an
 * input.
 */
export function pasteForm(words: Words, model: ClusterModel, importedStory: string | null): TemplateResult {
  const labels = yourClusterLabels(words);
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
    <h2>${labels.headline}</h2>
    <p class="subtitle">${labels.subtitle}</p>
    <label for="paste">${isAppendingToPaste ? labels.addLabel : labels.pasteLabel}</label>
    <textarea id="paste" wrap="off" spellcheck="false" autocapitalize="off" placeholder=${labels.placeholder}
      .value=${pasteFieldText ?? ''}
      @paste=${onPaste}
      @input=${({ target }: Event) => model.set({ pasteFieldText: (target as HTMLTextAreaElement).value })}></textarea>
    ${errorNote(error)}
    ${notKept(words, pasteFieldText ?? '')}
    <div class="row">
      ${button(labels.readPaste, () => model.submitPasteField(pasteFieldText ?? ''), { variant: 'primary' })}
      <label class="file">${labels.openFile}<input type="file" multiple @change=${onFilesChosen} /></label>
      ${button(labels.tryExample, () => model.importText(EXAMPLE_PASTE))}
      ${button(labels.buildByClicking, () => model.open(BUILDER_START, { builderOpen: true, notesOpen: false }))}
      ${
        importedStory === null || analysis !== null
          ? nothing
          : button(labels.fromStage, () => model.importText(importedStory))
      }
      ${analysis === null ? nothing : linkButton(labels.back, () => model.set({ pasteFieldText: null, error: null }))}
    </div>
    <p class="muted"><strong>${labels.privacyNote}</strong> ${labels.otherFormats}</p>
    ${analysis === null ? sample(words, model.state.sampleAnswer) : nothing}
    <details class="collect">
      <summary>${labels.scriptIntroduction}</summary>
      ${copyableCommand(words, collectScript.trimEnd())}
      <p class="muted">${labels.securedCluster}</p>
    </details>
  </div>`;
}

/** Names the lines that have a placeholder from the tab's storage. */
function notKept(words: Words, text: string): TemplateResult | typeof nothing {
  if (!text.includes(PLACEHOLDER)) return nothing;
  const numbers = text.split('\n').flatMap((line, index) => (line.includes(PLACEHOLDER) ? [`${index + 1}`] : []));
  const labels = yourClusterLabels(words);
  const more = numbers.length - MAX_NAMED_LINES;
  const lines = [...numbers.slice(0, MAX_NAMED_LINES), ...(more > 0 ? [labels.moreLines({ count: more })] : [])];
  return html`<p class="muted not-kept">${labels.notKept({ lines, count: numbers.length })}</p>`;
}

function sample(words: Words, answer: Answer | null): TemplateResult {
  return html`<figure class="sample">
    <figcaption class="muted">${yourClusterLabels(words).sample}</figcaption>
    <pre>${SAMPLE.input.text}</pre>
    <p>${
      answer === null
        ? nothing
        : html`<strong>${answer.question} <span class=${answer.tone}>${answer.verdict}</span></strong><br />
          ${answer.reason}`
    }</p>
  </figure>`;
}
