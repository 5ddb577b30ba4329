// The notes shown while a wait is skipped, and when playback stops because nothing happens.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import type { State } from '../model/state';
import { pageWords } from '../text/page';
import { say } from '../text/messages';
import { crowd, shortenedWaitNote, stoppedWords } from '../text/time';

/** The note beside the time line: a shortened wait, a burst of similar events, or the number of the story step. */
export function playbackNote({ skipping, playing, shown, pace }: State): string {
  if (skipping?.waitMicros != null) return shortenedWaitNote(skipping.waitMicros, playing === 'backwards');
  if (skipping?.group != null) return crowd(skipping.group);
  if (shown === null) return '';
  if (shown.isFreePlay) return pace.kind === 'event' ? pageWords.slowMotionNote : '';
  const { captions } = shown.timeline;
  const step = captions.findLastIndex(({ position }) => position <= shown.position) + 1;
  return step === 0 || shown.narration !== null ? '' : pageWords.stepOf(step, captions.length);
}

/** Says why playback stopped, and offers the next timer, preferably one that is not routine. */
export function stoppedNote({ idleStop: stopped, lanesOpen }: State, send: Send): TemplateResult | typeof nothing {
  if (stopped === null) return nothing;
  const { next, searchedMicros: looked } = stopped;
  if (next === null) return html`<p class="note">${stoppedWords.nothingAtAll}</p>`;
  if (looked === null) return html`<p class="note">${stoppedWords.atItsEnd}</p>`;
  if (!lanesOpen) return html`<p class="note stopped">${pageWords.clusterAtRest}</p>`;
  return html`<div class="note stopped">
    <p>${pageWords.clusterAtRest}</p>
    <p>${pageWords.nextTimer} <strong>${say(next.due)}</strong>. <span class="quiet">${say(next.effect)}</span>
      <button type="button" class="quiet-button" @click=${() => send({ kind: 'go-ahead', time: next.time })}>${stoppedWords.goThere}</button></p>
  </div>`;
}
