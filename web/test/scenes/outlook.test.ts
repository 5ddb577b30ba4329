// The marks that look ahead, in lettered logs and in tapes: who can lead, whom the minimum ISR stops, and the preferred
// leader. crates/explain/tests/all/outlook.rs checks that they are true.

import { expect, it } from 'vitest';
import { isSamePicture } from '../../src/scene/frame';
import { overlaps } from '../../src/scene/geometry';
import { priceKind, remarkOnChoice } from '../../src/scene/parts/price';
import { allShapes } from '../../src/scene/shape';
import { partsOf, textOf } from '../fixtures/shapes';
import { freePlay, rowOf } from './free_play';
import { illegibleParts } from './legibility';
import { languages, nameOf, type Picture, picturesOn } from './picture';

const STREAM = 'produce orders key=k{n} rate=15 endless=true; run 3s';
const PREFERRED_IS_BACK = 'crash b1; run 12s; start b1; run 10s';

const rowRect = (picture: Picture, broker: number) => rowOf(picture, broker)[0]?.rect ?? expect.unreachable();

/** Tapes draw a row's words outside of its shape. */
const wordsIn = (picture: Picture, broker: number) =>
  textOf(allShapes(picture.shapes).filter(({ text, rect }) => text && overlaps(rect, rowRect(picture, broker))));

const spokenIn = (picture: Picture, broker: number) =>
  partsOf(rowOf(picture, broker), 'description')
    .map(({ attributes }) => attributes?.['aria-label'])
    .join();

const outlined = (picture: Picture) => {
  const outlines = partsOf(picture.shapes, 'outline').filter(({ look }) => look === 'mayLead');
  const ids = picture.frame.board.brokers.map(({ id }) => id);
  return ids.filter((id) => outlines.some(({ rect }) => overlaps(rect, rowRect(picture, id))));
};

const redrawn = ({ screen, frame }: Picture, change: Partial<Picture['frame']>) =>
  picturesOn([screen], { ...frame, ...change })[0] as Picture;

/** In every language, the marks are legible and move neither a row nor a record. */
function expectUnobtrusive(picture: Picture) {
  const places = ({ shapes }: Picture) =>
    ['row', 'record', 'client'].flatMap((part) => partsOf(shapes, part).map(({ rect }) => rect));
  const { board } = picture.frame;
  const without = { ...board, ...(board.stage && { stage: { ...board.stage, prospects: [] } }) };
  for (const words of languages) {
    const drawn = redrawn(picture, { words });
    expect(illegibleParts(drawn), nameOf(drawn)).toEqual([]);
    expect(places(drawn), nameOf(drawn)).toEqual(places(redrawn(picture, { words, board: without })));
  }
}

it.each([
  ['one log', 0, 'run 1s'],
  ['three logs', 1, 'run 1s'],
  ['one tape', 0, STREAM],
  ['three tapes', 1, STREAM],
])('in %s, only the in-sync follower of a silent leader can lead', async (_, cluster, before) => {
  const after = freePlay(cluster);
  for (const picture of await after(`${before}; isolate b2; run 12s; crash b1; run 1s`)) {
    // Dashes stand for a fault, so they only stand in for words that don't fit.
    const hasWords = wordsIn(picture, 3).includes('can lead');
    expect(outlined(picture), nameOf(picture)).toEqual(hasWords ? [] : [3]);
    if (picture.screen.name === 'laptop') expect(wordsIn(picture, 3)).toContain('in sync: can lead');
    expect([2, 3].map((broker) => spokenIn(picture, broker).match(/can(’t)? lead/)?.[0])).toEqual([
      'can’t lead',
      'can lead',
    ]);
    if (picture.screen.name === 'laptop') expect(wordsIn(picture, 2)).toContain('can’t lead');
    expectUnobtrusive(picture);
  }
  for (const picture of await after('run 12s')) expect(outlined(picture), nameOf(picture)).toEqual([]);
});

