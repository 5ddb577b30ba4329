// Measures text in the page's font with a canvas, which needs no layout of the page.

import type { Measure } from '../../scene/typesetting';

/** Widths are measured once at this size in px, and scaled. */
const REFERENCE_SIZE = 100;
/** Small text is a little wider than that, because its letters are fitted to whole pixels on some systems. */
const HINTING_FACTOR = 1.02;
const MAX_CACHED = 5000;

const measures = new Map<string, Measure>();

export function measureIn(fontFamily: string): Measure {
  const measure = measures.get(fontFamily) ?? createMeasure(fontFamily);
  measures.set(fontFamily, measure);
  return measure;
}

function createMeasure(fontFamily: string): Measure {
  const [regular, bold] = [400, 700].map((weight) => {
    const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
    context.font = `${weight} ${REFERENCE_SIZE}px ${fontFamily}`;
    const widths = new Map<string, number>();
    return (text: string) => {
      if (widths.size > MAX_CACHED) widths.clear();
      const width = widths.get(text) ?? context.measureText(text).width;
      widths.set(text, width);
      return width;
    };
  });
  return (text, fontSize, isBold) =>
    (((isBold ? bold : regular)?.(text) ?? 0) * fontSize * HINTING_FACTOR) / REFERENCE_SIZE;
}
