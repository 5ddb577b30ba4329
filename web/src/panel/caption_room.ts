// Keeps the room for an embed's captions, so that a new one moves neither the brokers nor the text below the embed.
// A story's captions are known, so the longest stand unseen behind the one on screen. The narration of the reader's
// acts is not, and gets a number of lines (embedded.css).

import { guard } from 'lit/directives/guard.js';
import { html } from 'lit/html.js';
import { lastUserAct } from '../model/run/branch';
import type { StateWithRun } from './controls';

/** Which caption is the tallest depends on the font and the width, but it is one of the longest. */
const CANDIDATES = 8;
/** A letter of the headline takes about as much room as this many of the text. */
const HEADLINE_WEIGHT = 1.6;

/** Whether the engine writes the captions, or may do so at the next press. */
export const isNarrated = ({ shownRun: { isFreePlay, timeline }, hasTakenOver }: StateWithRun): boolean =>
  isFreePlay || hasTakenOver || timeline.captions.length === 0 || lastUserAct(timeline) !== undefined;

/** The words are attributes, so that nobody finds, selects or hears them. */
export function captionRoom({ words, shownRun: { timeline }, story }: StateWithRun): unknown {
  const sizeOf = ({ headline, text }: { headline: string; text: string }) =>
    HEADLINE_WEIGHT * headline.length + text.length;
  const longest = () =>
    timeline.captions
      .map((caption) => words.caption(caption))
      .sort((a, b) => sizeOf(b) - sizeOf(a))
      .slice(0, CANDIDATES)
      .map(({ headline, text }) => html`<div class="caption-room" data-headline=${headline} data-text=${text}></div>`);
  return guard([story, timeline.captions.length], longest);
}
