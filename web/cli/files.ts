// Resolves the command line's patterns, and an element's `src` attribute, to files on disk.

import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { unescape as unescapeUrl } from 'node:querystring';
import { globSync } from 'tinyglobby';

const PAGES = '**/*.{story,md,markdown,mdx,qmd,html,htm,adoc,rst}';
const options = { absolute: true, ignore: ['**/node_modules/**'] };

/** A pattern is a file, a folder or a glob. */
export function filesOf(pattern: string, cwd: string): string[] {
  const path = resolve(cwd, pattern);
  if (isFile(path)) return [path];
  const found = existsSync(path)
    ? globSync(PAGES, { ...options, cwd: path, caseSensitiveMatch: false })
    : globSync(pattern.replaceAll(sep, '/'), { ...options, cwd });
  return found.map((file) => resolve(file)).sort();
}

/** The file that `src` names: beside the page, or else in a folder that site generators publish unchanged. */
export function storyFileOf(src: string, page: string): string | undefined {
  const name = unescapeUrl(src.replace(/[?#].*/, ''));
  const folder = dirname(page);
  const enclosingFolders = ancestors(folder);
  const isAbsolute = name.startsWith('/');
  // `docs/guide/page.md` may be published in `guide/` or in `docs/guide/`.
  const published = isAbsolute ? [name] : enclosingFolders.map((top) => join(relative(top, folder), name));
  return [
    ...(isAbsolute ? enclosingFolders : [folder]).map((top) => join(top, name)),
    // The address of `page.md` may be `page/`.
    join(page, name),
    ...enclosingFolders.flatMap((top) =>
      published.flatMap((path) => [join(top, 'static', path), join(top, 'public', path)]),
    ),
    // Antora publishes the folder `attachments` as `_attachments`.
    ...(name.includes('_attachments/')
      ? enclosingFolders.map((top) => join(top, name.replace(/.*_attachments/, 'attachments')))
      : []),
  ].find(isFile);
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

function ancestors(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...ancestors(dirname(folder))];
}
