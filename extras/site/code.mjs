// @ts-check
// Blocks of code. client/copy_buttons.ts gives each a button.

import highlighter from 'highlight.js/lib/common';
import MarkdownIt from 'markdown-it';

const { escapeHtml } = new MarkdownIt().utils;

// These two only colour words. What a story means is for the engine to say.
const { HASH_COMMENT_MODE, QUOTE_STRING_MODE, APOS_STRING_MODE } = highlighter;
const FIRST_WORD = { scope: 'keyword', match: /^ *[a-z][\w.-]*/ };
highlighter.registerLanguage('highwater', () => ({
  contains: [HASH_COMMENT_MODE, QUOTE_STRING_MODE, FIRST_WORD, { scope: 'attr', match: /[\w.-]+(?==)/ }],
}));
const PLACEHOLDER = { scope: 'template-variable', match: /<[a-z][a-z-]*>/ };
highlighter.registerLanguage('mbean', () => ({ contains: [{ scope: 'attr', match: /[\w-]+(?==)/ }] }));
highlighter.registerLanguage('sh', () => ({
  contains: [
    HASH_COMMENT_MODE,
    PLACEHOLDER,
    { ...QUOTE_STRING_MODE, contains: [PLACEHOLDER, ...(QUOTE_STRING_MODE.contains ?? [])] },
    { ...APOS_STRING_MODE, contains: [PLACEHOLDER] },
    FIRST_WORD,
    { scope: 'attr', match: /(?<= )--?[\w-]+/ },
  ],
}));

/**
 * Output, in the language `text` or in none, is not there to be copied.
 * @type {(code: string, language: string) => string}
 */
export function codeHtml(code, language) {
  const isOutput = language === 'text' || !highlighter.getLanguage(language);
  const html = isOutput ? escapeHtml(code) : highlighter.highlight(code, { language }).value;
  // Code may be wider than a phone. It scrolls, so the keyboard must reach it.
  const block = `<pre tabindex="0"><code>${html}</code></pre>`;
  return isOutput ? block : `<div class="copyable ${language}">${block}</div>\n`;
}
