// Parses docs/reference/not-modelled.md for the Help dialog. Its chapters are `## Title`, and its points
// `- **Title.** Text (`file.rs`)`.

import markdown from '../../../docs/reference/not-modelled.md?raw';
import { withoutLinks } from './markdown';

const [, ...chapters] = markdown.split(/^## /m);

export const leftOut = chapters.map((text) => ({
  chapter: text.slice(0, text.indexOf('\n')),
  points: text.split(/^- /m).slice(1).map(parsePoint),
}));

/** Splits a point into title and text. The source files named at its end are there for a test, and are dropped. */
function parsePoint(markdown: string): { title: string; text: string } {
  const oneLine = withoutLinks(markdown).replace(/\s+/g, ' ').trim();
  const withoutFiles = oneLine.replace(/ \((?:`[\w/]+\.rs`(?:, )?)+\)$/, '');
  const [, title = '', text = withoutFiles] = /^\*\*(.+?)\.\*\* (.*)$/.exec(withoutFiles) ?? [];
  return { title: title.replaceAll('`', ''), text };
}
