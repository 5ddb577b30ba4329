// Fetches the lanes of the time line. A lane is one partition's history: its leader and ISR, and for the open partition its offsets.

import type { Lanes } from '../engine/view';
import type { Run } from './run';
import { type PlaybackSchedule, pointAt } from './schedule';

/** The resolution: changes within one of this many columns are merged. */
const COLUMNS = 640;
/** Symbols for client events within this many columns are merged. */
const COLUMNS_PER_MARK = 4;
/** How many other partitions are visible at once. Their neighbours are fetched too, for scrolling. */
export const VISIBLE_LANES = 3;
const EXTRA_LANES_PER_SIDE = 3;

/** Partitions by their index in the time line. */
export interface LaneRows {
  /** Drawn in full. */
  open: number | null;
  /** Partitions of later topics with the same name; their lanes continue the open one. */
  successors: readonly number[];
  /** One line each, below one another; only the visible ones are fetched. */
  others: readonly number[];
  /** The first of the others that is visible. */
  first: number;
}

export function laneRowsOf(partitions: readonly string[], open: string | null, first: number): LaneRows {
  const place = open === null ? -1 : partitions.indexOf(open);
  const successors = [...partitions.keys()].filter((other) => other > place && partitions[other] === open);
  const others = [...partitions.keys()].filter((other) => partitions[other] !== open);
  const parts = partitions.map((name) => name.match(/^(.*)-(\d+)$/) ?? [name, name, '0']);
  const [topic, number] = [(i: number) => parts[i]?.[1] ?? '', (i: number) => Number(parts[i]?.[2])];
  others.sort((a, b) => topic(a).localeCompare(topic(b), 'en') || number(a) - number(b));
  return {
    open: place < 0 ? null : place,
    successors,
    others,
    first: Math.max(0, Math.min(first, others.length - VISIBLE_LANES)),
  };
}

/** The other partitions whose lanes are drawn, each with its index in the time line (`place`) and its row on screen. */
export function drawnLanes({ others, first }: LaneRows): readonly { place: number; row: number }[] {
  const from = Math.max(0, first - EXTRA_LANES_PER_SIDE);
  return others.slice(from, first + VISIBLE_LANES + EXTRA_LANES_PER_SIDE).map((place, i) => ({ place, row: from + i }));
}

export function lanesOf(run: Run, schedule: PlaybackSchedule, rows: LaneRows): Lanes {
  // Two numbers for each column edge: its model time, and the lowest position it may have.
  const edges = new Float64Array(2 * (COLUMNS + 1));
  for (let column = 0; column <= COLUMNS; column++) {
    const place = pointAt(schedule, (column / COLUMNS) * schedule.durationMs);
    edges[2 * column] = Math.floor(place?.time ?? 0);
    edges[2 * column + 1] = place?.minPosition ?? 0;
  }
  const full = Uint32Array.from(rows.open === null ? [] : [rows.open, ...rows.successors]);
  const others = Uint32Array.from(drawnLanes(rows), ({ place }) => place);
  return joinRecreatedTopic(run.session.lanes(edges, COLUMNS_PER_MARK, full, others), rows);
}

/** A topic that was deleted and created again is drawn as one lane. */
export function joinRecreatedTopic(all: Lanes, { open, successors }: LaneRows): Lanes {
  if (open === null || successors.length === 0) return all;
  const isOpen = ({ partition }: { partition: number | null }) =>
    partition !== null && [open, ...successors].includes(partition);
  const parts = all.lanes.filter(isOpen);
  const lane = {
    partition: open,
    bands: parts.flatMap(({ bands }) => bands),
    offsets: parts.flatMap(({ offsets }) => offsets),
  };
  return {
    lanes: [lane, ...all.lanes.filter((other) => !isOpen(other))],
    clients: all.clients.map((mark) => (isOpen(mark) ? { ...mark, partition: open } : mark)),
  };
}
