// The Share dialog, which is loaded on demand. Its own state is the open tab and the options chosen there.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Store } from '../model/store';
import { noStorage } from '../model/tab_storage';
import { TabbedDialog } from '../panel/tabbed_dialog';
import { shareWords as words } from '../text/share';
import { pageAddress } from './address';
import { checkbox } from './checkbox';
import style from './dialog.css?inline';
import { embedCode, folderOf } from './embed';
import { type EmbedChoices, embedForm, rememberedChoices } from './embed_form';
import { intervalFields } from './interval_fields';
import { pastedNamesPanel } from './pasted_names';
import { PictureTab } from './picture_tab';
import { SharedRun } from './shared_run';

const tabs = ['link', 'embed', 'story', 'picture', 'text', 'diagram'] as const;
type Tab = (typeof tabs)[number];

interface ShareOptions {
  tab: Tab;
  embed: EmbedChoices;
  /** Whether the diagram includes routine messages. */
  idle: boolean;
  /** The interval to export, in µs of model time. */
  from: number;
  to: number;
  /** The status message, such as the result of copying. */
  status: string;
}

export class ShareDialog {
  readonly #host: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #onLinkCopied: (link: string) => void;
  readonly #dialog: TabbedDialog<Tab>;
  readonly #picture = new PictureTab((status) => this.#setOptions({ status }));
  readonly #store: Store;
  #shared: SharedRun | null = null;
  /** The run has pasted names, and the user has not decided yet what to do with them. */
  #asksAboutNames = false;
  /** The link's fragment: null while it is being made, and empty if it would be too long. */
  #link: string | null = null;
  #options: ShareOptions = { tab: 'link', embed: rememberedChoices(), idle: false, from: 0, to: 0, status: '' };
  /** The text of the open tab, cached by the options that it was made from. */
  #content = { of: '', text: '' };

