// @ts-check
// `npm test` installs what is missing, builds, and calls Cargo, Vitest and Playwright for the playground's tests.
// `npm test -- rest` does so for all other tests, and `all` for both. `check` runs only the linters and type checkers.
// Any other argument selects steps by name: `web:types` is one step, and `web` is all that begin with `web:`.

import { chooseChromium, chromiumAdvice } from './run/chromium_setup.mjs';
import { Stop, script } from './run/command.mjs';
import { rejectWindows } from './run/prerequisites.mjs';
import { OTHER_RUST, PLAYGROUND_RUST } from './run/rust_tests.mjs';
import { setup } from './run/setup.mjs';
import { printSummary, runInOrder, runStep, skipSteps } from './run/steps.mjs';

/**
 * @import { Need } from './run/chromium_setup.mjs'
 * @import { Steps } from './run/steps.mjs'
 * @typedef {object} Suite `lint`, `build` and `compile` start at once, side by side.
 * @property {Steps} lint
 * @property {Steps} build
 * @property {Steps} compile
 * @property {Steps} afterBuild
 * @property {Steps} afterCompile
 * @property {Steps} afterBoth The browser tests fill every core. Beside them, the compiler would get less than one.
 */

const CHECKS = ['test_files', 'imports', 'line_length', 'labels', 'fields', 'glossary', 'docs', 'machines'];
const LINT = {
  'rust:format': 'cargo fmt --all --check',
  'web:lint': 'npx biome check --error-on-warnings',
  ...Object.fromEntries(CHECKS.map((name) => [`repo:${name}`, `node tools/checks/${name}.mjs`])),
};
const CLIPPY = { 'rust:clippy': 'cargo clippy --locked --workspace --features cli/lab --all-targets -- -D warnings' };
const PAGE_TYPES = { 'web:types': 'npx tsc --project web' };
const OTHER_TYPES = {
  'web:test_types': 'npx tsc --project web/test/browser',
  'web:package_types': 'npx tsc --project web/cli',
  'web:site_types': 'npx tsc --project extras/site',
};
const EXPORT_TYPES = 'node tools/checks/export_types.mjs';

/** @type {Suite} */
const PLAYGROUND = {
  lint: LINT,
  build: { 'build:playground': 'node tools/build.mjs --core' },
  // wasm-pack's runner has a time limit, so it ends before the browser tests start.
  compile: {
    'wasm:bindings': 'node tools/run/wasm_pack.mjs --chrome',
    'wasm:library': 'node tools/run/wasm_pack.mjs --chrome crates/library',
    'rust:compile': PLAYGROUND_RUST.compile,
  },
  afterBuild: PAGE_TYPES,
  afterCompile: PLAYGROUND_RUST.tests,
  afterBoth: {
    'web:playground': 'npx vitest run --project="playground:*"',
    'browser:playground': 'npx playwright test --project=playground',
  },
};

/** @type {Suite} */
const REST = {
  lint: {},
  build: { 'build:site': 'node tools/build.mjs --previews' },
  compile: { ...CLIPPY, 'rust:compile_rest': OTHER_RUST.compile },
  afterBuild: {
    'web:export_types': EXPORT_TYPES,
    'web:built_types': PAGE_TYPES['web:types'],
    ...OTHER_TYPES,
    'repo:budget': 'node tools/budget.mjs --check',
    'repo:translations': 'node tools/translations.mjs --quiet',
    'web:rest': 'npx vitest run --project="rest:*" --maxWorkers=100%',
  },
  afterCompile: OTHER_RUST.tests,
  afterBoth: { 'browser:rest': 'npx playwright test --project=rest' },
};

/**
 * This first rewrites web/types from the Rust types, so that `tsc` names each use of a field that has changed. The
 * other suites write nothing, and fail if those files are out of date.
 * @type {Suite}
 */
const CHECK = {
  lint: LINT,
  build: { 'build:engine': 'node tools/build.mjs --quick --engine-only' },
  compile: {
    'rust:view_types': 'BLESS=1 cargo test --locked --quiet -p view --lib typescript',
    'rust:library_types': 'BLESS=1 cargo test --locked --quiet -p library --lib typescript',
    'rust:other_types':
      'BLESS=1 cargo test --locked --quiet -p explain -p planner --test all --test planner typescript',
  },
  afterBuild: {},
  afterCompile: CLIPPY,
  afterBoth: { 'web:export_types': `BLESS=1 ${EXPORT_TYPES}`, ...PAGE_TYPES, ...OTHER_TYPES },
};

