// @ts-check
// The site's Markdown: CommonMark with tables and HTML, and the heading ids that GitHub gives the same file.

import { slug } from 'github-slugger';
import MarkdownIt from 'markdown-it';
import anchor from 'markdown-it-anchor';
import { figures } from './learn/figures.mjs';

/** Tables and code may be wider than a phone. They scroll, so the keyboard must reach them. @param {MarkdownIt} md */
function scrollingBlocks({ renderer: { rules } }) {
  rules.table_open = () => '<div class="scrolls" tabindex="0"><table>\n';
  rules.table_close = () => '</table></div>\n';
  const { fence } = rules;
  rules.fence = (...args) => `${fence?.(...args)}`.replace(/^<pre>/, '<pre tabindex="0">');
}

export const markdown = new MarkdownIt({ html: true })
  .use(anchor, { slugify: (text) => slug(text), tabIndex: false })
  .use(scrollingBlocks)
  .use(figures);

/** The `##` headings of rendered Markdown, for a table of contents. @param {string} html */
export function chaptersOf(html) {
  const headings = [...html.matchAll(/<h2 id="([^"]*)">(.*?)<\/h2>/g)];
  return headings.map(([, id, heading = '']) => ({ id, html: heading.replace(/<\/?a\b[^>]*>/g, '') }));
}
