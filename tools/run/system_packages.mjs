// @ts-check
// The system's package manager, and the command with which it installs what our scripts need.

import { existsSync, readFileSync } from 'node:fs';
import os from 'node:os';
import { onPath } from './browser.mjs';

/**
 * @typedef {'compiler' | 'git' | 'zip' | 'unzip' | 'tar' | 'chromium'} Software `compiler` includes the linker and the
 *   C library's headers, and `chromium` includes its chromedriver.
 * @typedef {object} System
 * @property {string[]} ids What /etc/os-release calls it.
 * @property {string} manager The program that installs packages.
 * @property {string[]} commands They need root. The names of the packages follow the last one.
 * @property {Partial<Record<Software, string>>} packages Those whose names differ from ours.
 */

export const DEBIAN_CHROMIUM = ['chromium', 'chromium-driver', 'chromium-headless-shell', 'fonts-dejavu-core'];

/** A new installation has no list of packages yet. */
const APT = { manager: 'apt-get', commands: ['apt-get update', 'apt-get install'] };

/** @type {System[]} */
const SYSTEMS = [
  { ids: ['debian'], ...APT, packages: { compiler: 'build-essential', chromium: DEBIAN_CHROMIUM.join(' ') } },
  {
    ids: ['ubuntu'],
    ...APT,
    packages: { compiler: 'build-essential', chromium: 'chromium-browser chromium-chromedriver' },
  },
  {
    ids: ['fedora', 'rhel'],
    manager: 'dnf',
    commands: ['dnf install'],
    packages: { compiler: 'gcc', chromium: 'chromium chromedriver' },
  },
  { ids: ['arch'], manager: 'pacman', commands: ['pacman -S --needed'], packages: { compiler: 'gcc' } },
  {
    ids: ['suse'],
    manager: 'zypper',
    commands: ['zypper install'],
    packages: { compiler: 'gcc', chromium: 'chromium chromedriver' },
  },
  {
    ids: ['alpine'],
    manager: 'apk',
    commands: ['apk add'],
    packages: { compiler: 'build-base', chromium: 'chromium chromium-chromedriver' },
  },
];

/** The distribution's own id, and then those of the distributions that it is based on. */
function distributionIds() {
  const text = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  return ['ID', 'ID_LIKE'].flatMap((key) => text.match(new RegExp(`^${key}=(.*)`, 'm'))?.[1]?.match(/[\w-]+/g) ?? []);
}

/** A machine can have a second package manager for building packages, so the distribution's own comes first. */
export function linuxSystem() {
  if (os.platform() !== 'linux') return undefined;
  const named = distributionIds().flatMap((id) => SYSTEMS.filter(({ ids }) => ids.includes(id)));
  return [...named, ...SYSTEMS].find(({ manager }) => onPath([manager])) ?? named[0];
}

/** What goes before a command that needs root. */
function asRoot() {
  if (process.getuid?.() === 0) return '';
  return !onPath(['sudo']) && onPath(['doas']) ? 'doas ' : 'sudo ';
}

/** The command that installs all of this software here, if we know one. @param {Software[]} software */
export function installCommand(software) {
  if (os.platform() === 'darwin')
    return software.every((name) => name === 'compiler' || name === 'git') ? 'xcode-select --install' : undefined;
  const system = linuxSystem();
  if (system === undefined) return undefined;
  const commands = system.commands.map((command) => asRoot() + command).join(' && ');
  return [commands, ...software.map((name) => system.packages[name] ?? name)].join(' ');
}
