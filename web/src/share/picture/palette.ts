// Resolves the page's colour tokens to hex values. An exported picture cannot use a style sheet, because a strict content
// security policy allows only attributes.

import { tokens } from '../../tokens/tokens';

export type Theme = 'light' | 'dark';

/** A colour by the name of its token, `epoch-0`, or a mix of two, `epoch-0 8% card`. */
export type Palette = (name: string) => string;

export type Rgb = [number, number, number];

export const rgbOf = (hex: string) => [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16)) as Rgb;

/** As `color-mix(in srgb, …)` does. */
function mix(colour: string, percent: number, background: string): string {
  const below = rgbOf(background);
  const channels = rgbOf(colour).map((value, i) => (value * percent + (below[i] ?? 0) * (100 - percent)) / 100);
  return `#${channels.map((value) => Math.round(value).toString(16).padStart(2, '0')).join('')}`;
}

export function palette(theme: Theme): Palette {
  // The capture group that holds this theme's colour in `light-dark(light, dark)`.
  const themeGroup = theme === 'light' ? 1 : 2;
  const pairs = tokens.matchAll(/--(?:hw-)?[\w-]+: light-dark\((#\w+), (#\w+)\)/g);
  const colours = new Map(
    [...pairs].map((pair) => [pair[0].replace(/^--(hw-)?|:.*/g, ''), pair[themeGroup] as string]),
  );
  const colour: Palette = (name) => {
    const known = colours.get(name);
    if (known !== undefined) return known;
    const [, top, percent, background] = name.match(/^(\S+) (\d+)% (\S+)$/) ?? [];
    if (!top || !background) throw new Error(`There is no colour ${name}`);
    return mix(colour(top), Number(percent), colour(background));
  };
  const card = tokens.match(/--card: .*light-dark\((#\w+), (#\w+)\) (\d+)%/) as RegExpMatchArray;
  colours.set('card', mix(card[themeGroup] as string, Number(card[3]), colour('paper')));
  return colour;
}

/** A list of fonts, by the name of its token. Without quotes, which the command line's rasteriser takes for part of a name. */
export function font(name: 'font' | 'mono'): string {
  return tokens.match(new RegExp(`--hw-${name}: (.+);`))?.[1]?.replaceAll('"', '') ?? 'sans-serif';
}
