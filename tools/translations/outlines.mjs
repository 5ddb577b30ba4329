// @ts-check
// The state of each translated section of the runbooks and reference pages. extras/site/outline.mjs explains their
// stamps.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { counterparts, outlineFile, stampOf } from '../../extras/site/outline.mjs';
import { allStems } from '../../extras/site/runbooks/files.mjs';

/** @param {string} stem @param {string} code */
function sectionsOf(stem, code) {
  const english = outlineFile(stem, 'en');
  const others = counterparts(english, outlineFile(stem, code));
  return english.map((section, index) => ({ title: section.title, stamp: stampOf(section), other: others[index] }));
}

/** @param {string} code */
export function outlineEntries(code) {
  return allStems.flatMap((stem) =>
    sectionsOf(stem, code).map(({ title, stamp, other }) => {
      const entry = { path: `${stem}.${code}.md`, context: title };
      if (other?.stamp === undefined) return { ...entry, state: other ? 'unstamped' : 'missing' };
      return { ...entry, state: other.stamp === stamp ? 'current' : 'outdated' };
    }),
  );
}

/** Stamps the sections that have no stamp. @param {string} code */
export function updateOutlines(code) {
  for (const stem of allStems) {
    const path = `${stem}.${code}.md`;
    if (!existsSync(path)) continue;
    const unstamped = sectionsOf(stem, code).filter(({ other }) => other?.stamp === undefined);
    const stamped = readFileSync(path, 'utf8').replace(/^##? (.*)/gm, (heading, title) => {
      const section = unstamped.find(({ other }) => other?.title === title);
      return section ? `${heading}\n\n<!-- en: ${section.stamp} -->` : heading;
    });
    writeFileSync(path, stamped);
  }
}
