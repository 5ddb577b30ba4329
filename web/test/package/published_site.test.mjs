// @ts-check
// What the site's pages have if the build is given their address. Nothing is written.

import assert from 'node:assert/strict';
// @ts-expect-error: the package ships no types.
import { Eleventy } from '@11ty/eleventy';
import { test } from 'vitest';

const TOP = 'https://example.org/highwater/';
Object.assign(process.env, { HIGHWATER_SITE_URL: 'https://example.org/highwater', HIGHWATER_PREVIEWS: 'true' });

/** The content of each page but those of stories and the essay, which are slow to make, by its path. */
async function renderPages() {
  /** @param {{ ignores: Set<string> }} eleventy */
  const config = ({ ignores }) =>
    void ignores.add('extras/site/stories/**').add('extras/site/learn/**').add('extras/site/search/doc*');
  const eleventy = new Eleventy(undefined, undefined, { configPath: 'extras/site/eleventy.config.mjs', config });
  /** @type {{ url: string, content: string }[]} */
  const pages = await eleventy.toJSON();
  return new Map(pages.map(({ url, content }) => [url, content]));
}

const pages = await renderPages();

test('a page names its own address, its translations and its preview in full, and its links stay relative', () => {
  const page = pages.get('/es/errors/NOT_ENOUGH_REPLICAS/') ?? '';
  const parts = [
    `<link rel="canonical" href="${TOP}es/errors/NOT_ENOUGH_REPLICAS/">`,
    `hreflang="zh-Hans" href="${TOP}zh/errors/NOT_ENOUGH_REPLICAS/">`,
    `property="og:image" content="${TOP}previews/min_isr_refuses_before_the_append.png"`,
    '<a href="../../../es/learn/"',
  ];
  for (const part of parts) assert.ok(page.includes(part), part);
});

test('the sitemap lists each page once, and nothing else', () => {
  const listed = [...(pages.get('/sitemap.xml') ?? '').matchAll(/<loc>(.*?)<\/loc>/g)].map(([, address]) => address);
  // The page for a wrong address is not one to find.
  const paths = [...pages.keys()].filter((path) => /(\/|\.html)$/.test(path) && path !== '/404.html');
  const expected = paths.map((path) => TOP + path.slice(1));
  assert.ok(expected.includes(`${TOP}manual/embedding/`));
  assert.deepEqual(listed.sort(), expected.sort());
});
