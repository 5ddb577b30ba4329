// @ts-check
// Whether a story's picture can be read, and has what its caption names. All but `provideChecks` runs in the page,
// where these functions are globals. They know nothing of how the stage is laid out.

import { showsName, subjectsOf } from '../fixtures/caption_subjects.mjs';
import { collisionsOn } from './visibility.mjs';

/**
 * Call it once the page has loaded. It also has the page fetch the script for quorums and groups.
 * @param {import('playwright-core').Page} page
 */
export async function provideChecks(page) {
  const inPage = { find, openStory, goToStep, faultsOfStep, illegibleTexts, missingSubjects, collisionsOn };
  const definitions = Object.entries({ ...inPage, subjectsOf, showsName }).map(([name, code]) => `${name}: ${code}`);
  await page.evaluate(`void Object.assign(globalThis, { ${definitions.join()} })`);
  await page.evaluate(() => {
    // Hit testing gives the order of painting, once nothing is exempt from it.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('* { pointer-events: auto !important }');
    document.querySelector('highwater-playground')?.shadowRoot?.adoptedStyleSheets.push(sheet);
  });
  await page.evaluate(openStory, 'the_active_controller_crashes');
  await page.locator('.st-quorum').waitFor({ state: 'attached' });
  await page.evaluate(openStory, 'the_life_of_a_batch');
}

/** @type {(selector: string) => HTMLElement} */
export const find = (selector) =>
  /** @type {HTMLElement} */ (document.querySelector('highwater-playground')?.shadowRoot?.querySelector(selector));

/** @param {string} name of a shipped story */
export async function openStory(name) {
  const element = /** @type {HTMLElement & { story: string }} */ (document.querySelector('highwater-playground'));
  if (element.story === name) return;
  // A link in the address would win over the attribute.
  history.replaceState(null, '', '#');
  element.story = name;
  await new Promise((resolve) => element.addEventListener('highwater-ready', resolve, { once: true }));
}

/**
 * Presses Next until a caption of the open story is shown, and waits until the stage is drawn at its size.
 * @param {string} story its text
 * @param {string} id
 * @returns {Promise<number>} the number of steps taken
 */
export async function goToStep(story, id) {
  let steps = 0;
  for (; !story.includes(`\nsay ${id} "${find('#headline').textContent?.trim()}"`); steps++) {
    if (steps > 50) throw new Error(`Next does not lead to ${id}.`);
    // The second press skips the animation.
    for (const _ of [1, 2]) find('.caption-way .primary').click();
    await Promise.resolve();
  }
  const stage = /** @type {HTMLElement & { drawnAt?: string }} */ (find('.st-stage'));
  const size = () => [stage.clientWidth, stage.clientHeight, find('.st-ruler').clientWidth].join();
  while (stage.drawnAt !== size()) {
    stage.drawnAt = size();
    // The stage learns of a new size in one frame, and is drawn again in the next.
    for (const _ of [1, 2]) await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }
  return steps;
}

/**
 * All that is wrong with the picture that is shown.
 * @param {string} story its text
 * @returns {string[]}
 */
export function faultsOfStep(story) {
  const stage = find('.st-stage');
  const caption = `${find('#headline').textContent} ${find('.caption-text').textContent}`;
  return [...illegibleTexts(stage), ...collisionsOn(stage), ...missingSubjects(stage, caption, story)];
}

/**
 * Texts that are clipped, covered, or crossed by a line.
 * @param {HTMLElement} stage
 * @returns {string[]}
 */
