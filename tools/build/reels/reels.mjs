// Caches the reels of the built engine beside it.

import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { root, runNode } from '../../run/command.mjs';
import { once } from '../../run/stamp.mjs';
import { catalogFiles, messagesFile, REELS_FOLDER } from './files.mjs';

/** Each recorder has to start Vite and warm up the engine, so more of them would gain little. */
const MAX_RECORDERS = 4;
const INPUTS = [
  'web/engine/engine_bg.wasm',
  'web/engine/stories.json',
  'tools/build/reels',
  'web/record',
  'crates/scenario/stories.json',
  'crates/scenario/free_play/start.story',
  'web/src/engine/reel_positions.ts',
  'web/src/text/formatter.ts',
  'web/src/text/functions.ts',
  'web/src/text/names.ts',
  ...catalogFiles,
];

/** The sentences in a file of `reels`, as pairs of English text and message. @param {string} file */
export const messagesOfReel = (file) => JSON.parse(readFileSync(messagesFile(file), 'utf8'));

async function recordSideBySide() {
  rmSync(join(root, REELS_FOLDER), { recursive: true, force: true });
  mkdirSync(join(root, REELS_FOLDER));
  const shares = Math.min(availableParallelism(), MAX_RECORDERS);
  const recordShare = (share) => runNode(['tools/build/reels/record_share.mjs', `${share}`, `${shares}`]);
  await Promise.all(Array.from({ length: shares }, (_, share) => recordShare(share)));
}

/** The recording that is under way. All callers wait for the same one. */
let recording;

/** Names of files and what is in them. They are recorded first if they are out of date. */
export async function reels() {
  recording ??= once(`${REELS_FOLDER}/.recorded-from`, INPUTS, recordSideBySide)?.finally(() => {
    recording = undefined;
  });
  await recording;
  return recordedReels();
}

/** The same, without checking that they are up to date. @returns {[string, Buffer][]} */
export function recordedReels() {
  const files = readdirSync(join(root, REELS_FOLDER)).filter((file) => !file.startsWith('.'));
  return files.map((file) => [file, readFileSync(join(root, REELS_FOLDER, file))]);
}
