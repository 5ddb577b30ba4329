// @ts-check
// Three ways to press a control.

import assert from 'node:assert/strict';

/** @import { Locator } from 'playwright-core' */

/** @param {Locator} target */
export const click = (target) => target.click();
/** @param {Locator} target */
export const tap = (target) => target.tap();

/**
 * Tab to the control and Enter; among radio buttons the arrow keys choose.
 * @param {Locator} target
 */
export async function type(target) {
  const { keyboard } = target.page();
  // Finding a control by its role costs more than a key press, so it is found again only if the page has replaced it.
  let element = await target.elementHandle();
  for (let presses = 0; presses < 60; presses++) {
    const key = await element?.evaluate((wanted) => {
      if (!wanted.isConnected) return undefined;
      if (wanted.matches(':focus')) return 'Enter';
      if (wanted.closest('[role=radiogroup]:focus-within')) return 'ArrowDown';
      const focused = /** @type {ShadowRoot} */ (wanted.getRootNode()).activeElement;
      // The stage is one stop for Tab, and arrows move between its items.
      if (wanted.matches('.st-stage [tabindex]') && focused?.matches('.st-stage [tabindex]')) {
        const from = focused.getBoundingClientRect();
        const to = wanted.getBoundingClientRect();
        if (to.top >= from.bottom) return 'ArrowDown';
        if (to.bottom <= from.top) return 'ArrowUp';
        return to.left + to.right > from.left + from.right ? 'ArrowRight' : 'ArrowLeft';
      }
      const stop = wanted.matches('[tabindex="-1"]')
        ? wanted.closest('.st-stage')?.querySelector('[tabindex="0"]')
        : null;
      const isPast = focused && focused.compareDocumentPosition(stop ?? wanted) & Node.DOCUMENT_POSITION_PRECEDING;
      return isPast ? 'Shift+Tab' : 'Tab';
    });
    if (key === undefined) element = await target.elementHandle();
    else await keyboard.press(key);
    if (key === 'Enter') return;
  }
  assert.fail(`the keyboard never reaches ${target}`);
}
