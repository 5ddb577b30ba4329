// The Your cluster page: a lazily loaded chunk that fills the page below the header. It has its own shadow root and state, and reaches
// the rest of the page only by opening a story text.

import { html, nothing, render } from 'lit/html.js';
import { isPlannerLoaded, loadPlanner } from '../engine/planner';
import type { PlannerInput } from '../engine/planner_service';
import type { PastedContent } from '../model/intent';
import type { Store } from '../model/store';
import { noStorage } from '../model/tab_storage';
import { sharedStyleSheet } from '../render/sheet';
import { clusterWords as words } from '../text/cluster';
import { partLoading } from '../text/problem';
import { answers } from './answers';
import { builder } from './builder';
import style from './cluster.css?inline';
import { entry } from './entry';
import { save, saved } from './inputs';
import { ClusterModel, type Result } from './model';

export class ClusterPage {
  readonly #root: ShadowRoot;
  readonly #model = new ClusterModel(
    () => this.#draw(),
    (story) => this.#openOnStage(story, false),
  );
  readonly #store: Store;
  #wasOpened = false;
  #savedInput: PlannerInput | null = null;
  /** Open the Share dialog once the story has opened, which closes this page. */
  #shareAfterOpening = false;
  #lastDrawnResult: Result | null = null;

  constructor(page: ShadowRoot, store: Store) {
    this.#store = store;
    const host = page.querySelector('.cluster-page') as HTMLElement;
    this.#root = host.attachShadow({ mode: 'open' });
    this.#root.adoptedStyleSheets = [sharedStyleSheet(style)];
    // The stage's shortcuts do not apply here.
    host.addEventListener('keydown', (event) => event.stopPropagation());
    void loadPlanner();
  }

  /** `true` opens the page without a paste. The first call also restores the cluster that this tab has saved. */
  open(pasted: PastedContent | true): void {
    const isFirstOpening = !this.#wasOpened;
    this.#wasOpened = true;
    if (isFirstOpening && this.#canUseStorage) this.#savedInput = saved();
    this.#draw();
    if (isFirstOpening && pasted !== true && this.#savedInput !== null)
      this.#model.set({ undoStack: [this.#savedInput] });
    if (pasted !== true) void this.#model.importText(pasted.content);
    else if (isFirstOpening && this.#savedInput !== null) this.#model.open(this.#savedInput);
    else this.#root.querySelector('textarea')?.focus({ preventScroll: true });
  }

  close(): void {
    this.#model.set({ builderOpen: false });
    if (this.#shareAfterOpening) queueMicrotask(() => this.#store.send({ kind: 'share', open: true }));
    this.#shareAfterOpening = false;
  }

  end(): void {
    this.#model.end();
  }

  readonly #openOnStage = (text: string, share: boolean): void => {
    this.#shareAfterOpening = share;
    this.#store.send({ kind: 'own-story', text, title: words.name });
  };

  /** An embed leaves nothing in its host's storage. */
  get #canUseStorage(): boolean {
    return this.#store.storage !== noStorage;
  }

  #busyText(): string {
    if (isPlannerLoaded()) return words.busy;
    // A failed download is ignored here, because `ClusterModel` reports it.
    loadPlanner().then(
      () => this.#draw(),
      () => {},
    );
    return partLoading('planner');
  }

  #draw(): void {
    const model = this.#model;
    const { result, draft, isBusy, builderOpen } = model.state;
    const stageStory = this.#store.read(({ story }) => (this.#store.engine.isImported(story) ? story : null)) ?? null;
    const shown = draft === null ? result : null;
    // A cluster that was built by clicking has no pasted text, so its story's setup is searched instead.
    const findLoss = () =>
      this.#store.send({ kind: 'find-loss', request: { paste: shown?.input.text || shown?.setup || '' } });
    const hadFocus = this.#root.activeElement !== null;
    render(
      html`<section class="cluster" aria-label=${words.name} aria-busy=${isBusy}>
          ${shown === null ? entry(model, stageStory) : answers(model, shown, this.#openOnStage, findLoss)}
        </section>
        <div role="status">${isBusy ? html`<p class="working">${this.#busyText()}</p>` : nothing}</div>
        <dialog aria-label=${words.editCluster} @close=${() => model.set({ builderOpen: false, error: null })}>
          ${builderOpen && result !== null ? builder(model, result) : nothing}
        </dialog>`,
      this.#root,
    );
    const dialog = this.#root.querySelector('dialog') as HTMLDialogElement;
    if (!builderOpen) dialog.close();
    else if (!dialog.open) dialog.showModal();
    // The control that was pressed may be gone.
    if (hadFocus && this.#root.activeElement === null)
      this.#root.querySelector<HTMLElement>('textarea, h2[tabindex]')?.focus();
    if (shown?.question !== this.#lastDrawnResult?.question) this.#scrollToAnswer();
    this.#lastDrawnResult = shown;
    if (this.#canUseStorage && result !== null && result.input !== this.#savedInput) {
      this.#savedInput = result.input;
      save(result.input);
    }
  }

  #scrollToAnswer(): void {
    this.#root.querySelector('h2')?.scrollIntoView({ block: 'nearest' });
    this.#root.querySelector('.details')?.scrollTo({ top: 0 });
    this.#root.querySelector('.grid')?.scrollTo({ left: 0 });
  }
}
