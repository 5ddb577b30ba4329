// @ts-check
// The steps of `npm test`, and which of them a part selects.
//
// Each check has an owner, the piece of the project that it is about, and a kind, the tool that runs it. A check with
// several owners runs once, on the crates or test files of the chosen ones.

import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { root, Stop } from './command.mjs';

/**
 * @typedef {import('./steps.mjs').Step} Step
 * @typedef {Step & { kind: string, owners: string[], quick?: boolean }} Check
 */

const OWNERS = ['core', 'features', 'extras', 'site'];
const KINDS = ['rust', 'wasm', 'web', 'browser', 'repo'];
/** These have a folder in web/test. */
const PAGE_OWNERS = ['core', 'features', 'site'];

/** The types of the engine's glue are the same in every profile, so `npm run check` takes them from the quick one. */
const quickEngine = { name: 'Quick engine', lane: 'build', command: 'node tools/build.mjs --quick --engine-only' };

/**
 * `npm run check` first rewrites the page's types from the Rust types, so that `tsc` names each use of a field that has
 * changed. `npm test` writes nothing: its Rust tests fail if those files are out of date.
 */
const pageTypes = {
  name: 'Types of the engine are written',
  lane: 'cargo',
  command: 'cargo test --locked --quiet -p view --lib typescript',
  env: { BLESS: '1' },
};
const otherTypes = {
  ...pageTypes,
  name: 'Types of explanations and the planner are written',
  command: 'cargo test --locked --quiet -p explain -p planner --test all typescript',
};

/** The checks of the named parts, after the steps that they need. @param {string[]} parts @returns {Step[]} */
export function chosenSteps(parts) {
  const unknown = parts.filter((name) => ![...OWNERS, ...KINDS, 'check'].includes(name));
  if (unknown.length > 0) throw new Stop(`There is no part called ${unknown.join(', ')}.`);
  const namesOnlyOwners = parts.length > 0 && parts.every((name) => OWNERS.includes(name));
  const build = buildFor(namesOnlyOwners ? parts : OWNERS);
  const checks = checksOf(namesOnlyOwners ? parts : OWNERS, build);
  const wanted = checks.filter(
    ({ kind, owners, quick }) =>
      parts.length === 0 || [kind, ...owners, ...(quick ? ['check'] : [])].some((name) => parts.includes(name)),
  );
  if (parts.length > 0 && parts.every((name) => name === 'check')) {
    const needs = [pageTypes, otherTypes, quickEngine];
    return [...needs, ...wanted.map((step) => (step.needs ? { ...step, needs } : step))];
  }
  const needed = new Set(wanted.flatMap((step) => [step, ...(step.needs ?? [])]));
  return [build, ...checks].filter((step) => needed.has(step));
}

/** The least that has to be built. @param {string[]} owners @returns {Step} */
function buildFor(owners) {
  const withoutSite = owners.includes('features') ? '--no-site' : '--core';
  const option = owners.includes('site') ? '--previews' : withoutSite;
  return { name: 'Build', lane: 'build', command: `node tools/build.mjs ${option}` };
}

/** Cargo's choice of crates. Without options it takes those of the core. @param {string[]} owners */
function cratesOf(owners) {
  if (!owners.includes('extras')) return '--locked';
  const extras = ['paste', 'planner', 'planner_bindings', 'loss_bindings', 'lab', 'real_kafka', 'cli'];
  const crates = owners.includes('core') ? '--workspace' : extras.map((crate) => `-p ${crate}`).join(' ');
  return `--locked --features cli/lab ${crates}`;
}

