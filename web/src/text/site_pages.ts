// The other pages of Highwater's own site. The npm package and highwater.html do not have them.

import { language } from './language';

/** Whether the element is the site's index.html. In a frame it stays the playground alone. */
export const isOnSite = (host: Element): boolean => host.hasAttribute('data-site') && window === window.top;

/** The address of a page such as `stories/` in the current language, relative to index.html. */
export const sitePage = (path: string): string => (language ? `${language.code}/${path}` : path);
