// Lays out what limits a cluster physically. Racks and network splits get a heading above a broker's row. Bandwidth, disk space,
// throttles, log recovery and a follower's backlog are gauges (labelled bars) at the bottom of its row.

import type { Question } from '../../engine/question';
import type { BrokerView, RackView, SplitView } from '../../engine/view';
import { boardText } from '../../text/board';
import { nodeName } from '../../text/quantity';
import { amount, resourceText as text } from '../../text/resources';
import type { Frame } from '../frame';
import { bottom, type Rect } from '../geometry';
import { textWidth } from '../text_width';
import { type StageContents, smallText } from './layout';
import { dedupeLabels } from './messages';
import type { StageScene } from './scene';
import { brokersOnStage, partitionsOnStage, viewsOf } from './selection';
import { racksOnStage } from './subjects';

/** The heading of a rack or of a split, with the story lines that its buttons run. */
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
  tone: 'accent' | 'warning' | 'error';
  /** What a click asks. Without it, a click opens the broker's menu. */
  question?: Question;
}

export interface ResourceScene extends StageScene {
  /** A rack's `area` spans its heading and its rows. */
  dividers: (Divider & { rect: Rect; area: Rect | null })[];
  gauges: (Gauge & { broker: number; rect: Rect; label: string; description: string })[];
}

/** In em: the heights of a heading and of a gauge, and a gauge's minimum width. */
const [DIVIDER, GAUGE, GAUGE_WIDTH] = [2.1, 1.8, 24];
const MAX_GAUGE_LINES = 2;

export function rackDivider({ name, state, isolated, controls }: RackView): Divider {
  const [title, states] = [boardText.rack(name), [text.rackState[state], isolated && text.isolated].filter(Boolean)];
  return { rack: name, title, state: states.join(', '), controls, description: [title, ...states].join(', ') };
}

function splitDivider({ sides, heal }: SplitView): Divider {
  const [one = '', other = ''] = sides.map((side) => side.map(nodeName).join(', '));
  const state = sides.map((side) => side.join(' ')).join(' | ');
  return {
    title: text.split,
    state,
    controls: [{ command: 'heal', line: heal }],
    description: text.splitSaid(one, other),
  };
}

/** For each row, the headings above it: where the side of a split changes, and where a rack begins. */
function dividersOf(frame: Frame, brokers: BrokerView[]): Divider[][] {
  const [racks, { splits = [] }] = [racksOnStage(frame), frame.board];
  // A rack's own heading already says that it is cut off.
  const isRack = (side: string[]) =>
    racks.some((rack) => `${rack.brokers.map((id) => `b${id}`).sort()}` === `${side.toSorted()}`);
  // The rows that get a split's heading: those where the side (0 or 1) changes, or else the first row.
  const headingRowsOf = (split: SplitView) => {
    const sides = brokers.map(({ node }) => split.sides.findIndex((side) => side.includes(node)));
    const previous = (row: number) => sides.slice(0, row).findLast((side) => side >= 0);
    const rows = sides.flatMap((side, row) => (side >= 0 && previous(row) === 1 - side ? row : []));
    return split.sides.some(isRack) ? [] : rows.length > 0 ? rows : [0];
  };
  return brokers.map(({ rack }, row) => [
    ...splits.filter((split) => headingRowsOf(split).includes(row)).map(splitDivider),
    ...racks.filter(({ name }) => name === rack && rack !== brokers[row - 1]?.rack).map(rackDivider),
  ]);
}

/** A broker's gauges, the most important first. */
function gaugesOf(
  frame: Frame,
  { id: broker, state, recovery, halted, disk, bandwidth, throttle }: BrokerView,
): Gauge[] {
  const [{ time }, gauges] = [frame.board, [] as Gauge[]];
  if (recovery) {
    const wordings = text.recovery(recovery.bytesLeft, recovery.endsAt - time);
    gauges.push({ wordings, shares: [1 - recovery.bytesLeft / recovery.bytes], tone: 'warning' });
  }
  const partitions = viewsOf(frame, partitionsOnStage(frame));
  for (const { name: partition, replicas } of partitions) {
    const { backlog, logBytes = 0 } = replicas.find((replica) => replica.broker === broker) ?? {};
    if (!backlog || state === 'down') continue;
    const { bytes, outlook, rate, writeRate, endsAt } = backlog;
    const isLosing = outlook === 'not-catching-up';
    const details = isLosing
      ? text.notCatchingUp(rate, writeRate)
      : endsAt === null
        ? []
        : text.catchingUp(rate, endsAt - time);
    const behind = (partitions.length > 1 ? `${partition}: ` : '') + text.behind(bytes);
    const wordings = [...details.map((detail) => `${behind}, ${detail}`), behind];
    const question = { kind: 'backlog', partition, broker } as const;
    gauges.push({
      wordings,
      shares: [logBytes / (logBytes + bytes)],
      tone: isLosing ? 'error' : 'warning',
      question,
    });
  }
  if (disk) {
    const [share, usage] = [Math.min(1, disk.used / disk.capacity), text.usage(disk.used, disk.capacity)];
    const tone = halted ? 'error' : share >= 0.8 ? 'warning' : 'accent';
    gauges.push({
      wordings: text[halted ? 'halted' : 'disk'](usage),
      shares: [share],
      tone,
      question: { kind: 'disk', broker },
    });
  }
  if (state === 'down') return gauges;
  const rates = [throttle?.leader, throttle?.follower].filter((rate) => typeof rate === 'number');
  if (rates.length > 0) gauges.push({ wordings: text.throttle(Math.min(...rates)), shares: [], tone: 'accent' });
  return bandwidth && !recovery ? [...gauges, bandwidthGauge(bandwidth)] : gauges;
}

