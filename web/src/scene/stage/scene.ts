// The stage as data: brokers are rows, partitions are columns, offsets run to the right.

import type { BrokerView, PartitionView, ProcessState } from '../../engine/view';
import { isInternal } from '../../model/partition_name';
import { MOST_BROKERS, MOST_PARTITIONS } from '../../model/picture';
import { boardText } from '../../text/board';
import { nodeName } from '../../text/quantity';
import { stageText as text } from '../../text/stage';
import { columnsOf } from '../columns';
import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import { lengthOf } from '../length';
import { brokerState } from '../replica';
import { type ArrowScene, arrowsOf } from './arrows';
import { type ClientsScene, clientsScene } from './clients';
import { gridOf } from './grid';
import { type Cast, type Room, type RowPlace, type StageLayout, smallText, stageLayout } from './layout';
import { type MoverScene, moversOf } from './movers';
import { type PanelScene, panelScene } from './replica';
import { hasSign, isLit } from './subjects';
import { type WaitScene, waitsOf } from './waits';

export interface HeadingScene {
  partition: PartitionView;
  rect: Rect;
  facts: string;
  warns: boolean;
}

export interface RowScene extends RowPlace {
  broker: BrokerView;
  /** What is wrong with it, in words. */
  state: string;
  rack: string;
  verb: keyof typeof text.verbs | null;
  lit: boolean;
  /** One for each column; null where the broker has no replica of that partition. */
  replicas: (PanelScene | null)[];
}

export interface StageScene extends ClientsScene {
  layout: StageLayout;
  headings: HeadingScene[];
  /** Partitions that have no room, and the one that a click brings in. */
  more: { count: number; next: string } | null;
  rows: RowScene[];
  arrows: ArrowScene[];
  movers: MoverScene[];
  waits: WaitScene[];
  /** Which signs the headline speaks of. */
  lit: string[];
}

/** A large cluster's board has only the partitions that were asked for; the time line names all. */
function allPartitions({ board, timeline: { partitions } }: Frame): readonly string[] {
  const all = board.topics.length === 0 ? board.partitions.map(({ name }) => name) : partitions;
  return [...all.filter((name) => !isInternal(name)), ...all.filter(isInternal)];
}

/**
 * Up to `count` neighbouring partitions, among them the one that the person or the caption has turned to. A partition of an
 * internal topic comes only when it is turned to, and takes the last column.
 */
export function partitionsOnStage(frame: Frame, count = MOST_PARTITIONS): string[] {
  const all = allPartitions(frame);
  const wanted = (all.includes(frame.openPartition ?? '') ? [frame.openPartition ?? ''] : frame.focus).filter((name) =>
    all.includes(name),
  );
  const own = all.every(isInternal) ? all : all.filter((name) => !isInternal(name));
  const internal = wanted.filter((name) => !own.includes(name)).slice(0, 1);
  const columns = count - internal.length;
  if (columns === 0) return internal;
  const index = wanted.map((name) => own.indexOf(name)).find((found) => found >= 0) ?? 0;
  const first = Math.max(0, Math.min(index - (index % columns), own.length - columns));
  return [...own.slice(first, first + columns), ...internal];
}

const viewsOf = ({ board }: Frame, names: readonly string[]) =>
  names.flatMap((wanted) => board.partitions.find(({ name }) => name === wanted) ?? []);

/** All brokers; of a large cluster those that hold what is on the stage. */
function brokersOnStage(frame: Frame): { brokers: BrokerView[]; partitions: number } {
  const all = columnsOf(frame.board);
  if (all.length <= MOST_BROKERS) return { brokers: all, partitions: partitionsOnStage(frame).length };
  const holders = viewsOf(frame, partitionsOnStage(frame, 1)).flatMap(({ replicas }) =>
    replicas.map(({ broker }) => broker),
  );
  return { brokers: holders.length === 0 ? all : all.filter(({ id }) => holders.includes(id)), partitions: 1 };
}

export function castOf(frame: Frame): Cast {
  const { brokers, partitions } = brokersOnStage(frame);
  return {
    brokers: brokers.length,
    partitions,
    hasConsumers: frame.board.consumers.length > 0,
    canAct: frame.canAct,
    live: frame.live,
  };
}

