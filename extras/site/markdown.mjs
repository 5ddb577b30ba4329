// @ts-check
// The site's Markdown: CommonMark with tables and HTML, and the heading ids that GitHub gives the same file.

import { slug } from 'github-slugger';
import MarkdownIt from 'markdown-it';
import anchor from 'markdown-it-anchor';
import { codeHtml } from './code.mjs';
import { figures } from './figures.mjs';

/**
 * A table may be wider than a phone. It scrolls, so the keyboard must reach it.
 * @param {import('markdown-it').MarkdownIt} md
 */
function tablesAndCode({ renderer: { rules } }) {
  rules.table_open = () => '<div class="scrolls" tabindex="0"><table>\n';
  rules.table_close = () => '</table></div>\n';
  rules.fence = (tokens, index) => codeHtml(tokens[index]?.content ?? '', tokens[index]?.info.split(' ')[0] ?? '');
}

export const markdown = new MarkdownIt({ html: true })
  .use(anchor, { slugify: (text) => slug(text), tabIndex: false })
  .use(tablesAndCode)
  .use(figures);

/** The `##` headings of rendered Markdown, for a table of contents. @param {string} html */
export function chaptersOf(html) {
  const headings = [...html.matchAll(/<h2 id="([^"]*)">(.*?)<\/h2>/g)];
  return headings.map(([, id, heading = '']) => ({ id, html: heading.replace(/<\/?a\b[^>]*>/g, '') }));
}

/** @param {string} html */
export function plainText(html) {
  const withoutTags = html.replace(/<\/(td|th)>/g, ' ·').replace(/<[^>]*>/g, '');
  return markdown.utils.unescapeAll(withoutTags.replaceAll('\\', '\\\\')).replace(/\s+/g, ' ').trim();
}

/** Markdown as plain text. @param {string} source */
export const withoutMarkup = (source) => plainText(markdown.render(source));
