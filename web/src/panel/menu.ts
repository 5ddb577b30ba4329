// The action menu of a broker, partition, client or connection, or of several selected processes. Its entries come from
// the engine's list of commands. Common ones come first, and the others are collapsed. An entry with arguments opens a
// form. The menu's target is what was clicked. Each section has a subject, the thing that its commands act on.

import { ref } from 'lit/directives/ref.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Control, MenuEntry, MenuSection } from '../../types/view';
import type { ConfigOwner, Intent, Send } from '../model/store/intent';
import type { OpenMenu, ShownMenu, ShownRun, State } from '../model/store/state';
import { isServer } from '../model/subjects/entity';
import { CONNECTION_FIELDS, runsWithoutForm } from '../model/subjects/form_values';
import { type MenuTarget, nodeOf } from '../model/subjects/target';
import { placeNear } from '../render/place_near';
import { labelFor } from '../text/label_file';
import { pageLabels } from '../text/labels/page';
import { panelsLabels } from '../text/labels/panels';
import { stageLabels } from '../text/labels/stage';
import { connectionTitle, entryLabel, peerLabel, sectionTitle } from '../text/menu';
import type { Words } from '../text/words';
import { button, controlRect, iconButton, whenChanged } from './controls';
import { icon } from './icon';
import { entryForm, errorNote } from './menu_form';
import { withCode } from './terms';
import {
  asOptions,
  choiceButtons,
  choiceField,
  closeButton,
  collapsible,
  dropDown,
  ignoreSecondClick,
  onDismissal,
  preventingDefault,
  setModal,
} from './widgets';

/** Commands whose output the console shows. */
const CONSOLE_TOOLS = ['describe', 'get-offsets', 'reassign list', 'groups describe'];
/** The quorums with which the story can run again. A combined node is both broker and controller. */
const QUORUMS = [...[1, 3, 5].map((count) => ({ count, combined: false })), { count: 3, combined: true }];

/** A menu that is moved into the window by this much still ends within a broker's header. */
const MAX_OVERHANG_PX = 60;

export function menuDialog(state: State, send: Send): TemplateResult {
  const { menu: open, shownRun: run } = state;
  const close = () => open !== null && send({ kind: 'menu', target: null });
  const onClose = onDismissal(close);
  // In a form, Escape returns to the list of entries.
  const onCancel = open?.formKey == null ? onClose : preventingDefault(() => send({ kind: 'menu-form', key: null }));
  // Expanding a section changes the menu's height. The `toggle` event does not bubble, so it is captured.
  const onToggle = { capture: true, handleEvent: (event: Event) => place(event.currentTarget as HTMLElement, open) };
  const onNewContent = (dialog: HTMLDialogElement) => {
    setModal(dialog, open !== null);
    place(dialog, open);
    dialog.querySelector<HTMLElement>('.entry, .primary')?.focus();
  };
  // Closing gives the focus back to the opener. That has to happen before the stage is drawn, which may remove it.
  const closeAtOnce = ref((dialog) => open === null && (dialog as HTMLDialogElement | undefined)?.close());
  const onClick = (event: MouseEvent) => (event.target === event.currentTarget ? close() : ignoreSecondClick(event));
  return html`<dialog class="menu" aria-labelledby="menu-title" ${closeAtOnce}
    ${whenChanged([JSON.stringify([open?.target, open?.formKey])], onNewContent)}
    @cancel=${onCancel} @close=${onClose} @toggle=${onToggle} @keydown=${moveAmongEntries}
    @click=${onClick}>
    ${open === null || !run?.menu ? nothing : menuContent(state, run, open, run.menu, send)}
  </dialog>`;
}

/**
 * Puts the menu next to its anchor, or else in the centre. In a narrow window the style sheet pins it to the bottom
 * instead.
 */
function place(dialog: HTMLElement, open: OpenMenu | null): void {
  const left = (innerWidth - dialog.offsetWidth) / 2;
  const centreAnchor = { left, right: left, top: 0, bottom: innerHeight / 4 };
  if (open === null) return;
  const at = open.at ?? centreAnchor;
  // A broker's logs are right of its name and buttons, so its menu extends to the left if it has the room.
  const start = at.right - dialog.offsetWidth;
  const isLeftwards = open.at && open.target.kind === 'broker' && start > -MAX_OVERHANG_PX;
  placeNear(dialog, isLeftwards ? { top: at.top, bottom: at.bottom, left: start, right: start } : at);
}

