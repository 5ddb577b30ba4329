// @ts-check
// The lines that a page quotes from logs. They stand in fences such as ```log java, which name who prints them. In a
// line, ‹…› marks what varies, and the source files that have the rest follow two spaces and a `#`.

/** @typedef {{ printer: string, pieces: { text: string, varies: boolean }[], files: string[] }} LogLine */

/** @param {import('../outline.mjs').Part | undefined} part @returns {LogLine[]} */
export function logLinesOf(part) {
  return (part?.fences ?? []).flatMap(({ info, content }) => {
    const lines = content.trim().split('\n');
    return lines.map((line) => {
      const [text = '', files] = line.split('  # ');
      if (files === undefined) throw new Error(`This log line names no source file: ${line}`);
      const pieces = text.split(/[‹›]/).map((text, index) => ({ text, varies: index % 2 === 1 }));
      return { printer: info.replace('log ', ''), pieces, files: files.split(' ') };
    });
  });
}

/** The parts of a line that are always the same. @param {LogLine} line */
export const fixedTexts = ({ pieces }) => pieces.flatMap(({ text, varies }) => (varies ? [] : text));
