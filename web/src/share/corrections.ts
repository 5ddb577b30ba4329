// The corrections of the model that can change a link, read from the table in docs/compatibility.md. The page carries
// them, because the site and highwater.html have no manual to link to.

import manual from '../../../docs/compatibility.md?raw';
import type { Correction } from '../text/problem';

/** The corrections of the versions after this one. */
export function correctionsSince(version: string): Correction[] {
  const rows = [...manual.matchAll(/^\| (\d[\d.]*) \| (.+) \| (.+) \| (.+) \|\r?$/gm)];
  return rows
    .filter(([, since = '']) => since.localeCompare(version, 'en', { numeric: true }) > 0)
    .map(([, , runs = '', kafka = '', change = '']) => ({ runs: `Runs with ${runs}`, text: `${kafka} ${change}` }));
}
