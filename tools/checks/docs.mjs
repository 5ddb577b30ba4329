// Checks that the paths, npm scripts and crates named in the docs exist. A path may be relative to the top, to the
// page's folder, to crates or web, or to a crate's `src`; `.rs` may be omitted.

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { manualSources } from '../../extras/site/manual/sources.mjs';
import { root } from '../run/command.mjs';
import { files, place, read, report } from './files.mjs';
import { git } from './git.mjs';

const pages = ['README.md', 'extras/README.md', ...manualSources];
const { scripts } = JSON.parse(read('package.json'));
const crates = files('crates', 'extras')
  .filter((file) => file.endsWith('/Cargo.toml'))
  .map(dirname);

report(pages.flatMap((page) => missing(page, read(page))));

function missing(page, text) {
  const found = (pattern) =>
    [...text.matchAll(pattern)].map((match) => ({ name: match[1], at: place(page, text, match.index) }));
  // A rate such as `10MB/s` is not a path.
  const paths = [...found(/`(?![\d.]+\w*\/s`)([\w.-]*\/[\w./-]*)`/g), ...found(/\]\((?!\w+:|#)([^)#\s]+)/g)];
  return [
    ...paths.filter(({ name }) => !exists(page, name)).map(({ name, at }) => `${at}: there is no ${name}`),
    ...found(/npm (?:run )?(start|test|(?<=run )[\w:]+)/g)
      .filter(({ name }) => !(name in scripts))
      .map(({ name, at }) => `${at}: package.json has no script ${name}`),
    ...found(/cargo run [^`\n]*?-p ([\w-]+)/g)
      .filter(({ name }) => !crates.some((crate) => basename(crate) === name))
      .map(({ name, at }) => `${at}: there is no crate ${name}`),
  ];
}

function exists(page, name) {
  const folders = ['', 'web', dirname(page), ...crates.flatMap((crate) => [dirname(crate), `${crate}/src`])];
  const written = folders.flatMap((folder) => [join(folder, name), join(folder, `${name}.rs`)]);
  return written.some((path) => existsSync(join(root, path))) || isBuilt(name);
}

/** Build output is named in pages but is not there before a build: what git ignores counts as existing. */
function isBuilt(name) {
  try {
    git(['check-ignore', '--quiet', '--no-index', name]);
    return true;
  } catch {
    return false;
  }
}
