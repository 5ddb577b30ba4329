// The font size of a figure, and of a picture that is made from one.

import { MIN_FONT_SIZE, MIN_WIDTH } from '../../src/scene/parts/sizes';
import { FIGURE } from '../../src/scene/profile';

/** In px. `baseSize` is the stage's usual font size, which follows the user's. */
export function figureFontSize(width: number, baseSize = MIN_FONT_SIZE): number {
  const size = width >= FIGURE.minWideWidth * (baseSize + 1) ? baseSize + 1 : baseSize;
  return Math.max(MIN_FONT_SIZE, Math.floor(Math.min(size, width / MIN_WIDTH.narrow)));
}
