// Resolves the command line's patterns to files on disk.

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { globSync } from 'tinyglobby';

const CHECKED_FILES = '**/*.{story,md,markdown,mdx,qmd,html,htm,adoc,rst}';
const PACKAGE_PAGES = ['index.html', 'gallery.html', 'conformance.html', 'three_logs.html'];
const GLOB_OPTIONS = { absolute: true, ignore: ['**/node_modules/**'] };

/** Each file once. A pattern that begins with `!` leaves files out. Throws if another one matches nothing. */
export function findAllFiles(patterns: readonly string[], cwd: string): string[] {
  const excluded = new Set(
    patterns.flatMap((pattern) => (pattern.startsWith('!') ? findFiles(pattern.slice(1), cwd) : [])),
  );
  const paths = patterns
    .filter((pattern) => !pattern.startsWith('!'))
    .flatMap((pattern) => {
      const found = findFiles(pattern, cwd);
      if (found.length === 0) throw new Error(`No file matches ${pattern} in ${cwd}.`);
      return found.filter((path) => !excluded.has(path));
    });
  return [...new Set(paths)];
}

/** A pattern is a file, a folder or a glob. */
function findFiles(pattern: string, cwd: string): string[] {
  const path = resolve(cwd, pattern);
  if (isFile(path)) return [path];
  const found = existsSync(path)
    ? globSync(CHECKED_FILES, { ...GLOB_OPTIONS, cwd: path, caseSensitiveMatch: false })
    : globSync(pattern.replaceAll(sep, '/'), { ...GLOB_OPTIONS, cwd });
  return found
    .map((file) => resolve(file))
    .filter((file) => !isCopiedPage(file))
    .sort();
}

/** Whether `copy` wrote this page. Its stories are not the writer's, and would hide that none of those was found. */
function isCopiedPage(path: string): boolean {
  return PACKAGE_PAGES.includes(basename(path)) && isCopy(dirname(path));
}

/** Whether a folder has the files that `copy` writes. */
export const isCopy = (folder: string): boolean => existsSync(join(folder, 'highwater-playground.wasm'));

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
