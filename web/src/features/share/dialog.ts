// The Share dialog, which is loaded on demand. Its tab says what is shared, the moment on screen or a figure, and both
// have the same outputs. If the run has names from a pasted cluster, the dialog first offers to replace them.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { packageUrl } from '../../engine/package_url';
import { pageAddress } from '../../link/address';
import { makeLink } from '../../link/make';
import { lastUserAct } from '../../model/run/branch';
import { noStorage, tabStorage } from '../../model/saved/tab_storage';
import type { Store } from '../../model/store/store';
import { button, choiceButtons, copyText, optionsFromLabels } from '../../panel/controls';
import { TabbedDialog } from '../../panel/modal';
import { pageLabels } from '../../text/labels/page';
import { shareLabels } from '../../text/labels/share';
import { isOnSite, sitePage } from '../../text/site_pages';
import style from './dialog.css?inline';
import { captionFields } from './figure/captions';
import { FigureEditor } from './figure/editor';
import { FigureEdits } from './figure/edits';
import figureStyle from './figure/figure.css?inline';
import { embedOutput, linkOutput } from './live_outputs';
import { type Choices, initialChoices, note, type Output, rememberChoices } from './output';
import type { ShownComparison } from './picture/comparison_camera';
import { PictureFiles } from './picture_files';
import { gifOutput, pictureOutput } from './picture_outputs';
import { SharedRun } from './shared_run';
import { textOutput } from './text_exports';

type Labels = ReturnType<typeof shareLabels>;
type Tab = keyof Labels['tabs'];
type Format = keyof Labels['uses'];

/** From this many steps on, playing a figure's story takes long enough to be noticed. */
const SLOW_FIGURE_STEPS = 20_000;

export class ShareDialog {
  readonly #labels: Labels;
  readonly #dialog: TabbedDialog<Tab>;
  readonly #files: PictureFiles;
  readonly #figureEdits: FigureEdits;
  readonly #choices = initialChoices();
  readonly #formats: Record<Tab, Format> = { moment: 'link', figure: 'link', more: 'story' };
  #tab: Tab = 'moment';
  /** The user has agreed to share the pasted names, or the run has none. */
  #areNamesApproved = false;
  /** Null while the dialog is closed. */
  #shared: SharedRun | null = null;
  #editor: FigureEditor | null = null;
  /** It is made anew when a choice changes. Null while the dialog asks about pasted names. */
  #output: Output | null = null;
  #status = '';

  constructor(
    private readonly element: HTMLElement,
    private readonly root: ShadowRoot,
    private readonly store: Store,
    private readonly onLinkCopied: (link: string) => void,
    private readonly comparisonOnScreen: () => ShownComparison | null,
  ) {
    this.#labels = shareLabels(store.words);
    this.#files = new PictureFiles(store.words, (status) => this.#draw(status));
    this.#figureEdits = new FigureEdits(store.isFullPage ? tabStorage : noStorage);
    this.#dialog = new TabbedDialog(store.words, root, {
      ...{ name: 'share', labels: this.#labels, style: style + figureStyle },
      onTabChange: (tab) => {
        this.#tab = tab;
        this.#choose();
      },
      onClose: () => store.send({ kind: 'share', open: false }),
      panel: () => (this.#output ? this.#panel(this.#output) : this.#pastedNamesPanel()),
    });
  }

  open(): void {
    const { shownRun } = this.store.state;
    if (shownRun === null) return;
    this.#release();
    const shared = new SharedRun(this.store, shownRun, this.comparisonOnScreen());
    this.#shared = shared;
    this.#files.title = shared.title;
    this.#areNamesApproved = !this.store.showsPastedNames;
    void makeLink(this.store).then((link) => {
      shared.link = link;
      if (this.#shared === shared) this.#choose();
    });
    this.#choose({ isDark: isDark(this.element), from: shared.times.captionStart, to: shared.times.now });
  }

  /** Hides the dialog, stops any export in progress, and frees the copy of the run. It can be opened again. */
  close(): void {
    this.#release();
    this.#files.finish();
  }

  /** Removes the dialog from the page for good. */
  end(): void {
    this.close();
    this.#dialog.end();
  }

  #release(): void {
    this.#shared?.free();
    this.#shared = this.#output = null;
    this.#editor?.cancel();
    this.#editor = null;
  }