it('with every broker down, the one that will be elected is marked as the last known leader', async () => {
  const [laptop] = await freePlay()('crash b1; run 12s; crash b2; run 12s; crash b3; run 12s; start b1; run 3s');
  expect([1, 2, 3].filter((broker) => wordsIn(laptop, broker).includes('last known leader'))).toEqual([3]);
  expectUnobtrusive(laptop);
});

it('a narrow tape has at least the outline, and screen readers get the words', async () => {
  for (const picture of await freePlay(2)(`${STREAM}; crash b1; run 1s`)) {
    expect(outlined(picture), nameOf(picture)).toEqual([3, 5]);
    expect(spokenIn(picture, 3)).toContain('can lead');
    expectUnobtrusive(picture);
  }
});

it.each(['run 1s', STREAM])('with one partition, a preferred replica is a plain follower: %s', async (before) => {
  for (const picture of await freePlay()(`${before}; ${PREFERRED_IS_BACK}`)) {
    expect(outlined(picture), nameOf(picture)).toEqual([]);
    expect(wordsIn(picture, 1), nameOf(picture)).not.toContain('preferred');
  }
});

it.each([
  ['three logs', 1, 'run 1s'],
  ['three tapes', 1, STREAM],
])('in %s, a preferred replica that is in sync counts down to its election', async (_, cluster, before) => {
  for (const picture of await freePlay(cluster)(`${before}; ${PREFERRED_IS_BACK}`)) {
    const { frame, screen } = picture;
    expect(outlined(picture), nameOf(picture)).toEqual([]);
    expect(wordsIn(picture, 1), nameOf(picture)).toContain('preferred');
    // The controller checks every 300 s, and has been running for less than a minute.
    expect(spokenIn(picture, 1)).toMatch(/preferred leader, leads at the next check, in 2[4-9]\d s/);
    if (screen.name === 'laptop') expect(wordsIn(picture, 1)).toMatch(/in 2\d\d s/);
    expect(isSamePicture(frame, { ...frame, time: frame.time + 1e6 })).toBe(false);
    expectUnobtrusive(picture);
  }
});

it('a figure has no marks, and neither has an open question', async () => {
  const [laptop] = await freePlay()('crash b1; run 1s');
  expect(wordsIn(laptop, 2)).toContain('can lead');
  for (const change of [{ isFigure: true }, { hidesForecasts: true }]) {
    const picture = redrawn(laptop, change);
    expect(wordsIn(picture, 2) + spokenIn(picture, 2)).not.toContain('can lead');
    expect(wordsIn(picture, 2)).toContain('follower');
  }
});

const remarks = ({ frame }: Picture) => (['0', '1', 'all'] as const).map((acks) => remarkOnChoice(frame, acks)?.text);

it.each([0, 1])('below the minimum, verdicts take the place of the waits: cluster %i', async (cluster) => {
  const after = freePlay(cluster);
  const [healthy] = await after('produce orders value=v; run 2s');
  expect(remarks(healthy).slice(0, 2)).toEqual(['no wait', undefined]);
  const [short] = await after('crash b2 b3; run 12s');
  expect([remarks(short), priceKind(short.frame)]).toEqual([['accepted', 'accepted', 'rejected'], undefined]);
  const [repaired] = await after('start b2; run 10s');
  expect(remarks(repaired)).toEqual(remarks(healthy));
});

it('gives no verdict for records of which only some would be rejected', async () => {
  const [{ frame, ...picture }] = await freePlay(2)('crash b3 b5; run 12s');
  expect(frame.board.stage?.admissions?.map(({ partition }) => partition)).toEqual(['orders-0', 'orders-4']);
  expect(remarks({ ...picture, frame })).not.toContain('rejected');
  expect(remarks({ ...picture, frame: { ...frame, openPartition: 'orders-0' } })).toContain('rejected');
});
