// The What-if panel: the user picks a change, then sees the original and the changed run side by side, on one time
// line, or the sweep of one act (`moment.ts`). While it is open, it replaces the caption, the stage and the time bar.
// `element/dialogs.ts` opens and closes it, and `comparer.ts` computes and plays the two runs.

import { nothing, render } from 'lit/html.js';
import { emptyViewport } from '../../src/engine/viewport';
import type { Send } from '../../src/model/store/intent';
import type { State } from '../../src/model/store/state';
import type { Store } from '../../src/model/store/store';
import { adoptStyle, createElement } from '../../src/render/nodes';
import { StageView } from '../../src/render/stage/stage_view';
import { frameOf } from '../../src/scene/frame';
import type { WhatIf } from '../../types/explain';
import type { LayerName } from '../../types/view';
import { Comparer } from './comparer';
import { MomentView } from './moment';
import style from './side_by_side.css?inline';
import { changeList, comparisonView, momentView } from './templates';

/** One above the other, both runs fit on a phone only without the cards of the clients and the controller. */
const LOGS_ONLY: LayerName[] = ['roles', 'followers', 'fetches', 'high-watermark', 'isr'];

/** `onProblem` is told why the requested change cannot be compared. */
export function createWhatIfPanel(root: ShadowRoot, store: Store, onProblem: (message: string) => void) {
  const { words } = store;
  const comparer = new Comparer(store);
  const panel = createElement('section', 'what-if');
  const send: Send = (intent) => store.send(intent);
  /** The original run's stage, then the changed run's. */
  const stages: ReturnType<typeof createStage>[] = [];
  let moment: MomentView | null = null;
  let drawnResult: WhatIf | null = null;
  let focusBeforeOpening: Element | null = null;

  // In the list of changes and in a sweep, the arrow keys scroll, and are no clicker's.
  panel.addEventListener('keydown', (event) => {
    if (comparer.shown === null && event.key !== 'Escape') event.stopPropagation();
  });

  /** Opens or updates the panel. It is called with every new state while the panel is open. */
  function open(): void {
    const { result } = comparer;
    if (result === null) return;
    if (result === drawnResult) draw(store.state);
    else showNew(result);
  }

  function showNew(result: WhatIf): void {
    const { problem } = result;
    // A listener of the element's event may call its methods, so it is told after the page has been drawn.
    if (problem !== null) queueMicrotask(() => onProblem(words.say(problem)));
    const focused = root.activeElement;
    if (!panel.isConnected) {
      focusBeforeOpening = focused;
      root.querySelector('.main')?.append(panel);
      adoptStyle(panel, style);
    }
    clear();
    drawnResult = result;
    draw(store.state);
    panel.parentElement?.scrollTo(0, 0);
    // Move the focus only if it was inside the playground, so that an embed does not take it from the page around it.
    if (focused !== null) panel.querySelector('h2')?.focus({ preventScroll: true });
  }

  /** Removes the panel, and returns the focus to the control that opened it, or else to another visible one. */
  function close(): void {
    const hadFocus = panel.contains(root.activeElement);
    remove();
    const candidates = [focusBeforeOpening, root.querySelector('.details-button')];
    const isVisible = (element: Element | null): element is HTMLElement => element?.getClientRects().length === 1;
    if (hadFocus) candidates.find(isVisible)?.focus();
  }

  function end(): void {
    remove();
    comparer.free();
  }

  function remove(): void {
    clear();
    panel.remove();
  }

  /** The empty panel stays in the page. */
  function clear(): void {
    for (const stage of stages.splice(0)) stage.destroy();
    moment?.destroy();
    drawnResult = moment = null;
    render(nothing, panel);
  }

  function draw(state: State): void {
    const { shown: comparison, result: whatIfResult } = comparer;
    if (whatIfResult?.sweep) {
      render(momentView(words, send), panel);
      moment ??= new MomentView(
        panel.querySelector('.what-if-moment') as HTMLElement,
        store,
        whatIfResult.sweep,
        onProblem,
      );
      return;
    }
    render(
      comparison
        ? comparisonView(words, comparison, state.rules.switches, send, () => comparer.goToFirstDifference())
        : whatIfResult && changeList(whatIfResult, state, send),
      panel,
    );
    for (const [side, element] of panel.querySelectorAll<HTMLElement>('.what-if-stage').entries()) {
      stages[side] ??= createStage(store, comparer, side, element);
      stages[side].draw();
    }
  }

  return { open, close, end, comparer };
}

/** A read-only stage for one run of the comparison. Side 0 is the original run, 1 the changed one. */
function createStage(store: Store, comparer: Comparer, side: number, element: HTMLElement) {
  /** The part of the board that the stage has asked for. */
  let viewport = emptyViewport;
  const stage = new StageView(store.words, element, {
    words: store.words,
    openMenu() {},
    send() {},
    download: store.download,
    setViewport(requested) {
      viewport = requested;
      draw();
    },
  });

  function draw(): void {
    const frame = store.read((_, state) => {
      if (comparer.shown === null || state.shownRun === null) return null;
      const { compared, time, playing, partition: openPartition } = comparer.shown;
      const shownRun = { ...state.shownRun, ...compared.sideAt(side, time, viewport, openPartition) };
      const plain = { selected: null, alsoSelected: [], internals: false, skipNotice: null, isOpenedAtSetup: false };
      const canAct = false;
      const isStacked = getComputedStyle(element.parentElement as Element).display === 'contents';
      const board = isStacked && shownRun.isFreePlay ? { ...shownRun.board, layers: LOGS_ONLY } : shownRun.board;
      return frameOf({ ...state, ...plain, playing, playedFrom: null, openPartition }, { ...shownRun, board }, canAct);
    });
    if (frame !== null) stage.update(frame);
  }

  return { draw, destroy: () => stage.destroy() };
}
