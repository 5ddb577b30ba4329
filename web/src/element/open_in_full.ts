// The button "Open in full" opens the playground's own page (the full page) in a new tab, at the point of the run that
// is on screen. `host` is the custom element. It is the full page itself if it has the attribute `fragment`, and
// otherwise an embed in another site. An embed has a full page to open only if its script is served from the npm
// package, which includes that page.

import { withTimeout } from '../engine/download';
import { isServedFromPackage } from '../engine/package_url';
import { addressWithLink, atValueOf, pageAddress } from '../link/address';
import type { Store } from '../model/store/store';

/** Browsers open a window or go full screen only for a few seconds after a click. */
const POPUP_DEADLINE_MS = 3_000;

const isFullPage = (host: HTMLElement) => host.hasAttribute('fragment');

export function canOpenInFull(host: HTMLElement): boolean {
  if (host.matches('[controls=play]')) return false;
  // The full page offers the button only in a frame, or if it has the attribute `controls`, which is there to hide some
  // controls.
  if (isFullPage(host)) return host.hasAttribute('controls') || window !== window.top;
  return isServedFromPackage || (document.fullscreenEnabled && document.fullscreenElement !== host);
}

/**
 * Opens the playground's page in a new tab. Without that page, or without a link to this run, goes full screen instead.
 */
export async function openInFull(host: HTMLElement, store: Store): Promise<void> {
  store.send({ kind: 'pause' });
  const hasFullPage = isServedFromPackage || isFullPage(host);
  // The story may have names that the user pasted from a real cluster. Those must not get into an address.
  const address = hasFullPage && !store.showsPastedNames ? await addressOf(host, store) : null;
  if (address !== null) window.open(address, '_blank', 'noopener');
  else if (document.fullscreenEnabled) await host.requestFullscreen();
}

async function addressOf(host: HTMLElement, store: Store): Promise<string | null> {
  const address = new URL(pageAddress(store.words, host));
  const { story, shownRun } = store.state;
  if (story?.level) address.searchParams.set('learn', story.level);
  // A link needs the engine. Until that has loaded, the page plays a recording of a built-in story, so a name and a
  // time suffice.
  const { hasEngine } = store;
  if (!hasEngine) {
    if (story?.name && shownRun !== null) {
      address.searchParams.set('story', story.name);
      address.searchParams.set('at', atValueOf(shownRun));
    }
    return addressWithLink(address.href);
  }
  const linkMaker = await withTimeout('the link maker', import('../link/make'), POPUP_DEADLINE_MS).catch(() => null);
  const link = await linkMaker?.makeLink(store);
  return link ? addressWithLink(address.href, link) : null;
}
