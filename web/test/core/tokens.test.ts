// Tests the design tokens, the page's CSS colours: each pair of text and background colour must reach the contrast of
// WCAG AA (4.5 to 1) in both themes. This is tested here because the axe accessibility checker misses text in drawings.

import { describe, expect, it } from 'vitest';
import { boxLooks, pathLooks } from '../../src/tokens/looks';
import { tokens } from '../../src/tokens/tokens';

const themes = ['light', 'dark'] as const;
type Theme = (typeof themes)[number];

/** The red, green and blue of a custom property, each from 0 to 1. */
function propertyColour(property: string, theme: Theme): number[] {
  return evaluate(tokens.match(new RegExp(`${property}: (.*?);`))?.[1] ?? property, theme);
}

function evaluate(css: string, theme: Theme): number[] {
  const [, base, top, percent] = css.match(/^color-mix\(in srgb, var\(([\w-]+)\), (.*) (\d+)%\)$/) ?? [];
  if (base && top) return mix(evaluate(top, theme), Number(percent) / 100, propertyColour(base, theme));
  const [, light, dark] = css.match(/^light-dark\(#(\w{6}), #(\w{6})\)$/) ?? [];
  const hex = theme === 'light' ? light : dark;
  if (!hex) throw new Error(`can't read the colour ${css}`);
  return [0, 2, 4].map((at) => Number.parseInt(hex.slice(at, at + 2), 16) / 255);
}

const colour = (name: string, theme: Theme) => propertyColour(`--hw-${name}`, theme);

/** Relative luminance of sRGB channels from 0 to 1, by the formula of WCAG. */
function luminance(channels: number[]): number {
  const [r = 0, g = 0, b = 0] = channels.map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

/** The contrast ratio, by the formula of WCAG. */
function contrast(first: number[], second: number[]): number {
  const [dark = 0, light = 0] = [luminance(first), luminance(second)].sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

const backgrounds = ['paper', 'raised', 'panel'];
const textColours = ['ink', 'quiet', 'accent', 'warning', 'error'];
/** [text, background] */
const pairs = [
  ...backgrounds.flatMap((background) => textColours.map((text) => [text, background])),
  ['paper', 'error'],
  ['paper', 'warning'],
  ['paper', 'ink'],
  ['on-accent', 'accent'],
  ['quiet', 'hatch'],
  ['warning', 'hatch'],
] as [string, string][];

/** As `color-mix(in srgb, …)` does. */
const mix = (top: number[], share: number, background: number[]) =>
  top.map((channel, index) => share * channel + (1 - share) * (background[index] ?? 0));

describe.each(themes)('in the %s theme', (theme) => {
  // WCAG asks 3 to 1 of graphics.
  it('a lane and a request are mixed from the colour of wires, and stand out against a card', () => {
    const card = propertyColour('--card', theme);
    const { fetchWire, restingFetchWire, tapeFetchWire, thinFetchWire } = pathLooks;
    for (const { stroke } of [fetchWire, restingFetchWire, tapeFetchWire, thinFetchWire, boxLooks.request]) {
      const [, percent] = stroke.match(/^wire (\d+)% ink$/) ?? [];
      const lane = mix(colour('wire', theme), Number(percent) / 100, colour('ink', theme));
      expect(contrast(lane, card)).toBeGreaterThanOrEqual(3);
      expect(contrast(lane, colour('line', theme))).toBeGreaterThanOrEqual(3);
    }
  });

  it('a secondary note is readable in the water of a replica that is out of sync', () => {
    const over = (background: number[], css: string) => {
      const [name = '', percent = ''] = css.split(' ');
      const top = name === 'water' ? propertyColour('--water', theme) : colour(name, theme);
      return mix(top, Number.parseFloat(percent) / 100, background);
    };
    const row = [boxLooks.outOfSyncTint.fill, boxLooks.water.fill].reduce(over, propertyColour('--card', theme));
    expect(contrast(over(colour('ink', theme), boxLooks.muted.colour), row)).toBeGreaterThanOrEqual(4.5);
  });

  it.each(pairs)('%s is readable on %s', (text, background) => {
    expect(contrast(colour(text, theme), colour(background, theme))).toBeGreaterThanOrEqual(4.5);
  });
});
