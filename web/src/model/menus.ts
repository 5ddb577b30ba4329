// Handles the open menu: opening it, its form input, and running the chosen line.

import type { Actions } from './actions';
import { changedHead } from './branch';
import { type Entity, sameEntity } from './entity';
import type { Intent } from './intent';
import type { Player } from './player';
import { isServer, type Presenter } from './presenter';
import { nodeOf, type Target, targetOf } from './target';

export class Menus {
  readonly #presenter: Presenter;
  readonly #player: Player;
  readonly #actions: Actions;

  constructor(presenter: Presenter, player: Player, actions: Actions) {
    this.#presenter = presenter;
    this.#player = player;
    this.#actions = actions;
  }

  /** Pauses, so that the chosen action applies to the moment that the user saw. */
  open({ target, at = null }: Intent & { want: 'menu' }): void {
    if (target === null) {
      this.#presenter.set({ menu: null });
      return;
    }
    if (this.#presenter.state.adding && isServer(target)) {
      this.#presenter.selectAlso(target as Entity);
      return;
    }
    if (this.#presenter.state.playing !== null) this.#player.pause();
    const { shown } = this.#presenter.state;
    const about = this.#several(target) ?? (shown === null ? target : targetOf(shown.board, target));
    this.#presenter.set({
      menu: { target: about, at: at ?? this.#presenter.state.menu?.at ?? null, offer: null, error: null },
    });
    if (about.kind !== 'cluster' && about.kind !== 'connection' && about.kind !== 'several')
      this.#presenter.select(about);
  }

  /** The menu of one of several selected processes applies to all of them. */
  #several(target: Target): Target | null {
    const { selected, also, shown } = this.#presenter.state;
    if (selected === null || also.length === 0 || shown === null) return null;
    const all = [selected, ...also];
    if (target.kind === 'cluster' || target.kind === 'several' || !all.some((one) => sameEntity(one, target)))
      return null;
    return { kind: 'several', nodes: all.flatMap((one) => nodeOf(shown.board, one) ?? []) };
  }

  enter({ key, value }: Intent & { want: 'enter' }): void {
    const { entered, menu } = this.#presenter.state;
    this.#presenter.set({
      entered: { ...entered, [key]: value },
      menu: menu === null ? null : { ...menu, error: null },
    });
  }

  act(line: string): void {
    const { menu } = this.#presenter.state;
    this.#presenter.set({ menu: null });
    this.#actions.actInSlices(line, (error) => {
      if (error !== null) return this.#presenter.set({ menu: menu && { ...menu, error } });
      this.#presenter.set({ menu: null, tab: 'happened', adding: false });
      this.#player.play('forwards');
    });
  }

  /** The story's expectations were written for its old text, so they are removed. */
  setControllers(count: number, combined: boolean): void {
    const { run, host, state } = this.#presenter;
    if (run === null) return;
    const text = host.engine.withControllers(host.engine.withoutExpectations(run.story), count, combined);
    this.#actions.rerun({ text, byHand: run.byHand() }, changedHead(state.story), 'here', (error) => {
      const { menu, shown } = this.#presenter.state;
      if (menu !== null) this.#presenter.set({ menu: { ...menu, error } });
      else if (shown?.live) this.#player.play('forwards');
    });
  }

  /** Opens an entry's form; null returns to the list. */
  offer(key: string | null): void {
    const { menu } = this.#presenter.state;
    if (menu !== null) this.#presenter.set({ menu: { ...menu, offer: key, error: null } });
  }
}
