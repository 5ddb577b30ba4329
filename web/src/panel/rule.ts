// The popover for the rule behind an event: its statement, its place in Kafka's source, and what goes wrong without it.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { EventRule, RuleListing } from '../engine/view';
import type { ScreenRect, Send } from '../model/intent';
import type { State } from '../model/state';
import { pageWords } from '../text/page';
import { ruleWords } from '../text/rule';
import { closeButton, placeNear, whenChanged } from './controls';

/** The shared popover for rules. */
export function rulePopover(state: State, send: Send): TemplateResult {
  const { rule: open, rules } = state;
  const rule = open === null ? undefined : rules.statement.find(({ name }) => name === open.name);
  const onToggle = (event: ToggleEvent) => {
    if (event.newState === 'closed') send({ kind: 'rule', rule: null });
  };
  return html`<div class="definition rule" popover role="dialog" aria-label=${ruleWords.title} @toggle=${onToggle}
    ${whenChanged([open], (popover) => open && show(popover, open.at))}>${rule === undefined ? nothing : content(rule, state)}</div>`;
}

function content(rule: EventRule, { rules, shown }: State): TemplateResult {
  const parts = rule.switches.flatMap((name) => rules.switches.find((listing) => listing.name === name) ?? []);
  const close = (event: Event) => ((event.currentTarget as Element).closest('[popover]') as HTMLElement).hidePopover();
  return html`<div class="rule-head"><strong>${ruleWords.title}</strong>
      ${closeButton(pageWords.close, close)}</div>
    <p>${rule.says}</p>
    ${rule.source === '' ? nothing : html`<p class="quiet">${ruleWords.source} <code>${rule.source}</code></p>`}
    ${
      parts.length === 0
        ? nothing
        : html`<p class="quiet">${ruleWords.switchesHeading}</p>
      <ul>${parts.map((part) => switchItem(part, shown?.board.rulesOff.includes(part.name) ?? false))}</ul>`
    }`;
}

function switchItem({ name, says, without, since }: RuleListing, isOff: boolean): TemplateResult {
  return html`<li><code>${name}</code> <span class="quiet">${ruleWords.since(since)}</span>
    <p>${says} ${without}${isOff ? html` <strong>${ruleWords.isOff}</strong>` : nothing}</p></li>`;
}

function show(popover: HTMLElement, anchor: ScreenRect): void {
  if (popover.matches(':popover-open')) return;
  popover.showPopover();
  placeNear(popover, anchor);
  const root = popover.getRootNode() as ShadowRoot;
  const opener = root.activeElement as HTMLElement | null;
  popover.querySelector('button')?.focus({ preventScroll: true });
  // Browsers do not give the focus back by themselves within a shadow root.
  const restoreFocus = () => {
    if (popover.contains(root.activeElement)) opener?.focus({ preventScroll: true });
  };
  popover.addEventListener('beforetoggle', restoreFocus, { once: true });
}
