// @ts-check
// `essay.es.md` is the page `/es/learn/`.

import { pathIn } from '../addresses.mjs';

/** @param {{ page: { inputPath: string } }} data */
const languageOf = ({ page }) => page.inputPath.match(/\.(\w+)\.md$/)?.[1] ?? 'en';

export default {
  layout: 'essay.njk',
  playground: true,
  section: 'learn',
  translated: '/learn/',
  /** @param {Parameters<typeof languageOf>[0]} data */
  permalink: (data) => pathIn('/learn/', languageOf(data)),
  eleventyComputed: { lang: languageOf },
};
