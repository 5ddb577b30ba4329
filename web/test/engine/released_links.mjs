// @ts-check
// The files in web/test/fixtures/released_links: one for each release, with the links that its page made.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const folder = 'web/test/fixtures/released_links';

/**
 * A link, and the moment that the release showed for it. The link itself holds the caption and the outcome digest.
 * @typedef {{ name: string, position: number, time: number, link: string }} ReleasedLink
 */

/** @type {(release: string, links: ReleasedLink[]) => string} returns the file's path */
export function writeReleasedLinks(release, links) {
  const path = join(folder, `${release}.tsv`);
  const rows = links.map(({ name, position, time, link }) => `${name}\t${position}\t${time}\t${link}\n`);
  // The file of a release is never replaced.
  writeFileSync(path, `name\tposition\ttime\tlink\n${rows.join('')}`, { flag: 'wx' });
  return path;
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
        const [name, position, time, link = ''] = row.split('\t');
        return { name: `${file.replace('.tsv', '')}/${name}`, position: Number(position), time: Number(time), link };
      });
    });
}
