// Builds SVG markup as text. Every plain string is escaped, because record keys, values, and topic and client names may contain
// anything.

/** Text that is already markup. */
export class Markup {
  constructor(readonly text: string) {}
}

export type Attributes = Record<string, string | number | null>;

/** Attributes that are null are left out. */
export function element(name: string, attributes: Attributes, ...children: (Markup | string)[]): Markup {
  const written = Object.entries(attributes)
    .filter(([, value]) => value !== null)
    .map(([key, value]) => ` ${key}="${escaped(String(value))}"`)
    .join('');
  const inside = children.map((child) => (typeof child === 'string' ? escaped(child) : child.text)).join('');
  return new Markup(inside === '' ? `<${name}${written}/>` : `<${name}${written}>${inside}</${name}>`);
}

const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };

/** Escapes a string for text or attribute values in XML and HTML. */
export function escaped(text: string): string {
  return plain(text).replace(/[&<>"']/g, (letter) => entities[letter] as string);
}

/**
 * Replaces with U+FFFD the characters that are invalid in XML or would reorder nearby text: control characters, lone surrogates
 * and bidirectional controls.
 */
export function plain(text: string): string {
  const wrong = /[\p{Cc}\p{Cs}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;
  return text.replace(wrong, (letter) => (letter === '\n' || letter === '\t' ? ' ' : '\ufffd'));
}
