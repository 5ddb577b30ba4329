// The action menu of a broker, partition, client or connection. Common actions come first, and the others are collapsed. The
// entries come from the engine.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { initialConsole, type OpenConsole } from '../model/console';
import type { ConfigOwner, Intent, Send } from '../model/intent';
import { runsWithoutForm, storyLineOf, type Menu, type MenuEntry, menuOf, CONNECTION_FIELDS } from '../model/menu';
import { isRare } from '../model/menu_rules';
import { isServer } from '../model/presenter';
import { addMemberLines, addTransactionalProducerLines } from '../model/recipes';
import type { OpenMenu, ShownRun, State } from '../model/state';
import type { Target } from '../model/target';
import { offerLabel, sectionTitle, menuWords as words } from '../text/menu';
import { pageWords } from '../text/page';
import { nodeTitle } from '../text/quantity';
import { withCode } from './code';
import { asOptions, choiceButtons, closeButton, collapsible, placeNear, dropDown, setModal, whenChanged } from './controls';
import { icon } from './icon';
import { errorNote, form } from './menu_form';

export function menu(state: State, send: Send): TemplateResult {
  const { menu: open, shown } = state;
  const close = () => send({ kind: 'menu', target: null });
  const back = (event: Event) => {
    if (open?.formKey == null) return;
    event.preventDefault();
    send({ kind: 'menu-form', key: null });
  };
  // Expanding a section changes the menu's height, so it is placed again. The `toggle` event does not bubble.
  const toggled = { capture: true, handleEvent: (event: Event) => place(event.currentTarget as HTMLElement, open) };
  // New content is placed again, and its first control gets the focus.
  const show = (dialog: HTMLDialogElement) => {
    setModal(dialog, open !== null);
    place(dialog, open);
    dialog.querySelector<HTMLElement>('.entry, .primary')?.focus();
  };
  return html`<dialog class="menu" aria-labelledby="menu-title" ${whenChanged([JSON.stringify([open?.target, open?.formKey])], show)}
    @cancel=${back} @close=${() => open !== null && close()} @toggle=${toggled}
    @keydown=${moveFocus} @click=${(event: Event) => event.target === event.currentTarget && close()}>
    ${open === null || shown === null ? nothing : content(state, shown, open, send)}
  </dialog>`;
}

/** Puts the menu next to its anchor, or else in the centre. In a narrow window the style sheet pins it to the bottom instead. */
function place(dialog: HTMLElement, open: OpenMenu | null): void {
  const left = (innerWidth - dialog.offsetWidth) / 2;
  if (open !== null) placeNear(dialog, open.at ?? { left, right: left, top: 0, bottom: innerHeight / 4 });
}

/** Arrow keys move between the visible entries and collapsed sections. */
function moveFocus(event: KeyboardEvent): void {
  const stops = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('.entry, summary')];
  const all = stops.filter((stop) => stop.checkVisibility());
  const at = all.indexOf(event.target as HTMLElement);
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
  if (at < 0 || to === undefined) return;
  event.preventDefault();
  all.at(to % all.length)?.focus();
}

function content(state: State, shown: ShownRun, open: OpenMenu, send: Send): TemplateResult {
  const menu = menuOf({ board: shown.board, ...shown.timeline }, state.commands, open.target, state.formValues);
  const chosen = menu.sections.flatMap(({ entries: offers }) => offers).find(({ key }) => key === open.formKey);
  const back = html`<button type="button" class="plain icon-button" aria-label=${words.back} title=${words.back}
    @click=${() => send({ kind: 'menu-form', key: null })}>${icon('backwards')}</button>`;
  return html`<div class="menu-head">
      ${chosen === undefined ? nothing : back}
      <h2 id="menu-title">${chosen === undefined ? titleOf(open.target, menu) : offerLabel(chosen.label, chosen.choice)}</h2>
      ${closeButton(words.close, () => send({ kind: 'menu', target: null }))}
    </div>
    ${chosen === undefined ? list(state, shown, open, menu, send) : form(state, chosen, send)}`;
}

function titleOf(target: Target, { sections: [first] }: Menu): string {
  if (target.kind === 'cluster') return pageWords.cluster;
  if (target.kind === 'connection') return words.connection(target.from, target.to);
  if (target.kind === 'several') return words.processList(target.nodes);
  if (target.kind === 'group' || target.kind === 'rack') return sectionTitle(target.kind, target.name);
  if ('node' in target) return nodeTitle(target.node);
  return first === undefined ? words.actions : nodeTitle(first.subject.name);
}

/** The menu's entries: common ones, then rare ones and connections in collapsed sections. */
function list(state: State, shown: ShownRun, { target, error }: OpenMenu, { sections, connections }: Menu, send: Send) {
  const entries = (rare: boolean) =>
    sections.flatMap(({ subject, entries: offers }, i) => {
      const matching = offers.filter(({ command, choice }) => isRare(command.name, choice) === rare);
      const title = matching.length > 0 && i > 0 ? [html`<h3>${sectionTitle(subject.kind, subject.name)}</h3>`] : [];
      return [...title, ...matching.map((offer) => offerEntry(offer, send))];
    });
  const more = [
    ...entries(true),
    ...(isServer(target) ? [entry(words.selectMore, { kind: 'select-more' }, send)] : []),
  ];
  const chip = (target: Menu['connections'][number]) =>
    html`<button type="button" class="entry short" @click=${() => send({ kind: 'menu', target })}>${target.to === null ? words.allConnections : words.connectionWith(target.to)}</button>`;
  return html`${target.kind === 'connection' && target.to !== null ? direction(state, target.from, target.to, send) : nothing}
    ${errorNote(error)}
    ${sections.length + connections.length === 0 ? html`<p class="quiet">${words.nothingToDo}</p>` : nothing}
    ${entries(false)}${recipes(shown, target, send)}
    ${more.length === 0 ? nothing : collapsible(words.moreActions, more)}
    ${connections.length === 0 ? nothing : collapsible(words.connections, html`<div class="chips">${connections.map(chip)}</div>`)}`;
}