/** @param {string[]} owners @param {Step} build @returns {Check[]} */
function checksOf(owners, build) {
  /** @type {(name: string, command: string) => Check} */
  const rust = (name, command) => ({ kind: 'rust', owners: ['core', 'extras'], name, lane: 'cargo', command });
  /** @type {(kind: string, name: string, command: string) => Check} */
  const lint = (kind, name, command) => ({ kind, owners: ['core'], name, lane: 'node', command, quick: true });
  /** @type {(name: string, file: string) => Check} */
  const repository = (name, file) => lint('repo', name, `node tools/checks/${file}.mjs`);
  /** @type {(kind: string, owners: string[], name: string, command: string) => Check} */
  const afterBuild = (kind, owners, name, command) => ({ kind, owners, name, lane: 'node', command, needs: [build] });
  /** The types of all three modules' glue come from the build. @type {(name: string, command: string) => Check} */
  const types = (name, command) => ({ ...afterBuild('web', ['features'], name, command), quick: true });
  /** @param {RegExp} pattern */
  const ownFiles = (pattern) =>
    PAGE_OWNERS.filter((owner) => owners.includes(owner)).flatMap((owner) => testFiles(owner, pattern));

  // tools/install has no tests, and its program has the same name as that of crates/cli.
  // The bindings are tested only as WebAssembly.
  const excluded = ['highwater', 'bindings', 'planner_bindings', 'loss_bindings'].map((crate) => `--exclude ${crate}`);
  const tests = `cargo test ${cratesOf(owners).replace('--workspace', `$& ${excluded.join(' ')}`)}`;
  const compile = rust('Rust tests compile', `${tests} --no-run`);
  const vitest = 'vitest run --config web/vite.config.mjs';
  return [
    lint('rust', 'Rust is formatted', 'cargo fmt --all --check'),
    lint('web', 'Web format and lint', 'biome check --error-on-warnings'),
    repository('Imports follow the layers and form no cycle', 'imports'),
    repository('No line is longer than 120 columns', 'line_length'),
    repository('Every label is in use', 'labels'),
    repository('Translations keep to their glossaries', 'glossary'),
    repository('Paths and scripts in the docs exist', 'docs'),
    repository('No file names a machine or a registry', 'machines'),
    repository('The seven base packages are in use', 'packages'),
    { ...rust('Clippy', `cargo clippy ${cratesOf(owners)} --all-targets -- -D warnings`), quick: true },
    // The runner has a time limit, so this ends before the page's tests fill every core.
    { ...rust('Bindings in Chromium', 'node tools/run/wasm_pack.mjs --chrome'), kind: 'wasm', owners: ['core'] },
    compile,
    rust('Rust tests', `${tests} --no-fail-fast`),
    types('Every export has a type', 'node tools/checks/export_types.mjs'),
    types('Web types', 'tsc --project web'),
    types('Types of browser and scene tests', 'tsc --project web/test/browser'),
    types('Package types', 'tsc --project web/cli'),
    { ...types('Site types', 'tsc --project site'), owners: ['site'] },
    afterBuild('repo', ['features'], 'Downloads are within web/budget.json', 'node tools/budget.mjs --check'),
    afterBuild('repo', ['core'], 'No translation is broken', 'node tools/translations.mjs --quiet'),
    afterBuild('web', PAGE_OWNERS, 'Web unit tests', [vitest, ...ownFiles(/\.test\.ts$/)].join(' ')),
    // In one process, the engine and the stage's code are loaded and compiled once.
    afterBuild('web', ['core'], 'Scenes', `${vitest} --maxWorkers=1 web/test/scenes`),
    afterBuild('web', ['site'], 'The installed package', nodeTests(testFiles('package', /\.test\.mjs$/))),
    {
      ...afterBuild('wasm', PAGE_OWNERS, 'The build in Node', nodeTests(ownFiles(/(?<!\.browser)\.test\.mjs$/))),
      // A test of the core compares the shipped engine with the native one.
      needs: owners.includes('core') ? [build, compile] : [build],
    },
    // These tests can fill every core, so they should end last. Beside them the compiler would get less than one core,
    // and the Rust tests would then run on a machine that is half idle.
    {
      ...afterBuild(
        'browser',
        PAGE_OWNERS,
        'The built page in Chromium',
        inChromium(ownFiles(/\.browser\.test\.mjs$/)),
      ),
      lane: 'build',
      after: compile,
    },
  ];
}

/** @param {string} folder In web/test. @param {RegExp} pattern */
function testFiles(folder, pattern) {
  const files = readdirSync(join(root, 'web/test', folder)).filter((file) => pattern.test(file));
  return files.map((file) => `web/test/${folder}/${file}`);
}

/** @param {string[]} files */
const inChromium = (files) => `node web/test/browser/all.mjs ${files.join(' ')}`;

/** Runs test files side by side, each in a process of its own. @param {string[]} files */
function nodeTests(files) {
  const reporters = ['spec', './tools/run/file_times.mjs']
    .map((reporter) => `--test-reporter=${reporter} --test-reporter-destination=stdout`)
    .join(' ');
  return `node --test ${reporters} --test-concurrency=${Math.min(8, availableParallelism())} ${files.join(' ')}`;
}
