// Puts the picture of the cluster into the page, and turns clicks and drags on it into intents. The picture is the
// stage plus, for a large cluster, a bar above it, which is loaded on demand.

import type { Viewport } from '../engine/viewport';
import { isLive } from '../model/playback/free_play';
import type { State } from '../model/store/state';
import type { Store } from '../model/store/store';
import { hasBar, pictureOf } from '../model/subjects/picture';
import { slowConnectionsByDragging } from '../render/drag';
import type { PictureIntents } from '../render/input';
import type { OverviewBar, Page } from '../render/overview_bar';
import { preloadBusyStage } from '../render/stage/scripts';
import { StageView } from '../render/stage/stage_view';
import { frameOf } from '../scene/frame';
import { storyMoments } from './story_moments';

/** `canAct` says whether the user may act on the cluster through the picture, or only select things. */
export function mountPicture(root: ShadowRoot, store: Store, canAct: () => boolean) {
  const { words } = store;
  const stageElement = root.querySelector('.board') as HTMLElement;
  let overview: OverviewBar | null = null;
  let wantsOverview = false;
  /** The story for which an embed's stage has reserved its height. */
  let heldStory: State['story'] = null;

  // A viewport is the part of the board that a view needs. The store gets the stage's and the overview's, merged.
  const viewports: { stage?: Viewport; overview?: Page } = {};
  const updateViewports = (change: typeof viewports) => {
    Object.assign(viewports, change);
    if (viewports.stage) store.setViewport({ ...viewports.stage, ...(wantsOverview ? viewports.overview : null) });
  };

  const intents: PictureIntents = {
    words,
    send: (intent) => store.send(intent),
    openMenu: (entity, at) => store.send(canAct() ? { kind: 'menu', target: entity, at } : { kind: 'select', entity }),
    setViewport: (stage) => updateViewports({ stage }),
    download: store.download,
  };
  const stage = new StageView(words, stageElement, intents);
  store.followMotion((time) => stage.moveTo(time));
  slowConnectionsByDragging(stageElement, store, canAct);
  const whileHidden = pauseWhileHidden(stageElement.parentElement as HTMLElement, store);
  const listeners = new AbortController();
  for (const type of ['pointermove', 'pointerdown', 'keydown', 'scroll', 'focus'])
    addEventListener(type, () => store.noteInput(), { capture: true, passive: true, signal: listeners.signal });
  root.addEventListener('click', () => store.notePress(), { signal: listeners.signal });

  async function loadOverview(): Promise<void> {
    const script = await store.download('overview', import('../render/overview_bar'), loadOverview);
    if (script === null || !wantsOverview || overview !== null) return;
    const element = root.querySelector('.overview') as HTMLElement;
    const setViewport = (viewport: Page) => updateViewports({ overview: viewport });
    overview = new script.OverviewBar(element, { ...intents, setViewport });
    draw();
  }

  function draw(): void {
    const { state } = store;
    if (state.shownRun === null) return;
    whileHidden.update();
    if (state.queuedSending || state.queuedCluster) preloadBusyStage();
    const picture = pictureOf(state);
    if (hasBar(picture) !== wantsOverview) {
      wantsOverview = !wantsOverview;
      overview?.destroy();
      overview = null;
      if (wantsOverview) void loadOverview();
    }
    const time = store.motionTime ?? state.shownRun.time;
    const frame = {
      ...frameOf(state, state.shownRun, canAct()),
      ...store.lessonStage,
      picture,
      time,
      pixelRatio: devicePixelRatio,
    };
    if (state.story !== heldStory) {
      heldStory = state.story;
      if (stageElement.closest('.embed')) stage.holdHeight(storyMoments(store));
    }
    stage.placeLists(state.internals ? root.querySelector('.internals-lists') : null);
    stage.update(frame);
    // Updating the stage can change the viewport, which calls `draw` again with a newer state. This frame is then
    // stale.
    if (store.state === state) overview?.update(frame, stage.partitions);
  }

  function end(): void {
    whileHidden.end();
    listeners.abort();
    store.followMotion(null);
    stage.destroy();
    overview?.destroy();
    wantsOverview = false;
  }

  return { draw, end };
}

/**
 * Free play and steady sending never end by themselves, so they pause while they are scrolled out of view. So does all
 * playback of a self-contained embed, even if an act that has waited for the engine starts it only then.
 */
function pauseWhileHidden(element: HTMLElement, store: Store) {
  let isVisible = true;
  const isUnwatched = ({ shownRun, isSelfContained }: State) =>
    !isVisible && shownRun !== null && (isSelfContained || isLive(shownRun));
  const follow = () => store.interruptWhile(isUnwatched);
  const observer = new IntersectionObserver((entries) => {
    isVisible = entries.at(-1)?.isIntersecting ?? true;
    follow();
  });
  observer.observe(element);
  return {
    /** It is called while the page is drawn, which must end before the state changes again. */
    update: () => !isVisible && store.state.isSelfContained && store.state.playing && queueMicrotask(follow),
    end() {
      isVisible = true;
      observer.disconnect();
    },
  };
}
