// The dialog that shares. It comes on demand and keeps what only it needs: which tab is open, and what was chosen there.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { showsPastedNames } from '../model/imported';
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
import { Subject } from './subject';

const tabs = ['link', 'embed', 'story', 'picture', 'text', 'diagram'] as const;
type Tab = (typeof tabs)[number];

interface Chosen {
  tab: Tab;
  embed: EmbedChoices;
  idle: boolean;
  /** µs of the run. */
  from: number;
  to: number;
  /** What came of copying. */
  said: string;
}

export class ShareDialog {
  readonly #host: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #copied: (link: string) => void;
  readonly #dialog: TabbedDialog<Tab>;
  readonly #picture = new PictureTab((said) => this.#choose({ said }));
  #store: Store | null = null;
  #subject: Subject | null = null;
  /** The run has pasted names, and the person has not said yet what to do with them. */
  #asksAboutNames = false;
  #link: string | null = null;
  #chosen: Chosen = { tab: 'link', embed: rememberedChoices(), idle: false, from: 0, to: 0, said: '' };
  /** The markup and what it was made of: an interval is told once. */
  #content = { of: '', text: '' };

  constructor(host: HTMLElement, root: ShadowRoot, copied: (link: string) => void) {
    this.#host = host;
    this.#root = root;
    this.#copied = copied;
    this.#dialog = new TabbedDialog(root, {
      ...{ name: 'share', tabs, words, style },
      turn: (tab) => this.#choose({ tab }),
      closed: () => this.#store?.send({ want: 'share', open: false }),
      panel: () => this.#panel(),
    });
  }

  open(store: Store): void {
    const subject = Subject.of(store);
    if (subject === null) return;
    this.#release();
    this.#store = store;
    this.#subject = subject;
    this.#asksAboutNames = showsPastedNames(store);
    this.#link = null;
    this.#content = { of: '', text: '' };
    const isDarkPage = getComputedStyle(this.#host).colorScheme.includes('dark') && isDark(this.#host);
    this.#picture.open(subject, isDarkPage ? 'dark' : 'light');
    this.#choose({ from: subject.caption, to: subject.now, said: '' });
    void subject.link.then((link) => {
      if (this.#subject !== subject) return;
      this.#link = link ?? '';
      this.#content.of = '';
      this.#draw();
    });
  }

  close(): void {
    this.#release();
    this.#draw();
  }

  end(): void {
    this.#release();
    this.#dialog.end();
  }

  #release(): void {
    this.#picture.close();
    this.#subject?.free();
    this.#subject = null;
  }

  #choose(change: Partial<Chosen>): void {
    this.#chosen = { ...this.#chosen, said: '', ...change };
    this.#draw();
  }

  #draw(): void {
    this.#dialog.draw(this.#subject === null ? null : this.#chosen.tab);
  }

  // ── one tab ──

  #panel(): TemplateResult {
    const { tab, said } = this.#chosen;
    const store = this.#store;
    if (this.#asksAboutNames && store !== null) {
      return pastedNamesPanel(store, said, {
        kept: () => {
          this.#asksAboutNames = false;
          this.#draw();
        },
        replaced: () => this.open(store),
        failed: (message) => this.#choose({ said: message }),
      });
    }
    const text = this.#text();
    const missing = this.#missing(text);
    return html`<div class="share-scroll"><p class="share-about">${words.about[tab]}</p>
      ${this.#choices()}
      ${tab === 'picture' ? this.#picture.preview() : nothing}
      ${
        missing === null
          ? html`<label class="share-content ${tab}"><span class="unseen">${words.content[tab]}</span>
              <textarea readonly spellcheck="false" rows=${tab === 'link' ? 3 : 6} .value=${text} @focus=${selectAll}></textarea></label>`
          : html`<p>${missing}</p>`
      }
      ${tab === 'embed' ? this.#embedPreview() : nothing}</div>
      <div class="share-ways">
        <button type="button" class="primary" ?disabled=${missing !== null || text === ''} @click=${() => this.#copy(text)}>${words.copy[tab]}</button>
        ${tab === 'picture' ? this.#picture.buttons() : nothing}
        <span class="share-said" role="status">${said}</span>
        ${tab === 'link' && this.#link ? html`<span class="quiet share-length">${words.length(text.length)}</span>` : nothing}
      </div>`;
  }

  #missing(text: string): string | null {
    const { tab, embed } = this.#chosen;
    const needsLink = tab === 'link' || (tab === 'embed' && embed.format !== 'markdown');
    if (needsLink && this.#link === '') return words.tooLong;
    if (tab === 'picture') return this.#picture.refusal;
    return (tab === 'text' || tab === 'diagram') && text === '' ? words.nothing : null;
  }

  #text(): string {
    const { tab, embed, idle, from, to } = this.#chosen;
    if (tab === 'picture') return this.#picture.svg;
    const of = JSON.stringify([tab, embed, idle, from, to, this.#link]);
    if (this.#content.of !== of) this.#content = { of, text: this.#made(tab) };
    return this.#content.text;
  }

  #made(tab: Exclude<Tab, 'picture'>): string {
    const { embed, idle, from, to } = this.#chosen;
    const subject = this.#subject;
    if (subject === null) return '';
    const page = pageAddress(this.#host);
    const comparison = this.#store?.comparison;
    switch (tab) {
      case 'link':
        return this.#link ? page + this.#link : '';
      case 'embed':
        if (this.#link === null) return '';
        return embedCode(embed.format, {
          ...embed,
          folder: folderOf(embed.folder),
          link: this.#link,
          story: subject.story,
          // A comparison can last longer than its story, and opens at its own end by default.
          at: !comparison ? subject.at : comparison.time < comparison.end ? `${comparison.time}us` : null,
          whatIf: comparison && this.#store?.state.whatIf?.change,
          picture: subject.embedPicture,
          words: subject.words,
        });
      case 'story':
        return subject.story;
      case 'text':
        return subject.text(from, to);
      case 'diagram':
        return subject.diagram(from, to, idle);
    }
  }

  #embedPreview(): TemplateResult | typeof nothing {
    const { embed } = this.#chosen;
    if (!this.#link) return nothing;
    return html`<div class="share-preview embed" role="group" aria-label=${words.preview}>
      <highwater-playground link=${this.#link} controls=${embed.bare ? 'minimal' : nothing}></highwater-playground>
    </div>`;
  }

  #choices(): TemplateResult | typeof nothing {
    const { tab, embed, idle } = this.#chosen;
    switch (tab) {
      case 'link':
        return pageAddress(this.#host).startsWith('file:') ? html`<p class="share-about">${words.onDisk}</p>` : nothing;
      case 'embed':
        return embedForm(embed, this.#store?.storage !== noStorage, (choices) => this.#choose({ embed: choices }));
      case 'picture':
        return this.#picture.choices();
      case 'text':
        return html`<div class="share-choices">${this.#interval()}</div>`;
      case 'diagram':
        return html`<div class="share-choices">${this.#interval()}${checkbox(words.idle, idle, () => this.#choose({ idle: !idle }))}</div>`;
      default:
        return nothing;
    }
  }

  #interval(): TemplateResult | typeof nothing {
    return this.#subject === null
      ? nothing
      : intervalFields(this.#chosen, this.#subject, (times) => this.#choose(times));
  }

  // ── what is done with it ──

  async #copy(text: string): Promise<void> {
    const { tab } = this.#chosen;
    let said: string = words.copied;
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      const area = this.#root.querySelector<HTMLTextAreaElement>('.share textarea');
      area?.focus();
      area?.select();
      said = words.notCopied;
    }
    if (tab === 'link' && this.#link) this.#copied(this.#link);
    this.#choose({ said });
  }
}

function selectAll(event: Event): void {
  (event.target as HTMLTextAreaElement).select();
}

/** Which of the two the page shows: the paper says it. */
function isDark(host: HTMLElement): boolean {
  const [, red = '255'] = getComputedStyle(host).backgroundColor.match(/(\d+)/) ?? [];
  return Number(red) < 128;
}
