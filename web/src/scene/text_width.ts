// Estimates the width of text, erring on the wide side, so that labels can be placed without measuring. Widths are in
// em (multiples of the font size) unless marked px.

export const MONO_CHAR_WIDTH = 0.61;
/** Chinese, Japanese and Korean characters begin here, and are full width. */
const FIRST_CJK_CHAR = '\u2e80';
const CJK_CHAR_WIDTH = 1.05;
const LOWER_CASE_WIDTH = 0.56;
const BOLD_FACTOR = 1.05;
const CHAR_CLASSES = [
  { pattern: /[iIjlt.,;:'|!()[\] f·]/, width: 0.32 },
  { pattern: /[mwMW@%—…★☆✓✕]/, width: 0.92 },
  { pattern: /[A-Z0-9]/, width: 0.66 },
];

const charWidth = (char: string) => CHAR_CLASSES.find(({ pattern }) => pattern.test(char))?.width ?? LOWER_CASE_WIDTH;
const latin1Widths = Array.from({ length: 256 }, (_, code) => charWidth(String.fromCharCode(code)));

/** The width in px at the given font size in px. */
export function textWidth(text: string, fontSize: number, { bold = false, mono = false } = {}): number {
  let width = 0;
  for (const char of text) {
    if (char >= FIRST_CJK_CHAR) width += CJK_CHAR_WIDTH;
    else width += mono ? MONO_CHAR_WIDTH : (latin1Widths[char.charCodeAt(0)] ?? charWidth(char));
  }
  return width * fontSize * (bold ? BOLD_FACTOR : 1);
}

/** Fills lines of `width` px with `parts`, each of which ends where a line may break. */
export function fillLines(parts: readonly string[], width: number, fontSize: number): string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const fits = lines.length > 0 && textWidth(`${lines.at(-1)}${part}`.trim(), fontSize) <= width;
    lines.push(fits ? lines.pop() + part : part);
  }
  return lines;
}
