// A lane is a partition's row on the timeline. Each of its bands is an interval with one leader, or with none (null).
// Lanes refer to partitions by their index in the timeline's list of names.

import { expect, test } from 'vitest';
import { joinRecreatedTopic, laneRowsOf } from '../../src/model/run/lanes';
import { partitionsNamed } from '../fixtures/partitions';

test('a topic created again continues the lane of the deleted one', () => {
  const lane = (partition: number, leaders: (number | null)[]) => ({
    partition,
    bands: leaders.map((leader) => ({ position: 0, time: 0, leader, leaderEpoch: 0, isr: [] })),
    offsets: [],
  });
  const names = ['t-0', 'u-0', 't-0'];
  const deleted = 0;
  const unrelated = 1;
  const recreated = 2;
  const openPartition = 't-0';
  const firstVisibleRow = 0;
  const rows = laneRowsOf(partitionsNamed(names), openPartition, firstVisibleRow);
  expect(rows.otherIndexes).toEqual([unrelated]);
  const separateLanes = [lane(deleted, [1, null]), lane(recreated, [3]), lane(unrelated, [2])];
  const { lanes } = joinRecreatedTopic({ lanes: separateLanes, clients: [], moments: [] }, rows);
  expect(lanes).toEqual([lane(deleted, [1, null, 3]), lane(unrelated, [2])]);
});
