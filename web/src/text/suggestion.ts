// What is worth trying next in free play. Followed one after another, the suggestions show a failover, a lost record and a
// refusal; each fits the state on screen, so one may stray from them at any time.

import type { Facts } from './narration';
import { nodeName } from './quantity';

export interface Suggestion {
  words: string;
  /** A story line, a record to send, or the way to the stories. */
  does: { line: string } | { partition: string; acks: '1' | 'all' } | 'stories';
  /** It cannot wait until things have come to rest. */
  isUrgent?: true;
}

export function suggest({ board, partition, leader, record, acts, lost, command }: Facts): Suggestion | null {
  const did = (pattern: RegExp) => acts.some(({ line }) => pattern.test(line));
  const send = (words: string, acks: '1' | 'all') => ({ words, does: { partition: partition.name, acks } });
  const down = partition.replicas.filter(({ broker }) =>
    board.brokers.some(({ id, state }) => id === broker && state === 'down'),
  );
  const voter = board.controllers.find(({ state }) => state === 'down');
  if (voter !== undefined && board.quorum?.state === 'no-majority')
    return { words: `start ${nodeName(voter.node)} again`, does: { line: `start ${voter.node}` } };
  const writer = partition.replicas.find(({ holder }) => holder)?.holder?.node;
  if (board.producers.some(({ node, transaction }) => node === writer && transaction?.state === 'in-transaction'))
    return { words: 'commit the transaction', does: { line: `transaction commit ${writer}` } };
  const leads = leader?.standing === 'leads';
  if (leads && partition.underMinIsr && command === 'crash') return send('send with acks=all', 'all');
  const missed = down.find(({ inElr }) => inElr) ?? down[0];
  if (missed !== undefined)
    return { words: `start broker ${missed.broker} again`, does: { line: `start b${missed.broker}` } };
  if (!leads) return null;

  const crash = { line: `crash b${leader.broker}` };
  const isExposed =
    record?.fate === 'uncommitted' &&
    record.told.kind !== 'nothing' &&
    record.copies.filter(({ offset }) => offset !== null).length === 1;
  if (isExposed) return { words: 'crash the leader now', does: crash, isUrgent: true };
  if (!did(/^produce /)) return send('send a record', 'all');
  if (!did(/^crash /)) return { words: 'crash the leader', does: crash };
  if (lost.length === 0) return send('risk a record with acks=1', '1');
  const followers = partition.replicas.filter(({ named }) => !named).map(({ broker }) => `b${broker}`);
  if (followers.length > 1 && !did(/^crash \S+ b/))
    return { words: 'crash the followers', does: { line: `crash ${followers.join(' ')}` } };
  return { words: 'a story', does: 'stories' };
}
