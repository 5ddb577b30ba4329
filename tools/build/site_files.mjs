// @ts-check
// The files of the site that the bundler does not write: pages, the notice, the engine's module and reels.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { galleryFiles } from '../../web/gallery/files.ts';
import { root } from '../run/command.mjs';

const COPIED = {
  'index.html': 'index.html',
  'conformance.html': 'extras/conformance/lab/conformance.html',
  NOTICE: 'NOTICE',
  'highwater-playground.wasm': 'web/engine/engine_bg.wasm',
};

/** The content of each file, by its path in the site. @typedef {Map<string, string | Uint8Array>} Files */

/** @returns {Files} */
export const copiedFiles = () =>
  new Map(Object.entries(COPIED).map(([path, from]) => [path, readFileSync(join(root, from))]));

/** The reels, and the gallery that lists them. @param {Map<string, Buffer>} reels */
export function recordedFiles(reels) {
  const cards = JSON.parse(gunzipSync(reels.get('all.stories') ?? '').toString());
  /** @type {Files} */
  const files = new Map(Object.entries(galleryFiles(cards)));
  for (const [file, content] of reels) files.set(`stories/${file}`, content);
  return files;
}
