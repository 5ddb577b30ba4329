// The button "Open in full", which leads from an embed to the playground's own page, at the same moment.
// `host` is the custom element. The npm package includes that page, so it exists if the script `isServedFromPackage`.

import { withTimeout } from '../engine/download';
import { isServedFromPackage } from '../engine/package_url';
import type { Store } from '../model/store';
import { atValueOf, pageAddress } from '../share/address';

/** Browsers open a window or go full screen only for a few seconds after a click. */
const POPUP_DEADLINE_MS = 3_000;

export function canOpenInFull(host: HTMLElement): boolean {
  // The full page (attribute `fragment`) offers the button only if it has reduced controls, or is in a frame.
  if (host.hasAttribute('fragment')) return host.hasAttribute('controls') || window !== window.top;
  return isServedFromPackage || (document.fullscreenEnabled && document.fullscreenElement !== host);
}

/** Opens the playground's page in a new tab. Without that page, or without a link to this run, goes full screen instead. */
export async function openInFull(host: HTMLElement, store: Store): Promise<void> {
  store.send({ kind: 'pause' });
  const hasFullPage = isServedFromPackage || host.hasAttribute('fragment');
  // Names from the user's own cluster must not get into an address.
  const address = hasFullPage && !store.showsPastedNames ? await addressOf(host, store) : null;
  if (address !== null) window.open(address, '_blank', 'noopener');
  else if (document.fullscreenEnabled) await host.requestFullscreen();
}

async function addressOf(host: HTMLElement, store: Store): Promise<string | null> {
  const address = new URL(pageAddress(host));
  const { story, shownRun } = store.state;
  // Only the engine can make a link. Without it, the run is a shipped story as recorded, which its name identifies.
  const hasEngine = store.digest !== null;
  if (!hasEngine) {
    if (story?.name && shownRun !== null) {
      address.searchParams.set('story', story.name);
      address.searchParams.set('at', atValueOf(shownRun));
    }
    return address.href;
  }
  const linkMaker = await withTimeout('a script', import('../share/make'), POPUP_DEADLINE_MS).catch(() => null);
  const link = await linkMaker?.makeLink(store);
  return link ? address.href + link : null;
}
