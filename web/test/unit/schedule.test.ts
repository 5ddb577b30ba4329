// A playback schedule maps wall time (ms) to places in the run (position, model time in µs) and back.
// In a travel segment model time advances, in a hold it stands still, and a fold skips a long wait.

import { describe, expect, it } from 'vitest';
import type { Mark } from '../../src/engine/view';
import { placeAt, ScheduleBuilder, wallOf } from '../../src/model/schedule';

const mark = (position: number, time: number): Mark => ({ position, time });

/** From (10, 0) to (14, 1000) in 100 ms, a hold of 50 ms, then a fold to (30, 9_001_000) in 200 ms. */
function schedule() {
  const builder = new ScheduleBuilder(mark(10, 0));
  builder.go('travel', mark(14, 1000), 100);
  builder.go('hold', mark(14, 1000), 50);
  builder.go('fold', mark(30, 9_001_000), 200);
  return builder.build();
}

describe('a place at a wall time', () => {
  it.each([
    [0, 0, 10, 13],
    [50, 500, 10, 13],
    // What happens at 1000 is shown when the hold begins, not before.
    [100, 1000, 14, 14],
    [149, 1000, 14, 14],
    [250, 4_501_000, 14, 29],
    [350, 9_001_000, 30, 30],
    // Wall times outside the schedule are clamped.
    [-5, 0, 10, 13],
    [999, 9_001_000, 30, 30],
  ])('at %d ms is time %d between positions %d and %d', (wall, time, least, most) => {
    expect(placeAt(schedule(), wall)).toMatchObject({ time, least, most });
  });
});

describe('the wall time of a place', () => {
  it('is the start of a hold, or with `last` its end', () => {
    expect(wallOf(schedule(), mark(14, 1000))).toBe(100);
    expect(wallOf(schedule(), mark(14, 1000), true)).toBe(150);
  });

  it('is interpolated within a segment', () => {
    expect(wallOf(schedule(), mark(12, 500))).toBe(50);
    expect(wallOf(schedule(), mark(20, 4_501_000), true)).toBe(250);
  });

  it('is the inverse of placeAt', () => {
    for (let wall = 0; wall <= 350; wall += 7) {
      const place = placeAt(schedule(), wall);
      if (place === undefined || place.segment.mode === 'hold') continue;
      expect(wallOf(schedule(), mark(place.least, place.time), true)).toBeCloseTo(wall, 6);
    }
  });

  it('is clamped to the schedule', () => {
    expect(wallOf(schedule(), mark(2, -50))).toBe(0);
    expect(wallOf(schedule(), mark(99, 99_000_000))).toBe(350);
  });
});
