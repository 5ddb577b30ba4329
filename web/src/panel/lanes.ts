// The lanes of the expanded time line: leader, ISR, offsets, clients and actions. The x axis is playback time, so a shortened
// wait is as short here as in playback. Positions are percentages, so nothing is measured. The open partition gets all lanes, and
// each other partition one line.
// A lane is one horizontal row; a band is a stretch of it during which the leader or the ISR stays the same.

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit/html.js';
import type { Band, Lane, LaneOffsets, Mark } from '../engine/view';
import { isSameStory } from '../model/branch';
import type { Send } from '../model/intent';
import { drawnLanes, VISIBLE_LANES } from '../model/lanes';
import { type PlaybackSchedule, pointAt, wallMsAt } from '../model/schedule';
import type { ShownRun, State } from '../model/state';
import { remOf } from '../render/sheet';
import { runName } from '../text/branch';
import { idList, formatSeconds } from '../text/quantity';
import {
  actSaid,
  clientSaid,
  findingSaid,
  forkSaid,
  isrSaid,
  laneSaid,
  leaderBand,
  leaderSaid,
  lineWords,
  offsetsSaid,
} from '../text/time_line';
import { EPOCH_COLOUR_COUNT } from '../tokens/tokens';
import { moveFocus } from './controls';
import { type LineMark, marks, toolbar } from './marks';

/** Row heights in px at the default font size. They scale with the font. */
export const heights = { leader: 18, isr: 18, offsets: 22, clients: 20, other: 16, acts: 22, axis: 16 } as const;
const BAND_HEIGHT = 14;
/** Heights within a compact lane: leader above, ISR below. */
const COMPACT_HEIGHTS = { leader: 6, isr: 2 } as const;
const AXIS_TICK_COUNT = 6;

/** The data of all lanes. `at` maps a moment to its share of the width. */
export interface LaneData {
  partition: string;
  lane: Lane | undefined;
  clients: readonly LineMark[];
  acts: readonly LineMark[];
  others: readonly { partition: string; row: number; lane: Lane | undefined }[];
  at: (mark: Mark) => number;
}

const cache = new WeakMap<ShownRun['lanes'], { of: readonly unknown[]; laneData: LaneData }>();

export function laneDataOf(shown: ShownRun, state: State): LaneData {
  const of = [shown.timeline, shown.schedule, state.branches];
  const known = cache.get(shown.lanes);
  if (known?.of.every((one, i) => one === of[i])) return known.laneData;
  const laneData = computeLaneData(shown, state);
  cache.set(shown.lanes, { of, laneData });
  return laneData;
}

function computeLaneData({ schedule, timeline, lanes, laneRows: rows }: ShownRun, state: State): LaneData {
  const at = (mark: Mark) => (schedule.durationMs === 0 ? 0 : wallMsAt(schedule, mark) / schedule.durationMs);
  const laneOf = (place: number) => lanes.lanes.find((lane) => lane.partition === place);
  const name = (place: number | null) => (place === null ? '' : (timeline.partitions[place] ?? ''));
  const placed = (mark: Mark, sign: string, says: string): LineMark => ({ ...mark, x: at(mark), sign, says });
  const clients = lanes.clients.filter(({ partition }) => partition === null || partition === rows.open);
  const shownActs = timeline.acts.filter(({ position }) => position >= timeline.begin.position);
  return {
    partition: name(rows.open),
    lane: rows.open === null ? undefined : laneOf(rows.open),
    clients: clients.map((mark) => placed(mark, mark.sign, clientSaid(mark))),
    acts: [
      ...shownActs.map((act) => placed(act, act.byHand ? 'by-hand' : 'told', actSaid(act.line, act.byHand, act.time))),
      ...timeline.findings.map((finding) => placed(finding, 'finding', findingSaid(finding))),
      ...forks(state).map(({ place, name }) => placed(place, 'fork', forkSaid(name, place.time))),
    ].sort((a, b) => a.x - b.x || a.position - b.position),
    others: drawnLanes(rows).map(({ place, row }) => ({ partition: name(place), row, lane: laneOf(place) })),
    at,
  };
}

/** The points where other branches fork from this one, and where this one forked. */
function forks({ branches, currentBranch: branch, story }: State): { place: Mark; name: string }[] {
  const ofThisStory = branches.filter((one) => isSameStory(one.story, story));
  const current = ofThisStory.find(({ id }) => id === branch);
  const parent = ofThisStory.find(({ id }) => id === current?.forkPoint?.from);
  const children = ofThisStory.flatMap((one) =>
    one.forkPoint?.from === branch ? [{ place: one.forkPoint, name: runName(one) }] : [],
  );
  return current?.forkPoint == null || parent === undefined
    ? children
    : [...children, { place: current.forkPoint, name: runName(parent) }];
}

