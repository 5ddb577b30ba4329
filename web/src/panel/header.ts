// The header: the main navigation, the Tools menu and Share.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { initialConsole } from '../model/console';
import type { Intent, Send } from '../model/intent';
import { hasOverview, offersOverview } from '../model/picture';
import type { State } from '../model/state';
import { pageWords } from '../text/page';
import { toolsButtonOf } from './controls';
import { onDemand, panelsStyle } from './on_demand';
import { pictureSwitches } from './picture_switches';

/** Re-renders only when one of its inputs changes, which moving in time does not cause. */
export function header(state: State, send: Send): unknown {
  const { clusterOpen, story, shown, console, ledger, idleMessages, diskLayer, internals } = state;
  const navigation = [clusterOpen, story, shown?.isFreePlay, shown?.lesson];
  const switches = [console, ledger, idleMessages, diskLayer, internals, hasOverview(state), offersOverview(state)];
  return guard([...navigation, ...switches, panelsStyle()], () => content(state, send));
}

function content(state: State, send: Send): TemplateResult {
  const isOwnCluster = state.clusterOpen || state.story?.title === pageWords.yourCluster;
  const kindOfRun = state.shown?.isFreePlay ? 'freePlay' : state.story?.level ? 'learn' : 'stories';
  const current = isOwnCluster ? 'yourCluster' : kindOfRun;
  const navButton = (name: 'freePlay' | 'learn' | 'stories' | 'yourCluster', intent: Intent) =>
    html`<button type="button" class="way" aria-current=${name === current ? 'page' : nothing}
      @click=${() => send(intent)}>${pageWords[name]}</button>`;
  return html`<div class="header" part="header">
    <h1>${pageWords.name}</h1>
    <div class="ways-in" role="group" aria-label=${pageWords.navigation}>
      ${navButton('freePlay', state.shown?.isFreePlay ? { kind: 'your-cluster', open: false } : { kind: 'free-play' })}
      ${navButton('learn', { kind: 'learn', page: '' })}
      ${navButton('stories', { kind: 'find-story', open: true })}
      ${navButton('yourCluster', { kind: 'your-cluster', open: true })}
    </div>
    <span class="story-title">${current === 'stories' || current === 'learn' ? state.story?.title : nothing}</span>
    <button type="button" class="way tools-button" popovertarget="tools">${pageWords.tools}</button>
    <div id="tools" class="tools" popover @beforetoggle=${placeTools} @click=${closeTools}>
      ${state.shown === null ? nothing : tools(state, send)}
      <button type="button" class="help-button" @click=${() => send({ kind: 'help', open: true })}>${pageWords.help}</button>
      ${layers(state, send)}
      ${onDemand('languageChoice')(false)}
    </div>
    <button type="button" class="way share-button" aria-haspopup="dialog" ?disabled=${state.shown === null}
      @click=${() => send({ kind: 'share', open: true })}>${pageWords.share}</button>
  </div>`;
}

function tools(state: State, send: Send): TemplateResult {
  const tool = (name: string, intent: Intent, className = '', pressed?: boolean) =>
    html`<button type="button" class=${className} aria-pressed=${pressed ?? nothing} @click=${() => send(intent)}>${name}</button>`;
  const openClusterMenu = (event: Event) =>
    send({ kind: 'menu', target: { kind: 'cluster' }, at: toolsButton(event).getBoundingClientRect() });
  const [hasConsole, hasLedger] = [state.console !== null, state.ledger !== null];
  return html`${tool(pageWords.share, { kind: 'share', open: true }, 'narrow-only')}
    ${pictureSwitches(state, 'narrow-only', send)}
    ${tool(pageWords.produce, { kind: 'tab', tab: 'produce' }, 'acts')}
    <button type="button" class="cluster-button" aria-haspopup="dialog" title=${pageWords.clusterActions} @click=${openClusterMenu}>${pageWords.cluster}</button>
    ${tool(pageWords.settings, { kind: 'edit', editing: { tab: 'settings', owner: null } }, 'acts')}
    ${tool(pageWords.console, hasConsole ? { kind: 'close-console' } : { kind: 'console', view: initialConsole }, 'console-button', hasConsole)}
    ${tool(pageWords.ledger, { kind: 'ledger', open: !hasLedger }, 'ledger-button', hasLedger)}
    ${tool(pageWords.whatIf, { kind: 'what-if', whatIf: { change: null, time: null } })}
    ${tool(pageWords.metrics, { kind: 'metrics', open: true })}
    ${tool(pageWords.findLoss, { kind: 'find-loss', request: {} })}
    ${tool(pageWords.storyText, { kind: 'edit', editing: { tab: 'story', owner: null } })}`;
}

/** Checkboxes for the optional layers of the picture. */
function layers({ idleMessages, diskLayer }: State, send: Send): TemplateResult {
  const layer = (name: string, kind: 'idle-messages' | 'disk-layer', isShown: boolean) =>
    html`<label class="layer"><input type="checkbox" .checked=${live(isShown)} @change=${() => send({ kind, shown: !isShown })} /> ${name}</label>`;
  return html`<div class="layers" role="group" aria-label=${pageWords.layers}>
    ${layer(pageWords.idleMessages, 'idle-messages', idleMessages)}
    ${layer(pageWords.diskLayer, 'disk-layer', diskLayer)}
  </div>`;
}

function toolsButton({ currentTarget }: Event): HTMLElement {
  return toolsButtonOf(currentTarget) as HTMLElement;
}

/** Puts the menu below its button. */
function placeTools(event: Event): void {
  const { style } = event.currentTarget as HTMLElement;
  const { right, bottom } = toolsButton(event).getBoundingClientRect();
  style.setProperty('--right', `${Math.max(0, document.documentElement.clientWidth - right)}px`);
  style.setProperty('--top', `${bottom}px`);
}

/** Runs before the entry's own handler, so that a dialog it opens returns the focus to a visible button. */
const closeTools = {
  capture: true,
  handleEvent(event: Event): void {
    if ((event.target as Element).closest('button') === null) return;
    (event.currentTarget as HTMLElement).hidePopover();
    toolsButton(event).focus();
  },
};
