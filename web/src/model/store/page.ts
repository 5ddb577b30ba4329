// A page takes the place of the stage, as the course's list does. At most one is open. The core knows a page only by
// its route, which the feature supplies in its `route.ts`, and which `element/routes.ts` lists.

import type { pageLabels } from '../../text/labels/page';
import type { LazyPart } from '../../text/problem';
import type { Words } from '../../text/words';

/** What each page can be asked to show, by its name. Each `route.ts` adds its own member. */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be extended by other files.
export interface PageRequests {}

export type PageName = keyof PageRequests;

interface IntentFor<Name, Request> {
  kind: 'page';
  name: Name;
  request: Request | null;
}

/** Opens a page, or closes it if the request is null. The last member keeps the kind in a program without any route. */
export type PageIntent =
  { [Name in PageName]: IntentFor<Name, PageRequests[Name]> }[PageName] | IntentFor<never, never>;

/** What was pasted or dropped. An object, so that the same text pasted twice counts twice. */
export interface PastedContent {
  content: string | readonly Blob[];
}

export type Destination = keyof ReturnType<typeof pageLabels>['destinations'];

/** How a page is reached, and what it is called. */
export interface PageRoute<Request = unknown> {
  name: string;
  /** Its button in the element's header: the label, the place from the left, and what it asks for. */
  button: { label(words: Words): string; place: number; request: Request };
  /** The link in the site's header that is marked while the page is open. */
  destination: Destination;
  /** The title of the browser's tab. By default it stays that of the run. */
  title?(words: Words): string;
  /** Names the page's script in messages about its download. */
  part: LazyPart;
  /** A page with an address gets its own entry in the browser's history. */
  address?: PageAddress<Request>;
  /** A page without one is remembered in the run's entry, under this field of `history.state`. */
  remembered?: { field: string; write(request: Request): string | true; read(value: unknown): Request | null };
  /** What the element's attributes ask of the page, unless they name a level that has a story. */
  fromAttributes?(element: Element): Request | null;
  /** The level of the course that this request stands for. Its address is then that of the level. */
  levelOf?(request: Request): string | undefined;
  /** Whether the story of this title came from the page, whose button then stays marked. */
  hasMadeStory?(title: string, words: Words): boolean;
  /** Whatever is pasted or dropped opens this page, with the `PastedContent` as its request. */
  takesPastes?: boolean;
  /** The page covers a comparison of two runs, instead of closing it. */
  keepsComparison?: boolean;
  /** Opening the page starts the engine's download. */
  wantsEngine?: boolean;
}

export interface PageAddress<Request> {
  /** Null if the address is not that of the page. */
  read(address: URL): Request | null;
  /** The address with this request, or with null without the page. Its other parameters stay. */
  write(href: string, request: Request | null): URL;
  /** Called when the browser opens at this address, before the engine is requested. */
  preload?(): void;
}

export interface OpenPage {
  route: PageRoute;
  request: unknown;
}

/** For code that has a route, whose request the compiler cannot match with its name. */
export const pageIntent = ({ name }: PageRoute, request: unknown) => ({ kind: 'page', name, request }) as PageIntent;

/** Null unless the page of this name is open. */
export const requestOf = <Name extends PageName>(page: OpenPage | null, name: Name) =>
  page?.route.name === name ? (page.request as PageRequests[Name]) : null;

export const levelOf = (page: OpenPage | null) => page?.route.levelOf?.(page.request);

export const showsPaste = (page: OpenPage | null): boolean =>
  page?.route.takesPastes === true && Object.hasOwn(Object(page.request), 'content');
