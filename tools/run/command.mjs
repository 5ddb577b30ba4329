// Helpers for build scripts that run other programs. Those inherit the terminal, and run in the top folder of the
// repository.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));
export const cargoHome = process.env.CARGO_HOME ?? join(homedir(), '.cargo');
/** For the programs that tests install, which all checkouts share. */
export const cacheHome = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');

/** An error that the user has to fix, such as a missing program. Only its message is printed, without a stack. */
export class Stop extends Error {}

/** Runs a program to its end and tells whether it succeeded. */
export function run(program, args, env = {}) {
  const { error, status } = spawnSync(program, args, { cwd: root, stdio: 'inherit', env: { ...process.env, ...env } });
  if (error) console.error(`${program} could not be started: ${error.message}`);
  return status === 0;
}

/** Runs a program to its end and stops the script when it fails. */
export function must(program, args, env) {
  if (!run(program, args, env)) throw new Stop(`This failed: ${program} ${args.join(' ')}`);
}

/** Like `must`, but this process goes on working meanwhile. @param {string} program @param {string[]} args */
export async function runInBackground(program, args) {
  const child = spawn(program, args, { cwd: root, stdio: 'inherit' });
  const [status] = await once(child, 'exit').catch((error) => {
    throw new Stop(`${program} could not be started: ${error.message}`);
  });
  if (status !== 0) throw new Stop(`This failed: ${basename(program)} ${args.join(' ')}`);
}

/** @param {string[]} args */
export const runNode = (args) => runInBackground(process.execPath, args);

/**
 * The program and the arguments that run npm. On Windows `npm` is a `.cmd` file, which Node starts only through a
 * shell, so this prefers the script of the npm that has started us.
 * @param {string[]} args
 * @returns {[string, string[]]}
 */
export function npm(args) {
  const script = process.env.npm_execpath;
  return script?.endsWith('npm-cli.js') ? [process.execPath, [script, ...args]] : ['npm', args];
}

/** Node's arguments for a folder of web/test that has a script of its own. @param {string} folder */
export const vitest = (folder) => ['node_modules/vitest/vitest.mjs', 'run', `--mode=${folder}`];

/** What a program prints, or nothing when it is missing or fails. */
export function output(program, args) {
  const { status, stdout } = spawnSync(program, args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** Runs the work of a script. A `Stop` ends it with its message and status 1. */
export async function script(work) {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Stop)) throw error;
    console.error(`\n${error.message}`);
    process.exitCode = 1;
  }
}
