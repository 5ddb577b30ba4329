// Resolves the command line's patterns to files on disk.

import { existsSync, statSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { globSync } from 'tinyglobby';

const CHECKED_FILES = '**/*.{story,md,markdown,mdx,qmd,html,htm,adoc,rst}';
const GLOB_OPTIONS = { absolute: true, ignore: ['**/node_modules/**'] };

/** A pattern is a file, a folder or a glob. */
export function findFiles(pattern: string, cwd: string): string[] {
  const path = resolve(cwd, pattern);
  if (isFile(path)) return [path];
  const found = existsSync(path)
    ? globSync(CHECKED_FILES, { ...GLOB_OPTIONS, cwd: path, caseSensitiveMatch: false })
    : globSync(pattern.replaceAll(sep, '/'), { ...GLOB_OPTIONS, cwd });
  return found.map((file) => resolve(file)).sort();
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
