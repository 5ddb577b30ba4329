// The output below a story's `---` line: comparing it with a run, and writing it.

import type { WrittenStory } from './examples';
import type { Edit, SourceFile } from './source_file';

const linesOf = (text: string) => (text.trim() === '' ? [] : text.trimEnd().split('\n'));

/** The index of the `---` line, or -1. Like the engine, this also accepts the long dash into which editors turn `---`. */
export function separatorOf(story: WrittenStory): number {
  return linesOf(story.text).findIndex((line) =>
    /^(-{3,}|-*[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]*)$/.test(line.trim()),
  );
}

/** The first line at which the recorded output is not what the run gives. */
export function firstDifference(story: WrittenStory, output: string) {
  const outputStart = separatorOf(story) + 1;
  const [recorded, actual] = [linesOf(story.text).slice(outputStart), linesOf(output)];
  const shown = (line: string | undefined) => (line === undefined ? 'the end of the output' : `"${line.trim()}"`);
  for (let i = 0; i < Math.max(recorded.length, actual.length); i++) {
    const [expected, found] = [shown(recorded[i]), shown(actual[i])];
    if (expected !== found) return { line: story.line + outputStart + i, expected, found };
  }
  return null;
}

const escapes = {
  html: (line: string) => line.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  template: (line: string) => line.replace(/[\\`$]/g, '\\$&'),
};

/** The edit that records the output. Null where the story's lines are not plain lines of the file, as in highlighted HTML. */
export function recordingEdit(file: SourceFile, story: WrittenStory, output: string): Edit | null {
  const lines = linesOf(story.text);
  const last = story.line + lines.length - 1;
  const lastLine = file.lines[last] ?? '';
  const separator = separatorOf(story);
  if (separator < 0) return { from: last, count: 1, lines: [lastLine, '---', ...linesOf(output)] };

  const from = story.line + separator;
  // The indentation of a list or the `>` of a quote is repeated, and a closing tag on the last line is kept.
  const prefix = /^[\s>]*(?=[\p{Pd}\u2212])/u.exec(file.lines[from] ?? '')?.[0];
  if (prefix === undefined) return null;
  const closing = /(`\}\s*$|(`\})?<\/(script|code|pre)>.*)/i.exec(lastLine)?.[0] ?? '';
  const escaped = story.escaping === undefined ? linesOf(output) : linesOf(output).map(escapes[story.escaping]);
  const written = ['---', ...escaped].map((line) => prefix + line).join('\n') + closing;
  return { from, count: last - from + 1, lines: written.split('\n') };
}
