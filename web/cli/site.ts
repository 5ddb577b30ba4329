// Finds out how the site around a page is published: under which path, at which address the page is, and which folders
// are served unchanged. That is read from the configuration of VitePress, Docusaurus and MkDocs, without running it.
// For other generators, and for what a configuration computes, each usual layout is a possibility.

import { basename, dirname, join } from 'node:path';
import { ancestors, type Generator, generatorsAbove, option, pathBelow, yamlValue } from './generators';
import { SourceFile } from './source_file';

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
  const known = knownSiteOf(page, base);
  if (known !== null) return [known];
  const layouts = ancestors(dirname(page)).flatMap((root) => usualLayouts(root, page));
  return layouts.map((site) => ({ ...site, base: withSlashes(base ?? null) }));
}

/** Null unless the page is one of VitePress, Docusaurus or MkDocs. */
export function knownSiteOf(page: string, base: string | undefined): Site | null {
  const [site] = generatorsAbove(dirname(page)).flatMap(
    (generator) => READERS[generator.name]?.(generator, page) ?? [],
  );
  return site === undefined ? null : { ...site, base: withSlashes(base ?? site.base) };
}

const READERS: Partial<Record<Generator['name'], (generator: Generator, page: string) => Site | null>> = {
  VitePress: vitePress,
  Docusaurus: docusaurus,
  MkDocs: mkDocs,
};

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

function vitePress({ root, config, published }: Generator, page: string): Site | null {
  const path = pathBelow(join(root, option(config, 'srcDir', '.') ?? '.'), page);
  if (path === null) return null;
  // `rewrites` can move a page to any folder above it.
  const addresses = /\brewrites\b/.test(config) ? withoutLeadingFolders(path) : [path];
  return { base: option(config, 'base', '/'), addresses, folders: published };
}

function docusaurus({ root, config, published: folders }: Generator, page: string): Site | null {
  const path = pathBelow(root, page);
  if (path === null) return null;
  const route = docusaurusRoute(config, path, new SourceFile(page).text);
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
  const frontMatter = text.match(/^---\n([\s\S]*?\n)---/)?.[1] ?? '';
  const slug = yamlValue(frontMatter, 'slug');
  const isNamedAsFolder = basename(document).replace(/\.\w+$/, '') === basename(folder);
  const ownRoute = isNamedAsFolder ? folder : withoutEnding(document);
  const slugRoute = slug?.startsWith('/') ? slug : `${folder}${slug}`;
  return `${routeBase}${slug === undefined ? ownRoute : slugRoute}`.replace(/\/+/g, '/').replace(/^\//, '');
}

function mkDocs({ config, published: [sources = ''] }: Generator, page: string): Site | null {
  const path = pathBelow(sources, page);
  if (path === null) return null;
  const base = yamlValue(config, 'site_url')?.match(/^https?:\/\/[^/]*(.*)$/)?.[1] ?? null;
  const hasFolders = !/^(false|no|off)$/i.test(yamlValue(config, 'use_directory_urls') ?? '');
  const fileAddress = path.replace(/(^|\/)(index|readme)\.md$/i, '$1index.html');
  return { base, addresses: [hasFolders ? asFolder(path) : fileAddress], folders: [sources] };
}

/** `handbook` and `https://example.org/handbook` become `/handbook/`. */
export function withSlashes(base: string | null): string | null {
  return base === null ? null : `/${base.replace(/^\w+:\/\/[^/]*/, '')}/`.replace(/\/+/g, '/');
}

/** `a/b/c.md`, `b/c.md` and `c.md`. */
export const withoutLeadingFolders = (path: string) =>
  path.split('/').map((_, start, parts) => parts.slice(start).join('/'));
