// @ts-check
// The commands after which a shell uses a recent Rust that rustup manages.
// Source: "Already installed Rust?" and "Overrides" in the rustup book, and the caveats of Homebrew's rustup formula.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import os from 'node:os';
import { dirname, join } from 'node:path';
import { onPath } from './browser.mjs';
import { cargoHome, output, root } from './command.mjs';

const INSTALL_RUSTUP = "curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh";
const cargoBin = join(cargoHome, 'bin');

export const leastRust = () =>
  readFileSync(join(root, 'Cargo.toml'), 'utf8').match(/^rust-version = "(\d+\.\d+)/m)?.[1] ?? '';
/** @param {string} rustc */
export const versionOf = (rustc) => output(rustc, ['--version'])?.match(/\d+\.\d+\.\d+/)?.[0];
export const isRecent = (version = '0') => version.localeCompare(leastRust(), 'en', { numeric: true }) >= 0;

/**
 * Updating isn't enough if another toolchain is selected. Each way to select one overrides the next.
 * @param {string} rustup
 */
function selectStable(rustup) {
  if (process.env.RUSTUP_TOOLCHAIN)
    return os.platform() === 'win32' ? '$env:RUSTUP_TOOLCHAIN = "stable"' : 'export RUSTUP_TOOLCHAIN=stable';
  const hasOverride = output(rustup, ['show', 'active-toolchain'])?.includes('directory override');
  return hasOverride ? 'rustup override set stable' : 'rustup default stable';
}

/**
 * The folder with rustup's `rustc` and `cargo`. Homebrew links only `rustup` into PATH, beside its own Rust.
 * @param {string} rustup @param {string | undefined} otherRustc
 */
function proxyFolder(rustup, otherRustc) {
  const hasProxies = (/** @type {string} */ folder) =>
    ['rustup', 'rustc'].every((name) => existsSync(join(folder, name))) && join(folder, 'rustc') !== otherRustc;
  return [realpathSync(rustup), rustup].map(dirname).find(hasProxies) ?? cargoBin;
}

/** The `rustc` on PATH, if it runs and isn't rustup's. @param {string | undefined} rustupsRustc */
function findOtherRustc(rustupsRustc) {
  const sysroot = output('rustc', ['--print', 'sysroot']);
  if (sysroot === undefined) return undefined;
  const isRustups = rustupsRustc && output(rustupsRustc, ['--print', 'sysroot']) === sysroot;
  return isRustups ? undefined : onPath(['rustc']);
}

/** What to do about a Rust that is missing, too old, or lacks a part that rustup could not add. */
export function rustupAdvice() {
  const rustup = onPath(['rustup']) ?? [join(cargoBin, 'rustup')].find(existsSync);
  const rustupsRustc = rustup && output(rustup, ['which', 'rustc']);
  const otherRustc = findOtherRustc(rustupsRustc);
  const isOnPath = onPath(['rustup']) && onPath(['rustc']) && !otherRustc;
  const update = rustup ? ['rustup update stable', selectStable(rustup)] : [];
  const isRustupsRecent = rustupsRustc && isRecent(versionOf(rustupsRustc));
  const lead = isRustupsRecent ? 'If a download has failed, try again. Otherwise run:' : 'Run:';
  // Windows PowerShell has no `&&`.
  if (isOnPath) return `${lead}\n  ${update.join(os.platform() === 'win32' ? '\n  ' : ' && ')}`;
  if (os.platform() === 'win32') return `Install Rust from https://rustup.rs, and put ${cargoBin} first on PATH.`;

  const commands = [
    // Without `-y`, the installer objects to another Rust.
    ...(rustup ? [] : [otherRustc ? `${INSTALL_RUSTUP} -s -- -y` : INSTALL_RUSTUP]),
    // Cargo's `env` script would do nothing if the folder is already somewhere on PATH.
    `export PATH="${rustup ? proxyFolder(rustup, otherRustc) : cargoBin}:$PATH"`,
    ...(isRustupsRecent ? [] : update),
  ];
  const run = `Run:\n  ${commands.join(' && ')}`;
  const later = "For new shells, add that export to the end of your shell's profile.";
  return otherRustc ? `${otherRustc} isn't rustup's Rust, which has to come first on PATH. ${run}\n${later}` : run;
}
