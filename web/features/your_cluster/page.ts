// The page "Your cluster", which fills the window below the header. It has its own shadow root and state. The planner
// is the module that reads a paste and answers questions about it.

import { html, nothing, render } from 'lit/html.js';
import { type PastedContent, requestOf } from '../../src/model/store/page';
import type { State } from '../../src/model/store/state';
import type { Store } from '../../src/model/store/store';
import { onDismissal, setModal } from '../../src/panel/widgets';
import { adoptStyle, createElement } from '../../src/render/nodes';
import { sharedStyleSheet } from '../../src/render/sheet';
import { yourClusterLabels } from '../../src/text/labels/your_cluster';
import { partLoading, problemText } from '../../src/text/problem';
import type { Question } from '../../types/plan';
import { checkTabs } from '../shared/check_tabs';
import { secondOpinion } from '../shared/second_opinion';
import { isPlannerLoaded, loadPlanner } from '../workers/planner';
import type { PlannerInput } from '../workers/planner_service';
import { analysisView, type PageActions } from './answers';
import { builderForm } from './builder';
import style from './cluster.css?inline';
import { linkButton } from './controls';
import { chosenFacts } from './facts';
import { takeHandedPaste } from './handed_paste';
import { loadSavedInput, NO_CHOICES, saveInput } from './inputs';
import { ClusterModel } from './model';
import hostStyle from './page.css?inline';
import { pasteForm } from './paste_form';

export class ClusterPage {
  readonly #host = createElement('div', 'cluster-page');
  readonly #root: ShadowRoot;
  readonly #pageHost: Element;
  readonly #model: ClusterModel;
  readonly #store: Store;
  #wasOpened = false;
  #savedInput: PlannerInput | null = null;
  #hasSavingFailed = false;
  /** Whether `close` opens the Share dialog. This page is closed as soon as a story has opened on the stage. */
  #shareAfterOpening = false;
  #lastDrawnQuestion: Question | undefined;

  constructor(page: ShadowRoot, store: Store) {
    this.#store = store;
    this.#pageHost = page.host;
    this.#model = new ClusterModel(
      store.words,
      () => this.#draw(),
      (text) => store.send({ kind: 'own-story', text, title: '' }),
    );
    adoptStyle(page, hostStyle);
    this.update(store.state);
    page.querySelector('.playground > :is(.lesson, .main)')?.before(this.#host);
    this.#root = this.#host.attachShadow({ mode: 'open' });
    this.#root.adoptedStyleSheets = [sharedStyleSheet(style)];
    // The stage's shortcuts do not apply here.
    this.#host.addEventListener('keydown', (event) => event.stopPropagation());
    this.#loadPlanner();
  }

  /**
   * `true` opens the page without a paste. The first call shows the tab's saved cluster; with a paste, Undo leads to it
   * instead.
   */
  open(pasted: PastedContent | true): void {
    const restored = !this.#wasOpened && this.#store.isFullPage ? loadSavedInput() : null;
    this.#wasOpened = true;
    this.#draw();
    const handedPaste = this.#store.isFullPage ? takeHandedPaste() : null;
    const content = pasted === true ? handedPaste : pasted.content;
    if (content !== null) {
      if (restored !== null) this.#model.set({ undoStack: [restored] });
      void this.#model.importText(content);
    } else if (restored !== null) void this.#model.restore(restored);
    else {
      this.#root.querySelector('textarea')?.focus({ preventScroll: true });
      void this.#model.answerSample();
    }
  }

  /** The page gives way to the notices about a story that is waiting or being computed, and to an offer to reload. */
  update({ words, page, problem, isWaitingForDownload, progressPercent }: State): void {
    const offersReload = problem !== null && problemText(words, problem).recovery === 'reload';
    const givesWay = isWaitingForDownload || progressPercent !== null || offersReload;
    this.#host.toggleAttribute('hidden', requestOf(page, 'yourCluster') === null || givesWay);
  }

  close(): void {
    this.#model.set({ builderOpen: false });
    const note = yourClusterLabels(this.#store.words).sharedWithoutQuestion;
    if (this.#shareAfterOpening) queueMicrotask(() => this.#store.send({ kind: 'share', open: true, note }));
    this.#shareAfterOpening = false;
  }

  end(): void {
    this.#model.planner.stop();
    this.#host.remove();
  }

  readonly #openOnStage: PageActions['openOnStage'] = (text, options) => {
    this.#shareAfterOpening = options?.thenShare ?? false;
    this.#store.send({ kind: 'own-story', text, title: yourClusterLabels(this.#store.words).name });
  };

  #busyText(): string {
    const { words } = this.#store;
    const labels = yourClusterLabels(words);
    if (isPlannerLoaded) return this.#model.state.isReading ? labels.reading : labels.busy;
    this.#loadPlanner();
    return partLoading(words, 'planner');
  }

