// The frame loop rests between frames where little moves.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Frames } from '../../src/model/playback';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', (work: (now: number) => void) =>
    setTimeout(() => work(performance.now()), 10),
  );
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** A loop that has run for a second with this rest, on a display that draws 10 ms after it is asked. */
function loop(rest: number) {
  const times: number[] = [];
  const frames = new Frames((now) => {
    times.push(now);
    frames.ask(rest);
  });
  frames.ask();
  vi.advanceTimersByTime(1000);
  return { frames, times };
}

test('a rest lengthens the time between frames', () => {
  for (const rest of [0, 40]) {
    const { frames, times } = loop(rest);
    expect(Number(times.at(-1)) - Number(times.at(-2))).toBe(rest + 10);
    frames.cancel();
  }
});

test('a request ends the rest, and cancelling ends the loop', () => {
  const { frames, times } = loop(80);
  vi.advanceTimersToNextTimer();
  const before = times.length;
  frames.ask();
  vi.advanceTimersByTime(10);
  expect(times).toHaveLength(before + 1);
  frames.cancel();
  vi.advanceTimersByTime(1000);
  expect(times).toHaveLength(before + 1);
});
