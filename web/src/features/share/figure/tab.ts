// Share → Figure: the range, the captions, the preview and the code.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { RECORDING_LIMITS } from '../../../engine/reel_positions';
import { button, choiceButtons, collapsible, dropDown, inputValue, optionsFromLabels } from '../../../panel/controls';
import { shareLabels } from '../../../text/labels/share';
import type { SharedRun } from '../shared_run';
import { installHint, type TabContent } from '../tab_parts';
import { type FigureFormat, figureCode } from './code';
import { type Caption, FigureDraft, type Mark } from './draft';
import type { FigureEdits } from './edits';
import { FigurePreview } from './preview';

/** From this many steps on, playing the story takes long enough to be noticed. */
const LONG_RUN_STEPS = 20_000;
/** How long after the last keystroke the preview plays the story again. */
const TYPING_PAUSE_MS = { usual: 250, long: 2_000 };
/** Enough for the browser to paint a notice before the engine blocks it. */
const PAINT_MS = 50;
const MAX_CAPTION_LENGTH = 2_000;

/** One for each opening of the dialog. */
export class FigureTab {
  readonly #preview: FigurePreview;
  #draft: FigureDraft | null = null;
  /** The engine's work that waits for the notice to be painted. */
  #pending: ReturnType<typeof setTimeout> | undefined;
  #isTyping = false;

  constructor(
    private readonly shared: SharedRun,
    private readonly edits: FigureEdits,
    private readonly redraw: () => void,
  ) {
    this.#preview = new FigurePreview(shared.store.words.code, redraw);
  }

  stop(): void {
    clearTimeout(this.#pending);
    this.#preview.stop();
  }

  content(format: FigureFormat, chooseFormat: (format: FigureFormat) => void): TabContent {
    const { store, onScreen } = this.shared;
    const labels = shareLabels(store.words);
    if (this.#draft === null && this.#pending === undefined)
      this.#compute(() => (this.#draft = new FigureDraft(store, onScreen, this.edits)));
    const draft = this.#draft;
    if (draft === null) return { text: '', error: labels.makingFigure };
    const { story, obstacle, steps } = draft;
    const pauseMs = TYPING_PAUSE_MS[steps < LONG_RUN_STEPS ? 'usual' : 'long'];
    if (story !== '') this.#preview.show(story, this.#isTyping ? pauseMs : 0);
    const isBusy = this.#pending !== undefined;
    const { partitions, positions: events } = RECORDING_LIMITS;
    const error = obstacle && labels.figureObstacles({ partitions, events })[obstacle];
    return {
      text: story === '' || isBusy ? '' : figureCode(format, story, store.words.language?.code),
      error: isBusy ? labels.makingFigure : (error ?? false),
      layout: (code) => this.#layout(draft, code),
      buttons: () => choiceButtons(labels.format, optionsFromLabels(labels.figureFormats), [format], chooseFormat),
    };
  }

  /** Does the engine's work at once or, for a long run, after a notice has been painted. */
  #compute(work: () => unknown): void {
    this.#isTyping = false;
    if (this.shared.onScreen.timeline.end.position < LONG_RUN_STEPS) work();
    else
      this.#pending = setTimeout(() => {
        work();
        this.#pending = undefined;
        this.redraw();
      }, PAINT_MS);
  }

  #layout(draft: FigureDraft, code: unknown): TemplateResult {
    const { words } = this.shared.store;
    const labels = shareLabels(words);
    const note = (isShown: boolean, text: string) => (isShown ? html`<p class="share-about">${text}</p>` : nothing);
    const preview = html`<div class="share-preview" role="group"
      aria-label=${labels.preview}>${this.#preview.container}</div>`;
    return html`<div class="share-figure">
      <div class="share-figure-result">
        ${draft.obstacle ? code : preview}
        ${note(draft.marks.length < 2, labels.playFirst)}
        ${note(this.shared.isComparison, labels.withoutComparison)}
      </div>
      <div class="share-figure-marks">
        <div class="share-figure-range">${this.#endField(draft, 'first')}${this.#endField(draft, 'last')}</div>
        <ol aria-label=${labels.captions}>${draft.marksInRange.map((mark) => this.#markRow(draft, mark))}</ol>
      </div>
      <div class="share-figure-code">
        ${note(draft.steps >= LONG_RUN_STEPS, labels.slowFigure)}
        ${collapsible(labels.firstFigure, html`<p class="share-about">${installHint(words)}${labels.loadScript}</p>`)}
        ${draft.obstacle ? nothing : code}
      </div>
    </div>`;
  }

  #endField(draft: FigureDraft, end: 'first' | 'last'): TemplateResult {
    const label = shareLabels(this.shared.store.words).figureEnds[end];
    const options = draft.marks.map(
      (mark, index) => [`${index}`, `${this.#timeOf(mark)} · ${draft.captionOf(mark).headline}`] as const,
    );
    const choose = (index: string) => {
      // Without a caption the preview opens at its start.
      this.#preview.caption = end === 'first' ? null : (draft.marks[Number(index)]?.id ?? null);
      this.#compute(() => draft.moveEnd(end, Number(index)));
      this.redraw();
    };
    return html`<div class="field"><span aria-hidden="true">${label}</span>
      ${dropDown(label, options, `${draft.range[end]}`, choose)}</div>`;
  }

  #markRow(draft: FigureDraft, mark: Mark): TemplateResult {
    const labels = shareLabels(this.shared.store.words);
    const number = draft.marksInRange.indexOf(mark) + 1;
    const caption = draft.captionOf(mark);
    const isIncluded = draft.isIncluded(mark);
    const edit = (change: Partial<Record<keyof Caption, string | undefined>>) => {
      this.#isTyping = true;
      draft.editCaption(mark, change);
      this.redraw();
    };
    const field = (part: keyof Caption) =>
      html`<textarea class="share-figure-${part}" rows="2" maxlength=${MAX_CAPTION_LENGTH} dir="auto"
        aria-label=${labels.captionFields({ number })[part]} placeholder=${labels.captionHints[part]}
        ?disabled=${!isIncluded} .value=${live(caption[part])} @focus=${() => this.#showCaption(draft.idOf(mark))}
        @input=${(event: Event) => edit({ [part]: inputValue(event) })}></textarea>`;
    const toggle = () => {
      this.#compute(() => draft.include(mark, !isIncluded));
      this.redraw();
    };
    const restore = ({ target }: Event) => {
      // This button is about to be removed.
      (target as HTMLElement).closest('li')?.querySelector('textarea')?.focus();
      edit({ headline: undefined, text: undefined });
    };
    const isEdited = caption.headline !== mark.proposed.headline || caption.text !== mark.proposed.text;
    return html`<li ?data-current=${draft.idOf(mark) === this.#preview.caption}>
      <label class="share-check"><input type="checkbox" .checked=${live(isIncluded)} ?disabled=${draft.isAtEnd(mark)}
        aria-label=${labels.includeCaption({ number, time: this.#timeOf(mark) })} @change=${toggle} />
        <span aria-hidden="true">${this.#timeOf(mark)}</span></label>
      <div class="share-figure-caption">${field('headline')}${field('text')}</div>
      ${isEdited ? button(labels.restoreCaption, restore, 'plain') : nothing}
    </li>`;
  }

  #showCaption(id: string): void {
    this.#preview.goTo(id);
    this.redraw();
  }

  #timeOf({ time }: Mark): string {
    return this.shared.store.words.duration(time);
  }
}
