// @ts-check
// Templates and Markdown write links from the site's top, such as `/stories/`. They are published as relative links,
// so that dist works from any path.

import { Stop } from '../../tools/run/command.mjs';

/** The address of the published site, ending in a slash; null if none is given. @param {string | undefined} typed */
export function siteAddress(typed) {
  const text = typed?.trim().replace(/^["'“‘]|["'”’]$/g, '');
  if (!text) return null;
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !/^https?:$/.test(url.protocol) || url.search || url.hash || url.username)
    throw new Stop(`HIGHWATER_SITE_URL is "${typed}"; expected an address such as https://example.org/highwater/.`);
  return url.origin + url.pathname.replace(/\/*(index\.html)?$/, '/');
}

/** A page's path in a language: `/es/stories/` for `/stories/`. @param {string} path @param {string} code */
export function pathIn(path, code) {
  if (code === 'en') return path;
  // The playground is one page for all languages.
  if (/^\/(\?|$)/.test(path)) return `/?lang=${code}${path.slice(1).replace('?', '&')}`;
  return `/${code}${path}`;
}

/** The way from a page to the site's top. @param {string} pageUrl */
export const topFrom = (pageUrl) => '../'.repeat(pageUrl.split('/').length - 2) || './';

/** Code that is shown as text has its `<` escaped, so it is left alone. @param {string} top @param {string} html */
export function withLinksFrom(top, html) {
  return html.replace(/<[a-z][^<>]*="\/[^<>]*>/g, (tag) =>
    tag.replace(/( (?:href|src|action|recording)=")\/(?!\/)/g, `$1${top}`),
  );
}
