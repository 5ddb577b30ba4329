// The parts of a shared address: the page that a link opens, and the `at` value that names a moment.

import { packageUrl } from '../engine/package_url';
import { captionStop } from '../engine/timeline';
import type { ShownRun } from '../model/store/state';
import type { Words } from '../text/words';

/**
 * The address of the page that opens links. That is this page if its element has the attribute `fragment`, else the
 * package's own.
 */
export function pageAddress(words: Words, element: HTMLElement, href = location.href): string {
  // Not every server has an index for a folder.
  if (!element.hasAttribute('fragment'))
    return packageUrl(words.language ? `index.html?lang=${words.language.code}` : 'index.html');
  const address = new URL(href);
  address.hash = '';
  // These parameters are dropped, so that the link's fragment alone decides what opens.
  for (const name of ['story', 'at', 'controls', 'theme', 'learn', 'take-over', 'figure', 'quiet'])
    address.searchParams.delete(name);
  return address.href;
}

/**
 * The page's address with a link (`#v1.…`), if there is one. A host that redirects `index.html` may drop the query,
 * so the fragment repeats it, and index.html puts it back.
 */
export function addressWithLink(page: string, link = ''): string {
  const [, query] = page.match(/index\.html\?(.+)/) ?? [];
  return query === undefined ? page + link : `${page}${link ? `${link}&` : '#'}${query}`;
}

/**
 * The moment on screen as a value of the element's `at` attribute: a caption's id, or else µs since the story's begin.
 */
export function atValueOf({ timeline, position, time }: ShownRun): string {
  const caption = timeline.captions.find((caption) => captionStop(caption).position === position);
  return caption?.id ?? `${Math.floor(time) - timeline.begin.time}us`;
}
