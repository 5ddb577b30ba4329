// @ts-check
// What the scripts say on a machine that lacks something. Each machine is imitated with a PATH of its own.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished, test as vitest } from 'vitest';
import { onPath } from '../../../tools/run/browser.mjs';
import { bypassProxyForLoopback, proxyWarning } from '../../../tools/run/proxy.mjs';

const test = vitest.runIf(process.platform === 'linux');

function newFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-machine-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const RUST = { cargo: 'echo cargo 1.99.0', rustc: 'echo rustc 1.99.0' };

/**
 * Runs Node as a user without root.
 * @param {string[]} args
 * @param {object} machine
 * @param {Record<string, string>} [machine.scripts] Programs on PATH that are shell scripts.
 * @param {string[]} [machine.real] Those that are this machine's.
 * @param {string} [machine.osRelease]
 * @param {string} [machine.platform]
 * @param {Record<string, string>} [machine.env]
 * @param {string} [machine.cwd]
 */
function run(args, { scripts = {}, real = [], osRelease = '', platform = 'linux', env = {}, cwd = '.' }) {
  const bin = newFolder();
  for (const [name, code] of Object.entries(scripts))
    writeFileSync(join(bin, name), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  for (const name of real) symlinkSync(onPath([name]) ?? name, join(bin, name));
  const imitation = `const fs = require('fs'), { existsSync, readFileSync } = fs;
    fs.existsSync = (path) => path === '/etc/os-release' || existsSync(path);
    fs.readFileSync = (path, ...more) =>
      path === '/etc/os-release' ? ${JSON.stringify(osRelease)} : readFileSync(path, ...more);
    require('os').platform = () => '${platform}';
    process.getuid = () => 1000;`;
  writeFileSync(join(bin, 'imitation.cjs'), imitation);
  const { HOME, RUSTUP_HOME, RUSTUP_TOOLCHAIN } = process.env;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--require', join(bin, 'imitation.cjs'), ...args], {
    cwd,
    env: { HOME, RUSTUP_HOME, RUSTUP_TOOLCHAIN, CARGO_HOME: bin, PATH: bin, ...env },
    encoding: 'utf8',
  });
  return { status, stdout, stderr: stderr.trim() };
}

/** Node's arguments for printing a call's result. @param {string} file In tools. @param {string} call */
const evaluate = (file, call) => ['-e', `import('./tools/${file}').then(async (it) => console.log(await it.${call}))`];

test('without a C compiler, `npm start` and `npm test` stop before they install or compile anything', () => {
  for (const script of ['tools/start.mjs', 'tools/test.mjs']) {
    const machine = { real: ['cargo', 'rustc', 'git'], osRelease: 'ID=ubuntu\nID_LIKE=debian' };
    const { status, stdout, stderr } = run([script], machine);
    assert.deepEqual([status, stdout], [1, '']);
    assert.match(
      stderr,
      /^This machine lacks a working C compiler.*\n {2}sudo apt-get update && sudo apt-get install build-essential$/,
    );
  }
});

test('a compiler that cannot link counts as missing', () => {
  const machine = { real: ['cargo', 'rustc'], scripts: { cc: 'exit 1' }, platform: 'darwin' };
  assert.match(run(['tools/start.mjs'], machine).stderr, /C compiler.*\n {2}xcode-select --install$/);
});

test('everything that is missing is named at once', () => {
  const { stderr } = run(['tools/test.mjs'], { osRelease: 'ID=fedora' });
  assert.match(
    stderr,
    /C compiler.*, and git\. Run:\n {2}sudo dnf install gcc git\n\nRust 1.\d+ or newer.*\n {2}curl .*rustup/,
  );
  const old = { ...RUST, rustc: 'echo rustc 1.9.0', rustup: '', cc: '' };
  assert.match(
    run(['tools/start.mjs'], { scripts: old }).stderr,
    /^Rust .* this is 1.9.0. Run:\n {2}rustup update stable$/,
  );
});

