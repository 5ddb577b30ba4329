// The text of each cell of the board's table. The strips are drawn over it.

import type {
  Board,
  BrokerView,
  ConsumerView,
  ControllerView,
  GroupView,
  PartitionView,
  ProcessState,
  ProducerView,
  ReplicaView,
} from '../engine/view';
import { duration, boardText as text } from '../text/board';
import { groupText, transactionText } from '../text/group_stage';
import { quorumText, roleWords } from '../text/quorum_stage';
import { bandsOf, columnsOf } from './columns';
import { type Detail, hasOverview, rowDetails } from './detail';
import type { Frame } from './frame';
import type { Layout } from './geometry';
import { type Rails, railsOf } from './rails';
import { brokerState, marksOf, replicaSaid, roleOf, type Star } from './replica';
import { lagRuns, sessionRuns } from './timer';
import { whiskerCount } from './whisker';

export interface TableScene {
  controllers: ControllerCell[];
  /** The metadata offset, and which brokers have reached it. */
  metadata: string;
  /** By their names. */
  groups: ClientCell[];
  /** Racks, over the columns of their brokers. */
  bands: { words: string; columns: number }[];
  heads: HeadCell[];
  columns: number;
  rows: RowScene[];
  apart: Apart;
}

/** What is shown above the overview instead of in rows. */
export interface Apart {
  producers: ClientCell[];
  consumers: ClientCell[];
}

export interface ControllerCell {
  node: string;
  active: boolean;
  down: boolean;
  words: string;
  said: string;
}

export interface HeadCell {
  id: number;
  name: string;
  /** Its state as text, unless it is running normally. */
  state: string;
  /** Its metadata lag as text. */
  behind: string;
  /** What its arc says. */
  said: string;
  down: boolean;
  focus: boolean;
}

export interface RowScene {
  partition: string;
  detail: Detail;
  focus: boolean;
  facts: string[];
  warnings: string[];
  /** One for each broker, in the order of the columns. */
  cells: CellScene[];
  /** Clients stand in the first open row. */
  producers: ClientCell[];
  consumers: ClientCell[];
  /** The room for wires, below the cells or beside them. */
  rails: Rails;
  /** Lines below a strip, in the cell that has the most. */
  whiskers: number;
}

export interface CellScene {
  broker: number;
  /** The broker's state and rack, for layouts without column headers. */
  state: string;
  rack: string;
  present: boolean;
  star: Star;
  role: string;
  /** In the ISR or not, in words. */
  membership: string;
  out: boolean;
  /** Other marks, in words. */
  marks: string[];
  down: boolean;
  /** Whether a countdown is drawn beside its ISR label. */
  timer: boolean;
  /** Lines below its strip. */
  whiskers: number;
  /** Instead of a strip, when the row is not open. */
  tile: string;
  said: string;
  /** The newest records, for the keyboard and screen readers. */
  records: { offset: number; said: string }[];
}

export interface ClientCell {
  node: string;
  lines: string[];
}

export function tableScene(frame: Frame, layout: Layout): TableScene {
  const { board } = frame;
  const columns = columnsOf(board);
  const details = rowDetails(board, layout, frame.openPartition, frame.focus);
  const focus = new Set(frame.focus);
  const rows = board.partitions.flatMap((partition) => {
    const detail = details.get(partition.name);
    return detail === undefined ? [] : [rowScene(frame, partition, detail, layout, focus.has(partition.name))];
  });
  const home = rows.find((row) => row.detail === 'open');
  const clients: Apart = {
    producers: board.producers.map(producerCell),
    consumers: board.consumers.map((consumer) => consumerCell(consumer, board.partitions.length > 1)),
  };
  const overview = hasOverview(board);
  if (home && !overview) Object.assign(home, clients);
  return {
    controllers: board.controllers.map((controller) => ({
      node: controller.node,
      active: controller.active,
      down: controller.state === 'down',
      words:
        roleIn(board, controller) ??
        [controller.active ? text.active : '', stateWord(controller.state)].filter(Boolean).join(', '),
      said: text.controllerState(
        controller.node,
        controller.active,
        stateWord(controller.state) || (controller.active ? null : roleIn(board, controller)),
      ),
    })),
    metadata: [board.quorum && quorumText.state(board.quorum), metadataNote(board)].filter(Boolean).join(' · '),
    groups: (board.groups ?? []).map(groupCell),
    bands: overview ? [] : bandWords(board),
    heads: overview ? [] : headsOf(frame),
    columns: columns.length,
    rows,
    apart: overview ? clients : { producers: [], consumers: [] },
  };
}

export function bandWords(board: Board): TableScene['bands'] {
  const bands = bandsOf(columnsOf(board));
  return bands.map(({ rack, columns }) => ({ words: rack === null ? '' : text.rack(rack), columns }));
}

export function headsOf({ board, focus }: Frame): HeadCell[] {
  return columnsOf(board).map((broker) => headCell(board, broker, focus.includes(broker.node)));
}

const stateWord = (state: ProcessState): string => text.state[state];

function roleIn({ quorum }: Board, controller: ControllerView): string | null {
  const member = quorum?.members.find(({ node }) => node === controller.node);
  return quorum && member ? roleWords(controller, member, quorum) : null;
}

