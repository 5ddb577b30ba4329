// Scrolls to what a new caption speaks of, where the stage is taller than its room: in a short embed, and on a phone.

import type { ShownRun } from '../model/store/state';
import { processesInCaption } from '../scene/parts/subjects';

/** The timeline's marks reach this far above the time bar. */
const TIMELINE_REACH_PX = 8;

/** The rows and cards that the caption speaks of, the most important first. */
function subjectsIn(stage: Element, run: ShownRun): Element[] {
  const selectors = processesInCaption(run).map((node) => {
    const id = run.board.brokers.find((broker) => broker.node === node)?.id;
    const name = CSS.escape(node);
    return `[data-broker="${id}"], [data-controller=${name}], [data-nodes~=${name}]`;
  });
  // There is a card of metrics only because a caption names them.
  return [...selectors, '[data-kind=metrics]'].flatMap((selector) => stage.querySelector(selector) ?? []);
}

/**
 * Scrolls as little as it takes to show the stage's top, *Send*, the caption's subjects, and the page's notice.
 * Where those don't fit together, the later ones win. The full page scrolls only below a caption that stays in place.
 */
function scrollToSubjects(stage: Element, run: ShownRun): void {
  const main = stage.parentElement;
  const caption = main?.querySelector('.caption');
  if (!main || !caption) return;
  const bar = main.closest('.full-page')?.querySelector('.time-bar')?.getBoundingClientRect();
  const { position, top: offset } = getComputedStyle(caption);
  const isPinned = position === 'sticky';
  const all = subjectsIn(stage, run);
  // A narrow embed's caption scrolls away, which is only worth it for its first broker.
  const subjects = isPinned ? all : all.filter((part) => part.matches('[data-broker]')).slice(0, 1);
  if (bar ? !isPinned : subjects.length === 0) return;
  const room = bar ? { top: 0, bottom: bar.top - TIMELINE_REACH_PX } : main.getBoundingClientRect();
  const top = room.top + (isPinned ? Number.parseFloat(offset) + caption.clientHeight : 0);
  let distance = Math.min(0, (isPinned ? stage : caption).getBoundingClientRect().top - top);
  const sender = stage.querySelectorAll('.st-stage:not([data-format=wide]) .st-sender');
  for (const part of [...sender, ...subjects.toReversed()]) {
    const box = part.getBoundingClientRect();
    distance = Math.min(box.top - top, Math.max(box.bottom - room.bottom, distance));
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
