// The files of the repository, as a check sees them.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../run/command.mjs';
import { git } from './git.mjs';

/** Every file that is tracked, or would be by `git add`, below the given paths. */
export function files(...paths) {
  const listed = git(['ls-files', '--cached', '--others', '--exclude-standard', '-z', '--', ...paths]);
  return listed.split('\0').filter((file) => file && existsSync(join(root, file)));
}

export const read = (file) => readFileSync(join(root, file), 'utf8');

/** The place of a match as an editor opens it. */
export const place = (file, text, index) => `${file}:${text.slice(0, index).split('\n').length}`;

/** Prints what is wrong and ends the check. */
export function report(problems) {
  for (const problem of problems) console.error(problem);
  if (problems.length > 0) process.exit(1);
}
