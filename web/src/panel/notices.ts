// Notices that appear above the stage or in its place: errors, downloads, a long computation, and Kafka's rules being
// switched off.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isLocalAddress } from '../engine/package_url';
import type { Send } from '../model/store/intent';
import { copyLinkWords } from '../text/labels/copy_link';
import { pageWords } from '../text/labels/page';
import { problemWords } from '../text/labels/problem';
import { type Correction, type Problem, problemText } from '../text/problem';
import { button, copyText, iconButton, type OptionalTemplate } from './controls';

/** An error or notice with a button for recovery. `panicLink` is a link that reproduces a panic of the engine. */
export function problemBanner(
  problem: Problem,
  onRecover: () => void,
  onDismiss: (() => void) | null,
  panicLink: string | null = null,
): TemplateResult {
  const { title, text, recovery, isNotice, corrections = [] } = problemText(problem);
  return html`<section class="trouble ${isNotice ? 'calm' : ''}" role=${isNotice ? 'status' : 'alert'}>
    <div><h2>${title}</h2><p>${text}</p>
      ${corrections.length === 0 ? nothing : correctionList(corrections)}
      ${panicLink === null ? nothing : panicLinkField(panicLink)}</div>
    ${recovery === null ? nothing : button(problemWords.recoveries[recovery], onRecover, 'primary')}
    ${onDismiss === null ? nothing : iconButton('close', pageWords.close, onDismiss, 'plain')}
  </section>`;
}

function correctionList(corrections: Correction[]): TemplateResult {
  const withCode = (text: string) =>
    text.split('`').map((part, i) => (i % 2 === 1 ? html`<code>${part}</code>` : part));
  const item = ({ runs, text }: Correction) => html`<dt>${withCode(runs)}</dt><dd>${withCode(text)}</dd>`;
  return html`<details class="corrections">
    <summary>${problemWords.corrections}</summary>
    <dl lang="en" tabindex="0">${corrections.map(item)}</dl>
  </details>`;
}

/**
 * The link in a read-only field, with a Copy button. The button also selects the link, in case the browser does not
 * allow copying.
 */
function panicLinkField(link: string): TemplateResult {
  const copy = async (event: Event) => {
    const field = (event.currentTarget as HTMLElement).parentElement as HTMLElement;
    const status = field.lastElementChild as HTMLElement;
    field.querySelector('input')?.select();
    status.textContent = (await copyText(link)) ? copyLinkWords.copied : copyLinkWords.notCopied;
  };
  return html`<div class="fault-link">
    <label><span>${copyLinkWords.reproducesPanic}</span>
      <input readonly .value=${link} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} /></label>
    ${button(copyLinkWords.copy, copy)}
    <span class="quiet" role="status"></span>
  </div>`;
}

/**
 * Replaces an embedded story that cannot be played. The error is for the page's author, so it starts expanded only on a
 * local address.
 */
export function embedFallback(problem: Problem, retry: (() => void) | null): TemplateResult {
  const { title, text } = problemText(problem);
  return html`<slot></slot>
    <details class="for-writer" ?open=${isLocalAddress(location.href)}>
      <summary>${pageWords.cannotPlayEmbed}</summary>
      <p role="alert">${title} ${text}</p>
    </details>
    ${retry === null ? nothing : button(problemWords.recoveries['try-again'], retry)}`;
}

export function loadingNote(text = pageWords.loadingEngine({ acts: 0 })): TemplateResult {
  return html`<p class="loading" role="status">${text}</p>`;
}

/** The progress of computing a long run, with a button to stop. `percent` is null while nothing is being computed. */
export function progressBar(percent: number | null, send: Send): OptionalTemplate {
  if (percent === null) return nothing;
  return html`<div class="opening">
    <span role="status">${pageWords.computingRun}</span>
    <progress max="100" value=${percent} aria-label=${pageWords.computingRun}></progress>
    ${button(pageWords.stopComputing, () => send({ kind: 'stop-computing' }))}
  </div>`;
}

/** Says which version the cluster runs, unless it is the newest. */
export function versionNote(version: string | undefined): OptionalTemplate {
  return version === undefined ? nothing : html`<p class="older-kafka quiet">${pageWords.olderKafka({ version })}</p>`;
}

/** Warns that some of Kafka's rules are switched off. `isMinimal` omits the button that opens the list of rules. */
export function notKafkaBanner(rulesOff: readonly string[], isMinimal: boolean, send: Send): OptionalTemplate {
  if (rulesOff.length === 0) return nothing;
  const openRules = () => send({ kind: 'edit', editing: { tab: 'rules', owner: null } });
  return html`<div class="not-kafka" part="not-kafka" role="status">
    <p><strong>${pageWords.notKafka}</strong> ${pageWords.rulesOff({ count: rulesOff.length })}</p>
    ${
      isMinimal
        ? nothing
        : html`<button type="button" class="quiet-button" aria-haspopup="dialog"
          @click=${openRules}>${pageWords.openRules}</button>`
    }
  </div>`;
}
