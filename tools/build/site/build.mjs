// @ts-check
// Builds dist: the playground, and around it the site's pages. Each step of the site keeps its result in target/site,
// and is skipped if its inputs have not changed. The first two run side by side, and beside Vite.
//
// 1. extras/site/content plays every story in the engine, and draws its stills. It does the same for the figures of the
//    essay, and for the examples of runbooks and settings, and makes the manual's links to story files.
// 2. With `--previews`, it also draws the pictures for chats.
// 3. Eleventy writes the pages from that, from extras/site and from the manual's Markdown.
//
// With `--keep-core`, dist is not emptied, because `npm start` is serving the playground from it.
// `HIGHWATER_SITE_URL` is the address at which dist will be published, if that is known.

import { cpSync, linkSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'vite';
import { siteAddress } from '../../../extras/site/addresses.mjs';
import { linkedStoryFiles, manualSources } from '../../../extras/site/manual/sources.mjs';
import { root, runNode, script } from '../../run/command.mjs';
import { filesAt, once } from '../../run/stamp.mjs';
import { writeLabelModules } from '../../translations/label_modules.mjs';
import { hasOnlyCurrentPlayground } from '../playground_stamp.mjs';
import {
  BUILD_LIBRARY,
  BUILD_PLAYGROUND,
  BUILD_WORKERS,
  ORIGINAL_PAGES,
  PLAYGROUND_PAGES,
} from './playground_files.mjs';

const CACHE = 'target/site';
const CONTENT_SCRIPT = `${CACHE}/script/main.js`;
const WRITE_PAGES = ['node_modules/@11ty/eleventy/cmd.cjs', '--config=extras/site/eleventy.config.mjs', '--quiet'];
/** Files and folders. */
const PAGE_INPUTS = [
  'extras/site',
  ...manualSources,
  'package.json',
  'messages',
  'package-lock.json',
  'crates/scenario/stories.json',
  'web/engine/course.json',
  'web/engine/reels/all.stories',
  `${CACHE}/content.stamp`,
  `${CACHE}/figures.stamp`,
  `${CACHE}/examples.stamp`,
  `${CACHE}/links.stamp`,
  `${CACHE}/options.json`,
  `${CACHE}/originals`,
  `${CACHE}/client`,
];

const bundleContent = () => build({ configFile: join(root, 'extras/site/content/vite.config.mjs'), logLevel: 'warn' });

function bundleScripts() {
  return build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: {
      outDir: `${CACHE}/client`,
      target: 'es2022',
      rolldownOptions: {
        checks: { bundlerTimings: false },
        input: { search: 'extras/site/search/main.ts', page: 'extras/site/client/main.ts' },
        output: { entryFileNames: '[name].js' },
      },
    },
  });
}

/** Empties a step's folder and does its work. @param {string} name @param {string[]} inputs @param {string[]} args */
function step(name, inputs, args) {
  return once(`${CACHE}/${name}.stamp`, inputs, () => {
    rmSync(join(root, CACHE, name), { recursive: true, force: true });
    mkdirSync(join(root, CACHE, name), { recursive: true });
    return runNode(args);
  });
}

/** @param {boolean} withPreviews */
async function prepareContent(withPreviews) {
  await Promise.all([bundleContent(), bundleScripts()]);
  const inputs = [dirname(CONTENT_SCRIPT), 'web/engine/engine_bg.wasm'];
  /** @param {string} name @param {string[]} texts */
  const part = (name, ...texts) =>
    step(name, [...inputs, ...texts], [CONTENT_SCRIPT, name, `${CACHE}/${name}`, ...texts]);
  await Promise.all([
    part('content'),
    part('figures', 'extras/site/learn'),
    part('examples', 'extras/site/runbooks/texts', 'extras/site/reference'),
    part('links', ...linkedStoryFiles()),
    withPreviews && part('previews'),
  ]);
}

/**
 * Links the files of a step into dist, or copies them if that is on another disk.
 * @param {string} name
 * @param {string} to
 */
function publish(name, to) {
  for (const file of filesAt(`${CACHE}/${name}`)) {
    const target = join(root, to, file.slice(`${CACHE}/${name}`.length));
    mkdirSync(dirname(target), { recursive: true });
    rmSync(target, { force: true });
    try {
      linkSync(join(root, file), target);
    } catch {
      cpSync(join(root, file), target);
    }
  }
}

await script(async () => {
  const { values } = parseArgs({ options: { previews: { type: 'boolean' }, 'keep-core': { type: 'boolean' } } });
  const { previews = false } = values;
  const options = { address: siteAddress(process.env.HIGHWATER_SITE_URL), previews };
  // Both bundles import these, and must not write them at the same time.
  writeLabelModules();
  const bundle = [...BUILD_PLAYGROUND, ...(values['keep-core'] ? ['--no-emptyOutDir'] : [])];
  const core = hasOnlyCurrentPlayground() ? Promise.resolve() : runNode(bundle);
  await Promise.all([
    core.then(() => runNode(BUILD_WORKERS)).then(() => runNode(BUILD_LIBRARY)),
    prepareContent(previews),
  ]);
  for (const page of PLAYGROUND_PAGES) cpSync(join(root, 'dist', page), join(ORIGINAL_PAGES, page));
  // Eleventy reads its options from the environment. The file is there so that a change of them counts as an input.
  process.env.HIGHWATER_PREVIEWS = String(previews);
  writeFileSync(join(root, CACHE, 'options.json'), JSON.stringify(options));
  await step('pages', PAGE_INPUTS, WRITE_PAGES);
  publish('pages', 'dist');
  publish('figures/published', 'dist');
  publish('examples/published', 'dist');
  if (previews) publish('previews', 'dist/previews');
});
