// Joins each tape with its column, and each of its replicas with a row. This holds for as long as the board does.

import type { Isr } from '../../../types/explain';
import type { BrokerView, LinkState, PartitionView, ReplicaView, Tape, TapeReplica } from '../../../types/view';
import { acksInUse } from '../../model/subjects/draft';
import type { Frame } from '../frame';
import { middle, type Rect } from '../geometry';
import { faultyLinks, linkState } from '../message';
import { describedClient, shownNotes, stageOf } from '../parts/described';
import { laneOffset } from '../parts/lanes';
import type { Note } from '../parts/notes';
import { prospectOf } from '../parts/outlook';
import type { Prospect, StagePlan } from '../parts/plan';
import { isLayerDrawn } from '../parts/subjects';
import { countdownLabels, prospectLabels, type RowLabel, rowLabels } from './labels';
import { type Column, ROW, type TapeLayout } from './layout';
import { markHeight } from './strip';

/** A replica in its broker's row. */
export interface Cell {
  broker: BrokerView;
  replica: TapeReplica;
  view: ReplicaView;
  row: Rect;
  isInIsr: boolean;
  /** Of the link to the broker that it fetches from. */
  fault: LinkState | null;
  /** Nothing hinders its fetches. */
  isFetching: boolean;
  labels: RowLabel[];
  /** Empty if there are more than three tapes, or several whose rows are too low for it. */
  role: Note[];
  prospect: Prospect | undefined;
}

export interface PlacedTape {
  plan: StagePlan;
  layout: TapeLayout;
  tape: Tape;
  partition: PartitionView;
  isr: Isr | undefined;
  column: Column;
  cells: Cell[];
  lanes: ReturnType<typeof lanesOf>;
  /** The replaced leader that the producer still writes to. The tape is then not what the producer sees. */
  staleTarget: BrokerView | undefined;
}

const isSilent = ({ state }: BrokerView) => state === 'down' || state === 'paused';

/** Another broker leads now, but this one doesn't know, and still takes writes. */
export const isStaleLeader = ({ broker, view }: Cell): boolean =>
  view.roleStatus === 'believes-to-lead' && !view.isRecordedLeader && !isSilent(broker);

/** Any other broker, such as one that was just resumed, hears of an election within a moment. */
const mayStayUnaware = (frame: Frame, { node }: BrokerView) =>
  frame.board.controllers.some(({ state }) => state !== 'running') ||
  faultyLinks(frame).some(({ from, to }) => from === node || to === node);

function staleTargetOf(frame: Frame, { name, leader }: PartitionView, cells: readonly Cell[]): BrokerView | undefined {
  if (leader === null || !cells.some(isStaleLeader)) return undefined;
  const usedAcks = acksInUse(frame.board);
  const inUse = frame.board.producers.filter(({ acks, state }) => acks === usedAcks && !state);
  const [target, ...others] = inUse.flatMap(
    ({ node }) => describedClient(frame, node)?.contacts?.find((it) => it.partition === name)?.broker ?? [],
  );
  const isOnlyTarget = others.every((id) => id === target);
  const stale = cells.find((cell) => isOnlyTarget && cell.broker.id === target && isStaleLeader(cell))?.broker;
  return stale && mayStayUnaware(frame, stale) ? stale : undefined;
}

/** The column's lanes. Each crosses the rows at `x`, and enters the row of its source at `y`. */
function lanesOf(column: Column, cells: readonly Cell[], em: number) {
  const rows = cells.map(({ row }) => row);
  return cells.flatMap((follower) => {
    const source = cells.find(({ broker }) => broker.id === follower.replica.source);
    if (source === undefined || source === follower) return [];
    const room = { width: column.lanesWidth, height: markHeight(source.row, column, em) };
    const { x, y } = laneOffset(follower.row, source.row, rows, room, em);
    return { follower, source, x: column.trunk + room.width / 2 + x, y: middle(source.row).y + y };
  });
}

/** A tape has no room for a role's details, and one of several none for a prospect in bold. */
const roleOf = ({ role }: Prospect, tapeCount: number): Note[] =>
  role
    .filter(({ part }) => part === 'role')
    .map((note, index) => (index === 0 && tapeCount > 1 ? { ...note, look: 'plain' } : note));

/** `countedDown` has the brokers whose session's countdown is on the controller's card. */
export function placeTapes(plan: StagePlan, layout: TapeLayout, countedDown: readonly number[]): PlacedTape[] {
  const { frame, partitions, brokers } = plan;
  const hasRoom = partitions.length === 1 || (layout.rows[0]?.height ?? 0) >= ROW.withRole * layout.em;
  const roles = hasRoom && isLayerDrawn(frame, 'roles') ? stageOf(frame).tapeRoles : undefined;
  const views = partitions.flatMap(({ replicas }) => replicas);
  const tapes = frame.board.tapes?.partitions ?? [];
  const links = faultyLinks(frame);
  return partitions.flatMap((partition, index) => {
    const tape = tapes.find((other) => other.partition === partition.name);
    const column = layout.tapes[index];
    if (tape === undefined || column === undefined) return [];
    const cells = brokers.flatMap((broker, row): Cell[] => {
      const replica = tape.replicas.find((other) => other.broker === broker.id);
      const view = partition.replicas.find((other) => other.broker === broker.id);
      if (replica === undefined || view === undefined) return [];
      const source = brokers.find(({ id }) => id === replica.source);
      const fault = source ? linkState(links, source.node, broker.node, 'fetch') : null;
      const isFetching = source !== undefined && !(fault || isSilent(source) || isSilent(broker) || replica.isHeldBack);
      const isInIsr = partition.isr.includes(broker.id);
      const prospect = prospectOf(frame, partition.name, broker.id);
      const ownRole = roles?.[views.indexOf(view)];
      const role = (ownRole && prospect && roleOf(prospect, partitions.length)) ?? shownNotes(frame, ownRole);
      const labels = [
        ...countdownLabels(frame, replica, partition.isr, countedDown.includes(broker.id)),
        ...rowLabels(frame, tape, replica, view, isInIsr),
        ...prospectLabels(prospect, role.length > 0),
      ];
      const rect = layout.rows[row] as Rect;
      return [{ broker, replica, view, row: rect, isInIsr, fault, isFetching, labels, role, prospect }];
    });
    const isr = stageOf(frame).tapeIsrs?.[tapes.indexOf(tape)];
    const lanes = lanesOf(column, cells, layout.em);
    const staleTarget = staleTargetOf(frame, partition, cells);
    return { plan, layout, tape, partition, isr, column, cells, lanes, staleTarget };
  });
}
