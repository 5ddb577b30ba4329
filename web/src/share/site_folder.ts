// The folder that embed code loads the playground's files from. web/gallery/gallery.js follows the same rules.

import { isLocal } from '../engine/package_url';

/** Where the recipes in docs/embedding.md put the files. */
const USUAL_FOLDER = '/highwater/';

/** `served` is the address of the folder that this page's files come from, or null if they have none. */
export function siteFolder(served: string | null): string {
  if (served === null || served.startsWith('file:')) return USUAL_FOLDER;
  if (!isLocal(served)) return served;
  // A preview's host works for no reader, but its path is that of the published site. `npm start` has no path.
  const { pathname } = new URL(served);
  return pathname === '/' ? USUAL_FOLDER : pathname;
}
