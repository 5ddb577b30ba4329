// The lanes of the expanded timeline. A lane is one horizontal row. The open partition, which the user is looking at,
// has lanes for its leader, ISR, offsets and clients; every other partition has one thin lane. A band is a stretch
// during which the leader or the ISR stays the same. A `LaneMark` is the symbol of one event. The x axis is playback
// time, so a wait that playback shortens is short here too. An x is a share of the width, from 0 to 1.

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit/html.js';
import { type PlaybackSchedule, pointAt } from '../../src/model/playback/schedule';
import { VISIBLE_LANES } from '../../src/model/run/lanes';
import type { Send } from '../../src/model/store/intent';
import type { ShownRun } from '../../src/model/store/state';
import type { LaneData } from '../../src/panel/lane_data';
import { moveFocus } from '../../src/panel/widgets';
import { remOf } from '../../src/render/sheet';
import { lanesLabels } from '../../src/text/labels/lanes';
import { formatSeconds } from '../../src/text/quantity';
import { leaderLabel } from '../../src/text/time_line';
import type { Words } from '../../src/text/words';
import { EPOCH_COLOUR_COUNT } from '../../src/tokens/tokens';
import type { Band, Lane, Place } from '../../types/view';
import { describe } from './lane_texts';
import { MARK_SHAPES, markRow, seekingToolbar } from './marks';

/** All lengths in this file are px at the default font size. `remOf` scales them with the font. */
const LANE_HEIGHTS = { leader: 18, isr: 18, offsets: 22, clients: 20, other: 16, acts: 22, axis: 16 };
const BAND = { height: 14 };
const THIN_LANE = { leaderY: 3.5, leaderHeight: 6, isrY: 11.5 };
const OFFSET_CHART_PADDING = 3;
const AXIS_TICK_COUNT = 6;
const AXIS_TICK = { height: 12, textX: 3 };

export function lanes(
  words: Words,
  { schedule, timeline, laneRows }: ShownRun,
  laneData: LaneData,
  send: Send,
): TemplateResult {
  const labels = lanesLabels(words);
  const { partition, lane, clients, acts, xOf } = laneData;
  // Screen readers skip a lane's name where its content has a fuller label.
  const row = (kind: keyof typeof LANE_HEIGHTS, name: unknown, content: unknown) =>
    html`<div class="lane ${kind}" data-lane=${kind}>
      <span class="lane-name" aria-hidden=${kind === 'offsets' ? nothing : 'true'}>${name}</span>
      <svg class="lane-line" height=${remOf(LANE_HEIGHTS[kind])}>${content}</svg>
    </div>`;
  const openPartitionRows = lane && [
    row('leader', partitionName(laneData), bands(words, 'leader', laneData, send)),
    row('isr', labels.isr, bands(words, 'isr', laneData, send)),
    row('offsets', labels.offsets, offsetChart(words, lane, xOf)),
    row(
      'clients',
      labels.clients,
      markRow(words, clients, labels.clientLane({ partition }), LANE_HEIGHTS.clients, send),
    ),
  ];
  return html`<div class="lane-folds" aria-hidden="true">
    <svg width="100%" height="100%">${shortenedWaits(schedule)}</svg>
  </div>
    ${openPartitionRows}
    ${
      laneRows.otherIndexes.length === 0
        ? nothing
        : otherPartitionList(words, laneRows.otherIndexes.length, laneData, send)
    }
    ${row(
      'acts',
      timeline.findings.length > 0 ? labels.actsAndViolations : labels.actions,
      markRow(words, acts, labels.actLane, LANE_HEIGHTS.acts, send),
    )}
    ${row('axis', '', timeAxis(schedule))}`;
}

/**
 * Gives each state the interval of x from its own start to the next state's. Neighbours with the same key are merged,
 * and empty intervals dropped.
 */
function intervalsOf<T extends Place>(states: readonly T[], xOf: LaneData['xOf'], keyOf?: (state: T) => string) {
  const visible = states
    .map((state) => ({ state, from: xOf(state), key: keyOf?.(state) ?? state }))
    .filter(({ from }, i, all) => (all[i + 1]?.from ?? 1) > from);
  const changes = visible.filter(({ key }, i) => key !== visible[i - 1]?.key);
  return changes.map(({ state, from }, i) => ({ state, from, to: changes[i + 1]?.from ?? 1 }));
}

/** The text on a band. The ISR is sorted, because its order has no meaning. */
const bandLabel = {
  leader: leaderLabel,
  isr: (words: Words, { isr }: Band) => words.idList(isr.toSorted((a, b) => a - b)),
};

