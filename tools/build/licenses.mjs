// @ts-check
// The licence notices of what we ship: npm packages as Vite reports them, and Rust crates as Cargo does.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cargoHome, output, root, Stop } from '../run/command.mjs';

/** @typedef {{ name: string, version: string, identifier?: string, text?: string }} Notice */

export const NOTICES_FILE = 'LICENSES.txt';
/** The build of the engine writes the notices of its crates here, so that the page can be built without Rust. */
export const ENGINE_NOTICES = join(root, 'web/engine/licenses.json');

const VITE_REPORT = 'licenses.json';
const LICENSE_FILE = /^(licen[cs]e|copying|copyright|notice)/i;
const APACHE = 'Used under the Apache License 2.0, whose text is at the top of these notices.';
const RULE = '-'.repeat(80);

/** @type {Notice} */
const STANDARD_LIBRARY = {
  name: 'The Rust standard library',
  version: '',
  identifier: 'MIT OR Apache-2.0',
  text: `Copyright (c) The Rust Project Contributors.\n${APACHE}`,
};

/**
 * The crates that are linked into a build. Procedural macros only run in the compiler, and are left out.
 * @param {string[]} selection Cargo's options that name the packages, their features and the target.
 * @returns {Notice[]}
 */
export function crateNotices(selection) {
  const options = ['--locked', '--edges', 'normal,no-proc-macro', '--prefix', 'none', '--format', '{p}|{l}|'];
  const tree = output('cargo', ['tree', ...selection, ...options]);
  if (tree === undefined) throw new Stop('cargo tree failed, so the licences of the crates are unknown.');
  // Our own crates are followed by their folder, and do not match.
  const lines = new Set(tree.match(/^\S+ v\S+?\|.*\|/gm));
  const crates = [...lines].sort().map((line) => {
    const [name = '', version = '', identifier = ''] = line.split(/ v(?=\d)|\|/);
    return { name, version, identifier, text: licenseTexts(crateFolder(`${name}-${version}`)) };
  });
  return [STANDARD_LIBRARY, ...crates];
}

/** @param {string} crate */
function crateFolder(crate) {
  const sources = join(cargoHome, 'registry/src');
  const folder = readdirSync(sources)
    .map((registry) => join(sources, registry, crate))
    .find(existsSync);
  if (folder === undefined) throw new Stop(`The licence of ${crate} was not found: its source is not in ${sources}.`);
  return folder;
}

/** All licence files of a package. The Apache License is long and the same for all, so it is referred to. */
function licenseTexts(/** @type {string} */ folder) {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && LICENSE_FILE.test(entry.name))
    .map(({ name }) => readFileSync(join(folder, name), 'utf8').trim())
    .map((text) => (/^Apache License\s+Version 2\.0/.test(text) ? APACHE : text))
    .join('\n\n');
}

/**
 * Some npm packages are published without a licence file. Their notice is the banner of their script, if it has one,
 * and the terms of the licence that they name.
 * @param {Notice} notice
 * @returns {Notice}
 */
function withText(notice) {
  if (notice.text) return notice;
  const folder = join(root, 'node_modules', notice.name);
  const { main, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const banner = readFileSync(join(folder, main), 'utf8').match(/^\/\*!(.*?)\*\//s)?.[1];
  const owner = banner?.replace(/^ \* ?/gm, '').trim() ?? `Copyright (c) ${author?.name ?? author}`;
  if (notice.identifier === 'Apache-2.0') return { ...notice, text: `${owner}\n${APACHE}` };
  if (notice.identifier !== 'MIT') throw new Error(`${notice.name} has no licence file.`);
  return { ...notice, text: `${owner}\n\n${readFileSync(join(root, 'tools/build/mit_terms.txt'), 'utf8').trim()}` };
}

/** Our own notice and licence, and then the others. Packages with the same text share it. @param {Notice[]} notices */
export function noticesText(notices) {
  /** @type {Map<string | undefined, string[]>} */
  const namesByText = new Map();
  for (const { name, version, identifier, text } of notices) {
    const heading = `${name} ${version}`.trim();
    namesByText.set(text, [...(namesByText.get(text) ?? []), `${heading} (${identifier})`]);
  }
  const own = ['NOTICE', 'LICENSE'].map((file) => readFileSync(join(root, file), 'utf8').trimEnd()).join('\n\n');
  const others = [...namesByText].map(([text, names]) => `${names.join('\n')}\n\n${text}`);
  return `${[own, ...others].join(`\n\n${RULE}\n\n`)}\n`.replaceAll('\r\n', '\n');
}

/**
 * A Vite plugin that adds the notices of the bundled packages and of the engine's crates to a build: as a file, or
 * with `inScript` as a comment at the end of its only script.
 * @returns {import('vite').Plugin}
 */
export function licenseNotices({ inScript = false } = {}) {
  return {
    name: 'license-notices',
    apply: 'build',
    config: () => ({ build: { license: { fileName: VITE_REPORT } } }),
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const { [VITE_REPORT]: report, ...files } = bundle;
        if (report?.type !== 'asset') throw new Error('Vite has not reported the licences of the bundled packages.');
        delete bundle[VITE_REPORT];
        const packages = JSON.parse(report.source.toString()).map(withText);
        const source = noticesText([...packages, ...JSON.parse(readFileSync(ENGINE_NOTICES, 'utf8'))]);
        const script = Object.values(files).find((file) => file.type === 'chunk');
        if (inScript && script) script.code += `\n/*! Licences\n\n${source.replaceAll('*/', '* /')}*/\n`;
        else this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source });
      },
    },
  };
}
