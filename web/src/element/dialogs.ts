// The dialogs that are scripts of their own. Each is loaded when the state first asks for it.

import type { Brought, Intent } from '../model/intent';
import type { Editing, State } from '../model/state';
import type { Store } from '../model/store';
import { partMissing } from '../text/trouble';

interface Dialog<Request> {
  open(store: Store, request: Request): void;
  update?(state: State): void;
  close(): void;
  end(): void;
}

interface DialogKind<Request> {
  /** What the dialog is to show; null while it is closed. It is opened again whenever this changes. */
  request(state: State): Request | null;
  load(store: Store): Promise<Dialog<Request>>;
  /** Withdraws the request when the script cannot be loaded. */
  cancel: Intent;
}

export type Dialogs = readonly Pick<LazyDialog<unknown>, 'update' | 'end'>[];

/** `linkCopied` is called with each link that the user copies. */
export function dialogsOf(host: HTMLElement, root: ShadowRoot, linkCopied: (link: string) => void): Dialogs {
  return [
    new LazyDialog<Editing>({
      request: ({ editing }) => editing,
      load: async () => new (await import('../edit/edit')).EditDialog(root),
      cancel: { want: 'edit', editing: null },
    }),
    new LazyDialog({
      request: ({ sharing }) => sharing || null,
      load: async () => new (await import('../share/dialog')).ShareDialog(host, root, linkCopied),
      cancel: { want: 'share', open: false },
    }),
    new LazyDialog({
      // The full list of stories may arrive while the finder is open.
      request: ({ finding, stories }) => (finding ? stories : null),
      load: async () => new (await import('../lesson/story_finder')).StoryFinder(root),
      cancel: { want: 'find-story', open: false },
    }),
    new LazyDialog({
      request: ({ metricsOpen }) => metricsOpen || null,
      load: async () => new (await import('../lesson/metric_charts')).MetricCharts(root),
      cancel: { want: 'metrics', open: false },
    }),
    new LazyDialog<Brought | true>({
      request: ({ clusterOpen, brought }) => (clusterOpen ? (brought ?? true) : null),
      load: async () => new (await import('../cluster/room')).ClusterRoom(host, root),
      cancel: { want: 'your-cluster', open: false },
    }),
    new LazyDialog({
      // The console's prompt is no modal dialog: it follows every state.
      request: (state) => (state.console === null ? null : state),
      load: async (store) => new (await import('../terminal/terminal_view')).TerminalView(root, store),
      cancel: { want: 'close-console' },
    }),
  ];
}

class LazyDialog<Request> {
  readonly #kind: DialogKind<Request>;
  #loading: Promise<Dialog<Request>> | null = null;
  #dialog: Dialog<Request> | null = null;
  #request: Request | null = null;
  #hasEnded = false;

  constructor(kind: DialogKind<Request>) {
    this.#kind = kind;
  }

  update(state: State, store: Store): void {
    this.#dialog?.update?.(state);
    const request = this.#kind.request(state);
    if (request === this.#request) return;
    this.#request = request;
    if (request === null) this.#dialog?.close();
    else void this.#open(store, request);
  }

  end(): void {
    this.#hasEnded = true;
    this.#dialog?.end();
  }

  async #open(store: Store, request: Request): Promise<void> {
    this.#loading ??= this.#kind.load(store);
    this.#dialog = await this.#loading.catch(() => null);
    if (this.#hasEnded) this.#dialog?.end();
    else if (this.#dialog === null) {
      this.#loading = null;
      store.send(this.#kind.cancel);
      store.refuseLink(partMissing);
    } else if (this.#request === request) this.#dialog.open(store, request);
  }
}
