// @ts-check
// The downloads of Chrome for Testing and its chromedriver. They are outside the checkout, with a folder for each.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { computeExecutablePath } from '@puppeteer/browsers';
import { cacheHome, root, Stop } from './command.mjs';
import { say } from './setup.mjs';

/**
 * The path of a program, which is downloaded first if the cache lacks it. Throws a `Stop` if that fails.
 * @param {'chrome' | 'chromedriver'} program
 * @param {string} version
 */
export function cachedDownload(program, version) {
  // On any Linux, version 2 of the library would fetch the build for x86-64.
  if (process.platform === 'linux' && process.arch !== 'x64')
    throw new Stop(`On Linux, ${program} is downloaded only for x86-64, and this machine is ${process.arch}.`);
  const cacheDir = join(cacheHome, 'highwater-chrome', `${program}-${version}`);
  const browser = /** @type {import('@puppeteer/browsers').Browser} */ (program);
  const path = computeExecutablePath({ cacheDir, browser, buildId: version });
  if (existsSync(path)) return path;
  say(`downloading ${program} ${version} into ${cacheDir} (once)`);
  const args = [join(root, 'tools/run/download_chrome.mjs'), program, version, cacheDir];
  const { stderr } = spawnSync(process.execPath, args, { stdio: ['ignore', 'inherit', 'pipe'], encoding: 'utf8' });
  if (existsSync(path)) return path;
  const failure = `${program} ${version} could not be downloaded: ${stderr.trim()}`;
  say(failure);
  throw new Stop(failure);
}
