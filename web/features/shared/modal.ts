// Base classes for modal dialogs. They are not part of the page's main template: the code that creates one draws and
// closes it.

import { keyed } from 'lit/directives/keyed.js';
import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import { closeButton, ignoreSecondClick, onDismissal, optionsFromLabels, tabList } from '../../src/panel/widgets';
import { adoptStyle } from '../../src/render/nodes';
import type { Words } from '../../src/text/words';
import frameStyle from './modal.css?inline';

interface ModalOptions {
  /** The dialog's CSS class. Its heading must have the id `NAME-title`. */
  name: string;
  /** The dialog's own style sheet, which overrides the shared `modal.css`. */
  style: string;
  /** Called when the user dismisses the dialog. */
  onClose(): void;
}

export class Modal {
  protected readonly element = document.createElement('dialog');
  /** True from `show` until `close` is called or the user dismisses the dialog. */
  isShown = false;

  /**
   * `frame` is the CSS class of the dialog's layout. A `large-dialog` fills most of the window, and a click outside
   * dismisses it.
   */
  constructor(root: ShadowRoot, frame: 'large-dialog' | 'tabbed', { name, style, onClose }: ModalOptions) {
    const dialog = root.appendChild(this.element);
    dialog.className = `${frame} ${name}`;
    dialog.setAttribute('aria-labelledby', `${name}-title`);
    if (frame === 'large-dialog') dialog.setAttribute('closedby', 'any');
    const report = () => {
      // Report only the user's dismissal. `close` also follows our `close()`.
      if (!this.isShown) return;
      this.isShown = false;
      onClose();
    };
    for (const type of ['cancel', 'close']) dialog.addEventListener(type, onDismissal(report));
    dialog.addEventListener('click', ignoreSecondClick);
    // In WebKit, a search field takes Escape even when it has nothing to clear.
    dialog.addEventListener('keydown', (event) => {
      const { key, target, isComposing } = event;
      const isEmptySearch = target instanceof HTMLInputElement && target.type === 'search' && target.value === '';
      if (key !== 'Escape' || isComposing || !isEmptySearch) return;
      event.preventDefault();
      dialog.close();
      report();
    });
    for (const css of [frameStyle, style]) adoptStyle(root, css);
  }

  protected show(content: TemplateResult): void {
    render(content, this.element);
    if (!this.isShown) this.element.showModal();
    this.isShown = true;
  }

  close(): void {
    this.isShown = false;
    this.element.close();
    render(nothing, this.element);
  }

  /** Removes the dialog from the page for good. */
  end(): void {
    this.close();
    this.element.remove();
  }
}

interface TabbedOptions<Tab extends string> extends ModalOptions {
  /** The tabs appear in the order of their labels. */
  labels: { title: string; tabs: Readonly<Record<Tab, string>> };
  onTabChange(tab: Tab): void;
  panel(tab: Tab): TemplateResult;
}

export class TabbedDialog<Tab extends string> extends Modal {
  readonly #words: Words;
  readonly #options: TabbedOptions<Tab>;

  constructor(words: Words, root: ShadowRoot, options: TabbedOptions<Tab>) {
    super(root, 'tabbed', options);
    this.#words = words;
    this.#options = options;
  }

  /**
   * Shows the dialog with this tab; null closes it. A new tab gets a new element, and so starts scrolled to its top.
   */
  draw(tab: Tab | null): void {
    const { name, labels, panel, onTabChange, onClose } = this.#options;
    if (tab === null) this.close();
    else
      this.show(html`<div class="tabbed-head">
        <h2 id="${name}-title">${labels.title}</h2>${closeButton(this.#words, () => onClose())}
      </div>
        ${tabList(labels.title, optionsFromLabels(labels.tabs), tab, onTabChange)}
        ${keyed(
          tab,
          html`<div class="${name}-panel ${tab}" role="tabpanel" aria-label=${labels.tabs[tab]}>${panel(tab)}</div>`,
        )}`);
  }
}
