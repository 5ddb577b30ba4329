// @ts-check
// Finds the words that a language's glossary.md lists under "Words to avoid".

/** @typedef {{ avoid: RegExp, write: string, except: RegExp | null }} Rule */

/** What makes a Latin word part of a longer word, or of a name such as `kafka-console-producer` or `$producer`. */
const BEFORE = '(?<![\\p{Script=Latin}\\d_$.=/-])';
const AFTER = '(?![\\p{Script=Latin}\\d_=-]|\\.\\w)';

/** Code in Markdown, and the ids and variant keys of Fluent. */
const NOT_PROSE = /`[^`]*`|<[^>]*>|\]\([^)]*\)|^\s*\.?[\w-]+ *=|\[[\w-]+\]/g;

/** @param {string} cell words or phrases, separated by commas */
function patternOf(cell) {
  const phrases = cell.split(',').map((phrase) => {
    const pattern = phrase.trim().replace(/[.+?^${}()|[\]\\]/g, '\\$&');
    return /^\p{Script=Han}/u.test(pattern) ? pattern : `${BEFORE}${pattern.replaceAll('*', '\\p{L}*')}${AFTER}`;
  });
  return new RegExp(phrases.join('|'), 'giu');
}

/** @param {string} glossary the text of a glossary.md @returns {Rule[]} */
export function rulesOf(glossary) {
  const [, section = ''] = glossary.split(/^## Words to avoid\s*$/m);
  const [, , ...rows] = section.split('\n').filter((line) => line.startsWith('|'));
  return rows.map((row) => {
    const [, avoid = '', write = '', except = ''] = row.split('|').map((cell) => cell.trim());
    return { avoid: patternOf(avoid), write, except: except === '' ? null : patternOf(except) };
  });
}

/**
 * The words to avoid in a Fluent, JSON or Markdown file, with the numbers of their lines. Search words may be any.
 * @param {string} file its name
 * @param {string} text
 * @param {Rule[]} rules
 */
export function avoidedWords(file, text, rules) {
  const lines = proseLines(file, text);
  return lines.flatMap((line, index) =>
    rules.flatMap(({ avoid, write, except }) => {
      // An exception may begin in the line before.
      const before = `${lines[index - 1]?.trim() ?? ''} `;
      const joined = before + line.trim();
      const prose = except === null ? joined : joined.replace(except, (phrase) => ' '.repeat(phrase.length));
      return [...prose.slice(before.length).matchAll(avoid)].map(([word]) => ({ line: index + 1, word, write }));
    }),
  );
}

/** Each line of a file, with only the text that readers see. @param {string} file @param {string} text */
function proseLines(file, text) {
  const blank = (/** @type {string} */ block) => block.replace(/[^\n]/g, '');
  const hidden = {
    // The English that a translation is filed under, and the search words.
    json: /^ {2}".* keywords": \{[^}]*\}|^ *"(?:[^"\\]|\\.)*":/gm,
    ftl: /^#.*/gm,
    md: /^```[\s\S]*?^```|<highwater-playground[\s\S]*?<\/highwater-playground>|\{%[\s\S]*?%\}/gm,
  }[file.slice(file.lastIndexOf('.') + 1)];
  const shown = hidden === undefined ? text : text.replace(hidden, blank);
  return shown.split(/\r?\n/).map((line) => line.replace(NOT_PROSE, ' '));
}
