// @ts-check
// The playground and its comparison with Kafka stand alone in the npm package.
// These functions make them pages of the site.

const NO_ICON = /\s*<link rel="icon"[^>]*>/;

/**
 * Fails if the page has changed so that a part would be left out.
 * @type {(page: string, at: RegExp, by: string) => string}
 */
function replaced(page, at, by) {
  if (!at.test(page)) throw new Error(`Expected ${at} in the playground's page`);
  return page.replace(at, () => by);
}

/** @param {'style' | 'script'} tag */
const inlineElement = (tag) => new RegExp(`\\s*<${tag}>(.*?)</${tag}>`, 's');

/**
 * The page's own style or script. A strict content security policy forbids both, so the site has them in files.
 * @type {(page: string, tag: 'style' | 'script') => string}
 */
export const inlineCode = (page, tag) => page.match(inlineElement(tag))?.[1] ?? '';

/**
 * The script with which a page finds its folder on a host that removes the final slash. It has to be inline, because no
 * file can be found before it has run. Where a content security policy blocks it, only those hosts are affected.
 * @param {string} page
 */
export const folderScript = (page) => page.match(/<script id="find-folder">.*?<\/script>/s)?.[0] ?? '';

/**
 * index.html, with a still as the element's fallback. `data-site` tells the element that the other pages exist.
 * @type {(page: string, head: string, still: string) => string}
 */
export function withStill(page, head, still) {
  const element = `<highwater-playground fragment data-free-play data-site>${still}`;
  const bare = [NO_ICON, inlineElement('style'), inlineElement('script')].reduce(
    (html, at) => replaced(html, at, ''),
    page,
  );
  return replaced(
    replaced(bare, /<\/head>\s*<body>\s*<main>/, `${head}\n</head>\n<body>\n<main id="content">`),
    /<highwater-playground fragment data-free-play>\s*<p>.*<\/p>/,
    element,
  );
}

/** The content of a page, without its own link to the playground. @param {string} page */
export function mainOf(page) {
  const main = page.slice(page.indexOf('<main>') + '<main>'.length, page.lastIndexOf('</main>'));
  return replaced(main, /<p><a href="\.\/">.*?<\/p>/, '');
}
