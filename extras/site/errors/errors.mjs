// @ts-check
// Kafka's errors: their names and default messages, from kafka.tsv.

import { readFileSync } from 'node:fs';

/**
 * What searches and old logs still have: earlier names of the same code, and its earlier default message.
 * Source: `Errors` in kafka-clients 0.10.2.2 and 2.5.1.
 * @type {Record<string, { release: string, name: string, exception: string, message?: string }>}
 */
const FORMERLY = {
  NOT_LEADER_OR_FOLLOWER: {
    release: '2.5',
    name: 'NOT_LEADER_FOR_PARTITION',
    exception: 'NotLeaderForPartitionException',
    message: 'This server is not the leader for that topic-partition.',
  },
  INVALID_PRODUCER_EPOCH: { release: '2.5', name: 'INVALID_PRODUCER_EPOCH', exception: 'ProducerFencedException' },
  COORDINATOR_LOAD_IN_PROGRESS: {
    release: '0.10',
    name: 'GROUP_LOAD_IN_PROGRESS',
    exception: 'GroupLoadInProgressException',
  },
  COORDINATOR_NOT_AVAILABLE: {
    release: '0.10',
    name: 'GROUP_COORDINATOR_NOT_AVAILABLE',
    exception: 'GroupCoordinatorNotAvailableException',
  },
};

const [, ...rows] = readFileSync(new URL('kafka.tsv', import.meta.url), 'utf8')
  .trim()
  .split(/\r?\n/);

export const kafkaErrors = rows.map((row) => {
  const [code = '', name = '', className = '', isRetriable, message = ''] = row.split('\t');
  const exception = className.replace(/.*\./, '');
  return { code, name, className, exception, isRetriable: isRetriable === 'true', message, formerly: FORMERLY[name] };
});

/** @param {string} name */
export function kafkaError(name) {
  const error = kafkaErrors.find((error) => error.name === name);
  if (error === undefined) throw new Error(`Kafka has no error ${name}.`);
  return error;
}
