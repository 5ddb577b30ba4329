// @ts-check
// Two lists that hold what any release has offered: its interface, and the data in its results. A release appends only
// what is new, below a line with its version.

import { appendFileSync, readFileSync } from 'node:fs';

export const INTERFACE_FILE = 'web/test/fixtures/released_interface.txt';
export const RESULTS_FILE = 'web/test/fixtures/released_results.tsv';

/** For each sample, the values in each of its fields. @typedef {Map<string, Map<string, Set<string>>>} Results */

/** @param {string} file */
export const releasedLines = (file) =>
  readFileSync(file, 'utf8')
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('# '));

/** @param {string} file @param {string} release @param {string[]} lines */
export function appendRelease(file, release, lines) {
  if (lines.length > 0) appendFileSync(file, `# ${release}\n${lines.join('\n')}\n`);
}

/** @param {string[]} released @param {string[]} current */
export const newInterfaceLines = (released, current) => {
  const known = new Set(released);
  return [...new Set(current)].filter((line) => !known.has(line));
};

/**
 * A sample's name is followed by a line for each field, with its path and values. A later release may add to a sample.
 * @param {string[]} lines
 * @returns {Results}
 */
export function parseResults(lines) {
  /** @type {Results} */
  const samples = new Map();
  let fields = new Map();
  for (const line of lines) {
    if (line.startsWith('.')) {
      const [path = '', ...values] = line.split(/\s/);
      fields.set(path, new Set([...(fields.get(path) ?? []), ...values]));
    } else {
      fields = samples.get(line) ?? new Map();
      samples.set(line, fields);
    }
  }
  return samples;
}

/**
 * The values of `results` that `others` lacks, as lines of the file.
 * @param {Results} others
 * @param {Results} results
 */
export function resultLinesNotIn(others, results) {
  return [...results].flatMap(([sample, fields]) => {
    const lines = [...fields].flatMap(([path, values]) => {
      const lacking = [...values].filter((value) => !others.get(sample)?.get(path)?.has(value));
      return lacking.length === 0 ? [] : `${path}\t${lacking.join(' ')}`;
    });
    return lines.length === 0 ? [] : [sample, ...lines];
  });
}
