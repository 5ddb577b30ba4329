// @ts-check
// Follows *Try* on a page with a driven clock, and notes where things stand in every frame.

/** @import { Locator } from 'playwright-core' */

/**
 * Presses the button that continues so many times, and after each press plays until it is back or the tour has ended.
 * A story's button never goes, so there it `waitsForPause`.
 * `layouts` has each arrangement of the element and its brokers that was seen, and `stageTops` each distance of the
 * stage from the element's top. `hidden` has what a phone's window did not show of the headline, the brokers and the
 * producer's card. More than four brokers leave no room for that card.
 * @param {Locator} element
 * @param {number} presses
 */
export function followTry(element, presses, { waitsForPause = false } = {}) {
  return element.evaluate(
    async (host, { presses, waitsForPause }) => {
      const root = /** @type {ShadowRoot} */ (host.shadowRoot);
      const all = (/** @type {string} */ selector) => [...root.querySelectorAll(selector)];
      const onward = () => /** @type {HTMLElement[]} */ (all('button.onward')).find((one) => one.checkVisibility());
      const isOver = () => all('.watch-cue').some(({ textContent }) => textContent?.includes('your turn'));
      const isReady = () => (waitsForPause ? !Reflect.get(host, 'playing') : onward() || isOver());
      /** @type {Set<string>} */
      const layouts = new Set();
      /** @type {Set<string>} */
      const hidden = new Set();
      /** @type {Set<number>} */
      const stageTops = new Set();
      const headlines = [];
      const look = () => {
        const box = host.getBoundingClientRect();
        const rows = all('.st-row').map((row) => row.getBoundingClientRect());
        const brokers = rows.map(({ top, height }) => [top - box.top, height].map(Math.round));
        layouts.add(JSON.stringify({ height: Math.round(box.height), brokers }));
        const end = Math.min(innerHeight, root.querySelector('.time-bar')?.getBoundingClientRect().top ?? 0);
        stageTops.add(Math.round((root.querySelector('.board')?.getBoundingClientRect().top ?? 0) - box.top));
        const card = rows.length > 4 ? [] : all('.st-send, .st-acks, .st-client[data-kind=producer] .st-result');
        for (const part of [...all('#headline, .st-row, .after-text'), ...card]) {
          const { top, bottom } = part.getBoundingClientRect();
          const cut = part.closest('.caption-words')?.getBoundingClientRect().bottom ?? end;
          if (top < -1 || bottom > Math.min(end, cut) + 1)
            hidden.add(`${part.textContent?.trim()}: ${root.querySelector('.caption-words')?.textContent}`);
        }
      };
      look();
      for (let press = 1; press <= presses; press++) {
        onward()?.click();
        for (let frames = 0; frames < 3 || !isReady(); frames++) {
          if (frames > 3000) throw new Error(`Nothing is offered after press ${press}.`);
          // Scripts load and runs are computed between tasks. A press may also have to wait for the engine.
          if (frames % 10 === 0)
            do await new Promise((resolve) => setTimeout(resolve));
            while (root.querySelector('.loading'));
          await Reflect.get(globalThis, 'nextFrame')(100);
          look();
        }
        headlines.push(root.querySelector('#headline')?.textContent ?? '');
      }
      return {
        headlines,
        layouts: [...layouts].map((layout) => JSON.parse(layout)),
        stageTops: [...stageTops],
        hidden: [...hidden],
        isOver: isOver(),
      };
    },
    { presses, waitsForPause },
  );
}

/**
 * Presses *Try*, and plays until the next suggestion. Unlike `followTry`, it measures nothing on the way.
 * @param {import('playwright-core').Page} page
 */
export function pressTry(page) {
  return page.locator('highwater-playground').evaluate(async ({ shadowRoot }) => {
    const onward = () => /** @type {HTMLElement | null | undefined} */ (shadowRoot?.querySelector('.caption .onward'));
    onward()?.click();
    for (let frames = 0; frames < 3 || !onward(); frames++) {
      if (frames > 3000) throw new Error('Nothing is offered.');
      // Scripts load and runs are computed between tasks.
      if (frames % 20 === 0)
        do await new Promise((resolve) => setTimeout(resolve));
        while (shadowRoot?.querySelector('.loading'));
      await Reflect.get(globalThis, 'nextFrame')(100);
    }
  });
}
