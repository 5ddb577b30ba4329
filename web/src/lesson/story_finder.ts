// The dialog in which a story is chosen by the question it answers.

import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import type { ListedStory } from '../engine/story_card';
import type { Store } from '../model/store';
import { icon } from '../panel/icon';
import { sharedStyleSheet } from '../render/sheet';
import { pageWords } from '../text/page';
import { finderWords as words } from '../text/story_finder';
import { largeDialog } from './large_dialog';
import { storySearch } from './search';
import style from './story_finder.css?inline';

export class StoryFinder {
  readonly #dialog: HTMLDialogElement;
  readonly #store: Store;
  #stories: readonly ListedStory[] = [];
  #search = storySearch([]);
  #query = '';

  constructor(root: ShadowRoot, store: Store) {
    this.#store = store;
    this.#dialog = largeDialog(root, 'stories', () => this.#dismiss());
    root.adoptedStyleSheets.push(sharedStyleSheet(style));
  }

  open(stories: readonly ListedStory[]): void {
    this.#stories = stories;
    this.#search = storySearch(stories);
    this.#show(this.#query);
    if (!this.#dialog.open) this.#dialog.showModal();
  }

  close(): void {
    this.#query = '';
    this.#dialog.close();
    render(nothing, this.#dialog);
  }

  end(): void {
    this.#dialog.remove();
  }

  #dismiss(): void {
    this.#store.send({ kind: 'find-story', open: false });
  }

  #choose(listing: ListedStory): void {
    this.#dismiss();
    this.#store.send({ kind: 'story', listing });
  }

  #show(query: string): void {
    if (query !== this.#query) this.#dialog.scrollTop = 0;
    this.#query = query;
    const found = this.#search(query);
    const status = found === null ? '' : found.length === 0 ? words.noMatch(query) : words.resultCount(found.length);
    render(
      html`<div class="stories-head">
          <h2 id="stories-title">${words.title}</h2>
          <button type="button" class="plain icon-button" aria-label=${pageWords.close} @click=${() => this.#dismiss()}>${icon('close')}</button>
          ${this.#searchForm(found?.[0])}
        </div>
        <p class="stories-status" role="status">${status}</p>
        ${found === null || found.length === 0 ? this.#groups() : this.#cards(found)}`,
      this.#dialog,
    );
  }

  /** Enter opens the best match. On a touch screen it only closes the keyboard, which covers the stories. */
  #searchForm(best: ListedStory | undefined): TemplateResult {
    const isTouch = matchMedia('(pointer: coarse)').matches;
    const submit = (event: Event) => {
      event.preventDefault();
      if (isTouch) this.#dialog.querySelector<HTMLElement>('.story-card')?.focus();
      else if (best !== undefined) this.#choose(best);
    };
    const example = (word: string) =>
      html`<button type="button" class="quiet-button" aria-pressed=${word === this.#query}
        @click=${() => this.#show(word === this.#query ? '' : word)}>${word}</button>`;
    return html`<form role="search" @submit=${submit}>
      <input type="search" aria-label=${words.search} placeholder=${words.placeholder} .value=${live(this.#query)} ?autofocus=${!isTouch}
        autocapitalize="off" spellcheck="false" @input=${({ target }: Event) => this.#show((target as HTMLInputElement).value)} />
      <div role="group" aria-label=${words.examplesLabel}>${words.examples.map(example)}</div>
    </form>`;
  }

  #groups(): TemplateResult[] {
    return [...new Set(this.#stories.map(({ group }) => group))].map(
      (heading) => html`<h3>${heading ?? words.otherGroup}</h3>
        ${this.#cards(this.#stories.filter(({ group }) => group === heading))}`,
    );
  }

  #cards(stories: readonly ListedStory[]): TemplateResult {
    const card = (story: ListedStory) => html`<li>${this.#card(story)}</li>`;
    return html`<ul>${repeat(stories, ({ name }) => name, card)}</ul>`;
  }

  #card(story: ListedStory): TemplateResult {
    const { name, question, title, summary, picture, steps, minutes = 1 } = story;
    const isCurrent = name === this.#store.state.story?.name;
    const facts = [steps !== undefined && words.storyLength(steps, minutes), isCurrent && words.isOpen];
    // The picture is markup from our own build. It holds numbers only, no text of any story.
    return html`<button type="button" class="story-card" data-story=${name} aria-current=${isCurrent} @click=${() => this.#choose(story)}>
      ${unsafeHTML(picture)}
      <strong>${question ?? title}</strong>
      <span>${question === undefined ? summary : title}</span>
      <small>${facts.filter(Boolean).join(' · ')}</small>
    </button>`;
  }
}
