// Places every popover and menu. Sizes are in screen pixels, within the window.

import type { ScreenRect } from '../model/store/intent';
import { clamp } from '../scene/geometry';
import { scaleOf } from './nodes';

const GAP = 6;
/** To the window's edges. */
const MARGIN = 8;

/**
 * Puts an open popover or dialog below its anchor, or else above it, or else beside it. It stays within `bounds`, which
 * default to the window's. Its style sheet must read `--left` and `--top`.
 */
export function placeNear(element: HTMLElement, anchor: ScreenRect, bounds: Partial<ScreenRect> = {}): void {
  const area = { left: MARGIN, top: MARGIN, right: innerWidth - MARGIN, bottom: innerHeight - MARGIN, ...bounds };
  const { width, height } = element.getBoundingClientRect();
  const maxTop = Math.max(area.top, area.bottom - height);
  const top = [anchor.bottom + GAP, anchor.top - GAP - height].find((top) => top >= area.top && top <= maxTop);
  const left = clamp(
    top === undefined ? anchor.right + GAP : anchor.left,
    area.left,
    Math.max(area.left, area.right - width),
  );
  const scale = scaleOf(element);
  element.style.setProperty('--left', `${left / scale}px`);
  element.style.setProperty('--top', `${(top ?? maxTop) / scale}px`);
}
