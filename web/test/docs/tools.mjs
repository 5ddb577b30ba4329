// @ts-check
// The programs that build the test sites, installed once into a cache folder outside the repository.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { cacheHome } from '../../../tools/run/command.mjs';
import npmPackages from './npm_packages.json' with { type: 'json' };

/** @typedef {keyof typeof npmPackages | 'python' | 'conda' | 'jekyll'} Tool */

const cache = process.env.HIGHWATER_DOCS_CACHE ?? join(cacheHome, 'highwater-docs');
const conda = join(cache, 'conda');
const condaPackages = 'hugo=0.162.1 mdbook=0.5.2 quarto=1.9.38';
const NO_TELEMETRY = { ASTRO_TELEMETRY_DISABLED: '1', NEXT_TELEMETRY_DISABLED: '1' };

/**
 * Runs a shell command and returns what it printed. Throws with that if it fails.
 * @param {string} command
 * @param {string} cwd
 * @param {Tool} [tool] Its programs come first on the PATH.
 */
export function shell(command, cwd, tool) {
  const folders = tool ? [join(cache, tool, 'bin'), join(cache, tool, 'node_modules/.bin')] : [];
  const env = { ...process.env, PATH: [...folders, process.env.PATH].join(delimiter), ...NO_TELEMETRY };
  const whole = tool === 'conda' ? `micromamba run -p "${conda}" ${command}` : command;
  const { status, stdout, stderr } = spawnSync(whole, { cwd, env, shell: true, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${whole} failed:\n${stdout}\n${stderr}`);
  return stdout;
}

/**
 * Does the work unless the stamp file says that it was done for the same input.
 * @type {(stamp: string, input: string, work: () => void) => void}
 */
export function unlessDone(stamp, input, work) {
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === input) return;
  work();
  writeFileSync(stamp, input);
}

/**
 * Installs a tool if it is missing, and returns its folder.
 * @param {Tool} tool
 * @returns {string}
 */
export function install(tool) {
  const folder = join(cache, tool);
  const command = installCommand(tool);
  mkdirSync(cache, { recursive: true });
  unlessDone(`${folder}.installed`, command, () => {
    console.log(`Installing ${tool} into ${folder} …`);
    shell(command, cache);
  });
  return folder;
}

/** @param {Tool} tool */
function installCommand(tool) {
  if (tool === 'conda') return `micromamba create -y -q -p "${conda}" -c conda-forge ${condaPackages}`;
  if (tool === 'jekyll') return 'jekyll --version || apt-get install -y -qq --no-install-recommends jekyll';
  if (tool === 'python') {
    const packages = readFileSync(join(import.meta.dirname, 'requirements.txt'), 'utf8').replaceAll(/\s+/g, ' ');
    return `python3 -m venv python && python/bin/pip install --quiet ${packages}`;
  }
  const packages = Object.entries(npmPackages[tool]).map(([name, version]) => `${name}@${version}`);
  return `npm install --prefix ${tool} --save-exact --no-fund --no-audit ${packages.join(' ')}`;
}
