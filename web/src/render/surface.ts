// A canvas that covers part of a scrolling list, at the screen's pixel density.

import { html } from './nodes';
import type { Palette } from './palette';
import { TilePaint } from './tile_paint';

/** The covered part of the list, in px. */
export interface Cover {
  width: number;
  from: number;
  height: number;
}

/** Maximum pixel ratio. More is invisible on small tiles and slow without a GPU. */
const sharpest = 2;

export class Surface {
  readonly canvas = html('canvas', '');
  readonly #context = this.canvas.getContext('2d');
  #paint: TilePaint | null = null;
  #from = 0;
  #style: { palette: Palette; em: number } | null = null;

  constructor() {
    this.canvas.setAttribute('aria-hidden', 'true');
  }

  /** Returns a context in the list's coordinates. Earlier content is kept unless the canvas has moved. */
  begin(
    { width, from, height }: Cover,
    style: { palette: Palette; em: number },
  ): { paint: TilePaint; isKept: boolean } | null {
    const context = this.#context;
    if (context === null) return null;
    const sharp = Math.min(sharpest, devicePixelRatio);
    const [across, down] = [Math.round(width * sharp), Math.round(height * sharp)];
    const { canvas } = this;
    let isKept = this.#paint !== null && from === this.#from;
    this.#from = from;
    if (canvas.width !== across || canvas.height !== down) {
      isKept = false;
      canvas.width = across;
      canvas.height = down;
      canvas.style.inlineSize = `${width}px`;
      canvas.style.blockSize = `${height}px`;
      this.#paint = null;
    }
    const place = `translateY(${from}px)`;
    if (canvas.style.transform !== place) canvas.style.transform = place;
    context.setTransform(sharp, 0, 0, sharp, 0, -from * sharp);
    if (this.#paint === null || this.#style?.palette !== style.palette || this.#style.em !== style.em) {
      this.#paint = new TilePaint(context, style.palette, style.em, sharp);
      this.#style = style;
      isKept = false;
    }
    return { paint: this.#paint, isKept };
  }
}
