// Finds the page that an address or an entry of the browser's history stands for.

import type { OpenPage, PageRoute } from '../model/store/page';
import type { PageFeature } from '../panel/page_feature';
import * as routes from './routes';

/** In the order of the header's buttons. */
export const PAGES: readonly PageFeature[] = Object.values(routes).sort((a, b) => a.button.place - b.button.place);

/** The first page that `read` finds a request for. */
export function findPage(read: (route: PageRoute) => unknown): OpenPage | null {
  return (
    PAGES.map((route) => ({ route, request: read(route) ?? null })).find(({ request }) => request !== null) ?? null
  );
}

export const pageAt = (address: URL) => findPage((route) => route.address?.read(address));

/** The address without the parameters of any page. */
export const withoutPage = (href: string): URL =>
  PAGES.reduce((address, route) => route.address?.write(address.href, null) ?? address, new URL(href));

export const pageRememberedIn = (entryState: object) =>
  findPage(({ remembered }) => remembered?.read(Reflect.get(entryState, remembered.field)));

/** The fields of `history.state` that remember this page, and no other. */
export function fieldsRemembering(page: OpenPage | null): Record<string, string | true | null> {
  return Object.fromEntries(
    PAGES.flatMap(({ name, remembered }) =>
      remembered ? [[remembered.field, page?.route.name === name ? remembered.write(page.request) : null]] : [],
    ),
  );
}
