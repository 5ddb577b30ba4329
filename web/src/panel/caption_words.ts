// The caption's words: the headline with its record as a chip, the text, and the link that follows the text. They are
// fitted into a room that doesn't change: by their size on a laptop, and by a shorter wording or a cut on a phone.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ShownCaption } from '../model/store/state';
import { styled } from '../render/styled';
import { pageLabels } from '../text/labels/page';
import type { Words } from '../text/words';
import type { OptionalTemplate } from './controls';
import { whenChanged } from './controls';
import { captionWithTerms, showNote } from './terms';

/** Two sentences get a line each if neither is longer than this, in letters. */
const MAX_LETTERS_ON_LINE = 125;

/** A Chinese character is as wide as two letters. */
const lettersOf = (text: string) => text.length + (text.match(/[\u3000-\u9fff\uff00-\uffef]/g)?.length ?? 0);

/** The links that follow the text. */
interface Links {
  changes: OptionalTemplate;
  /** A laptop has them below the main button instead. */
  offers: TemplateResult[];
}

export function captionWords(words: Words, caption: Omit<ShownCaption, 'subjects'>, { changes, offers }: Links) {
  const { headline, text, shortText = '', sentences = [text] } = caption;
  const labels = pageLabels(words);
  const linkLetters = changes === nothing ? 0 : lettersOf(labels.changesButton) + 2;
  const [first = '', second = ''] = sentences;
  const longest = Math.max(lettersOf(first), lettersOf(second) + linkLetters);
  const hasTwoLines = sentences.length === 2 && longest <= MAX_LETTERS_ON_LINE;
  const letters = hasTwoLines ? 2 * longest : lettersOf(text) + linkLetters;
  const lines = hasTwoLines ? sentences : [text];
  const content = [headline, text, shortText, linkLetters, offers.length];
  return html`<div class="caption-lines" @click=${showWholeCaption}
    ${styled(`--headline-letters:${lettersOf(headline)};--text-letters:${letters}`)}
    ${whenChanged(content, (element) => keepFitted(element, text, shortText))}>
    <h2 id="headline" tabindex="-1">${headlineWithChip(caption)}</h2>
    <div class="caption-body">
      <p class="caption-text">${captionWithTerms(words, ...lines)}</p>
      <span class="caption-short"></span><button type="button" class="plain caption-more"
        aria-label=${labels.moreOfCaption} hidden></button>
      <span class="caption-end">${changes}${offers}</span>
    </div>
  </div>`;
}

function headlineWithChip({ headline, chip }: Pick<ShownCaption, 'headline' | 'chip'>): TemplateResult | string {
  if (!chip) return headline;
  const { start, end, state } = chip;
  return html`${headline.slice(0, start)}<span class="record-chip"
    data-state=${state}>${headline.slice(start, end)}</span>${headline.slice(end)}`;
}

const observers = new WeakMap<Element, ResizeObserver>();

/** Fits the words now, and whenever their room changes, as when the phone is turned or a note takes a line. */
function keepFitted(lines: HTMLElement, text: string, shortText: string): void {
  const room = lines.parentElement as HTMLElement;
  observers.get(lines)?.disconnect();
  fitIntoRoom(lines, room, text, shortText);
  const observer = new ResizeObserver(() => fitIntoRoom(lines, room, text, shortText));
  observers.set(lines, observer);
  observer.observe(room);
}

const SENTENCE_END = /[.!?](?= )|[。！？]/g;
/** Chinese has no spaces between its words, so there a clause takes the place of one. */
const WORD_END = /(?<=\S)(?=[,;:]? |[，、；：])/g;

/** The beginnings of a text that end at each match, the longest first. */
const beginnings = (text: string, end: RegExp) =>
  [...text.matchAll(end)].map(({ 0: mark, index }) => text.slice(0, index + mark.length)).reverse();

/**
 * A room that grows with its words never cuts them. Otherwise the reason goes first, then whole sentences, and last the
 * end of the first one.
 */
function fitIntoRoom(lines: HTMLElement, room: HTMLElement, text: string, shortText: string): void {
  const [short, more] = lines.querySelectorAll<HTMLElement>('.caption-short, .caption-more');
  if (!short || !more) return;
  const fitsAs = (form: 'whole' | 'short' | 'cut', text = '') => {
    lines.dataset.fit = form;
    short.textContent = text;
    more.hidden = form === 'whole';
    return lines.offsetHeight <= room.offsetHeight + 4;
  };
  if (fitsAs('whole')) return;
  const kept = shortText || text;
  const sentences = [kept, ...beginnings(kept, SENTENCE_END)];
  if (sentences.some((start) => fitsAs('short', start))) return;
  if (!beginnings(sentences.at(-1) ?? '', WORD_END).some((start) => fitsAs('cut', start))) fitsAs('short');
}

/** A tap on words that are cut short opens them over the stage. They stay there even if the run goes on. */
function showWholeCaption({ target, currentTarget }: Event): void {
  const lines = currentTarget as HTMLElement;
  if ((lines.dataset.fit ?? 'whole') === 'whole' || (target as Element).closest('.term, .changes-link, .after-text'))
    return;
  const [headline = '', text = ''] = [...lines.querySelectorAll('h2, p')].map(({ textContent }) => textContent ?? '');
  const { left, top, width } = lines.getBoundingClientRect();
  showNote(lines, headline, text, { left, top, right: left, bottom: top - 8 }, width);
}
