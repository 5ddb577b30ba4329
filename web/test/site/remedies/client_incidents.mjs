// @ts-check
// For each cause of the runbooks about producers, consumers and old records, how it comes about on a seeded cluster.

import assert from 'node:assert/strict';
import { dropFollowers, HEALED } from './broker_incidents.mjs';

/** @import { Cluster } from './cluster.mjs' */
/** @import { Incident, Symptom } from './incident.mjs' */

const MEMBER = 'group.id=billing auto.offset.reset=earliest';

/** @param {Cluster} c @param {string} key */
const recordOf = (c, key) => c.records.find((record) => record.key === key);

/** Whether a record is acknowledged, and stored once. @param {Cluster} c @param {() => void} [meanwhile] */
function delivers(c, from = 'shop', meanwhile, topic = 'payments') {
  c.do(`produce ${topic} key=probe partition=0 from=${from}`);
  meanwhile?.();
  // A send that has timed out may be stored too.
  if (!c.until(() => recordOf(c, 'probe')?.result.kind === 'acknowledged')) return false;
  c.do('run 1s');
  return (
    recordOf(c, 'probe')?.fate === 'committed' && recordOf(c, 'probe')?.places.filter(({ holds }) => holds).length === 1
  );
}

/** @param {Cluster} c */
function createOffsetsTopic(c, replicas = c.shuffled(c.brokers).slice(0, 3), minimum = 1) {
  c.do(
    `topic __consumer_offsets assignment=${replicas} min.insync.replicas=${minimum} cleanup.policy=compact`,
    'run 1s',
  );
}

/** The records of `payments` that a consumer could get, and none has got. @param {Cluster} c */
const unread = (c) =>
  c.records.filter(({ topic, readable, readBy }) => topic === 'payments' && readable && readBy.length === 0);

/**
 * Starts a member of the group, and returns whether the group then has read everything.
 * @param {Cluster} c
 * @param {string} name
 */
function readsAll(c, name, settings = MEMBER) {
  c.do(`consumer ${name} ${settings}`, `subscribe payments by=${name}`, 'run 4s');
  return c.until(() => unread(c).length === 0, 20);
}

/** Lets the group read and commit everything, and leave. @param {Cluster} c */
function readAndLeave(c, settings = MEMBER) {
  readsAll(c, 'first', settings);
  c.do('close first', 'run until billing members=0');
}

/** Takes followers down until `payments-0` is below its minimum. @param {Cluster} c */
const belowMinimum = (c) => dropFollowers(c).map((broker) => ({ broker }));

/** @type {Incident} */
const tooFewInSync = { cause: (c) => ({ each: belowMinimum(c), isCured: () => delivers(c) }) };

/** A step that replaces the producer with one called `careful`. @param {Cluster} c @param {string} settings */
const newProducer = (c, settings) => () =>
  c.do(`producer careful linger.ms=0 ${settings}`, 'produce payments key=warm partition=0 from=careful', 'run 2s');

/** Writes a record in a transaction. @param {Cluster} c @param {string} key @param {'commit' | 'abort'} end */
const transact = (c, key, end) =>
  c.do(
    'transaction begin pay',
    `produce payments key=${key} partition=0 from=pay`,
    'run 2s',
    `transaction ${end} pay`,
    'run 2s',
  );

/** @type {(c: Cluster, consumer: string, key: string) => number} */
const copiesReceived = (c, consumer, key) =>
  c.records.filter((record) => record.key === key && record.readBy.includes(consumer)).length;

/**
 * Starts a consumer, and returns how many records with a key it gets.
 * @param {Cluster} c
 * @param {string} name
 * @param {string} key
 */
function copiesRead(c, name, key, isolation = 'read_committed') {
  c.do(`consumer ${name} isolation.level=${isolation}`, `consume payments-0 by=${name}`, 'run 4s');
  return copiesReceived(c, name, key);
}

/** @param {Cluster} c */
function moveLeader(c) {
  const { assigned, isr, leader } = c.partition();
  const next = isr.find((id) => id !== leader);
  c.do(
    `reassign payments-0 replicas=${[next, ...assigned.filter((id) => id !== next)]}`,
    'run 100ms',
    'elect preferred payments-0',
    'run 500ms',
  );
}

