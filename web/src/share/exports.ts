// The text and Mermaid exports. The engine lays them out; here their messages are formatted and escaped.

import type { Arg, DiagramLine } from '../engine/explain';
import { say } from '../text/messages';
import { plain } from './picture/markup';

export function asText(title: string, lines: readonly Arg[]): string {
  return lines.length === 0 ? '' : `${[title, ...lines.map(say)].map(plain).join('\n').trim()}\n`;
}

export function asMermaid(title: string, lines: readonly DiagramLine[]): string {
  if (lines.length === 0) return '';
  const statements = lines.map(({ statement, text, wraps }) => {
    const rows = wraps ? wrapped(say(text)) : [say(text)];
    return `    ${statement}${rows.map(escaped).join('<br/>')}\n`;
  });
  // A JSON string is also a valid YAML string.
  return `---\ntitle: ${JSON.stringify(plain(title))}\n---\nsequenceDiagram\n${statements.join('')}`;
}

/** Rows of up to 44 characters, broken between words. */
function wrapped(text: string): string[] {
  return text.replace(/\s+/g, ' ').match(/\S.{0,43}(?= |$)|\S+/g) ?? [];
}

/** Writes all but plain words as Mermaid entities, so that no text can end its line or start a statement. */
function escaped(text: string): string {
  return plain(text).replace(/[^\p{L}\p{N} ,.()=→–-]/gu, (letter) => `#${letter.codePointAt(0)};`);
}
