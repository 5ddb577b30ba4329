// A playback schedule maps wall time (ms) to places in the run (position, model time in µs) and back.
// In a travel segment model time advances, in a hold it stands still, and a fold skips a long wait.

import { describe, expect, it } from 'vitest';
import type { Mark } from '../../src/engine/view';
import { pointAt, ScheduleBuilder, wallMsAt } from '../../src/model/schedule';

const mark = (position: number, time: number): Mark => ({ position, time });

/** From (10, 0) to (14, 1000) in 100 ms, a hold of 50 ms, then a fold to (30, 9_001_000) in 200 ms. */
function schedule() {
  return new ScheduleBuilder(mark(10, 0))
    .add('travel', mark(14, 1000), 100)
    .add('hold', mark(14, 1000), 50)
    .add('fold', mark(30, 9_001_000), 200);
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
  ])('at %d ms is time %d between positions %d and %d', (wall, time, minPosition, maxPosition) => {
    expect(pointAt(schedule(), wall)).toMatchObject({ time, minPosition, maxPosition });
  });
});

describe('the wall time of a place', () => {
  it('is the start of a hold, or on leaving its end', () => {
    expect(wallMsAt(schedule(), mark(14, 1000))).toBe(100);
    expect(wallMsAt(schedule(), mark(14, 1000), 'leaving')).toBe(150);
  });

  it('is interpolated within a segment', () => {
    expect(wallMsAt(schedule(), mark(12, 500))).toBe(50);
    expect(wallMsAt(schedule(), mark(20, 4_501_000), 'leaving')).toBe(250);
  });

  it('is the inverse of pointAt', () => {
    for (let wall = 0; wall <= 350; wall += 7) {
      const place = pointAt(schedule(), wall);
      if (place === undefined || place.segment.mode === 'hold') continue;
      expect(wallMsAt(schedule(), mark(place.minPosition, place.time), 'leaving')).toBeCloseTo(wall, 6);
    }
  });

  it('is clamped to the schedule', () => {
    expect(wallMsAt(schedule(), mark(2, -50))).toBe(0);
    expect(wallMsAt(schedule(), mark(99, 99_000_000))).toBe(350);
  });
});
