// Measures text in the page's font with a canvas, which needs no layout of the page, and reports when a stage has to
// be measured again.

import type { Measure } from '../../scene/typesetting';

/**
 * Widths are measured once at this size in px, and scaled. It is the stage's smallest, because a font with optical
 * sizes, such as Apple's, has wider letters the smaller it is drawn.
 */
const REFERENCE_SIZE = 14;
/** Text may be a little wider than that, because some browsers fit its letters to whole pixels. */
const HINTING_FACTOR = 1.02;
const MAX_CACHED = 5000;

const measures = new Map<string, Measure>();

/**
 * Calls `onChange` when one of the elements may have a new size, or when a web font has arrived. Until then, text was
 * measured in its fallback. Returns a function that stops watching.
 */
export function watchSize(elements: readonly Element[], onChange: (hasNewFont: boolean) => void): () => void {
  const listeners = new AbortController();
  // Drawing may change the stage's height, which an observer must not do in its own callback.
  const observer = new ResizeObserver(() => requestAnimationFrame(() => onChange(false)));
  for (const element of elements) observer.observe(element);
  // Printing does not wait for the observer.
  addEventListener('beforeprint', () => onChange(false), { signal: listeners.signal });
  const onNewFont = () => {
    measures.clear();
    onChange(true);
  };
  document.fonts.addEventListener('loadingdone', onNewFont, { signal: listeners.signal });
  return () => {
    observer.disconnect();
    listeners.abort();
  };
}

export function measureIn(fontFamily: string): Measure {
  const measure = measures.get(fontFamily) ?? createMeasure(fontFamily);
  measures.set(fontFamily, measure);
  return measure;
}

function createMeasure(fontFamily: string): Measure {
  const regular = widthsIn(`400 ${REFERENCE_SIZE}px ${fontFamily}`);
  const bold = widthsIn(`700 ${REFERENCE_SIZE}px ${fontFamily}`);
  return (text, fontSize, isBold) => ((isBold ? bold : regular)(text) * fontSize * HINTING_FACTOR) / REFERENCE_SIZE;
}

function widthsIn(font: string): (text: string) => number {
  const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
  context.font = font;
  // Otherwise hinting rounds each letter to whole pixels, and a width does not scale with the font's size.
  context.textRendering = 'geometricPrecision';
  const widths = new Map<string, number>();
  // Most new texts differ from an earlier one only in a number, and in most fonts all digits are equally wide.
  const areDigitsAlike = context.measureText('0123456789').width === context.measureText('0000000000').width;
  const widthOf = (text: string): number => {
    const known = widths.get(text);
    if (known !== undefined) return known;
    if (widths.size > MAX_CACHED) widths.clear();
    const pattern = areDigitsAlike ? text.replace(/[1-9]/g, '0') : text;
    const width = pattern === text ? context.measureText(text).width : widthOf(pattern);
    widths.set(text, width);
    return width;
  };
  return widthOf;
}