export function stageScene(frame: Frame, room: Room): StageScene {
  return composeStage(frame, room, castOf(frame), clientsScene);
}

export function composeStage<Clients extends ClientsScene>(
  frame: Frame,
  room: Room,
  cast: Cast,
  placeClients: (...args: Parameters<typeof clientsScene>) => Clients,
): StageScene & Clients {
  const layout = stageLayout(room, cast);
  const names = partitionsOnStage(frame, layout.headings.length);
  const partitions = viewsOf(frame, names);
  const rows = brokersOnStage(frame).brokers.map((broker, row): RowScene => {
    const place = layout.rows[row] as RowPlace;
    const replicas = partitions.map((partition, column) => {
      const replica = partition.replicas.find((one) => one.broker === broker.id);
      const panel = place.panels[column] as Rect;
      if (replica === undefined) return null;
      return panelScene(
        frame,
        { partition, replica, broker, row, panel, grid: gridOf(partition, panel, layout, frame.focus) },
        layout.em,
      );
    });
    return { ...place, ...brokerWords(frame, broker), broker, replicas };
  });
  const panels = rows.flatMap(({ replicas }) => replicas.filter((panel) => panel !== null));
  const cards = new Map(rows.map(({ broker, card }) => [broker.node, card]));
  const clients = placeClients(frame, layout, cards, names);
  const setting = { frame, layout, panels, clients, cards };
  const arrows = arrowsOf(setting);
  const all = allPartitions(frame);
  const next = all[(all.indexOf(names.at(-1) ?? '') + 1) % all.length];
  const more = next === undefined || all.length === names.length ? null : { count: all.length - names.length, next };
  return {
    ...clients,
    layout,
    headings: partitions.map((partition, column) =>
      headingOf(partition, layout.headings[column] as Rect, layout.em, more !== null),
    ),
    more,
    rows,
    arrows,
    movers: moversOf(setting, arrows),
    waits: waitsOf(setting),
    lit: (['fetches', 'high-watermark', 'isr'] as const).filter((sign) => hasSign(frame, sign)),
  };
}

function headingOf(partition: PartitionView, rect: Rect, em: number, hasMore: boolean): HeadingScene {
  const members = partition.isr.toSorted((a, b) => a - b);
  const { leader, underMinIsr, effectiveMinInsyncReplicas: needed } = partition;
  const wordings = text.isr(members).map((words, index) => {
    const warning = leader === null ? boardText.noLeader : underMinIsr && text.tooFew(needed)[index];
    return [members.length === 0 ? text.isr([])[1] : words, warning].filter(Boolean).join(' · ');
  });
  const room = rect.width - (hasMore ? 5.5 : 2) * em - lengthOf(partition.name, smallText(em), { mono: true });
  const facts = wordings.find((words) => lengthOf(words, smallText(em)) < room) ?? wordings.at(-1) ?? '';
  return { partition, rect, facts, warns: leader === null || underMinIsr };
}

export const verbFor = (state: ProcessState): RowScene['verb'] =>
  state === 'down' ? 'start' : state === 'paused' ? 'resume' : 'crash';

function brokerWords(frame: Frame, broker: BrokerView): Pick<RowScene, 'state' | 'rack' | 'verb' | 'lit'> {
  const { board, live, canAct } = frame;
  // Arrows show the connections between brokers; the others are put into words.
  const links = (['cut', 'held', 'slow'] as const).flatMap((state) => {
    const ends = board.links
      .filter((link) => link.state === state)
      .flatMap(({ from, to }) => (from === broker.node ? to : to === broker.node ? from : []));
    const others = [...new Set(ends)].filter((node) => !/^b\d+$/.test(node));
    return others.length === 0 || (live && state === 'slow')
      ? []
      : `${text.links[state]} ${others.map(nodeName).join(', ')}`;
  });
  return {
    state: broker.state === 'down' ? text.down : [brokerState(broker), ...links].filter(Boolean).join(', '),
    rack: broker.rack !== null && hasSign(frame, 'racks') ? boardText.rack(broker.rack) : '',
    verb: canAct ? verbFor(broker.state) : null,
    lit: isLit(frame, broker.node),
  };
}