  constructor(host: HTMLElement, root: ShadowRoot, store: Store, copied: (link: string) => void) {
    this.#store = store;
    this.#host = host;
    this.#root = root;
    this.#onLinkCopied = copied;
    this.#dialog = new TabbedDialog(root, {
      ...{ name: 'share', tabs, words, style },
      turn: (tab) => this.#setOptions({ tab }),
      closed: () => this.#store.send({ want: 'share', open: false }),
      panel: () => this.#panel(),
    });
  }

  open(): void {
    const { state } = this.#store;
    if (state.shown === null) return;
    const shared = new SharedRun(this.#store, state, state.shown);
    this.#release();
    this.#shared = shared;
    this.#asksAboutNames = this.#store.showsPastedNames;
    this.#link = null;
    this.#content = { of: '', text: '' };
    const isDarkPage = getComputedStyle(this.#host).colorScheme.includes('dark') && isDark(this.#host);
    this.#picture.open(shared, isDarkPage ? 'dark' : 'light');
    this.#setOptions({ from: shared.caption, to: shared.now, status: '' });
    void shared.link.then((link) => {
      if (this.#shared !== shared) return;
      this.#link = link ?? '';
      this.#content.of = '';
      this.#draw();
    });
  }

  /** Hides the dialog. It can be opened again. */
  close(): void {
    this.#release();
    this.#draw();
  }

  /** Removes the dialog from the page for good. */
  end(): void {
    this.#release();
    this.#dialog.end();
  }

  /** Stops any export in progress, and frees the copy of the run. */
  #release(): void {
    this.#picture.close();
    this.#shared?.free();
    this.#shared = null;
  }

  #setOptions(change: Partial<ShareOptions>): void {
    this.#options = { ...this.#options, status: '', ...change };
    this.#draw();
  }

  #draw(): void {
    this.#dialog.draw(this.#shared === null ? null : this.#options.tab);
  }

  // ── one tab ──

  #panel(): TemplateResult {
    const { tab, status } = this.#options;
    if (this.#asksAboutNames) {
      return pastedNamesPanel(this.#store, status, {
        kept: () => {
          this.#asksAboutNames = false;
          this.#draw();
        },
        replaced: () => this.open(),
        failed: (message) => this.#setOptions({ status: message }),
      });
    }
    const text = this.#text();
    const unavailableReason = this.#whyUnavailable(text);
    return html`<div class="share-scroll"><p class="share-about">${words.about[tab]}</p>
      ${this.#optionsForm()}
      ${tab === 'picture' ? this.#picture.preview() : nothing}
      ${
        unavailableReason === null
          ? html`<label class="share-content ${tab}"><span class="unseen">${words.content[tab]}</span>
              <textarea readonly spellcheck="false" rows=${tab === 'link' ? 3 : 6} .value=${text} @focus=${selectAll}></textarea></label>`
          : html`<p>${unavailableReason}</p>`
      }
      ${tab === 'embed' ? this.#embedPreview() : nothing}</div>
      <div class="share-ways">
        <button type="button" class="primary" ?disabled=${unavailableReason !== null || text === ''} @click=${() => this.#copy(text)}>${words.copy[tab]}</button>
        ${tab === 'picture' ? this.#picture.buttons() : nothing}
        <span class="share-said" role="status">${status}</span>
        ${tab === 'link' && this.#link ? html`<span class="quiet share-length">${words.length(text.length)}</span>` : nothing}
      </div>`;
  }

  #whyUnavailable(text: string): string | null {
    const { tab, embed } = this.#options;
    const needsLink = tab === 'link' || (tab === 'embed' && embed.format !== 'markdown');
    if (needsLink && this.#link === '') return words.tooLong;
    if (tab === 'picture') return this.#picture.refusal;
    return (tab === 'text' || tab === 'diagram') && text === '' ? words.nothing : null;
  }

  #text(): string {
    const { tab, embed, idle, from, to } = this.#options;
    if (tab === 'picture') return this.#picture.svg;
    const of = JSON.stringify([tab, embed, idle, from, to, this.#link]);
    if (this.#content.of !== of) this.#content = { of, text: this.#makeText(tab) };
    return this.#content.text;
  }

  #makeText(tab: Exclude<Tab, 'picture'>): string {
    const { embed, idle, from, to } = this.#options;
    const shared = this.#shared;
    if (shared === null) return '';
    const page = pageAddress(this.#host);
    const comparison = this.#store.comparison;
    switch (tab) {
      case 'link':
        return this.#link ? page + this.#link : '';
      case 'embed':
        if (this.#link === null) return '';
        return embedCode(embed.format, {
          ...embed,
          folder: folderOf(embed.folder),
          link: this.#link,
          story: shared.story,
          // A comparison can last longer than its story, and opens at its own end by default.
          at: !comparison ? shared.at : comparison.time < comparison.end ? `${comparison.time}us` : null,
          whatIf: comparison && this.#store.state.whatIf?.change,
          picture: shared.embedPicture,
          words: shared.words,
        });
      case 'story':
        return shared.story;
      case 'text':
        return shared.text(from, to);
      case 'diagram':
        return shared.diagram(from, to, idle);
    }
  }

  #embedPreview(): TemplateResult | typeof nothing {
    const { embed } = this.#options;
    if (!this.#link) return nothing;
    return html`<div class="share-preview embed" role="group" aria-label=${words.preview}>
      <highwater-playground link=${this.#link} controls=${embed.bare ? 'minimal' : nothing}></highwater-playground>
    </div>`;
  }

  #optionsForm(): TemplateResult | typeof nothing {
    const { tab, embed, idle } = this.#options;
    switch (tab) {
      case 'link':
        return pageAddress(this.#host).startsWith('file:') ? html`<p class="share-about">${words.onDisk}</p>` : nothing;
      case 'embed':
        return embedForm(embed, this.#store.storage !== noStorage, (choices) => this.#setOptions({ embed: choices }));
      case 'picture':
        return this.#picture.choices();
      case 'text':
        return html`<div class="share-choices">${this.#interval()}</div>`;
      case 'diagram':
        return html`<div class="share-choices">${this.#interval()}${checkbox(words.idle, idle, () => this.#setOptions({ idle: !idle }))}</div>`;
      default:
        return nothing;
    }
  }

  #interval(): TemplateResult | typeof nothing {
    return this.#shared === null
      ? nothing
      : intervalFields(this.#options, this.#shared, (times) => this.#setOptions(times));
  }

  // ── copying ──

  async #copy(text: string): Promise<void> {
    const { tab } = this.#options;
    let status: string = words.copied;
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      const area = this.#root.querySelector<HTMLTextAreaElement>('.share textarea');
      area?.focus();
      area?.select();
      status = words.notCopied;
    }
    if (tab === 'link' && this.#link) this.#onLinkCopied(this.#link);
    this.#setOptions({ status });
  }
}

function selectAll(event: Event): void {
  (event.target as HTMLTextAreaElement).select();
}

/** With `color-scheme: light dark`, only the background colour shows which theme is in effect. */
function isDark(host: HTMLElement): boolean {
  const [, red = '255'] = getComputedStyle(host).backgroundColor.match(/(\d+)/) ?? [];
  return Number(red) < 128;
}
