// @ts-check
// The files in web/test/fixtures/released_links: one for each release, with the new links that its page made.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';

const folder = 'web/test/fixtures/released_links';

/**
 * A link, and the moment that the release showed for it. The link itself holds the caption and the outcome digest.
 * `results` is `Page.results`, which the oldest file lacks.
 * @typedef {{ name: string, position: number, time: number, link: string, results: object | null }} ReleasedLink
 */

/** What a link holds and shows, apart from the version that made it. @param {ReleasedLink} link */
function contentOf({ position, time, link, results }) {
  const afterChecksum = Buffer.from(link.replace(/^#v\d+\./, ''), 'base64url').subarray(4);
  const stored = JSON.parse(inflateRawSync(afterChecksum).toString());
  return JSON.stringify([{ ...stored, engine: null }, position, time, results]);
}

/**
 * Stores the links that no earlier release has made, and the first one in any case, for its version.
 * @param {string} release
 * @param {ReleasedLink[]} made
 */
export function writeNewLinks(release, made) {
  const known = new Set(readReleasedLinks().map(contentOf));
  const links = made.filter((link, index) => index === 0 || !known.has(contentOf(link)));
  const path = join(folder, `${release}.tsv`);
  const rows = links.map(
    ({ name, position, time, link, results }) =>
      `${[name, position, time, link, JSON.stringify(results)].join('\t')}\n`,
  );
  // The file of a release is never replaced.
  writeFileSync(path, `name\tposition\ttime\tlink\tresults\n${rows.join('')}`, { flag: 'wx' });
  return links.length;
}

/**
 * The links of all releases, named `RELEASE/STORY/CAPTION`.
 * @returns {ReleasedLink[]}
 */
export function readReleasedLinks() {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.tsv'))
    .flatMap((file) => {
      const [, ...rows] = readFileSync(join(folder, file), 'utf8').trim().split(/\r?\n/);
      return rows.map((row) => {
        const [name, position, time, link = '', results = 'null'] = row.split('\t');
        const place = { position: Number(position), time: Number(time) };
        return { name: `${file.replace('.tsv', '')}/${name}`, ...place, link, results: JSON.parse(results) };
      });
    });
}
