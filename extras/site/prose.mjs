// @ts-check
// Turns the sentences of a page into HTML in which the names of errors and settings lead to their pages.

import { pathIn } from './addresses.mjs';
import { codeHtml } from './code.mjs';
import { markdown } from './markdown.mjs';
import { referencePaths } from './reference/reference.mjs';
import { commandHtml } from './runbooks/command_html.mjs';
import { commandsIn } from './runbooks/commands.mjs';

const { escapeHtml } = markdown.utils;

/** A name breaks at its dots and underscores, but only if it fills a line. Returns HTML. @param {string} text */
export const breakable = (text) =>
  escapeHtml(text).replace(
    /\b(?:[A-Z]+(?:_[A-Z]+)+|(?:[a-z]+\.){2,}\w+)\b[?.:]?/g,
    (name) => `<span class="long-name">${name.replace(/[._](?=\w)/g, '$&<wbr>')}</span>`,
  );

/** A link, which is left alone; code; or a bare name. */
const LINKABLE = /<a .*?<\/a>|<code>(.*?)<\/code>|\b(?:[A-Z]+(?:_[A-Z]+)+|[a-z]+(?:\.[a-z]+)+)\b/gs;

/** @param {string} html @param {string} lang */
function linkNames(html, lang) {
  return html.replace(LINKABLE, (match, code) => {
    const path = referencePaths.get(code ?? match);
    return path ? `<a href="${pathIn(path, lang)}"><code>${code ?? match}</code></a>` : match;
  });
}

/** For plain text. @param {string} text @param {string} lang */
export const withLinkedNames = (text, lang) => linkNames(escapeHtml(text), lang);

/** For Markdown, whose links name the English pages. @param {string} source @param {string} lang */
export function proseHtml(source, lang) {
  const html = markdown.render(source).replace(/(?<=<a href=")\/[^"]*/g, (path) => pathIn(path, lang));
  return linkNames(html, lang);
}

/**
 * A text's prose, and the commands and MBeans after it.
 * @param {import('./outline.mjs').Text} text
 * @param {string} lang
 * @param {import('./content/content').ToolRun[]} runs Those of a figure, which supply examples of output.
 */
export function partHtml({ prose, fences }, lang, runs = []) {
  const commands = commandsIn(fences).map((command) => commandHtml(command, lang, runs));
  const mbeans = fences.flatMap(({ info, content }) => (info === 'mbean' ? codeHtml(content, info) : []));
  return [proseHtml(prose, lang), ...commands, ...mbeans].join('');
}
