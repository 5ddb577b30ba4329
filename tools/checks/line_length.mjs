// @ts-check
// Checks what the formatter leaves alone in hand-written scripts and style sheets: that comments, templates and strings
// fit into 120 columns.

import { files, read, report } from './files.mjs';

const MAX_COLUMNS = 120;
/** A URL or an encoded fixture. It excuses a line only if it would not fit on a line of its own. */
const UNBREAKABLE = /https?:\/\/[^\s'"`]+|[\w+/=-]{80,}/g;

const generatedPaths = read('.gitattributes').match(/^\S+(?= linguist-generated$)/gm) ?? [];
const generated = new Set(files(...generatedPaths));

report(
  files('web/', 'tools/', 'extras/site/', 'extras/conformance/kafka/')
    .filter((file) => /\.(ts|mjs|js|css)$/.test(file) && !generated.has(file))
    .flatMap(longLines),
);

/** @param {string} file */
function longLines(file) {
  const lines = read(file).split('\n');
  return lines.flatMap((line, index) => {
    const columns = [...line].length;
    if (columns <= MAX_COLUMNS || isUnbreakable(line)) return [];
    return [`${file}:${index + 1}: has ${columns} columns; wrap it at ${MAX_COLUMNS}`];
  });
}

/** @param {string} line */
function isUnbreakable(line) {
  // The indentation, and a comment's mark or a string's quotes and comma.
  const room = MAX_COLUMNS - line.search(/\S/) - 3;
  const word = line.match(UNBREAKABLE)?.find(({ length }) => length > room);
  return word !== undefined && line.length - word.length <= MAX_COLUMNS;
}
