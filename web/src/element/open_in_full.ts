// "Open in full": from an embed to the playground's own page, at the same moment.

import { inTime } from '../engine/download';
import { isServedFromPackage } from '../engine/package_url';
import type { Store } from '../model/store';
import { pageAddress, placeOf } from '../share/address';

/** Browsers open a window or go full screen only for a few seconds after a click. */
const POPUP_DEADLINE_MS = 3_000;

export function canOpenInFull(host: HTMLElement): boolean {
  if (host.hasAttribute('fragment')) return host.hasAttribute('controls') || window !== window.top;
  return isServedFromPackage || (document.fullscreenEnabled && document.fullscreenElement !== host);
}

/** Opens the playground's page in a new tab. Without that page, or without a link to this run, goes full screen instead. */
export async function openInFull(host: HTMLElement, store: Store): Promise<void> {
  store.send({ want: 'pause' });
  const address = isServedFromPackage || host.hasAttribute('fragment') ? await addressOf(host, store) : null;
  if (address !== null) window.open(address, '_blank', 'noopener');
  else if (document.fullscreenEnabled) await host.requestFullscreen();
}

async function addressOf(host: HTMLElement, store: Store): Promise<string | null> {
  if (store.showsPastedNames) return null;
  const address = new URL(pageAddress(host));
  const { story, shown } = store.state;
  // Only the engine can make a link. Without it, the run is a shipped story as recorded, which its name identifies.
  if (store.digest === null) {
    if (story?.name && shown !== null) {
      address.searchParams.set('story', story.name);
      address.searchParams.set('at', placeOf(shown));
    }
    return address.href;
  }
  const share = await inTime('the script that makes links', import('../share/make'), POPUP_DEADLINE_MS).catch(
    () => null,
  );
  const link = await share?.makeLink(store);
  return link ? address.href + link : null;
}
