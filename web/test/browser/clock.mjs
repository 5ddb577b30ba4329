// @ts-check
// A clock for animations that only the test moves. Nothing plays on behind a test's back on a busy machine, and a
// minute of playing does not take a minute. The page reads the time from its animation frames only, so timers are left
// alone.

import assert from 'node:assert/strict';

/** @import { Locator, Page } from 'playwright-core' */

/** The longest step that the page takes in one frame. */
const FRAME_MS = 100;
/** How often `playUntil` looks for its goal before it gives up. */
const MOST_LOOKS = 2000;

/**
 * Call it before the page is loaded. Frames still come, but all with the same time. An animation asks for each frame
 * during the one before, and would draw the same picture sixty times a second, so after its first frames it gets only
 * two a second.
 * @param {Page} page
 */
export function driveClock(page) {
  return page.addInitScript(() => {
    const PROMPT_FRAMES = 3;
    const LATE_FRAME_MS = 500;
    const request = requestAnimationFrame;
    const cancel = cancelAnimationFrame;
    /** @type {Map<number, { callback: FrameRequestCallback, framesBefore: number, frame?: number, timer?: number }>} */
    const pending = new Map();
    let now = 0;
    let lastId = 0;
    /** During a callback, how many frames its animation has had. Otherwise 0. */
    let framesSoFar = 0;
    /** @param {number} id */
    const call = (id) => {
      const entry = pending.get(id);
      if (entry === undefined) return;
      cancelAnimationFrame(id);
      framesSoFar = entry.framesBefore + 1;
      try {
        entry.callback(now);
      } finally {
        framesSoFar = 0;
      }
    };
    globalThis.requestAnimationFrame = (callback) => {
      const id = ++lastId;
      const entry = { callback, framesBefore: framesSoFar };
      const requestFrame = () => Object.assign(entry, { frame: request(() => call(id)) });
      if (framesSoFar < PROMPT_FRAMES) requestFrame();
      else Object.assign(entry, { timer: setTimeout(requestFrame, LATE_FRAME_MS) });
      pending.set(id, entry);
      return id;
    };
    globalThis.cancelAnimationFrame = (id) => {
      cancel(pending.get(id)?.frame ?? 0);
      clearTimeout(pending.get(id)?.timer);
      pending.delete(id);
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
 * Plays in strides until one of them changes more than the clock, the scrubber and the messages on their way, or until
 * `mostMs` have passed. It saves looking at the page after each stride, which costs ten times as much as playing it.
 * @param {Page} page
 * @param {{ strideMs: number, mostMs: number }} times
 * @returns {Promise<number>} the milliseconds played
 */
export function playToNextChange(page, times) {
  return page.evaluate(
    async ({ strideMs, mostMs, frameMs }) => {
      /** @param {MutationRecord} record */
      const isChange = ({ target, attributeName, oldValue }) => {
        const element = target instanceof Element ? target : target.parentElement;
        if (element?.closest('.st-motion, .clock, .run-time')) return false;
        if (attributeName === null) return true;
        return !element?.closest('.playhead, .rail, .scrubber') && element?.getAttribute(attributeName) !== oldValue;
      };
      let hasChanged = false;
      const observer = new MutationObserver((records) => {
        hasChanged ||= records.some(isChange);
      });
      const everything = { subtree: true, childList: true, characterData: true, attributeOldValue: true };
      for (const { shadowRoot } of document.querySelectorAll('highwater-playground'))
        if (shadowRoot) observer.observe(shadowRoot, everything);
      let played = 0;
      for (; !hasChanged && played < mostMs; played += strideMs)
        for (let ms = 0; ms < strideMs; ms += frameMs) await Reflect.get(globalThis, 'nextFrame')(frameMs);
      observer.disconnect();
      return played;
    },
    { ...times, frameMs: FRAME_MS },
  );
}

/**
 * Lets the page play until a locator is visible, or until a function gives true. To wait for a message on its way, pass
 * a function: it is called after every stride.
 * @param {Page} page
 * @param {Locator | (() => Promise<boolean>)} goal
 */
export async function playUntil(page, goal) {
  const isReached = typeof goal === 'function' ? goal : () => goal.first().isVisible();
  const strideMs = 3 * FRAME_MS;
  const mostMs = typeof goal === 'function' ? strideMs : 10 * strideMs;
  for (let looks = 0; !(await isReached()); looks++) {
    assert.ok(looks < MOST_LOOKS, `playing never led to ${goal}`);
    await playToNextChange(page, { strideMs, mostMs });
  }
}

/** The stage adapts to a new width, and then to the height that it has asked for. @param {Page} page */
export const untilLaidOut = (page) =>
  page.evaluate(async () => {
    for (const _ of [1, 2, 3]) await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  });
