// @ts-check
// Asks git about the project's files, also in a downloaded archive, which has no repository.

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root, Stop } from '../run/command.mjs';
import { checkPrerequisites } from '../run/prerequisites.mjs';

/** With this empty repository in place of `.git`, every file is untracked, and the `.gitignore` files still apply. */
const STAND_IN = join(root, 'target/empty.git');

/** A check has no `script` around it that would print the message. */
function exitWithoutGit() {
  try {
    checkPrerequisites({ programs: ['git'] });
  } catch (error) {
    if (!(error instanceof Stop)) throw error;
    console.error(error.message);
    process.exit(1);
  }
}

/** @returns {string[]} */
function repositoryOptions() {
  if (existsSync(join(root, '.git'))) return [];
  if (!existsSync(STAND_IN)) execFileSync('git', ['init', '--quiet', '--bare', STAND_IN]);
  return [`--git-dir=${STAND_IN}`, `--work-tree=${root}`];
}

/** What git prints. It throws if git fails. @param {string[]} args */
export function git(args) {
  exitWithoutGit();
  // A checkout that belongs to somebody else, as on some build machines, may be read all the same.
  const options = ['-c', 'safe.directory=*', ...repositoryOptions()];
  return execFileSync('git', [...options, ...args], { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 });
}
