// Words on the stage: plain ones first, Kafka's term beside them.

import { nodeName, plural } from './quantity';

export const stageText = {
  stage: 'The cluster: a row for each broker, a column for each partition',
  noTopic: 'no topic',
  morePartitions: (count: number) => `+${count}`,
  showPartition: (name: string) => `Show ${name}`,
  isr: (ids: readonly number[]) => `in sync (ISR): ${ids.length === 0 ? 'nobody' : ids.join(', ')}`,
  needed: (count: number) => `${count} needed`,

  verbs: { crash: 'Crash', start: 'Start it again', resume: 'Resume' },
  verbOn: (verb: string, node: string) => `${verb}: ${nodeName(node)}`,
  links: { cut: 'cut off from', held: 'held to', slow: 'slow to' },

  leader: '★ leader',
  stillNamed: 'still named leader',
  down: 'down',
  membership: { in: 'in sync', out: 'not in sync', joining: 'joining the ISR', leaving: 'leaving the ISR' },
  stillInIsr: 'still in the ISR',
  eligible: 'may lead (ELR)',

  /** From the longest to the shortest; the first that fits is shown. */
  flag: ['safe up to here: high watermark', 'safe: high watermark', 'high watermark'],
  flagAt: (offset: number) => `high watermark ${offset}`,

  endsOutOfSight: (offset: number) => `← its log ends at ${offset}`,
  leaderKnows: (offset: number) => `leader knows ${offset}`,
  lastStable: 'last stable offset',
  onlyHere: 'only here',
  lost: 'lost',
  diverges: 'will be cut',
  truncated: 'cut',

  fetch: (offset: number) => `fetch ${offset}`,
  fetchesWait: (count: number) => (count === 1 ? '1 fetch waits' : `${count} fetches wait`),
  ackWaits: 'ack waits',
  session: 'session ends in',
  lagTime: 'out of sync in',
  seconds: (micros: number) => `${micros > 0 ? Math.ceil(micros / 1e6) : 0} s`,

  controller: 'controller',
  producer: 'producer',
  consumer: 'consumer',
  readsNext: (positions: readonly number[]) => (positions.length === 0 ? '' : `reads ${positions.join(', ')} next`),
  waits: (count: number) => `${plural(count, 'record')} waiting`,
  acknowledged: (count: number) => `${count} acknowledged`,
  unconfirmed: (count: number) => `${count} sent, unconfirmed`,
  failed: (count: number) => `${count} failed`,

  send: 'Send a record',
  waitFor: 'and wait for',
  acks: { '0': 'nobody', '1': 'the leader', all: 'all in sync' },
  why: 'Why?',
} as const;
