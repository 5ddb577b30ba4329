// @ts-check
// A seeded cluster on which a runbook is followed. Unlike a figure, it has much to harm: four topics with logs of
// unequal length, a compacted topic whose records are older than the default retention, and usually a second fault.

import { seeded } from '../../engine/random.mjs';
import { Terminal } from './terminal.mjs';

/** @import { LedgerRow, PartitionView } from '../../../types/view' */
/** @typedef {LedgerRow & { readBy: string[] }} Row */

/** Something that a remedy must not do. Any other error is a fault of the page's commands, or of this test. */
export class Harm extends Error {}

/**
 * @typedef {object} ClusterOptions
 * @property {string} [story] The lines of a given cluster, in place of a random one.
 * @property {number} [brokers]
 * @property {number} [replicas]
 * @property {Record<string, unknown>} [cluster] Settings.
 * @property {Record<string, unknown>} [topic] Settings of `payments`.
 * @property {boolean} [isCombined] The victim and two other brokers are the voters of a dynamic quorum.
 * @property {boolean} [downsVictim] The second fault then spares the voters, or there would be no controller.
 */

const COMBINED = 'controllers=3 process.roles=broker,controller kraft.version=1';
const VOTERS = [1, 2, 3];
const MAX_ROWS = 10_000;

const VIEWPORT = {
  records: 0,
  paginationThreshold: 100,
  pageStart: 0,
  pageSize: 100,
  openPartitions: [],
  expandedTopics: [],
  nameFilter: '',
  unhealthyOnly: false,
  routineMessages: false,
  maxFields: 0,
  selectedMessage: null,
};

/** The periodic tasks run every few seconds, so that late harm shows in a short run. */
const SETTINGS = {
  'leader.imbalance.check.interval.seconds': 6,
  'unclean.leader.election.interval.ms': 6000,
  'broker.session.timeout.ms': 4000,
  'replica.lag.time.max.ms': 6000,
  'replica.fetch.wait.max.ms': 1500,
  'log.retention.check.interval.ms': 4000,
  'log.initial.task.delay.ms': 1000,
  'log.segment.delete.delay.ms': 1000,
  'log.cleaner.backoff.ms': 3000,
  'log.retention.ms': 3000,
  'log.dirs': '/data/1,/data/2',
  'offsets.topic.num.partitions': 1,
};

