// Chooses the file and the address of a recording whose element names none.

import { basename, dirname, extname, join } from 'node:path';
import { generatorsAbove, pathBelow } from './generators';
import { knownSiteOf, withSlashes } from './site';
import { relativeAddress, urlPath } from './story_src';

export interface RecordingName {
  file: string;
  /** The value of the attribute `recording`. */
  address: string;
}

/** These publish the files beside a page. So does a plain web server. */
const PUBLISH_BESIDE_PAGES: readonly string[] = ['Jekyll', 'mdBook'];
/** These publish one folder at the site's top. Their path is known only from `--base`. */
const PUBLISH_ONE_FOLDER: readonly string[] = ['Astro', 'Hugo'];

/** The name for recording number `count` of a page. Throws if it is unknown which address would reach the file. */
export function nameForPage(page: string, count: number, base: string | undefined): RecordingName {
  const name = `${basename(page, extname(page))}-${count}.reel`;
  const besidePage = join(dirname(page), name);
  const site = knownSiteOf(page, base);
  const [generator] = generatorsAbove(dirname(page));
  if (site === null && (generator === undefined || PUBLISH_BESIDE_PAGES.includes(generator.name)))
    return { file: besidePage, address: urlPath(name) };

  const hasOneFolder = PUBLISH_ONE_FOLDER.includes(generator?.name ?? '');
  const [folder] = site?.folders ?? (hasOneFolder ? (generator?.published ?? []) : []);
  if (folder === undefined)
    throw new Error(`cannot tell where ${generator?.name} would publish a recording; specify one with recording="…"`);
  const pathBesidePage = pathBelow(folder, besidePage);
  const path = pathBesidePage ?? `recordings/${name}`;
  const file = join(folder, path);
  const sitePath = site?.base ?? withSlashes(base ?? null);
  const [pageAddress, ...others] = site?.addresses ?? [];
  // A relative address survives a move of the site. It needs a page that is always at one address.
  if (pageAddress !== undefined && others.length === 0 && (pathBesidePage !== null || sitePath === null))
    return { file, address: relativeAddress(pageAddress, path) };
  if (sitePath === null) throw new Error("the site's path is unknown; set it with --base, such as --base /");
  return { file, address: sitePath + urlPath(path) };
}
