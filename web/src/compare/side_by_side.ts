// The What-if panel: the user picks a change, then sees the original and the changed run side by side, on one time
// line. While it is open, it replaces the caption, the stage and the time bar. `element/dialogs.ts` opens and closes
// it. `state.shownRun` is the original run at the position on screen. An intent is a request to the store.

import { nothing, render } from 'lit/html.js';
import type { WhatIf } from '../engine/explain';
import { emptyViewport } from '../engine/viewport';
import { Comparison } from '../model/playback/comparison';
import type { Send, WhatIfRequest } from '../model/store/intent';
import type { ShownRun, State } from '../model/store/state';
import type { Store } from '../model/store/store';
import { adoptStyle, createElement } from '../render/nodes';
import { StageView } from '../render/stage/stage_view';
import { frameOf } from '../scene/frame';
import { inLanguage, setLanguage } from '../text/language';
import { say } from '../text/messages';
import style from './side_by_side.css?inline';
import { changeList, comparisonView } from './templates';

/** `onProblem` is told why the requested change cannot be compared. */
export function createWhatIfPanel(root: ShadowRoot, store: Store, onProblem: (message: string) => void) {
  const panel = createElement('section', 'what-if');
  const send: Send = (intent) => store.send(intent);
  const requestClose = () => send({ kind: 'what-if', whatIf: null });
  /** The original run's stage, then the changed run's. */
  const stages: ReturnType<typeof createStage>[] = [];
  let previousState: State | null = null;
  let result: WhatIf | null = null;
  let focusBeforeOpening: Element | null = null;

  panel.addEventListener('keydown', (event) => {
    // In the list of changes the arrow keys scroll. They must not move the run behind it.
    if (store.comparison === null) event.stopPropagation();
    // Escape closes the panel, except in an embed with minimal controls (class `bare`).
    if (event.key !== 'Escape' || panel.closest('.bare') !== null) return;
    event.preventDefault();
    requestClose();
  });

  /** Opens or updates the panel. It is called with every new state while the panel is open. */
  function open(): void {
    const { whatIf, shownRun } = store.state;
    const before = previousState;
    if (whatIf === null || shownRun === null || store.state === before) return;
    previousState = store.state;
    const isSameComparison =
      before?.shownRun?.timeline === shownRun.timeline && before.whatIf?.change === whatIf.change;
    if (!isSameComparison) compare(whatIf, shownRun);
    // The original run's time changes if the embedding page calls the element's `seek`. The comparison follows.
    else if (before.shownRun?.time !== shownRun.time) store.comparison?.seek(shownRun.time);
    else draw();
  }

  /** Removes the panel, and returns the focus to the control that opened it, or else to another visible one. */
  function close(): void {
    const hadFocus = panel.contains(root.activeElement);
    end();
    const candidates = [focusBeforeOpening, root.querySelector('.tools-button, .control.play')];
    const isVisible = (element: Element | null): element is HTMLElement => element?.getClientRects().length === 1;
    if (hadFocus) candidates.find(isVisible)?.focus();
  }

  /** Removes the panel without moving the focus. Also called when the whole playground is unmounted. */
  function end(): void {
    discardComparison();
    previousState = null;
    panel.remove();
  }

  /** Frees both runs and their stages. The empty panel stays in the page. */
  function discardComparison(): void {
    for (const stage of stages.splice(0)) stage.destroy();
    store.comparison?.free();
    store.comparison = result = null;
    render(nothing, panel);
  }

  /**
   * Shows both runs at `time`: 'shown' is the time on screen, null their end. Without a valid change, lists the
   * changes.
   */
  function compare({ change, time }: WhatIfRequest, shownRun: ShownRun): void {
    const focused = root.activeElement;
    if (!panel.isConnected) {
      focusBeforeOpening = focused;
      root.querySelector('.main')?.append(panel);
      adoptStyle(panel, style);
    }
    discardComparison();
    result = store.read((run) => {
      const whatIf = store.engine.whatIf(run.session.text(), change ?? '');
      if (whatIf.report) store.comparison = new Comparison(store.engine, whatIf.report, shownRun.isFreePlay, onMoved);
      return whatIf;
    });
    // `store.read` gives null if the engine has panicked. The page reports that itself.
    if (result === null) return void requestClose();
    const { problem } = result;
    // A listener of the element's event may call its methods, so it is told after the page has been drawn.
    if (problem !== null) queueMicrotask(() => inLanguage(store.language, () => onProblem(say(problem))));
    store.comparison?.seek(time === 'shown' ? shownRun.time : (time ?? store.comparison.end));
    draw();
    panel.parentElement?.scrollTo(0, 0);
    // Move the focus only if it was inside the playground, so that an embed does not take it from the page around it.
    if (focused !== null) panel.querySelector('h2')?.focus({ preventScroll: true });
  }

  /** Redraws. Once playback has stopped, it stores the time in the state instead, so that a shared link includes it. */
  function onMoved(): void {
    const { comparison, state } = store;
    if (comparison === null || state.whatIf === null) return;
    const time = Math.floor(comparison.time);
    if (comparison.playing !== null || state.whatIf.time === time) draw();
    else send({ kind: 'what-if', whatIf: { ...state.whatIf, time } });
  }

  function draw(): void {
    setLanguage(store.language);
    if (result === null) return;
    const { comparison, state } = store;
    render(comparison === null ? changeList(result, state, send) : comparisonView(comparison, send), panel);
    for (const [side, element] of panel.querySelectorAll<HTMLElement>('.what-if-stage').entries()) {
      stages[side] ??= createStage(store, side, element);
      stages[side].draw();
    }
  }

  return { open, close, end };
}

/** A read-only stage for one run of the comparison. Side 0 is the original run, 1 the changed one. */
function createStage(store: Store, side: number, element: HTMLElement) {
  /** The part of the board that the stage has asked for. */
  let viewport = emptyViewport;
  const stage = new StageView(element, {
    openMenu() {},
    send() {},
    openPartition: (partition) => store.send({ kind: 'open-partition', partition }),
    download: store.download,
    setViewport(requested) {
      viewport = requested;
      draw();
    },
  });

  function draw(): void {
    const { comparison } = store;
    const frame = store.read((_, state) => {
      if (comparison === null || state.shownRun === null) return null;
      const shownRun = comparison.shownRunAt(side, comparison.time, viewport, state.shownRun);
      const { playing, partition: openPartition } = comparison;
      const plain = { selected: null, alsoSelected: [], internals: false, skipNotice: null, isOpenedAtSetup: false };
      const canAct = false;
      return frameOf({ ...state, ...plain, playing, openPartition }, shownRun, canAct);
    });
    if (frame !== null) stage.update(frame);
  }

  return { draw, destroy: () => stage.destroy() };
}
