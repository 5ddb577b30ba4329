// Lays out what limits a cluster physically. Racks and network splits get a divider: a heading above a broker's row.
// Bandwidth, disk space, throttles, log recovery and a follower's backlog are gauges: labelled bars at the bottom of a
// broker's row. A panel is the box of one replica's log, and `em` is the font size in px.

import type { BacklogView, BandwidthView, BrokerView, Question, RackView, SplitView } from '../../engine/view';
import { boardWords } from '../../text/labels/board';
import { resourceWords as text } from '../../text/labels/resource';
import { stageWords } from '../../text/labels/stage';
import { nodeName } from '../../text/phrases';
import { formatBytes, roundedMicros, wholeSeconds } from '../../text/quantity';
import type { Frame } from '../frame';
import { bottom, clamp, freeStretches, type Rect } from '../geometry';
import { LABEL_SAFETY, labelWidth, type StageContents } from './layout';
import { dedupeLabels } from './messages';
import type { PanelScene } from './replica';
import { fitRoleDetails } from './role';
import type { RowScene, StageScene } from './scene';
import { brokersOnStage, partitionsOnStage, partitionViews } from './selection';
import { racksOnStage } from './subjects';

/** A divider's `controls` are its buttons, with the story lines that they run. */
export interface Divider extends Pick<RackView, 'controls'> {
  rack?: string;
  title: string;
  state: string;
  description: string;
}

interface Gauge {
  /** Alternative labels, from the longest to the shortest. */
  wordings: string[];
  /** The filled parts of the bar, from 0 to 1. A second one is the share of replication. */
  shares: number[];
  color: 'accent' | 'warning' | 'error';
  /** The question that a click asks the engine. Without one, a click opens the broker's menu. */
  question?: Question;
}

/**
 * The dividers and gauges of each row. They decide how much space the rows need, so they are found before the layout.
 */
type Resources = { dividers: Divider[]; gauges: Gauge[] }[];

export interface ResourceScene extends StageScene {
  /** A rack's `area` spans its heading and its rows. */
  dividers: (Divider & { rect: Rect; area: Rect | null })[];
  gauges: (Gauge & { broker: number; rect: Rect; label: string; indent: number; description: string })[];
}

/** In em. */
const DIVIDER_HEIGHT = 2.1;
/** In em: roughly what the clients take beside the rows of a wide stage. */
const CLIENTS_WIDTH = 23;
const GAUGE = { height: 1.8, minWidth: 24, gap: 0.8 };
const MAX_GAUGE_LINES = 2;
const DISK_WARNING_SHARE = 0.8;

export function resourcesOf(frame: Frame): Resources {
  const brokers = brokersOnStage(frame);
  const racks = racksOnStage(frame);
  const { splits = [] } = frame.board;
  // A rack's own heading already says that it is cut off.
  const isWholeRack = (side: string[]) =>
    racks.some((rack) => `${rack.brokers.map((id) => `b${id}`).sort()}` === `${side.toSorted()}`);
  const drawnSplits = splits.filter(({ sides }) => !sides.some(isWholeRack));
  return brokers.map((broker, row) => {
    const splitsAbove = drawnSplits.filter((split) => rowsBelowSplit(split, brokers).includes(row));
    const newRacks = racks.filter(({ name }) => name === broker.rack && name !== brokers[row - 1]?.rack);
    return {
      dividers: [...splitsAbove.map(splitDivider), ...newRacks.map(rackDivider)],
      gauges: gaugesOf(frame, broker),
    };
  });
}

/**
 * The rows whose broker is on the other side than the one above. If there are none, the split is drawn above the first
 * row.
 */
function rowsBelowSplit(split: SplitView, brokers: BrokerView[]): number[] {
  // A side is 0 or 1, so `1 - side` is the opposite one. -1 means that the broker is on neither side.
  const sides = brokers.map(({ node }) => split.sides.findIndex((side) => side.includes(node)));
  const sideAbove = (row: number) => sides.slice(0, row).findLast((side) => side >= 0);
  const rows = sides.flatMap((side, row) => (side >= 0 && sideAbove(row) === 1 - side ? row : []));
  return rows.length > 0 ? rows : [0];
}

export function rackDivider({ name, state, isolated, controls }: RackView): Divider {
  const title = boardWords.rack({ rack: name });
  const states = [text.rackState[state], isolated && text.isolated].filter(Boolean);
  return { rack: name, title, state: states.join(', '), controls, description: [title, ...states].join(', ') };
}

