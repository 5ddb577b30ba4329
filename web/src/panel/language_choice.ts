// The full page's language switch, and a one-time offer to switch to the browser's language.

import { html, nothing, render } from 'lit/html.js';
import { storedLanguage, storeLanguage } from '../model/saved/language';
import { pageLabels } from '../text/labels/page';
import { panelsLabels } from '../text/labels/panels';
import { translations } from '../text/languages';
import type { Words } from '../text/words';
import { allLanguages, switchTo } from './language_menu';

/**
 * The language switch of a page without the site, whose header has a menu for it. The style sheet hides it in an embed,
 * whose author chooses the language.
 */
export function languageChoice(words: Words, hasSite: boolean): unknown {
  const labels = panelsLabels(words);
  if (translations.length === 0) return nothing;
  if (hasSite)
    return words.code === 'en' ? nothing : html`<div class="language-choice"><p>${labels.modelMade}</p></div>`;
  const options = allLanguages().map(
    ({ code, name }) => html`<option value=${code} lang=${code} ?selected=${code === words.code}>${name}</option>`,
  );
  const onChange = ({ target }: Event) => switchTo((target as HTMLSelectElement).value);
  return html`<div class="language-choice" ?data-translated=${words.code !== 'en'}>
    <label>${pageLabels(words).language}
      <select @change=${onChange}>${options}</select></label>
    <p>${labels.modelMade}</p>
  </div>`;
}

/** Offers the first of the browser's languages that the page has, unless that is English. */
export function offerLanguage(words: Words, root: ShadowRoot): void {
  const codes = navigator.languages.map((tag) => tag.slice(0, 2).toLowerCase());
  const best = codes.find((code) => code === 'en' || translations.some((translation) => translation.code === code));
  const offered = translations.find(({ code }) => code === best);
  if (offered === undefined || root.host.hasAttribute('lang')) return;
  if (storedLanguage() !== null) return;
  storeLanguage(words.code);
  // Make no offer if the browser did not store the language, or the offer would come at every visit.
  if (storedLanguage() !== words.code) return;
  const note = Object.assign(document.createElement('aside'), { className: 'language-offer', lang: offered.code });
  root.append(note);
  render(
    html`<p role="status">${offered.offer}</p>
      <button type="button" class="primary" @click=${() => switchTo(offered.code)}>${offered.accept}</button>
      <button type="button" class="way" @click=${() => note.remove()}>${offered.decline}</button>`,
    note,
  );
}
