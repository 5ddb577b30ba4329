// The fields for a figure's range and captions.

import { live } from 'lit/directives/live.js';
import { html, nothing } from 'lit/html.js';
import { button, dropDown, inputValue } from '../../../panel/controls';
import { shareLabels } from '../../../text/labels/share';
import type { Words } from '../../../text/words';
import type { Caption, Mark } from './draft';
import type { FigureEditor } from './editor';
import type { MarkEdit } from './edits';

const MAX_CAPTION_LENGTH = 2_000;

export function captionFields(words: Words, editor: FigureEditor) {
  const labels = shareLabels(words);
  const { draft } = editor;
  if (draft.marks.length === 0) return nothing;
  const options = draft.marks.map(
    (mark, index) => [`${index}`, `${words.duration(mark.time)} · ${draft.captionOf(mark).headline}`] as const,
  );
  const endField = (end: 'first' | 'last') => {
    const choose = (index: string) => {
      draft.moveEnd(end, Number(index));
      editor.update(draft.marks[Number(index)]);
    };
    return html`<div class="field"><span aria-hidden="true">${labels.figureEnds[end]}</span>
      ${dropDown(labels.figureEnds[end], options, `${draft.range[end]}`, choose)}</div>`;
  };
  const rows = draft.marksInRange.map((mark, index) => captionRow(words, editor, mark, index + 1));
  return html`<div class="share-range">${endField('first')}${endField('last')}</div>
    <ol aria-label=${labels.captions}>${rows}</ol>`;
}

function captionRow(words: Words, editor: FigureEditor, mark: Mark, number: number) {
  const labels = shareLabels(words);
  const { draft } = editor;
  const caption = draft.captionOf(mark);
  const isIncluded = draft.isIncluded(mark);
  const time = words.duration(mark.time);
  const edit = (change: MarkEdit) => {
    draft.edits.change(mark.key, change);
    editor.update(mark);
  };
  const field = (part: keyof Caption) => html`<div data-text=${caption[part]}>
    <textarea rows="1" maxlength=${MAX_CAPTION_LENGTH} dir="auto" aria-label=${labels.captionFields({ number })[part]}
      placeholder=${labels.captionHints[part]} ?disabled=${!isIncluded} .value=${live(caption[part])}
      @focus=${() => editor.select(mark)} @input=${(event: Event) => edit({ [part]: inputValue(event) })}></textarea>
    </div>`;
  const toggle = () => {
    draft.include(mark, !isIncluded);
    editor.update(mark);
  };
  const restore = ({ target }: Event) => {
    // This button is about to be removed.
    (target as HTMLElement).closest('li')?.querySelector('textarea')?.focus();
    edit({ headline: undefined, text: undefined });
  };
  const isEdited = caption.headline !== mark.proposed.headline || caption.text !== mark.proposed.text;
  return html`<li ?data-current=${draft.idOf(mark) === editor.selected}>
    <label class="share-check"><input type="checkbox" .checked=${live(isIncluded)} ?disabled=${draft.isAtEnd(mark)}
      aria-label=${labels.includeCaption({ number, time })} @change=${toggle} />
      <span aria-hidden="true">${time}</span></label>
    <div class="share-caption">${field('headline')}${field('text')}</div>
    ${isEdited ? button(labels.restoreCaption, restore, 'plain') : nothing}
  </li>`;
}
