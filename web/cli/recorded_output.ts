// A story may end with a `---` line and the recorded output of its run. This file compares that with a new run, and
// rewrites it.

import type { WrittenStory } from './examples';
import type { Edit, SourceFile } from './source_file';

const linesOf = (text: string) => (text.trim() === '' ? [] : text.trimEnd().split('\n'));

/**
 * The index of the `---` line, or -1. Like the engine, this also accepts the long dash into which editors turn `---`.
 */
export function separatorIndex(story: WrittenStory): number {
  return linesOf(story.text).findIndex((line) =>
    /^(-{3,}|-*[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]*)$/.test(line.trim()),
  );
}

/** The first line of the file at which the recorded output (`expected`) differs from the run's (`found`), or null. */
export function firstDifference(story: WrittenStory, output: string) {
  const outputStart = separatorIndex(story) + 1;
  const recorded = linesOf(story.text).slice(outputStart);
  const actual = linesOf(output);
  const describeLine = (line: string | undefined) =>
    line === undefined ? 'the end of the output' : `"${line.trim()}"`;
  for (let i = 0; i < Math.max(recorded.length, actual.length); i++) {
    const expected = describeLine(recorded[i]);
    const found = describeLine(actual[i]);
    if (expected !== found) return { line: story.line + outputStart + i, expected, found };
  }
  return null;
}

const escapes = {
  html: (line: string) => line.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  template: (line: string) => line.replace(/[\\`$]/g, '\\$&'),
};

/**
 * The edit that records the output. Null where the story's lines are not plain lines of the file, as in highlighted
 * HTML.
 */
export function recordingEdit(file: SourceFile, story: WrittenStory, output: string): Edit | null {
  const lines = linesOf(story.text);
  const lastIndex = story.line + lines.length - 1;
  const lastLine = file.lines[lastIndex] ?? '';
  const separator = separatorIndex(story);
  // Without a `---` line the output is appended. That happens only in a .story file, which needs no indenting or
  // escaping.
  if (separator < 0) return { from: lastIndex, count: 1, lines: [lastLine, '---', ...linesOf(output)] };

  const from = story.line + separator;
  // The text before the dashes (a list's indentation, or a quote's `>`) is repeated on every line.
  const prefix = /^[\s>]*(?=[\p{Pd}\u2212])/u.exec(file.lines[from] ?? '')?.[0];
  if (prefix === undefined) return null;
  // The end of a JSX template, or a closing tag, on the last line is kept.
  const closing = /(`\}\s*$|(`\})?<\/(script|code|pre)>.*)/i.exec(lastLine)?.[0] ?? '';
  const escaped = story.escaping === undefined ? linesOf(output) : linesOf(output).map(escapes[story.escaping]);
  const newText = ['---', ...escaped].map((line) => prefix + line).join('\n') + closing;
  return { from, count: lastIndex - from + 1, lines: newText.split('\n') };
}
