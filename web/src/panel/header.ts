// The header: the main navigation, Help and Share. The CSS class `way` gives a button the header's flat look.
// On the site (`hasSite`) it links to the other pages, like extras/site/_includes/header.njk. Elsewhere it opens
// dialogs.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Intent, Send } from '../model/store/intent';
import { type Destination, levelOf, type PageRoute, pageIntent } from '../model/store/page';
import type { State } from '../model/store/state';
import { pageLabels } from '../text/labels/page';
import { sitePage } from '../text/site_pages';
import type { Words } from '../text/words';
import { iconButton } from './controls';
import { icon } from './icon';
import { languageMenu } from './language_menu';
import { mapRow, mapRowKey } from './map_button';

type Pages = readonly PageRoute[];

/** Where the user is: the name of the element's button that is marked, and the site's link that is. */
interface Section {
  name: string;
  destination: Destination;
}

const IN_COURSE: Section = { name: 'learn', destination: 'learn' };

/** The header is drawn again only when something in it changes, not on every frame. */
export function header(state: State, send: Send, hasSite: boolean, pages: Pages, isFullPage: boolean): unknown {
  const { page, story, shownRun } = state;
  const draw = () => headerContent(state, send, hasSite, pages, isFullPage ? mapRow(state, send) : nothing);
  return guard([page, story, shownRun?.isFreePlay, state.freePlayBranch, isFullPage && mapRowKey(state)], draw);
}

function currentSection({ words, page, story, shownRun }: State, pages: Pages): Section {
  if (page !== null) return levelOf(page) ? IN_COURSE : page.route;
  const origin = story && pages.find((route) => route.hasMadeStory?.(story.title, words));
  if (origin) return origin;
  if (shownRun?.isFreePlay) return { name: 'freePlay', destination: 'play' };
  if (story?.level) return IN_COURSE;
  return story?.name ? { name: 'stories', destination: 'learn' } : { name: 'ownStory', destination: 'play' };
}

/** Free play is started only if the reader has no run of it, on screen or left for a story. */
function toFreePlay({ shownRun, freePlayBranch }: State): Intent {
  if (shownRun?.isFreePlay) return { kind: 'show-run' };
  return { kind: freePlayBranch === null ? 'free-play' : 'back-to-run' };
}

const toPage = (route: PageRoute): Intent => pageIntent(route, route.button.request);

/** Without the site there are no runbooks and no docs. A narrow header leaves *Your cluster* to the tabs of *Check*. */
function dialogButtons(state: State, send: Send, pages: Pages): TemplateResult {
  const labels = pageLabels(state.words);
  const button = (section: string, label: string, intent: Intent) =>
    html`<button type="button" class="way" data-section=${section}
      aria-current=${section === currentSection(state, pages).name ? 'page' : nothing}
      @click=${() => send(intent)}>${label}</button>`;
  return html`<div class="ways-in" role="group" aria-label=${labels.navigation}>
    ${button('freePlay', labels.freePlay, toFreePlay(state))}
    ${pages.map((route) => button(route.name, route.button.label(state.words), toPage(route)))}
    ${button('stories', labels.stories, { kind: 'find-story', open: true })}
  </div>`;
}

function siteLinks(state: State, send: Send, pages: Pages): TemplateResult {
  const { words } = state;
  const labels = pageLabels(words);
  /** A plain click on a link with an intent is handled in this page, so that the run is kept. */
  const link = (destination: Destination, href: string, intent?: Intent) => {
    const onClick = (event: MouseEvent) => {
      if (intent === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      (event.target as Element).closest<HTMLElement>(':popover-open')?.hidePopover();
      send(intent);
    };
    return html`<a href=${href}
      aria-current=${destination === currentSection(state, pages).destination ? 'page' : nothing}
      @click=${onClick}>${labels.destinations[destination]}</a>`;
  };
  const home = words.language ? `./?lang=${words.language.code}` : './';
  return html`<nav aria-label=${labels.navigation}>
    ${link('play', home, toFreePlay(state))}
    ${link('learn', sitePage(words, 'learn/'))}
    ${link('docs', 'manual/')}
  </nav>`;
}

/** A fragment cannot point into a shadow root, so this moves the focus to whatever is shown below the header. */
function skipHeader(event: Event): void {
  event.preventDefault();
  const root = (event.target as Node).getRootNode() as ShadowRoot;
  const below = root.querySelectorAll<HTMLElement>('.header ~ *, .lesson > *');
  const content = [...below].find((element) => element.offsetHeight > 0);
  // With -1, Tab would pass over the controls of a page that has its own shadow root.
  content?.setAttribute('tabindex', '0');
  content?.addEventListener('blur', () => content.removeAttribute('tabindex'), { once: true });
  content?.focus();
}

/** In WebKit, a field of the type `search` would keep Escape from closing the popover. */
function siteSearch(words: Words): TemplateResult {
  const { search, searchPlaceholder } = pageLabels(words);
  return html`<button type="button" class="search-button" popovertarget="site-search" aria-label=${search}>
    <svg viewBox="0 0 24 24" width="24" aria-hidden="true"><path d="M15 15a6 6 0 1 0-.01.01L20 20" /></svg>
    <span>${search}</span></button>
    <form class="site-search" id="site-search" popover role="search" action=${sitePage(words, 'search/')}>
    <input type="text" role="searchbox" inputmode="search" name="q" aria-label=${search}
      placeholder=${searchPlaceholder} autofocus autocapitalize="off" spellcheck="false" /></form>`;
}

const siteMenuButton = (words: Words) => html`<button type="button" class="site-menu-button" popovertarget="site-menu"
  aria-label=${pageLabels(words).siteMenu}>
  <svg viewBox="0 0 24 24" width="24" aria-hidden="true"><path d="M4 6.5h16M4 12h16M4 17.5h16" /></svg></button>`;

function headerContent(state: State, send: Send, hasSite: boolean, pages: Pages, map: unknown): TemplateResult {
  const { words } = state;
  const labels = pageLabels(words);
  const hasTitle = ['stories', 'ownStory', 'learn'].includes(currentSection(state, pages).name);
  const tagline = html`<a class="tagline" href="conformance.html"
    title=${labels.comparedWithKafka}>${labels.tagline}</a>`;
  const title = html`<span class="story-title">${hasTitle ? state.story?.title : nothing}</span>`;
  const siteMenu = () => html`<div class="site-menu" id="site-menu" popover
    >${siteLinks(state, send, pages)}${map}${title}${siteSearch(words)}</div>`;
  return html`<div class="header" part="header" ?data-site=${hasSite}>
    ${hasSite ? html`<a class="skip" href="#content" @click=${skipHeader}>${labels.skipToContent}</a>` : nothing}
    <h1 class="brand">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M3 16q2.5-3 5 0t5 0M14 20V4l6 3-6 3" /></svg>
      <span>${labels.name}${hasSite ? tagline : nothing}</span></h1>
    ${hasSite ? [siteMenu(), languageMenu(words)] : [dialogButtons(state, send, pages), map, title]}
    ${iconButton('question', labels.help, () => send({ kind: 'help', open: true }), 'way help-button')}
    <button type="button" class="boxed share-button" aria-haspopup="dialog" aria-label=${labels.share}
      ?disabled=${state.shownRun === null} @click=${() => send({ kind: 'share', open: true })}
      >${icon('share')}<span>${labels.share}</span></button>
    ${hasSite ? siteMenuButton(words) : nothing}
  </div>`;
}
