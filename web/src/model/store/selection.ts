// Selects entities (brokers, replicas, records and so on), and opens their menus. Several servers, that is, brokers and
// controllers, can be selected together. `presenter` holds the page's state.

import { type Entity, isServer, sameEntity } from '../subjects/entity';
import { isEntity, type MenuTarget, menuTargetOf, nodeOf } from '../subjects/target';
import { isInWorkTab } from './dock';
import type { ScreenRect } from './intent';
import type { Presenter } from './presenter';
import type { State } from './state';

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

/** Opens a menu beside `at`, or else where the open one is. */
export function openMenu(presenter: Presenter, clicked: MenuTarget, at: ScreenRect | null): void {
  const { menu } = presenter.state;
  const target = targetOfClick(presenter.state, clicked);
  presenter.refresh({ menu: { target, at: at ?? menu?.at ?? null, formKey: null, error: null } });
  if (isEntity(target) && target.kind !== 'connection') select(presenter, target);
}

/** The menu of one of several selected processes applies to all of them. */
function targetOfClick({ selected, alsoSelected, shownRun }: State, clicked: MenuTarget): MenuTarget {
  if (shownRun === null || !isEntity(clicked)) return clicked;
  const multiSelection = selected === null || alsoSelected.length === 0 ? [] : [selected, ...alsoSelected];
  if (!multiSelection.some((entity) => sameEntity(entity, clicked))) return menuTargetOf(shownRun.board, clicked);
  return { kind: 'several', nodes: multiSelection.flatMap((entity) => nodeOf(shownRun.board, entity) ?? []) };
}
