// The sentence with which both pages under *Check* say how far to rely on their answers.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { yourClusterLabels } from '../../src/text/labels/your_cluster';
import { isOnSite } from '../../src/text/site_pages';
import type { Words } from '../../src/text/words';

/** The manual is in English only, and only the site has it. It opens in a new tab, so that a paste isn't lost. */
export function secondOpinion(words: Words, host: Element): TemplateResult {
  const labels = yourClusterLabels(words);
  const link = html`<a href="manual/trust/#how-it-is-tested" target="_blank">${labels.testedOnKafka}</a>`;
  return html`<p class="second-opinion">${labels.secondOpinion} ${isOnSite(host) ? link : nothing}</p>`;
}
