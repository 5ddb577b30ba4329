// Reads the page's colours and fonts from the CSS text `tokens`. An exported picture cannot use a style sheet, because
// a strict content security policy allows only attributes.

import { tokens } from '../../../src/tokens/tokens';

export type Theme = 'light' | 'dark';

/** Matches `--hw-ink: light-dark(#111111, #eeeeee)`. */
const COLOUR_TOKEN = /--(?:hw-)?([\w-]+): light-dark\((#\w+), (#\w+)\)/g;

/** Light, and dark. The page mixes the last ones from properties that a host may set, and an export has no host. */
const COLOURS: Record<string, (string | undefined)[]> = {
  ...Object.fromEntries([...tokens.matchAll(COLOUR_TOKEN)].map(([, name, ...values]) => [name, values])),
  card: ['#ffffff', '#20242c'],
  record: ['#8fb8ef', '#3e6a9e'],
  'on-record': ['#0e2d54', '#ffffff'],
  mark: ['#4f86cf', '#5a8cc7'],
  'at-risk': ['#f5a623', '#f5b54d'],
};

const ALIASES: Record<string, string> = { data: 'accent', paper: 'page' };

/** Returns `#rrggbb` for the name of a token, such as `ink`, or for a mix of two, such as `accent 8% card`. */
export function hexColour(name: string, theme: Theme): string {
  const [, top, percent, background] = name.match(/^(\S+) (\d+)% (\S+)$/) ?? [];
  if (top && background) return mix(hexColour(top, theme), Number(percent), hexColour(background, theme));
  const colour = COLOURS[ALIASES[name] ?? name]?.[Number(theme === 'dark')];
  if (colour === undefined) throw new Error(`There is no colour ${name}`);
  return colour;
}

export const rgbOf = (hex: string) => [1, 3, 5].map((start) => Number.parseInt(hex.slice(start, start + 2), 16));

/** Mixes two colours as `color-mix(in srgb, …)` does. */
function mix(colour: string, percent: number, background: string): string {
  const backgroundRgb = rgbOf(background);
  const channels = rgbOf(colour).map((value, i) => (value * percent + (backgroundRgb[i] ?? 0) * (100 - percent)) / 100);
  return `#${channels.map((value) => Math.round(value).toString(16).padStart(2, '0')).join('')}`;
}

/** A token's list of fonts. It has no quotes, because the command line's rasteriser takes them for part of a name. */
export function fontFamily(token: 'font' | 'mono'): string {
  return tokens.match(new RegExp(`--hw-${token}: (.+);`))?.[1]?.replaceAll('"', '') ?? 'sans-serif';
}
