// @ts-check
// Finds out what the machine lacks that only its user can install, and says all of it at once, with the commands.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';
import { onPath } from './browser.mjs';
import { cargoHome, output, root, Stop } from './command.mjs';
import { installCommand } from './system_packages.mjs';

/** @typedef {'git' | 'zip' | 'unzip' | 'tar'} Program */

const INSTALL_RUSTUP = "curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh";

const isWindows = () => os.platform() === 'win32';
/** @param {string} problem @param {string} command */
const withCommand = (problem, command) => `${problem} Run:\n  ${command}`;

function nodeProblem() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if ((major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22) return undefined;
  const needed = `Node 20.19 or newer, or 22.12 or newer, is needed; this is ${process.versions.node}.`;
  return process.env.NVM_DIR ? withCommand(needed, 'nvm install --lts') : `${needed} See https://nodejs.org/download.`;
}

function rustProblem() {
  const [, least = ''] = readFileSync(join(root, 'Cargo.toml'), 'utf8').match(/^rust-version = "(\d+\.\d+)/m) ?? [];
  const version = output('cargo', ['--version']) && output('rustc', ['--version'])?.match(/\d+\.\d+\.\d+/)?.[0];
  if (version && version.localeCompare(least, 'en', { numeric: true }) >= 0) return undefined;
  const found = version ? `this is ${version}` : 'rustc or cargo is missing or does not run';
  const problem = `Rust ${least} or newer is needed; ${found}.`;
  if (onPath(['rustup'])) return withCommand(problem, version ? 'rustup update stable' : 'rustup default stable');
  if (isWindows()) return `${problem} Install it from https://rustup.rs.`;
  // The installer changes PATH only for shells that start later.
  const addToPath = `. "${join(cargoHome, 'env')}"`;
  const isInstalled = existsSync(join(cargoHome, 'env'));
  return withCommand(problem, isInstalled ? addToPath : `${INSTALL_RUSTUP} && ${addToPath}`);
}

/**
 * Whether Cargo can link an empty program, as it must for every build script and macro. Looking for `cc` would not do:
 * Cargo may be configured with another linker, `cc` may lack the C library, and on a Mac it may be only a stub.
 */
function canLink() {
  const folder = mkdtempSync(join(os.tmpdir(), 'highwater-link-'));
  try {
    const manifest = join(folder, 'Cargo.toml');
    writeFileSync(manifest, '[package]\nname = "empty"\n[[bin]]\nname = "empty"\npath = "main.rs"\n[workspace]\n');
    writeFileSync(join(folder, 'main.rs'), 'fn main() {}\n');
    const args = ['build', '--offline', '--manifest-path', manifest, '--target-dir', folder];
    const { status, stderr } = spawnSync('cargo', args, { cwd: root, encoding: 'utf8' });
    // The real build explains any other failure.
    return status === 0 || !/linker `|linking with `/.test(stderr);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @param {(Program | 'compiler')[]} missing */
function softwareProblem(missing) {
  if (missing.length === 0) return undefined;
  const compiler = isWindows()
    ? "Visual Studio's C++ build tools, whose linker Rust needs"
    : 'a working C compiler (cc), which Rust needs as its linker';
  const names = missing.map((name) => (name === 'compiler' ? compiler : name));
  const problem = `This machine lacks ${names.join(', and ')}.`;
  const command = installCommand(missing);
  return command ? withCommand(problem, command) : `${problem} Install what is missing, and run this again.`;
}

/**
 * Throws a `Stop` unless the machine has Node and the given programs, and with `rust` also Rust and its linker.
 * @param {{ rust?: boolean, programs?: Program[] }} needs
 */
export function checkPrerequisites({ rust = false, programs = [] }) {
  const aboutRust = rust ? rustProblem() : undefined;
  const lacksCompiler = rust && (aboutRust === undefined ? !canLink() : !isWindows() && !onPath(['cc']));
  const missing = programs.filter((program) => !onPath([program]));
  const problems = [nodeProblem(), softwareProblem(lacksCompiler ? ['compiler', ...missing] : missing), aboutRust];
  if (problems.some(Boolean)) throw new Stop(problems.filter(Boolean).join('\n\n'));
}

/** There, `chrome.exe --version` opens a window and never returns, and the tests' commands need a POSIX shell. */
export function rejectWindows() {
  if (!isWindows()) return;
  throw new Stop(
    "The browser tests don't run on Windows itself. Use WSL: run this in PowerShell as an administrator, and then " +
      'clone the repository inside WSL and follow its README there.\n  wsl --install',
  );
}