const epochColourClass = ({ leader, leaderEpoch }: Band) =>
  leader === null ? 'nobody' : `epoch-${leaderEpoch % EPOCH_COLOUR_COUNT}`;

/** The bands of the leader's or the ISR's lane. Each is a button that seeks to its start. */
function bands(
  words: Words,
  kind: 'leader' | 'isr',
  { lane, xOf, partition }: LaneData,
  send: Send,
): SVGTemplateResult {
  const labelOf = (band: Band) => bandLabel[kind](words, band);
  const intervals = intervalsOf(lane?.bands ?? [], xOf, labelOf);
  const states = intervals.map(({ state }) => state);
  const nodes = intervals.map(({ state, from, to }, i) => {
    const label = labelOf(state);
    const endTime = states[i + 1]?.time;
    const description =
      kind === 'isr' ? describe.isr(words, label, state.time, endTime) : describe.leader(words, state, endTime);
    // Unlike a text of SVG, this label loses whole words if it does not fit.
    return svg`<svg class="band ${kind === 'isr' ? kind : epochColourClass(state)}" role="button"
      aria-label=${description} tabindex=${i === 0 ? 0 : -1}
      x=${percent(from)} width=${percent(to - from)} y=${remOf((LANE_HEIGHTS[kind] - BAND.height) / 2)}
      height=${remOf(BAND.height)}>
      <rect width="100%" height="100%" rx="2" />
      <foreignObject width="100%" height="100%" aria-hidden="true"
        >${html`<div class="band-label"><span>${label}</span></div>`}</foreignObject>
      <title>${description}</title>
    </svg>`;
  });
  return seekingToolbar('bands', lanesLabels(words).bandLane({ partition })[kind], states, nodes, send);
}

/** A step chart of the log end offset and the high watermark. */
function offsetChart(words: Words, { offsets }: Lane, xOf: LaneData['xOf']): SVGTemplateResult {
  const intervals = intervalsOf(offsets, xOf);
  const lowest = Math.min(...intervals.map(({ state }) => state.highWatermark));
  const highest = Math.max(...intervals.map(({ state }) => state.logEndOffset));
  const bottom = LANE_HEIGHTS.offsets - OFFSET_CHART_PADDING;
  const yOf = (offset: number) =>
    bottom - ((offset - lowest) / (highest - lowest || 1)) * (bottom - OFFSET_CHART_PADDING);
  const steps = (field: 'logEndOffset' | 'highWatermark') =>
    intervals.map(({ state, from, to }, i) => `${i === 0 ? `M${from} ` : 'V'}${yOf(state[field])}H${to}`).join('');
  return svg`<svg viewBox="0 0 1 ${LANE_HEIGHTS.offsets}" preserveAspectRatio="none" role="img"
    aria-label=${describe.offsets(words, offsets)}>
    <path class="log-end" d=${steps('logEndOffset')} /><path class="high-watermark" d=${steps('highWatermark')} />
    <title>${describe.offsets(words, offsets)}</title>
  </svg>`;
}

/**
 * A scrolling list of `count` thin lanes, of which only those near the view are drawn. Half a row shows that there are
 * more.
 */
function otherPartitionList(
  words: Words,
  count: number,
  { otherPartitions, xOf }: LaneData,
  send: Send,
): TemplateResult {
  const labels = lanesLabels(words);
  const onScroll = (event: Event) => {
    const { scrollTop, scrollHeight } = event.currentTarget as HTMLElement;
    send({ kind: 'lane-rows', first: Math.floor(scrollTop / (scrollHeight / count)) });
  };
  const rows = otherPartitions.map(
    ({ partition, id, row, lane }, i) =>
      html`<div class="lane other" data-lane="other" data-partition=${partition}
        .style=${`top: ${remOf(row * LANE_HEIGHTS.other)}`}>
        <button type="button" class="lane-name" title=${partition} aria-label=${labels.showInFull({ partition })}
          tabindex=${i === 0 ? 0 : -1}
          @click=${() => send({ kind: 'open-partition', partition })}>${partitionName({ partition, id })}</button>
        <svg class="lane-line" height=${remOf(LANE_HEIGHTS.other)} role="img"
          aria-label=${describe.thinLane(words, partition, lane?.bands ?? [])}>
          ${lane && thinLane(words, lane, xOf)}
        </svg>
      </div>`,
  );
  return html`<div class="other-lanes" role="group" aria-label=${labels.otherPartitions}
    .style=${`--rows: ${Math.min(VISIBLE_LANES + 0.5, count)}`}
    @scroll=${onScroll} @keydown=${(event: KeyboardEvent) => moveFocus(event, 'button', { ArrowUp: -1, ArrowDown: 1 })}>
    <div .style=${`height: ${remOf(count * LANE_HEIGHTS.other)}`}>${rows}</div>
  </div>`;
}

