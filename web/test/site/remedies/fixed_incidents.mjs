// @ts-check
// Incidents on a given cluster, in each of which a released runbook did harm. unsafe_advice.md has that advice.

import { Harm } from './cluster.mjs';

/** @import { Incident } from './incident.mjs' */

/** By the cause to follow, and a name. @type {Record<string, Incident>} */
export const FIXED_INCIDENTS = {
  'under-replicated-partitions#6, when the broker is a voter': {
    story: `cluster brokers=3 controllers=3 process.roles=broker,controller kraft.version=1
      topic orders assignment=1,2,3 min.insync.replicas=2`,
    cause(c) {
      c.end('lose-disk', 1);
      const survivesNextFailure = () => {
        c.do('run 10s', 'crash b2', 'run 30s');
        return c.board.quorum?.state === 'active';
      };
      return { values: { broker: 1 }, isCured: survivesNextFailure };
    },
  },
  'offline-partition#1, after a power loss': {
    story: `cluster brokers=3
      topic orders assignment=3
      topic audit assignment=3,2
      producer shop
      produce audit key=a{n} count=5 from=shop
      settle`,
    cause(c) {
      c.end('stop', 2);
      c.end('power-loss', 3);
      c.start(2);
      return { values: { broker: 3, topic: 'orders' }, isCured: () => c.partition('orders-0').leader === 3 };
    },
  },
  // Source: Partition.effectiveMinIsr, which counts the replicas that are being added.
  'offline-partition#1, with a minimum above the replication factor': {
    story: `cluster brokers=3 min.insync.replicas=2
      topic payments assignment=1/2
      produce payments key=k{n} count=8 size=1MB partition=0
      settle
      bandwidth b1 1MB/s only=network`,
    cause(c) {
      for (const broker of [2, 1]) c.end('stop', broker);
      c.do('add-broker b4', 'run until b4 state=running');
      const byHand = {
        'verify-plan'() {
          c.do('run 1s');
          if (c.partition().underMinIsr) throw new Harm('The reassignment blocks the writes to payments-0.');
          c.do('run until payments-0 reassigning=false');
        },
      };
      return { values: { broker: 1 }, byHand, isCured: () => c.partition().effectiveMinInsyncReplicas === 2 };
    },
  },
  'offline-partition#1, when the broker has a stale replica that may be elected': {
    story: `cluster brokers=3
      topic orders assignment=3
      topic audit assignment=2,3 unclean.leader.election.enable=true
      producer shop`,
    cause(c) {
      c.end('stop', 3);
      c.write('audit');
      c.end('stop', 2);
      return { values: { broker: 3, topic: 'orders' }, isCured: () => c.partition('orders-0').leader === 3 };
    },
  },
  'offset-out-of-range#1, when the consumer has already reset': {
    story: `cluster brokers=3 offsets.topic.num.partitions=1
      topic orders assignment=1
      produce orders key=m{n} count=10
      settle
      given offsets billing orders-0@1
      retention b1 orders-0 below=4
      consumer app group.id=billing`,
    cause(c) {
      c.do('subscribe orders by=app', 'run until billing.orders-0 saved=10 lag=0');
      c.do('close app', 'run until billing members=0');
      const isCured = () => {
        c.do('consumer again group.id=billing', 'subscribe orders by=again', 'run 15s');
        return c.records.filter(({ topic, readBy }) => topic === 'orders' && readBy.length > 0).length === 6;
      };
      return { values: { topic: 'orders' }, isCured };
    },
  },
};
