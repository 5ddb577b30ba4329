// @ts-check
// Ties a WebAssembly module to its scripts. The module gets its stamp as a custom section, and the scripts import the
// same text from a file. web/src/engine/module_stamp.ts compares the two.
//
// The stamp is a hash of what the compiler made of the sources, so a change to a script leaves the module as it is.

import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../run/command.mjs';
import { moduleFiles } from './module_files.mjs';

const SECTION_NAME = 'highwater.stamp';

/** @param {string} name @param {string} compiled The compiler's output, from which the module has just been made. */
export function stampModule(name, compiled) {
  const { module, sourceStamp } = moduleFiles(name);
  const hash = createHash('sha256').update(readFileSync(join(root, compiled)));
  const stamp = hash.digest('hex').slice(0, 16);
  const content = Buffer.concat([Buffer.of(SECTION_NAME.length), Buffer.from(SECTION_NAME + stamp)]);
  // A custom section has the id 0. Both lengths are below 128, so each takes one byte.
  appendFileSync(join(root, module), Buffer.concat([Buffer.of(0, content.length), content]));
  writeFileSync(join(root, sourceStamp), stamp);
}
