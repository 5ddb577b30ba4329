// The frame loop can delay frames while little moves.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FrameScheduler } from '../../src/model/playback';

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

/** A loop that has run for a second with this delay between frames, on a display that draws 10 ms after it is asked. */
function runLoop(delayMs: number) {
  const times: number[] = [];
  const frames = new FrameScheduler((now) => {
    times.push(now);
    frames.request(delayMs);
  });
  frames.request();
  vi.advanceTimersByTime(1000);
  return { frames, times };
}

test('a delay lengthens the time between frames', () => {
  for (const delayMs of [0, 40]) {
    const { frames, times } = runLoop(delayMs);
    expect(Number(times.at(-1)) - Number(times.at(-2))).toBe(delayMs + 10);
    frames.cancel();
  }
});

test('a request cancels the delay, and cancelling ends the loop', () => {
  const { frames, times } = runLoop(80);
  vi.advanceTimersToNextTimer();
  const before = times.length;
  frames.request();
  vi.advanceTimersByTime(10);
  expect(times).toHaveLength(before + 1);
  frames.cancel();
  vi.advanceTimersByTime(1000);
  expect(times).toHaveLength(before + 1);
});
