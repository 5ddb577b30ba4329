// Plays what follows an act, and keeps the produce form (`draft`). This much works on a reel too. `Actions` adds all
// that needs a session.

import type { Place } from '../../../types/view';
import type { PrecomputedAct } from '../../engine/reel';
import { isSendingSteadily } from '../playback/free_play';
import { type Acks, type Draft, nextKey } from '../subjects/draft';
import { isInWorkTab } from './dock';
import { StorePart } from './store_part';

export class ActPlayer extends StorePart {
  /** Changes the produce form. Another acks applies to steady sending at once; otherwise the caption explains it. */
  changeDraft(change: Partial<Draft>, keepSending: (acks: Acks) => void): void {
    const { draft, shownRun } = this.presenter.state;
    const acks = change.acks === draft.acks ? undefined : change.acks;
    this.presenter.refresh({ draft: { ...draft, ...change }, draftError: null });
    if (acks === undefined || shownRun === null) return;
    if (isSendingSteadily(shownRun.board)) keepSending(acks);
    else if (shownRun.isFreePlay) this.presenter.set({ acksChosenAt: shownRun.caption?.headline ?? null });
  }

  protected playAfterSending(sent: Draft): void {
    this.presenter.set({
      draft: { ...this.presenter.state.draft, key: nextKey(sent), acks: sent.acks },
      draftError: null,
    });
    this.player.play('forwards');
  }

  protected playAfterAct(): void {
    if (!isInWorkTab(this.presenter.state)) this.presenter.set({ tab: 'happened' });
    this.presenter.set({ menu: null, isAddingToSelection: false });
    this.player.play('forwards');
  }

  /** Plays an act that the reel has for the place on screen. `sent` is its record, if it sends one. */
  playPrecomputed(act: PrecomputedAct, sent: Draft | null): void {
    this.player.halt();
    this.branches.adoptPrecomputedAct(act);
    this.showAct(act.end);
    if (sent === null) this.playAfterAct();
    else this.playAfterSending(sent);
  }

  /** Shows the run at `place`, from where the consequences of an act are to be played. */
  protected showAct(place: Place): void {
    this.presenter.furthest = place;
    this.presenter.set({ acksChosenAt: null });
    this.presenter.replanAndShow(place);
  }
}