function groupCell(group: GroupView): ClientCell {
  const members = group.members.filter(({ listed }) => listed).length;
  const lines = [
    groupText.state(group) || groupText.members(members),
    groupText.lag(group),
    groupText.coordinator(group),
  ];
  return { node: group.name, lines };
}

function metadataNote(board: Board): string {
  const live = board.brokers.filter((broker) => broker.state !== 'down');
  const behind = live.filter((broker) => broker.metadataBehind > 0);
  const active = board.controllers.find((controller) => controller.active);
  const offset = active === undefined ? [] : [text.metadataOffset(active.metadataOffset)];
  if (live.length === 0) return offset.join();
  const who = behind.length === 0 ? text.everyBrokerHasMetadata : text.brokersBehind(behind.map(({ id }) => id));
  return [...offset, who].join(' · ');
}

function headCell(board: Board, broker: BrokerView, focus: boolean): HeadCell {
  const ends = sessionRuns(board, broker) ? broker.sessionEnds : null;
  return {
    id: broker.id,
    name: text.broker(broker.id),
    state: brokerState(broker),
    behind: broker.state !== 'down' && broker.metadataBehind > 0 ? text.metadataBehind(broker.metadataBehind) : '',
    said: ends === null ? '' : text.sessionEnds(duration(Math.max(0, ends - board.time))),
    down: broker.state === 'down',
    focus,
  };
}

function rowScene(frame: Frame, partition: PartitionView, detail: Detail, layout: Layout, focus: boolean): RowScene {
  const { board } = frame;
  const warnings: string[] = [];
  if (partition.leader === null) warnings.push(text.noLeader);
  if (partition.underMinIsr) warnings.push(text.underMinIsr);
  else if (partition.underReplicated) warnings.push(text.underReplicated);
  const facts = [text.epoch(partition.leaderEpoch), text.isr(partition.isr)];
  if (detail === 'line' && partition.leader !== null) facts.unshift(text.leads(partition.leader));
  if (detail === 'open' && layout === 'wide') facts.push(text.minInsync(partition.minInsyncReplicas));
  if (partition.elr.length > 0) facts.push(text.elr(partition.elr));
  const cells = columnsOf(board).map((broker) => cellScene(frame, partition, broker, detail));
  return {
    partition: partition.name,
    detail,
    focus,
    facts,
    warnings,
    cells,
    producers: [],
    consumers: [],
    rails: railsOf(board, partition, layout),
    whiskers: Math.max(0, ...cells.map(({ whiskers }) => whiskers)),
  };
}

function cellScene(frame: Frame, partition: PartitionView, broker: BrokerView, detail: Detail): CellScene {
  const { board } = frame;
  const replica = partition.replicas.find((candidate) => candidate.broker === broker.id);
  if (!replica) {
    return {
      broker: broker.id,
      state: '',
      rack: '',
      present: false,
      star: 'none',
      role: '',
      membership: '',
      out: false,
      marks: [],
      down: false,
      timer: false,
      whiskers: 0,
      tile: '',
      said: text.noReplica,
      records: [],
    };
  }
  const { star, role } = roleOf(replica, broker);
  const membership = text.membership[replica.membership];
  const marks = marksOf(replica);
  return {
    broker: broker.id,
    state: stateWord(broker.state),
    rack: broker.rack === null ? '' : text.rack(broker.rack),
    present: true,
    star,
    role,
    marks,
    membership,
    out: replica.membership === 'out' || replica.membership === 'leaving',
    down: replica.role === 'offline',
    timer: lagRuns(board, replica),
    whiskers: whiskerCount(frame, partition, replica),
    tile: text.tile(replica.logEndOffset, replica.behind),
    said: replicaSaid(frame, partition, replica, broker),
    records: detail === 'open' ? recordsSaid(replica) : [],
  };
}

/** How many records are focusable; the inspector shows more. */
const reachable = 12;

function recordsSaid(replica: ReplicaView): { offset: number; said: string }[] {
  return replica.records.slice(-reachable).map((record) => ({
    offset: record.offset,
    said: text.recordSaid(record),
  }));
}

function producerCell(producer: ProducerView): ClientCell {
  const lines = [text.acks(producer.acks)];
  if (producer.state) lines.push(stateWord(producer.state));
  if (producer.transaction?.state) lines.push(transactionText.state[producer.transaction.state]);
  if (producer.sent > 0) lines.push(text.sent(producer.sent));
  if (producer.waiting > 0) lines.push(text.waiting(producer.waiting));
  if (producer.inFlight > 0) lines.push(text.inFlight(producer.inFlight));
  // With acks=0 no broker answers; the producer only counts what it has sent.
  if (producer.acknowledged > 0 && producer.acks !== '0') lines.push(text.acknowledged(producer.acknowledged));
  if (producer.failed > 0) lines.push(text.failed(producer.failed));
  return { node: producer.node, lines };
}

function consumerCell(consumer: ConsumerView, several: boolean): ClientCell {
  const lines = consumer.partitions.flatMap((at) => {
    const facts = [text.position(at.position)];
    if (at.saved !== null) facts.push(text.saved(at.saved));
    if (at.lag !== null) facts.push(text.lag(at.lag));
    return several && consumer.partitions.length > 1 ? [`${at.partition}:`, ...facts] : facts;
  });
  return { node: consumer.node, lines: consumer.state ? [stateWord(consumer.state), ...lines] : lines };
}
