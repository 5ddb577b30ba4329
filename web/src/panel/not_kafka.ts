// A banner shown while one of Kafka's rules is switched off.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import { notKafka } from '../text/not_kafka';

export function notKafkaNote(rulesOff: readonly string[], isMinimal: boolean, send: Send): TemplateResult {
  const openRules = () => send({ kind: 'edit', editing: { tab: 'rules', owner: null } });
  return html`<div class="not-kafka" part="not-kafka" role="status">
    <p><strong>${notKafka.title}</strong> ${notKafka.rules(rulesOff)}</p>
    ${isMinimal ? nothing : html`<button type="button" class="quiet-button" aria-haspopup="dialog" @click=${openRules}>${notKafka.look}</button>`}
  </div>`;
}
