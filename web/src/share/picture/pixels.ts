// Raster export: the scale of a PNG, and the encoding of an animated GIF. The page and the command line each supply their own
// rasteriser.

import { GIFEncoder, nearestColorIndex } from 'gifenc';
import { pictureLimits } from '../../text/picture';
import { epochTones } from '../../tokens/tokens';
import { type Film, FRAME_MS, LAST_FRAME_MS } from './interval';
import { palette, type Rgb, rgbOf, type Theme } from './palette';
import { HIGHLIGHT } from './pen';
import { type Picture, picture, type Shot, sizesOf } from './picture';

/** Safari cannot draw a canvas above the PNG limit. */
const [MAX_PNG_PIXELS, MAX_GIF_PIXELS] = [16e6, 4e6];

/** The shares of a GIF's progress bar. */
const [CAPTURE_SHARE, ENCODE_SHARE] = [0.1, 0.9];

function checkSize({ width, height }: Picture, most: number): void {
  if (width * height > most) throw new RangeError(pictureLimits.pixels(width, height, most / 1e6));
}

/** Twice the size of the SVG, for dense screens, unless that is too large. */
export function pngScale(drawn: Picture): number {
  checkSize(drawn, MAX_PNG_PIXELS);
  return 4 * drawn.width * drawn.height > MAX_PNG_PIXELS ? 1 : 2;
}

export interface GifOptions {
  theme: Theme;
  width?: number | undefined;
  /** RGBA, row by row. */
  rasterise(drawn: Picture): Promise<Uint8Array | Uint8ClampedArray>;
  /** Called with the completed share (0 to 1), and awaited. It may throw to cancel. */
  progress(done: number): Promise<void> | void;
}

/** One colour table serves all frames, and a frame holds only the pixels that have changed. */
export async function gif({ count, frame }: Film, options: GifOptions): Promise<Uint8Array> {
  const shots: Shot[] = [];
  while (shots.length < count) {
    shots.push(frame(shots.length));
    await options.progress((CAPTURE_SHARE * shots.length) / count);
  }
  const [sizes, colours, encoder] = [sizesOf(shots, options.width), colourTable(options.theme), GIFEncoder()];
  const draw = (index: number) => picture(shots.slice(index, index + 1), options.theme, sizes);
  const toIndexes = frameIndexer(colours);
  let next = draw(0);
  checkSize(next, MAX_GIF_PIXELS);
  for (let index = 0; index < count; ) {
    const [drawn, first] = [next, index];
    // While time stands still, one frame is shown for longer.
    while (next.svg === drawn.svg && ++index < count) next = draw(index);
    encoder.writeFrame(toIndexes(await options.rasterise(drawn)), drawn.width, drawn.height, {
      delay: (index - first) * FRAME_MS + (index === count ? LAST_FRAME_MS : 0),
      // Disposal method 1 leaves a frame in place below the next.
      dispose: 1,
      ...(first === 0 ? { palette: [...colours, [0, 0, 0]] } : { transparent: true, transparentIndex: colours.length }),
    });
    await options.progress(CAPTURE_SHARE + (ENCODE_SHARE * index) / count);
  }
  encoder.finish();
  return encoder.bytes();
}

/**
 * Returns a function that maps each successive frame to indexes into `colours`. The index `colours.length` means that the pixel
 * is unchanged.
 */
function frameIndexer(colours: Rgb[]): (rgba: Uint8Array | Uint8ClampedArray) => Uint8Array {
  const nearest = new Map<number, number>();
  let before: Uint32Array | null = null;
  return (rgba) => {
    const pixels = new Uint32Array(rgba.buffer, rgba.byteOffset, rgba.length / 4);
    const indexes = new Uint8Array(pixels.length).fill(colours.length);
    for (let at = 0; at < pixels.length; at++) {
      const pixel = pixels[at] as number;
      if (before !== null && pixel === before[at]) continue;
      if (!nearest.has(pixel)) nearest.set(pixel, nearestColorIndex(colours, [...rgba.subarray(4 * at, 4 * at + 3)]));
      indexes[at] = nearest.get(pixel) as number;
    }
    before = pixels;
    return indexes;
  };
}

/** The stage's exact flat colours, and blends for anti-aliased edges. Automatic quantisation would merge the pale backgrounds. */
function colourTable(theme: Theme): Rgb[] {
  const tones = Array.from({ length: epochTones }, (_, tone) => `epoch-${tone}`);
  const inks = ['ink', 'quiet', 'wire', 'accent', 'warning', 'error', 'good', ...tones];
  const names = [
    ...['paper', 'card', 'raised', 'panel', 'line', 'hatch', 'on-epoch', HIGHLIGHT, ...inks],
    ...tones.flatMap((tone) => [`${tone} 8% card`, `${tone} 14% paper`, `${tone} 20% paper`, `${tone} 40% paper`]),
    ...inks.flatMap((ink) => [25, 40, 55, 70, 85].map((percent) => `${ink} ${percent}% card`)),
  ];
  return [...new Set(names.map(palette(theme)))].map(rgbOf);
}
