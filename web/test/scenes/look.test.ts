// The rules of the look that hold in every picture: what is a box, what is red, where the water ends, and how an
// isolated broker is cut off.

import { expect, it } from 'vitest';
import { bottom, overlaps, right } from '../../src/scene/geometry';
import { allShapes } from '../../src/scene/shape';
import { boxLooks, pathLooks } from '../../src/tokens/looks';
import { partsOf } from '../fixtures/shapes';
import { freePlay, rowOf } from './free_play';
import { illegibleParts } from './legibility';
import { nameOf, type Picture } from './picture';

const STREAM = 'produce orders key=k{n} rate=15 endless=true';
const KINDS = [
  { kind: 'lettered logs', start: 'run 1s' },
  { kind: 'tapes', start: `${STREAM}; run 2s` },
];

/** For each dashed line, the number of rows above it. It must lie in a gap. */
function cutGaps({ shapes }: Picture): number[] {
  const rows = partsOf(shapes, 'row').map(({ rect }) => rect);
  return partsOf(shapes, 'split').map(({ rect }) => {
    expect(rows.some((row) => overlaps(row, { ...rect, height: 0.1 }))).toBe(false);
    return rows.filter((row) => bottom(row) <= rect.y).length;
  });
}

it.each(KINDS)('an isolated broker has a line towards each neighbour, and no row moves: $kind', async ({ start }) => {
  const after = freePlay();
  const rowsOf = (pictures: Picture[]) => pictures.map(({ shapes }) => partsOf(shapes, 'row').map(({ rect }) => rect));
  const rows = rowsOf(await after(start));
  for (const [lines, gaps] of [
    ['cut b1-b3', []],
    ['heal b1-b3; isolate b1', [1]],
    ['heal b1; isolate b2', [1, 2]],
    ['isolate b3', [1, 2]],
    ['heal b2; heal b3', []],
  ] as const) {
    const pictures = await after(`${lines}; run 1s`);
    for (const picture of pictures) {
      expect(cutGaps(picture), `${lines}, ${nameOf(picture)}`).toEqual(gaps);
      expect(illegibleParts(picture), `${lines}, ${nameOf(picture)}`).toEqual([]);
    }
    expect(rowsOf(pictures)).toEqual(rows);
  }
});

it.each([
  ['a gap', 'cut b1-b3; produce orders D; run 50s', 3],
  [
    'a divergent tail',
    'isolate b1; produce orders D from=producer-acks-1; run 12s; request produce b2 orders-0 value=E acks=all; run 5s',
    1,
  ],
])('the water ends before %s', async (_, lines, broker) => {
  for (const picture of await freePlay()(lines)) {
    const endIn = (id: number) => {
      const [row] = rowOf(picture, id);
      const water = partsOf(picture.shapes, 'water').find(({ rect }) => row && overlaps(rect, row.rect));
      return right(water?.rect ?? expect.fail(`broker ${id} has no water`));
    };
    const cells = partsOf(rowOf(picture, 2), 'record').filter(({ look }) => look === 'committed');
    const last = cells.at(-1)?.rect ?? expect.fail('nothing is committed');
    expect(picture.frame.board.partitions[0]?.committed).toBe(4);
    expect(endIn(2), nameOf(picture)).toBeGreaterThan(right(last));
    expect(endIn(broker), nameOf(picture)).toBeLessThan(last.x);
  }
});

it.each([0, 1, 2])('nothing is red during a rejection or an outage without a loss: cluster %i', async (cluster) => {
  const after = freePlay(cluster);
  const isRed = (look: object) => Object.values(look).some((value) => `${value}`.includes('error'));
  const others = cluster === 2 ? 'b2 b3 b4 b5 b6' : 'b2 b3';
  for (const lines of [`crash ${others}; run 12s; produce orders x; run 3s`, 'crash b1; run 12s', 'run 130s'])
    for (const picture of await after(lines)) {
      const red = allShapes(picture.shapes).filter(
        ({ look, paths = [] }) => (look && isRed(boxLooks[look])) || paths.some((it) => isRed(pathLooks[it.look])),
      );
      expect(picture.frame.board.tally?.states.lost).toBe(0);
      expect(
        red.map(({ part, text }) => `${part} ${text}`),
        `${lines}, ${nameOf(picture)}`,
      ).toEqual([]);
    }
});

it.each(KINDS)('only brokers are boxes, and a controller that is down has an outline: $kind', async ({ start }) => {
  const after = freePlay();
  const boxesOf = ({ shapes }: Picture) => partsOf(shapes, 'card').map(({ look }) => look);
  const [laptop, tablet] = await after(start);
  for (const picture of [laptop, tablet]) expect(boxesOf(picture), nameOf(picture)).toEqual(['card', 'card', 'card']);
  expect(partsOf(tablet.shapes, 'hairline')).not.toEqual([]);
  const [{ shapes }] = await after(`crash ${laptop.frame.board.controllers[0]?.node}; run 1s`);
  expect(partsOf(partsOf(shapes, 'client'), 'card').map(({ look }) => look)).toEqual(['downCard']);
});

it.each(KINDS)('the tally is one line on a laptop and a tablet, and its zeros are grey: $kind', async ({ start }) => {
  const [laptop, tablet] = await freePlay()(start);
  for (const { shapes } of [laptop, tablet]) {
    const entries = partsOf(shapes, 'legend-entry');
    expect(new Set(entries.map(({ rect }) => rect.y)).size).toBe(1);
    const zeros = partsOf(entries, 'count').filter(({ text }) => text === '0');
    expect(new Set(zeros.map(({ look }) => look))).toEqual(new Set(['quiet']));
  }
});
