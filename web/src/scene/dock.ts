// Countdown arcs ("docks"): parked requests, the session of a silent broker, and the time until a lagging follower
// leaves the ISR.

import type { Board, BrokerView, ParkedView, PartitionView } from '../engine/view';
import type { Thing } from '../model/thing';
import { duration, boardText as text } from '../text/board';
import { type Geometry, type Layout, middle, type Point, type ReplicaPlace, replicaKey, right } from './geometry';
import { beside, type LabelPlace } from './label';
import type { Ends } from './message';
import { nameOf } from './name';
import { type Route, round } from './route';
import { lagRuns, sessionRuns } from './timer';

export interface DockScene {
  key: string;
  thing: Thing;
  /** Without the time, which `dockLabel` appends. */
  label: string;
  labelShown: boolean;
  place: LabelPlace;
  /** Whether the label shows elapsed or remaining time. */
  counts: 'waited' | 'left' | null;
  selected: boolean;
  said: string;
  x: number;
  y: number;
  kind: ParkedView['kind'] | 'session' | 'lag';
  since: number;
  until: number;
}

/** Shorter waits (µs) are not shown. */
const leastWaited = 1_000;
/** Half an arc's width in px, at a font size of 13 px. */
export const dockHalf = 8;

export function dockLabel({ label, counts, since, until }: DockScene, time: number): string {
  const counted = counts === 'left' ? until - time : time - since;
  if (counts === null || (counts === 'waited' && counted < leastWaited)) return label;
  return text.counted(label, duration(Math.max(0, counted)));
}

export function docksOf(
  board: Board,
  parked: ParkedView,
  wayOf: (ends: Ends) => Route | null,
  layout: Layout,
): (DockScene & { ends: Ends; way: Route })[] {
  const hub = board.brokers.find((broker) => broker.id === parked.broker)?.node;
  if (!hub) return [];
  return parked.parts.flatMap((part) => {
    const ends = { hub, asker: parked.from, partition: part.partition };
    const way = wayOf(ends);
    if (!way) return [];
    const at = dockOn(way);
    const produces = parked.kind === 'produce';
    const words = produces ? text.waitsForHighWatermark(part.offset) : text.waitsForRecord(part.offset);
    const short = produces ? text.highWatermark(part.offset) : text.at(part.offset);
    return [
      {
        key: `${parked.key}|${part.partition}`,
        thing: { kind: 'parked', key: parked.key } as const,
        label: layout === 'narrow' ? short : words,
        counts: layout === 'narrow' ? null : ('waited' as const),
        labelShown: false,
        place: beside('right', dockHalf),
        selected: false,
        said: text.parkedSaid(nameOf(board, parked.from), parked.broker, words),
        x: round(at.x),
        y: round(at.y),
        kind: parked.kind,
        since: parked.since,
        until: parked.until,
        ends,
        way,
      },
    ];
  });
}

/** Places it on its own rail next to the receiver, so that two parked requests do not overlap. */
function dockOn({ corners }: Route): Point {
  const turn = corners.at(-2) ?? { x: 0, y: 0 };
  const before = corners.at(-3) ?? turn;
  const length = Math.hypot(before.x - turn.x, before.y - turn.y) || 1;
  const share = Math.min(12, length / 2) / length;
  return { x: turn.x + (before.x - turn.x) * share, y: turn.y + (before.y - turn.y) * share };
}

export const timersOf = (board: Board, geometry: Geometry): DockScene[] => [
  ...board.brokers.flatMap((broker) => sessionOf(board, broker, geometry)),
  ...board.partitions.flatMap((partition) => lagsOf(board, partition, geometry)),
];

function sessionOf(board: Board, broker: BrokerView, { heads, layout, overview, em }: Geometry): DockScene[] {
  const head = heads.get(broker.id);
  const { lastHeartbeat: since, sessionEnds: until } = broker;
  if (!head || since === null || until === null || !sessionRuns(board, broker)) return [];
  const wide = layout === 'wide' && !overview;
  // Name, state and label stand in one line where there is room for them.
  const named = wide && head.width > 13 * em;
  // In the stacked layout a replica's text fills the line, so the arc goes beside it.
  const at = overview
    ? { x: middle(head).x, y: head.y + 0.7 * em }
    : { x: wide ? right(head) - 1.4 * em : right(head) + 0.9 * em, y: wide ? head.y + 0.7 * em : middle(head).y };
  return [
    {
      ...timer({ kind: 'broker', id: broker.id }, since, until),
      key: `session|${broker.id}`,
      label: named ? text.session : '',
      labelShown: named,
      said: text.sessionEnds(duration(Math.max(0, until - board.time))),
      x: round(at.x),
      y: round(at.y),
      kind: 'session',
    },
  ];
}

function lagsOf(board: Board, partition: PartitionView, geometry: Geometry): DockScene[] {
  return partition.replicas.flatMap((replica) => {
    const place = geometry.replicas.get(replicaKey(partition.name, replica.broker));
    const { caughtUpAt: since, lagEnds: until } = replica;
    if (!place || since === null || until === null || !lagRuns(board, replica)) return [];
    return [
      {
        ...timer({ kind: 'replica', partition: partition.name, broker: replica.broker }, since, until),
        key: `lag|${replicaKey(partition.name, replica.broker)}`,
        said: text.lagEnds(replica.broker, duration(Math.max(0, until - board.time))),
        ...besideMembership(place, geometry.em),
        kind: 'lag' as const,
      },
    ];
  });
}

/** The style sheet reserves this space after the ISR label. */
const besideMembership = ({ panel }: ReplicaPlace, em: number): Point => ({
  x: round(right(panel) - 1.25 * em),
  y: round(panel.y + 1.3 * em),
});

function timer(thing: Thing, since: number, until: number): Omit<DockScene, 'key' | 'said' | 'x' | 'y' | 'kind'> {
  return {
    thing,
    label: '',
    labelShown: false,
    place: beside('left', dockHalf),
    counts: 'left',
    selected: false,
    since,
    until,
  };
}
