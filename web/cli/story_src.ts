// Resolves an element's `src` attribute to a file on disk, by the addresses that the browser would request.

import { existsSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { unescape as unescapeUrl } from 'node:querystring';
import { storyAddresses } from '../src/element/story_address';
import { isFile } from './files';
import { ancestors, generatorsAbove, pathBelow } from './generators';
import { knownSiteOf, type Site, sitesOf, withoutLeadingFolders } from './site';

/** Stands for an unknown path of the site. An address that climbs out of it is not the site's. */
const SOME_BASE = '/site/';

/** Throws if the site serves no file there. `base` is the site's path, if the user gave it. */
export function resolveStorySrc(src: string, page: string, base?: string): string {
  const sites = sitesOf(page, base);
  const file = [...sites.flatMap((site) => requestedFiles(src, site)), ...inConfiguredFolders(src, page)].find(isFile);
  if (file !== undefined) return file;

  const [site] = sites;
  const isKnown = sites.length === 1 && site?.base != null;
  const where = isKnown ? `at ${requestedPaths(src, site)[0]}` : 'at that address';
  throw new Error(`src="${src}": the site serves no file ${where}; ${advice(src, sites)}`);
}

export const isRemoteOrComputed = (address: string): boolean => /^(\w+:)?\/\/|\{/.test(address);

/** The file that the site serves at an address, or else the first place where it could be. Throws if there is none. */
export function servedFile(address: string, page: string, base?: string): string {
  const requested = sitesOf(page, base).flatMap((site) => requestedFiles(address, site));
  const candidates = [...requested, ...inConfiguredFolders(address, page)];
  const file = candidates.find(isFile) ?? candidates.find((path) => existsSync(dirname(path))) ?? candidates[0];
  if (file === undefined) throw new Error(`${page}: the address "${address}" is outside the site`);
  return file;
}

/**
 * If the element finds `file` only in the folder above its page, after a request that fails: the address that leads
 * there at once. Otherwise null, also if the page's address is not known.
 */
export function directAddress(address: string, file: string, page: string, base?: string): string | null {
  const site = knownSiteOf(page, base);
  const [pageAddress, ...others] = site?.addresses ?? [];
  if (site === null || pageAddress === undefined || others.length > 0) return null;
  const [first, second] = requestedPaths(address, site);
  const [path] = site.folders.flatMap((folder) => pathBelow(folder, file) ?? []);
  const isDirect = second === undefined || path === undefined || first === (site.base ?? SOME_BASE) + path;
  return isDirect ? null : `../${address.replace(/^\.\//, '')}`;
}

/** The warning that the page requests a missing file before it finds the one that this attribute names, or null. */
export function missingFirstRequest(attribute: string, address: string, page: string, base?: string): string | null {
  const direct = directAddress(address, servedFile(address, page, base), page, base);
  const reason = 'the page is published as a folder, so its first request for the file fails';
  return direct && `${attribute}="${address}": ${reason}; write ${attribute}="${direct}"`;
}

/** A path as it is written in an address. */
export const urlPath = (path: string): string => path.split('/').map(encodeURIComponent).join('/');

/** The address of a file from a page. Both arguments are paths from the site's top. */
export const relativeAddress = (pageAddress: string, path: string): string =>
  urlPath(posix.relative(`/${pageAddress.replace(/[^/]*$/, '')}`, `/${path}`));

/** The paths that the browser requests, in their order. */
function requestedPaths(src: string, { base, addresses }: Site): string[] {
  return addresses.flatMap((address) => {
    const page = new URL(`https://site.invalid${base ?? SOME_BASE}${urlPath(address)}`);
    return storyAddresses(src, page.pathname).map((tried) => unescapeUrl(new URL(tried, page).pathname));
  });
}

function requestedFiles(src: string, site: Site): string[] {
  const base = site.base ?? SOME_BASE;
  const belowBase = requestedPaths(src, site).flatMap((path) => {
    // Any leading folders may be the path of a site whose path is unknown.
    if (site.base === null && src.startsWith('/')) return withoutLeadingFolders(path.slice(1));
    return path.startsWith(base) ? [path.slice(base.length)] : [];
  });
  return belowBase.flatMap((path) => site.folders.map((folder) => join(folder, path)));
}

/**
 * Antora publishes the folder `attachments` as `_attachments`, and Sphinx its static folders as `_static`. Astro and
 * Hugo publish theirs at the site's top, whatever they are called.
 */
function inConfiguredFolders(src: string, page: string): string[] {
  const path = unescapeUrl(src.replace(/[?#].*/, ''));
  const [, attachment] = path.split('_attachments/');
  if (attachment) return ancestors(dirname(page)).map((root) => join(root, 'attachments', attachment));
  return generatorsAbove(dirname(page)).flatMap(({ name, root, published }) => {
    const within = (paths: string[]) => paths.flatMap((path) => published.map((folder) => join(folder, path)));
    if (name === 'Sphinx') return within([pathBelow(join(root, '_static'), join(dirname(page), path)) ?? []].flat());
    return ['Astro', 'Hugo'].includes(name) && path.startsWith('/') ? within(withoutLeadingFolders(path.slice(1))) : [];
  });
}

/** Names the right `src` if the site has a file of that name elsewhere, and otherwise where the file belongs. */
function advice(src: string, sites: Site[]): string {
  const names = withoutLeadingFolders(unescapeUrl(src.replace(/[?#].*/, ''))).filter((name) => /^[^./]/.test(name));
  for (const { base, folders, addresses } of sites) {
    const name = names.find((name) => folders.some((folder) => isFile(join(folder, name))));
    if (name === undefined) continue;
    const toRoot = '../'.repeat((addresses[0] ?? '').split('/').length - 1);
    return `write src="${base ?? toRoot}${name}"`;
  }
  const [site] = sites;
  if (sites.length > 1 || site === undefined) return 'put the story beside the page, in static/ or in public/';
  return `it serves the files in ${site.folders.join(', ')}`;
}
