// Places the answer to *Why?* so that the brokers it explains stay in sight. Sizes are in px, within the window.

import type { ScreenRect } from '../../src/model/store/intent';
import { placeNear } from '../../src/render/place_near';
import { clamp } from '../../src/scene/geometry';

/** Between the answer and the brokers, or the edges. */
const GAP = 6;
/** A narrower answer is hard to read. */
const MIN_WIDTH = 200;

/** The parts of `bounds` that lie left, right, above and below all brokers. */
function areasAround(brokers: readonly ScreenRect[], bounds: ScreenRect): ScreenRect[] {
  const edges = (side: keyof ScreenRect) => brokers.map((broker) => broker[side]);
  return [
    { ...bounds, right: Math.min(bounds.right, ...edges('left')) },
    { ...bounds, left: Math.max(bounds.left, ...edges('right')) },
    { ...bounds, bottom: Math.min(bounds.bottom, ...edges('top')) },
    { ...bounds, top: Math.max(bounds.top, ...edges('bottom')) },
  ].map(({ left, top, right, bottom }) => ({
    left: left + GAP,
    top: top + GAP,
    right: right - GAP,
    bottom: bottom - GAP,
  }));
}

const distance = (one: ScreenRect, other: ScreenRect) =>
  Math.hypot(
    Math.max(0, one.left - other.right, other.left - one.right),
    Math.max(0, one.top - other.bottom, other.top - one.bottom),
  );

/** Narrows the popover to the area and puts it there, below or above `anchor`. Returns false if it doesn't fit. */
function placeIn(popover: HTMLElement, area: ScreenRect, anchor: ScreenRect, stageTop: number): boolean {
  if (area.right - area.left < MIN_WIDTH) return false;
  popover.style.setProperty('--room-width', `${area.right - area.left}px`);
  const maxTop = area.bottom - popover.getBoundingClientRect().height;
  if (maxTop < area.top) return false;
  // It covers its own link rather than the caption.
  placeNear(popover, anchor, { ...area, top: clamp(stageTop, area.top, maxTop) });
  // The answer may grow while the run goes on.
  popover.style.setProperty('--room-height', `${area.bottom - popover.getBoundingClientRect().top}px`);
  return true;
}

/** Takes the free area nearest to `anchor`, within the element if possible. Without one, it stays at `anchor`. */
export function placeBesideBrokers(popover: HTMLElement, anchor: ScreenRect): void {
  const root = popover.getRootNode() as ShadowRoot;
  const brokers = [...root.querySelectorAll('.board [data-broker]')].map((broker) => broker.getBoundingClientRect());
  const right = document.documentElement.clientWidth;
  const inWindow = { left: 0, top: 0, right, bottom: innerHeight };
  const host = root.host.getBoundingClientRect();
  const inElement = {
    left: Math.max(0, host.left),
    top: Math.max(0, host.top),
    right: Math.min(right, host.right),
    bottom: Math.min(innerHeight, host.bottom),
  };
  const areas = [inElement, inWindow].flatMap((bounds) =>
    areasAround(brokers, bounds).sort((a, b) => distance(a, anchor) - distance(b, anchor)),
  );
  const stageTop = root.querySelector('.board')?.getBoundingClientRect().top ?? 0;
  popover.style.removeProperty('--room-height');
  if (areas.some((area) => placeIn(popover, area, anchor, stageTop))) return;
  popover.style.removeProperty('--room-width');
  placeNear(popover, anchor);
}
