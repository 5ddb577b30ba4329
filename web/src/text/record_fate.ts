// What has become of a record that a person sent, in the words of the stage. Every fact is the engine's ledger's.

import type { LedgerRow } from '../engine/view';
import { errorSentence } from './error_code';
import { causeSentence } from './loss';
import type { Facts, Narration } from './narration';
import { listed, sentenceCase } from './quantity';

export interface Caption {
  headline: string;
  text: string;
}

export const say = (headline: string, text: string): Caption => ({ headline, text });

export function brokerNames(all: readonly { broker: number }[]): string {
  return `${all.length === 1 ? 'broker' : 'brokers'} ${listed(all.map(({ broker }) => String(broker)))}`;
}

/** It has a number once a leader has appended it. */
export function recordName({ places }: LedgerRow): string {
  const place = places.at(-1);
  return place === undefined ? 'your record' : `record ${place.offset}`;
}

const awaited: Record<string, string> = { '0': 'nobody', '1': 'the leader', all: 'all in sync' };

const isRefused = ({ acks, places }: LedgerRow, { partition, since }: Facts) =>
  acks === 'all' && places.length === 0 && partition.underMinIsr && since.has('produce-refused');

export function recordCaption(record: LedgerRow, facts: Facts): Caption {
  const { fate, told, loss, acks } = record;
  const { leader, partition } = facts;
  const name = sentenceCase(recordName(record));
  if (loss !== null) {
    if (loss.cause.kind !== 'not-copied') return say(`${name} is lost.`, causeSentence(loss.cause));
    const belief =
      acks === '0'
        ? ' With acks=0 the producer never finds out.'
        : ` The producer was told success (acks=${acks}), and never finds out.`;
    return say(`${name} is lost.`, `Only broker ${loss.cause.appendedBy} had it.${loss.promised ? belief : ''}`);
  }
  if (fate === 'committed')
    return say(
      `${name} is safe.`,
      'Every copy in sync has it, so the high watermark has moved past it and consumers may read it.',
    );
  if (told.kind === 'failed') return say('Your record was refused.', errorSentence(told.error));
  if (told.kind === 'timed-out')
    return say('The producer has given up on your record.', 'It got no success in time, and tells its application so.');
  if (leader === undefined || leader.role === 'offline') {
    const next =
      told.kind === 'nothing'
        ? 'The producer keeps it, and tries again until a leader answers.'
        : `With acks=${acks} the producer does not send it again.`;
    return say('No leader is there to take your record.', next);
  }
  if (isRefused(record, facts)) {
    return say(
      'Refused: too few copies are in sync.',
      `acks=all needs ${partition.effectiveMinInsyncReplicas} (min.insync.replicas). Nothing was written; the producer keeps trying.`,
    );
  }
  return record.copies.some(({ offset }) => offset !== null) ? spreading(record, facts) : unwritten(record, facts);
}

function unwritten({ acks }: LedgerRow, { since }: Facts): Caption {
  const waits = `With acks=${acks} the producer waits for ${acks === 'all' ? 'every copy in sync' : awaited[acks]}.`;
  const detour = since.has('produce-refused')
    ? 'A broker turned it away, so the producer looks up the leader and tries again.'
    : null;
  return say('Your record sets out for the leader.', detour ?? waits);
}

/** Written, and not committed yet. */
function spreading(record: LedgerRow, { partition }: Facts): Caption {
  const holders = record.copies.filter(({ offset }) => offset !== null);
  const who = holders.length === 1 ? `Only ${brokerNames(holders)} has` : `${sentenceCase(brokerNames(holders))} have`;
  const headline = `${who} ${recordName(record)}.`;
  const down = partition.replicas.filter(({ role, membership }) => role === 'offline' && membership === 'in');
  if (partition.underMinIsr)
    return say(headline, 'Too few copies are in sync: the high watermark stands still, and no consumer can read it.');
  if (down.length > 0) return say(headline, `It is not safe while the leader still counts on ${brokerNames(down)}.`);
  if (holders.length > 1)
    return say(headline, 'A follower tells the leader that it has a record by fetching the next one.');
  if (record.acks === 'all')
    return say(headline, 'With acks=all the producer waits until the followers have fetched it.');
  if (record.told.kind === 'nothing')
    return say(headline, 'With acks=1 the leader answers at once, without waiting for a copy.');
  return say(
    headline,
    `With acks=${record.acks} the producer is done. If this broker crashes now, the record is lost.`,
  );
}

/** What the producer knows, which may be less than the truth. */
export function outcomeOf(record: LedgerRow, facts: Facts): Narration['outcome'] {
  const { told, acks, producer, n, fate } = record;
  const outcome = (words: string, warns = false): Narration['outcome'] => ({
    words: `acks=${acks}: ${words}`,
    warns,
    question: { kind: fate === 'lost' ? 'loss' : 'acknowledgement', producer, n },
  });
  if (told.kind === 'nothing') {
    if (isRefused(record, facts)) return outcome('refused, tries again.', true);
    return outcome(acks === '0' ? 'not sent yet.' : `waiting for ${awaited[acks]} …`);
  }
  if (told.kind !== 'acknowledged' && told.kind !== 'unasked') return outcome('the send failed.', true);
  if (fate === 'lost') return outcome(`believes ${recordName(record)} is stored.`, true);
  return outcome(`done, waited for ${awaited[acks]}.`);
}