/** The partition's number has its own span, so that it stays visible when the topic's name is truncated. */
function partitionName({ partition, id }: Pick<LaneData, 'partition' | 'id'>): TemplateResult {
  return html`<span class="partition"
    title=${partition}><span>${id?.topic}</span><span>${id && `-${id.number}`}</span></span>`;
}

/** A bar for the leader, above a line for the ISR. The line is dashed where the ISR is below its largest size. */
function thinLane(words: Words, { bands }: Lane, xOf: LaneData['xOf']): SVGTemplateResult[] {
  const { leaderY, leaderHeight, isrY } = THIN_LANE;
  const largestIsr = Math.max(...bands.map(({ isr }) => isr.length));
  const leaderBars = intervalsOf(bands, xOf, (band) => leaderLabel(words, band)).map(
    ({ state, from, to }) =>
      svg`<rect class="thin ${epochColourClass(state)}" x=${percent(from)} width=${percent(to - from)}
        y=${remOf(leaderY)} height=${remOf(leaderHeight)} />`,
  );
  const isrLines = intervalsOf(bands, xOf, (band) => bandLabel.isr(words, band)).map(
    ({ state, from, to }) =>
      svg`<line class="thin-isr ${state.isr.length < largestIsr ? 'shrunk' : ''}" x1=${percent(from)} x2=${percent(to)}
        y1=${remOf(isrY)} y2=${remOf(isrY)} />`,
  );
  return [...leaderBars, ...isrLines];
}

/** Shades the waits that playback shortens, across all lanes. */
function shortenedWaits({ segments, durationMs }: PlaybackSchedule): SVGTemplateResult[] {
  const shade = ({ startMs, endMs }: (typeof segments)[number]) =>
    svg`<rect class="fold" x=${percent(startMs / durationMs)} width=${percent((endMs - startMs) / durationMs)}
      height="100%" />`;
  return segments.filter(({ mode }) => mode === 'skip').map(shade);
}

/** Evenly spaced labels of model time. A narrow window hides every second one, which has the class `roomy`. */
function timeAxis(schedule: PlaybackSchedule): unknown[] {
  const labels = Array.from({ length: AXIS_TICK_COUNT }, (_, i) => {
    const point = pointAt(schedule, (i / AXIS_TICK_COUNT) * schedule.durationMs);
    return point === undefined ? '' : `${formatSeconds(point.time)} s`;
  });
  const tick = (label: string, i: number) =>
    svg`<svg class="tick ${i % 2 === 0 ? '' : 'roomy'}" x=${percent(i / AXIS_TICK_COUNT)} overflow="visible">
      <line y2=${remOf(AXIS_TICK.height)} /><text x=${remOf(AXIS_TICK.textX)}
        y=${remOf(AXIS_TICK.height)}>${label}</text></svg>`;
  return labels.map((label, i) => (label === labels[i - 1] ? nothing : tick(label, i)));
}

const percent = (share: number) => `${Math.round(share * 100_000) / 1000}%`;

const bandSample = svg`<rect y="3" width="36" height="12" rx="2" />`;
/** The legend's symbols for everything but marks. */
const LEGEND_SAMPLES: Record<string, SVGTemplateResult> = {
  leader: bandSample,
  nobody: bandSample,
  isr: bandSample,
  offsets: svg`<path class="log-end" d="M10 13V4h26" /><path class="high-watermark" d="M0 13h22V4h14" />`,
  shrunk: svg`<rect class="thin epoch-0" y="4" width="36" height="6" />
    <path class="thin-isr" d="M0 13h16" /><path class="thin-isr shrunk" d="M16 13h20" />`,
  wait: svg`<rect x="12" width="12" height="18" />`,
};

export function laneLegend(words: Words): TemplateResult {
  const labels = lanesLabels(words);
  const sample = (sign: string) =>
    LEGEND_SAMPLES[sign] ?? svg`<g class="mark ${sign}" transform="translate(18 9)">${MARK_SHAPES[sign]}</g>`;
  const item = ([sign, meaning]: [string, string]) =>
    html`<li><svg class="sample ${sign}" width="36" height="18" viewBox="0 0 36 18"
      aria-hidden="true">${sample(sign)}</svg> <span>${meaning}</span></li>`;
  return html`<button type="button" class="legend-button" popovertarget="legend">${labels.legend}</button>
    <div id="legend" class="legend" popover role="note" aria-label=${labels.legendTitle}>
      <strong>${labels.legendTitle}</strong>
      <ul>${Object.entries(labels.symbols).map(item)}</ul>
    </div>`;
}