test("the command is that of the system's own package manager", () => {
  /** @type {[string, string[], string][]} */
  const systems = [
    ['ID="rocky"\nID_LIKE="rhel centos fedora"', ['apt-get', 'dnf'], 'sudo dnf install gcc'],
    ['ID=manjaro\nID_LIKE=arch', ['pacman'], 'sudo pacman -S --needed gcc'],
    ['ID="opensuse-leap"\nID_LIKE="suse opensuse"', ['zypper'], 'sudo zypper install gcc'],
    ['ID=alpine', ['apk', 'doas'], 'doas apk add build-base'],
    ['ID=unheard-of', ['dnf'], 'sudo dnf install gcc'],
    ['ID=nixos', [], 'undefined'],
  ];
  for (const [osRelease, programs, command] of systems) {
    const scripts = Object.fromEntries(programs.map((name) => [name, '']));
    const { stdout } = run(evaluate('run/system_packages.mjs', "installCommand(['compiler'])"), { osRelease, scripts });
    assert.equal(stdout.trim(), command);
  }
});

test('on Windows, `npm test` points to WSL before it looks for anything', () => {
  const { status, stdout, stderr } = run(['tools/test.mjs'], { platform: 'win32' });
  assert.deepEqual([status, stdout], [1, '']);
  assert.match(stderr, /^The browser tests don't run on Windows.*\n {2}wsl --install$/);
});

test('a browser that lacks a library gets the command for its libraries', () => {
  const fault = 'chrome does not start: error while loading shared libraries: libnspr4.so: cannot open';
  const advice = (/** @type {string} */ osRelease) =>
    run(evaluate('run/chromium_setup.mjs', `chromiumAdvice(['${fault}'])`), { osRelease }).stdout;
  assert.match(advice('ID=ubuntu'), /\n {2}npx playwright install-deps chromium\n/);
  assert.match(advice('ID=fedora'), /\n {2}sudo dnf install chromium chromedriver\n/);
});

test('the checks list the files of an unpacked archive, even inside a repository that ignores it', () => {
  const outer = newFolder();
  const cwd = join(outer, 'archive');
  spawnSync('git', ['init', outer]);
  for (const folder of ['tools/checks', 'tools/run']) cpSync(folder, join(cwd, folder), { recursive: true });
  const texts = { '.gitignore': '*', 'archive/.gitignore': 'built', 'archive/docs/page': '', 'archive/docs/built': '' };
  for (const [file, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(outer, file)), { recursive: true });
    writeFileSync(join(outer, file), text);
  }
  const list = evaluate('checks/files.mjs', "files('docs').join()");
  assert.equal(run(list, { cwd, real: ['git'] }).stdout, 'docs/page\n');
  const withoutGit = run(list, { cwd, osRelease: 'ID=arch' });
  assert.deepEqual(withoutGit, {
    status: 1,
    stdout: '',
    stderr: 'This machine lacks git. Run:\n  sudo pacman -S --needed git',
  });
});

test("loopback is added to the user's exemptions from a proxy", () => {
  const exempted = (/** @type {NodeJS.ProcessEnv} */ env) => {
    bypassProxyForLoopback(env);
    return [env.NO_PROXY, env.no_proxy];
  };
  assert.deepEqual(exempted({}), ['127.0.0.1', '127.0.0.1']);
  assert.deepEqual(exempted({ no_proxy: 'localhost' }), ['localhost,127.0.0.1', 'localhost,127.0.0.1']);
  assert.deepEqual(exempted({ NO_PROXY: 'a,127.0.0.1', no_proxy: '*' }), ['a,127.0.0.1', '*']);
});

test('a proxy that is not listening gets a warning without its password', async () => {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`;
  const env = { HTTPS_PROXY: `http://me:secret@${host}` };
  assert.equal(proxyWarning(env), undefined);
  await once(server.close(), 'close');
  assert.equal(
    proxyWarning(env),
    `the proxy at ${host} can't be reached, so downloads may fail. Start it, or correct or unset HTTPS_PROXY.`,
  );
  assert.equal(proxyWarning({}), undefined);
});
