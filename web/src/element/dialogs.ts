// Dialogs that are bundled separately. Each is loaded when the state first asks for it.

import type { Editing, Intent, PastedContent } from '../model/intent';
import type { State } from '../model/state';
import type { Store } from '../model/store';
import type { Part } from '../text/trouble';

interface Dialog<Request> {
  open(request: Request): void;
  update?(state: State): void;
  /** Hides the dialog, which may be opened again. `end` disposes of it for good. */
  close?(): void;
  end(): void;
}

interface DialogKind<Request> {
  /** Names the dialog's script in messages about its download. */
  part: Part;
  /** What the dialog is to show; null while it is closed. It is opened again whenever this changes. */
  request(state: State): Request | null;
  load(): Promise<Dialog<Request>>;
  /** The intent that makes this request, or with null withdraws it. */
  intent(request: Request | null): Intent;
}

export type Dialogs = readonly Pick<LazyDialog<unknown>, 'update' | 'end'>[];

/** `linkCopied` is called with each link that the user copies. */
export function dialogsOf(
  host: HTMLElement,
  root: ShadowRoot,
  store: Store,
  linkCopied: (link: string) => void,
): Dialogs {
  return [
    new LazyDialog<Editing>(store, {
      part: 'editor',
      request: ({ editing }) => editing,
      load: async () => new (await import('../edit/edit')).EditDialog(root, store),
      intent: (editing) => ({ want: 'edit', editing }),
    }),
    new LazyDialog(store, {
      part: 'share',
      request: ({ sharing }) => sharing || null,
      load: async () => new (await import('../share/dialog')).ShareDialog(host, root, store, linkCopied),
      intent: (request) => ({ want: 'share', open: request !== null }),
    }),
    new LazyDialog(store, {
      part: 'finder',
      // The full list of stories may arrive while the finder is open.
      request: ({ finderOpen, stories }) => (finderOpen ? stories : null),
      load: async () => new (await import('../lesson/story_finder')).StoryFinder(root, store),
      intent: (request) => ({ want: 'find-story', open: request !== null }),
    }),
    new LazyDialog<string | true>(store, {
      part: 'course',
      request: (state) => state.learn ?? (needsLesson(state) || null),
      load: async () => new (await import('../lesson/learn')).Learn(host, root, store),
      intent: (request) => ({ want: 'learn', page: request === true ? null : request }),
    }),
    new LazyDialog(store, {
      part: 'metrics',
      request: ({ metricsOpen }) => metricsOpen || null,
      load: async () => new (await import('../lesson/metric_charts')).MetricCharts(root, store),
      intent: (request) => ({ want: 'metrics', open: request !== null }),
    }),
    new LazyDialog(store, {
      part: 'loss',
      request: ({ findingLoss }) => findingLoss,
      load: async () => new (await import('../lesson/find_loss')).FindLossDialog(root, store),
      intent: (request) => ({ want: 'find-loss', request }),
    }),
    new LazyDialog<PastedContent | true>(store, {
      part: 'cluster',
      request: ({ clusterOpen, pasted }) => (clusterOpen ? (pasted ?? true) : null),
      load: async () => new (await import('../cluster/page')).ClusterPage(root, store),
      intent: (request) => ({
        want: 'your-cluster',
        open: request !== null,
        ...(request !== null && request !== true && { pasted: request }),
      }),
    }),
    new LazyDialog<State>(store, {
      part: 'comparison',
      request: (state) => (state.whatIf === null ? null : state),
      load: async () => new (await import('../compare/side_by_side')).SideBySide(root, store),
      intent: (state) => ({ want: 'what-if', whatIf: state?.whatIf ?? null }),
    }),
    new LazyDialog<State>(store, {
      part: 'console',
      // The console's prompt is no modal dialog: it follows every state.
      request: (state) => (state.console === null ? null : state),
      load: async () => new (await import('../terminal/terminal_view')).TerminalView(root, store),
      intent: (state) => (state?.console ? { want: 'console', of: state.console } : { want: 'close-console' }),
    }),
  ];
}

/** Whether the story is a course level, or a custom story with a lesson. False while a failed download is reported, or it would be retried endlessly. */
function needsLesson({ story, shown, trouble }: State): boolean {
  const hasFailed = trouble?.kind === 'link' && trouble.words.way === 'try-again';
  return story?.name === null && Boolean(story.level || shown?.lesson) && !hasFailed;
}

class LazyDialog<Request> {
  readonly #store: Store;
  readonly #kind: DialogKind<Request>;
  #loading: Promise<Dialog<Request> | null> | null = null;
  #dialog: Dialog<Request> | null = null;
  #request: Request | null = null;
  #hasEnded = false;

  constructor(store: Store, kind: DialogKind<Request>) {
    this.#store = store;
    this.#kind = kind;
  }

  update(state: State): void {
    this.#dialog?.update?.(state);
    const request = this.#kind.request(state);
    if (request === this.#request) return;
    this.#request = request;
    if (request === null) this.#dialog?.close?.();
    else void this.#open(request);
  }

  end(): void {
    this.#hasEnded = true;
    this.#dialog?.end();
  }

  async #open(request: Request): Promise<void> {
    const store = this.#store;
    const { part, load, intent } = this.#kind;
    this.#loading ??= store.download(part, load(), () => store.send(intent(request)));
    this.#dialog = await this.#loading;
    if (this.#hasEnded) this.#dialog?.end();
    else if (this.#dialog === null) {
      this.#loading = null;
      store.send(intent(null));
    } else if (this.#request === request) this.#dialog.open(request);
  }
}
