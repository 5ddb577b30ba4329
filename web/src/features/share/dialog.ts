// The Share dialog, which is loaded on demand. It offers the run in several formats, each as a text to copy. If the run
// has names from a cluster that the user has pasted, the dialog first offers to replace them.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { packageUrl } from '../../engine/package_url';
import { pageAddress } from '../../link/address';
import { makeLink } from '../../link/make';
import { lastUserAct } from '../../model/run/branch';
import { noStorage, tabStorage } from '../../model/saved/tab_storage';
import type { Store } from '../../model/store/store';
import { button, choiceButtons, copyText, optionsFromLabels } from '../../panel/controls';
import { TabbedDialog } from '../../panel/modal';
import { shareLabels } from '../../text/labels/share';
import { isOnSite, sitePage } from '../../text/site_pages';
import type { Words } from '../../text/words';
import style from './dialog.css?inline';
import { embedTab, rememberedChoices } from './embed_tab';
import type { FigureFormat } from './figure/code';
import { FigureEdits } from './figure/edits';
import figureStyle from './figure/figure.css?inline';
import { FigureTab } from './figure/tab';
import type { ShownComparison } from './picture/comparison_camera';
import { PictureFiles } from './picture_files';
import { type PictureChoices, pictureTab } from './picture_tab';
import { SharedRun } from './shared_run';
import { checkbox, rangeFields, type TabContent } from './tab_parts';
import { formatEventLog, formatMermaid } from './text_exports';

type Tab = keyof ReturnType<typeof shareLabels>['tabs'];
/** The first four have a tab each, and the others share the tab *More*. */
type Format = keyof ReturnType<typeof shareLabels>['copyButtons'];

const tabOf = (words: Words, format: Format): Tab => (format in shareLabels(words).tabs ? (format as Tab) : 'more');

export class ShareDialog {
  readonly #dialog: TabbedDialog<Tab>;
  readonly #files: PictureFiles;
  readonly #figureEdits: FigureEdits;
  private choices = {
    format: 'link' as Format,
    figureFormat: 'markdown' as FigureFormat,
    embed: rememberedChoices(),
    picture: { isInterval: false, theme: 'light', speed: 1, from: 0, to: 0 } as PictureChoices,
    /** The times (µs) that the text and the diagram cover. */
    range: { from: 0, to: 0 },
    withRoutineMessages: false,
    /** The user has agreed to share the pasted names, or the run has none. */
    areNamesApproved: false,
  };
  /** Both are null while the dialog is closed. */
  #shared: SharedRun | null = null;
  #figure: FigureTab | null = null;
  /**
   * The open tab's content, which is made anew when a choice changes. Null while the dialog asks about pasted names.
   */
  #content: TabContent | null = null;
  #status = '';

