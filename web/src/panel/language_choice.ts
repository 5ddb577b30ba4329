// The full page's language switch, and a one-time offer to switch to the browser's language. index.html reads the stored choice.

import { html, nothing, render } from 'lit/html.js';
import { tryStorage } from '../model/tab_storage';
import { language } from '../text/language';
import { languageWords as words } from '../text/language_choice';
import { translations } from '../text/languages';

const LANGUAGE_STORAGE_KEY = 'highwater-language';
const current = language ? language.code : 'en';

const storedLanguage = () => tryStorage(() => localStorage.getItem(LANGUAGE_STORAGE_KEY));
const storeLanguage = (code: string) => tryStorage(() => localStorage.setItem(LANGUAGE_STORAGE_KEY, code));

/** An embed's language is its author's choice, so the style sheet hides the switch there. */
export function languageChoice(): unknown {
  if (translations.length === 0) return nothing;
  const options = [{ code: 'en', name: 'English' }, ...translations].map(
    ({ code, name }) => html`<option value=${code} lang=${code} ?selected=${code === current}>${name}</option>`,
  );
  return html`<div class="language-choice" ?data-translated=${current !== 'en'}>
    <label>${words.label} <select @change=${({ target }: Event) => switchTo((target as HTMLSelectElement).value)}>${options}</select></label>
    <p>${words.modelMade}</p>
  </div>`;
}

/** Offers the first of the browser's languages that the page has, unless that is English. */
export function offerLanguage(root: ShadowRoot): void {
  const codes = navigator.languages.map((tag) => tag.slice(0, 2).toLowerCase());
  const best = codes.find((code) => code === 'en' || translations.some((translation) => translation.code === code));
  const offered = translations.find(({ code }) => code === best);
  if (offered === undefined || root.host.hasAttribute('lang')) return;
  if (storedLanguage() !== null) return;
  storeLanguage(current);
  // If the browser does not store it, the offer would come at every visit.
  if (storedLanguage() !== current) return;
  const note = Object.assign(document.createElement('aside'), { className: 'language-offer', lang: offered.code });
  root.append(note);
  render(
    html`<p role="status">${offered.offer}</p>
      <button type="button" class="primary" @click=${() => switchTo(offered.code)}>${offered.accept}</button>
      <button type="button" class="way" @click=${() => note.remove()}>${offered.decline}</button>`,
    note,
  );
}

/** A reload keeps the user's work, and loads the scripts of the other language. Without storage, `lang` carries the choice. */
function switchTo(code: string): void {
  if (window === window.top) storeLanguage(code);
  const address = new URL(location.href);
  address.searchParams.set('lang', code);
  history.replaceState(history.state, '', address);
  location.reload();
}
