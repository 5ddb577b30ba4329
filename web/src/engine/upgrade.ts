// Finds out whether the package's files were replaced since this page's scripts were downloaded. The files of two
// builds have the same names and do not fit together, so a download then fails however often it is tried. See
// tools/build/build_id.mjs for scripts, and module_stamp.ts for WebAssembly modules.

import { withTimeout } from './download';
import { outdatedStamps } from './module_stamp';
import { isServedFromPackage, packageUrl } from './package_url';

/** The build replaces this text. */
const BUILD_ID = 'HIGHWATER_BUILD_ID';

/** False if that cannot be known, as without a connection. */
export async function wasUpgraded(): Promise<boolean> {
  if (outdatedStamps.size > 0) return true;
  if (!isServedFromPackage) return false;
  const file = 'highwater-playground.build.txt';
  const request = fetch(packageUrl(file), { cache: 'no-store' }).then((response) => response.text());
  const served = await withTimeout(file, request).catch(() => '');
  return /^[0-9a-f]{16}$/.test(served) && served !== BUILD_ID;
}

/**
 * A reload alone may take the old files from the browser's cache, so they are fetched again first. A module can wait,
 * because its stamp is checked when it is needed.
 */
export async function reloadPage(): Promise<void> {
  const isOurs = (address: string) =>
    ['highwater-playground.', 'stories/'].some((start) => address.startsWith(packageUrl(start)));
  const loaded = performance.getEntriesByType('resource').map(({ name }) => name);
  const seen = new Set(loaded.filter((address) => isOurs(address) && !/\.wasm(\.xz)?$/.test(address)));
  await Promise.allSettled([...seen].map((address) => withTimeout(address, refresh(address, seen))));
  location.reload();
}

/** Also follows a script's imports, because an earlier visit may have cached scripts that this one has not needed. */
async function refresh(address: string, seen: Set<string>): Promise<void> {
  const text = await (await fetch(address, { cache: 'reload' })).text();
  const refreshIfCached = async (script: string) => {
    if (seen.has(script)) return;
    seen.add(script);
    const cached = await fetch(script, { cache: 'only-if-cached', mode: 'same-origin' });
    await cached.body?.cancel();
    if (cached.ok) await refresh(script, seen);
  };
  const imports = text.match(/highwater-playground\.[\w-]+\.js/g) ?? [];
  await Promise.allSettled(imports.map((file) => refreshIfCached(packageUrl(file))));
}
