// @ts-check
// Incidents on a given cluster, in each of which a released runbook did harm. unsafe_advice.md has that advice.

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