/** Arrow keys move among the visible entries and collapsed sections, and wrap around. */
function moveAmongEntries(event: KeyboardEvent): void {
  const items = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('.entry, summary')];
  const visible = items.filter((item) => item.checkVisibility());
  const from = visible.indexOf(event.target as HTMLElement);
  const to = { ArrowDown: from + 1, ArrowUp: from - 1, Home: 0, End: -1 }[event.key];
  if (from < 0 || to === undefined) return;
  event.preventDefault();
  visible.at(to % visible.length)?.focus();
}

function menuContent(state: State, shownRun: ShownRun, open: OpenMenu, menu: ShownMenu, send: Send) {
  const { words } = state;
  const formEntry = menu.form?.entry;
  return html`<div class="menu-head">
      ${formEntry && iconButton('backwards', panelsLabels(words).back, () => send({ kind: 'menu-form', key: null }))}
      <h2 id="menu-title">${formEntry ? entryLabel(formEntry) : menuTitle(words, open.target, menu)}</h2>
      ${closeButton(words, () => send({ kind: 'menu', target: null }))}
    </div>
    ${menu.form ? entryForm(state, menu.form, send) : entryList(state, shownRun, open, menu, send)}`;
}

function menuTitle(words: Words, target: MenuTarget, { sections: [firstSection] }: ShownMenu): string {
  if (target.kind === 'cluster') return pageLabels(words).cluster;
  if (target.kind === 'connection') return connectionTitle(words, target.from, target.to);
  if (target.kind === 'several') return words.nodeTitle(target.nodes);
  if (target.kind === 'group' || target.kind === 'rack') return sectionTitle(words, target.kind, target.name);
  if ('node' in target) return words.nodeTitle(target.node);
  return firstSection === undefined ? panelsLabels(words).actions : words.nodeTitle(firstSection.name);
}

function entryList(state: State, shownRun: ShownRun, { target }: OpenMenu, menu: ShownMenu, send: Send) {
  const { words } = state;
  const labels = panelsLabels(words);
  const { sections, node, peers } = menu;
  // The last one stands for all its connections.
  const connections =
    node === null ? [] : [...peers, null].map((to) => ({ kind: 'connection', from: node, to }) as const);
  // The first section needs no heading, because the menu's title names it.
  const rows = ({ rare }: { rare: boolean }) =>
    sections.flatMap((section, i) => {
      const matching = section.entries.filter(({ isRare }) => isRare === rare);
      const heading =
        matching.length > 0 && i > 0 ? [html`<h3>${sectionTitle(words, section.kind, section.name)}</h3>`] : [];
      return [
        ...heading,
        ...matching.map((entry) => commandRow(words, entry, intentOf(entry, section, shownRun), send)),
      ];
    });
  const undoRow = ({ command, line }: Control) =>
    row([labelFor(stageLabels(words).verbs, command) ?? command], { kind: 'act', line }, send);
  const rareRows = rows({ rare: true });
  if (isServer(target)) rareRows.push(row(Object.values(labels.selectMore), { kind: 'select-more' }, send));
  const connectionButton = (target: (typeof connections)[number]) =>
    button(peerLabel(words, target.to), () => send({ kind: 'menu', target }), 'entry short');
  const filter =
    target.kind === 'connection' && target.to !== null ? trafficFilter(state, target.from, target.to, send) : nothing;
  return html`${filter}
    ${errorNote(state.menu?.error)}
    ${sections.length + connections.length === 0 ? html`<p class="quiet">${labels.nothingToDo}</p>` : nothing}
    ${menu.undo.map(undoRow)}${rows({ rare: false })}${clusterAndGroupRows(words, shownRun, menu, target, send)}
    ${rareRows.length === 0 ? nothing : collapsible(labels.moreActions, rareRows)}
    ${
      connections.length === 0
        ? nothing
        : collapsible(labels.connections, html`<div class="chips">${connections.map(connectionButton)}</div>`)
    }`;
}

function row([label, help = '']: readonly string[], intent: Intent, send: Send, optionsButton: unknown = nothing) {
  return html`<div class="entry-row"><button type="button" class="entry" @click=${() => send(intent)}>
    <span>${label}</span><span class="quiet">${withCode(help)}</span></button>${optionsButton}</div>`;
}

/** The row of one command. If it runs at once but has options, a second button opens its form. */
function commandRow(words: Words, entry: MenuEntry, intent: Intent, send: Send): TemplateResult {
  const labels = panelsLabels(words);
  const runsAtOnce = intent.kind === 'act';
  const restriction =
    entry.applicableNodes.length === 0 ? '' : ` (${labels.appliesOnlyTo({ nodes: entry.applicableNodes })})`;
  const label = `${entryLabel(entry)}${runsAtOnce ? '' : ' …'}${restriction}`;
  const optionsButton = html`<button type="button" class="plain icon-button"
    aria-label=${labels.optionsOf({ action: entry.label })}
    title=${labels.options}
    @click=${() => send({ kind: 'menu-form', key: entry.key })}>${icon('options')}</button>`;
  const help = labelFor(labels.electionHelp, entry.choice) ?? entry.summary;
  return row([label, help], intent, send, runsAtOnce && entry.fields.length > 0 ? optionsButton : nothing);
}

