// Measures and wraps the text of an exported picture. An SVG is shown with the reader's fonts, so text is measured in
// DejaVu Sans, which is the widest of the usual fonts and the one that the command line uses.

import advances from './advances.json';

export interface FontStyle {
  bold?: boolean;
  mono?: boolean;
}

/** Chinese, Japanese and Korean characters, and emoji. */
const FULL_WIDTH = /[\u2e80-\ud7ff\uf900-\uffef\u{10000}-\u{10ffff}]/u;

/** In hundredths of an em. `advances.json` has the font's advance widths from U+0020 to U+00FF. */
function advanceOf(letter: string, { bold, mono }: FontStyle): number {
  if (FULL_WIDTH.test(letter)) return letter.length > 1 ? 130 : 100;
  if (mono) return 61;
  const base = letter > '\xff' ? letter.normalize('NFD') : letter;
  return advances[bold ? 'bold' : 'regular'][base.charCodeAt(0) - 32] || (/\p{Ll}/u.test(letter) ? 80 : 100);
}

export function widthOf(text: string, size: number, fontStyle: FontStyle = {}): number {
  let width = 0;
  for (const letter of text) width += advanceOf(letter, fontStyle);
  return (width * size) / 100;
}

/** The longest prefix that fits. */
function fitting(text: string, width: number, size: number, fontStyle: FontStyle): string {
  let [kept, free] = ['', width];
  for (const letter of text) {
    free -= widthOf(letter, size, fontStyle);
    if (free < 0) break;
    kept += letter;
  }
  return kept;
}

/** Shortens a text to fit, with an ellipsis. */
export function truncate(text: string, width: number, size: number, fontStyle: FontStyle = {}): string {
  if (text === '' || widthOf(text, size, fontStyle) <= width) return text;
  return `${fitting(text, width - widthOf('…', size, fontStyle), size, fontStyle)}…`;
}

/** A unit that must not be split across lines, with its leading space: a word, or a Chinese character with its punctuation. */
const UNBREAKABLE = / ?[（“《「]*(?:[\u2e80-\ud7ff]|[^ \u2e80-\ud7ff（《「]+)[，。、；：！？）”》」,.;:!?)]*| ?\S/gu;

/** Wraps a text into at most `most` lines. A word that is longer than a line is split. */
export function wrapLines(text: string, width: number, size: number, fontStyle: FontStyle = {}, most = 8): string[] {
  const all: string[] = [];
  for (const [part] of text.replace(/\s+/g, ' ').trim().matchAll(UNBREAKABLE)) {
    if (all.length > 0 && widthOf(all.at(-1) + part, size, fontStyle) <= width) {
      all[all.length - 1] += part;
      continue;
    }
    for (let rest = part.trimStart(); rest !== '' && all.length <= most; rest = rest.slice(all.at(-1)?.length))
      all.push(fitting(rest, width, size, fontStyle) || rest);
    if (all.length > most) return [...all.slice(0, most - 1), truncate(`${all[most - 1]} …`, width, size, fontStyle)];
  }
  return all;
}
