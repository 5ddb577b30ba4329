// The page as a function of the state. It leaves a slot for the stage, which draws itself.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { lastUserAct } from '../model/branch';
import type { Send, Tab } from '../model/intent';
import { hasOverview, MAX_STAGE_BROKERS } from '../model/picture';
import type { State } from '../model/state';
import { pageWords, storyTitle } from '../text/page';
import { language } from '../text/language';
import { partLoading } from '../text/problem';
import { caption } from './caption';
import { closeButton, tabList, whenChanged } from './controls';
import { header } from './header';
import { handleShortcut } from './keys';
import { notKafkaNote } from './not_kafka';
import { onDemand } from './on_demand';
import { positions } from './positions';
import { produce } from './produce';
import { progressBar } from './progress';
import { definitionPopover } from './terms';
import { timeBar } from './time_bar';
import { problemBanner } from './trouble';
import { whatHappened } from './what_happened';
import { why } from './why';

const consolePanel = onDemand('consolePanel');
const help = onDemand('help');
const inspector = onDemand('inspector');
const ledgerPanel = onDemand('ledgerPanel');
const menu = onDemand('menu');
const branchControls = onDemand('branchControls');
const rulePopover = onDemand('rulePopover');
const selection = onDemand('selection');

export function playground(
  state: State,
  isMinimal: boolean,
  send: Send,
  openInFull: (() => void) | null,
): TemplateResult {
  const { shown } = state;
  const dismiss = shown && (() => send({ kind: 'dismiss' }));
  const faultLink = state.problem?.kind === 'engine-stopped' ? state.panicLink : null;
  return html`<section class="playground ${isMinimal ? 'bare' : ''}" lang=${language ? language.tag : 'en'} aria-label=${pageWords.playgroundLabel(storyTitle(state.story?.title ?? ''))} @keydown=${(event: KeyboardEvent) => handleShortcut(event, state, send)}>
      ${isMinimal ? nothing : header(state, send)}
      <div class="cluster-page" ?hidden=${isMinimal || !state.clusterOpen || state.isWaitingForDownload || state.loadingPart === 'cluster' || state.progressPercent !== null}></div>
      <div class="main">
        ${state.problem === null ? nothing : problemBanner(state.problem, () => send({ kind: 'recover' }), dismiss, faultLink)}
        ${state.loadingPart !== null ? loadingNote(partLoading(state.loadingPart)) : state.isWaitingForDownload ? loadingNote(pageWords.loadingEngine(state.actsWaiting)) : nothing}
        ${state.editing === null ? progressBar(state.progressPercent, send) : nothing}
        ${shown === null || shown.board.rulesOff.length === 0 ? nothing : notKafkaNote(shown.board.rulesOff, isMinimal, send)}
        ${shown === null ? nothing : caption(state, send)}
        ${isMinimal ? nothing : selection(state.alsoSelected.length > 0 || state.isAddingToSelection, state, send)}
        <div class="overview" ?hidden=${!hasOverview(state)}></div>
        ${foldedBrokers(state, send)}
        <div class="board" ?data-internals=${state.internals} ?hidden=${shown === null}></div>
        ${isMinimal ? nothing : consolePanel(state.console !== null, state, send)}
      </div>
      ${isMinimal || !state.sideOpen ? nothing : side(state, send)}
      ${isMinimal ? nothing : ledgerPanel(state.ledger !== null, state, send)}
      ${timeBar(state, isMinimal, send, openInFull)}
    </section>
    <div class="unseen" role="status" aria-live="polite">${state.announcement}</div>
    ${definitionPopover()}
    ${isMinimal ? nothing : rulePopover(state.rule !== null, state, send)}
    ${isMinimal ? nothing : menu(state.menu !== null, state, send)}
    ${help(state.helpOpen, state.helpOpen, send)}`;
}

/**
 * In a large cluster the stage omits brokers without a replica of its partition. If the overview is closed, this button says so
 * and opens it.
 */
function foldedBrokers(state: State, send: Send): TemplateResult | typeof nothing {
  const count = state.shown?.board.brokers.length ?? 0;
  if (count <= MAX_STAGE_BROKERS || hasOverview(state)) return nothing;
  return html`<p><button type="button" class="plain" @click=${() => send({ kind: 'overview', shown: true })}>${pageWords.showAllBrokers(count)}</button></p>`;
}

/** A notice that names what is loading. */
export function loadingNote(words = pageWords.loadingEngine()): TemplateResult {
  return html`<p class="loading" role="status">${words}</p>`;
}

/** The side panel: one tab at a time. All are drawn, because printing shows more than one. */
function side(state: State, send: Send): TemplateResult {
  const { shown, tab, selected } = state;
  if (shown === null) return html``;
  const tabs = (['happened', 'why', 'inspector', 'produce'] as const).filter(
    (one) => (one !== 'inspector' || selected !== null) && (one !== 'produce' || shown.lesson !== 'challenge'),
  );
  const labels = tabs.map((one) => [one, pageWords.tabs[one]] as const);
  const hiddenClass = (name: Tab) => (name === tab ? '' : 'off');
  return html`<section class="side on-${tab}" part="side" aria-label=${pageWords.sidePanel}>
    <div class="tab-line">
      ${tabList(pageWords.sidePanel, labels, tab, (tab) => send({ kind: 'tab', tab }))}
      ${closeButton(pageWords.closeDetails, () => send({ kind: 'details', open: false }))}
    </div>
    <div class="side-scroll" ${whenChanged([tab, selected, state.userQuestion], (panel) => panel.scrollTo(0, 0))}>
      ${produce(state, hiddenClass('produce'), send)}
      ${whatHappened(state, hiddenClass('happened'), send)}
      ${why(state, hiddenClass('why'), send)}
      ${inspector(selected !== null, state, hiddenClass('inspector'), send)}
    </div>
    ${positions(state, hiddenClass('why'))}
    ${branchControls(state.branches.length > 1 || lastUserAct(shown.timeline) !== undefined, state, send)}
  </section>`;
}
