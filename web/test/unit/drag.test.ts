// Dragging a connection on the stage sideways adds latency to it.

import { expect, it } from 'vitest';
import { latencyAt } from '../../src/render/drag';

it.each([
  [0, 0],
  [11, 0],
  [12, 1],
  [50, 25],
  [100, 100],
  [123, 150],
  [320, 1000],
])('a line dragged %d px sideways takes %d ms longer', (pixels, ms) => {
  expect(latencyAt(pixels)).toBe(ms);
});
