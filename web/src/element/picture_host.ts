// Puts the picture of the cluster into the page, and sends the user's clicks and drags on it to the store as intents.
// The picture is the stage plus, for a large cluster, the overview: a compact grid of partitions, loaded on demand.

import type { Viewport } from '../engine/viewport';
import type { Entity } from '../model/entity';
import { hasOverview } from '../model/picture';
import type { Store } from '../model/store';
import { targetOf } from '../model/target';
import { onLinkDragged } from '../render/drag';
import type { PictureIntents } from '../render/input';
import type { OverviewView, OverviewViewport } from '../render/overview_view';
import { StageView } from '../render/stage/stage_view';
import { frameOf } from '../scene/frame';
import { boardText } from '../text/board';
import { nodeName } from '../text/quantity';

export class PictureHost {
  readonly #stageElement: HTMLElement;
  readonly #overviewElement: HTMLElement;
  readonly #store: Store;
  readonly #canAct: () => boolean;
  readonly #intents: PictureIntents;
  readonly #stage: StageView;
  readonly #visibility = new IntersectionObserver((entries) => this.#pauseWhileHidden(!entries.at(-1)?.isIntersecting));
  #overview: OverviewView | null = null;
  #wantsOverview = false;
  /** The part of the board that the stage needs, and the part that the overview needs. The store gets them merged. */
  #viewports: { stage?: Viewport; overview?: OverviewViewport } = {};
  #isPausedWhileHidden = false;

  constructor(root: ShadowRoot, store: Store, canAct: () => boolean) {
    this.#stageElement = root.querySelector('.board') as HTMLElement;
    this.#overviewElement = root.querySelector('.overview') as HTMLElement;
    this.#store = store;
    this.#canAct = canAct;
    this.#intents = {
      send: (intent) => store.send(intent),
      select: (entity, add) => store.send({ want: 'select', entity, add }),
      open: (partition) => store.send({ want: 'open-partition', partition }),
      menu: (entity, at) => store.send(canAct() ? { want: 'menu', target: entity, at } : { want: 'select', entity }),
      setViewport: (stage) => this.#setViewport({ stage }),
      download: store.download,
    };
    this.#stage = new StageView(this.#stageElement, this.#intents);
    // Dragging a connection sideways slows it down. The last two callbacks label the drag and carry it out.
    onLinkDragged(
      this.#stageElement,
      (entity) => this.#connectionOf(entity),
      ({ from, to }, delayMs) => boardText.slowedBy(nodeName(from), nodeName(to ?? ''), delayMs),
      ({ from, to }, delayMs) => canAct() && store.send({ want: 'act', line: `slow ${from}-${to} by=${delayMs}ms` }),
    );
    this.#visibility.observe(this.#stageElement.parentElement as HTMLElement);
  }

  draw(): void {
    const { state } = this.#store;
    if (state.shown === null) return;
    if (hasOverview(state) !== this.#wantsOverview) {
      this.#wantsOverview = !this.#wantsOverview;
      this.#overview?.destroy();
      this.#overview = null;
      if (this.#wantsOverview) void this.#fetchOverview();
    }
    const frame = frameOf(state, state.shown, this.#canAct());
    this.#stage.update(frame);
    // Updating the stage can change the viewport, which calls `draw` again with a newer state. This frame is then stale.
    if (this.#store.state === state) this.#overview?.update(frame, this.#stage.partitions);
  }

  end(): void {
    this.#visibility.disconnect();
    this.#stage.destroy();
    this.#overview?.destroy();
    this.#wantsOverview = false;
  }

  #setViewport(change: { stage: Viewport } | { overview: OverviewViewport }): void {
    this.#viewports = { ...this.#viewports, ...change };
    const { stage, overview } = this.#viewports;
    if (stage !== undefined) this.#store.setViewport({ ...stage, ...(this.#wantsOverview ? overview : null) });
  }

  async #fetchOverview(): Promise<void> {
    const retry = () => void this.#fetchOverview();
    const loaded = await this.#store.download('overview', import('../render/overview_view'), retry);
    if (loaded === null || !this.#wantsOverview || this.#overview !== null) return;
    const open = (partition: string) => {
      this.#intents.open(partition);
      this.#stageElement.scrollIntoView({ block: 'nearest' });
    };
    const setViewport = (overview: OverviewViewport) => this.#setViewport({ overview });
    this.#overview = new loaded.OverviewView(this.#overviewElement, { ...this.#intents, open }, setViewport);
    this.draw();
  }

  /** Free play (`shown.live`) never ends by itself, so it pauses while it is scrolled out of view. */
  #pauseWhileHidden(isHidden: boolean): void {
    const { shown, playing } = this.#store.state;
    const shouldResume = this.#isPausedWhileHidden && !isHidden && shown?.live;
    this.#isPausedWhileHidden = isHidden && playing === 'forwards' && shown?.live === true;
    if (this.#isPausedWhileHidden) this.#store.send({ want: 'pause' });
    else if (shouldResume) this.#store.send({ want: 'play', direction: 'forwards' });
  }

  /** The connection that a message or parked request belongs to. Any other entity is returned as it is. */
  #connectionOf(entity: Entity): Entity {
    const { shown } = this.#store.state;
    const target = shown === null ? entity : targetOf(shown.board, entity);
    return target.kind === 'connection' ? target : entity;
  }
}
