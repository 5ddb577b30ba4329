// @ts-check
// A clock for animations that only the test moves. Nothing plays on behind a test's back on a busy machine, and a minute of
// playing does not take a minute. The page reads the time from its animation frames only, so timers are left alone.

import assert from 'node:assert/strict';

/** @import { Locator, Page } from 'playwright-core' */

/** The longest step that the page takes in one frame. */
const FRAME_MS = 100;
/** Of playing, before `playUntil` gives up. */
const LONGEST_PLAY_MS = 600_000;

/**
 * Call it before the page is loaded. Frames still come, but all with the same time.
 * @param {Page} page
 */
export function driveClock(page) {
  return page.addInitScript(() => {
    const [request, cancel] = [requestAnimationFrame, cancelAnimationFrame];
    const pending = new Map();
    let now = 0;
    /** @param {number} id */
    const call = (id) => {
      const callback = pending.get(id);
      cancelAnimationFrame(id);
      callback?.(now);
    };
    globalThis.requestAnimationFrame = (callback) => {
      const id = request(() => call(id));
      pending.set(id, callback);
      return id;
    };
    globalThis.cancelAnimationFrame = (id) => {
      pending.delete(id);
      cancel(id);
    };
    /** @param {number} ms */
    const nextFrame = (ms) => {
      now += ms;
      for (const id of [...pending.keys()]) call(id);
    };
    Object.assign(globalThis, { nextFrame });
  });
}

/**
 * Lets so many milliseconds of animation pass.
 * @param {Page} page
 * @param {number} ms
 */
export function playFor(page, ms) {
  return page.evaluate(
    async ({ frames, each }) => {
      // Awaiting lets the page's microtasks run between frames, as they would.
      for (let i = 0; i < frames; i++) await Reflect.get(globalThis, 'nextFrame')(each);
    },
    { frames: Math.ceil(ms / FRAME_MS), each: FRAME_MS },
  );
}

/**
 * Lets the page play until a locator is visible, or until a function gives true.
 * @param {Page} page
 * @param {Locator | (() => Promise<boolean>)} goal
 */
export async function playUntil(page, goal) {
  const isReached = typeof goal === 'function' ? goal : () => goal.first().isVisible();
  const stride = 3 * FRAME_MS;
  for (let played = 0; !(await isReached()); played += stride) {
    assert.ok(played < LONGEST_PLAY_MS, `playing never led to ${goal}`);
    await playFor(page, stride);
  }
}
