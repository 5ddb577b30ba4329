// Counts a cluster's partitions and their trouble, in words. The counts of trouble are those of the engine's list of
// problems, which the caption uses too.

import type { Board, PartitionView, ProblemKind } from '../../../types/view';
import { boardLabels } from '../../text/labels/board';
import { overviewLabels } from '../../text/labels/overview';
import type { Words } from '../../text/words';
import type { BoxLook } from '../../tokens/looks';
import { type Note, notesOf, PRIORITY } from './notes';

/** The kinds of trouble that a partition can have, the worst first. */
const TROUBLES = ['noLeader', 'underMinIsr', 'underReplicated'] as const;

/** The worst that the engine reports of a partition. */
export function healthOf({ leader, underMinIsr, underReplicated }: PartitionView) {
  const reported = { noLeader: leader === null, underMinIsr, underReplicated };
  return TROUBLES.find((trouble) => reported[trouble]) ?? 'healthy';
}

export const isStalled = ({ stalledSince }: PartitionView): boolean => stalledSince !== undefined;

/** Says what is wrong with a partition. The text is empty if it is healthy. */
export function troubleLabel(words: Words, partition: PartitionView): string {
  const health = healthOf(partition);
  const inSync = overviewLabels(words).inSync({ count: partition.isr.length, of: partition.assigned.length });
  const stalled = isStalled(partition) ? [overviewLabels(words).stalled] : [];
  if (health === 'healthy') return stalled.join();
  return [health === 'underReplicated' ? inSync : boardLabels(words)[health], ...stalled].join(', ');
}

/** The board of a large cluster has only some partitions, and the counts for each topic. */
export const isPaginated = ({ topics }: Board): boolean => topics.length > 0;

/** The problems that are counted, each with its label. Worse ones look louder. */
const COUNTED: Partial<Record<ProblemKind, { label: (typeof TROUBLES)[number] | 'waiting'; look: BoxLook }>> = {
  offline: { label: 'noLeader', look: 'anomalous' },
  rejected: { label: 'waiting', look: 'fault' },
  stalled: { label: 'waiting', look: 'fault' },
  'under-min-isr': { label: 'underMinIsr', look: 'fault' },
  'under-replicated': { label: 'underReplicated', look: 'fault' },
};

/** Such as "3 under-replicated", the worst first. */
export function troubleNotes(words: Words, { problems = [] }: Board): Note[] {
  return problems.flatMap((problem) => {
    const counted = COUNTED[problem.kind];
    // Each producer that waits has a problem of its own, and their partitions are counted together.
    const alike = problems.filter(({ kind }) => COUNTED[kind]?.label === counted?.label);
    const named = new Set(alike.flatMap(({ partitions }) => partitions));
    const count = Math.max(named.size, ...alike.map(({ partitionCount }) => partitionCount));
    if (counted === undefined || alike[0] !== problem || count === 0) return [];
    const text = overviewLabels(words).troubled({ count })[counted.label];
    return notesOf([text], { look: counted.look, priority: PRIORITY.outcome });
  });
}

/** Such as "6 partitions", "3 under-replicated" and "1 of 6 brokers down". */
export function summaryNotes(words: Words, board: Board): Note[] {
  const labels = overviewLabels(words);
  const down = board.brokers.filter(({ state }) => state === 'down').length;
  const brokersDown = down > 0 && labels.brokersDown({ count: down, of: board.brokers.length });
  const internal = isPaginated(board) ? 0 : board.partitions.filter(({ isInternal }) => isInternal).length;
  const count = labels.partitionCount({ count: board.partitionCount - internal });
  return [
    ...notesOf([internal > 0 ? labels.andInternal({ partitions: count, count: internal }) : count], { look: 'plain' }),
    ...troubleNotes(words, board),
    ...notesOf([brokersDown], { look: 'fault', priority: PRIORITY.important }),
  ];
}
