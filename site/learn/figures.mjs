// @ts-check
// A plug-in of markdown-it that writes each figure's fence as the public element. Its fallback content is a still
// picture and the captions, which site/content/figures.ts has prepared.

import { readFileSync } from 'node:fs';
import { figureFence } from './fences.mjs';

/** @import MarkdownIt from 'markdown-it' */
/** @import { Figures } from '../content/content' */

/** @type {Figures | undefined} */
let prepared;

/** @param {MarkdownIt} md */
export function figures({ renderer: { rules }, utils: { escapeHtml } }) {
  const { fence: plainFence } = rules;
  rules.fence = (tokens, index, options, page, renderer) => {
    const fence = figureFence(tokens[index] ?? { info: '', content: '' });
    if (fence === null) return `${plainFence?.(tokens, index, options, page, renderer)}`;
    prepared ??= JSON.parse(readFileSync('target/site/figures/figures.json', 'utf8'));
    const figure = prepared?.[page.lang]?.[fence.name];
    if (figure === undefined) throw new Error(`The figure ${fence.name} is not in an essay of site/learn.`);
    const { still, captions } = figure;
    const items = captions.map(({ headline, text, isShown }) => {
      const content = `<b>${escapeHtml(headline)}</b> ${escapeHtml(text)}`;
      return isShown ? `<li class="shown">${content}</li>` : `<li>${content}</li>`;
    });
    return [
      `<figure id="figure-${fence.name}">`,
      `<highwater-playground controls="figure" lang="${page.lang}" recording="${fence.name}.reel">`,
      `<script type="text/x-highwater">\n${fence.text}</script>`,
      `<div class="still" role="img" aria-label="${escapeHtml(still.description)}">${still.wide}${still.narrow}</div>`,
      items.length > 0 ? `<ol class="captions">${items.join('')}</ol>` : '',
      '</highwater-playground></figure>\n',
    ].join('');
  };
}
