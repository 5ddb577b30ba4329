// A lane is a partition's row on the time line; its bands say who led, with null for nobody. Partitions are given by index: 0 and 2 are both t-0.

import { expect, test } from 'vitest';
import { joinRecreatedTopic, laneRowsOf } from '../../src/model/lanes';

test('a topic created again continues the lane of the deleted one', () => {
  const lane = (partition: number, ...leaders: (number | null)[]) => ({
    partition,
    bands: leaders.map((leader) => ({ position: 0, time: 0, leader, leaderEpoch: 0, isr: [] })),
    offsets: [],
  });
  const rows = laneRowsOf(['t-0', 'u-0', 't-0'], 't-0', 0);
  expect(rows.others).toEqual([1]);
  const { lanes } = joinRecreatedTopic({ lanes: [lane(0, 1, null), lane(2, 3), lane(1, 2)], clients: [] }, rows);
  expect(lanes).toEqual([lane(0, 1, null, 3), lane(1, 2)]);
});
