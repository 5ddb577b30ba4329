// What the parts of the store that open or change a run have in common.

import type { Problem } from '../text/problem';
import type { Branches } from './branches';
import { acksInUse } from './draft';
import type { Player } from './player';
import type { Presenter } from './presenter';
import type { SliceRunner } from './slices';
import { initialState, type State } from './state';

export class StorePart {
  constructor(
    protected readonly presenter: Presenter,
    protected readonly player: Player,
    protected readonly branches: Branches,
    protected readonly slices: SliceRunner,
  ) {}

  /** Shows an error in place of the run. */
  broken(trouble: Problem): void {
    this.player.halt();
    this.presenter.set({ problem: trouble, shown: null, playing: null });
  }

  /** Resets the state for another story, without a redraw. The pace and the open views stay. */
  protected resetState(change: Partial<State>): void {
    const { lanesOpen, sideOpen, internals, pace, reducedMotion } = this.presenter.state;
    this.presenter.state = { ...initialState, lanesOpen, sideOpen, internals, pace, reducedMotion, ...change };
  }

  /** Sets the initial values of the produce form. */
  protected prefillDraft(): void {
    const { draft, shown } = this.presenter.state;
    // Without a key, the records of free play are called by letters.
    const [key, acks] = shown?.isFreePlay ? ['', 'all' as const] : ['ord-1045', acksInUse(shown?.board) ?? 'all'];
    this.presenter.set({ draft: { ...draft, key, value: 'OrderPlaced', acks } });
  }
}
