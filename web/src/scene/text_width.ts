// Estimates the width of text, erring on the wide side, so that labels can be placed without measuring.

const narrow = /[iIjlt.,;:'|!()[\] f·]/;
const wide = /[mwMW@%—…★☆✓✕]/;
const capitalOrDigit = /[A-Z0-9]/;

const emsOf = (letter: string) =>
  narrow.test(letter) ? 0.32 : wide.test(letter) ? 0.92 : capitalOrDigit.test(letter) ? 0.66 : 0.56;
const latin1Ems = Array.from({ length: 256 }, (_, code) => emsOf(String.fromCharCode(code)));

/** Width in px at the given font size. */
export function textWidth(text: string, size: number, { bold = false, mono = false } = {}): number {
  let ems = 0;
  for (const letter of text) {
    // Chinese, Japanese and Korean characters are full width.
    if (letter >= '\u2e80') ems += 1.05;
    else if (mono) ems += 0.61;
    else ems += latin1Ems[letter.charCodeAt(0)] ?? emsOf(letter);
  }
  return ems * size * (bold ? 1.05 : 1);
}

/** Fills lines of this width with `parts`, each of which ends where a line may break. */
export function fillLines(parts: readonly string[], width: number, size: number): string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const fits = lines.length > 0 && textWidth(`${lines.at(-1)}${part}`.trim(), size) <= width;
    lines.push(fits ? lines.pop() + part : part);
  }
  return lines;
}
