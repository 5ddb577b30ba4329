// The overview, a grid of brokers by partitions with a tile for each replica: its columns and rows, and what its tiles say.

import { describe, expect, it } from 'vitest';
import { mapPaths, overviewScene, type Page, tileWords } from '../../src/scene/overview';
import { tileOf } from '../../src/scene/tile';
import * as boards from '../fixtures/boards';
import { many } from '../fixtures/many';

const page: Page = { first: 0, count: 40, topic: null, find: '', troubled: false };

describe('of 1,024 partitions', () => {
  it('a page has the columns that were asked for, and every broker has a row', () => {
    const board = many(32, 1024, { first: 80, count: 40, unfolded: ['orders'], open: ['orders-3', 'audit-0'] });
    const { columns, topics, rows, total } = overviewScene(board, { ...page, first: 80, topic: 'orders' });
    expect(columns.map(({ partition }) => partition.partition)).toEqual(Array.from({ length: 40 }, (_, i) => 80 + i));
    expect(topics).toEqual([{ name: 'orders', column: 0, span: 40 }]);
    expect([rows.length, rows.flatMap(({ tiles }) => tiles).length, total]).toEqual([32, 120, 256]);
    // Every fiftieth lacks a member of its ISR, from the eighth on.
    expect(columns.flatMap(({ partition, warning }) => (warning ? [[partition.name, warning]] : []))).toEqual([
      ['orders-107', '2 of 3 in sync'],
    ]);
  });

  it('a search counts its matches in all topics', () => {
    const sought = { ...page, topic: 'audit', find: 'payments-1' };
    const { columns, total } = overviewScene(many(32, 1024, sought), sought);
    // payments-1, -10 to -19, -100 to -199
    expect(total).toBe(111);
    expect(columns.slice(0, 2).map(({ partition }) => partition.name)).toEqual(['payments-1', 'payments-10']);
  });

  it('a map has a cell for each partition, line by line', () => {
    const [topic] = many(32, 1024).topics;
    const paths = topic && mapPaths(topic, 100, 10);
    // `w` is the SVG path of the healthy partitions, `u` of the under-replicated ones. Each cell begins with an M.
    expect(paths?.w.match(/M/g)).toHaveLength(251);
    expect(paths?.u.match(/M\d+ \d+/g)).toEqual(['M71 1', 'M571 1', 'M71 11', 'M571 11', 'M71 21']);
  });
});

describe('tiles', () => {
  const tiles = (more: Parameters<typeof boards.partition>[3], ...ends: number[]) => {
    const replicas = ends.map((end, place) => boards.replica(place + 1, end, end, place ? {} : { role: 'leader' }));
    const partition = boards.partition('a-0', [1, 2, 3], replicas, more);
    return partition.replicas.map((replica) => tileOf(partition, replica));
  };

  it('are emptier for a replica that is further behind', () => {
    const [leader, near, far] = tiles({}, 100, 99, 60).map(({ fill }) => fill) as [number, number, number];
    expect(leader === 1 && near < leader && far < near).toBe(true);
  });

  it('say as much as there is room for, and everything to a screen reader', () => {
    const words = (ems: number) => tiles({}, 100, 100, 60).map((tile) => tileWords(tile, ems));
    expect(words(12)).toEqual(['★ 100', '100', '60 (−40)']);
    expect(words(2.5)).toEqual(['★', '100', '−40']);
    expect(words(1.5)).toEqual(['★', '', '']);
    expect(tiles({}, 100, 100, 60)[2]?.description).toBe(
      'a-0 on broker 3: follower, in ISR, log end offset 60, 40 behind',
    );
  });

  it('tell a leader that the controller has replaced from the one it has named', () => {
    expect(tiles({ leader: 2, leaderEpoch: 1 }, 10, 10, 10)[0]).toMatchObject({ role: 'believes', sign: '☆' });
  });

  it('stand in the rows of their brokers, those of a rack together', () => {
    const replicas = [1, 2, 5].map((id) => boards.replica(id, 1, 1));
    const board = {
      ...boards.start,
      brokers: ['b', 'a', 'b', 'a', null].map((rack, index) => boards.broker(index + 1, { rack })),
      partitions: [boards.partition('a-0', [1, 2, 5], replicas, { row: 0 })],
    };
    const rows = overviewScene(board, page).rows.map(({ broker, tiles }) => `${broker.id}:${tiles.length}`);
    expect(rows).toEqual(['2:1', '4:0', '1:1', '3:0', '5:1']);
  });
});
