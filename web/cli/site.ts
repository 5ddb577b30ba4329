// Finds out how the site around a page is published: under which path, at which address the page is, and which folders
// are served unchanged. That is read from the configuration of VitePress, Docusaurus and MkDocs, without running it.
// For other generators, and for what a configuration computes, each usual layout is a possibility.

import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';

export interface Site {
  /** The path that it is published under, such as `/handbook/`. Null if that is unknown. */
  base: string | null;
  /** The addresses that the page may have below `base`, such as `guide/page.html` or `guide/page/`. */
  addresses: string[];
  /** The folders whose files are served at `base`. */
  folders: string[];
}

/** One site if the generator is known, else the possibilities. `base` replaces the configuration's. */
export function sitesOf(page: string, base: string | undefined): Site[] {
  const roots = ancestors(dirname(page));
  const known = roots.flatMap((root) => [vitePress, docusaurus, mkDocs].flatMap((read) => read(root, page) ?? []));
  const sites = known.length > 0 ? known.slice(0, 1) : roots.flatMap((root) => usualLayouts(root, page));
  return sites.map((site) => ({ ...site, base: withSlashes(base ?? site.base) }));
}

/** A page is beside its files, or they are in `static` or `public`. */
function usualLayouts(root: string, page: string): Site[] {
  const path = pathBelow(root, page) ?? '';
  const withoutSourceFolder = path.replace(/^(src\/)?(content\/)?(docs\/|pages\/)?/, '');
  return [
    { base: null, addresses: usualAddresses(path), folders: [root] },
    {
      base: null,
      addresses: [path, withoutSourceFolder].flatMap(usualAddresses),
      folders: [join(root, 'static'), join(root, 'public')],
    },
  ];
}

/** `guide/page.md` is published as a file or as a folder. */
const usualAddresses = (path: string) => [path, asFolder(path)];

/** An index page stands for its folder. */
const asFolder = (path: string) => path.replace(/(^|\/)(_?index|readme)\.\w+$/i, '$1').replace(/\.\w+$/, '/');

function vitePress(root: string, page: string): Site | null {
  const config = readConfig(root, '.vitepress/config', '.vitepress/config/index');
  if (config === null) return null;
  const sources = join(root, option(config, 'srcDir', '.') ?? '.');
  const path = pathBelow(sources, page);
  if (path === null) return null;
  // `rewrites` can move a page to any folder above it.
  const addresses = /\brewrites\b/.test(config) ? withoutLeadingFolders(path) : [path];
  return { base: option(config, 'base', '/'), addresses, folders: [join(sources, 'public')] };
}

