// The corrections of the model that can change a link, read from the tables "Corrected runs" in CHANGELOG.md. The page
// carries them, because highwater.html has no manual to link to.

import changelog from '../../../CHANGELOG.md?raw';
import { withoutLinks } from '../text/markdown';
import type { Correction } from '../text/problem';

/** The corrections of the versions after this one. */
export function correctionsSince(version: string): Correction[] {
  const [, ...releases] = withoutLinks(changelog).split(/^## /m);
  return releases
    .filter((release) => (release.split(/\s/, 1)[0] ?? '').localeCompare(version, 'en', { numeric: true }) > 0)
    .flatMap((release) => release.split(/^### /m).filter((section) => section.startsWith('Corrected runs')))
    .flatMap(tableRows)
    .map(([runs, kafka, change]) => ({ runs: `Runs with ${runs}`, text: `${kafka} ${change}` }));
}

/** The cells of each row of a Markdown table, without its two heading lines. */
const tableRows = (text: string): string[][] =>
  [...text.matchAll(/^\| (.+) \|\r?$/gm)].slice(2).map(([, row = '']) => row.split(' | '));