  /** `ClusterModel` reports a failure that another try may get past. */
  #loadPlanner(): void {
    loadPlanner().then(
      () => this.#model.state.pendingInput !== null && this.#draw(),
      () => this.#store.offerReloadIfNeeded('planner'),
    );
  }

  #status(): unknown {
    const labels = yourClusterLabels(this.#store.words);
    const model = this.#model;
    const { pendingInput, resume } = model.state;
    if (resume !== null)
      return html`<p class="working">${labels.stopped} ${linkButton(labels.tryAgain, resume)}
        ${linkButton(labels.dismiss, () => model.set({ resume: null }))}</p>`;
    if (pendingInput === null) return nothing;
    const text = this.#busyText();
    // The second half appears only once the work has taken a second.
    return html`<p class="working">${text}
      <span><progress aria-label=${text}></progress> ${linkButton(labels.stop, () => model.stop())}</span></p>`;
  }

  #draw(): void {
    const { words } = this.#store;
    const labels = yourClusterLabels(words);
    const model = this.#model;
    const { analysis, pasteFieldText, builderOpen } = model.state;
    const isBusy = model.state.pendingInput !== null;
    // An imported story is one that describes an existing cluster, so this page can analyse it.
    const importedStory = this.#store.read(({ story, engine }) => (engine.isImported(story) ? story : null));
    const shownAnalysis = pasteFieldText === null ? analysis : null;
    // A cluster that was built by clicking has no pasted text, so the search for a loss gets the story that builds it.
    const paste = shownAnalysis?.input.text || shownAnalysis?.setup || '';
    const choices = shownAnalysis?.input.choices ?? NO_CHOICES;
    const source = { kind: 'paste', text: paste, facts: chosenFacts(choices), kafka: choices.kafka } as const;
    const findLoss = () => this.#store.send({ kind: 'page', name: 'check', request: { source } });
    if (this.#store.isFullPage && analysis !== null && analysis.input !== this.#savedInput) {
      this.#savedInput = analysis.input;
      this.#hasSavingFailed = !saveInput(analysis.storableText, analysis.input.choices, analysis.input.name);
    }
    const tabs = checkTabs(words, 'yourCluster', this.#pageHost, (intent) => this.#store.send(intent));
    const closeBuilder = onDismissal(() => model.set({ builderOpen: false, error: null }));
    const hadFocus = this.#root.activeElement !== null;
    render(
      html`<section class="cluster" aria-label=${labels.name} aria-busy=${isBusy}>
          ${shownAnalysis === null ? tabs : nothing}
          ${this.#hasSavingFailed ? html`<p class="paste-warnings" role="alert">${labels.notSaved}</p>` : nothing}
          ${
            shownAnalysis === null
              ? pasteForm(words, model, importedStory)
              : analysisView(words, model, shownAnalysis, { openOnStage: this.#openOnStage, findLoss })
          }
          ${shownAnalysis === null ? nothing : secondOpinion(words, this.#pageHost)}
        </section>
        <div role="status">${this.#status()}</div>
        <dialog aria-label=${labels.editCluster} @cancel=${closeBuilder} @close=${closeBuilder}>
          ${builderOpen && analysis !== null ? builderForm(words, model, analysis) : nothing}
        </dialog>`,
      this.#root,
    );
    setModal(this.#root.querySelector('dialog') as HTMLDialogElement, builderOpen);
    // If rendering has removed the focused control, focus the paste field or the headline.
    if (hadFocus && this.#root.activeElement === null)
      this.#root.querySelector<HTMLElement>('textarea, h2[tabindex]')?.focus();
    if (shownAnalysis?.question !== this.#lastDrawnQuestion) this.#scrollToAnswer();
    this.#lastDrawnQuestion = shownAnalysis?.question;
  }

  #scrollToAnswer(): void {
    this.#root.querySelector('h2')?.scrollIntoView({ block: 'nearest' });
    this.#root.querySelector('.details')?.scrollTo({ top: 0 });
    this.#root.querySelector('.grid')?.scrollTo({ left: 0 });
  }
}
