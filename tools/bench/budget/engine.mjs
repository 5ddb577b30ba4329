// @ts-check
// The shipped WebAssembly module in Node, at 1, 10 and 100 times the size. Times are processor time.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { median } from './report.mjs';
import { singleRecords, steady, waitingRecords } from './stories.mjs';

/** @import { Build } from '../../budget.mjs' */
/** @import { Figure } from './report.mjs' */
/** @typedef {typeof import('../../../web/engine/glue.js')} Engine */

// Optimise a function when it is first called. Otherwise the compiler's threads would count towards what is being
// measured. Deoptimising needs Liftoff, so V8 aborts if that stays on.
setFlagsFromString('--no-liftoff --no-wasm-deopt');

/** @type {Map<string, WebAssembly.Module>} */
const modules = new Map();
let instances = 0;

/**
 * A fresh instance: the memory of a used one never shrinks.
 * @param {Build} build
 */
export async function start({ folder }) {
  const module =
    modules.get(folder) ?? new WebAssembly.Module(readFileSync(join(folder, 'dist/highwater-playground.wasm')));
  modules.set(folder, module);
  /** @type {Engine} */
  const engine = await import(`${pathToFileURL(join(folder, 'web/engine/glue.js'))}?${instances++}`);
  const { memory } = engine.initSync({ module });
  engine.steadyProduce(3, 3, 40);
  for (const story of [steady(1), singleRecords(10), waitingRecords(10)]) engine.open(story).free();
  return { engine, memory };
}

/**
 * @template T
 * @param {() => T} work
 */
export function timed(work) {
  const before = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(before);
  return { result, ms: (user + system) / 1000 };
}

/** @param {Build} build @returns {Promise<Figure[]>} */
export async function figures(build) {
  const { engine } = await start(build);
  return [...firstPlay(engine, build), ...sends(engine, build), ...(await history(build))];
}

/**
 * An action should cost the same late in a run as early.
 * @param {Engine} engine
 * @param {Build} build
 * @returns {Figure[]}
 */
function sends(engine, { folder }) {
  const session = engine.open(readFileSync(join(folder, 'crates/scenario/free_play/start.story'), 'utf8'));
  const line = 'produce orders value=OrderPlaced partition=0 acks=all from=producer';
  /** @type {{ run: typeof session, position: number }[]} */
  const points = [];
  for (let count = 1; count <= 500; count++) {
    const { position } = session.extendBy(1_000_000).end;
    if (count === 10 || count === 500) points.push({ run: session.fork(), position });
    session.act(position, line);
  }
  session.free();
  /** @param {(typeof points)[number]} point */
  const sendInCopy = ({ run, position }) => {
    const copy = run.fork();
    const { ms } = timed(() => copy.act(position, line));
    copy.free();
    return ms;
  };
  // The two take turns, because the machine's speed drifts by more than they differ.
  const pairs = Array.from({ length: 101 }, () => points.map(sendInCopy));
  for (const { run } of points) run.free();
  /** @param {(tenth: number, last: number) => number} value */
  const medianOf = (value) => median(pairs.map(([tenth = 0, last = 0]) => value(tenth, last)));
  return [
    { what: 'the tenth send in free play', value: 1000 * medianOf((tenth) => tenth), unit: 'µs' },
    { what: 'the 500th send', value: 1000 * medianOf((_, last) => last), unit: 'µs' },
    { what: '  as a multiple of the tenth', value: medianOf((tenth, last) => last / tenth), unit: '', target: '≤ 1.2' },
  ];
}

/** @param {Engine} engine @param {Build} build @returns {Figure[]} */
function firstPlay(engine, { allSizes }) {
  /** @type {(what: string, story: (size: number) => string, sizes: number[]) => Figure[]} */
  const growth = (what, story, sizes) =>
    // Another build may need minutes for the largest size.
    sizes
      .filter((size) => allSizes || size <= 10_000)
      .map((size, index) => ({
        what: `first play, ${size} ${what}`,
        value: timed(() => engine.open(story(size)).free()).ms,
        unit: 'ms',
        grown: sizes[index - 1] === size / 10,
      }));
  return [
    ...growth('single records', singleRecords, [600, 6000, 60_000]),
    ...growth('records that wait for metadata', waitingRecords, [100, 1000, 10_000, 30_000]),
    ...growth('partitions, 1,000 records', (partitions) => singleRecords(1000, partitions), [256]),
  ];
}

/** @param {Build} build @returns {Promise<Figure[]>} */
async function history(build) {
  /** @type {Figure[]} */
  const seeks = [];
  /** @type {Figure[]} */
  const sizes = [];
  let perSecond = 0;
  for (const seconds of [6, 60, 600]) {
    const { engine, memory } = await start(build);
    const before = memory.buffer.byteLength;
    const session = engine.open(steady(seconds));
    const places = Array.from({ length: 100 }, (_, index) => (((index * 37) % 100) / 100) * seconds * 1e6);
    const { ms } = timed(() => places.map((time) => session.positionAt(time)));
    const grown = seconds > 6;
    seeks.push({ what: `seek in ${seconds} s of steady produce, mean`, value: ms / places.length, unit: 'ms', grown });
    sizes.push({
      what: `memory after ${seconds} s of steady produce`,
      value: memory.buffer.byteLength / 1e6,
      unit: 'MB',
      grown,
    });
    perSecond = (memory.buffer.byteLength - before) / seconds / 1000;
  }
  return [...seeks, ...sizes, { what: 'memory per model second', value: perSecond, unit: 'KB', target: '≤ 10 KB' }];
}
