// @ts-check
// Cargo's commands for the Rust tests.
//
// Cargo compiles a crate again whenever the features of one of its dependencies change, and those depend on which
// crates a command selects. So the commands below select the same crates, and choose among their tests by name.

import { relative } from 'node:path';
import { output, root } from './command.mjs';

/** @typedef {{ name: string, kind: string[], test: boolean, src_path: string }} Target */

const metadata = output('cargo', ['metadata', '--no-deps', '--format-version=1']);
/** The workspace's crates, or none on a machine without Rust. @type {{ manifest_path: string, targets: Target[] }[]} */
export const crates = metadata ? JSON.parse(metadata).packages : [];

/** `npm test` leaves out the crates in these folders. */
const NOT_THE_PLAYGROUND = /^(crates\/cli|extras)\//;
/** These tests of `explain` and `fuzzer` play many long runs, so `npm test` leaves them out too. */
const SLOW_TESTS = [
  'narration::',
  'advice::',
  'causes::',
  'compare::',
  'tour::',
  'outlook::in_seeded',
  'other_mechanisms::',
];
/**
 * The bindings are tested as WebAssembly, and the library has a step of its own. `highwater` in tools/install builds
 * the same program as crates/cli.
 */
const NOT_NATIVE = ['highwater', 'bindings', 'library', 'planner_bindings', 'loss_bindings'];
/** These are optimised for the integration tests. Optimising their own tests would take minutes. */
const OPTIMISED = ['replication', 'simulation', 'scenario', 'view'];

/** @param {string} option @param {string[]} values */
const each = (option, values) => [...new Set(values)].map((value) => `${option} ${value}`).join(' ');

/** The names of the crates' targets of one kind that have tests. @param {typeof crates} some @param {string} kind */
const tested = (some, kind) =>
  some.flatMap(({ targets }) => targets.filter((one) => one.test && one.kind.includes(kind)).map(({ name }) => name));

const others = crates.filter(({ manifest_path }) => NOT_THE_PLAYGROUND.test(relative(root, manifest_path)));
const playground = crates.filter((crate) => !others.includes(crate));

const WORKSPACE = `--locked --workspace ${each('--exclude', NOT_NATIVE)}`;
const playgroundTests = `${WORKSPACE} ${each('--test', tested(playground, 'test'))}`;
const otherTests = `${WORKSPACE} --features cli/lab ${each('--test', tested(others, 'test'))}`;
const settings = process.env.CI ? ' --config tools/run/build_machine.toml' : '';
const build = `cargo build${settings}`;
const test = `cargo test${settings} --no-fail-fast`;

/** @param {string} crate */
const unoptimised = (crate) => `${test} --locked --lib -p ${crate} --config profile.dev.package.${crate}.opt-level=0`;

// With `--workspace`, `--lib` would also compile crates that have no unit tests. So this names its crates, and asks for
// the features that the integration tests turn on.
const otherLibraries = tested(crates, 'lib').filter((name) => !OPTIMISED.includes(name));
const FEATURES = 'explain/default,explain/typescript,planner/typescript,cli/lab';

// The unit tests come first. Compiling them takes one core, so the other would be idle if they ran last.
export const PLAYGROUND_RUST = {
  // A test in Node compares the shipped engine with the command line.
  compile: `${build} ${playgroundTests} --bin highwater`,
  tests: {
    'rust:replication': unoptimised('replication'),
    'rust:library': `${test} --locked --lib -p library`,
    'rust:playground': `${test} ${playgroundTests} --examples -- ${each('--skip', SLOW_TESTS)}`,
  },
};

export const OTHER_RUST = {
  compile: `${build} ${otherTests} --bin highwater`,
  tests: {
    'rust:simulation': unoptimised('simulation'),
    'rust:scenario': unoptimised('scenario'),
    'rust:view': unoptimised('view'),
    'rust:libraries': `${test} --locked --lib ${each('-p', otherLibraries)} --features ${FEATURES}`,
    'rust:narration': `${test} ${WORKSPACE} --features cli/lab --test all --test fuzz -- ${SLOW_TESTS.join(' ')}`,
    'rust:rest': `${test} ${otherTests}`,
  },
};
