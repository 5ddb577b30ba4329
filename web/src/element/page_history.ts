// The address of a page that is one playground (attribute `fragment`). Each story gets an entry in the browser's history, so
// Reload, Back and Forward show what the address says. Within a story the entry's fragment is replaced.

/** The query parameters that say what is shown. The element mirrors them in attributes. */
const PARAMETERS = ['story', 'at', 'learn'];

/** Kept in `history.state` rather than in the address, so that nobody copies it by accident. */
export interface HistoryEntryState {
  /** The link to a run that contains real names from the user's own cluster. */
  privateLink?: string | null;
  clusterOpen?: boolean;
  /** Ties the entry to the work in the tab's storage. A reload keeps it; a visit to the same address does not. */
  entryId?: string | null;
}

export class PageHistory {
  readonly #host: HTMLElement;
  readonly #navigated: () => void;
  /** The parameters that are copied to attributes. Excludes attributes that the page's author wrote, which win over the query. */
  readonly #mirrored: readonly string[];
  #address = new URL(location.href);

  /** `navigated` is called when the user goes to an address that shows something else. */
  constructor(host: HTMLElement, navigated: () => void, signal: AbortSignal) {
    this.#host = host;
    this.#navigated = navigated;
    this.#mirrored = PARAMETERS.filter((name) => host.getAttribute(name) === this.#address.searchParams.get(name));
    // Browsers also fire this when only the fragment is changed.
    addEventListener('popstate', this.#onPopState, { signal });
  }

  /** Whether the address needs a link to open this story, because the page's own attribute `story` names another. */
  needsLinkFor(name: string | null): boolean {
    return !this.#mirrored.includes('story') && name !== this.#host.getAttribute('story');
  }

  /** Starts an entry for another story. `name` is null unless it is shipped; `replaceLink` adds its link later. */
  pushStory(name: string | null, level?: string): void {
    const address = new URL(location.href);
    address.hash = '';
    for (const parameter of PARAMETERS) address.searchParams.delete(parameter);
    if (name !== null) address.searchParams.set('story', name);
    if (level) address.searchParams.set('learn', level);
    this.#write('pushState', address, { privateLink: null, clusterOpen: false, entryId: null });
  }

  replaceLink(link: string): void {
    this.#write('replaceState', new URL(link, location.href));
  }

  get remembered(): HistoryEntryState {
    return (this.#host.hasAttribute('fragment') && history.state) || {};
  }

  /** Gives the entry an id, unless it has one. */
  identify(): void {
    if (!this.remembered.entryId) this.remember({ entryId: Math.random().toString(36).slice(2) });
  }

  remember(change: HistoryEntryState): void {
    const address = new URL(location.href);
    if (change.privateLink) address.hash = '';
    this.#write('replaceState', address, change);
  }

  #write(method: 'pushState' | 'replaceState', address: URL, change: HistoryEntryState = {}): void {
    const { privateLink, clusterOpen } = this.remembered;
    const hasStateToWrite = privateLink || clusterOpen || Object.values(change).some(Boolean);
    if (!this.#host.hasAttribute('fragment') || (address.href === location.href && !hasStateToWrite)) return;
    try {
      history[method]({ ...history.state, ...change }, '', address);
      this.#address = address;
    } catch {
      // The browser limits the rate of these calls, and sandboxed frames may not make them. The address stays as it is.
    }
  }

  readonly #onPopState = (): void => {
    const before = this.#address;
    const after = new URL(location.href);
    this.#address = after;
    const { privateLink, clusterOpen } = this.remembered;
    // A jump to one of the host page's own anchors does not change what the playground shows.
    const isOnlyAnAnchor = after.search === before.search && !isLink(after) && (after.hash !== '' || !isLink(before));
    if (!this.#host.hasAttribute('fragment') || (isOnlyAnAnchor && !privateLink && !clusterOpen)) return;
    for (const name of this.#mirrored) {
      const value = after.searchParams.get(name);
      if (value === null) this.#host.removeAttribute(name);
      else this.#host.setAttribute(name, value);
    }
    this.#navigated();
  };
}

function isLink({ hash }: URL): boolean {
  return /^#v\d/i.test(hash);
}
