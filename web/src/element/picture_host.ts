// Puts the stage or the board into the page, and turns what is done on them into intents. The board is a script of its own,
// fetched when it is first wanted.

import { type Picture, pictureOf } from '../model/picture';
import type { Store } from '../model/store';
import { targetOf } from '../model/target';
import type { Thing } from '../model/thing';
import type { BoardView } from '../render/board_view';
import { onLinkDragged } from '../render/drag';
import type { PictureIntents } from '../render/input';
import { StageView } from '../render/stage/stage_view';
import { frameOf } from '../scene/frame';
import { boardText } from '../text/board';
import { nodeName } from '../text/quantity';

export class PictureHost {
  readonly #place: HTMLElement;
  readonly #store: Store;
  readonly #canAct: () => boolean;
  readonly #intents: PictureIntents;
  readonly #inSight = new IntersectionObserver((entries) => this.#rest(!entries.at(-1)?.isIntersecting));
  #picture: Picture | null = null;
  #view: StageView | BoardView | null = null;
  #isResting = false;

  constructor(place: HTMLElement, store: Store, canAct: () => boolean) {
    this.#place = place;
    this.#store = store;
    this.#canAct = canAct;
    this.#intents = {
      select: (thing, add) => store.send({ want: 'select', thing, add }),
      open: (partition) => store.send({ want: 'open-partition', partition }),
      produceTo: (partition) => store.send({ want: 'produce-to', partition }),
      menu: (thing, at) => store.send(canAct() ? { want: 'menu', target: thing, at } : { want: 'select', thing }),
      see: (sight) => store.see(sight),
      download: store.download,
    };
    onLinkDragged(
      place,
      (thing) => this.#connectionOf(thing),
      ({ from, to }, by) => boardText.slowedBy(nodeName(from), nodeName(to ?? ''), by),
      ({ from, to }, by) => canAct() && store.send({ want: 'act', line: `slow ${from}-${to} by=${by}ms` }),
    );
    this.#inSight.observe(place);
  }

  draw(): void {
    const { state } = this.#store;
    if (state.shown === null) return;
    const picture = pictureOf(state);
    if (picture !== this.#picture) {
      this.#picture = picture;
      this.#view?.destroy();
      this.#view =
        picture === 'stage' ? new StageView(this.#place, this.#intents, (intent) => this.#store.send(intent)) : null;
      if (picture === 'board') void this.#fetchBoard();
    }
    this.#view?.update(frameOf(state, state.shown, this.#canAct()));
  }

  end(): void {
    this.#inSight.disconnect();
    this.#view?.destroy();
    this.#picture = null;
  }

  async #fetchBoard(): Promise<void> {
    const retry = () => this.#store.send({ want: 'picture', picture: 'board' });
    const board = await this.#store.download('board', import('../render/board_view'), retry);
    if (this.#picture !== 'board' || this.#view !== null) return;
    if (board === null) {
      this.#store.send({ want: 'picture', picture: 'stage' });
      return;
    }
    this.#view = new board.BoardView(this.#place, this.#intents);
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
