// Handles the open menu: opening it, its form input, and running the chosen line.

import type { Acting } from './acting';
import { changedHead } from './branch';
import type { Intent } from './intent';
import type { Playing } from './playing';
import { isServer, type Showing } from './showing';
import { nodeOf, type Target, targetOf } from './target';
import { sameThing, type Thing } from './thing';

export class Menus {
  readonly #showing: Showing;
  readonly #playing: Playing;
  readonly #acting: Acting;

  constructor(showing: Showing, playing: Playing, acting: Acting) {
    this.#showing = showing;
    this.#playing = playing;
    this.#acting = acting;
  }

  /** Pauses, so that the chosen action applies to the moment that the user saw. */
  open({ target, at = null }: Intent & { want: 'menu' }): void {
    if (target === null) {
      this.#showing.set({ menu: null });
      return;
    }
    if (this.#showing.state.adding && isServer(target)) {
      this.#showing.selectAlso(target as Thing);
      return;
    }
    if (this.#showing.state.playing !== null) this.#playing.pause();
    const { shown } = this.#showing.state;
    const about = this.#several(target) ?? (shown === null ? target : targetOf(shown.board, target));
    this.#showing.set({
      menu: { target: about, at: at ?? this.#showing.state.menu?.at ?? null, offer: null, error: null },
    });
    if (about.kind !== 'cluster' && about.kind !== 'connection' && about.kind !== 'several')
      this.#showing.select(about);
  }

  /** The menu of one of several selected processes applies to all of them. */
  #several(target: Target): Target | null {
    const { selected, also, shown } = this.#showing.state;
    if (selected === null || also.length === 0 || shown === null) return null;
    const all = [selected, ...also];
    if (target.kind === 'cluster' || target.kind === 'several' || !all.some((one) => sameThing(one, target)))
      return null;
    return { kind: 'several', nodes: all.flatMap((one) => nodeOf(shown.board, one) ?? []) };
  }

  enter({ key, value }: Intent & { want: 'enter' }): void {
    const { entered, menu } = this.#showing.state;
    this.#showing.set({ entered: { ...entered, [key]: value }, menu: menu === null ? null : { ...menu, error: null } });
  }

  act(line: string): void {
    const { menu } = this.#showing.state;
    this.#showing.set({ menu: null });
    this.#acting.actInSlices(line, (error) => {
      if (error !== null) return this.#showing.set({ menu: menu && { ...menu, error } });
      this.#showing.set({ menu: null, tab: 'happened', adding: false });
      this.#playing.play('forwards');
    });
  }

  /** The story's expectations were written for its old text, so they go. */
  rewrite(edit: (story: string) => string): void {
    const { run, room, state } = this.#showing;
    if (run === null) return;
    const text = edit(room.engine.withoutExpectations(run.story));
    this.#acting.rerun({ text, byHand: run.byHand() }, changedHead(state.story), 'here', (error) => {
      const { menu, shown } = this.#showing.state;
      if (menu !== null) this.#showing.set({ menu: { ...menu, error } });
      else if (shown?.live) this.#playing.play('forwards');
    });
  }

  /** Opens an entry's form; null returns to the list. */
  offer(key: string | null): void {
    const { menu } = this.#showing.state;
    if (menu !== null) this.#showing.set({ menu: { ...menu, offer: key, error: null } });
  }
}
