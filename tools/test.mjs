// `npm test`: every check, each with its outcome and time. `npm run test:PART` runs one part, `npm run check`
// the quick steps of all parts.

import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, join } from 'node:path';
import { chromedriver } from './browser.mjs';
import { root, Stop, script } from './command.mjs';
import { setup, wasmTools } from './setup.mjs';
import { outcomeLine, runSteps } from './steps.mjs';

/** Runs the test files of a folder side by side, each with a browser and a port of its own. */
function nodeTests(folder) {
  const files = readdirSync(join(root, folder)).filter((file) => file.endsWith('.test.mjs'));
  const paths = files.map((file) => `${folder}/${file}`).join(' ');
  return `node --test --test-reporter=spec --test-concurrency=${Math.min(8, availableParallelism())} ${paths}`;
}

/** `built` steps look at what a build wrote, so a build comes before them. */
const steps = [
  { part: 'rust', name: 'Rust is formatted', command: 'cargo fmt --all --check', quick: true },
  { part: 'rust', name: 'Clippy', command: clippy('--workspace --features cli/lab'), quick: true },
  { part: 'rust', name: 'Clippy for WebAssembly', command: clippy('-p bindings --target wasm32-unknown-unknown') },
  { part: 'rust', name: 'Rust tests', command: 'cargo test --locked --workspace' },
  {
    part: 'wasm',
    name: 'Bindings in Chromium',
    command: 'wasm-pack test --headless --chrome --mode no-install crates/bindings',
    built: true,
  },
  { part: 'wasm', name: 'The shipped engine in Node', command: nodeTests('web/test/engine'), built: true },
  { part: 'web', name: 'Web format and lint', command: 'biome check --error-on-warnings', quick: true },
  { part: 'web', name: 'Web types', command: 'tsc --project web', quick: true, built: true },
  { part: 'web', name: 'Browser test types', command: 'tsc --project web/test/browser', quick: true, built: true },
  { part: 'web', name: 'Package types', command: 'tsc --project web/cli', quick: true, built: true },
  { part: 'web', name: 'The installed package', command: nodeTests('web/test/package'), built: true },
  { part: 'web', name: 'Web unit tests', command: 'vitest run --config web/vite.config.mjs', built: true },
  { part: 'browser', name: 'The built page in Chromium', command: nodeTests('web/test/browser'), built: true },
  { part: 'repo', name: 'Rooms use only rooms before them', command: 'node tools/checks/rooms.mjs', quick: true },
  { part: 'repo', name: 'Paths and scripts in the docs exist', command: 'node tools/checks/docs.mjs', quick: true },
  { part: 'repo', name: 'Nothing cites outside papers', command: 'node tools/checks/references.mjs', quick: true },
  { part: 'repo', name: 'No text of the page decides a fact', command: 'node tools/checks/facts.mjs', quick: true },
  {
    part: 'repo',
    name: 'No file names a machine or a registry',
    command: 'node tools/checks/machines.mjs',
    quick: true,
  },
  { part: 'repo', name: 'Bytes are those of web/budget.json', command: 'node tools/budget.mjs --check', built: true },
];

function clippy(what) {
  return `cargo clippy --locked ${what} --all-targets -- -D warnings`;
}

function chosen(names) {
  if (names.length === 0) return steps;
  const unknown = names.filter((name) => name !== 'check' && !steps.some(({ part }) => part === name));
  if (unknown.length > 0) throw new Stop(`There is no part called ${unknown.join(', ')}.`);
  return steps.filter(({ part, quick }) => names.includes(part) || (quick && names.includes('check')));
}

/** Cargo locks its folder, so its steps share a lane. The browser tests, which are the longest, have one to themselves. */
function scheduled(todo) {
  const build = { name: 'Build', command: 'node tools/build.mjs', lane: 'cargo' };
  const laneOf = ({ part, command }) => {
    if (/^(cargo|wasm-pack) /.test(command)) return 'cargo';
    return part === 'browser' ? 'browser' : 'node';
  };
  const early = todo.filter(({ built }) => !built).map((step) => ({ ...step, lane: laneOf(step) }));
  const late = todo.filter(({ built }) => built).map((step) => ({ ...step, lane: laneOf(step), needs: build }));
  return late.length === 0 ? early : [build, ...early, ...late];
}

await script(async () => {
  const todo = chosen(process.argv.slice(2));
  setup({ tests: true });
  const env = {
    PATH: [join(root, 'node_modules/.bin'), wasmTools, process.env.PATH].join(delimiter),
    CHROMEDRIVER: chromedriver(),
    // In seconds: for all tests of one file, and for the driver to start on a busy machine.
    WASM_BINDGEN_TEST_TIMEOUT: '300',
    WASM_BINDGEN_TEST_DRIVER_TIMEOUT: '60',
  };

  const outcomes = await runSteps(scheduled(todo), env);
  for (const outcome of outcomes) console.log(outcomeLine(outcome));
  const failed = outcomes.filter(({ passed }) => !passed).length;
  console.log(`${outcomes.length - failed} passed, ${failed} failed`);
  if (failed > 0) process.exitCode = 1;
});
