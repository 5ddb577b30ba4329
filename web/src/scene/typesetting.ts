// Fits text to a width. The page measures with its own font, and an export with the widest font that a viewer may have.

/** The width in px of one line at a font size in px. */
export type Measure = (text: string, fontSize: number, isBold?: boolean) => number;

/** The font sizes in px: `em` for names and as the unit of lengths, `small` for all other text. */
export interface Typography {
  em: number;
  small: number;
  measure: Measure;
}

export type Fits = (line: string) => boolean;

export function fitsIn(width: number, { measure, small }: Typography, isBold = false, fontSize = small): Fits {
  return (line) => measure(line, fontSize, isBold) <= width;
}

/** The width of the widest of these lines in bold type. */
export const widestOf = (lines: readonly string[], { measure, small }: Typography, fontSize = small): number =>
  Math.max(0, ...lines.map((line) => measure(line, fontSize, true)));

const BREAKS = [
  // After a space, hyphen, dot or underscore, but not before a final number, within a decimal one, or before a unit.
  /(?<=[^_][ _.-])(?=[^ ])(?!\d+\b\.?$|(?<=\d\.)\d|(?<=\d )(?:(?:[KMG]?B|[mµ]?s)\b|%))/,
  /(?<= )(?=\d)/,
  // After a Chinese character.
  /(?<=[\u2e80-\ud7ff，：])(?![，：、）])/,
  // Within CamelCase.
  /(?<=[a-z]{2})(?=[A-Z])/,
];

/** Where a line may break. */
const BREAK = new RegExp(BREAKS.map(({ source }) => source).join('|'));

const ERROR_NAME = /(?<= )([A-Z]+(?:_[A-Z]+)+)(?= |$)/;

/** The lines of a text. A word that is wider than a line gets a line of its own, which does not fit. */
export function wrap(text: string, fits: Fits): string[] {
  if (text.includes('\n')) return text.split('\n').flatMap((paragraph) => wrap(paragraph, fits));
  if (fits(text)) return [text];
  const lines: string[] = [];
  // `split` puts the names of errors at the odd indexes. One is broken only if it does not fit a line of its own.
  for (const [index, part] of text.split(ERROR_NAME).entries())
    for (const word of index % 2 === 1 && fits(part) ? [part] : part.split(BREAK).filter(Boolean)) {
      const continues = lines.length > 0 && fits(`${lines.at(-1)}${word}`.trimEnd());
      lines.push(continues ? lines.pop() + word : word);
    }
  return lines.map((line) => line.trimEnd());
}

/** The share of a shortened name that comes from its beginning. */
const HEAD_SHARE = 0.4;
const MIN_LENGTH_WITH_HEAD = 7;

/** A name without some of its words, the longest first. Each keeps the last word, and the last digit. */
function withFewerWords(name: string): string[] {
  const [first = '', ...rest] = name.split(/(?<=[-_.…])(?=.)/);
  const endings = rest.map((_, index) => rest.slice(index).join(''));
  const telling = endings.filter((it) => it.length > 2 && !it.includes('…') && /\d/.test(it) === /\d/.test(name));
  const all = telling.flatMap((ending) => [`${first.slice(0, -1)}…${ending}`, `…${ending}`]);
  return all.sort((a, b) => b.length - a.length);
}

/**
 * Cuts words out of a name so that it fits, or else letters out of its middle. More of its end stays, because that
 * tells neighbours apart.
 */
export function shorten(name: string, fits: Fits): string {
  if (fits(name)) return name;
  const ofWholeWords = withFewerWords(name).find(fits);
  if (ofWholeWords !== undefined) return ofWholeWords;
  const characters = [...name];
  const withLength = (length: number) => {
    // Before a number, a letter or two say less than another digit.
    const head = length < MIN_LENGTH_WITH_HEAD && /\d$/.test(name) ? 0 : Math.floor(HEAD_SHARE * length);
    const start = characters.slice(0, head).join('');
    const end = characters.slice(head - length).join('');
    // The engine has already cut the middle out of a very long key.
    return `${start.replace(/….*/, '')}…${end.replace(/.*…/, '')}`;
  };
  let length = 1;
  for (let tooLong = characters.length; length + 1 < tooLong;) {
    const between = Math.floor((length + tooLong) / 2);
    if (fits(withLength(between))) length = between;
    else tooLong = between;
  }
  return fits(withLength(length)) ? withLength(length) : '…';
}

/** A name with an ending that is never cut. */
export const shortenBefore = (name: string, ending: string, fits: Fits): string =>
  shorten(name, (start) => fits(start + ending)) + ending;

/** The first wording that fits, or else what fits of the last. */
export const fittingWording = (wordings: readonly string[], fits: Fits): string =>
  wordings.find(fits) ?? shorten(wordings.at(-1) ?? '', fits);

/** A record's key without the control characters that would reverse or break the text around it. */
export const printable = (key: string): string => key.replace(/[\p{Cc}\p{Bidi_Control}]/gu, '\ufffd');

/** A number in full, and then as short as it gets. */
export const numerals = (count: number): string[] =>
  count < 1000 ? [`${count}`] : [`${count}`, `${Math.floor(count / 1000)}k`];
