// What a feature's `route.ts` exports: the route of its page, and the way to the page's content.

import type { PageName, PageRequests, PageRoute } from '../model/store/page';
import type { State } from '../model/store/state';
import type { Store } from '../model/store/store';

/** A dialog, a panel or a page that is downloaded when it is first opened. */
export interface LazyContent<Request> {
  open(request: Request): void;
  update?(state: State): void;
  /** Hides the content, which may be opened again. `end` disposes of it for good. */
  close?(): void;
  end(): void;
}

export interface PageFeature<Request = unknown> extends PageRoute<Request> {
  /** Downloads the page's script. */
  load(): Promise<new (root: ShadowRoot, store: Store) => LazyContent<Request>>;
  /** Whether the script also has work to do while its page is closed. It then gets only `update`. */
  isNeeded?(state: State): boolean;
}

/** Checks that a feature handles the requests that are declared for its name. */
export type PageFeatureOf<Name extends PageName> = PageFeature<PageRequests[Name]> & { name: Name };
