// @ts-check
// The playground's three pages stand alone in the npm package. These functions make them pages of the site.

const NO_ICON = /\s*<link rel="icon"[^>]*>/;

/**
 * Fails if the page has changed so that a part would be left out.
 * @type {(page: string, at: RegExp, by: string) => string}
 */
function replaced(page, at, by) {
  if (!at.test(page)) throw new Error(`Expected ${at} in the playground's page`);
  return page.replace(at, () => by);
}

/** @type {(page: string, head: string) => string} */
const withHead = (page, head) => replaced(page.replace(NO_ICON, ''), /<\/head>/, `${head}\n</head>`);

/**
 * index.html, with a still as the element's fallback. `data-site` tells the element that the other pages exist.
 * @type {(page: string, head: string, still: string) => string}
 */
export function withStill(page, head, still) {
  const element = `<highwater-playground fragment data-free-play data-site>${still}`;
  return replaced(withHead(page, head), /<highwater-playground fragment data-free-play>\s*<p>.*<\/p>/, element);
}

/**
 * The site's header takes the place of the page's own link to the playground.
 * @type {(page: string, head: string, header: string, footer: string) => string}
 */
export function withSiteFrame(page, head, header, footer) {
  const withoutHomeLink = page.replace(/<p><a href="\.\/">.*?<\/p>|<a class="home".*?<\/a>/, '');
  const withHeader = replaced(withHead(withoutHomeLink, head), /<body>/, `<body>\n${header}`);
  return replaced(withHeader, /<\/body>/, `${footer}\n</body>`);
}
