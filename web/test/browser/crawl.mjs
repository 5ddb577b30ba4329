// @ts-check
// Crawls a served site as a search engine does: by HTTP, without running any script.

import { Parser } from 'htmlparser2';

/**
 * @typedef {object} CrawledPage
 * @property {string} title
 * @property {string} lang
 * @property {Record<string, string>} meta By `name` or `property`.
 * @property {Record<string, string>} alternates The address of each `hreflang` in the head.
 * @property {string[]} links Full addresses of all that it links to or loads.
 * @property {string[]} ids
 */

/** @param {string} html @param {string} address @returns {CrawledPage} */
function readPage(html, address) {
  /** @type {CrawledPage} */
  const page = { title: '', lang: '', meta: {}, alternates: {}, links: [], ids: [] };
  let isInTitle = false;
  const parser = new Parser({
    onopentag(tag, { href, src, action, id, name, property, content = '', hreflang, lang = '' }) {
      isInTitle = tag === 'title' && page.title === '';
      const link = href ?? src ?? action ?? (property === 'og:image' ? content : undefined);
      if (link !== undefined) page.links.push(new URL(link, address).href);
      if (id !== undefined) page.ids.push(id);
      if (tag === 'html') page.lang = lang;
      if (tag === 'meta') page.meta[name ?? property ?? ''] = content;
      if (tag === 'link' && hreflang) page.alternates[hreflang] = new URL(href ?? '', address).href;
    },
    ontext(text) {
      if (isInTitle) page.title += text;
    },
    onclosetag() {
      isInTitle = false;
    },
  });
  // The stills are most of the bytes, and have no links.
  parser.end(html.replace(/(<svg class="(?:wide|narrow)"[^>]*>).*?<\/svg>/g, '$1</svg>'));
  return page;
}

/** The address of the file that a link names. @param {string} link */
export const fileOf = (link) => link.replace(/[?#].*/, '').replace(/index\.html$/, '');

/**
 * Follows every link below `top`, and no other. Returns the pages by address, and the links that lead nowhere.
 * @param {string} top
 * @param {string[]} unlinked The paths of further pages to start from.
 */
export async function crawl(top, unlinked = []) {
  /** @type {Map<string, CrawledPage>} */
  const pages = new Map();
  const missing = new Set();
  const files = new Set([top, ...unlinked.map((path) => top + path)]);
  for (const file of files) {
    const response = await fetch(file);
    if (!response.ok) missing.add(file);
    if (!response.headers.get('content-type')?.startsWith('text/html')) {
      await response.arrayBuffer();
      continue;
    }
    const page = readPage(await response.text(), file);
    pages.set(file, page);
    for (const link of page.links) if (link.startsWith(top)) files.add(fileOf(link));
  }
  /** @param {string} link */
  const isDead = (link) => {
    const { origin, hash } = new URL(link);
    if (!link.startsWith(top)) return origin === new URL(top).origin;
    const ids = pages.get(fileOf(link))?.ids ?? [];
    // A shared link is no anchor. manual.browser.test.mjs opens those.
    const isAnchor = hash !== '' && !hash.startsWith('#v1.');
    return missing.has(fileOf(link)) || (isAnchor && !ids.includes(decodeURIComponent(hash.slice(1))));
  };
  // Each dead link is reported once, with one of the pages that have it.
  const dead = new Map([...pages].flatMap(([file, { links }]) => links.filter(isDead).map((link) => [link, file])));
  return { pages, dead: [...dead].map(([link, file]) => `${file} → ${link}`) };
}