export function illegibleTexts(stage) {
  /** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */
  const root = /** @type {ShadowRoot} */ (stage.getRootNode());
  /** @type {Map<Element, CSSStyleDeclaration>} */
  const styles = new Map();
  /** @param {Element} element */
  const styleOf = (element) => styles.get(element) ?? styles.set(element, getComputedStyle(element)).get(element);
  /** @param {Element} element */
  const isVisible = (element) =>
    element.closest('.unseen') === null && element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  /** @param {Element} element */
  const isFilled = (element) => styleOf(element)?.backgroundColor !== 'rgba(0, 0, 0, 0)';
  /** @type {(element: Element) => Element[]} The element and what it lies in, up to the stage. */
  const lineage = (element) => [element, ...(element === stage ? [] : lineage(element.parentElement ?? stage))];
  /** @type {(a: Box, b: Box) => { x: number, y: number } | null} The middle of what they share. */
  const shared = (a, b) => {
    const left = Math.max(a.left, b.left);
    const right = Math.min(a.right, b.right);
    const top = Math.max(a.top, b.top);
    const bottom = Math.min(a.bottom, b.bottom);
    return left < right && top < bottom ? { x: (left + right) / 2, y: (top + bottom) / 2 } : null;
  };

  const texts = [];
  const range = document.createRange();
  for (const walker = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT); walker.nextNode();) {
    const node = /** @type {Text} */ (walker.currentNode);
    const words = node.data.trim();
    const parent = node.parentElement;
    if (words === '' || parent === null || !isVisible(parent) || parent.matches('details:not([open])')) continue;
    range.setStart(node, node.data.indexOf(words));
    range.setEnd(node, node.data.indexOf(words) + words.length);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // A line's box is higher than its letters.
      const ink = { left: left + 1, right: right - 1, top: top + 0.2 * height, bottom: bottom - 0.15 * height };
      texts.push({ words, node, ink, around: lineage(parent) });
    }
  }

  const elements = [...stage.querySelectorAll('*:not(svg *), .st-lines path')].filter(isVisible);
  const shapes = elements
    .filter((element) => (element instanceof SVGElement ? element.matches('svg:not(.st-lines)') : isFilled(element)))
    .map((element) => ({ element, box: element.getBoundingClientRect() }));
  const wires = elements
    .filter((element) => element instanceof SVGGeometryElement)
    .filter((path) => styleOf(path)?.stroke !== 'rgba(0, 0, 0, 0)')
    .map((path) => {
      const { fill, strokeWidth, d } = /** @type {CSSStyleDeclaration} */ (styleOf(path));
      // A canvas tests the whole line, also where it is dashed. The value of `d` is `path("…")`.
      const local = new Path2D(d.slice(6, -2));
      const outline = new Path2D();
      outline.addPath(local, path.getScreenCTM() ?? undefined);
      const width = Number.parseFloat(strokeWidth);
      return { path, box: path.getBoundingClientRect(), outline, width, isSolid: fill !== 'none' };
    });

  const scroller = document.documentElement;
  /** @type {(point: { x: number, y: number }, layers: Element[]) => Element | undefined} By hit testing. */
  const topmost = ({ x, y }, layers) => {
    const at = (/** @type {number} */ y) => root.elementsFromPoint(x, y).find((one) => layers.includes(one));
    if (y > 0 && y < innerHeight) return at(y);
    // A stage that is higher than the window is scrolled there and back.
    const before = scroller.scrollTop;
    scroller.scrollTop += y - innerHeight / 2;
    const found = at(y - (scroller.scrollTop - before));
    scroller.scrollTop = before;
    return found;
  };
  const pen = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(1, 1).getContext('2d'));
  /** @type {(wire: (typeof wires)[number], ink: Box) => { x: number, y: number } | undefined} */
  const crossing = ({ outline, width, isSolid }, { left, right, top, bottom }) => {
    const height = bottom - top;
    const middle = (top + bottom) / 2;
    // A few probes with a broad pen rule out most lines.
    pen.lineWidth = width + 2 * height;
    let isNear = isSolid;
    for (let x = left; x < right + height; x += height) isNear ||= pen.isPointInStroke(outline, x, middle);
    if (!isNear) return undefined;
    // The others are probed along the top, middle and bottom of the letters, and along their left and right ends.
    const points = [];
    for (let x = left; x <= right; x += 1.5) for (const y of [top, middle, bottom]) points.push({ x, y });
    for (let y = top; y <= bottom; y += 1.5) for (const x of [left, right]) points.push({ x, y });
    pen.lineWidth = width;
    return points.find(({ x, y }) => (isSolid ? pen.isPointInPath(outline, x, y) : pen.isPointInStroke(outline, x, y)));
  };
  /** @param {Element} element */
  const nameOf = (element) => element.closest('[class]')?.classList[0];

  const faults = new Set();
  for (const [index, { words, node, ink, around }] of texts.entries()) {
    const own = around.find((element) => styleOf(element)?.position === 'absolute');
    const frames = around.filter((one) => one === stage || one === own || styleOf(one)?.overflowX !== 'visible');
    for (const frame of frames) {
      const { left, right, top, bottom } = frame.getBoundingClientRect();
      if (ink.left < left - 1 || ink.right > right + 0.5 || ink.top < top - 1 || ink.bottom > bottom + 1)
        faults.add(`"${words}" does not fit into ${nameOf(frame)}`);
    }
    for (const other of texts.slice(index + 1))
      if (other.node !== node && shared(ink, other.ink)) faults.add(`"${words}" overlaps "${other.words}"`);

    const backing = around.filter(isFilled);
    for (const { element, box } of shapes) {
      const point = around.includes(element) ? null : shared(ink, box);
      // Text may lie on a surface, but a thin line or a sign shows through unless the text has a backing above it.
      const isSurface = !(element instanceof SVGElement) && Math.min(box.width, box.height) > 6;
      if (point !== null && topmost(point, [element, ...(isSurface ? around : backing)]) === element)
        faults.add(`"${words}" is covered by ${nameOf(element)}`);
    }
    for (const wire of wires) {
      const { path, box } = wire;
      const reach = { left: box.left - 2, right: box.right + 2, top: box.top - 2, bottom: box.bottom + 2 };
      const point = shared(ink, reach) && crossing(wire, ink);
      // A message in flight rides on its line.
      if (point && !node.parentElement?.closest('.st-mover')) faults.add(`"${words}" is crossed by ${nameOf(path)}`);
    }
  }
  return [...faults];
}

/**
 * The records, brokers, controllers, clients, topics and partitions that a caption names and that are not on the stage.
 * @param {HTMLElement} picture
 * @param {string} caption
 * @param {string} story its text, which has the names of its topics and the keys of its records
 * @returns {string[]}
 */
export function missingSubjects(picture, caption, story) {
  const view = /** @type {Element} */ (picture.closest('.main')).getBoundingClientRect();
  const inSight = (/** @type {string} */ selector) =>
    [...picture.querySelectorAll(selector)].filter((element) => {
      const { top, bottom } = element.getBoundingClientRect();
      return element.checkVisibility({ visibilityProperty: true }) && (top + bottom) / 2 < view.bottom;
    });
  /** @param {import('../fixtures/caption_subjects.mjs').Subject} subject */
  const isDrawn = ({ attribute, pattern, record, topic }) =>
    inSight(`[${attribute}]`).some(
      (one) => pattern.test(`${one.getAttribute(attribute)}`) && (!record || showsName(`${one.textContent}`, record)),
    ) || inSight('.st-batch').some(({ textContent }) => topic && showsName(`${textContent}`, topic));
  const missing = subjectsOf(caption, story).filter((subject) => !isDrawn(subject));
  return [...new Set(missing.map(({ name }) => `${name} is not drawn`))];
}
