// Selects entities (brokers, replicas, records and so on). Several servers, that is, brokers and controllers, can be
// selected together. `presenter` holds the page's state.

import { type Entity, isServer, sameEntity } from '../subjects/entity';
import { isInWorkTab } from './dock';
import type { Presenter } from './presenter';

/**
 * Replaces the selection. Its tab opens unless *Why* or a tab for longer work is open; without a selection it gives way
 * to Events ('happened').
 */
export function select(presenter: Presenter, selected: Entity | null): void {
  let { tab } = presenter.state;
  if (selected !== null && tab !== 'why' && !isInWorkTab(presenter.state)) tab = 'inspector';
  if (selected === null && tab === 'inspector') tab = 'happened';
  presenter.updatePanels({ selected, alsoSelected: [], isAddingToSelection: false, userQuestion: null, tab });
}

/** Adds a broker or controller to the selection, or removes it. Any other entity replaces the selection. */
export function toggleSelected(presenter: Presenter, entity: Entity): void {
  const { selected, alsoSelected } = presenter.state;
  if (selected !== null && isServer(selected) && isServer(entity)) {
    const all = [selected, ...alsoSelected];
    const others = all.filter((other) => !sameEntity(other, entity));
    const [first = null, ...rest] = others.length < all.length ? others : [...all, entity];
    presenter.updatePanels({ selected: first, alsoSelected: rest, userQuestion: null });
  } else select(presenter, entity);
}
