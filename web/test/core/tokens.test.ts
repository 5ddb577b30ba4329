// Tests the design tokens, the page's CSS colours: each pair of text and background colour must reach the contrast of
// WCAG AA (4.5 to 1) in both themes. This is tested here because the axe accessibility checker misses text in drawings.
// The values are those of an export, and colours.browser.test.mjs compares the page's with them.

import { describe, expect, it } from 'vitest';
import { hexColour, rgbOf } from '../../features/share/picture/palette';
import { boxLooks, type Look, pathLooks } from '../../src/tokens/looks';

const themes = ['light', 'dark'] as const;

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

const WATER = boxLooks.water.fill.replace('transparent', 'card');

describe.each(themes)('in the %s theme', (theme) => {
  const contrastOf = (...names: [string, string]) => {
    const [first = [], second = []] = names.map((name) => rgbOf(hexColour(name, theme)).map((value) => value / 255));
    return contrast(first, second);
  };

  // WCAG asks 3 to 1 of graphics.
  it('a lane and a request stand out against a card', () => {
    const { fetchWire, restingFetchWire, tapeFetchWire, thinFetchWire } = pathLooks;
    for (const { stroke } of [fetchWire, restingFetchWire, tapeFetchWire, thinFetchWire, boxLooks.request]) {
      expect(contrastOf(stroke, 'card')).toBeGreaterThanOrEqual(3);
      expect(contrastOf(stroke, 'line')).toBeGreaterThanOrEqual(3);
    }
  });

  it.each([WATER, boxLooks.water.fill.replace('transparent', 'paper'), 'paper'])(
    'a mark of a tape, which has no letter, stands out against %s',
    (ground) => {
      expect(contrastOf(pathLooks.safeMark.fill, ground)).toBeGreaterThanOrEqual(3);
    },
  );

  it('the text of every look is readable on its fill, or without one on a card, in the water and on the page', () => {
    const faint = Object.entries<Look>(boxLooks).filter(
      ([, { colour, fill }]) =>
        colour && (fill ? [fill] : ['card', WATER, 'paper']).some((it) => contrastOf(colour, it) < 4.5),
    );
    expect(faint).toEqual([]);
  });

  it.each(pairs)('%s is readable on %s', (text, background) => {
    expect(contrastOf(text, background)).toBeGreaterThanOrEqual(4.5);
  });
});
