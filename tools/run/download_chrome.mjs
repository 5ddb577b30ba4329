// @ts-check
// `node download_chrome.mjs PROGRAM VERSION FOLDER` downloads and unpacks a program of Chrome for Testing. The folder
// appears only when all of it is there. `HIGHWATER_CHROME_MIRROR` takes the place of Google's address.
//
// This is a process of its own, because @puppeteer/browsers can't cancel a download, and never settles its promise if
// the connection stalls.
//
// The library has two optional peers, which package.json lists: `proxy-agent` to use the user's proxy, and `yauzl` for
// a machine without `unzip`.

import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { install } from '@puppeteer/browsers';

const STALL_TIMEOUT_MS = 60_000;
const PROGRESS_STEP_BYTES = 20e6;

const [program = '', version = '', folder = ''] = process.argv.slice(2);
const mirror = process.env.HIGHWATER_CHROME_MIRROR?.replace(/\/+$/, '');

/** @param {string} reason @returns {never} */
function fail(reason) {
  writeSync(process.stderr.fd, `${reason}\n`);
  process.exit(1);
}

const stall = setTimeout(fail, STALL_TIMEOUT_MS, `nothing has arrived for ${STALL_TIMEOUT_MS / 1000} s`).unref();
let printedBytes = 0;

/**
 * Prints lines, because the library's bar is drawn only in a terminal.
 * @param {number} bytes
 * @param {number} size NaN if the server doesn't say.
 */
function showProgress(bytes, size) {
  stall.refresh();
  if (bytes < printedBytes + PROGRESS_STEP_BYTES && bytes !== size) return;
  printedBytes = bytes;
  const ofSize = size ? ` of ${Math.round(size / 1e6)} MB (${Math.floor((100 * bytes) / size)} %)` : ' MB';
  console.log(`setup: ${program}: ${Math.round(bytes / 1e6)}${ofSize}`);
}

async function download() {
  mkdirSync(dirname(folder), { recursive: true });
  const cacheDir = mkdtempSync(`${folder}.partial-`);
  process.on('exit', () => rmSync(cacheDir, { recursive: true, force: true }));
  const browser = /** @type {import('@puppeteer/browsers').Browser} */ (program);
  const options = { browser, buildId: version, cacheDir, ...(mirror && { baseUrl: mirror }) };
  const archive = await install({ ...options, unpack: false, downloadProgressCallback: showProgress });
  clearTimeout(stall);
  // Some networks answer with a page to sign in, and the library drops the reason why yauzl has failed.
  if (readFileSync(archive).toString('latin1', 0, 2) !== 'PK') fail('the answer is not a zip file');
  // This call finds the archive, and only unpacks it.
  const { executablePath } = await install(options);
  if (!existsSync(executablePath)) fail(`the archive has no ${program}`);
  rmSync(folder, { recursive: true, force: true });
  renameSync(cacheDir, folder);
}

process.on('SIGINT', () => fail('interrupted'));
process.on('uncaughtException', ({ message }) =>
  fail(message.replace(/^All providers failed.*DefaultProvider: /s, '')),
);
await download();
process.exit(0);
