// The script of the search page. The query is in the address as `q`, so that a search can be linked and gone back to.

import { type SearchData, type SearchDocument, siteSearch } from './ranking';

/** If no page fits, only so many are shown above the list of symptoms. */
const WEAK_RESULTS = 3;

const form = document.querySelector('main form') as HTMLFormElement;
const input = form.querySelector('input') as HTMLInputElement;
/** It has the sentences that it can show as `data-` attributes. */
const status = document.querySelector('main [role=status]') as HTMLElement;
const results = document.querySelector('#results') as HTMLElement;
const symptoms = document.querySelector('#symptoms') as HTMLElement;
const documentsUrl = (document.querySelector('#documents') as HTMLLinkElement).href;

function showStatus(name: 'loading' | 'failed' | 'none' | 'weak' | 'found' | null, errors: string[] = []): void {
  const missing = errors.slice(0, 1).map((error) => status.dataset.missing?.replace('NAME', error));
  status.textContent = name && [...missing, status.dataset[name]].join(' ');
  status.className = name === 'weak' || name === 'none' ? 'warning' : 'byline';
}

function resultItem({ kind, path, title, summary }: SearchDocument, kinds: SearchData['kinds']): HTMLElement {
  const create = (name: string, properties: object) => Object.assign(document.createElement(name), properties);
  const lang = kind === 'manual' ? 'en' : document.documentElement.lang;
  const item = document.createElement('li');
  item.append(
    create('a', { href: new URL(`..${path}`, documentsUrl).href, textContent: title, lang }),
    create('small', { textContent: kinds[kind] }),
    create('p', { textContent: summary, lang }),
  );
  return item;
}

function writeQueryToAddress(): void {
  const address = new URL(location.href);
  address.search = input.value && new URLSearchParams({ q: input.value }).toString();
  try {
    history.replaceState(null, '', address);
  } catch {
    // Safari limits the rate of these calls. The next key writes the address again.
  }
}

async function start(): Promise<void> {
  input.value ||= (new URLSearchParams(location.search).get('q') ?? '').slice(0, input.maxLength);
  if (input.value === '') input.focus();
  showStatus('loading');
  const data: SearchData = await (await fetch(documentsUrl)).json();
  const search = siteSearch(data);
  const showResults = () => {
    const found = search(input.value);
    const shown = found?.fits ? found.pages : (found?.pages.slice(0, WEAK_RESULTS) ?? []);
    results.replaceChildren(...shown.map((one) => resultItem(one, data.kinds)));
    symptoms.hidden = found?.fits ?? false;
    if (found?.fits) showStatus('found');
    else showStatus(found && (shown.length > 0 ? 'weak' : 'none'), found?.errorsWithoutPage);
  };
  input.addEventListener('input', showResults);
  input.addEventListener('input', writeQueryToAddress);
  // Until now the form loads the page again, which is another try after a failure.
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    results.querySelector('a')?.focus();
  });
  showResults();
}

start().catch(() => {
  showStatus('failed');
  symptoms.hidden = false;
});
