// The page as a function of the state. It leaves a slot for the stage, which draws itself.

import { ref } from 'lit/directives/ref.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { lastAct } from '../model/branch';
import type { Send, Tab } from '../model/intent';
import { hasOverview, MOST_BROKERS } from '../model/picture';
import type { State } from '../model/state';
import { frameWords } from '../text/frame';
import { language } from '../text/language';
import { page, storyTitle } from '../text/page';
import { partLoading } from '../text/trouble';
import { caption } from './caption';
import { closeButton, tabList } from './controls';
import { header } from './header';
import { anywhereKey } from './keys';
import { notKafkaNote } from './not_kafka';
import { onDemand } from './on_demand';
import { positions } from './positions';
import { produce } from './produce';
import { progress } from './progress';
import { definitionPopover } from './terms';
import { timeBar } from './time_bar';
import { trouble } from './trouble';
import { whatHappened } from './what_happened';
import { why } from './why';

const consolePanel = onDemand('consolePanel');
const help = onDemand('help');
const inspector = onDemand('inspector');
const ledgerPanel = onDemand('ledgerPanel');
const menu = onDemand('menu');
const past = onDemand('past');
const rulePopover = onDemand('rulePopover');
const selection = onDemand('selection');

export function playground(state: State, bare: boolean, send: Send, openInFull: (() => void) | null): TemplateResult {
  const { shown } = state;
  return html`<section class="playground ${bare ? 'bare' : ''}" lang=${language ? language.tag : 'en'} aria-label=${page.playground(storyTitle(state.story?.title ?? ''))} @keydown=${(event: KeyboardEvent) => anywhereKey(event, state, send)}>
      ${bare ? nothing : header(state, send)}
      <div class="cluster-room" ?hidden=${bare || !state.clusterOpen || state.waiting || state.loading === 'cluster' || state.opening !== null}></div>
      <div class="main">
        ${
          state.trouble === null
            ? nothing
            : trouble(
                state.trouble,
                () => send({ want: 'way-on' }),
                shown === null ? null : () => send({ want: 'dismiss' }),
                state.trouble.kind === 'engine-stopped' ? state.faultLink : null,
              )
        }
        ${state.loading !== null ? loading(partLoading(state.loading)) : state.waiting ? loading(page.loading(state.actsWaiting)) : nothing}
        ${state.editing === null ? progress(state.opening, send) : nothing}
        ${shown === null || shown.board.rulesOff.length === 0 ? nothing : notKafkaNote(shown.board.rulesOff, bare, send)}
        ${shown === null ? nothing : caption(state, send)}
        ${bare ? nothing : selection(state.also.length > 0 || state.adding, state, send)}
        <div class="overview" ?hidden=${!hasOverview(state)}></div>
        ${foldedBrokers(state, send)}
        <div class="board" ?data-internals=${state.internals} ?hidden=${shown === null}></div>
        ${bare ? nothing : consolePanel(state.console !== null, state, send)}
      </div>
      ${bare || !state.sideOpen ? nothing : side(state, send)}
      ${bare ? nothing : ledgerPanel(state.ledger !== null, state, send)}
      ${timeBar(state, bare, send, openInFull)}
    </section>
    <div class="unseen" role="status" aria-live="polite">${state.spoken}</div>
    ${definitionPopover()}
    ${bare ? nothing : rulePopover(state.rule !== null, state, send)}
    ${bare ? nothing : menu(state.menu !== null, state, send)}
    ${help(state.helpOpen, state.helpOpen, send)}`;
}

/** The stage leaves out the brokers of a large cluster that hold nothing of what it shows. Without the overview, this says so. */
function foldedBrokers(state: State, send: Send): TemplateResult | typeof nothing {
  const count = state.shown?.board.brokers.length ?? 0;
  if (count <= MOST_BROKERS || hasOverview(state)) return nothing;
  return html`<p><button type="button" class="plain" @click=${() => send({ want: 'overview', shown: true })}>${frameWords.allBrokers(count)}</button></p>`;
}

/** Says what the user waits for. */
export function loading(words = page.loading()): TemplateResult {
  return html`<p class="loading" role="status">${words}</p>`;
}

/** The side panel: one tab at a time. All are drawn, because printing shows more than one. */
function side(state: State, send: Send): TemplateResult {
  const { shown, tab, selected } = state;
  if (shown === null) return html``;
  const tabs = (['happened', 'why', 'inspector', 'produce'] as const).filter(
    (one) => (one !== 'inspector' || selected !== null) && (one !== 'produce' || shown.lesson !== 'challenge'),
  );
  const off = (name: Tab) => (name === tab ? '' : 'off');
  return html`<section class="side on-${tab}" part="side" aria-label=${page.side}>
    <div class="tab-line">
      ${tabList(
        page.side,
        tabs.map((one) => [one, page.tabs[one]]),
        tab,
        (tab) => send({ want: 'tab', tab }),
      )}
      ${closeButton(frameWords.closeDetails, () => send({ want: 'details', open: false }))}
    </div>
    <div class="side-scroll" ${ref(toTop(state))}>
      ${produce(state, off('produce'), send)}
      ${whatHappened(state, off('happened'), send)}
      ${why(state, off('why'), send)}
      ${inspector(selected !== null, state, off('inspector'), send)}
    </div>
    ${positions(state, off('why'))}
    ${past(state.branches.length > 1 || lastAct(shown.timeline) !== undefined, state, send)}
  </section>`;
}

const lookedAt = new WeakMap<Element, unknown[]>();

/** Scrolls to the top when the tab, the selection or the question changes. */
function toTop({ tab, selected, asked }: State): (element: Element | undefined) => void {
  return (element) => {
    if (element === undefined) return;
    const before = lookedAt.get(element);
    const now = [tab, selected, asked];
    lookedAt.set(element, now);
    if (before?.some((one, i) => one !== now[i])) element.scrollTop = 0;
  };
}
