// Your cluster: a script of its own that fills the page below the header. It has its own shadow root and state, and reaches
// the rest of the page only by opening a story text.

import { html, nothing, render } from 'lit/html.js';
import { isPlannerLoaded, loadPlanner } from '../engine/planner';
import type { PlannerInput } from '../engine/planner_service';
import type { Brought } from '../model/intent';
import type { Store } from '../model/store';
import { noStorage } from '../model/tab_storage';
import { sheet } from '../render/sheet';
import { clusterWords as words } from '../text/cluster';
import { partLoading } from '../text/trouble';
import { answers } from './answers';
import { builder } from './builder';
import style from './cluster.css?inline';
import { entry } from './entry';
import { save, saved } from './inputs';
import { Inquiry, type Result } from './inquiry';

export class ClusterRoom {
  readonly #root: ShadowRoot;
  readonly #inquiry = new Inquiry(
    () => this.#draw(),
    (story) => this.#toStage(story, false),
  );
  #store: Store | null = null;
  #saved: PlannerInput | null = null;
  /** The story that is opening, which will close this room, is to be shared. */
  #sharesNext = false;
  #drawn: Result | null = null;

  constructor(page: ShadowRoot) {
    const place = page.querySelector('.cluster-room') as HTMLElement;
    this.#root = place.attachShadow({ mode: 'open' });
    this.#root.adoptedStyleSheets = [sheet(style)];
    // The stage's shortcuts do not apply here.
    place.addEventListener('keydown', (event) => event.stopPropagation());
    void loadPlanner();
  }

  open(store: Store, brought: Brought | true): void {
    const isFirst = this.#store === null;
    this.#store = store;
    if (isFirst && this.#mayStore) this.#saved = saved();
    this.#draw();
    if (isFirst && brought !== true && this.#saved !== null) this.#inquiry.set({ past: [this.#saved] });
    if (brought !== true) void this.#inquiry.bring(brought.content);
    else if (isFirst && this.#saved !== null) this.#inquiry.open(this.#saved);
    else this.#root.querySelector('textarea')?.focus({ preventScroll: true });
  }

  close(): void {
    this.#inquiry.set({ builderOpen: false });
    if (this.#sharesNext) queueMicrotask(() => this.#store?.send({ want: 'share', open: true }));
    this.#sharesNext = false;
  }

  end(): void {
    this.#inquiry.end();
  }

  readonly #toStage = (text: string, share: boolean): void => {
    this.#sharesNext = share;
    this.#store?.send({ want: 'own-story', text, title: words.name });
  };

  /** An embed leaves nothing in its host's storage. */
  get #mayStore(): boolean {
    return this.#store !== null && this.#store.storage !== noStorage;
  }

  #working(): string {
    if (isPlannerLoaded()) return words.working;
    // The inquiry reports a failure.
    loadPlanner().then(
      () => this.#draw(),
      () => {},
    );
    return partLoading('planner');
  }

  #draw(): void {
    const inquiry = this.#inquiry;
    const { result, draft, isBusy, builderOpen } = inquiry.state;
    const onStage = this.#store?.read(({ story }) => (this.#store?.engine.isImported(story) ? story : null)) ?? null;
    const shown = draft === null ? result : null;
    // A cluster that was built by clicking has no text.
    const findLoss = () =>
      this.#store?.send({ want: 'find-loss', request: { paste: shown?.input.text || shown?.setup || '' } });
    const hadFocus = this.#root.activeElement !== null;
    render(
      html`<section class="room" aria-label=${words.name} aria-busy=${isBusy}>
          ${shown === null ? entry(inquiry, onStage) : answers(inquiry, shown, this.#toStage, findLoss)}
        </section>
        <div role="status">${isBusy ? html`<p class="working">${this.#working()}</p>` : nothing}</div>
        <dialog aria-label=${words.edit} @close=${() => inquiry.set({ builderOpen: false, error: null })}>
          ${builderOpen && result !== null ? builder(inquiry, result) : nothing}
        </dialog>`,
      this.#root,
    );
    const dialog = this.#root.querySelector('dialog') as HTMLDialogElement;
    if (!builderOpen) dialog.close();
    else if (!dialog.open) dialog.showModal();
    // The control that was pressed may be gone.
    if (hadFocus && this.#root.activeElement === null)
      this.#root.querySelector<HTMLElement>('textarea, h2[tabindex]')?.focus();
    if (shown?.question !== this.#drawn?.question) this.#scrollToAnswer();
    this.#drawn = shown;
    if (this.#mayStore && result !== null && result.input !== this.#saved) {
      this.#saved = result.input;
      save(result.input);
    }
  }

  #scrollToAnswer(): void {
    this.#root.querySelector('h2')?.scrollIntoView({ block: 'nearest' });
    this.#root.querySelector('.details')?.scrollTo({ top: 0 });
    this.#root.querySelector('.grid')?.scrollTo({ left: 0 });
  }
}
