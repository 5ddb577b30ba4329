// A modal dialog with tabs. Its owner supplies the content and handles tab changes and closing.

import { keyed } from 'lit/directives/keyed.js';
import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import { sharedStyleSheet } from '../render/sheet';
import { closeButton, setModal, tabList } from './controls';
import style from './tabbed_dialog.css?inline';

export interface TabbedDialogOwner<Tab extends string> {
  /** The prefix of its class names and ids. */
  name: string;
  /** In display order. */
  tabs: readonly Tab[];
  words: { title: string; close: string; tabs: Readonly<Record<Tab, string>> };
  /** Added to the dialog's own style. */
  style: string;
  onTabChange(tab: Tab): void;
  onClose(): void;
  panel(tab: Tab): TemplateResult;
}

export class TabbedDialog<Tab extends string> {
  readonly #owner: TabbedDialogOwner<Tab>;
  readonly #container = document.createElement('div');
  #tab: Tab | null = null;

  constructor(root: ShadowRoot, owner: TabbedDialogOwner<Tab>) {
    this.#owner = owner;
    root.adoptedStyleSheets.push(sharedStyleSheet(style), sharedStyleSheet(owner.style));
    root.append(this.#container);
  }

  /** Renders the dialog with this tab; null closes it. */
  draw(tab: Tab | null): void {
    this.#tab = tab;
    const { name } = this.#owner;
    const closed = () => {
      if (this.#tab !== null) this.#owner.onClose();
    };
    render(
      html`<dialog class="tabbed ${name}" aria-labelledby="${name}-title" @close=${closed}>
        ${tab === null ? nothing : this.#content(tab, closed)}
      </dialog>`,
      this.#container,
    );
    setModal(this.#container.querySelector('dialog') as HTMLDialogElement, tab !== null);
  }

  /** Removes the dialog from the page for good. */
  end(): void {
    render(nothing, this.#container);
    this.#container.remove();
  }

  /** Each tab gets a new panel element, so that it does not inherit the scroll position of the previous one. */
  #content(tab: Tab, closed: () => void): TemplateResult {
    const { name, tabs, words, panel, onTabChange: turn } = this.#owner;
    const labels = tabs.map((one) => [one, words.tabs[one]] as const);
    return html`<div class="tabbed-head"><h2 id="${name}-title">${words.title}</h2>${closeButton(words.close, closed)}</div>
      ${tabList(words.title, labels, tab, turn)}
      ${keyed(tab, html`<div class="${name}-panel ${tab}" role="tabpanel" aria-label=${words.tabs[tab]}>${panel(tab)}</div>`)}`;
  }
}
