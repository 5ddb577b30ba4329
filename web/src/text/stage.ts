// Texts on the stage. They use everyday words first, with Kafka's term beside them. An array holds wordings of one
// text, from the longest to the shortest. A verb is the label of an action button, and a link is the connection between
// two processes.

import { formatDuration, nodeName, plural } from './quantity';

const brokers = (ids: readonly number[]) =>
  ids.length === 0 ? 'nobody' : `${ids.length === 1 ? 'broker' : 'brokers'} ${ids.join(', ')}`;
const abbreviatedList = (names: readonly string[]) =>
  names.length > 3 ? `${names[0]} … ${names.at(-1)}` : names.join(', ');
/** From 2 s on, a duration is rounded to whole seconds. */
const roundedDuration = (micros: number) => formatDuration(micros < 2e6 ? micros : Math.round(micros / 1e6) * 1e6);

export const stageText = {
  stage: 'The cluster: a row for each broker, a column for each partition',
  noTopic: 'no topic',
  filesStay: 'any old files stay on its disk',
  morePartitions: (count: number) => `+${count}`,
  showPartition: (name: string) => `Show ${name}`,
  isr: (ids: readonly number[]) => [
    `in sync (ISR): ${brokers(ids)}`,
    `ISR: ${brokers(ids)}`,
    `ISR: b${ids.join(' b')}`,
  ],
  /** Follows the wording of `isr` with the same index. `needed` is min.insync.replicas. */
  tooFew: (needed: number) => [`too few, needs ${needed} copies`, 'too few', 'too few'],
  needs: (needed: number) => `needs ${needed}`,
  later: (micros: number) => `${roundedDuration(micros)} later`,

  verbs: { crash: 'Crash', start: 'Start it again', resume: 'Resume' },
  verbOn: (verb: string, node: string) => `${verb}: ${nodeName(node)}`,
  others: (node: string) => `Stop, pause, power loss and more: ${nodeName(node)}`,
  linkVerbOn: (verb: string, from: number, to: number) => `${verb}: broker ${from} to broker ${to}`,
  topic: (name: string) => `Topic ${name}`,
  /** The pairs of buttons that lower and raise a topic's numbers. */
  steppers: {
    partitions: {
      unit: (count: number) => (count === 1 ? 'partition' : 'partitions'),
      less: 'Fewer partitions (starts again)',
      more: 'More partitions',
    },
    copies: {
      unit: (count: number) => (count === 1 ? 'copy' : 'copies'),
      less: 'Fewer copies',
      more: 'More copies',
    },
    minIsr: { unit: () => 'must be in sync', less: 'Lower min.insync.replicas', more: 'Raise min.insync.replicas' },
  },
  links: { cut: 'cut off from', held: 'held link to', slow: 'slow link to', cutOneWay: 'no route to' },
  linksBriefly: { cut: 'cut link', held: 'held link', slow: 'slow link' },

  leader: '★ leader',
  /** The broker is down, but the controller still lists it as the leader. */
  stillNamed: 'still named leader',
  named: 'named leader',
  leaderInOldEpoch: (epoch: number) => `★ leader, still in epoch ${epoch}`,
  down: 'down',
  /** By how the process ended. `halted` (its disk is full) gives no reason, because the disk gauge shows it. */
  downBy: {
    stopped: 'down: stopped',
    crashed: 'down: crashed',
    'power-lost': 'down: no power',
    'disk-lost': 'down: disk lost',
    halted: 'down',
  },
  membership: { in: 'in sync', out: 'not in sync', joining: 'joining the ISR', leaving: 'leaving the ISR' },
  joined: 'joined the ISR',
  leaderUnaware: 'leader unaware',
  beingWritten: 'being written',
  stillInIsr: 'still in the ISR',
  notAwaited: 'the leader does not wait for it',
  lastEpoch: (epoch: number) => `log ends in epoch ${epoch}`,
  eligible: 'may lead (ELR)',
  notEligible: 'not eligible',
  ledLast: 'last known leader',
  writeDelay: (micros: number) => `${roundedDuration(micros)} per write`,
  linkDelay: (micros: number) => `link +${roundedDuration(micros)}`,
  logStart: (offset: number) => `deleted before ${offset}`,
  copiesInBursts: (micros: number) => `copies in bursts, ${roundedDuration(micros)} left`,

  /** The label of the flag that marks the high watermark. */
  flag: ['safe up to here: high watermark', 'safe: high watermark', 'high watermark'],
  flagAt: (offset: number) => `high watermark ${offset}`,

  endsOutOfSight: (offset: number) => `← its log ends at ${offset}`,
  leaderKnows: (offset: number) => `leader knows ${offset}`,
  sequence: (number: number) => `#${number}`,
  lastStable: 'last stable offset',
  /**
   * Introduces a record's visible text within its accessible name, so that users of voice control can say what they
   * see.
   */
  shownAs: 'shown as',
  onlyHere: 'only here',
  lost: 'lost',
  diverges: 'will be cut',
  /** With a rule of Kafka switched off, a diverged tail may stay. */
  differs: 'differs',
  truncated: 'cut',
  span: {
    lost: (names: readonly string[]) => `${abbreviatedList(names)} lost`,
    duplicate: (names: readonly string[]) => `${abbreviatedList(names)} twice`,
    reordered: (names: readonly string[]) => `${abbreviatedList(names)} out of order`,
  },
  reused: (names: readonly string[], offset: number) => `${abbreviatedList(names)} lost, offset ${offset} reused`,
  lag: (node: string, records: number) => `${node} lag ${records}`,
  behind: (records: number) => `${plural(records, 'record')} behind`,

  fetch: (offset: number) => `fetch ${offset}`,
  fetchesWait: (count: number) => (count === 1 ? '1 fetch waits' : `${count} fetches wait`),
  fetchHeld: 'fetch held',
  answerHeld: 'answer held',
  oldAnswerHeld: 'old answer held',
  refused: 'refused',
  ackWaits: 'ack waits',
  /** This and `lagTime` label countdowns, and are followed by `seconds`. */
  session: 'session ends in',
  lagTime: 'lag limit in',
  /** The follower stays in the ISR until the leader's next check. */
  lagTimeOver: 'over the lag limit',
  seconds: (micros: number) => `${micros > 0 ? Math.ceil(micros / 1e6) : 0} s`,

  controller: 'controller',
  producer: 'producer',
  producerTo: (partition: string) => `producer → ${partition}`,
  consumer: 'consumer',
  readsFrom: (broker: number) => `from broker ${broker}`,
  readsNext: (positions: readonly number[]) => (positions.length === 0 ? '' : `next offset ${positions.join(', ')}`),
  took: (result: string, micros: number) => `${result} in ${formatDuration(micros)}`,
  /** These two introduce a producer's results (`told`) and the records that a consumer has read. */
  wasTold: 'was told',
  hasRead: 'has read',
  told: {
    waiting: 'waiting',
    retrying: 'tries again',
    written: '✓ written',
    sent: 'sent',
    failed: '✕ failed',
    unknown: 'no answer',
  },
  failedEarlier: '✕ failed earlier',
  onTry: (attempts: number) => ` on try ${attempts}`,
  /**
   * What became of a record: `toldMark` follows the result that its producer got, `readMark` a record that was read.
   */
  toldMark: { lost: 'but lost', duplicate: 'twice', reordered: 'out of order', stored: 'but stored', missed: '' },
  readMark: { lost: 'since lost', duplicate: 'again', reordered: 'out of order', missed: 'never seen', stored: '' },

  send: 'Send a record',
  loseAnswer: 'Lose the answer',
  loseAnswerHint: 'Sends a record, and loses the leader’s answer on its way back',
  waitFor: 'and wait for',
  acks: { '0': 'nobody', '1': 'the leader', all: 'all in sync' },
  why: 'Why?',
} as const;

/** The buttons at a follower's fetch arrow. */
export const linkVerbs = { slow: 'slow', cut: 'cut', heal: 'heal' } as const;
