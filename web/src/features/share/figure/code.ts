// The code that puts a figure into a page which loads the element. The story is its own fallback.

import { attribute, codeFence } from '../embed';

export type FigureFormat = 'markdown' | 'html';

/** `lang` is the language of the stage's labels, if that is not English. */
export function figureCode(format: FigureFormat, story: string, lang?: string): string {
  const startTag = `<highwater-playground controls="figure"${attribute('lang', lang)}`;
  const endTag = '</highwater-playground>';
  // Jekyll reads Markdown inside a tag only with `markdown="1"`.
  if (format === 'markdown') return `${startTag} markdown="1">\n\n${codeFence(story)}\n\n${endTag}\n`;
  // HTML is also pasted into templates, where a brace begins an expression, and into Markdown, where a backtick begins
  // code and only the div makes the element a block.
  const text = story.trim().replace(/[&<>{`]/g, (character) => `&#${character.charCodeAt(0)};`);
  return `<div>\n${startTag}>\n<pre class="language-highwater">\n${text}\n</pre>\n${endTag}\n</div>\n`;
}
