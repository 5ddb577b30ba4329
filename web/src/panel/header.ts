// The header: the main navigation, the Tools menu and Share. The CSS class `way` gives a button the header's flat look.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { initialConsole } from '../model/run/console';
import type { Intent, Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { hasOverview, offersOverview } from '../model/subjects/picture';
import { pageWords as words } from '../text/labels/page';
import { button, layerCheckbox, toolsButtonOf } from './controls';
import { lazyPanels } from './on_demand';

type Section = 'freePlay' | 'learn' | 'stories' | 'yourCluster';

/**
 * The header is drawn again only when something in it changes, not on every frame. `lazyPanels` is set once their code
 * has loaded.
 */
export function header(state: State, send: Send): unknown {
  const { clusterOpen, story, shownRun, console, ledger, idleMessages, diskLayer, internals } = state;
  const navigation = [clusterOpen, story, shownRun?.isFreePlay, shownRun?.lesson];
  const switches = [console, ledger, idleMessages, diskLayer, internals, hasOverview(state), offersOverview(state)];
  return guard([...navigation, ...switches, lazyPanels], () => headerContent(state, send));
}

function currentSection({ clusterOpen, story, shownRun }: State): Section {
  if (clusterOpen || story?.title === words.yourCluster) return 'yourCluster';
  if (shownRun?.isFreePlay) return 'freePlay';
  return story?.level ? 'learn' : 'stories';
}

function headerContent(state: State, send: Send): TemplateResult {
  const current = currentSection(state);
  const sectionButton = (section: Section, intent: Intent) =>
    html`<button type="button" class="way" aria-current=${section === current ? 'page' : nothing}
      @click=${() => send(intent)}>${words[section]}</button>`;
  // Free play that is already running is not started again: the button only closes "Your cluster", which may cover it.
  const toFreePlay: Intent = state.shownRun?.isFreePlay ? { kind: 'your-cluster', open: false } : { kind: 'free-play' };
  return html`<div class="header" part="header">
    <h1>${words.name}</h1>
    <div class="ways-in" role="group" aria-label=${words.navigation}>
      ${sectionButton('freePlay', toFreePlay)}
      ${sectionButton('learn', { kind: 'learn', page: '' })}
      ${sectionButton('stories', { kind: 'find-story', open: true })}
      ${sectionButton('yourCluster', { kind: 'your-cluster', open: true })}
    </div>
    <span class="story-title">${current === 'stories' || current === 'learn' ? state.story?.title : nothing}</span>
    <button type="button" class="way tools-button" popovertarget="tools">${words.tools}</button>
    <div id="tools" class="tools" popover @beforetoggle=${placeToolsMenu} @click=${closeToolsMenu}>
      ${state.shownRun === null ? nothing : toolEntries(state, send)}
      ${button(words.help, () => send({ kind: 'help', open: true }), 'help-button')}
      <div class="layers" role="group" aria-label=${words.layers}>
        ${layerCheckbox(words.idleMessages, 'idle-messages', state.idleMessages, send)}
        ${layerCheckbox(words.diskLayer, 'disk-layer', state.diskLayer, send)}
      </div>
      ${lazyPanels?.languageChoice()}
    </div>
    <button type="button" class="way share-button" aria-haspopup="dialog" ?disabled=${state.shownRun === null}
      @click=${() => send({ kind: 'share', open: true })}>${words.share}</button>
  </div>`;
}

/**
 * The style sheet shows `narrow-only` entries only in a narrow window, and hides entries of the class `acts` during a
 * challenge.
 */
function toolEntries(state: State, send: Send): TemplateResult {
  const entry = (label: string, intent: Intent, className = '', isPressed?: boolean) =>
    html`<button type="button" class=${className} aria-pressed=${isPressed ?? nothing}
      @click=${() => send(intent)}>${label}</button>`;
  const openClusterMenu = (event: Event) =>
    send({ kind: 'menu', target: { kind: 'cluster' }, at: toolsButtonOf(event)?.getBoundingClientRect() ?? null });
  const hasConsole = state.console !== null;
  const hasLedger = state.ledger !== null;
  return html`${entry(words.share, { kind: 'share', open: true }, 'narrow-only')}
    ${viewSwitches(state, 'narrow-only', send)}
    ${entry(words.produce, { kind: 'tab', tab: 'produce' }, 'acts')}
    <button type="button" class="cluster-button" aria-haspopup="dialog" title=${words.clusterActions}
      @click=${openClusterMenu}>${words.cluster}</button>
    ${entry(words.settings, { kind: 'edit', editing: { tab: 'settings', owner: null } }, 'acts')}
    ${entry(words.console, { kind: 'console', view: hasConsole ? null : initialConsole }, 'console-button', hasConsole)}
    ${entry(words.ledger, { kind: 'ledger', open: !hasLedger }, 'ledger-button', hasLedger)}
    ${entry(words.whatIf, { kind: 'what-if', whatIf: { change: null, time: null } })}
    ${entry(words.metrics, { kind: 'metrics', open: true })}
    ${entry(words.findLoss, { kind: 'find-loss', request: {} })}
    ${entry(words.storyText, { kind: 'edit', editing: { tab: 'story', owner: null } })}`;
}

/**
 * The toggle buttons for the overview of all partitions and for Internals, the stage's layer of details. The time bar
 * has them too.
 */
export function viewSwitches(state: State, className: string, send: Send): TemplateResult {
  const toggle = (kind: 'overview' | 'internals', isOn: boolean) =>
    html`<button type="button" class=${className} aria-pressed=${isOn} title=${words.viewSwitchHints[kind]}
      @click=${() => send({ kind, isOn: !isOn })}>${words.viewSwitches[kind]}</button>`;
  const overviewToggle = offersOverview(state) ? toggle('overview', hasOverview(state)) : nothing;
  return html`${overviewToggle}${toggle('internals', state.internals)}`;
}

/** Puts the menu below its button. */
function placeToolsMenu(event: Event): void {
  const { style } = event.currentTarget as HTMLElement;
  const { right, bottom } = (toolsButtonOf(event) as HTMLElement).getBoundingClientRect();
  style.setProperty('--right', `${Math.max(0, document.documentElement.clientWidth - right)}px`);
  style.setProperty('--top', `${bottom}px`);
}

/**
 * Closes the menu before the clicked entry's own listener runs, so that a dialog opened by the entry returns the focus
 * to the Tools button.
 */
const closeToolsMenu = {
  capture: true,
  handleEvent(event: Event): void {
    if ((event.target as Element).closest('button') === null) return;
    (event.currentTarget as HTMLElement).hidePopover();
    toolsButtonOf(event)?.focus();
  },
};
