// Decides when playback carries on after the page has stopped it for reasons of its own. A menu stops the clock, for
// example, so that its action applies to the moment that the user saw. The decision reads the state and not the
// intents, because a dialog can close in many ways.

import type { State } from './state';
import { StorePart } from './store_part';

/** Says whether the reason for an interruption still holds. */
export type Reason = (state: State) => boolean;

/** A menu, the map, a dialog about the moment on screen, a comparison or a page is in front of the run. */
export const isCovered: Reason = ({ menu, map, editing, shareOpen, whatIf, page }) =>
  Boolean(menu || map || editing || shareOpen || whatIf || page);

export class Interruptions extends StorePart {
  readonly #reasons = new Set<Reason>();

  add(reason: Reason): void {
    // A user who has pressed Play has overruled the earlier reasons.
    if (this.presenter.state.playing !== null) this.#reasons.clear();
    this.#reasons.add(reason);
    this.player.interrupt();
  }

  /** Called after each change of the state. Returns whether playback has carried on. */
  follow(): boolean {
    for (const reason of this.#reasons) if (!reason(this.presenter.state)) this.#reasons.delete(reason);
    return this.#reasons.size === 0 && this.player.carryOn();
  }
}
