// The tab that lists Kafka's safety rules as switches. Toggling one runs the story line `rule NAME on|off` as an act.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Store } from '../../src/model/store/store';
import { errorNote } from '../../src/panel/menu_form';
import { editorsLabels } from '../../src/text/labels/editors';
import type { RuleListing, StoryError } from '../../types/view';
import { matchesQuery, searchField } from './search';

export function createRulesTab(store: Store, redraw: () => void) {
  const labels = editorsLabels(store.words);
  let query = '';
  let lastToggle: { rule: string; error: StoryError | null } | null = null;

  function ruleItem({ name, says: statement, without: effectIfOff, source, since }: RuleListing): TemplateResult {
    const isOn = !store.state.shownRun?.board.rulesOff.includes(name);
    const toggle = () => {
      const line = store.linesOf({ kind: 'switch-rule', name, isOn: !isOn }) ?? '';
      lastToggle = { rule: name, error: store.act(line) };
      redraw();
    };
    return html`<li class=${isOn ? '' : 'off'}>
      <button type="button" class="switch" role="switch" aria-checked=${isOn} aria-label=${labels.switchLabel({ name })}
        aria-describedby="rule-${name}" @click=${toggle}>
        <span class="knob" aria-hidden="true">${isOn ? labels.on : labels.off}</span></button>
      <div id="rule-${name}">
        <p class="edit-rule">${statement}</p>
        <p>${effectIfOff}</p>
        <p class="quiet hint"><code>${name}</code> · ${labels.source({ source, since })}</p>
        ${errorNote(lastToggle?.rule === name ? lastToggle.error : null)}
      </div>
    </li>`;
  }

  function template(): TemplateResult {
    const switches = store.state.rules.switches.map((rule) => ({
      ...rule,
      says: store.words.translated(rule.says, rule.saysId),
      without: store.words.translated(rule.without, rule.withoutId),
    }));
    const matches = switches.filter((rule) => matchesQuery(query, rule.name, rule.says, rule.without, rule.source));
    const search = (text: string) => {
      query = text;
      redraw();
    };
    return html`<p class="edit-about">${labels.rulesIntroduction}</p>
      <div class="edit-ways">${searchField(labels.searchRules, query, search)}</div>
      ${matches.length === 0 ? html`<p class="quiet">${labels.noRuleMatches}</p>` : nothing}
      <ul class="edit-rules">${matches.map(ruleItem)}</ul>`;
  }

  return { template };
}
