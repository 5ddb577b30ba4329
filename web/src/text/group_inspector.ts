// The inspector for a group and for a producer's transaction.

import type { GroupView, TransactionView } from '../engine/view';
import { fact, type Inspection } from './inspection';

const states: Readonly<Record<string, string>> = {
  Empty: 'It has no members. Its offsets stay, and can be reset.',
  Stable: 'Every member has its partitions.',
  PreparingRebalance: 'The coordinator waits for all members to join again.',
  CompletingRebalance: 'The members wait for the one of them that computes the assignment.',
  Assigning: 'The coordinator has yet to compute the new assignment.',
  Reconciling: 'Some partitions are changing hands. The others are read meanwhile.',
};

export function inspectGroup(group: GroupView): Inspection {
  const { name, state, protocol, members } = group;
  return {
    title: `Group ${name}`,
    notes: ['Its members share the partitions. Its offsets are records in a replicated partition, like any others.'],
    facts: [
      fact('state', state ?? 'not known', states[state ?? ''] ?? 'No coordinator knows the group at this moment.'),
      fact(
        'group.protocol',
        protocol,
        protocol === 'classic' ? 'A member assigns the partitions.' : 'The coordinator assigns the partitions.',
      ),
      fact(protocol === 'classic' ? 'generation' : 'group epoch', group.epoch, 'Grows with every rebalance.'),
      fact('stored in', group.storedIn ?? 'nowhere yet', "Chosen by the hash of the group's name."),
      fact(
        'coordinator',
        group.coordinator ?? 'none',
        group.loading ? 'It is still reading that partition.' : 'The leader of that partition.',
      ),
    ],
    parts: group.offsets.map(({ partition, saved, pending, lag }) => ({
      title: partition,
      facts: [
        fact(
          'owner',
          members.find(({ owns }) => owns.includes(partition))?.node ?? 'nobody',
          'As the coordinator has it.',
        ),
        fact('CURRENT-OFFSET', saved ?? '-', 'The saved offset, from which the next owner goes on.'),
        ...(pending === null ? [] : [fact('pending', pending, 'It is saved if its transaction commits.')]),
        fact('LAG', lag ?? '-', 'The high watermark minus the saved offset. Markers and aborted records count.'),
      ],
    })),
  };
}

export function transactionParts({ id, state, exception, coordinated }: TransactionView): Inspection['parts'] {
  const own = {
    title: 'Its transaction',
    facts: [
      fact('transactional.id', id, 'A new producer with this id shuts out the old one.'),
      fact('state', state ?? 'down', 'As the producer has it.'),
      ...(exception === null ? [] : [fact('exception', exception, 'What its last call threw.')]),
    ],
  };
  if (coordinated === null) return [own];
  const facts = [
    fact('TransactionState', coordinated.state, `Stored in ${coordinated.storedIn}.`),
    fact('ProducerId', coordinated.producerId, 'What the logs know it by.'),
    fact('ProducerEpoch', coordinated.producerEpoch, 'Batches with an older one are refused.'),
    fact(
      'TopicPartitions',
      coordinated.partitions.join(', ') || 'none',
      'Each gets a marker when the transaction ends.',
    ),
  ];
  return [own, { title: `At its coordinator, broker ${coordinated.broker}`, facts }];
}
