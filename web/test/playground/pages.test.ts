// The core opens, closes and remembers a page by its route alone. The features' browser tests cover Back and Reload.

import { expect, it } from 'vitest';
import { fieldsRemembering, PAGES, pageAt, pageRememberedIn, withoutPage } from '../../src/element/pages';
import { type OpenPage, type PageRoute, pageIntent } from '../../src/model/store/page';
import { openFreePlay } from '../fixtures/page';

const GLOSSARY: PageRoute<string> = {
  name: 'glossary',
  button: { label: () => 'Glossary', place: 4, request: 'isr' },
  destination: 'docs',
  part: 'panel',
};

const described = (page: OpenPage | null) => page && [page.route.name, page.request];

it('gives a page that the core has never heard of a button, and pauses the run for it', async () => {
  const page = await openFreePlay({ pages: [GLOSSARY] });
  await page.send({ kind: 'play', direction: 'forwards' });
  expect(page.texts('.ways-in .way')).toEqual(['Free play', 'Glossary', 'Stories']);
  await page.press('Glossary', '.header');
  expect([described(page.store.state.page), page.store.state.playing]).toEqual([['glossary', 'isr'], null]);
  await page.press('Free play', '.header');
  expect(page.store.state.page).toBeNull();
});

it('shows one page at a time, and closing another page leaves it open', async () => {
  const page = await openFreePlay({ pages: [...PAGES, GLOSSARY] });
  const pasted = { content: 'Topic: orders' };
  await page.send(pageIntent(GLOSSARY, 'isr'), { kind: 'paste', pasted }, pageIntent(GLOSSARY, null));
  expect(described(page.store.state.page)).toEqual(['yourCluster', pasted]);
});

it('ignores a paste if no page takes it', async () => {
  const page = await openFreePlay({ pages: [GLOSSARY] });
  await page.send({ kind: 'paste', pasted: { content: 'Topic: orders' } });
  expect(page.store.state.page).toBeNull();
});

it.each([
  [{ clusterOpen: true, coursePage: null }, ['yourCluster', true]],
  [{ clusterOpen: false, coursePage: '' }, ['learn', '']],
  [{ coursePage: 'main_route' }, ['learn', 'main_route']],
  [{ clusterOpen: false, coursePage: null, entryId: 'a' }, null],
])('reads the history entry %j of a release, and writes it back', (entry, expected) => {
  const page = pageRememberedIn(entry);
  expect(described(page)).toEqual(expected);
  expect(described(pageRememberedIn(fieldsRemembering(page)))).toEqual(expected);
});

it('finds a page by its address, and removes only its parameters', () => {
  const address = new URL('https://example.org/?lang=es&check&acks=1');
  expect(described(pageAt(address))).toEqual(['check', { settings: { acks: '1' } }]);
  expect(withoutPage(address.href).search).toBe('?lang=es');
  expect(pageAt(withoutPage(address.href))).toBeNull();
});