/**
 * @param {string} first
 * @param {(name: string, c: Cluster) => string[]} stall
 * @param {string} step
 * @param {string} patient
 * @returns {Incident}
 */
const removedMember = (first, stall, step, patient) => ({
  cause(c) {
    createOffsetsTopic(c);
    c.withSecondFault(() => {});
    readsAll(c, 'first', `${MEMBER} ${first}`);
    c.do('commit by=first', 'run 1s', ...stall('first', c), 'run until billing members=0');
    const restart = () => {
      c.do('crash first', 'heal all');
      readsAll(c, 'second', `${MEMBER} ${patient}`);
    };
    const isCured = () => {
      c.do('run until billing members=1 state=Stable', ...stall('second', c), 'run 10s');
      return c.board.groups?.[0]?.members.some(({ node, listed }) => node === 'second' && listed);
    };
    return { byHand: { [step]: restart }, isCured };
  },
});

/** @param {Cluster} c @param {string[]} lines */
const writePrices = (c, ...lines) =>
  c.do(...lines.flatMap((line) => [`produce payments ${line} partition=0 from=shop`, 'run 1s']));

/** @param {Cluster} c */
const isOldTeaCleaned = (c) => () => c.until(() => c.records.some(({ key, cleaned }) => key === 'tea' && cleaned), 16);

const COMPACTED = { 'cleanup.policy': 'compact', 'retention.ms': undefined };
const EAGER = { ...COMPACTED, 'segment.ms': 100, 'min.cleanable.dirty.ratio': 0.01 };

/**
 * Loses a record that is sent with weak acks between a fault of its leader and the leader's crash.
 * @param {Cluster} c @param {string} fault @param {string} acks
 */
function loseWithLeader(c, fault, acks) {
  c.withSecondFault(() => {}, HEALED);
  /** @param {string} key @param {string} from */
  const loseLeader = (key, from) => {
    c.until(() => !c.partition().underReplicated);
    const leader = Number(c.partition().leader);
    c.do(
      `${fault} b${leader}`,
      `produce payments key=${key} partition=0 ${from}`,
      'run 1s',
      `crash b${leader}`,
      `reset b${leader}`,
      'heal all',
    );
    c.until(() => c.partition().leader !== leader);
    c.start(leader);
  };
  loseLeader('hasty', acks);
  const isCured = () => {
    loseLeader('careful', 'from=careful');
    return c.until(() => recordOf(c, 'careful')?.fate === 'committed');
  };
  return { values: { offset: 0 }, byHand: { 'use-acks-all': newProducer(c, 'acks=all') }, isCured };
}

