// @ts-check
// The gzipped size of the built page, and its check against the ceilings in web/budget.json.
//
// - idle: an element that is out of sight: the script, and what it imports statically
// - first_picture: the reel of the first story, and the scripts that it needs
// - largest_reel: the most that another story's reel costs in place of the first one
// - on_demand: each file that comes later; a browser test shows that the first picture does without them
// - other_on_demand: the ceiling for each later file that has none of its own
// - all_on_demand: the later files together, without WebAssembly
// - library: the library's script and module, which the page does not download
//
// Reels and xz files are compressed already, and count as they are. The scripts of translations, which English readers
// do not download, are not counted.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { root } from '../../run/command.mjs';

/** The reel that an element asks for by default. */
const FIRST_STORY = 'the_life_of_a_batch';
const LIBRARY = ['highwater-library.js', 'highwater-library.wasm'];

/**
 * A script and all that it imports statically.
 * @param {string} dist
 * @param {string} file
 * @returns {string[]}
 */
function withImports(dist, file, seen = new Set()) {
  if (seen.has(file)) return [];
  seen.add(file);
  const imports = [...readFileSync(join(dist, file), 'utf8').matchAll(/\b(?:from|import)\s*["']\.\/([^"']+)["']/g)];
  return [file, ...imports.flatMap(([, next = '']) => withImports(dist, next, seen))];
}

/** The names of the files in a build, by when they are downloaded. */
export function downloads(folder = root) {
  const dist = join(folder, 'dist');
  const idle = withImports(dist, 'highwater-playground.js');
  const first = [...new Set([...idle, ...withImports(dist, 'highwater-playground.mounted.js')])];
  const files = readdirSync(dist).filter((file) => /\.(js|css|wasm|xz|ftl)$/.test(file) && !LIBRARY.includes(file));
  const prefixes = files.flatMap((file) => file.match(/^.*\.[a-z]{2}_(?=first\.js$)/) ?? []);
  const shipped = files.filter((file) => !prefixes.some((prefix) => file.startsWith(prefix)));
  const reels = readdirSync(join(dist, 'stories')).filter((file) => file.endsWith('.reel'));
  return {
    idle,
    firstPicture: [...first, `stories/${FIRST_STORY}.reel`],
    freePlay: [...first, 'stories/free_play.reel'],
    reels: reels.map((file) => `stories/${file}`),
    onDemand: shipped.filter((file) => !first.includes(file)),
  };
}

function measure(folder = root) {
  /** @param {string} file */
  const size = (file) => {
    const bytes = readFileSync(join(folder, 'dist', file));
    return (/\.(reel|xz)$/.test(file) ? bytes : gzipSync(bytes, { level: 9 })).length;
  };
  /** @param {string[]} files */
  const total = (files) => files.reduce((sum, file) => sum + size(file), 0);
  const { idle, firstPicture, freePlay, reels, onDemand } = downloads(folder);
  return {
    first_picture: total(firstPicture),
    free_play: total(freePlay),
    idle: total(idle),
    largest_reel: Math.max(...reels.map(size)),
    all_on_demand: total(onDemand.filter((file) => !file.includes('.wasm'))),
    library: total(LIBRARY.filter((file) => existsSync(join(folder, 'dist', file)))),
    on_demand: Object.fromEntries(onDemand.map((file) => [file, size(file)])),
  };
}

/** @param {import('../../budget.mjs').Build} build */
export async function figures({ folder }) {
  const { first_picture, free_play, idle, largest_reel, all_on_demand, library, on_demand } = measure(folder);
  /** @param {string} what @param {number} bytes */
  const figure = (what, bytes, target = '') => ({ what, value: bytes / 1024, unit: 'KiB', target });
  return [
    figure('to the first picture', first_picture, '≤ 150 KiB'),
    figure('to that of free play', free_play),
    figure('element out of sight', idle, '≤ 5 KiB'),
    figure("largest story's reel", largest_reel, '≤ 30 KiB'),
    figure('all later scripts', all_on_demand),
    figure('the library: script and module', library, '≤ half of highwater-playground.wasm'),
    ...Object.entries(on_demand).map(([file, bytes]) => figure(`on demand: ${file}`, bytes)),
  ];
}

/** About 2 % above the size, in three significant digits. @param {number} bytes */
const ceilingFor = (bytes) => Number((bytes * 1.02).toPrecision(3));

/** @param {{ name: string, bytes: number, ceiling: number }} size */
const describeExcess = ({ name, bytes, ceiling }) =>
  `${name}: ${bytes} bytes, above its ceiling of ${ceiling}. With 2 % of room, that would be ${ceilingFor(bytes)}`;

/** One sentence for each size above its ceiling, and for each ceiling of a file that is not built. */
export function violations() {
  const budget = JSON.parse(readFileSync(join(root, 'web/budget.json'), 'utf8'));
  const { on_demand, ...totals } = measure();
  const sizes = [
    ...Object.entries(totals).map(([name, bytes]) => ({ name, bytes, ceiling: budget[name] ?? 0 })),
    ...Object.entries(on_demand).map(([name, bytes]) => ({
      name,
      bytes,
      ceiling: budget.on_demand[name] ?? budget.other_on_demand,
    })),
  ];
  return [
    ...sizes.filter(({ bytes, ceiling }) => bytes > ceiling).map(describeExcess),
    ...Object.keys(budget.on_demand)
      .filter((name) => !(name in on_demand))
      .map((name) => `${name}: has a ceiling, but is not built`),
  ];
}
