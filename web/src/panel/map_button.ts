// The label that names the tour's current lesson and opens the map, and the way back from a story to free play.

import { guard } from 'lit/directives/guard.js';
import { html, nothing } from 'lit/html.js';
import { currentLesson, lessonsOnOffer } from '../model/run/tour_lessons';
import type { Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { pageLabels } from '../text/labels/page';
import { button, controlRect, type StateWithRun } from './controls';

/** A playable embed stays with its cluster, so it has lessons only in the first one, or in a changed one. */
const hasLessons = ({ shownRun, isSelfContained, isQuiet }: StateWithRun) =>
  shownRun.isFreePlay && !isQuiet && !(isSelfContained && shownRun.freePlayCluster > 0);

/** The course has its own navigation. */
const hasWayBack = ({ shownRun, freePlayBranch, story, isSelfContained }: StateWithRun) =>
  !shownRun.isFreePlay && freePlayBranch !== null && !story?.level && !isSelfContained;

/** All that the row shows. */
export function mapRowKey(state: State): string {
  if (state.shownRun === null || state.page !== null || state.whatIf !== null) return '';
  const withRun = state as StateWithRun;
  return hasLessons(withRun)
    ? `lesson ${currentLesson(withRun)} ${state.seenLessons}`
    : (hasWayBack(withRun) && 'story') || '';
}

/**
 * The full page has the row both above the caption and in the header, and the style sheet shows one of them. An embed
 * has it among the caption's links. `isMinimal` is an embed with only caption, stage and time bar.
 */
export function mapRow(state: State, send: Send, isMinimal = false): unknown {
  const key = mapRowKey(state);
  const goBack = ({ currentTarget }: Event) => {
    // The button is about to go, so the label beside it takes the focus.
    ((currentTarget as Element).nextElementSibling as HTMLElement | null)?.focus();
    send({ kind: 'back-to-run' });
  };
  const back = () => button(pageLabels(state.words).backToRun, goBack, 'plain way-back');
  const row = () =>
    html`<div class="map-row">${key === 'story' ? back() : nothing}
      ${mapButton(state as StateWithRun, send, isMinimal)}</div>`;
  return guard([key, isMinimal, state.isSelfContained], () => (key === '' ? nothing : row()));
}

function mapButton(state: StateWithRun, send: Send, isMinimal: boolean) {
  const labels = pageLabels(state.words);
  const lessons = lessonsOnOffer(state);
  const number = currentLesson(state) ?? 0;
  const name = lessons[number - 1];
  const [place, shortPlace] = name ? labels.lessonOf({ number, count: lessons.length }) : ['', nothing];
  const title = name ? labels.lessonTitles[name] : labels.chooseLesson;
  const tick = (_: unknown, index: number) =>
    html`<i ?data-seen=${state.seenLessons.includes(index + 1)} ?data-current=${index + 1 === number}></i>`;
  const hasOnlyLessons = isMinimal || state.isSelfContained;
  return html`<button type="button" class="plain map-button" aria-haspopup="dialog"
    aria-label=${`${place} ${title}`.trim()} data-short=${shortPlace}
    @click=${(event: Event) => send({ kind: 'map', map: { at: controlRect(event), hasOnlyLessons } })}
    ><span class="map-ticks">${lessons.map(tick)}</span>
    <span class="map-words">${place} <b>${title}</b></span></button>`;
}
