// What free play stresses at a fault, and what it says in grey or leaves out.

import { expect, it } from 'vitest';
import { middle, right } from '../../src/scene/geometry';
import { allShapes, type Shape } from '../../src/scene/shape';
import { boxLooks } from '../../src/tokens/looks';
import { partsOf, textOf } from '../fixtures/shapes';
import { freePlay, rowOf } from './free_play';
import { illegibleParts } from './legibility';
import { nameOf, type Picture, picturesOn } from './picture';

/** In a window of 1366 × 768 the cells are larger, and so the notes stand below the logs. */
const TALL_LAPTOP = { name: 'tall laptop', stage: { width: 1306, height: 530 } };
const withTallLaptop = (pictures: [Picture, ...Picture[]]) => [
  ...pictures,
  ...picturesOn([TALL_LAPTOP], pictures[0].frame),
];

const FOLLOWERS_OUT =
  'produce orders D; produce orders E; run 2s; cut b1-b3; produce orders F; run 50s; crash b2; run 11s';
const ONLY_COPY = 'cut b1-b2; cut b1-b3; produce orders D from=producer-acks-1; run 300ms';
const streamFrom = (producer: string) => `produce orders key=k{n} rate=15 endless=true from=${producer}`;

const colouredTexts = (shapes: readonly Shape[]) =>
  allShapes(shapes).flatMap((shape) =>
    shape.text && shape.look && /warning|error/.test(Object.values(boxLooks[shape.look]).join()) ? textOf([shape]) : [],
  );
const withText = (shapes: readonly Shape[], text: string) =>
  allShapes(shapes).find((shape) => shape.text && textOf([shape]).includes(text)) ??
  expect.fail(`"${text}" is missing`);
const lineOf = ({ shapes }: Picture) => (partsOf(shapes, 'watermark')[0] ?? expect.fail('no line')).rect;

it('at a rejection, only that, its reason and the faults have colour', async () => {
  for (const picture of withTallLaptop(await freePlay()(`${FOLLOWERS_OUT}; produce orders G; run 120ms`))) {
    const { shapes, screen } = picture;
    const error = expect.stringMatching(/^(to producer: )?NOT_ENOUGH_REPLICAS$/);
    expect(colouredTexts(shapes), screen.name).toEqual(['too few', error, 'down: crashed', 'cut link']);
    const { look, rect } = withText(shapes, 'NOT_ENOUGH_REPLICAS');
    expect(look, 'red is only for a loss').toBe('fault');
    const { x } = lineOf(picture);
    // A phone's row is hardly wider than the error's name.
    if (screen.name !== 'phone') expect(rect.x > x || right(rect) < x, screen.name).toBe(true);
    expect(textOf(rowOf(picture, 3))).toMatch(/not in sync.*cut link.*behind/);
    expect(textOf(rowOf(picture, 2))).not.toContain('not in sync');
    expect(partsOf(rowOf(picture, 2), 'description')[0]?.attributes?.['aria-label']).toContain('out of ISR');
    expect(illegibleParts(picture), screen.name).toEqual([]);
  }
});

it('while the producer retries, the rejection keeps its colour, and its card repeats the error in grey', async () => {
  for (const picture of withTallLaptop(await freePlay()(`${FOLLOWERS_OUT}; produce orders G; run 4s`))) {
    expect(partsOf(picture.shapes, 'refusal')[0]?.look, nameOf(picture)).toBe('fault');
    expect(withText(partsOf(picture.shapes, 'client'), 'NOT_ENOUGH_REPLICAS').look, nameOf(picture)).toBe('muted');
    expect(illegibleParts(picture), nameOf(picture)).toEqual([]);
  }
});

it('a replica is out of sync in amber while the caption is about that', async () => {
  for (const picture of await freePlay()(FOLLOWERS_OUT)) {
    expect(colouredTexts(rowOf(picture, 2)).join(), nameOf(picture)).toContain('not in sync');
    expect(colouredTexts(rowOf(picture, 3)), nameOf(picture)).toEqual(['cut link']);
  }
});

it('the link and the count after a result share its baseline', async () => {
  const [{ shapes }] = await freePlay()(
    `${ONLY_COPY}; crash b1; run 12s; produce orders E; run 3s; crash b2; produce orders F; run 1ms`,
  );
  const card = partsOf(shapes, 'client').slice(0, 1);
  const [result, ...others] = ['waiting', 'Why?', '· +'].map((text) => middle(withText(card, text).rect).y);
  expect(others).toEqual([result, result]);
});

it('"the only copy" stays at its record, even if it must cross the line', async () => {
  for (const picture of withTallLaptop(await freePlay()(ONLY_COPY)))
    expect(right(withText(picture.shapes, 'the only copy').rect), nameOf(picture)).toBeGreaterThan(lineOf(picture).x);
});

it.each([
  [`${ONLY_COPY}; crash b1; run 3s`, 1, /down.*session ends in \d s/],
  ['pause b3; run 3s', 3, /paused.*session ends in \d s/],
  ['isolate b2; produce orders D; run 3s', 2, /session ends in \d s/],
  ['cut b1-b3; produce orders D; run 10s', 3, /cut link.*lag limit( in|:) \d+ s/],
])('a phone says what the time is left for: %s', async (lines, broker, words) => {
  const [, , phone] = await freePlay()(lines);
  expect(textOf(rowOf(phone, broker))).toMatch(words);
});

it.each([0, 1, 2])('beside tapes, a loss says that it is old, and which acks it had: cluster %i', async (cluster) => {
  const after = freePlay(cluster);
  const noteOf = ({ shapes }: Picture) => textOf(partsOf(shapes, 'loss'));
  for (const picture of await after(`${streamFrom('producer-acks-1')}; run 2s; isolate b1; run 12s`)) {
    expect(picture.frame.board.tally?.states.lost).toBeGreaterThan(0);
    expect(textOf(picture.shapes), nameOf(picture)).not.toContain('earlier');
  }
  for (const picture of await after(`heal b1; rate producer-acks-1 0; ${streamFrom('producer')}; run 15s`)) {
    expect(noteOf(picture), nameOf(picture)).toContain(
      `${picture.frame.board.tally?.states.lost} lost earlier with acks=1`,
    );
    expect(illegibleParts(picture), nameOf(picture)).toEqual([]);
    expect(picturesOn([picture.screen], { ...picture.frame, hidesForecasts: true }).map(noteOf)).toEqual(['']);
  }
});
