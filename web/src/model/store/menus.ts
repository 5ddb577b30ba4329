// Opens a menu, and reads its entries from the engine. `presenter` holds the page's state.

import type { MenuEntry, MenuView } from '../../../types/view';
import type { Words } from '../../text/words';
import type { Run } from '../run/run';
import { sameEntity } from '../subjects/entity';
import { menuRequest, valuesOf } from '../subjects/form_values';
import { isEntity, type MenuTarget, menuTargetOf, nodeOf } from '../subjects/target';
import type { ScreenRect } from './intent';
import type { Presenter } from './presenter';
import { select } from './selection';
import type { ShownMenu, State } from './state';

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

export function readMenu(state: State, { session, engine }: Run, position: number): ShownMenu | null {
  const { menu: open, formValues } = state;
  if (open === null) return null;
  const menu = translatedMenu(state.words, session.menu(position, menuRequest(open.target, formValues)));
  const entry = menu.sections.flatMap(({ entries }) => entries).find(({ key }) => key === open.formKey);
  const form = entry && { entry, line: engine.line(entry.template, valuesOf(formValues, entry)) };
  return { ...menu, form: form ?? null };
}

function translatedMenu(words: Words, menu: MenuView): MenuView {
  const translatedEntry = (entry: MenuEntry): MenuEntry => ({
    ...entry,
    summary: words.translated(entry.summary, entry.summaryId),
    // Only the first sentence of a command's help has a translation, so a longer one stays English.
    help: words.translated(entry.help, entry.summaryId),
    label: words.translated(entry.label, entry.labelId),
    fields: entry.fields.map((field) => ({ ...field, help: words.translated(field.help, field.helpId) })),
  });
  const sections = menu.sections.map((section) => ({ ...section, entries: section.entries.map(translatedEntry) }));
  return { ...menu, sections };
}
