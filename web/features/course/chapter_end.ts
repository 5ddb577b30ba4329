// The page that ends a chapter: three sentences to keep, and the way onward. The last one has the settings to take
// home, as has the end of the main route.

import { html, type TemplateResult } from 'lit/html.js';
import type { Chapter } from '../../src/engine/course';
import type { Intent, Send } from '../../src/model/store/intent';
import { button } from '../../src/panel/controls';
import { courseLabels } from '../../src/text/labels/course';
import type { Words } from '../../src/text/words';

const TO_CLUSTER: Intent = { kind: 'page', name: 'yourCluster', request: true };

/** The first four solve the course's last level. */
const SETTINGS = [
  ['copies', 'replication-factor=3'],
  ['minimum', 'min.insync.replicas=2'],
  ['unclean', 'unclean.leader.election.enable=false'],
  ['acks', 'acks=all'],
  ['idempotence', 'enable.idempotence=true'],
  ['racks', 'broker.rack'],
] as const;

export function chapterEnd(
  words: Words,
  chapter: Chapter,
  chapters: readonly Chapter[],
  openLevel: (name: string) => void,
  send: Send,
): TemplateResult {
  const labels = courseLabels(words);
  const number = chapters.indexOf(chapter) + 1;
  const next = chapters[number];
  const openNext = () => openLevel(next?.levels[0]?.name ?? '');
  const toNext = next && button(labels.nextChapter({ number: number + 1, title: next.title }), openNext, 'primary');
  return html`<div class="chapter-end">
    <p class="quiet">${labels.chapter({ number, title: chapter.title })}</p>
    <h2 id="course-title" tabindex="-1">${labels.keep}</h2>
    <ol class="keep">${chapter.keep.map((sentence) => html`<li>${sentence}</li>`)}</ol>
    ${next ? html`<p class="quiet">${labels.comesNext({ summary: next.summary })}</p>` : settingsToTakeHome(words)}
    ${onwardButtons(words, send, toNext)}
  </div>`;
}

export function routeEnd(words: Words, send: Send): TemplateResult {
  const labels = courseLabels(words);
  return html`<div class="chapter-end">
    <h2 id="course-title" tabindex="-1">${labels.routeEnd}</h2>
    <p class="quiet after-route">${labels.afterRoute}</p>
    ${settingsToTakeHome(words)} ${onwardButtons(words, send)}
  </div>`;
}

function onwardButtons(words: Words, send: Send, toNextChapter?: TemplateResult): TemplateResult {
  const labels = courseLabels(words);
  return html`<div class="onward-buttons">
    ${toNextChapter ?? button(labels.checkCluster, () => send(TO_CLUSTER), 'primary to-check')}
    ${button(labels.tryFreely, () => send({ kind: 'free-play' }))}
    ${button(labels.allLevels, () => send({ kind: 'page', name: 'learn', request: '' }))}
  </div>`;
}

function settingsToTakeHome(words: Words): TemplateResult {
  const labels = courseLabels(words);
  const entry = ([id, setting]: (typeof SETTINGS)[number]) =>
    html`<dt><code>${setting}</code></dt><dd>${labels.settings[id]}</dd>`;
  return html`<h3>${labels.takeHome}</h3><dl class="take-home">${SETTINGS.map(entry)}</dl>`;
}
