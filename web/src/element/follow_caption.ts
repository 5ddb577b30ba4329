// Scrolls to what a new caption speaks of, where the stage is taller than its room: in a short embed, and on a phone.

import type { ShownRun } from '../model/store/state';
import { highlightedProcesses, processesInCaption } from '../scene/parts/subjects';

/** The timeline's marks reach this far above the time bar. */
const TIMELINE_REACH_PX = 8;

const SENDER = '.st-stage:not([data-format=wide]) .st-sender';

const rowOf = (id?: number) => `[data-broker="${id}"]`;

/**
 * Scrolls as little as it takes to show the stage's top, what the caption speaks of, and the page's notice. Where those
 * don't fit together, the later ones win. The full page scrolls only below a caption that stays in place.
 */
function scrollToSubjects(stage: Element, run: ShownRun): void {
  const main = stage.parentElement;
  const caption = main?.querySelector('.caption');
  if (!main || !caption) return;
  const bar = main.closest('.full-page')?.querySelector('.time-bar')?.getBoundingClientRect();
  const { position, top: offset } = getComputedStyle(caption);
  const isPinned = position === 'sticky';
  const { brokers } = run.board;
  const nodes = bar ? processesInCaption(run) : highlightedProcesses(run);
  const rows = nodes.flatMap((name) => brokers.filter(({ node }) => node === name).map(({ id }) => rowOf(id)));
  if (bar ? !isPinned : rows.length === 0) return;
  const named = (attribute: string) => nodes.map((node) => `[${attribute}~=${CSS.escape(node)}]`);
  // There is a card of metrics only because a caption names them.
  const cards = ['[data-kind=metrics]', ...named('data-nodes')];
  // The least important come first, so a card that is only mentioned never hides the first log. An embed moves among
  // its author's text, so it scrolls only for the first broker that is highlighted.
  const groups = bar
    ? [cards, rowOf(brokers[0]?.id), SENDER, [...rows, ...named('data-controller')], '.look-glow, .st-ring']
    : [SENDER, rows[0]];
  const room = bar ? { top: 0, bottom: bar.top - TIMELINE_REACH_PX } : main.getBoundingClientRect();
  const top = room.top + (isPinned ? Number.parseFloat(offset) + caption.clientHeight : 0);
  let distance = Math.min(0, (isPinned ? stage : caption).getBoundingClientRect().top - top);
  for (const selectors of groups) {
    // Unlike a plain list of selectors, that of `:is` may be empty.
    const boxes = [...stage.querySelectorAll(`:is(${selectors})`)].map((part) => part.getBoundingClientRect());
    distance = Math.max(distance, ...boxes.map((box) => box.bottom - room.bottom));
    distance = Math.min(distance, ...boxes.map((box) => box.top - top));
  }
  const notice = main.querySelector('.full-page :is(.trouble, .older-kafka, .not-kafka)');
  (bar ? window : main).scrollBy(0, Math.min(distance, notice?.getBoundingClientRect().top ?? distance));
}

const observers = new WeakMap<ShadowRoot, ResizeObserver>();

/**
 * Follows the caption of `run` until the next call, or with null none. The stage is drawn after the page, and may grow
 * once a script has loaded, so this scrolls for each of its sizes.
 */
export function followCaption(root: ShadowRoot, run: ShownRun | null): void {
  observers.get(root)?.disconnect();
  const stage = root.querySelector('.main > .board');
  if (!run || !stage) return;
  const observer = new ResizeObserver(() => scrollToSubjects(stage, run));
  observer.observe(stage);
  observers.set(root, observer);
}
