// What stands in for an embed while it loads: its fallback, in a box of about the height that the embed will have. This
// file is part of the small entry script. A figure has an outline instead, unless its fallback is a picture.

import { create, figureOutline, withOwnRoot } from './figure_outline';

/** Typical heights in px, for each of the style's four ranges of width. */
const HEIGHTS = { play: [819, 797, 757, 629], minimal: [780, 610, 586, 590], all: [825, 655, 632, 640] };

/**
 * The stage or the caption changes its layout at these widths. A longer fallback scrolls, and the host's own height
 * wins. `features/share/embed_heights.ts` has one width from each range.
 */
const STYLE = `
:host{display:block;height:100%;container-type:inline-size}
div{font-size:medium;height:var(--h0);max-height:100%;overflow:auto}
@container (width>=530px){div{height:var(--h1)}}
@container (width>640px){div{height:var(--h2)}}
@container (width>=940px){div{height:var(--h3)}}
@media print{div{height:auto!important}}`;

/** Null for the full page, and for a figure whose own fallback has the right height. */
export function reservedRoom(host: HTMLElement, isFigure: boolean): HTMLElement | null {
  if (isFigure) return figureOutline(host);
  if (host.hasAttribute('fragment')) return null;
  const controls = host.getAttribute('controls');
  const ofStory = controls === 'minimal' || controls === 'figure' ? HEIGHTS.minimal : HEIGHTS.all;
  const typical = controls === 'play' ? HEIGHTS.play : ofStory;
  const given = host.dataset.heights?.match(/[\d.]+/g);
  const box = create('div', create('slot'));
  // The last of the given heights also stands for those that are missing.
  for (const [range, px] of typical.entries())
    box.style.setProperty(`--h${range}`, `${Number(given?.[range] ?? given?.at(-1) ?? px) / 16}em`);
  return withOwnRoot(STYLE, box);
}
