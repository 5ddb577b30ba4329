// Puts the stage and the overview into the page, and turns what is done on them into intents. The overview is a script of its own,
// fetched when it is first wanted.

import type { Seen } from '../engine/engine';
import { hasOverview } from '../model/picture';
import type { Store } from '../model/store';
import { targetOf } from '../model/target';
import type { Thing } from '../model/thing';
import { onLinkDragged } from '../render/drag';
import type { PictureIntents } from '../render/input';
import type { OverviewSight, OverviewView } from '../render/overview_view';
import { StageView } from '../render/stage/stage_view';
import { frameOf } from '../scene/frame';
import { boardText } from '../text/board';
import { nodeName } from '../text/quantity';

export class PictureHost {
  readonly #place: HTMLElement;
  readonly #overviewPlace: HTMLElement;
  readonly #store: Store;
  readonly #canAct: () => boolean;
  readonly #intents: PictureIntents;
  readonly #stage: StageView;
  readonly #inSight = new IntersectionObserver((entries) => this.#rest(!entries.at(-1)?.isIntersecting));
  #overview: OverviewView | null = null;
  #wantsOverview = false;
  /** What each of the two needs of the engine's board. */
  #sights: { stage?: Seen; overview?: OverviewSight } = {};
  #isResting = false;

  constructor(root: ShadowRoot, store: Store, canAct: () => boolean) {
    this.#place = root.querySelector('.board') as HTMLElement;
    this.#overviewPlace = root.querySelector('.overview') as HTMLElement;
    this.#store = store;
    this.#canAct = canAct;
    this.#intents = {
      select: (thing, add) => store.send({ want: 'select', thing, add }),
      open: (partition) => store.send({ want: 'open-partition', partition }),
      menu: (thing, at) => store.send(canAct() ? { want: 'menu', target: thing, at } : { want: 'select', thing }),
      see: (stage) => this.#see({ stage }),
      download: store.download,
    };
    this.#stage = new StageView(this.#place, this.#intents, (intent) => store.send(intent));
    onLinkDragged(
      this.#place,
      (thing) => this.#connectionOf(thing),
      ({ from, to }, by) => boardText.slowedBy(nodeName(from), nodeName(to ?? ''), by),
      ({ from, to }, by) => canAct() && store.send({ want: 'act', line: `slow ${from}-${to} by=${by}ms` }),
    );
    this.#inSight.observe(this.#place.parentElement as HTMLElement);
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
    // The stage may have asked for another board, which has been drawn meanwhile.
    if (this.#store.state === state) this.#overview?.update(frame, this.#stage.partitions);
  }

  end(): void {
    this.#inSight.disconnect();
    this.#stage.destroy();
    this.#overview?.destroy();
    this.#wantsOverview = false;
  }

  #see(change: { stage: Seen } | { overview: OverviewSight }): void {
    this.#sights = { ...this.#sights, ...change };
    const { stage, overview } = this.#sights;
    if (stage !== undefined) this.#store.see({ ...stage, ...(this.#wantsOverview ? overview : null) });
  }

  async #fetchOverview(): Promise<void> {
    const retry = () => void this.#fetchOverview();
    const loaded = await this.#store.download('overview', import('../render/overview_view'), retry);
    if (loaded === null || !this.#wantsOverview || this.#overview !== null) return;
    const open = (partition: string) => {
      this.#intents.open(partition);
      this.#place.scrollIntoView({ block: 'nearest' });
    };
    const see = (overview: OverviewSight) => this.#see({ overview });
    this.#overview = new loaded.OverviewView(this.#overviewPlace, { ...this.#intents, open }, see);
    this.draw();
  }

  /** Free play never ends by itself, so it rests while it is out of sight. */
  #rest(isHidden: boolean): void {
    const { shown, playing } = this.#store.state;
    const wakes = this.#isResting && !isHidden && shown?.live;
    this.#isResting = isHidden && playing === 'forwards' && shown?.live === true;
    if (this.#isResting) this.#store.send({ want: 'pause' });
    else if (wakes) this.#store.send({ want: 'play', direction: 'forwards' });
  }

  #connectionOf(thing: Thing): Thing {
    const { shown } = this.#store.state;
    const target = shown === null ? thing : targetOf(shown.board, thing);
    return target.kind === 'connection' ? target : thing;
  }
}
