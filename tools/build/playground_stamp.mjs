// @ts-check
// Lets `npm run test:rest` add the site to the playground that `npm test` has just built, instead of bundling it again.
//
// The bundle reads files from all over the repository, so every source file counts as an input. So does dist itself:
// once anything has been added to it or removed, the next build starts from an empty folder.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { files } from '../checks/files.mjs';
import { root } from '../run/command.mjs';
import { isUpToDate, writeStamp } from '../run/stamp.mjs';
import { moduleFiles } from './module_files.mjs';

const STAMP = 'target/playground.stamp';

const inputs = () => [...files(), moduleFiles('engine').module, 'dist'];
/** @param {string} path */
const exists = (path) => existsSync(join(root, path));

/** Listing the sources takes git, which a build doesn't require. So a copy without `.git` is always bundled again. */
export function stampPlayground() {
  if (exists('.git')) writeStamp(STAMP, inputs());
}

/** Whether dist has the playground of the current sources, and nothing else. */
export const hasOnlyCurrentPlayground = () => ['.git', 'dist', STAMP].every(exists) && isUpToDate(STAMP, inputs());
