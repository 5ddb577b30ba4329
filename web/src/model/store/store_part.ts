// The base class of the parts of the store that open or change a run. `presenter` holds the state, `player` moves
// through the run, and `branches` has the versions of the run that the user can return to.

import type { Host } from '../../engine/host';
import type { Problem } from '../../text/problem';
import type { Player } from '../playback/player';
import type { Branches } from '../run/branches';
import { acksInUse } from '../subjects/draft';
import { isInWorkTab, openingTab } from './dock';
import type { Presenter } from './presenter';
import { initialState, type State } from './state';

/** The fields of the state that come from the host and do not depend on the story. A reel has only its stories. */
export function hostLists(host: Host): Partial<State> {
  if (host.engine === null) return { stories: host.catalog.stories() };
  const { engine } = host;
  const rules = { statement: engine.eventRules(), switches: engine.rules() };
  return { stories: engine.stories(), commands: engine.commands(), trafficKinds: engine.trafficKinds(), rules };
}

export type StoreCore = readonly [presenter: Presenter, player: Player, branches: Branches];

export class StorePart {
  constructor(
    protected readonly presenter: Presenter,
    protected readonly player: Player,
    protected readonly branches: Branches,
  ) {}

  /** Shows an error in place of the run. `retry` is what its button does. */
  replaceRunWith(problem: Problem, retry?: () => void): void {
    this.player.halt();
    this.presenter.set({ shownRun: null, playing: null });
    this.presenter.showProblem(problem, retry);
  }

  /**
   * Resets the state for another story, without a redraw. The engine's lists, the pace and the user's view settings
   * stay.
   */
  protected resetState(change: Partial<State>): void {
    const { words, stories, commands, trafficKinds, rules } = this.presenter.state;
    const { lanesOpen, sideOpen, keepsInternals, idleMessages, diskLayer, pace, reducedMotion } = this.presenter.state;
    const { isSelfContained, isQuiet, seenLessons } = this.presenter.state;
    const view = { lanesOpen, sideOpen, keepsInternals, idleMessages, diskLayer, pace, reducedMotion };
    const tab = isInWorkTab(this.presenter.state) ? this.presenter.state.tab : 'happened';
    const dock = openingTab({ ...initialState, keepsInternals }, tab);
    this.presenter.state = {
      ...initialState,
      words,
      stories,
      commands,
      trafficKinds,
      rules,
      ...dock,
      ...view,
      isSelfContained,
      isQuiet,
      seenLessons,
      hasTakenOver: isSelfContained,
      ...change,
    };
  }

  /** Sets the initial values of the produce form, whose content is the draft. */
  protected prefillDraft(): void {
    const { draft, shownRun, isSelfContained, story } = this.presenter.state;
    const acks = acksInUse(shownRun?.board) ?? 'all';
    const isHandedOver = isSelfContained && !shownRun?.isFreePlay && !shownRun?.lesson && !story?.level;
    // Where the reader acts from the start, the key stays empty, and records are named with letters.
    const key = shownRun?.isFreePlay || isHandedOver ? '' : 'ord-1045';
    this.presenter.set({
      draft: { ...draft, key, value: 'OrderPlaced', acks },
      acksAtTakeOver: isHandedOver ? acks : null,
    });
  }
}