export function lanes({ schedule, timeline, laneRows: rows }: ShownRun, laneData: LaneData, send: Send): TemplateResult {
  const { partition, lane, at } = laneData;
  const row = (kind: keyof typeof heights, name: TemplateResult | string, inner: unknown, hidden = false) =>
    html`<div class="lane ${kind}" data-lane=${kind}>
      <span class="lane-name" aria-hidden=${hidden ? 'true' : nothing}>${name}</span>
      <svg class="lane-line" height=${remOf(heights[kind])}>${inner}</svg>
    </div>`;
  return html`<div class="lane-folds" aria-hidden="true"><svg width="100%" height="100%">${shortenedWaits(schedule)}</svg></div>
    ${
      lane === undefined
        ? nothing
        : html`${row('leader', partitionName(partition), bandLane('leader', laneData, send), true)}
          ${row('isr', lineWords.isr, bandLane('isr', laneData, send), true)}
          ${row('offsets', lineWords.offsets, offsets(lane, at))}
          ${row('clients', lineWords.clients, marks(laneData.clients, lineWords.clientLane(partition), heights.clients, send), true)}`
    }
    ${rows.others.length === 0 ? nothing : others(rows.others.length, laneData, send)}
    ${row('acts', timeline.findings.length > 0 ? lineWords.actsAndFindings : lineWords.acts, marks(laneData.acts, lineWords.actLane, heights.acts, send), true)}
    ${row('axis', '', axis(schedule), true)}`;
}

/**
 * Turns states into intervals on the x axis (0 to 1), each of which lasts until the next. Neighbours with the same `keyOf` are
 * merged, and intervals without width are dropped.
 */
export function stretches<T extends Mark>(
  states: readonly T[],
  at: LaneData['at'],
  keyOf: (state: T) => unknown = (one) => one,
) {
  const visible = states
    .map((state) => ({ state, from: at(state) }))
    .filter(({ from }, i, all) => (all[i + 1]?.from ?? 1) > from);
  const changes = visible.filter(({ state }, i) => i === 0 || keyOf(state) !== keyOf(visible[i - 1]?.state as T));
  return changes.map((one, i) => ({ ...one, to: changes[i + 1]?.from ?? 1 }));
}

/** The text on a band of the lanes for the leader and the ISR. The order within an ISR has no meaning. */
const bandLabel = {
  leader: ({ leader, leaderEpoch }: Band) => leaderBand(leader, leaderEpoch),
  isr: ({ isr }: Band) => idList(isr.toSorted((a, b) => a - b)),
};

/** The CSS class that colours a band by its leader epoch. */
export const tone = ({ leader, leaderEpoch }: Band) =>
  leader === null ? 'nobody' : `epoch-${leaderEpoch % EPOCH_COLOUR_COUNT}`;

/** The lane for the leader or the ISR. Its bands are focusable like marks, and seek to their start. */
function bandLane(kind: 'leader' | 'isr', { lane, at, partition }: LaneData, send: Send): SVGTemplateResult {
  const all = stretches(lane?.bands ?? [], at, bandLabel[kind]);
  const states = all.map(({ state }) => state);
  const nodes = all.map(({ state, from, to }, i) => {
    const [label, interval] = [bandLabel[kind](state), { from: state.time, to: states[i + 1]?.time ?? null }];
    const says = kind === 'isr' ? isrSaid(label, interval) : leaderSaid(state.leader, state.leaderEpoch, interval);
    // A nested svg cuts off what does not fit.
    return svg`<svg class="band ${kind === 'isr' ? kind : tone(state)}" role="button" aria-label=${says} tabindex=${i === 0 ? 0 : -1}
      x=${percent(from)} width=${percent(to - from)} y=${remOf((heights.leader - BAND_HEIGHT) / 2)} height=${remOf(BAND_HEIGHT)}>
      <rect width="100%" height="100%" rx="2" />
      <text x=${remOf(6)} y=${remOf(BAND_HEIGHT - 3.5)} aria-hidden="true">${label}</text>
      <title>${says}</title>
    </svg>`;
  });
  return toolbar('bands', lineWords[`${kind}Lane`](partition), states, nodes, send);
}

/** Step charts of the log end offset and the high watermark. */
function offsets({ offsets }: Lane, at: (mark: Mark) => number): SVGTemplateResult {
  const all = stretches<LaneOffsets>(offsets, at);
  const low = Math.min(...all.map(({ state }) => state.highWatermark));
  const high = Math.max(...all.map(({ state }) => state.logEndOffset));
  const [top, range] = [3, heights.offsets - 6];
  const y = (offset: number) => remOf(top + (high === low ? range : (1 - (offset - low) / (high - low)) * range));
  const line = (kind: string, of: (state: LaneOffsets) => number) =>
    all.map(({ state, from, to }, i) => {
      const level = y(of(state));
      const before = all[i - 1];
      const previousLevel = before === undefined ? level : y(of(before.state));
      return svg`<line class=${kind} x1=${percent(from)} x2=${percent(to)} y1=${level} y2=${level} />
        ${previousLevel === level ? '' : svg`<line class=${kind} x1=${percent(from)} x2=${percent(from)} y1=${previousLevel} y2=${level} />`}`;
    });
  return svg`<g role="img" aria-label=${offsetsSaid(offsets)}>
    ${line('log-end', (state) => state.logEndOffset)}${line('high-watermark', (state) => state.highWatermark)}
    <title>${offsetsSaid(offsets)}</title>
  </g>`;
}