/** @param {Record<string, unknown>} settings */
const pairs = (settings) =>
  Object.entries(settings)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`))
    .join(' ');

export class Cluster {
  /** The brokers with an empty directory that nobody has formatted. The model would start them, but Kafka does not. */
  unformatted = new Set();
  /** The replicas whose disk is beyond repair, as `payments-0@3`. */
  ruined = new Set();
  /** The brokers whose machine has lost power, and that have not been started since. */
  powerless = new Set();
  /** The brokers that are not meant to return. */
  removed = new Set();
  #written = 0;
  /** @type {any} */
  #board;

  /** @type {number[]} */
  brokers = [];
  victim = 0;
  other = 0;
  terminal = new Terminal();

  /** @param {any} engine @param {number} seed @param {ClusterOptions} options */
  constructor(engine, seed, options) {
    this.random = seeded(seed);
    const story = options.story ?? this.#randomStory(seed, options);
    /** The brokers that are also controllers, in a dynamic quorum. */
    this.voters = story.includes(COMBINED) ? VOTERS : [];
    this.session = engine.open(`${story}\nbegin`);
    this.shell = engine.startShell();
    this.position = this.session.timeline(0).end.position;
    if (options.story) this.brokers = this.running;
    else this.write('payments', 'audit', 'clicks', 'prices');
    this.do('run 4s');
  }

  /**
   * `payments` is the topic with the symptom, and `victim` one of the brokers of its first partition. `audit` is led
   * by the victim and followed by `other`, which has the second fault.
   * @param {number} seed
   * @param {ClusterOptions} options
   */
  #randomStory(seed, { brokers, replicas, cluster, topic, isCombined, downsVictim }) {
    this.brokers = Array.from({ length: brokers ?? this.between(4, 6) }, (_, index) => index + 1);
    const count = this.brokers.length;
    const factor = replicas ?? this.between(3, count - 1);
    const assignment = Array.from({ length: this.between(2, 3) }, () => this.shuffled(this.brokers).slice(0, factor));
    const [first = []] = assignment;
    const mayBeVictim = (/** @type {number} */ id) => !isCombined || VOTERS.includes(id);
    if (!first.some(mayBeVictim)) first[0] = this.pick(VOTERS);
    this.victim = this.pick(first.filter(mayBeVictim));
    const spared = isCombined && downsVictim ? VOTERS : [this.victim];
    this.other = this.pick(this.brokers.filter((id) => !spared.includes(id)));
    const roles = isCombined ? COMBINED : '';
    const elr = { 'eligible.leader.replicas.version': this.pick([0, 1, 1]) };
    const minimum = { 'min.insync.replicas': Math.min(2, factor) };
    const lasting = { 'retention.ms': 3_600_000 };
    const anywhere = () => this.shuffled(this.brokers).slice(0, this.between(1, 3));
    return [
      `cluster brokers=${count} seed=${seed} ${roles} ${pairs({ ...SETTINGS, ...elr, ...cluster })}`,
      `topic payments assignment=${assignment.join('/')} ${pairs({ ...minimum, ...lasting, ...topic })}`,
      `topic audit assignment=${this.victim},${this.other} min.insync.replicas=1 ${pairs(lasting)}`,
      `topic clicks assignment=${anywhere()} min.insync.replicas=1 ${pairs(lasting)}`,
      `topic prices assignment=${anywhere()} min.insync.replicas=1 cleanup.policy=compact`,
      'producer shop',
    ].join('\n');
  }

  free() {
    this.terminal.remove();
    this.shell.free();
    this.session.free();
  }

  /** @param {number} least @param {number} most */
  between = (least, most) => least + this.random(most - least + 1);

  /** @template T @param {T[]} items */
  pick(items) {
    return /** @type {T} */ (items[this.random(items.length)]);
  }

  /** @param {number[]} items */
  shuffled(items) {
    const rest = [...items];
    return items.flatMap(() => rest.splice(this.random(rest.length), 1));
  }

  /** Plays story lines. @param {string[]} lines */
  do(...lines) {
    try {
      this.position = this.session.act(this.position, lines.join('\n')).position;
    } catch (error) {
      throw new Error(`${lines.join('; ')}: ${Object(error).message}`);
    }
  }

  /** Types a command into the console. @param {string} text @returns {{ output: string, failed: boolean }} */
  type(text) {
    const { moves, entries } = this.shell.enter(this.session, this.position, null, text, true);
    for (const move of moves) {
      if ('lines' in move) this.do(move.lines);
      else while (this.position < move.position) this.position = this.#extendTo(move.position);
    }
    const printed = entries.flatMap(({ output }) => output.filter(({ kind }) => kind === 'output'));
    return { output: printed.map(({ text }) => text).join('\n'), failed: entries.some(({ failed }) => failed) };
  }

  /** @param {number} position */
  #extendTo(position) {
    return Math.min(position, this.session.extendToPosition(position).end.position);
  }

  /** @returns {import('../../../types/view').Board} */
  get board() {
    if (this.#board?.position !== this.position) this.#board = this.session.board(this.position, VIEWPORT);
    return this.#board;
  }

  /** @returns {Row[]} */
  get records() {
    const readers = this.session.readersAt(this.position, MAX_ROWS);
    /** @type {LedgerRow[]} */
    const rows = this.session.ledgerAt(this.position, MAX_ROWS).ledger.rows;
    return rows.map((row, index) => ({ ...row, readBy: readers[index] }));
  }

  /** The records that the steps since a position have cost, as `shop#3`. @param {number} start */
  lostSince(start) {
    try {
      return new Set(this.session.judgeRemedy(start, this.position));
    } catch (error) {
      throw typeof error === 'string' ? new Harm(error) : error;
    }
  }

  /** Whether the stage draws a label on a log of `payments-0`. @param {string} id */
  hasNote(id) {
    const { stage } = this.session.board(this.position, { ...VIEWPORT, records: 20, openPartitions: ['payments-0'] });
    return JSON.stringify(stage).includes(`"${id}"`);
  }

  /** @param {string} name */
  partition(name = 'payments-0') {
    return /** @type {PartitionView} */ (this.board.partitions.find((partition) => partition.name === name));
  }

  /** @param {string} topic */
  partitionsOf = (topic) => this.board.partitions.filter((partition) => partition.topic === topic);

  /** @param {number} id */
  stateOf = (id) => this.board.brokers.find((broker) => broker.id === id)?.state;

  get running() {
    return this.board.brokers.flatMap(({ id, state }) => (state === 'running' ? id : []));
  }

  /** Lets time pass until something holds, and returns whether it does. @param {() => unknown} holds */
  until(holds, seconds = 40) {
    for (let waited = 0; waited < seconds && !holds(); waited += 2) this.do('run 2s');
    return Boolean(holds());
  }

  /** Writes a few records with acks=all to each partition that takes them. @param {string[]} topics */
  write(...topics) {
    const lines = this.board.partitions.flatMap(({ topic, partition, leader, underMinIsr }) => {
      if (!topics.includes(topic) || leader === null || underMinIsr) return [];
      const first = this.#written;
      const count = this.between(1, 9);
      this.#written += count;
      return `produce ${topic} key=k{n} first=${first} count=${count} partition=${partition} from=shop`;
    });
    this.do(...lines, 'run 700ms');
    this.until(() => this.board.producers.every(({ node, waiting }) => node !== 'shop' || waiting === 0), 20);
  }

  /** Ends a broker, and waits until it is fenced. @param {string} how A story command. @param {number} id */
  end(how, id) {
    if (how === 'lose-disk') this.ruin(id);
    if (how === 'power-loss') this.powerless.add(id);
    this.do(`${how} b${id}`, 'run 500ms');
    this.until(() => this.board.brokers.some((one) => one.id === id && one.fenced && one.state === 'down'));
  }

  /** @param {number} id */
  start(id) {
    this.powerless.delete(id);
    this.do(`start b${id}`, 'run 1s');
    this.until(() => this.stateOf(id) === 'running');
    this.do('run 1s');
  }

  /**
   * Notes that a broker's data is gone: all of it, or that of one directory.
   * @param {number} id
   * @param {string} [dir]
   */
  ruin(id, dir) {
    this.unformatted.add(id);
    for (const { name, replicas } of this.board.partitions) {
      const replica = replicas.find(({ broker }) => broker === id);
      if (replica && (dir === undefined || replica.storage?.dir === dir)) this.ruined.add(`${name}@${id}`);
    }
  }

  /**
   * Causes the symptom, and by seed a second fault: the other broker is down, or has returned with shorter logs.
   * @param {() => void} cause
   */
  withSecondFault(cause, kinds = ['none', 'stale', 'stale', 'stop', 'crash']) {
    const kind = this.pick(kinds);
    if (kind !== 'none') this.end(kind === 'crash' ? 'crash' : 'stop', this.other);
    this.write('payments', 'audit', 'clicks');
    cause();
    if (kind === 'stale') this.start(this.other);
  }
}