function splitDivider({ sides, heal }: SplitView): Divider {
  const [firstSide = '', secondSide = ''] = sides.map((side) => side.map(nodeName).join(', '));
  const state = sides.map((side) => side.join(' ')).join(' | ');
  const description = text.splitDescription({ one: firstSide, other: secondSide });
  return { title: text.split, state, controls: [{ command: 'heal', line: heal }], description };
}

/** A broker's gauges, the most important first. A `halted` broker is down because its disk was full. */
function gaugesOf(frame: Frame, { id: broker, state, recovery, halted, disk, bandwidth, throttle }: BrokerView) {
  const { time } = frame.board;
  const gauges = [] as Gauge[];
  if (recovery) {
    const wordings = text.recovery({
      bytes: formatBytes(recovery.bytesLeft),
      micros: wholeSeconds(recovery.endsAt - time),
    });
    gauges.push({ wordings, shares: [1 - recovery.bytesLeft / recovery.bytes], color: 'warning' });
  }
  const partitions = partitionViews(frame, partitionsOnStage(frame));
  for (const { name: partition, replicas } of partitions) {
    const { backlog, logBytes = 0 } = replicas.find((replica) => replica.broker === broker) ?? {};
    if (!backlog || state === 'down') continue;
    const behind = (partitions.length > 1 ? `${partition}: ` : '') + text.behind({ bytes: formatBytes(backlog.bytes) });
    const wordings = [...outlookWordings(backlog, time).map((outlook) => `${behind}, ${outlook}`), behind];
    const color = backlog.outlook === 'not-catching-up' ? 'error' : 'warning';
    const question = { kind: 'backlog', partition, broker } as const;
    gauges.push({ wordings, shares: [logBytes / (logBytes + backlog.bytes)], color, question });
  }
  if (disk) {
    const share = Math.min(1, disk.used / disk.capacity);
    const usage = text.usage({ used: formatBytes(disk.used), capacity: formatBytes(disk.capacity) });
    const wordings = halted ? text.halted({ usage }) : [text.disk({ usage })];
    const color = share >= DISK_WARNING_SHARE ? 'warning' : 'accent';
    gauges.push({ wordings, shares: [share], color: halted ? 'error' : color, question: { kind: 'disk', broker } });
  }
  if (state === 'down') return gauges;
  const rates = [throttle?.leader, throttle?.follower].filter((rate) => typeof rate === 'number');
  if (rates.length > 0)
    gauges.push({ wordings: text.throttle({ rate: formatBytes(Math.min(...rates)) }), shares: [], color: 'accent' });
  return bandwidth && !recovery ? [...gauges, bandwidthGauge(bandwidth)] : gauges;
}

/**
 * Says whether and when a follower will catch up. `rate` is how fast it copies, and `writeRate` how fast the leader's
 * log grows.
 */
function outlookWordings({ outlook, rate, writeRate, endsAt, throttled, bottleneck }: BacklogView, time: number) {
  // A throttle limits a long average, so a few bursts can be faster. Their rate would seem to contradict the throttle's
  // gauge, so a burst gets only a wording without rates: the last of `notCatchingUp`, or `copiesInBursts`.
  const isBurst = throttled && rate > (bottleneck?.limit ?? rate);
  if (outlook === 'not-catching-up')
    return text.notCatchingUp({ rate: formatBytes(rate), writes: formatBytes(writeRate) }).slice(isBurst ? -1 : 0);
  if (endsAt === null) return [];
  return isBurst
    ? [stageWords.copiesInBursts({ micros: roundedMicros(endsAt - time) })]
    : text.catchingUp({ rate: formatBytes(rate), micros: wholeSeconds(endsAt - time) });
}

/** Shows the busiest of a broker's limited resources. */
function bandwidthGauge(bandwidth: BandwidthView): Gauge {
  const limited = (['networkOut', 'networkIn', 'disk'] as const).flatMap((kind) => {
    const { limit = 0, produce = 0, consume = 0, replication = 0 } = bandwidth[kind] ?? {};
    return limit > 0 ? { kind, limit, clients: (produce + consume) / limit, copying: replication / limit } : [];
  });
  const load = ({ clients, copying }: (typeof limited)[number]) => clients + copying;
  const { kind, limit, clients, copying } = limited.reduce((a, b) => (load(b) > load(a) ? b : a));
  const percents = { replication: Math.round(100 * copying), clients: Math.round(100 * clients) };
  const inUse = text.inUse({
    name: text.resources[kind],
    limit: formatBytes(limit),
    ...percents,
    used: percents.replication + percents.clients,
  });
  const idle = [text.idle({ name: text.resources[kind === 'disk' ? kind : 'both'], limit: formatBytes(limit) })];
  return { wordings: clients + copying > 0 ? inUse : idle, shares: [clients, copying], color: 'accent' };
}

