// @ts-check
// Finds out what the machine lacks that only its user can install, and says all of it at once, with the commands.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';
import { onPath } from './browser.mjs';
import { output, root, Stop } from './command.mjs';
import { isRecent, leastRust, rustupAdvice, versionOf } from './rustup.mjs';
import { installCommand } from './system_packages.mjs';

/** @typedef {'git' | 'zip' | 'unzip' | 'tar'} Program */

const LINKER_ERROR = /^error: (linker `|linking with `|could not exec the linker).*?(?=^error: could not compile)/ms;

const isWindows = () => os.platform() === 'win32';
/** @param {string} problem @param {string} command */
const withCommand = (problem, command) => `${problem} Run:\n  ${command}`;

function nodeProblem() {
  if (Number.parseInt(process.versions.node, 10) >= 26) return undefined;
  const needed = `Node 26 or newer is needed; this is ${process.versions.node}.`;
  return process.env.NVM_DIR ? withCommand(needed, 'nvm install 26') : `${needed} See https://nodejs.org/download.`;
}

function rustProblem() {
  const version = output('cargo', ['--version']) && versionOf('rustc');
  if (isRecent(version)) return undefined;
  const found = version ? `this is ${version}` : 'rustc or cargo is missing or does not run';
  return `Rust ${leastRust()} or newer is needed; ${found}. ${rustupAdvice()}`;
}

/**
 * The error if Cargo can't link an empty program, as it must for every build script and macro. Looking for `cc` would
 * not do: Cargo may be configured with another linker, `cc` may lack the C library, and on a Mac it may be only a stub.
 */
function findLinkerError() {
  const folder = mkdtempSync(join(os.tmpdir(), 'highwater-link-'));
  try {
    const manifest = join(folder, 'Cargo.toml');
    writeFileSync(manifest, '[package]\nname = "empty"\n[[bin]]\nname = "empty"\npath = "main.rs"\n[workspace]\n');
    writeFileSync(join(folder, 'main.rs'), 'fn main() {}\n');
    const args = ['build', '--offline', '--color=never', '--manifest-path', manifest, '--target-dir', folder];
    const { stderr } = spawnSync('cargo', args, { cwd: root, encoding: 'utf8' });
    // The real build explains any other failure.
    return stderr?.match(LINKER_ERROR)?.[0];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @param {string} error */
function linkerProblem(error) {
  // The command line would bury the message. One option matters: GCC reports a missing mold as "cannot find 'ld'".
  const lines = error.split('\n').filter((line) => !/^[\s|]*$|" "|some arguments are omitted/.test(line));
  const option = error.match(/-fuse-ld=[^"\s]+/g)?.at(-1);
  const problem = [`Rust can't link a program${option ? ` with ${option}` : ''}:`, ...lines].join('\n  ');
  const command = installCommand(['compiler']);
  return command ? `${problem}\nIf that points to a missing C compiler or C library, run:\n  ${command}` : problem;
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
  const linkerError = rust && !aboutRust ? findLinkerError() : undefined;
  const lacksCompiler = aboutRust
    ? !isWindows() && !onPath(['cc'])
    : /linker `(cc|link\.exe)` not found/.test(linkerError ?? '');
  const aboutLinker = linkerError && !lacksCompiler ? linkerProblem(linkerError) : undefined;
  const missing = programs.filter((program) => !onPath([program]));
  const problems = [
    nodeProblem(),
    softwareProblem(lacksCompiler ? ['compiler', ...missing] : missing),
    aboutLinker,
    aboutRust,
  ];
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
