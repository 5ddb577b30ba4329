// Chooses the file and the address of a recording whose element names none.

import { basename, dirname, extname, join } from 'node:path';
import { ancestors, type Generator, generatorsAbove, option, pathBelow, yamlValue } from './generators';
import { knownSiteOf, type Site, withSlashes } from './site';
import { relativeAddress, urlPath } from './story_src';

export interface RecordingName {
  file: string;
  /** The value of the attribute `recording`. */
  address: string;
}

/** The name for recording number `count` of a page. Throws if it is unknown which address would reach the file. */
export function nameForPage(page: string, count: number, base: string | undefined): RecordingName {
  const name = `${basename(page, extname(page))}-${count}.reel`;
  const besidePage = join(dirname(page), name);
  const [generator] = generatorsAbove(dirname(page));
  const site: Destination | null = knownSiteOf(page, base) ?? (generator ? destinationFor(generator, page) : null);
  if (site === null) return { file: besidePage, address: urlPath(name) };

  const [folder = ''] = site.folders;
  const pathBesidePage = pathBelow(folder, besidePage);
  const inFolder = pathBesidePage ?? `recordings/${name}`;
  const file = join(folder, inFolder);
  const path = (site.servedAs ?? '') + inFolder;
  const sitePath = withSlashes(base ?? site.base);
  const [pageAddress, ...others] = site.addresses;
  // A relative address survives a move of the site. It needs a page that is always at one address.
  if (pageAddress !== undefined && others.length === 0 && (pathBesidePage || site.servedAs || sitePath === null))
    return { file, address: relativeAddress(pageAddress, path) };
  if (sitePath === null) throw new Error("the site's path is unknown; set it with --base, such as --base /");
  return { file, address: sitePath + urlPath(path) };
}

/** The first folder gets the recordings. It is published at the site's top, or else as `servedAs`. */
type Destination = Site & { servedAs?: string };

/** Null if the files beside the page are published beside it, as by a plain web server. */
function destinationFor({ name, root, config, published }: Generator, page: string): Destination | null {
  const [folder = root] = published;
  const atBase = (base: string | null) => ({ base, addresses: [], folders: published });
  const nearPages = (pages: string, folder: string, servedAs: string) => ({
    base: null,
    addresses: [pathBelow(pages, page) ?? ''],
    folders: [folder],
    servedAs,
  });
  switch (name) {
    case 'Astro':
      return atBase(option(config, 'base', '/'));
    case 'Hugo':
      return atBase(config.match(/^\s*"?baseURL"?\s*[:=]\s*['"]?([^'"\s]*)/im)?.[1] ?? '/');
    case 'Sphinx':
      return nearPages(root, folder, '_static/');
    case 'Quarto':
      // Only the folders that are listed as resources are published, and that of `copy` is one.
      return nearPages(root, join(root, 'highwater'), 'highwater/');
    case 'Antora': {
      const pages = ancestors(dirname(page)).find((folder) => basename(folder) === 'pages');
      if (pages === undefined) break;
      return nearPages(pages, join(pages, '../attachments'), '_attachments/');
    }
    case 'Jekyll': {
      // Posts and collections, whose folders start with an underscore, are published at other addresses.
      if (!/(^|\/)_/.test(pathBelow(folder, page) ?? '')) return null;
      const base = yamlValue(config, 'baseurl') ?? '/';
      return { ...atBase(base), folders: [join(folder, 'assets')], servedAs: 'assets/' };
    }
    case 'mdBook':
      return null;
  }
  throw new Error(`cannot tell where ${name} would publish this page; specify a recording with recording="…"`);
}
