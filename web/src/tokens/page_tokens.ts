// The element's colours and fonts for a whole page, such as the gallery and the pages of the site.

import { tokens } from './tokens.ts';

/** `tokens` is written for a shadow root, so `:host` becomes `:root`. */
export const pageTokens = tokens.replace(/:host(\(.*?\))?/g, (_, filter) => (filter ? `:root:is${filter}` : ':root'));