/** Console tools, settings and producing open their own panels. Other entries run at once or open a form. */
function intentOf(entry: MenuEntry, { kind, name }: MenuSection, { board }: ShownRun): Intent {
  const { command } = entry.template;
  const isController = board.controllers.some(({ node }) => node === name);
  const inSettings = (scope: ConfigOwner['scope']): Intent => ({
    kind: 'edit',
    editing: { tab: 'settings', owner: { scope, of: name } },
  });
  const isClient = kind === 'producer' || kind === 'consumer';
  if (CONSOLE_TOOLS.includes(command) || (isClient && command === 'print'))
    return { kind: 'tab', tab: 'console', choice: { command, kind, name } };
  if (isClient && command === `config ${kind}`) return inSettings(kind);
  if (command === 'config process') return inSettings(isController ? 'controller' : 'broker');
  if (command === 'config topic' || command === 'config cluster') return inSettings('topic');
  if (command === 'produce' && kind === 'partition') return { kind: 'produce-to', partition: name };
  return runsWithoutForm(entry) ? { kind: 'act', line: entry.line } : { kind: 'menu-form', key: entry.key };
}

/** Entries that are not single commands of the engine: adding clients, and choosing the controller quorum. */
function clusterAndGroupRows(
  words: Words,
  { board }: ShownRun,
  menu: ShownMenu,
  target: MenuTarget,
  send: Send,
): unknown {
  const labels = panelsLabels(words);
  const { controllers, quorum } = board;
  const actRow = (texts: Record<string, string>, line: string | null) =>
    line === null ? nothing : row(Object.values(texts), { kind: 'act', line }, send);
  const addMember = actRow(labels.addMember, menu.addMember);
  if (target.kind !== 'cluster') return addMember;
  const combined = quorum?.members.some(({ broker }) => broker !== null) ?? false;
  const current = labels.quorum({ count: controllers.length, combined });
  const choose = (label: string) => {
    const chosen = QUORUMS.find((quorum) => labels.quorum(quorum) === label);
    if (chosen && label !== current) send({ kind: 'controllers', ...chosen });
  };
  const addProducer = actRow(labels.addTransactionalProducer, menu.addTransactionalProducer);
  return html`${addMember}${addProducer}
    ${choiceField(labels.controllersLabel, asOptions(QUORUMS.map(labels.quorum)), [current], choose)}`;
}

/** Narrows a connection to one direction or one kind of traffic. */
function trafficFilter(
  { words, formValues, trafficKinds }: State,
  from: string,
  to: string,
  send: Send,
): TemplateResult {
  const labels = panelsLabels(words);
  const { direction: directionKey, traffic: trafficKey } = CONNECTION_FIELDS;
  const setField = (key: string) => (value: string) => send({ kind: 'menu-input', key, value });
  return html`<div class="ways">
    ${choiceButtons(
      labels.direction,
      Object.entries(labels.directions({ from, to })),
      [formValues[directionKey] ?? 'both'],
      setField(directionKey),
    )}
    ${dropDown(
      labels.traffic,
      [['', labels.allTraffic], ...asOptions(trafficKinds)],
      formValues[trafficKey] ?? '',
      setField(trafficKey),
    )}
  </div>`;
}

/** The bar that names several selected processes, with a button for their common menu. */
export function selectionBar(
  { words, shownRun, selected, alsoSelected, isAddingToSelection }: State,
  send: Send,
): unknown {
  const labels = panelsLabels(words);
  if (shownRun === null || selected === null) return nothing;
  const nodes = [selected, ...alsoSelected].flatMap((entity) => nodeOf(shownRun.board, entity) ?? []);
  const openMenu = (event: Event) => send({ kind: 'menu', target: { kind: 'several', nodes }, at: controlRect(event) });
  return html`<div class="selection" part="selection" role="group" aria-label=${words.nodeTitle(nodes)}>
    <p role="status"><strong>${words.nodeTitle(nodes)}</strong>
      ${isAddingToSelection ? labels.chooseMore : nothing}</p>
    ${
      alsoSelected.length === 0
        ? nothing
        : html`<button type="button" class="primary" aria-haspopup="dialog"
          @click=${openMenu}>${labels.actOnAll}</button>`
    }
    ${button(labels.clearSelection, () => send({ kind: 'select', entity: null }))}
  </div>`;
}