/** Shows the busiest of a broker's limited resources. */
function bandwidthGauge(bandwidth: NonNullable<BrokerView['bandwidth']>): Gauge {
  const limited = (['networkOut', 'networkIn', 'disk'] as const).flatMap((kind) => {
    const { limit = 0, produce = 0, consume = 0, replication = 0 } = bandwidth[kind] ?? {};
    return limit > 0 ? { kind, limit, clients: (produce + consume) / limit, copying: replication / limit } : [];
  });
  const { kind, limit, clients, copying } = limited.reduce((a, b) =>
    b.clients + b.copying > a.clients + a.copying ? b : a,
  );
  const wordings =
    clients + copying > 0
      ? text.inUse(text.resources[kind], limit, Math.round(100 * copying), Math.round(100 * clients))
      : text.idle(text.resources[kind === 'disk' ? kind : 'both'], limit);
  return { wordings, shares: [clients, copying], tone: 'accent' };
}

/** Adds the space for headings and gauges. */
export function withResourceSpace(contents: StageContents, frame: Frame): StageContents {
  const { brokers } = brokersOnStage(frame);
  const above = dividersOf(frame, brokers).map(({ length }) => length * DIVIDER);
  const counts = brokers.map((broker) => gaugesOf(frame, broker).length);
  const reserve: StageContents['reserve'] = (shape, width) => {
    const inner = contents.reserve?.(shape, width);
    // On a wide stage, clients take about 23 em beside the rows.
    const columns = Math.max(1, Math.floor((width - (shape === 'wide' ? 23 : 0) - (inner?.aside ?? 0)) / GAUGE_WIDTH));
    return {
      ...inner,
      above,
      gauges: counts.map((count) => Math.min(MAX_GAUGE_LINES, Math.ceil(count / columns)) * GAUGE),
    };
  };
  return { ...contents, reserve };
}

export function withResources(scene: StageScene, frame: Frame): ResourceScene {
  const [{ rows }, { em }] = [scene, scene.layout];
  const dividers = dividersOf(frame, brokersOnStage(frame).brokers).flatMap((all, row) =>
    all.map((divider, index) => {
      const card = rows[row]?.card as Rect;
      const rect = { ...card, y: card.y - (all.length - index) * DIVIDER * em, height: DIVIDER * em };
      const last = rows.findLast(({ broker }) => broker.rack === divider.rack)?.card;
      return { ...divider, rect, area: last ? { ...rect, height: bottom(last) - rect.y } : null };
    }),
  );
  const gauges = rows.flatMap(({ broker, gauges: strip }) => {
    const [all, lines] = [gaugesOf(frame, broker), Math.round(strip.height / (GAUGE * em))];
    const columns = Math.max(1, Math.min(Math.ceil(all.length / lines), Math.round(strip.width / (GAUGE_WIDTH * em))));
    const width = (strip.width - 0.8 * em) / columns - 0.8 * em;
    return all.slice(0, columns * lines).map((gauge, index) => {
      const x = strip.x + 0.8 * em + (index % columns) * (width + 0.8 * em);
      const rect = { x, y: strip.y + Math.floor(index / columns) * GAUGE * em, width, height: GAUGE * em };
      const label =
        gauge.wordings.find((words) => textWidth(words, smallText(em)) * 1.04 < width) ?? gauge.wordings.at(-1) ?? '';
      return {
        ...gauge,
        broker: broker.id,
        rect,
        label,
        description: `${boardText.broker(broker.id)}: ${gauge.wordings[0]}`,
      };
    });
  });
  // A large message shows its size. If it is drawn in several columns, the one with records gets the label.
  const messagesWithSizes = scene.messages.map((one) => {
    const main = scene.messages.find(({ view, recordLabels }) => view === one.view && recordLabels.length > 0) ?? one;
    return one.view.bytes && one === main ? { ...one, label: one.label || amount(one.view.bytes) } : one;
  });
  return { ...scene, dividers, gauges, messages: dedupeLabels(messagesWithSizes) };
}