  constructor(
    private readonly element: HTMLElement,
    private readonly root: ShadowRoot,
    private readonly store: Store,
    private readonly onLinkCopied: (link: string) => void,
    private readonly comparisonOnScreen: () => ShownComparison | null,
  ) {
    this.#files = new PictureFiles(store.words, (status) => this.#draw(status));
    this.#figureEdits = new FigureEdits(store.isFullPage ? tabStorage : noStorage);
    this.#dialog = new TabbedDialog(store.words, root, {
      ...{ name: 'share', labels: shareLabels(store.words), style: style + figureStyle },
      onTabChange: (tab) => this.#choose({ format: tab === 'more' ? 'story' : tab }),
      onClose: () => store.send({ kind: 'share', open: false }),
      panel: () => (this.#content ? this.#tabPanel(this.choices.format, this.#content) : this.#pastedNamesPanel()),
    });
  }

  open(): void {
    const { shownRun: runOnScreen } = this.store.state;
    if (runOnScreen === null) return;
    this.#release();
    const shared = new SharedRun(this.store, runOnScreen, this.comparisonOnScreen());
    this.#shared = shared;
    this.#figure = new FigureTab(shared, this.#figureEdits, () => this.#choose());
    void makeLink(this.store).then((link) => {
      shared.link = link;
      if (this.#shared === shared) this.#choose();
    });
    const { captionStart, now, end } = shared.pictureTimes;
    const theme = isDark(this.element) ? 'dark' : 'light';
    this.#choose({
      picture: { ...this.choices.picture, theme, from: captionStart, to: captionStart < now ? now : end },
      range: { from: shared.textTimes.captionStart, to: shared.textTimes.now },
      areNamesApproved: !this.store.showsPastedNames,
    });
  }

  /** Hides the dialog, stops any export in progress, and frees the copy of the run. It can be opened again. */
  close(): void {
    this.#release();
    this.#files.finish();
    this.#choose();
  }

  /** Removes the dialog from the page for good. */
  end(): void {
    this.close();
    this.#dialog.end();
  }

  #release(): void {
    this.#shared?.free();
    this.#figure?.stop();
    this.#shared = this.#figure = null;
  }

  /** Applies a change of the choices, if any, and shows the content for them. */
  #choose(change: Partial<ShareDialog['choices']> = {}): void {
    this.choices = { ...this.choices, ...change };
    this.#content = this.#shared && this.choices.areNamesApproved ? this.#makeContent(this.#shared) : null;
    this.#draw();
  }

  #draw(status = ''): void {
    this.#status = status;
    this.#dialog.draw(this.#shared === null ? null : tabOf(this.store.words, this.choices.format));
  }

  #makeContent(shared: SharedRun): TabContent {
    const { words } = shared.store;
    const { format, figureFormat, embed, picture } = this.choices;
    const choosePicture = (change: Partial<PictureChoices>) => this.#choose({ picture: { ...picture, ...change } });
    if (format === 'link') return linkTab(words, pageAddress(words, this.element), shared.link, this.#storyPage());
    if (format === 'figure' && this.#figure)
      return this.#figure.content(figureFormat, (figureFormat) => this.#choose({ figureFormat }));
    if (format === 'embed') return embedTab(shared, embed, (embed) => this.#choose({ embed }));
    if (format === 'story') return { text: this.store.storyText ?? '' };
    if (format === 'picture') return pictureTab(shared, picture, choosePicture, this.#files);
    return this.#textOrDiagramTab(shared);
  }

  /** The address of the site's page about the story on screen, unless the user has changed its run. */
  #storyPage(): string | null {
    const { story, shownRun } = this.store.state;
    const isUnchanged =
      story?.name && shownRun && !lastUserAct(shownRun.timeline) && this.comparisonOnScreen() === null;
    return isUnchanged && isOnSite(this.element)
      ? packageUrl(sitePage(this.store.words, `stories/${story.name}/`))
      : null;
  }

  #textOrDiagramTab(shared: SharedRun): TabContent {
    const { words } = shared.store;
    const labels = shareLabels(words);
    const { format, range, withRoutineMessages } = this.choices;
    const text = shared.exportRange(range.from, range.to, (session, first, last) =>
      format === 'text'
        ? formatEventLog(words, shared.title, session.exportText(first, last))
        : formatMermaid(words, shared.title, session.exportDiagram(first, last, withRoutineMessages)),
    );
    const toggleRoutine = () => this.#choose({ withRoutineMessages: !withRoutineMessages });
    const form = html`<div
      class="share-choices">${rangeFields(words, range, shared.textTimes, (range) => this.#choose({ range }))}
      ${format === 'diagram' ? checkbox(labels.includeRoutineTraffic, withRoutineMessages, toggleRoutine) : nothing}
    </div>`;
    return { text, error: text === '' && labels.emptyInterval, above: form };
  }

  #tabPanel(format: Format, { text, error, above, below, layout, buttons }: TabContent): TemplateResult {
    const { words } = this.store;
    const labels = shareLabels(words);
    const selectAll = ({ target }: Event) => (target as HTMLTextAreaElement).select();
    const textArea = html`<label class="share-content ${format}">
      <span class="unseen">${labels.contentLabels[format]}</span>
      <textarea readonly spellcheck="false" rows=${format === 'link' ? 3 : 6} .value=${text}
        @focus=${selectAll}></textarea></label>`;
    const content = error ? html`<p>${error}</p>` : textArea;
    const choose = (format: Format) => this.#choose({ format });
    const otherFormats = choiceButtons(labels.tabs.more, optionsFromLabels(labels.otherFormats), [format], choose);
    return html`<div class="share-scroll">${tabOf(words, format) === 'more' ? otherFormats : nothing}
        <p class="share-about">${labels.introductions[format]}</p>
        ${layout?.(content) ?? [above, content, below]}
      </div>
      <div class="share-ways">
        <button type="button" class="primary" ?disabled=${Boolean(error) || text === ''}
          @click=${() => this.#copy(text)}>${labels.copyButtons[format]}</button>
        ${buttons?.()}
        <span class="share-status" role="status">${this.#status}</span>
        ${
          format === 'link' && text !== ''
            ? html`<span class="quiet share-length">${labels.characterCount({ letters: text.length })}</span>`
            : nothing
        }
      </div>`;
  }

  async #copy(text: string): Promise<void> {
    const labels = shareLabels(this.store.words);
    const link = this.choices.format === 'link' ? this.#shared?.link : null;
    const isCopied = await copyText(text);
    const textArea = isCopied ? null : this.root.querySelector<HTMLTextAreaElement>('.share-content textarea');
    textArea?.focus();
    textArea?.select();
    if (link) this.onLinkCopied(link);
    this.#draw(isCopied ? labels.copied : labels.notCopied);
  }

  #pastedNamesPanel(): TemplateResult {
    const { warning, offer, replace, keep } = shareLabels(this.store.words);
    return html`<div class="share-scroll"><p>${warning}</p><p class="share-about">${offer}</p></div>
      <div class="share-ways">
        <button type="button" class="primary" @click=${() => this.#replacePastedNames()}>${replace}</button>
        ${button(keep, () => this.#choose({ areNamesApproved: true }))}
        <span class="share-status" role="status">${this.#status}</span>
      </div>`;
  }

  /**
   * Runs the story again with neutral names, and shares that run. The old run is kept as a branch that the user can
   * return to.
   */
  async #replacePastedNames(): Promise<void> {
    const { words } = this.store;
    const { store } = this;
    const [text, userActsText = ''] =
      store.read((run) => run.engine.withReplacedNames(run.story, run.session.userActsText())) ?? [];
    if (text === undefined) return;
    const storyInfo = { name: null, title: shareLabels(words).pastedNamesTitle, summary: '' };
    const error = await store.rerun({ text, userActsText }, storyInfo, 'here');
    if (error === null) this.open();
    else this.#draw(error.message);
  }
}

/** `fragment` is empty while the link is being made, and null if the link would be too long. */
function linkTab(words: Words, page: string, fragment: string | null, storyPage: string | null): TabContent {
  const labels = shareLabels(words);
  const note = page.startsWith('file:') ? html`<p class="share-about">${labels.localFileNote}</p>` : nothing;
  const below =
    storyPage &&
    html`<p class="share-about share-page">${labels.storyPage}
    <a href=${storyPage}>${storyPage}</a></p>`;
  return { text: fragment ? page + fragment : '', error: fragment === null && labels.tooLong, above: note, below };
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
