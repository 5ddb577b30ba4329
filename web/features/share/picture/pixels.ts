// Raster export: the scale of a PNG, and the encoding of an animated GIF. The page and the command line each supply
// their own rasteriser.

import { GIFEncoder, nearestColorIndex } from 'gifenc';
import { shareLabels } from '../../../src/text/labels/share';
import type { Words } from '../../../src/text/words';
import { boxLooks } from '../../../src/tokens/looks';
import { type AnimationFrames, FRAME_MS, LAST_FRAME_MS } from './interval';
import { hexColour, rgbOf, type Theme } from './palette';
import { commonSizes, type Picture, renderPicture, type Shot } from './picture';

/** Safari cannot draw a canvas above the PNG limit. */
const MAX_PNG_PIXELS = 16e6;
const MAX_GIF_PIXELS = 4e6;

/** The share of a GIF's progress bar that capturing its shots (the moments to draw) takes. The rest is for encoding. */
const CAPTURE_SHARE = 0.1;

function checkSize(words: Words, { width, height }: Picture, maxPixels: number): void {
  if (width * height > maxPixels)
    throw new RangeError(shareLabels(words).tooManyPixels({ width, height, millions: maxPixels / 1e6 }));
}

/** Twice the size of the SVG, for dense screens, unless that is too large. */
export function pngScale(words: Words, picture: Picture): number {
  checkSize(words, picture, MAX_PNG_PIXELS);
  return 2 * picture.width * (2 * picture.height) > MAX_PNG_PIXELS ? 1 : 2;
}

export interface GifOptions {
  theme: Theme;
  /** The stage's width in px. */
  width?: number | undefined;
  /** Returns the picture's pixels as RGBA, row by row. */
  rasterise(picture: Picture): Promise<Uint8Array | Uint8ClampedArray>;
  /** Called with the completed share (0 to 1), and awaited. It may throw to cancel. */
  onProgress(share: number): Promise<void> | void;
}

/** One colour table serves all frames, and a frame holds only the pixels that have changed. */
export async function encodeGif(
  words: Words,
  { count, shotAt }: AnimationFrames,
  options: GifOptions,
): Promise<Uint8Array> {
  const shots: Shot[] = [];
  while (shots.length < count) {
    shots.push(shotAt(shots.length));
    await options.onProgress((CAPTURE_SHARE * shots.length) / count);
  }
  const sizes = commonSizes(shots, options.width);
  const colours = colourTable(options.theme);
  const encoder = GIFEncoder();
  const draw = (index: number) => renderPicture(words, shots.slice(index, index + 1), options.theme, sizes);
  const toIndexes = frameIndexer(colours);
  let next = draw(0);
  checkSize(words, next, MAX_GIF_PIXELS);
  for (let index = 0; index < count;) {
    const picture = next;
    const first = index;
    // Advances to the next frame that differs. The identical ones before it are written as one, which is shown for
    // longer.
    while (next.svg === picture.svg && ++index < count) next = draw(index);
    encoder.writeFrame(toIndexes(await options.rasterise(picture)), picture.width, picture.height, {
      delay: (index - first) * FRAME_MS + (index === count ? LAST_FRAME_MS : 0),
      // Disposal method 1 leaves a frame in place below the next.
      dispose: 1,
      // Only the first frame has the colour table. The black at its end becomes the transparent index of later frames.
      ...(first === 0 ? { palette: [...colours, [0, 0, 0]] } : { transparent: true, transparentIndex: colours.length }),
    });
    await options.onProgress(CAPTURE_SHARE + ((1 - CAPTURE_SHARE) * index) / count);
  }
  encoder.finish();
  return encoder.bytes();
}

/**
 * Returns a function that maps each successive frame to indexes into `colours`, and an unchanged pixel to
 * `colours.length`.
 */
function frameIndexer(colours: number[][]): (rgba: Uint8Array | Uint8ClampedArray) => Uint8Array {
  const nearest = new Map<number, number>();
  let previous: Uint32Array = new Uint32Array();
  return (rgba) => {
    const pixels = new Uint32Array(rgba.buffer, rgba.byteOffset, rgba.length / 4);
    const indexes = new Uint8Array(pixels.length).fill(colours.length);
    for (let at = 0; at < pixels.length; at++) {
      const pixel = pixels[at] as number;
      if (pixel === previous[at]) continue;
      if (!nearest.has(pixel)) nearest.set(pixel, nearestColorIndex(colours, [...rgba.subarray(4 * at, 4 * at + 3)]));
      indexes[at] = nearest.get(pixel) as number;
    }
    previous = pixels;
    return indexes;
  };
}

/**
 * The stage's exact flat colours, and blends for anti-aliased edges. Automatic quantisation would merge the pale
 * backgrounds.
 */
function colourTable(theme: Theme): number[][] {
  const inks = ['ink', 'quiet', 'wire', 'accent', 'warning', 'error'];
  const grounds = ['paper', 'card', 'raised', 'panel', 'line', 'hatch'];
  const names = [
    ...[...grounds, 'on-accent', 'record', 'on-record', 'mark', 'at-risk', 'rejection', 'isr', ...inks],
    ...[35, 70].flatMap((percent) => [`on-record ${percent}% record`, `on-amber ${percent}% at-risk`]),
    boxLooks.outOfSyncTint.fill.replace('transparent', 'card'),
    ...[35, 70].map((percent) => `amber ${percent}% card`),
    // The water is translucent.
    ...[...grounds, 'ink'].map((ground) => boxLooks.water.fill.replace('transparent', ground)),
    ...inks.flatMap((ink) => [25, 40, 55, 70, 85].map((percent) => `${ink} ${percent}% card`)),
  ];
  return [...new Set(names.map((name) => hexColour(name, theme)))].map(rgbOf);
}
