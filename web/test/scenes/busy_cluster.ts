// Busy clusters, and the faults that they go through while records are sent steadily.

import { FREE_PLAY, FREE_PLAY_CLUSTERS } from '../../src/model/playback/free_play';
import { seeded } from '../engine/random.mjs';

/** `story` is one of free play, so that it plays in real time. Each fault is followed by the line that ends it. */
export interface BusyCluster {
  name: string;
  story: string;
  isReplicated: boolean;
  fault: [string, string];
  /** It begins while the first fault lasts, and stays. */
  secondFault: string;
}

export const startingClusters: BusyCluster[] = FREE_PLAY_CLUSTERS.map((story, index) => ({
  name: `starting cluster ${index + 1}`,
  story,
  isReplicated: true,
  fault: index === 0 ? ['isolate b1', 'heal b1'] : ['crash b1', 'start b1'],
  secondFault: index === 0 ? 'pause b3' : 'cut b2-b3',
}));

export function randomBusyCluster(seed: number): BusyCluster {
  const below: (limit: number) => number = seeded(seed);
  const oneOf = <T>(choices: readonly T[]) => choices[below(choices.length)] as T;
  const count = 2 + below(7);
  const brokers = Array.from({ length: count }, (_, index) => index + 1);
  const replicas = Math.min(count, oneOf([1, 2, 3, 3, 3, 4]));
  const racks = below(3) === 0 ? ` racks=${brokers.map((id) => ['a', 'europe-west4-b', 'c'][id % 3])}` : '';
  const partitions = 1 + below(6);
  const topics = [['orders', partitions], ...(below(3) === 0 ? [['eu.retail.checkout.events', 1 + below(2)]] : [])];
  const links = brokers.flatMap((one) =>
    brokers.slice(one).map((other) => `slow b${one}-b${other} by=${100 + below(90)}ms`),
  );
  const story = [
    `cluster brokers=${count} seed=${seed}${racks} replica.lag.time.max.ms=${oneOf([6000, 30000])}`,
    ...topics.map(
      ([name, size]) =>
        `topic ${name} unclean.leader.election.enable=${seed % 3 === 0} ` +
        `partitions=${size} replication-factor=${replicas} min.insync.replicas=${Math.min(2, replicas)}`,
    ),
    // Free play's producers and consumer, and their first records.
    ...FREE_PLAY.split('\n').filter((line) => /^(produce|consume|settle|run 6s|slow [pc])/.test(line)),
    ...links,
    'run 1s',
    'begin',
    'say free-play "A cluster." "Keep sending."',
    'run 3s',
  ].join('\n');
  const broker = `b${oneOf(brokers)}`;
  const faults: [string, string][] = [
    [`${oneOf(['crash', 'stop', 'power-loss', 'lose-disk'])} ${broker}`, `start ${broker}`],
    [`pause ${broker}`, `resume ${broker}`],
    [`isolate ${broker}`, `heal ${broker}`],
    ['crash b1 b2', 'start b1 b2'],
    [`slow ${broker} by=${oneOf([400, 700, 1500])}ms`, `heal ${broker}`],
  ];
  const secondFaults = [`isolate b${oneOf(brokers)}`, `cut b1-b${count}`, `cut b${oneOf(brokers)}-c1`, 'crash c1'];
  return {
    name: `random cluster ${seed}`,
    story,
    isReplicated: replicas > 1,
    fault: oneOf(faults),
    secondFault: oneOf(secondFaults),
  };
}
