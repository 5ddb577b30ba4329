// What if …?: the choice of a change, and then two stages on one time line. It takes the place of the caption, the stage and
// the time bar.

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
  /** The run and the change that `#result` was computed for, and the place at which that run stood. */
  #basis: { timeline: Shown['timeline']; change: string | null; time: number } | null = null;
  #result: WhatIf | null = null;
  #stages: StageView[] = [];
  #viewports: Viewport[] = [];
  #drawn: State | null = null;
  #opener: Element | null = null;

  constructor(root: ShadowRoot, store: Store) {
    this.#root = root;
    this.#store = store;
    this.#element.addEventListener('keydown', (event) => {
      // In the list of changes the arrow keys scroll. They must not move the run behind it.
      if (store.comparison === null) event.stopPropagation();
      if (event.key !== 'Escape' || this.#element.closest('.bare') !== null) return;
      event.preventDefault();
      this.#send({ want: 'what-if', whatIf: null });
    });
  }

  /** Called with every state while it is open. */
  open(): void {
    const store = this.#store;
    const { whatIf, shown } = store.state;
    if (whatIf === null || shown === null || store.state === this.#drawn) return;
    this.#drawn = store.state;
    const basis = this.#basis;
    this.#basis = { timeline: shown.timeline, change: whatIf.change, time: shown.time };
    if (basis?.timeline !== shown.timeline || basis.change !== whatIf.change) {
      this.#compute(whatIf.change ?? '', shown, whatIf.time === 'shown' ? shown.time : whatIf.time);
    } else if (basis.time !== shown.time) {
      // The element's `seek` has moved the original run.
      store.comparison?.seek(shown.time);
    } else this.#draw();
  }

  close(): void {
    const hadFocus = this.#element.contains(this.#root.activeElement);
    this.end();
    const opener = [this.#opener, this.#root.querySelector('.tools-button, .control.play')];
    if (hadFocus) opener.find((one): one is HTMLElement => one?.getClientRects().length === 1)?.focus();
  }

  end(): void {
    this.#clear();
    this.#basis = null;
    this.#element.remove();
  }

  #clear(): void {
    for (const stage of this.#stages.splice(0)) stage.destroy();
    this.#store.comparison?.free();
    this.#store.comparison = null;
    this.#result = null;
    render(nothing, this.#element);
  }

  #compute(change: string, { live }: Shown, time: number | null): void {
    const store = this.#store;
    const focused = this.#root.activeElement;
    if (!this.#element.isConnected) {
      this.#opener = focused;
      this.#root.querySelector('.main')?.append(this.#element);
      adoptStyle(this.#element, style);
    }
    this.#clear();
    const result = store.read((run) => {
      const result = store.engine.whatIf(run.session.text(), change);
      if (result.report) store.comparison = new Comparison(store.engine, result.report, live, () => this.#moved());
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

  /** When playback stops, its time is written to the state, from which links are made. */
  #moved(): void {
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
    const intents = { select() {}, menu() {}, send() {}, open, setViewport, download: this.#store.download };
    return new StageView(host, intents);
  }

  #drawStage(side: number): void {
    const { comparison } = this.#store;
    const frame = this.#store.read((_, state) => {
      if (comparison === null || state.shown === null) return null;
      const shown = comparison.shownAt(side, comparison.time, this.#viewports[side] ?? emptyViewport, state.shown);
      const { playing, partition: openPartition } = comparison;
      const plain = { selected: null, alsoSelected: [], internals: false, skipping: null, openedAtSetUp: false };
      return frameOf({ ...state, ...plain, playing, openPartition }, shown, false);
    });
    if (frame !== null) this.#stages[side]?.update(frame);
  }
}