function docusaurus(root: string, page: string): Site | null {
  const config = readConfig(root, 'docusaurus.config');
  const path = pathBelow(root, page);
  if (config === null || path === null) return null;
  const staticList = config.match(/\bstaticDirectories\s*:\s*\[([^\]]*)\]/)?.[1] ?? "'static'";
  const folders = [...staticList.matchAll(/['"`]([^'"`]+)['"`]/g)].map(([, name = '']) => join(root, name));
  const route = docusaurusRoute(config, path, readFileSync(page, 'utf8'));
  const trailingSlash = config.match(/\btrailingSlash\s*:\s*(true|false)/)?.[1];
  const address = trailingSlash === undefined ? route : route?.replace(/\/?$/, trailingSlash === 'true' ? '/' : '');
  const addresses = address === undefined ? withoutLeadingFolders(path).flatMap(usualAddresses) : [address];
  return { base: option(config, 'baseUrl', null), addresses, folders };
}

/** Undefined for a page outside `docs` and `src/pages`, such as a blog post. */
function docusaurusRoute(config: string, path: string, text: string): string | undefined {
  const withoutEnding = (path: string) => path.replace(/(^|\/)(index|readme)\.\w+$/i, '$1').replace(/\.\w+$/, '');
  if (path.startsWith('src/pages/')) return withoutEnding(path.slice('src/pages/'.length));
  if (!path.startsWith('docs/')) return undefined;
  const withoutBlog = config.replace(/\bblog\s*:\s*\{[^}]*\}/, '');
  const routeBase = withoutBlog.match(/\brouteBasePath\s*:\s*['"`]([^'"`]*)/)?.[1] ?? 'docs';
  // Numbers that order the sidebar, as in `01-guide`, are no part of the address.
  const document = path.slice('docs'.length).replace(/\/\d+\s*[-_.]+\s*(?=[^-_.\s\d])/g, '/');
  const folder = document.replace(/[^/]*$/, '');
  const frontMatter = text.match(/^\ufeff?---\r?\n[\s\S]*?\n---/)?.[0] ?? '';
  const slug = yamlValue(frontMatter, 'slug');
  const isNamedAsFolder = basename(document).replace(/\.\w+$/, '') === basename(folder);
  const ownRoute = isNamedAsFolder ? folder : withoutEnding(document);
  const slugRoute = slug?.startsWith('/') ? slug : `${folder}${slug}`;
  return `${routeBase}${slug === undefined ? ownRoute : slugRoute}`.replace(/\/+/g, '/').replace(/^\//, '');
}

function mkDocs(root: string, page: string): Site | null {
  const file = ['mkdocs.yml', 'mkdocs.yaml'].map((name) => join(root, name)).find(existsSync);
  if (file === undefined) return null;
  const config = readFileSync(file, 'utf8');
  const sources = join(root, yamlValue(config, 'docs_dir') ?? 'docs');
  const path = pathBelow(sources, page);
  if (path === null) return null;
  const base = yamlValue(config, 'site_url')?.match(/^https?:\/\/[^/]*(.*)$/)?.[1] ?? null;
  const hasFolders = !/^(false|no|off)$/i.test(yamlValue(config, 'use_directory_urls') ?? '');
  const fileAddress = path.replace(/(^|\/)(index|readme)\.md$/i, '$1index.html');
  return { base, addresses: [hasFolders ? asFolder(path) : fileAddress], folders: [sources] };
}

/** The text of a configuration in JavaScript or TypeScript, without comments. */
function readConfig(root: string, ...names: string[]): string | null {
  const files = names.flatMap((name) => ['js', 'ts', 'mjs', 'mts', 'cjs'].map((end) => join(root, `${name}.${end}`)));
  const file = files.find(existsSync);
  return file === undefined ? null : readFileSync(file, 'utf8').replace(/(?<=^|\s)(\/\/.*|\/\*[\s\S]*?\*\/)/gm, '');
}

/**
 * An option of the outermost object, or a constant of its name. Null if it is computed. Deeper ones are something else:
 * a sidebar of VitePress has a `base` too.
 */
function option(config: string, name: string, byDefault: string | null): string | null {
  const pattern = new RegExp(
    `(?<![\\w$./]|\\$\\{)${name}['"]?\\s*(?:[:=]\\s*['"\`]([^'"\`$]*)['"\`](?!\\s*\\+)|[:=,}])`,
    'g',
  );
  const depthAt = (index: number) =>
    config.slice(0, index).split('{').length - config.slice(0, index).split('}').length;
  const mentions = [...config.matchAll(pattern)].filter(({ index }) => depthAt(index) <= 1);
  if (mentions.length === 0) return byDefault;
  return mentions.find(([, literal]) => literal !== undefined)?.[1] ?? null;
}

/** The value of a key at the top of a YAML text. */
function yamlValue(text: string, key: string): string | undefined {
  return text.match(new RegExp(`^\ufeff?${key}:[ \\t]*['"]?(.+?)['"]?[ \\t]*(?: #.*)?$`, 'm'))?.[1];
}

/** `handbook` and `https://example.org/handbook` become `/handbook/`. */
function withSlashes(base: string | null): string | null {
  return base === null ? null : `/${base.replace(/^\w+:\/\/[^/]*/, '')}/`.replace(/\/+/g, '/');
}

/** `a/b/c.md`, `b/c.md` and `c.md`. */
export const withoutLeadingFolders = (path: string) =>
  path.split('/').map((_, start, parts) => parts.slice(start).join('/'));

/** With slashes; null if the file is not in the folder. */
function pathBelow(folder: string, file: string): string | null {
  const path = relative(folder, file).replaceAll(sep, '/');
  return path.startsWith('../') ? null : path;
}

/** The folder itself, then each folder above it. */
export function ancestors(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...ancestors(dirname(folder))];
}
