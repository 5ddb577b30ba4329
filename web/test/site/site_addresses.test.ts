// Tests the site's addresses: the one that a build is given, and the links between its pages.

import { expect, it } from 'vitest';
// @ts-expect-error: a script without types.
import { pathIn, siteAddress, topFrom, withLinksFrom } from '../../../extras/site/addresses.mjs';

it.each([
  ['https://example.org', 'https://example.org/'],
  ['https://example.org/docs/highwater', 'https://example.org/docs/highwater/'],
  [' “HTTPS://Example.org/a/index.html”\r\n', 'https://example.org/a/'],
  ['', null],
  [undefined, null],
])('the site given as %j is at %j', (typed, address) => expect(siteAddress(typed)).toBe(address));

it.each(['example.org', '/highwater/', 'ftp://example.org/', 'https://example.org/?a=1'])('%j is refused', (typed) =>
  expect(() => siteAddress(typed)).toThrow(/^HIGHWATER_SITE_URL is .*; expected/),
);

it('a translated page has a folder, and the playground a parameter', () => {
  const paths = ['/stories/', '/', '/?story=a'].map((path) => pathIn(path, 'es'));
  expect(paths).toEqual(['/es/stories/', '/?lang=es', '/?lang=es&story=a']);
});

it('links become relative, and code that shows a link stays as it is', () => {
  const code = '<code>&lt;script src="/highwater/a.js"&gt;</code><a href="//example.org/">';
  expect(withLinksFrom(topFrom('/es/learn/'), `<a class="x" href="/?learn">${code}`)).toBe(
    `<a class="x" href="../../?learn">${code}`,
  );
  expect(withLinksFrom(topFrom('/gallery.html'), '<form action="/search/">')).toBe('<form action="./search/">');
});
