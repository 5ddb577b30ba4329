// @ts-check
// Runs commands that share the terminal with others. Each one's output is printed in one piece when it ends.

import { spawn } from 'node:child_process';
import { root } from './command.mjs';

/** Shell commands by name. @typedef {Record<string, string>} Steps */

/** @type {string[]} */
const summary = [];
/** @type {Set<string>} */
const running = new Set();
setInterval(() => running.size > 0 && console.log(`still running: ${[...running].join(', ')}`), 60_000).unref();

/**
 * Tells whether the command has passed. If not, this process fails too.
 * @param {[string, string]} step
 * @param {(output: string) => string | undefined} [complain] Says why a command has failed although its status is 0.
 */
export async function runStep([name, command], complain) {
  console.log(`started: ${name}`);
  running.add(name);
  const started = performance.now();
  const child = spawn(command, { shell: true, cwd: root, stdio: ['ignore', 'pipe', 'pipe'] });
  /** @type {string[]} */
  const output = [];
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => output.push(text));
  const succeeded = (await new Promise((resolve) => child.on('close', resolve))) === 0;
  running.delete(name);
  const complaint = succeeded ? complain?.(output.join('')) : undefined;
  if (complaint) output.push(`${complaint}\n`);
  const passed = succeeded && !complaint;

  const outcome = `${passed ? 'passed' : 'failed'}: ${name} (${((performance.now() - started) / 1000).toFixed(1)} s)`;
  console.log(`\n── ${outcome} ──\n${output.join('')}`);
  summary.push(passed ? outcome : `${outcome}\n  ${command}`);
  if (!passed) process.exitCode = 1;
  return passed;
}

/** Runs every step, also after a failure, and tells whether all have passed. @param {Steps} steps */
export async function runInOrder(steps) {
  let passed = true;
  for (const step of Object.entries(steps)) passed = (await runStep(step)) && passed;
  return passed;
}

/** Lists steps that cannot run in the summary. This process then fails. @param {string[]} names @param {string} why */
export function skipSteps(names, why) {
  summary.push(...names.map((name) => `not run: ${name} (${why})`));
  if (names.length > 0) process.exitCode = 1;
}

export function printSummary() {
  /** @param {string} outcome */
  const linesOf = (outcome) => summary.filter((line) => line.startsWith(outcome));
  const skipped = linesOf('not run');
  const counts = `${linesOf('passed').length} passed, ${linesOf('failed').length} failed`;
  console.log([...summary.filter((line) => !skipped.includes(line)), ...skipped].join('\n'));
  console.log(skipped.length > 0 ? `${counts}, ${skipped.length} not run` : counts);
}
