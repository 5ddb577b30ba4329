// Opens the menu of an entity, of the selected processes, or of the cluster.

import { type Entity, sameEntity } from './entity';
import type { ScreenRect } from './intent';
import type { Player } from './player';
import { isServer, type Presenter } from './presenter';
import type { State } from './state';
import { isEntity, nodeOf, type Target, menuTargetOf } from './target';

/** Pauses, so that the chosen action applies to the moment that the user saw. */
export function openMenu(presenter: Presenter, player: Player, target: Target, at: ScreenRect | null): void {
  if (presenter.state.isAddingToSelection && isServer(target)) {
    presenter.selectAlso(target as Entity);
    return;
  }
  if (presenter.state.playing !== null) player.pause();
  const about = subjectOf(presenter.state, target);
  presenter.set({ menu: { target: about, at: at ?? presenter.state.menu?.at ?? null, formKey: null, error: null } });
  if (isEntity(about) && about.kind !== 'connection') presenter.select(about);
}

/** The menu of one of several selected processes applies to all of them. */
function subjectOf({ selected, alsoSelected, shown }: State, target: Target): Target {
  if (shown === null || !isEntity(target)) return target;
  const all = selected === null || alsoSelected.length === 0 ? [] : [selected, ...alsoSelected];
  if (!all.some((one) => sameEntity(one, target))) return menuTargetOf(shown.board, target);
  return { kind: 'several', nodes: all.flatMap((one) => nodeOf(shown.board, one) ?? []) };
}
