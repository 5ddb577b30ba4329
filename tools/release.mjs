// @ts-check
// `npm run release` writes the files of a release to dist-release, then installs and runs them outside the checkout.
// Nothing is published. `npm run release -- web` and `-- cli` make one part; docs/publishing.md lists the files.

import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { crateNotices, NOTICES_FILE, noticesText } from './build/licenses.mjs';
import { oneFilePage } from './build/one_file.mjs';
import { build } from './build.mjs';
import { packElement, packedName } from './package.mjs';
import { requireChromium } from './run/chromium_setup.mjs';
import { must, output, root, Stop, script, vitest } from './run/command.mjs';
import { checkPrerequisites } from './run/prerequisites.mjs';
import { setUpNode, setup } from './run/setup.mjs';

const folder = join(root, 'dist-release');
const staging = join(root, 'target/release-staging');
/** @param {string} file */
const read = (file) => readFileSync(join(root, file), 'utf8');
const { version } = JSON.parse(read('package.json'));

/** The site as a zip, the npm package and highwater.html. */
async function web() {
  setup({ tests: true, programs: ['zip', 'unzip', 'tar'] });
  await requireChromium('pages');
  build({ previews: true });
  const site = stage(`highwater-site-${version}`, { dist: '.' });
  must('sh', ['-c', 'cd "$0" && zip -qr "$1" "$2"', staging, join(folder, `${site}.zip`), site]);
  cpSync(packElement(), join(folder, packedName));
  writeFileSync(join(folder, 'highwater.html'), oneFilePage(read('dist-package/highwater-playground.inline.js')));
}

/** The command line for this machine. `HIGHWATER_CLI` names a program to pack in place of a release build. */
function cli() {
  const given = process.env.HIGHWATER_CLI;
  checkPrerequisites({ rust: given === undefined, programs: ['tar'] });
  // Vitest runs this part's test too.
  setUpNode();
  const selection = ['-p', 'cli', '--features', 'lab'];
  if (given === undefined) {
    const env = { CARGO_TARGET_DIR: join(root, 'target') };
    must('cargo', ['build', '--release', '--locked', ...selection], env);
  }
  const platform = output('rustc', ['--print', 'host-tuple']);
  if (platform === undefined) throw new Stop('rustc is needed to name the platform, and it does not run.');
  const name = stage(`highwater-${version}-${platform}`, { [given ?? 'target/release/highwater']: 'highwater' });
  writeFileSync(join(staging, name, NOTICES_FILE), noticesText(crateNotices(selection)));
  // Without the variable, the tar of macOS adds a file of metadata beside each file.
  must('tar', ['-czf', join(folder, `${name}.tar.gz`), '-C', staging, name], { COPYFILE_DISABLE: '1' });
}

/**
 * Fills the folder that an archive unpacks to, and returns its name.
 * @param {string} name
 * @param {Record<string, string>} files from the path in the checkout to the path in the folder
 */
function stage(name, files) {
  for (const [from, to] of Object.entries({ ...files, LICENSE: 'LICENSE', NOTICE: 'NOTICE' }))
    cpSync(resolve(root, from), join(staging, name, to), { recursive: true });
  return name;
}

/** @param {string | undefined} tag */
function checkVersions(tag) {
  const crates = read('Cargo.toml').match(/^version = "(.+)"/m)?.[1];
  if (crates !== version) throw new Stop(`package.json has version ${version}, but Cargo.toml has ${crates}.`);
  if (tag !== undefined && tag !== `v${version}`) throw new Stop(`The tag is ${tag}, but the version is ${version}.`);
}

function printFiles() {
  for (const file of readdirSync(folder)) {
    console.log(`dist-release/${file}: ${(statSync(join(folder, file)).size / 1e6).toFixed(2)} MB`);
  }
}

const PARTS = { web, cli };

function readArguments() {
  try {
    const { values, positionals } = parseArgs({ allowPositionals: true, options: { tag: { type: 'string' } } });
    const unknown = positionals.find((name) => !Object.hasOwn(PARTS, name));
    if (unknown !== undefined) throw new Error(`There is no part called ${unknown}.`);
    const parts = Object.entries(PARTS).filter(([name]) => positionals.length === 0 || positionals.includes(name));
    return { parts, tag: values.tag };
  } catch (error) {
    throw new Stop(`${/** @type {Error} */ (error).message}\nUsage: npm run release -- [web] [cli] [--tag vVERSION]`);
  }
}

await script(async () => {
  const { parts, tag } = readArguments();
  checkVersions(tag);
  for (const old of [folder, staging]) rmSync(old, { recursive: true, force: true });
  mkdirSync(folder);
  for (const [, make] of parts) await make();
  const tests = parts.map(([name]) => `web/test/release/${name}.test.mjs`);
  must(process.execPath, [...vitest('release'), ...tests]);
  printFiles();
});
