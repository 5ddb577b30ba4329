// The popover for the rule of Kafka that explains an event: its statement, its place in Kafka's source, and what goes
// wrong without it.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { EventRule, RuleListing } from '../../types/view';
import type { Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { panelsLabels } from '../text/labels/panels';
import { whenChanged } from './controls';
import { closeButton, openPopoverAt } from './widgets';

/**
 * All events share this one popover. `state.rule` says which rule to show and where; it is null while the popover is
 * closed.
 */
export function rulePopover(state: State, send: Send): TemplateResult {
  const request = state.rule;
  const eventRules = state.rules.statement;
  const rule = eventRules.find(({ name }) => name === request?.name);
  const onToggle = ({ newState }: ToggleEvent) => newState === 'closed' && send({ kind: 'rule', rule: null });
  return html`<div class="definition rule" popover role="dialog" aria-label=${panelsLabels(state.words).ruleTitle}
    @toggle=${onToggle}
    ${whenChanged([request], (popover) => request && openPopoverAt(popover, request.at))}>
    ${rule && ruleContent(rule, state)}
  </div>`;
}

/** A rule's switches are the parts of it that the user can switch off. */
function ruleContent(rule: EventRule, { words, rules, shownRun }: State): TemplateResult {
  const labels = panelsLabels(words);
  const switches = rule.switches.flatMap((name) => rules.switches.find((listing) => listing.name === name) ?? []);
  const close = (event: Event) => (event.target as Element).closest<HTMLElement>('[popover]')?.hidePopover();
  const switchItem = ({ name, says, saysId, without, withoutId, since }: RuleListing) => {
    const offNote = shownRun?.board.rulesOff.includes(name) ? html` <strong>${labels.isOff}</strong>` : nothing;
    return html`<li><code>${name}</code> <span class="quiet">${labels.since({ version: since })}</span>
      <p>${words.translated(says, saysId)}
        ${words.translated(without, withoutId)}${offNote}</p></li>`;
  };
  return html`<div class="rule-head"><strong>${labels.ruleTitle}</strong>${closeButton(words, close)}</div>
    <p>${words.translated(rule.says, rule.saysId)}</p>
    ${rule.source === '' ? nothing : html`<p class="quiet">${labels.source} <code>${rule.source}</code></p>`}
    ${
      switches.length === 0
        ? nothing
        : html`<p class="quiet">${labels.switchesHeading}</p><ul>${switches.map(switchItem)}</ul>`
    }`;
}
