// @ts-check
// What earlier steps of the build have left for the pages. See tools/build/site/build.mjs.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { projectManifest } from '../../tools/build/published.mjs';
import { addressesOf } from '../../web/src/link/project_addresses.mjs';
import { siteAddress } from './addresses.mjs';

/** @param {string} file */
export const readBuilt = (file) => readFileSync(`target/site/${file}`, 'utf8');

export const options = {
  address: siteAddress(process.env.HIGHWATER_SITE_URL),
  project: addressesOf(projectManifest),
  previews: process.env.HIGHWATER_PREVIEWS === 'true',
};

/** @type {import('./content/content').Content} */
export const content = JSON.parse(readBuilt('content/content.json'));

/** @type {import('../../web/src/engine/story_card').ListedStory[]} */
export const cards = JSON.parse(gunzipSync(readFileSync('web/engine/reels/all.stories')).toString());

/** The shared link (`#v1.…`) of each story file that the manual links to. @type {Record<string, string>} */
export const storyLinks = JSON.parse(readBuilt('links/links.json'));
