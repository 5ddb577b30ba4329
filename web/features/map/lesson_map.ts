// The map: a dialog that leads to each lesson of the tour, and to the stories on what the tour leaves out.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { currentLesson, type LessonName, lessonsOnOffer } from '../../src/model/run/tour_lessons';
import type { Intent, MapRequest } from '../../src/model/store/intent';
import type { Store } from '../../src/model/store/store';
import { button } from '../../src/panel/controls';
import { closeButton, moveFocus } from '../../src/panel/widgets';
import { placeNear } from '../../src/render/place_near';
import { mapLabels } from '../../src/text/labels/map';
import { pageLabels } from '../../src/text/labels/page';
import { isOnSite, sitePage } from '../../src/text/site_pages';
import { Modal } from '../shared/modal';
import style from './lesson_map.css?inline';

export const STORIES = {
  batch: 'the_life_of_a_batch',
  duplicates: 'response_lost_record_kept',
  committed: 'committed_record_is_not_committed_offset',
  lag: 'consumer_lag_is_not_replication_lag',
  followerReads: 'a_consumer_reads_from_the_follower_in_its_rack',
  unclean: 'unclean_election_loses_committed_records',
  controller: 'writes_do_not_pass_through_the_controller',
  copies: 'more_copies_survive_more_and_cost_more',
} as const;

const CLOSE: Intent = { kind: 'map', map: null };
/** The pause keeps the moment that the user saw. */
const DESCRIBE: Intent[] = [
  { kind: 'pause' },
  { kind: 'tab', tab: 'console', choice: { command: 'describe', kind: 'cluster', name: '' } },
];

/** Closes the map, and then carries out the choice. */
type Choose = (...intents: Intent[]) => void;

const entryWords = (title: unknown, topic: string) => html`<span><b>${title}</b> <small>${topic}</small></span>`;

function lessonList(store: Store, choose: Choose): TemplateResult {
  const { words, state } = store;
  const labels = mapLabels(words);
  const current = state.shownRun && currentLesson({ ...state, shownRun: state.shownRun });
  const entry = (name: LessonName, index: number) => {
    const number = index + 1;
    const isDone = state.seenLessons.includes(number);
    const done = isDone ? html` <span class="unseen">${labels.shown}</span>` : nothing;
    return html`<li><button type="button" class="map-entry" aria-current=${number === current ? 'step' : nothing}
      ?autofocus=${number === (current ?? 1)} @click=${() => choose({ kind: 'lesson', number })}>
      <span class="map-number" ?data-done=${isDone} aria-hidden="true">${isDone ? '✓' : number}</span>
      ${entryWords([pageLabels(words).lessonTitles[name], done], labels.lessonTopics[name])}</button></li>`;
  };
  return html`<section><h3>${labels.tour}</h3><ol>${lessonsOnOffer(state).map(entry)}</ol></section>`;
}

function storyList({ words, state }: Store, choose: Choose): TemplateResult {
  const labels = mapLabels(words);
  const entry = (key: keyof typeof STORIES) =>
    html`<li><button type="button" class="map-entry map-story" aria-current=${STORIES[key] === state.story?.name}
      @click=${() => choose({ kind: 'story', listing: { name: STORIES[key] }, keepsFreePlay: true })}
      >${entryWords(labels.storyTitles[key], labels.storyTopics[key])}</button></li>`;
  const keys = Object.keys(STORIES) as (keyof typeof STORIES)[];
  return html`<section><h3>${labels.beyondTour}</h3><ul>${keys.map(entry)}</ul></section>`;
}

/** Only the site has the essay. */
function lastRow({ words }: Store, hasSite: boolean, choose: Choose): TemplateResult {
  const labels = mapLabels(words);
  return html`<div class="map-links">
    ${button(labels.allStories, () => choose({ kind: 'find-story', open: true }), 'plain')}
    ${hasSite ? html`<a class="plain" href=${sitePage(words, 'learn/')}>${labels.essay}</a>` : nothing}
    ${button('kafka-topics --describe', () => choose(...DESCRIBE), 'plain')}
  </div>`;
}

export function mapContent(store: Store, { hasOnlyLessons }: MapRequest, hasSite: boolean): TemplateResult {
  const choose: Choose = (...intents) => {
    for (const intent of [CLOSE, ...intents]) store.send(intent);
  };
  const column = lessonsOnOffer(store.state).length;
  const steps = { ArrowDown: 1, ArrowUp: -1, ArrowRight: column, ArrowLeft: -column };
  const onKey = (event: KeyboardEvent) => moveFocus(event, '.map-entry, .map-links > *', steps);
  return html`<div class="map-content" @keydown=${onKey}>
    <h2 id="map-title" class="unseen">${mapLabels(store.words).title}</h2>
    ${closeButton(store.words, () => choose())}
    <div class="map-lists">${lessonList(store, choose)}${hasOnlyLessons ? nothing : storyList(store, choose)}</div>
    ${hasOnlyLessons ? nothing : lastRow(store, hasSite, choose)}
  </div>`;
}

export class LessonMap extends Modal {
  constructor(
    private readonly root: ShadowRoot,
    private readonly store: Store,
  ) {
    super(root, 'large-dialog', { name: 'map', style, onClose: () => store.send(CLOSE) });
    // Safari doesn't know `closedby`. The content fills the dialog, so only a click on the backdrop has this target.
    this.element.addEventListener('click', ({ target }) => target === this.element && store.send(CLOSE));
  }

  open(request: MapRequest): void {
    this.show(mapContent(this.store, request, isOnSite(this.root.host)));
    placeNear(this.element, request.at);
  }
}