/** A compact lane for each other partition. Only visible ones are rendered. */
function others(count: number, { others, at }: LaneData, send: Send): TemplateResult {
  const scrolled = (event: Event) => {
    const box = event.currentTarget as HTMLElement;
    send({ kind: 'lane-rows', first: Math.floor(box.scrollTop / (box.scrollHeight / count)) });
  };
  const first = others[0]?.row ?? 0;
  const row = ({ partition, row, lane }: LaneData['others'][number]) =>
    html`<div class="lane other" data-lane="other" data-partition=${partition} .style=${`top: ${remOf(row * heights.other)}`}>
      <button type="button" class="lane-name" title=${partition} aria-label=${lineWords.showInFull(partition)} tabindex=${row === first ? 0 : -1}
        @click=${() => send({ kind: 'open-partition', partition })}>${partitionName(partition)}</button>
      <svg class="lane-line" height=${remOf(heights.other)} role="img" aria-label=${laneSaid(partition, lane?.bands ?? [])}>${lane && compactLane(lane, at)}</svg>
    </div>`;
  return html`<div class="other-lanes" role="group" aria-label=${lineWords.otherPartitions} .style=${`--rows: ${Math.min(VISIBLE_LANES + 0.5, count)}`} @scroll=${scrolled}
    @keydown=${(event: KeyboardEvent) => moveFocus(event, 'button', { ArrowUp: -1, ArrowDown: 1 })}>
    <div .style=${`height: ${remOf(count * heights.other)}`}>${others.map(row)}</div>
  </div>`;
}

/** When the name is truncated, the partition's number stays visible. */
function partitionName(partition: string): TemplateResult {
  const dash = partition.lastIndexOf('-');
  return html`<span class="partition" title=${partition}><span>${partition.slice(0, dash)}</span><span>${partition.slice(dash)}</span></span>`;
}

/** A compact lane: the leader above, and the ISR below. The ISR line is dashed where the ISR is below its largest size. */
function compactLane({ bands }: Lane, at: (mark: Mark) => number): SVGTemplateResult[] {
  const largestIsr = Math.max(...bands.map(({ isr }) => isr.length));
  const top = (heights.other - COMPACT_HEIGHTS.leader - COMPACT_HEIGHTS.isr - 1) / 2;
  const bar = ({ state, from, to }: ReturnType<typeof stretches<Band>>[number]) =>
    svg`<rect class="thin ${tone(state)}" x=${percent(from)} width=${percent(to - from)} y=${remOf(top)} height=${remOf(COMPACT_HEIGHTS.leader)} />`;
  const isrLine = ({ state, from, to }: ReturnType<typeof stretches<Band>>[number]) =>
    svg`<line class="thin-isr ${state.isr.length < largestIsr ? 'shrunk' : ''}" x1=${percent(from)} x2=${percent(to)} y1=${remOf(top + COMPACT_HEIGHTS.leader + 2)} y2=${remOf(top + COMPACT_HEIGHTS.leader + 2)} />`;
  return [...stretches(bands, at, bandLabel.leader).map(bar), ...stretches(bands, at, bandLabel.isr).map(isrLine)];
}

/** Shades the shortened waits across all lanes. */
function shortenedWaits(schedule: PlaybackSchedule): SVGTemplateResult[] {
  return schedule.segments
    .filter(({ mode }) => mode === 'fold')
    .map(({ startMs: starts, endMs: ends }) => {
      const [x, width] = [percent(starts / schedule.durationMs), percent((ends - starts) / schedule.durationMs)];
      return svg`<rect class="fold" x=${x} width=${width} height="100%" />`;
    });
}

/** Evenly spaced time labels. Their values are uneven, because waits are shortened. */
function axis(schedule: PlaybackSchedule): SVGTemplateResult[] {
  const labels = Array.from({ length: AXIS_TICK_COUNT }, (_, i) =>
    pointAt(schedule, (i / AXIS_TICK_COUNT) * schedule.durationMs),
  ).map((place) => (place === undefined ? '' : `${formatSeconds(place.time)} s`));
  return labels.flatMap((label, i) =>
    label === labels[i - 1]
      ? []
      : svg`<svg class="tick ${i % 2 === 0 ? '' : 'roomy'}" x=${percent(i / AXIS_TICK_COUNT)} overflow="visible">
          <line y2=${remOf(12)} /><text x=${remOf(3)} y=${remOf(12)}>${label}</text></svg>`,
  );
}

function percent(share: number): string {
  return `${Math.round(share * 100_000) / 1000}%`;
}
