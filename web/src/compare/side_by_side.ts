// The What-if panel: the user picks a change, then sees the original and the changed run side by side, on one time line.
// While it is open, it replaces the caption, the stage and the time bar. `element/dialogs.ts` opens and closes it.

import { nothing, render } from 'lit/html.js';
import type { WhatIf } from '../engine/explain';
import type { Viewport } from '../engine/viewport';
import { emptyViewport } from '../engine/viewport';
import { Comparison } from '../model/comparison';
import type { Send } from '../model/intent';
import type { Shown, State } from '../model/state';
import type { Store } from '../model/store';
import { adoptStyle, createElement } from '../render/nodes';
import { StageView } from '../render/stage/stage_view';
import { frameOf } from '../scene/frame';
import style from './side_by_side.css?inline';
import { chooser, sideBySide } from './templates';

export class SideBySide {
  readonly #root: ShadowRoot;
  readonly #store: Store;
  readonly #element = createElement('section', 'what-if');
  readonly #send: Send = (intent) => this.#store.send(intent);
  /** What `open` saw last. A new time line or change needs a new comparison; a new time needs only a seek. */
  #lastInputs: { timeline: Shown['timeline']; change: string | null; time: number } | null = null;
  #result: WhatIf | null = null;
  /** These two are indexed by side: 0 is the original run, 1 the changed one. */
  #stages: StageView[] = [];
  #viewports: Viewport[] = [];
  #lastState: State | null = null;
  #focusBeforeOpening: Element | null = null;

  constructor(root: ShadowRoot, store: Store) {
    this.#root = root;
    this.#store = store;
    this.#element.addEventListener('keydown', (event) => {
      // In the list of changes the arrow keys scroll. They must not move the run behind it.
      if (store.comparison === null) event.stopPropagation();
      // Escape closes the panel, except in an embed with minimal controls (class `bare`).
      if (event.key !== 'Escape' || this.#element.closest('.bare') !== null) return;
      event.preventDefault();
      this.#send({ want: 'what-if', whatIf: null });
    });
  }

  /** Opens or updates the panel. It is called with every new state while the panel is open. */
  open(): void {
    const store = this.#store;
    const { whatIf, shown } = store.state;
    if (whatIf === null || shown === null || store.state === this.#lastState) return;
    this.#lastState = store.state;
    const previous = this.#lastInputs;
    this.#lastInputs = { timeline: shown.timeline, change: whatIf.change, time: shown.time };
    if (previous?.timeline !== shown.timeline || previous.change !== whatIf.change) {
      this.#recompute(whatIf.change ?? '', shown, whatIf.time === 'shown' ? shown.time : whatIf.time);
    } else if (previous.time !== shown.time) {
      // The element's `seek` has moved the original run.
      store.comparison?.seek(shown.time);
    } else this.#draw();
  }

  /** Removes the panel, and returns the focus to the control that opened it, or else to another visible one. */
  close(): void {
    const hadFocus = this.#element.contains(this.#root.activeElement);
    this.end();
    const candidates = [this.#focusBeforeOpening, this.#root.querySelector('.tools-button, .control.play')];
    if (hadFocus) candidates.find((one): one is HTMLElement => one?.getClientRects().length === 1)?.focus();
  }

  /** Removes the panel without moving the focus. Also called when the whole playground is unmounted. */
  end(): void {
    this.#discardComparison();
    this.#lastInputs = null;
    this.#element.remove();
  }

  /** Frees both runs and their stages. The empty panel stays in the page. */
  #discardComparison(): void {
    for (const stage of this.#stages.splice(0)) stage.destroy();
    this.#store.comparison?.free();
    this.#store.comparison = null;
    this.#result = null;
    render(nothing, this.#element);
  }

  /** Shows both runs at `time` (null: their end). If `change` is empty or invalid, shows the list of changes instead. */
  #recompute(change: string, { live: isFreePlay }: Shown, time: number | null): void {
    const store = this.#store;
    const focused = this.#root.activeElement;
    if (!this.#element.isConnected) {
      this.#focusBeforeOpening = focused;
      this.#root.querySelector('.main')?.append(this.#element);
      adoptStyle(this.#element, style);
    }
    this.#discardComparison();
    const result = store.read((run) => {
      const result = store.engine.whatIf(run.session.text(), change);
      if (result.report)
        store.comparison = new Comparison(store.engine, result.report, isFreePlay, () => this.#onComparisonMoved());
      return result;
    });
    // The engine has panicked, and the page reports that.
    if (result === null) return void this.#send({ want: 'what-if', whatIf: null });
    this.#result = result;
    store.comparison?.seek(time ?? store.comparison.end);
    this.#draw();
    this.#element.parentElement?.scrollTo(0, 0);
    // An embed that opens by itself must not take the focus from its page.
    if (focused !== null) this.#element.querySelector('h2')?.focus({ preventScroll: true });
  }

  /** Redraws. Once playback has stopped, it stores the time in the state instead, so that a shared link includes it. */
  #onComparisonMoved(): void {
    const { comparison, state } = this.#store;
    if (comparison === null || state.whatIf === null) return;
    const time = Math.floor(comparison.time);
    if (comparison.playing !== null || state.whatIf.time === time) this.#draw();
    else this.#send({ want: 'what-if', whatIf: { ...state.whatIf, time } });
  }

  #draw(): void {
    const { comparison, state } = this.#store;
    if (this.#result === null) return;
    const content = comparison === null ? chooser(this.#result, state, this.#send) : sideBySide(comparison, this.#send);
    render(content, this.#element);
    for (const [side, host] of this.#element.querySelectorAll<HTMLElement>('.what-if-stage').entries()) {
      this.#stages[side] ??= this.#createStage(side, host);
      this.#drawStage(side);
    }
  }

  #createStage(side: number, host: HTMLElement): StageView {
    const setViewport = (viewport: Viewport) => {
      this.#viewports[side] = viewport;
      this.#drawStage(side);
    };
    const open = (partition: string) => this.#send({ want: 'open-partition', partition });
    // These stages are read-only: selecting, menus and acts do nothing.
    const intents = { select() {}, menu() {}, send() {}, open, setViewport, download: this.#store.download };
    return new StageView(host, intents);
  }

  #drawStage(side: number): void {
    const { comparison } = this.#store;
    const frame = this.#store.read((_, state) => {
      if (comparison === null || state.shown === null) return null;
      const shown = comparison.shownAt(side, comparison.time, this.#viewports[side] ?? emptyViewport, state.shown);
      const { playing, partition: openPartition } = comparison;
      const withoutExtras = {
        selected: null,
        alsoSelected: [],
        internals: false,
        skipping: null,
        openedAtSetUp: false,
      };
      const canAct = false;
      return frameOf({ ...state, ...withoutExtras, playing, openPartition }, shown, canAct);
    });
    if (frame !== null) this.#stages[side]?.update(frame);
  }
}