export function withResourceSpace(contents: StageContents, resources: Resources): StageContents {
  const reserve: StageContents['reserve'] = (shape, width) => {
    const reserved = contents.reserve?.(shape, width);
    const rowWidth = width - (shape === 'wide' ? CLIENTS_WIDTH : 0) - (reserved?.quorumWidth ?? 0);
    const columns = Math.max(1, Math.floor(rowWidth / GAUGE.minWidth));
    const gaugeLines = resources.map(({ gauges }) => Math.min(MAX_GAUGE_LINES, Math.ceil(gauges.length / columns)));
    const dividerHeights = resources.map(({ dividers }) => dividers.length * DIVIDER_HEIGHT);
    return { ...reserved, dividerHeights, gaugeHeights: gaugeLines.map((lines) => lines * GAUGE.height) };
  };
  return { ...contents, reserve };
}

/**
 * Arranges as many gauges as fit in the strip at the bottom of a row. A label moves right, past arrows, if it fits
 * there.
 */
function placeGauges(gauges: Gauge[], row: RowScene, { layout: { em }, arrowBoxes }: StageScene) {
  const { broker, gaugeStrip: strip } = row;
  const height = GAUGE.height * em;
  const gap = GAUGE.gap * em;
  const lines = Math.round(strip.height / height);
  const columns = clamp(Math.ceil(gauges.length / lines), 1, Math.round(strip.width / (GAUGE.minWidth * em)));
  const width = (strip.width - gap) / columns - gap;
  const fits = (wording: string, space: number) => labelWidth(wording, em) * LABEL_SAFETY < space;
  return gauges.slice(0, columns * lines).map((gauge, index) => {
    const x = strip.x + gap + (index % columns) * (width + gap);
    const rect = { x, y: strip.y + Math.floor(index / columns) * height, width, height };
    const label = gauge.wordings.find((wording) => fits(wording, width)) ?? gauge.wordings.at(-1) ?? '';
    const place = freeStretches(rect, arrowBoxes).find((stretch) => fits(label, stretch.width)) ?? rect;
    const description = `${boardWords.broker({ id: broker.id })}: ${gauge.wordings[0]}`;
    return { ...gauge, broker: broker.id, rect, label, indent: place.x - x, description };
  });
}

/** If all the records in a log were sent with the same size, says so after the replica's role. */
function withRecordSize(panel: PanelScene | null): PanelScene | null {
  const [size, ...otherSizes] = new Set(panel?.records.map(({ view }) => view.size));
  if (panel === null || size === undefined || otherSizes.length > 0) return panel;
  const details = [...panel.roleDetails, text.sizeOfEach({ size: formatBytes(size) })];
  return { ...panel, roleDetails: fitRoleDetails(panel, details) };
}

export function withResources(scene: StageScene, resources: Resources): ResourceScene {
  const { em } = scene.layout;
  const height = DIVIDER_HEIGHT * em;
  const rows = scene.rows.map((row) => ({ ...row, replicas: row.replicas.map(withRecordSize) }));
  const dividers = rows.flatMap(({ card }, row) =>
    (resources[row]?.dividers ?? []).map((divider, index, all) => {
      const rect = { ...card, y: card.y - (all.length - index) * height, height };
      const lastCard = rows.findLast(({ broker }) => broker.rack === divider.rack)?.card;
      return { ...divider, rect, area: lastCard ? { ...rect, height: bottom(lastCard) - rect.y } : null };
    }),
  );
  const gauges = rows.flatMap((row, index) => placeGauges(resources[index]?.gauges ?? [], row, scene));
  // A large message shows its size. On the arrows of partitions for which it has no records, it says that it is the
  // same one.
  const messages = scene.messages.map((message) => {
    const { view, label } = message;
    if (!view.bytes || view.held || label) return message;
    const hasRecordsElsewhere = scene.messages.some((other) => other.view === view && other.glyph === 'records');
    const isEmptyPart = hasRecordsElsewhere && message.glyph !== 'records';
    return { ...message, label: isEmptyPart ? text.sameFetch : formatBytes(view.bytes) };
  });
  return { ...scene, rows, dividers, gauges, messages: dedupeLabels(messages) };
}
