// Resolves the command line's patterns, and an element's `src` attribute, to files on disk.

import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { unescape as unescapeUrl } from 'node:querystring';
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

/** The file that `src` names: beside the page, or else in a folder that site generators publish unchanged. */
export function resolveStorySrc(src: string, page: string): string | undefined {
  const name = unescapeUrl(src.replace(/[?#].*/, ''));
  const folder = dirname(page);
  const enclosingFolders = ancestors(folder);
  const isFromSiteRoot = name.startsWith('/');
  // The site's root is unknown, so each enclosing folder is tried: `docs/guide/page.md` may be published in `guide/` or
  // in `docs/guide/`.
  const publishedPaths = isFromSiteRoot ? [name] : enclosingFolders.map((root) => join(relative(root, folder), name));
  const besidePage = (isFromSiteRoot ? enclosingFolders : [folder]).map((root) => join(root, name));
  // A site may publish `page.md` as the folder `page/`. Then `../a.story` means a file beside `page.md`.
  const fromPageAsFolder = join(page, name);
  const inStaticFolders = enclosingFolders.flatMap((root) =>
    publishedPaths.flatMap((path) => [join(root, 'static', path), join(root, 'public', path)]),
  );
  // Antora publishes the folder `attachments` as `_attachments`.
  const inAttachments = name.includes('_attachments/')
    ? enclosingFolders.map((root) => join(root, name.replace(/.*_attachments/, 'attachments')))
    : [];
  return [...besidePage, fromPageAsFolder, ...inStaticFolders, ...inAttachments].find(isFile);
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

/** The folder itself, then each folder above it. */
function ancestors(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...ancestors(dirname(folder))];
}
