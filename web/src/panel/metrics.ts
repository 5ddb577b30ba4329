// What a broker or controller reports to JMX, as a table below what else is known of it.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ExplainedMetric } from '../engine/explain';
import { say } from '../text/messages';
import { metricWords } from '../text/metrics';

export function metrics(reported: readonly ExplainedMetric[]): TemplateResult | typeof nothing {
  if (reported.length === 0) return nothing;
  const beans = [...new Set(reported.map(({ mbean }) => mbean))];
  return html`<h4 id="metrics-title" class="metrics-title">${metricWords.title}</h4>
    <p class="quiet">${metricWords.note}</p>
    <table class="metrics" aria-labelledby="metrics-title">
      ${beans.map(
        (bean) => html`<tbody>
          <tr><th scope="rowgroup" colspan="2"><code>${withBreaks(bean, /(?<=[:=,.])/)}</code></th></tr>
          ${reported.filter(({ mbean }) => mbean === bean).map(row)}
        </tbody>`,
      )}
    </table>`;
}

function row({ name, value, meaning }: ExplainedMetric): TemplateResult {
  return html`<tr>
    <th scope="row"><code>${withBreaks(name, /(?<=[a-z])(?=[A-Z])/)}</code><span class="quiet">${say(meaning)}</span></th>
    <td>${value}</td>
  </tr>`;
}

/** Allows line breaks in a long name only where the pattern matches. */
function withBreaks(name: string, at: RegExp): TemplateResult[] {
  return name.split(at).map((part) => html`${part}<wbr />`);
}