  /** Applies a change of the choices, if any, and shows the output for them. */
  readonly #choose = (change: Partial<Choices> = {}): void => {
    const shared = this.#shared;
    if (shared === null) return;
    Object.assign(this.#choices, change);
    if (this.store.isFullPage) rememberChoices(change);
    // `read` gives nothing if the engine panics.
    if (this.#areNamesApproved)
      this.#output = this.store.read(() => this.#makeOutput(shared)) ?? { error: this.#labels.failed };
    this.#draw();
  };

  #draw(status = ''): void {
    this.#status = status;
    this.#dialog.draw(this.#shared && this.#tab);
  }

  #makeOutput(shared: SharedRun): Output {
    const form = { words: this.store.words, choices: this.#choices, choose: this.#choose };
    const format = this.#formats[this.#tab];
    if (format === 'story') return { text: this.store.storyText ?? '' };
    if (format === 'text' || format === 'diagram') return textOutput(form, shared, format);
    if (this.#tab === 'figure') this.#editor ??= new FigureEditor(shared, this.#figureEdits, this.#choose);
    const subject = this.#shownEditor?.result ?? shared;
    if (typeof subject === 'string') return { error: this.#editor?.isBusy ? this.#labels.makingFigure : subject };
    if (format === 'link') return linkOutput(form, subject, pageAddress(form.words, this.element));
    if (format === 'picture') return pictureOutput(form, subject, this.#files);
    return format === 'gif' ? gifOutput(form, subject, this.#files) : embedOutput(form, subject, format);
  }

  get #shownEditor(): FigureEditor | null {
    return this.#tab === 'figure' ? this.#editor : null;
  }

  #panel(output: Output): TemplateResult {
    const labels = this.#labels;
    const { text, error, form, preview } = output;
    const editor = this.#shownEditor;
    const format = this.#formats[this.#tab];
    const formats: [Format, string][] =
      this.#tab === 'more' ? optionsFromLabels(labels.otherFormats) : optionsFromLabels(labels.formats);
    const chooseFormat = (format: Format) => {
      this.#formats[this.#tab] = format;
      this.#choose();
    };
    const textArea = html`<textarea class="share-text ${format}" readonly spellcheck="false" .value=${text}
      aria-label=${labels.textToCopy}
      @focus=${({ target }: Event) => (target as HTMLTextAreaElement).select()}></textarea>`;
    const result = [
      preview ? html`<div class="share-preview" role="group" aria-label=${labels.preview}>${preview}</div>` : nothing,
      text === undefined ? nothing : textArea,
    ];
    return html`<div class="share-scroll">
        <div>${this.#notes().map(note)}${editor && captionFields(this.store.words, editor)}</div>
        <div class="share-output">
          ${choiceButtons(labels.format, formats, [format], chooseFormat)}${note(output.use || labels.uses[format])}
          <div class="share-choices">${form}</div>
          ${error ? html`<p role="status">${error}</p>` : result}
        </div>
      </div>
      <div class="share-ways" tabindex="-1">${this.#actions(format, output)}${this.#progress()}
        <span class="share-status" role="status">${this.#status}</span>
      </div>`;
  }

  /** What there is to say about the tab's subject. */
  #notes(): unknown[] {
    const labels = this.#labels;
    const isComparison = this.comparisonOnScreen() !== null;
    if (this.#shownEditor) {
      const { draft, result } = this.#shownEditor;
      const isSlow = typeof result !== 'string' && result.figure.steps >= SLOW_FIGURE_STEPS;
      const about = draft.marks.length === 1 ? labels.playFirst : labels.aboutFigure;
      return [about, isComparison && labels.withoutComparison, isSlow && labels.slowFigure];
    }
    if (this.#tab === 'more') return [];
    const { words, story, shownRun } = this.store.state;
    const isUnchanged = story?.name && shownRun && !lastUserAct(shownRun.timeline) && !isComparison;
    const page = isUnchanged && isOnSite(this.element) && packageUrl(sitePage(words, `stories/${story.name}/`));
    return [labels.aboutMoment, page && html`${labels.storyPage} <a class="share-page" href=${page}>${page}</a>`];
  }

  #actions(format: Format, { text, error, downloads = {} }: Output) {
    const labels = this.#labels;
    const actions = Object.entries(downloads).map(([format, run]) => ({ label: labels.download({ format }), run }));
    if (format !== 'gif') actions.push({ label: labels.copyButtons[format], run: () => this.#copy(text ?? '') });
    const isReady = !error && text !== '' && !this.#files.job && !this.#shownEditor?.isBusy;
    return actions.map(
      ({ label, run }, index) => html`<button type="button" class=${index === 0 ? 'primary' : 'quiet-button'}
        aria-disabled=${!isReady} @click=${() => isReady && run()}>${label}</button>`,
    );
  }

  /** The work on a file or a figure with its *Stop* button, or else the button that starts it again. */
  #progress() {
    const { encoding, makingFigure, stop, stopped } = shareLabels(this.store.words);
    const { job } = this.#files;
    const editor = this.#shownEditor;
    const vanishingButton = (label: string, action: () => void) =>
      button(label, () => {
        this.root.querySelector<HTMLElement>('.share-ways')?.focus();
        action();
      });
    const retry = pageLabels(this.store.words).recoveries['try-again'];
    if (!job && !editor?.isBusy) return editor?.canRetry ? vanishingButton(retry, () => editor.update()) : nothing;
    return html`<div class="share-choices share-progress">
      <progress value=${job?.share ?? nothing} aria-label=${job ? encoding : makingFigure}></progress>
      ${vanishingButton(stop, () => (job ? this.#files.finish(stopped) : editor?.cancel(stopped)))}</div>`;
  }

  async #copy(text: string): Promise<void> {
    const link = this.#tab === 'moment' && this.#formats.moment === 'link' && this.#shared?.link;
    const isCopied = await copyText(text);
    if (!isCopied) this.root.querySelector<HTMLElement>('.share-text')?.focus();
    if (link) this.onLinkCopied(link);
    this.#draw(isCopied ? this.#labels.copied : this.#labels.notCopied);
  }

  #pastedNamesPanel(): TemplateResult {
    const { warning, offer, replace, keep } = shareLabels(this.store.words);
    const approve = () => {
      this.#areNamesApproved = true;
      this.#choose();
    };
    return html`<div class="share-scroll"><div><p>${warning}</p>${note(offer)}</div></div>
      <div class="share-ways">${button(replace, () => this.#replacePastedNames(), 'primary')}${button(keep, approve)}
        <span class="share-status" role="status">${this.#status}</span>
      </div>`;
  }

  /**
   * Runs the story again with neutral names, and shares that run. The old run is kept as a branch that the user can
   * return to.
   */
  async #replacePastedNames(): Promise<void> {
    const { store } = this;
    const [text, userActsText = ''] =
      store.read((run) => run.engine.withReplacedNames(run.story, run.session.userActsText())) ?? [];
    if (text === undefined) return;
    const storyInfo = { name: null, title: this.#labels.pastedNamesTitle, summary: '' };
    const error = await store.rerun({ text, userActsText }, storyInfo, 'here');
    if (error === null) this.open();
    else this.#draw(error.message);
  }
}

/**
 * With `color-scheme: light dark`, only the background shows which theme is in effect. It is dark if its red channel is
 * below half.
 */
function isDark(element: HTMLElement): boolean {
  const { colorScheme, backgroundColor } = getComputedStyle(element);
  const [red = '255'] = backgroundColor.match(/\d+/) ?? [];
  return colorScheme.includes('dark') && Number(red) < 128;
}
