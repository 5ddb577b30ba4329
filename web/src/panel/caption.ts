// The caption: headline, explanation and the button that continues.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ActMark } from '../engine/view';
import type { Send } from '../model/intent';
import { actsAfterNextStop, actsUntilNextStop } from '../model/playback_plan';
import type { ShownRun, State } from '../model/state';
import { comingAct } from '../text/coming';
import { pageWords } from '../text/page';
import { say } from '../text/messages';
import { stoppedNote } from './playback_notes';
import { withTerms } from './terms';

export function caption(state: State, send: Send): TemplateResult {
  const { shown, story } = state;
  const headline = shown?.caption?.headline ?? (story?.title || pageWords.untitled);
  const text = shown?.caption?.text ?? story?.summary ?? '';
  return html`<section class="caption" part="caption" aria-labelledby="headline">
    <div class="caption-words">
      <h2 id="headline">${headline}</h2>
      <p class="caption-text">${guard([text], () => withTerms(text))}</p>
    </div>
    <div class="caption-way">${primaryButton(state, send)}${secondaryButton(state, send)}${changes(shown)}</div>
    ${stoppedNote(state, send)}
  </section>`;
}

export function primaryButton({ shown, story }: State, send: Send): TemplateResult | typeof nothing {
  const words = shown && (shown.nextAction === 'story' && story?.level ? pageWords.nextLevel : nextButtonLabel(shown));
  if (words === null) return nothing;
  return html`<button type="button" class="primary ${shown?.isFreePlay ? 'try' : ''}" @click=${() => send({ kind: 'next' })}>${words}</button>`;
}

function nextButtonLabel(shown: ShownRun): string | null {
  if (shown.isFreePlay) return shown.suggestion && pageWords.tryThis(say(shown.suggestion.words));
  if (shown.nextAction !== 'step') return shown.nextAction === 'story' ? pageWords.nextStory : pageWords.playOn;
  const act = firstProcessAct(actsUntilNextStop(shown, shown.position));
  return act === undefined ? pageWords.nextStep : pageWords.next(act.what);
}

/**
 * A secondary button. It continues past a suggestion that has paused playback, or jumps to the story's first action on a process.
 */
function secondaryButton({ shown, playing }: State, send: Send): TemplateResult | typeof nothing {
  if (shown === null || playing !== null) return nothing;
  if (shown.suggestion?.pauses)
    return html`<button type="button" class="plain suggestion"
      @click=${() => send({ kind: 'play', direction: 'forwards' })}>${pageWords.letItCopy}</button>`;
  const { timeline, position } = shown;
  const pastActs = timeline.acts.filter((act) => act.position > timeline.begin.position && act.position <= position);
  const laterAct = firstProcessAct(actsAfterNextStop(shown, position));
  if (laterAct === undefined || firstProcessAct([...pastActs, ...actsUntilNextStop(shown, position)]) !== undefined)
    return nothing;
  const { act, what } = laterAct;
  return html`<button type="button" class="plain suggestion"
    @click=${() => send({ kind: 'go', position: act.position, time: act.time })}>${pageWords.skipTo(what)}</button>`;
}

/** A popover with every change since the user's act. The caption reports only the most important one. */
function changes(shown: ShownRun | null): TemplateResult | typeof nothing {
  const all = shown?.narration?.changes ?? [];
  if (all.length === 0) return nothing;
  return html`<button type="button" class="plain suggestion" popovertarget="changes">${pageWords.changesButton(all.length)}</button>
    <ol id="changes" class="changes" popover aria-label=${pageWords.changesTitle}>${all.map((one) => html`<li>${say(one)}</li>`)}</ol>`;
}

/** The first act on a process, with its description, such as "crash broker 1". */
function firstProcessAct(acts: readonly ActMark[]): { act: ActMark; what: string } | undefined {
  for (const act of acts) {
    const what = comingAct(act);
    if (what !== null) return { act, what };
  }
  return undefined;
}
