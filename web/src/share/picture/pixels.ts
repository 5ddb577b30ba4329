// Pictures as pixels: the scale of a PNG, and the animated GIF. The page and the command line each bring their own rasteriser.

import { GIFEncoder, nearestColorIndex } from 'gifenc';
import { pictureLimits } from '../../text/picture';
import { epochTones } from '../../tokens/tokens';
import { type Film, FRAME_MS, LAST_FRAME_MS } from './interval';
import { palette, type Rgb, rgbOf, type Theme } from './palette';
import { GLOW } from './pen';
import { type Picture, picture, type Shot, sizesOf } from './picture';

/** Safari draws no larger canvas than the first. */
const [MOST_PNG_PIXELS, MOST_GIF_PIXELS] = [16e6, 4e6];

function checkSize({ width, height }: Picture, most: number): void {
  if (width * height > most) throw new RangeError(pictureLimits.pixels(width, height, most / 1e6));
}

/** Twice the size of the SVG, for dense screens, unless that is too large. */
export function pngScale(drawn: Picture): number {
  checkSize(drawn, MOST_PNG_PIXELS);
  return 4 * drawn.width * drawn.height > MOST_PNG_PIXELS ? 1 : 2;
}

export interface GifOptions {
  theme: Theme;
  width?: number | undefined;
  /** RGBA, row by row. */
  rasterise(drawn: Picture): Promise<Uint8Array | Uint8ClampedArray>;
  /** Told the share that is done, and awaited. It throws to stop the work. */
  progress(done: number): Promise<void> | void;
}

/** One colour table serves all frames, and a frame holds only the pixels that have changed. */
export async function gif({ count, frame }: Film, options: GifOptions): Promise<Uint8Array> {
  const shots: Shot[] = [];
  while (shots.length < count) {
    shots.push(frame(shots.length));
    await options.progress((0.1 * shots.length) / count);
  }
  const [sizes, colours, encoder] = [sizesOf(shots, options.width), colourTable(options.theme), GIFEncoder()];
  const draw = (index: number) => picture(shots.slice(index, index + 1), options.theme, sizes);
  const indexed = differences(colours);
  let next = draw(0);
  checkSize(next, MOST_GIF_PIXELS);
  for (let index = 0; index < count; ) {
    const [drawn, first] = [next, index];
    // While time stands still, one frame is shown for longer.
    while (next.svg === drawn.svg && ++index < count) next = draw(index);
    encoder.writeFrame(indexed(await options.rasterise(drawn)), drawn.width, drawn.height, {
      delay: (index - first) * FRAME_MS + (index === count ? LAST_FRAME_MS : 0),
      // Disposal method 1 leaves a frame in place below the next.
      dispose: 1,
      ...(first === 0 ? { palette: [...colours, [0, 0, 0]] } : { transparent: true, transparentIndex: colours.length }),
    });
    await options.progress(0.1 + (0.9 * index) / count);
  }
  encoder.finish();
  return encoder.bytes();
}

/** Turns each frame into indexes of `colours`. The index after the last stands for a pixel that is as it was. */
function differences(colours: Rgb[]): (rgba: Uint8Array | Uint8ClampedArray) => Uint8Array {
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

/** The stage's flat colours exactly, and blends for the edges of text and lines. A quantiser would merge the pale grounds. */
function colourTable(theme: Theme): Rgb[] {
  const tones = Array.from({ length: epochTones }, (_, tone) => `epoch-${tone}`);
  const inks = ['ink', 'quiet', 'wire', 'accent', 'warning', 'error', 'good', ...tones];
  const names = [
    ...['paper', 'card', 'raised', 'line', 'hatch', 'on-epoch', GLOW, ...inks],
    ...tones.flatMap((tone) => [`${tone} 8% card`, `${tone} 14% paper`, `${tone} 20% paper`, `${tone} 40% paper`]),
    ...inks.flatMap((ink) => [25, 40, 55, 70, 85].map((percent) => `${ink} ${percent}% card`)),
  ];
  return [...new Set(names.map(palette(theme)))].map(rgbOf);
}