function entry([label, help = '']: readonly string[], intent: Intent, send: Send, extra: unknown = nothing) {
  return html`<div class="entry-row"><button type="button" class="entry" @click=${() => send(intent)}>
    <span>${label}</span><span class="quiet">${withCode(help)}</span></button>${extra}</div>`;
}

/** An entry that runs at once has a second button if it has options. */
function offerEntry(offer: MenuEntry, send: Send): TemplateResult {
  const intent = intentOf(offer);
  const only = offer.applicableNodes.length === 0 ? '' : ` (${words.appliesOnlyTo(offer.applicableNodes)})`;
  const label = `${offerLabel(offer.label, offer.choice)}${intent.kind === 'act' ? '' : ' …'}${only}`;
  const options = html`<button type="button" class="plain icon-button" aria-label=${words.optionsOf(offer.label)} title=${words.options}
    @click=${() => send({ kind: 'menu-form', key: offer.key })}>${icon('options')}</button>`;
  const help = words.elections[offer.choice] ?? offer.command.summary;
  return entry([label, help], intent, send, intent.kind === 'act' && offer.fields.length > 0 ? options : nothing);
}

/**
 * What choosing an entry does. Console output, producing and settings open their own panels; other entries run at once or open a
 * form.
 */
function intentOf(offer: MenuEntry): Intent {
  const [command, { kind: of, name }] = [offer.command.name, offer.subject];
  const openConsole = (view: Partial<OpenConsole>): Intent => ({ kind: 'console', view: { ...initialConsole, ...view } });
  const settings = (scope: ConfigOwner['scope']): Intent => ({
    kind: 'edit',
    editing: { tab: 'settings', owner: { scope, of: name } },
  });
  const tool = (['describe', 'get-offsets', 'reassign list', 'groups describe'] as const).find(
    (one) => one === command,
  );
  if (tool) return openConsole({ tool, topic: of === 'topic' ? name : null });
  if (of === 'producer' || of === 'consumer') {
    if (command === 'print') return openConsole({ tool: of, client: name });
    if (command === `config ${of}`) return settings(of);
  }
  if (command === 'config process') return settings(name.startsWith('c') ? 'controller' : 'broker');
  if (command === 'config topic' || command === 'config cluster') return settings('topic');
  if (command === 'produce' && of === 'partition') return { kind: 'produce-to', partition: name };
  return runsWithoutForm(offer) ? { kind: 'act', line: storyLineOf(offer, {}) } : { kind: 'menu-form', key: offer.key };
}

/** Entries that run several story lines, and the choice of the number of controllers. */
function recipes(shown: ShownRun, target: Target, send: Send): unknown {
  const { groups = [], controllers, quorum } = shown.board;
  if (target.kind !== 'cluster' && target.kind !== 'group') return nothing;
  const group = target.kind === 'group' ? groups.find(({ name }) => name === target.name) : groups.at(-1);
  const line = addMemberLines(shown, group);
  const member = line === null ? nothing : entry(words.addMember, { kind: 'act', line }, send);
  if (target.kind === 'group') return member;
  const current = words.controllerChoice(controllers.length, quorum?.members.some(({ broker }) => broker !== null) ?? false);
  // The last choice (index 3) is three combined nodes, each both broker and controller.
  const counts = [1, 3, 5, 3];
  const names = counts.map((count, index) => words.controllerChoice(count, index === 3));
  const choose = (name: string) =>
    name !== current &&
    send({ kind: 'controllers', count: counts[names.indexOf(name)] ?? 1, combined: name === names[3] });
  return html`${member}${entry(words.addTransactionalProducer, { kind: 'act', line: addTransactionalProducerLines(shown) }, send)}
    <div class="field"><span aria-hidden="true">${words.controllersLabel}</span>
      ${choiceButtons(words.controllersLabel, asOptions(names), [current], choose)}</div>`;
}

/** Narrows a connection to one direction or one kind of traffic. */
function direction({ formValues, trafficKinds: purposes }: State, from: string, to: string, send: Send): TemplateResult {
  const enter = (key: string) => (value: string) => send({ kind: 'menu-input', key, value });
  return html`<div class="ways">
    ${choiceButtons(words.direction, words.directions(from, to), [formValues[CONNECTION_FIELDS.way] ?? 'both'], enter(CONNECTION_FIELDS.way))}
    ${dropDown(words.traffic, [['', words.allTraffic], ...asOptions(purposes)], formValues[CONNECTION_FIELDS.purpose] ?? '', enter(CONNECTION_FIELDS.purpose))}
  </div>`;
}