/** The steps that need Chromium, and what for. @type {Record<string, Need>} */
const CHROMIUM_NEEDS = {
  'wasm:bindings': 'driver',
  'wasm:library': 'driver',
  'browser:playground': 'pages',
  'browser:rest': 'fonts',
};

/** @param {Suite} suite */
const namesIn = (suite) => Object.values(suite).flatMap((steps) => Object.keys(steps));
/** @param {string} name @param {string} word */
const matches = (name, word) => `${name}:`.startsWith(`${word}:`);

/** @param {Suite} suite @param {string[]} names */
function withOnly(suite, names) {
  /** @param {Steps} steps */
  const only = (steps) => Object.fromEntries(Object.entries(steps).filter(([name]) => names.includes(name)));
  return /** @type {Suite} */ (Object.fromEntries(Object.entries(suite).map(([stage, steps]) => [stage, only(steps)])));
}

/** The steps that the words select, and those that they need. @param {Suite} suite @param {string[]} words */
function narrowed(suite, words) {
  const chosen = namesIn(suite).filter((name) => words.some((word) => matches(name, word)));
  if (chosen.some((name) => name in suite.afterBuild || name in suite.afterBoth))
    chosen.push(...Object.keys(suite.build));
  if (chosen.includes('web:playground')) chosen.push('rust:compile');
  return withOnly(suite, chosen);
}

/** @param {string[]} args */
function chosenSuites(args) {
  if (args.length === 0) return [PLAYGROUND];
  const words = args.filter((word) => !['all', 'rest', 'check'].includes(word));
  const names = [PLAYGROUND, REST].flatMap(namesIn);
  const unknown = words.find((word) => !names.some((name) => matches(name, word)));
  if (unknown) throw new Stop(`There is no step called ${unknown}. The steps are: ${names.join(', ')}.`);
  const tests = args.includes('rest') ? [REST] : [PLAYGROUND, REST];
  const chosen = words.length > 0 ? tests.map((suite) => narrowed(suite, words)) : tests;
  if (!args.includes('check')) return chosen;
  return args.length === 1 ? [CHECK] : [CHECK, ...chosen];
}

/** @param {Suite} suite */
async function runSuite({ lint, build, compile, afterBuild, afterCompile, afterBoth }) {
  const built = runInOrder(build);
  const compiled = runInOrder(compile);
  const runIfBuilt = async () => {
    if (!(await built)) return skipSteps(Object.keys({ ...afterBuild, ...afterBoth }), 'the build has failed');
    await Promise.all([
      runInOrder(afterBuild),
      compiled.then(() => Promise.all(Object.entries(afterBoth).map((step) => runStep(step)))),
    ]);
  };
  await Promise.all([runInOrder(lint), compiled.then(() => runInOrder(afterCompile)), runIfBuilt()]);
}

await script(async () => {
  const args = process.argv.slice(2);
  const suites = chosenSuites(args);
  const names = suites.flatMap(namesIn);
  const needs = names.flatMap((name) => CHROMIUM_NEEDS[name] ?? []);
  if (needs.length > 0) rejectWindows();
  setup({ tests: true, programs: CHECKS.some((name) => names.includes(`repo:${name}`)) ? ['git'] : [] });
  const { unmet, faults } = await chooseChromium(needs);
  const skipped = names.filter((name) => unmet.some((need) => CHROMIUM_NEEDS[name] === need));
  const runnable = names.filter((name) => !skipped.includes(name));
  skipSteps(skipped, 'no usable browser or driver');
  if (skipped.length > 0) console.log(`Going on without ${skipped.join(', ')}. Ctrl+C stops the other steps.\n`);
  if (runnable.some((name) => name.startsWith('wasm:'))) process.env.HIGHWATER_TEST_TOOLS = '1';
  // A build machine compiles once, so it would never read the incremental cache.
  if (process.env.CI) process.env.CARGO_INCREMENTAL = '0';

  for (const suite of suites) await runSuite(withOnly(suite, runnable));
  printSummary();
  if (skipped.length > 0) throw new Stop(chromiumAdvice(faults));
  if (args.length === 0) console.log("\nThese were the playground's tests. `npm run test:all` runs the rest too.");
});
