// The parts of a shared address: the page that a link opens, and the `at` value that names a moment.

import { packageUrl } from '../engine/package_url';
import type { Shown } from '../model/state';
import { language } from '../text/language';

/** The page that opens a link: this one if it is the playground's own, else the one beside the script. */
export function pageAddress(host: HTMLElement): string {
  if (!host.hasAttribute('fragment')) return packageUrl(language ? `./?lang=${language.code}` : './');
  const address = new URL(location.href);
  address.hash = '';
  // The link replaces these parameters.
  for (const name of ['story', 'at', 'controls', 'theme', 'learn']) address.searchParams.delete(name);
  return address.href;
}

/** The moment on screen as a value of `at`. */
export function placeOf({ timeline, position, time }: Shown): string {
  const caption = timeline.captions.find((caption) => caption.position === position);
  return caption?.id ?? `${Math.floor(time) - timeline.begin.time}us`;
}
