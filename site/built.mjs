// @ts-check
// What earlier steps of the build have left for the pages. See tools/site/build.mjs.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

/** @param {string} file */
export const readBuilt = (file) => readFileSync(`target/site/${file}`, 'utf8');

/** @type {{ address: string | null, previews: boolean }} */
export const options = JSON.parse(readBuilt('options.json'));

/** @type {import('./content/content').Content} */
export const content = JSON.parse(readBuilt('content/content.json'));

/** @type {import('../web/src/engine/story_card').ListedStory[]} */
export const cards = JSON.parse(gunzipSync(readFileSync('web/engine/reels/all.stories')).toString());
