// Joins each tape with its column, and each of its replicas with a row. This holds for as long as the board does.

import type { Isr } from '../../engine/explain';
import type { BrokerView, LinkState, PartitionView, ReplicaView, Tape, TapeReplica } from '../../engine/view';
import type { Rect } from '../geometry';
import { faultyLinks, linkState } from '../message';
import { stageOf } from '../parts/described';
import type { StagePlan } from '../parts/plan';
import { type RowLabel, rowLabels } from './labels';
import type { Column, TapeLayout } from './layout';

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
}

export interface PlacedTape {
  tape: Tape;
  partition: PartitionView;
  isr: Isr | undefined;
  column: Column;
  cells: Cell[];
}

const isSilent = ({ state }: BrokerView) => state === 'down' || state === 'paused';

export function placeTapes({ frame, partitions, brokers }: StagePlan, layout: TapeLayout): PlacedTape[] {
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
      const fault = source ? linkState({ links }, source.node, broker.node, 'fetch') : null;
      const isFetching = source !== undefined && !(fault || isSilent(source) || isSilent(broker) || replica.isHeldBack);
      const isInIsr = partition.isr.includes(broker.id);
      const labels = rowLabels(frame, tape, replica, view, isInIsr);
      return [{ broker, replica, view, row: layout.rows[row] as Rect, isInIsr, fault, isFetching, labels }];
    });
    return { tape, partition, isr: stageOf(frame).tapeIsrs?.[tapes.indexOf(tape)], column, cells };
  });
}
