// Notices that appear above the stage or in its place: errors, downloads, a long computation, and Kafka's rules being
// switched off.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { engineProgress } from '../engine/download';
import { isLocalAddress } from '../engine/package_url';
import type { Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { pageLabels } from '../text/labels/page';
import { nearestNames } from '../text/nearest_names';
import { type Correction, type Problem, problemText } from '../text/problem';
import { sitePage } from '../text/site_pages';
import type { Words } from '../text/words';
import { button, copyText, iconButton, type OptionalTemplate } from './controls';
import { withCode } from './terms';

/**
 * An error or notice with a button for recovery. `panicLink` is a link that reproduces a panic of the engine. `body`
 * takes the place of the problem's text.
 */
export function problemBanner(
  words: Words,
  problem: Problem,
  onRecover: () => void,
  onDismiss: (() => void) | null,
  panicLink: string | null = null,
  body: TemplateResult | null = null,
): TemplateResult {
  const { title, text, recovery, isNotice, corrections = [] } = problemText(words, problem);
  // A banner that can be closed stands above a run, which the first story would replace.
  const hasRecovery = recovery !== null && (recovery !== 'first-story' || onDismiss === null);
  return html`<section class="trouble ${isNotice ? 'calm' : ''}" role=${isNotice ? 'status' : 'alert'}>
    <div><h2>${title}</h2>${body ?? html`<p>${text}</p>`}
      ${corrections.length === 0 ? nothing : correctionList(words, corrections)}
      ${panicLink === null ? nothing : panicLinkField(words, panicLink)}</div>
    ${hasRecovery ? button(pageLabels(words).recoveries[recovery], onRecover, 'primary') : nothing}
    ${onDismiss === null ? nothing : iconButton('close', pageLabels(words).close, onDismiss, 'plain')}
  </section>`;
}

/** For a story that doesn't exist: buttons that open those with the nearest names, and a link to all of them. */
export function nearestStories(
  { words, problem, stories }: State,
  hasSite: boolean,
  send: Send,
): TemplateResult | null {
  if (problem?.kind !== 'story-unknown' || problem.isLevel) return null;
  const labels = pageLabels(words);
  const listings = nearestNames(problem.name, problem.names).flatMap((name) =>
    stories.filter((it) => it.name === name),
  );
  const buttons = listings.map((listing) => button(listing.name, () => send({ kind: 'story', listing }), 'plain'));
  const toAll = hasSite
    ? html`<a href=${sitePage(words, 'stories/')}>${labels.allStories}</a>`
    : button(labels.allStories, () => send({ kind: 'find-story', open: true }), 'plain');
  return html`<p>${labels.nearestStories}</p><ul>${buttons.map((each) => html`<li>${each}</li>`)}</ul><p>${toAll}</p>`;
}

function correctionList(words: Words, corrections: Correction[]): TemplateResult {
  const item = ({ runs, text }: Correction) => html`<dt>${withCode(runs)}</dt><dd>${withCode(text)}</dd>`;
  return html`<details class="corrections">
    <summary>${pageLabels(words).corrections}</summary>
    <dl lang="en" tabindex="0">${corrections.map(item)}</dl>
  </details>`;
}

/**
 * The link in a read-only field, with a Copy button. The button also selects the link, in case the browser does not
 * allow copying.
 */
function panicLinkField(words: Words, link: string): TemplateResult {
  const labels = pageLabels(words);
  const copy = async (event: Event) => {
    const field = (event.currentTarget as HTMLElement).parentElement as HTMLElement;
    const status = field.lastElementChild as HTMLElement;
    field.querySelector('input')?.select();
    status.textContent = (await copyText(link)) ? labels.copied : labels.notCopied;
  };
  return html`<div class="fault-link">
    <label><span>${labels.reproducesPanic}</span>
      <input readonly .value=${link} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} /></label>
    ${button(labels.copy, copy)}
    <span class="quiet" role="status"></span>
  </div>`;
}

/**
 * Replaces an embedded story that cannot be played. The error is for the page's author, so it starts expanded only on a
 * local address.
 */
export function embedFallback(words: Words, problem: Problem, retry: (() => void) | null): TemplateResult {
  const { title, text, recovery } = problemText(words, problem);
  if (recovery === 'reload' && retry !== null)
    return html`<slot></slot><p role="status">${title} ${button(pageLabels(words).recoveries.reload, retry)}</p>`;
  return html`<slot></slot>
    <details class="for-writer" ?open=${isLocalAddress(location.href)}>
      <summary>${pageLabels(words).cannotPlayEmbed}</summary>
      <p role="alert">${title} ${text}</p>
    </details>
    ${retry === null ? nothing : button(pageLabels(words).recoveries['try-again'], retry)}`;
}

/** What an element shows until its story has loaded. `room` has the fallback; without it, `note` stands below that. */
export function inReservedRoom(room: HTMLElement | null, note?: unknown): TemplateResult {
  return room === null ? html`<slot></slot>${note}` : html`<div class="reserved-room">${room}${note}</div>`;
}

/** Without a text, the note is about the engine. */
export function loadingNote(words: Words, text?: string): TemplateResult {
  return text === undefined ? engineNote(words, 0) : html`<p class="loading" role="status">${text}</p>`;
}

/** `acts` is the number of the user's acts that wait for the engine. */
export function engineNote(words: Words, acts: number): TemplateResult {
  const text = pageLabels(words).loadingEngine({ acts });
  return html`<p class="loading" role="status">${text}<progress class="engine-progress" max="100"
    value=${engineProgress.percent ?? nothing} aria-label=${text}></progress></p>`;
}

/** Moves the bar of `engineNote`, which is also shown while there is no state to draw. */
export function followEngineProgress(root: ShadowRoot, signal: AbortSignal): void {
  const update = () => {
    const bar = root.querySelector('.engine-progress');
    if (engineProgress.percent === null) bar?.removeAttribute('value');
    else bar?.setAttribute('value', `${engineProgress.percent}`);
  };
  engineProgress.addEventListener('change', update, { signal });
}

/** The progress of computing a long run, with a button to stop. `percent` is null while nothing is being computed. */
export function progressBar(words: Words, percent: number | null, send: Send): OptionalTemplate {
  const labels = pageLabels(words);
  if (percent === null) return nothing;
  return html`<div class="opening">
    <span role="status">${labels.computingRun}</span>
    <progress max="100" value=${percent} aria-label=${labels.computingRun}></progress>
    ${button(labels.stopComputing, () => send({ kind: 'stop-computing' }))}
  </div>`;
}

/** Says which version the cluster runs, unless it is the newest. */
export function versionNote(words: Words, version: string | undefined): OptionalTemplate {
  return version === undefined
    ? nothing
    : html`<p class="older-kafka quiet">${pageLabels(words).olderKafka({ version })}</p>`;
}

/** Warns that some of Kafka's rules are switched off. `isMinimal` omits the button that opens the list of rules. */
export function notKafkaBanner(
  words: Words,
  rulesOff: readonly string[],
  isMinimal: boolean,
  send: Send,
): OptionalTemplate {
  const labels = pageLabels(words);
  if (rulesOff.length === 0) return nothing;
  const openRules = () => send({ kind: 'edit', editing: { tab: 'rules', owner: null } });
  return html`<div class="not-kafka" part="not-kafka" role="status">
    <p><strong>${labels.notKafka}</strong> ${labels.rulesOff({ count: rulesOff.length })}</p>
    ${
      isMinimal
        ? nothing
        : html`<button type="button" class="quiet-button" aria-haspopup="dialog"
          @click=${openRules}>${labels.openRules}</button>`
    }
  </div>`;
}
