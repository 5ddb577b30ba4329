// The menu of languages in the site's header, like extras/site/_includes/languages.njk.

import { html, nothing } from 'lit/html.js';
import { storeLanguage } from '../model/saved/language';
import { pageLabels } from '../text/labels/page';
import { translations } from '../text/languages';
import type { Words } from '../text/words';

export const allLanguages = () => [{ code: 'en', name: 'English' }, ...translations];

export function languageMenu(words: Words): unknown {
  if (translations.length === 0) return nothing;
  const links = allLanguages().map(({ code, name }) => {
    const onClick = (event: Event) => {
      event.preventDefault();
      switchTo(code);
    };
    return html`<a href="./?lang=${code}" lang=${code} @click=${onClick}>${name}</a>`;
  });
  return html`<button type="button" class="language-button" popovertarget="language-menu"
      aria-label=${pageLabels(words).language}><svg viewBox="0 0 24 24" width="24" aria-hidden="true">
      <path d="M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17c-5 4.5-5 12.5 0 17 5-4.5 5-12.5 0-17M3.5 12h17" />
    </svg></button>
    <div class="language-menu" id="language-menu" popover>${links}</div>`;
}

/**
 * Reloads the page in another language, keeping the user's work. The URL carries the choice too, as an iframe does not
 * store it.
 */
export function switchTo(code: string): void {
  if (window === window.top) storeLanguage(code);
  const address = new URL(location.href);
  address.searchParams.set('lang', code);
  history.replaceState(history.state, '', address);
  location.reload();
}
