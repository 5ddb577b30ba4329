// The small "Why?" beside a fact on the stage.

import { html, type TemplateResult } from 'lit/html.js';
import type { Question } from '../../../engine/question';
import { stageText } from '../../../text/stage';
import type { RenderContext } from '../parts';

export function why(question: Question, label: string, { send }: RenderContext): TemplateResult {
  return html`<button type="button" class="st-why" aria-label=${label} @click=${() => send({ want: 'ask', question })}>${stageText.why}</button>`;
}
