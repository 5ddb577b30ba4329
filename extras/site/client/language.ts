import { storedLanguage, storeLanguage } from '../../../web/src/model/saved/language';

/**
 * Keeps the reader's language across pages that exist only in English, such as the manual. Reading a translated page
 * chooses its language, and so does a link in the header's menu of languages.
 */
export function keepLanguage(): void {
  const { language = 'en' } = document.body.dataset;
  if (language !== 'en') storeLanguage(language);
  const switches = document.querySelectorAll<HTMLElement>('a[data-language]');
  for (const link of switches) link.addEventListener('click', () => storeLanguage(link.dataset.language ?? 'en'));
  const chosen = storedLanguage();
  const isOnlyEnglish = document.querySelector('a[data-language][hreflang]') === null;
  if (!isOnlyEnglish || !chosen || !document.body.dataset.translations?.split(' ').includes(chosen)) return;
  const top = document.querySelector<HTMLAnchorElement>('.brand .home')?.href ?? '';
  const translated = (address: string) => `${top}${chosen}/${address.slice(top.length)}`;
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-translated]'))
    link.href = translated(link.href);
  const search = document.querySelector<HTMLFormElement>('.site-header form');
  if (search !== null) search.action = translated(search.action);
}
