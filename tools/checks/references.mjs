// No file and no new commit message points to a paper that is not in the repository: neither by a reference code nor by the
// paper's name. The numbers of invariants (I-07) are part of the story language and are listed in docs/invariants.md.

import { pathToFileURL } from 'node:url';
import { output } from '../command.mjs';
import { files, place, read, report } from './files.mjs';

/** Commit messages up to this release are left as they are. */
const release = 'e0a339c';

const patterns = [
  /\b(?:BR|CT|CL)-\d{2,3}\b/g,
  // In an SVG path, H and M are commands: a coordinate or another command stands next to them.
  /(?<![\d}] |\})\b[HM]-\d{2}\b(?![ ,.]?[-\d$]| [A-Za-z][-\d])/g,
  /\b(?:br|ct|cl)_\d{2,3}_/g,
  /\b(?:broker|controller|clients|hard-cases|cases|mission|oracle|voice|style|budgets|peers|observed-[\w-]+)\.md\b/g,
  /\b[Oo]racle \d\.\d+/g,
  /\bshared\/(?:spec|design|faults|inputs|pasted|oracle)\b/g,
];

/**
 * @param {string} name of the file or commit
 * @param {string} text
 * @returns {string[]} one message for each reference
 */
export function references(name, text) {
  return patterns
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .map(
      (match) =>
        `${place(name, text, match.index)}: ${match[0]} points outside the repository; state the rule and name Kafka's class`,
    );
}

function inFiles() {
  return files().flatMap((file) => {
    const text = read(file);
    return text.includes('\0') ? [] : references(file, text);
  });
}

function inCommits() {
  /** @param {string} range */
  const log = (range) => output('git', ['-c', 'safe.directory=*', 'log', '-z', '--format=%h %B', range]);
  // A shallow clone does not reach back to the release: all its commits are new.
  const commits = (log(`${release}..HEAD`) ?? log('HEAD') ?? '').split('\0');
  return commits.flatMap((commit) => references(`commit ${commit.split(' ')[0]}`, commit));
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) report([...inFiles(), ...inCommits()]);