/** @type {Record<string, Incident>} */
export const CLIENT_INCIDENTS = {
  'not-enough-replicas#1': tooFewInSync,
  'not-enough-replicas#2': {
    replicas: 3,
    topic: { 'min.insync.replicas': 3 },
    cause(c) {
      c.withSecondFault(() => c.end(c.pick(['stop', 'crash']), c.victim), HEALED);
      const isCured = () => {
        c.until(() => !c.partition().underReplicated);
        c.end('stop', c.victim);
        return delivers(c);
      };
      return { values: { minimum: 2 }, isCured };
    },
  },
  'not-enough-replicas#3': {
    replicas: 1,
    cluster: {
      kafka: '3.6',
      'log.dirs': undefined,
      'log.initial.task.delay.ms': undefined,
      'unclean.leader.election.interval.ms': undefined,
      'eligible.leader.replicas.version': undefined,
    },
    cause(c) {
      c.withSecondFault(() => c.do('config topic payments min.insync.replicas=2', 'run 1s'));
      return { isCured: () => delivers(c) };
    },
  },
  'min-isr-has-no-effect#3': {
    cause(c) {
      const each = belowMinimum(c);
      c.do('produce payments key=alone partition=0 acks=1', 'run 1s');
      return { each, byHand: { 'use-acks-all'() {} }, isCured: () => delivers(c) };
    },
  },
  'min-isr-has-no-effect#4': {
    replicas: 1,
    cause(c) {
      c.withSecondFault(() => c.do('config topic payments min.insync.replicas=2', 'run 1s'));
      return { isCured: () => c.partition().isr.length === 3 && c.partition().minInsyncReplicas === 2 };
    },
  },

  'not-leader-or-follower#1': {
    cause(c) {
      let knownLeader;
      c.withSecondFault(() => {
        knownLeader = c.partition().leader;
        c.do('producer hasty retries=0', 'produce payments key=early partition=0 from=hasty', 'run 1s');
      });
      // If a preferred election has moved it already, another move could bring it back to where the producer looks.
      if (c.partition().leader === knownLeader) moveLeader(c);
      c.do('produce payments key=late partition=0 from=hasty', 'run until hasty failed=1');
      const isCured = () => {
        moveLeader(c);
        return delivers(c, 'careful');
      };
      return { byHand: { 'allow-retries': newProducer(c, 'enable.idempotence=true acks=all') }, isCured };
    },
  },
  'not-leader-or-follower#2': {
    cluster: { controllers: 3 },
    cause(c) {
      c.withSecondFault(() => {}, HEALED);
      const [leader = 0, broker] = c.partition().assigned;
      c.do(...[1, 2, 3].map((id) => `cut b${broker}>c${id}:metadata`));
      c.end('stop', leader);
      const needsRestart = c.pick([false, true]);
      const restore = () => {
        c.do('heal all', 'run 4s');
        return needsRestart ? 'next' : 'done';
      };
      return { values: { broker }, byHand: { 'restore-network': restore }, isCured: () => delivers(c) };
    },
  },

  'records-expire#1': tooFewInSync,
  'records-expire#2': {
    cause(c) {
      c.withSecondFault(() =>
        c.do(
          'producer far request.timeout.ms=2000 delivery.timeout.ms=4000',
          'produce payments key=early partition=0 from=far',
          'run 1s',
        ),
      );
      c.do(
        `cut far-b${c.partition().leader}`,
        'produce payments key=late partition=0 from=far',
        'run until far failed=1',
      );
      return { byHand: { 'restore-network': () => c.do('heal all', 'run 4s') }, isCured: () => delivers(c, 'far') };
    },
  },
  'records-expire#3': {
    cluster: { 'auto.leader.rebalance.enable': false },
    cause(c) {
      c.withSecondFault(() => c.do('producer busy request.timeout.ms=4000 delivery.timeout.ms=5000'));
      c.do(
        `bandwidth b${c.partition().leader} 300KB/s`,
        'produce payments key=big{n} count=24 rate=8 size=100KB partition=0 from=busy',
        'run until busy failed=1..',
      );
      return {
        byHand: {
          'slow-down': () => c.do('run 40s', 'producer paced delivery.timeout.ms=5000 request.timeout.ms=4000'),
        },
        isCured: () => delivers(c, 'paced'),
      };
    },
  },
  'records-expire#5': {
    cluster: { 'auto.leader.rebalance.enable': false },
    cause(c) {
      c.withSecondFault(() => {}, ['none', 'stale']);
      c.until(() => c.partition().isr.length === c.partition().replicas.length);
      const broker = Number(c.partition().leader);
      c.do('produce payments key=early partition=0 from=shop', 'run 1s');
      c.end('power-loss', broker);
      c.do('produce payments key=late partition=0 from=shop', 'run 5s');
      assert.notEqual(recordOf(c, 'late')?.result.kind, 'acknowledged');
      return {
        values: { broker },
        byHand: { 'shorten-timeout': () => c.do('producer quick request.timeout.ms=6000') },
        isCured: () => delivers(c, 'quick') && c.until(() => recordOf(c, 'late')?.result.kind === 'acknowledged'),
      };
    },
  },

  'topic-not-in-metadata#1': {
    cause(c) {
      c.withSecondFault(() => {});
      const values = { topic: 'refunds', partitions: c.between(1, 4), 'replication-factor': 3, minimum: 2 };
      return { values, isCured: () => delivers(c, 'shop', undefined, 'refunds') };
    },
  },
  'topic-not-in-metadata#3': {
    cluster: { 'auto.create.topics.enable': true, 'default.replication.factor': 7 },
    cause(c) {
      c.withSecondFault(() =>
        c.do('producer early max.block.ms=2000', 'produce refunds key=lost from=early', 'run until early failed=1'),
      );
      const values = { topic: 'refunds', partitions: 2, 'replication-factor': c.running.length };
      return { values, byHand: { 'add-brokers'() {} }, isCured: () => delivers(c, 'shop', undefined, 'refunds') };
    },
  },

  'coordinator-not-available#1': {
    brokers: 2,
    replicas: 2,
    topic: { 'min.insync.replicas': 1 },
    cause(c) {
      c.withSecondFault(() => {}, HEALED);
      const addsBroker = c.pick([false, true]);
      const byHand = {
        'add-brokers'() {
          if (addsBroker) c.do('add-broker b3', 'run until b3 state=running');
          return addsBroker ? 'done' : 'next';
        },
        'lower-internal-replicas': () =>
          c.do(...c.brokers.map((id) => `config process b${id} offsets.topic.replication.factor=1`)),
      };
      return { byHand, isCured: () => readsAll(c, 'first') };
    },
  },
  'coordinator-not-available#2': {
    cause(c) {
      createOffsetsTopic(c, [c.victim]);
      readAndLeave(c);
      c.withSecondFault(() => c.end(c.pick(['stop', 'crash']), c.victim));
      const topic = '__consumer_offsets';
      return {
        values: { topic },
        isCured: () => c.partition(`${topic}-0`).isr.length === 3 && readsAll(c, 'second'),
      };
    },
  },
  'coordinator-not-available#3': {
    cause(c) {
      createOffsetsTopic(c, [c.pick(c.brokers.filter((id) => id !== c.victim && id !== c.other)), c.victim], 2);
      readAndLeave(c);
      c.withSecondFault(() => c.end(c.pick(['stop', 'crash']), c.victim));
      return { isCured: () => readsAll(c, 'second') };
    },
  },

  'group-keeps-rebalancing#1': removedMember(
    'max.poll.interval.ms=6000',
    (name) => [`stop-polling ${name}`],
    'raise-poll-interval',
    'max.poll.interval.ms=20000',
  ),
  'group-keeps-rebalancing#2': removedMember(
    'session.timeout.ms=6000 heartbeat.interval.ms=2000',
    (name, c) => c.brokers.map((id) => `cut ${name}-b${id}`),
    'raise-session-timeout',
    'session.timeout.ms=20000',
  ),

  'offset-out-of-range#1': {
    cause(c) {
      createOffsetsTopic(c);
      readAndLeave(c);
      c.write('payments');
      const below = c.partition().replicas[0]?.logEndOffset;
      c.withSecondFault(() => {}, HEALED);
      c.do(...c.partition().assigned.map((id) => `retention b${id} payments-0 below=${below}`));
      return { isCured: () => readsAll(c, 'second', 'group.id=billing') };
    },
  },
  'offset-out-of-range#2': {
    replicas: 2,
    topic: { 'min.insync.replicas': 1 },
    cluster: { 'auto.leader.rebalance.enable': false },
    cause(c) {
      const [leader = 0, follower = 0] = c.partition().assigned;
      createOffsetsTopic(c, c.brokers.filter((id) => id !== leader).slice(0, 3));
      c.end('stop', follower);
      c.do('produce payments key=doomed{n} count=30 partition=0 from=shop', 'run 1s');
      readAndLeave(c);
      c.end('lose-disk', leader);
      c.start(follower);
      c.do(
        'elect unclean payments-0',
        'run 2s',
        `produce payments key=new{n} count=${c.between(1, 9)} partition=0`,
        'run 3s',
      );
      return { isCured: () => readsAll(c, 'second', 'group.id=billing') };
    },
  },
  'offset-out-of-range#3': {
    cluster: { 'auto.create.topics.enable': true, 'log.retention.ms': undefined },
    cause(c) {
      c.withSecondFault(() => c.do('delete-topic payments', 'run 1s', 'produce payments key=new{n} count=3', 'run 4s'));
      return {
        values: { partitions: 3 },
        // A broker that is down still has the deleted topic's records, which the page says are gone.
        mayLose: ({ topic, key }) => topic === 'payments' && !key?.startsWith('new'),
        isCured: () => c.partition().isr.length === 3 && c.partitionsOf('payments').length === 3,
      };
    },
  },

  'records-missing#1': { cause: (c) => loseWithLeader(c, 'isolate', 'acks=1') },
  'records-missing#2': {
    topic: { 'min.insync.replicas': 1, 'unclean.leader.election.enable': true },
    cause(c) {
      const [stale = 0] = dropFollowers(c);
      const broker = Number(c.partition().leader);
      c.end(c.pick(['stop', 'crash']), broker);
      c.start(stale);
      c.until(() => c.partition().leader !== null);
      const lost = new Set(c.records.flatMap(({ key, fate }) => (fate === 'lost' ? key : [])));
      const isCured = () =>
        /unclean.leader.election.enable=false/.test(c.type('kafka-topics.sh --describe --topic payments').output);
      return { values: { broker }, isCured, mayLose: ({ key }) => lost.has(key) };
    },
  },
  'records-missing#3': {
    cause(c) {
      createOffsetsTopic(c);
      c.withSecondFault(() => {});
      // The group has an offset only for the other partitions.
      const others = c.partitionsOf('payments').slice(1);
      c.do(
        `consumer first ${MEMBER}`,
        ...others.map(({ name }) => `consume ${name} by=first`),
        'run 3s',
        'close first',
        'run 2s',
      );
      c.do('consumer late group.id=billing', 'subscribe payments by=late', 'run 6s');
      c.write('payments');
      c.do('run 1s', 'close late', 'run until billing members=0');
      return { isCured: () => readsAll(c, 'second'), mayRepeat: ({ partition }) => partition === 'payments-0' };
    },
  },
  'records-missing#4': {
    cluster: { 'transaction.state.log.num.partitions': 1 },
    cause(c) {
      c.do(
        'producer pay transactional.id=pay-1 transaction.timeout.ms=900000',
        'transaction begin pay',
        'produce payments key=open partition=0 from=pay',
      );
      c.do('run until pay acknowledged=1', 'crash pay');
      c.withSecondFault(() => {});
      const isStable = () => c.records.every(({ transaction }) => transaction !== 'open');
      assert.ok(!isStable(), 'The transaction is open.');
      return {
        values: { 'transactional-id': 'pay-1' },
        byHand: { 'wait-for-transaction'() {} },
        isCured: () => c.until(isStable, 10),
      };
    },
  },
  'records-missing#5': {
    cause(c) {
      c.withSecondFault(() => {});
      /** @type {Symptom['byHand']} */
      const byHand = {
        'mount-volume'() {
          c.end('lose-disk', c.victim);
        },
      };
      return { byHand, isCured: () => c.partition().isr.includes(c.victim) };
    },
  },
  'records-missing#6': {
    cause(c) {
      c.withSecondFault(() => {}, HEALED);
      c.do(`topic events assignment=${c.victim} retention.ms=10000`, 'run 10s');
      const survives = (/** @type {string} */ key) => {
        c.do(`request produce b${c.victim} events-0 key=${key} timestamp=1`, 'run 5s');
        return c
          .partition('events-0')
          .replicas.every(({ logStartOffset, logEndOffset }) => logStartOffset < logEndOffset);
      };
      assert.ok(!survives('early'));
      // The model has no LogAppendTime. extras/conformance/kafka/real_runbooks runs that command.
      return { values: { topic: 'events' }, byHand: { 'fix-timestamps'() {} }, isCured: () => survives('late') };
    },
  },
  'records-missing#7': {
    cause(c) {
      c.withSecondFault(() => {}, HEALED);
      c.do('producer hasty request.timeout.ms=2000 delivery.timeout.ms=4000');
      const followers = dropFollowers(c);
      c.do('produce payments key=probe partition=0 from=hasty', 'run until hasty failed=1');
      for (const id of followers) c.start(id);
      const isStored = () => c.records.some(({ key, fate }) => key === 'probe' && fate === 'committed');
      assert.ok(!c.until(isStored, 6));
      const byHand = {
        'check-results'() {},
        'send-again': () => c.do('produce payments key=probe partition=0 from=hasty'),
      };
      return { values: { offset: 0 }, byHand, isCured: () => c.until(isStored) };
    },
  },
  'records-missing#8': {
    cause(c) {
      const each = belowMinimum(c);
      c.do('produce payments key=held partition=0 acks=1', 'run 1s');
      assert.equal(copiesRead(c, 'early', 'held'), 0);
      return { values: { offset: 0 }, each, isCured: () => c.until(() => copiesReceived(c, 'early', 'held') === 1) };
    },
  },
  'records-missing#9': {
    cluster: { 'transaction.state.log.num.partitions': 1 },
    cause(c) {
      c.do('producer pay transactional.id=pay-1');
      transact(c, 'order', 'abort');
      c.withSecondFault(() => {}, HEALED);
      assert.equal(copiesRead(c, 'early', 'order'), 0);
      return {
        values: { offset: 0 },
        byHand: { 'redo-transaction': () => transact(c, 'order', 'commit') },
        isCured: () => c.until(() => copiesReceived(c, 'early', 'order') === 1),
      };
    },
  },
  'records-missing#10': { cause: (c) => loseWithLeader(c, 'pause', 'acks=0') },

  'records-read-twice#1': {
    cause(c) {
      createOffsetsTopic(c);
      readAndLeave(c);
      c.withSecondFault(() => {});
      readsAll(c, 'second', `${MEMBER} enable.auto.commit=false`);
      const commit = () => c.do('commit by=second', 'run 1s', 'close second', 'run until billing members=0');
      return { byHand: { 'commit-before-leaving': commit }, isCured: () => readsAll(c, 'third') };
    },
  },
  'records-read-twice#2': {
    cause(c) {
      c.withSecondFault(() => {});
      const loseResponse = () => c.do(`lose b${c.partition().leader}>careful`);
      return {
        values: { offset: 0 },
        byHand: { 'use-idempotence': newProducer(c, 'enable.idempotence=true') },
        isCured: () => delivers(c, 'careful', loseResponse),
      };
    },
  },
  'records-read-twice#3': {
    cluster: { 'auto.leader.rebalance.enable': false },
    cause(c) {
      c.withSecondFault(() => {}, HEALED);
      const refresh = 'metadata.max.age.ms=2000 request.timeout.ms=15000';
      const keepsOrder = (/** @type {string} */ from) => {
        c.until(() => !c.partition().underReplicated);
        const send = (/** @type {number} */ n) => `produce payments key=${from}${n} partition=0 from=${from}`;
        // A producer asks for metadata where it is connected, so it needs a second broker to hear of the election.
        const { leader } = c.partition();
        const other = c.board.partitions.find((it) => !it.isInternal && it.leader !== null && it.leader !== leader);
        assert.ok(other);
        c.do(`produce ${other.topic} key=${from} partition=${other.partition} from=${from}`);
        c.do(send(0), 'run 1s', `isolate b${leader}`, send(1), 'run 10s', send(2), 'run 1s', 'heal all');
        c.do('run 20s');
        const [first, second] = [1, 2].map((n) => recordOf(c, from + n)?.copies.find(({ leads }) => leads)?.offset);
        return (first ?? Number.NaN) < (second ?? Number.NaN);
      };
      c.do(`producer hasty enable.idempotence=false ${refresh}`);
      assert.ok(!keepsOrder('hasty'));
      const byHand = { 'use-idempotence': newProducer(c, `enable.idempotence=true ${refresh}`) };
      return { values: { offset: 0 }, byHand, isCured: () => keepsOrder('careful') };
    },
  },
  'records-read-twice#4': {
    cluster: { 'transaction.state.log.num.partitions': 1 },
    cause(c) {
      c.do('producer pay transactional.id=pay-1');
      transact(c, 'order', 'abort');
      transact(c, 'order', 'commit');
      c.withSecondFault(() => {}, HEALED);
      assert.equal(copiesRead(c, 'hasty', 'order', 'read_uncommitted'), 2);
      return {
        values: { offset: 0 },
        byHand: { 'read-committed'() {} },
        isCured: () => copiesRead(c, 'careful', 'order') === 1,
        // The test's second consumer starts at the beginning of the log.
        mayRepeat: ({ partition }) => partition === 'payments-0',
      };
    },
  },
  'records-read-twice#5': {
    cause(c) {
      c.withSecondFault(() => {}, HEALED);
      const cutFollower = () => {
        const { leader, isr } = c.partition();
        c.do(`cut b${leader}-b${isr.find((id) => id !== leader)}`);
      };
      c.do('producer hasty request.timeout.ms=1000 delivery.timeout.ms=2000');
      c.do('produce payments key=early partition=0 from=hasty', 'run 2s');
      // A preferred election during the send would give the follower a leader that it can reach.
      c.until(() => !c.partition().underReplicated && c.partition().leader === c.partition().assigned[0]);
      cutFollower();
      c.do('produce payments key=failed partition=0 from=hasty', 'run until hasty failed=1', 'heal all');
      assert.ok(c.until(() => recordOf(c, 'failed')?.fate === 'committed'));
      const isCured = () => {
        cutFollower();
        return delivers(c, 'careful', () => c.do('run 3s', 'heal all'));
      };
      return { values: { offset: 0 }, byHand: { 'wait-longer': newProducer(c, '') }, isCured };
    },
  },

  'compacted-topic#1': {
    topic: EAGER,
    cause(c) {
      c.withSecondFault(() => writePrices(c, 'tea value=3', 'tea value=4', 'jam value=5'));
      c.do('run 4s');
      const isCured = () => {
        writePrices(c, 'oil value=1', 'oil value=2', 'salt value=3');
        c.do('run 4s');
        return c.records.every(({ key, cleaned }) => key !== 'oil' || !cleaned);
      };
      return { isCured };
    },
  },
  'compacted-topic#2': {
    topic: { ...EAGER, 'delete.retention.ms': 500 },
    cause(c) {
      c.withSecondFault(() => writePrices(c, 'tea value=3'), HEALED);
      const [leader = 0] = c.partition().assigned;
      c.end('stop', leader);
      writePrices(c, 'tea tombstone=true', 'jam value=5');
      c.do('run 4s');
      writePrices(c, 'oil value=9');
      c.do('run 7s');
      c.start(leader);
      c.do('run 2s', 'elect preferred payments-0', 'run 1s');
      const byHand = { 'delete-key-again': () => writePrices(c, 'tea tombstone=true') };
      const isCured = () => !c.hasNote('layers.undeleted');
      assert.ok(!isCured(), 'The deleted key is back.');
      return { values: { milliseconds: 604_800_000 }, byHand, isCured };
    },
  },

  'old-records-stay#1': {
    topic: COMPACTED,
    cause(c) {
      c.withSecondFault(() => writePrices(c, 'tea value=3', 'tea value=4'));
      const byHand = { 'await-record': () => writePrices(c, 'jam value=5') };
      return { values: { milliseconds: 1000 }, byHand, isCured: isOldTeaCleaned(c) };
    },
  },
  'old-records-stay#2': {
    topic: { ...COMPACTED, 'segment.ms': 100 },
    cause(c) {
      writePrices(c, 'tea value=3', 'oil size=20KB', 'salt value=1');
      c.do('run 4s');
      c.withSecondFault(() => writePrices(c, 'tea value=4', 'jam value=5'));
      return { values: { milliseconds: 2000 }, isCured: isOldTeaCleaned(c) };
    },
  },
  'old-records-stay#4': {
    topic: { 'retention.ms': 60_000 },
    cause(c) {
      createOffsetsTopic(c);
      c.withSecondFault(() => {});
      readAndLeave(c);
      const start = () => Math.max(...c.partition().replicas.map(({ logStartOffset }) => logStartOffset));
      const isCured = () => {
        for (let round = 0; round < 8 && start() === 0; round++)
          c.do('produce payments key=trickle partition=0 from=shop', 'run 10s');
        return start() > 0;
      };
      return {
        values: { milliseconds: 15_000 },
        isCured,
        mayLose: ({ topic, readBy }) => topic === 'payments' && readBy.length > 0,
      };
    },
  },
};
