// The legend of the stage. Its samples have the stage's own looks.

import { html, render, svg, type TemplateResult } from 'lit/html.js';
import { type MarkLook, markPath } from '../scene/marks';
import { legendLabels } from '../text/labels/legend';
import type { Words } from '../text/words';
import type { BoxLook, PathLook } from '../tokens/looks';
import { icon } from './icon';
import { optionsFromLabels } from './widgets';

const sample = (look: BoxLook, text = '', corners = 'cell') =>
  html`<span class="st-sample look-${look} corners-${corners}">${text}</span>`;

const tag = (look: BoxLook, text: string) =>
  html`<span class="st-sample st-tag-sample look-${look} corners-chip">${text}</span>`;

const drawing = (...paths: [PathLook, string][]) =>
  html`<svg class="st-sample" viewBox="0 0 34 34">
    ${paths.map(([look, d]) => svg`<path class="path-${look}" d=${d} />`)}</svg>`;

const marks = (look: MarkLook, ...xs: number[]): [PathLook, string] => [
  look,
  xs.map((x) => markPath(look, { x, y: 5, width: 8, height: 24 })).join(''),
];

const TAPE_SAMPLES: Record<keyof ReturnType<typeof legendLabels>['tapes'], unknown> = {
  safe: drawing(marks('safeMark', 2, 13, 24)),
  waiting: drawing(marks('waitingMark', 2, 13, 24)),
  atRisk: drawing(marks('atRiskMark', 2, 13, 24)),
  lost: drawing(marks('lostMark', 2, 13, 24)),
  line: drawing(['water', 'M0 0H17V34H0Z'], marks('safeMark', 5), ['disc', 'M16 0h2v34h-2Z'], marks('waitingMark', 21)),
  behind: drawing(['break', 'M2 2l3 5l-3 5l3 5l-3 5l3 5l-3 5'], marks('dormantMark', 13, 24)),
  countdown: tag('countdown', '7 s'),
  told: drawing(marks('safeMark', 2), marks('atRiskMark', 13), marks('waitingMark', 24)),
  stalled: drawing(['faultStroke', 'M10 0V34M22 12v10M28 12v10']),
  overflow: tag('waitingCount', '+23'),
  leader: '★',
  arrow: drawing(['tapeFetchWire', 'M4 29H28V6H6m5-5l-5 5l5 5'], ['disc', 'M24 18a4 4 0 1 0 8 0a4 4 0 1 0-8 0Z']),
};

/** The sample that stands beside each explanation of `words.meanings`. */
const SAMPLES: Record<keyof ReturnType<typeof legendLabels>['meanings'], unknown> = {
  safe: sample('committed', 'C'),
  unsafe: sample('uncommitted', 'D'),
  atRisk: sample('atRisk', 'D'),
  lost: sample('lost', 'D'),
  rejected: sample('refused', 'D'),
  ring: sample('recordRing'),
  diverging: sample('diverging', 'D'),
  water: sample('water'),
  fetch: sample('slot'),
  inFlight: sample('uncommitted', 'E', 'chip'),
  isr: sample('inSync', '2', 'round'),
  outOfSync: sample('outOfSyncRow'),
  mayLead: '☆',
  gauge: '▰▰▱',
  disk: sample('failedDisk', '✕', 'chip'),
  split: '╍╍╍',
  fold: sample('committedFold', '+40', 'chip'),
  eligible: sample('eligible', '2', 'chip'),
  hole: sample('hole', '∅'),
  tile: sample('committed', '0★'),
};

/**
 * The popover has content only while it is open, so that a query for the stage's CSS classes does not find its samples.
 */
function fillPopover(words: Words, { target, newState }: ToggleEvent): void {
  const { meanings, tapes } = legendLabels(words);
  const lettered = optionsFromLabels(meanings).map(([name, meaning]) => [SAMPLES[name], meaning]);
  const ofTapes = optionsFromLabels(tapes).map(([name, meaning]) => [TAPE_SAMPLES[name], meaning]);
  // What is on the stage comes first.
  const hasTapes = ((target as Element).getRootNode() as ParentNode).querySelector('.st-tape') !== null;
  const entries = hasTapes ? [...ofTapes, ...lettered] : [...lettered, ...ofTapes];
  const shown = newState === 'open' ? entries : [];
  const rows = shown.map(([sample, meaning]) => html`<dt aria-hidden="true">${sample}</dt><dd>${meaning}</dd>`);
  render(rows, target as HTMLElement);
}

export const stageLegend = (words: Words): TemplateResult => html`
  <button type="button" class="way" popovertarget="stage-legend"
    aria-label=${legendLabels(words).title}>${icon('question')}<span>${legendLabels(words).title}</span></button>
  <dl id="stage-legend" class="stage-legend" popover aria-label=${legendLabels(words).title}
    @beforetoggle=${(event: ToggleEvent) => fillPopover(words, event)}></dl>`;
