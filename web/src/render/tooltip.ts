// The tooltip of the stage and the overview grid. Screen readers get the same text from labels.

import type { Interactive } from './interaction';
import { createElement, scaleOf } from './nodes';

const GAP_PX = 6;

/**
 * Adds a tooltip to `root`. The returned function shows an element's `interaction.tooltip`; without one it hides the
 * tooltip.
 */
export function addTooltip(root: HTMLElement): (element?: Interactive) => void {
  const tip = Object.assign(root.appendChild(createElement('div', 'hw-tip')), { hidden: true });
  tip.setAttribute('aria-hidden', 'true');
  return (element) => {
    const text = element?.interaction.tooltip;
    tip.toggleAttribute('hidden', !text);
    if (!element || !text) return;
    tip.textContent = text;
    const { offsetWidth: width, offsetHeight: height } = tip;
    const target = element.getBoundingClientRect();
    const bounds = root.getBoundingClientRect();
    const scale = scaleOf(root);
    const x = Math.max(0, Math.min((target.left - bounds.left) / scale, root.offsetWidth - width));
    const yAbove = (target.top - bounds.top) / scale - height - GAP_PX;
    const yBelow = (target.bottom - bounds.top) / scale + GAP_PX;
    const y = yBelow + height > root.offsetHeight && yAbove > 0 ? yAbove : yBelow;
    tip.style.transform = `translate(${Math.round(x)}px,${Math.round(y)}px)`;
  };
}
