// The one callout: what it points at, what it leaves in sight, and how long it stays.
//
// `HIGHWATER_SEEDS=40` plays more runs, and `HIGHWATER_SEEDS=17..18` chosen ones.

import { expect, it, onTestFinished } from 'vitest';
import { FREE_PLAY_CLUSTERS, isSendingSteadily } from '../../src/model/playback/free_play';
import type { Intent } from '../../src/model/store/intent';
import type { ShownRun } from '../../src/model/store/state';
import { inflate, middle, overlaps, type Rect, right } from '../../src/scene/geometry';
import { allShapes, type Shape } from '../../src/scene/shape';
import { englishWords } from '../../src/text/words';
import { seeded } from '../engine/random.mjs';
import { chosenSeeds } from '../engine/seeds.mjs';
import { elapsedMs, runFrame } from '../fixtures/animation_frames';
import { partsOf, textOf } from '../fixtures/shapes';
import { freePlay, rowOf } from './free_play';
import { illegibleParts } from './legibility';
import { nameOf, newStore, type Picture, picturesOf, picturesOn, shownRunOf, untilComputed } from './picture';

const calloutsIn = ({ shapes }: Picture) => [...partsOf(shapes, 'callout'), ...partsOf(shapes, 'callout-note')];
const recordIn = (picture: Picture, broker: number, name: string) =>
  partsOf(rowOf(picture, broker), 'record').findLast(({ attributes }) => attributes?.['data-name'] === name);
const isFixed = ({ part, isButton }: Shape) => isButton || part === 'row' || part === 'record';
const placesIn = ({ shapes }: Picture) => allShapes(shapes).flatMap((shape) => (isFixed(shape) ? shape.rect : []));

/** Whether the pointer's tip is within a few px of a box. */
function pointsAt({ shapes, scene }: Picture, rect: Rect | undefined): boolean {
  const [pointer] = partsOf(shapes, 'callout-pointer');
  return !!pointer && !!rect && overlaps(inflate(pointer.rect, scene.layout.small / 2), rect);
}

/** Where the headline's subject is drawn. A tape's marks are paths, so there it is their row. */
function subjectIn(picture: Picture): Rect | undefined {
  const { frame, shapes } = picture;
  const { kind, broker = 0, partition, name } = frame.callout ?? {};
  const [row] = rowOf(picture, broker);
  if (frame.picture === 'tape') return row && inflate(row.rect, kind === 'rejected' ? 24 : 0, 0);
  if (kind === 'rejected') return partsOf(shapes, 'stopped')[0]?.rect;
  const panel = partsOf(rowOf(picture, broker), 'panel').find((it) => it.attributes?.['data-partition'] === partition);
  return kind === 'lagged' ? panel?.rect : recordIn(picture, broker, frame.subject?.record?.name ?? name ?? '')?.rect;
}

function check(picture: Picture, where: string): void {
  const without = picturesOn([picture.screen], { ...picture.frame, callout: null })[0] as Picture;
  expect(calloutsIn(without), where).toEqual([]);
  expect(calloutsIn(picture).length, where).toBeLessThanOrEqual(picture.frame.picture === 'cluster' ? 0 : 1);
  expect(placesIn(picture), `nothing moves: ${where}`).toEqual(placesIn(without));
  const known = illegibleParts(without);
  expect(
    illegibleParts(picture).filter((fault) => !known.includes(fault)),
    where,
  ).toEqual([]);
  const [box] = [...partsOf(picture.shapes, 'callout-box'), ...partsOf(picture.shapes, 'callout')];
  if (box === undefined) return;
  expect(pointsAt(picture, subjectIn(picture)), `it points at its subject: ${where}`).toBe(true);
  const others = allShapes(picture.shapes).filter(({ part }) => !part.startsWith('callout'));
  const solid = others.filter(({ text, isButton, part }) => text || isButton || part === 'record');
  const isCovered = ({ rect }: Pick<Shape, 'rect'>) => overlaps(inflate(box.rect, -1.5), rect);
  expect([...solid, ...(picture.scene.form ? [picture.scene.form] : [])].filter(isCovered), where).toEqual([]);
}

const CUT_OFF = 'cut b1-b2; cut b1-b3';
const stream = (producer: string) => `produce orders key=k{n} rate=15 endless=true from=${producer}`;

it.each([
  ['produce orders D; run 2s', 1, 'Every in-sync replica has it'],
  [`${CUT_OFF}; produce orders D acks=1; run 400ms`, 1, 'The only copy'],
  [`${CUT_OFF}; produce orders D acks=1; run 400ms; crash b1; run 12s`, 1, 'The only copy: will be truncated'],
  [`${CUT_OFF}; produce orders D acks=1; run 400ms; isolate b1; run 12s`, 1, 'Acknowledged, but lost'],
  [`${CUT_OFF}; produce orders D acks=0; run 400ms; isolate b1; run 12s`, 1, 'Sent, but lost'],
  [
    'produce orders D acks=1; run 2s; produce orders E acks=1; cut b1-b3; run 46s',
    3,
    'Not caught up for 30 s: out of the ISR',
  ],
  ['crash b2; crash b3; run 12s; produce orders D; run 1s', 1, 'Rejected: 1 in sync, at least 2 needed'],
  [`${stream('producer-acks-1')}; run 2s; isolate b1; run 14s`, 1, 'Acknowledged, but lost'],
])('after %s, a laptop points at broker %i: %s', async (lines, broker, words) => {
  const pictures = await freePlay(0, { pauses: true })(lines);
  const [laptop] = pictures;
  expect(textOf(partsOf(laptop.shapes, 'callout')).replace(/\s/g, ' ')).toBe(words);
  expect(laptop.frame.callout?.broker).toBe(broker);
  for (const picture of pictures) check(picture, nameOf(picture));
});

it("each copy of the headline's record has a ring, and no other record", async () => {
  for (const picture of await freePlay()('produce orders D; run 2s')) {
    const records = [1, 2, 3].map((broker) => middle(recordIn(picture, broker, 'D')?.rect ?? expect.fail('no D')));
    const rings = partsOf(picture.shapes, 'ring').map(({ rect }) => middle(rect));
    expect(rings).toEqual(records.map(({ x, y }) => ({ x: expect.closeTo(x), y: expect.closeTo(y) })));
  }
});

it('a rejected record stops at the edge of a single log, and is a chip among several', async () => {
  const lines = 'crash b2; crash b3; run 12s; produce orders D partition=0';
  const after = freePlay();
  await after(lines);
  // Retries come and go meanwhile.
  for (const wait of ['300ms', '130ms', '70ms', '110ms'])
    for (const picture of await after(`run ${wait}`)) {
      const [stopped] = partsOf(picture.shapes, 'stopped');
      expect([stopped?.text, stopped?.look], nameOf(picture)).toEqual(['D', 'refused']);
      expect(right(stopped?.rect as Rect)).toBeLessThan((rowOf(picture, 1)[0]?.rect.x ?? 0) + 5);
      expect(recordIn(picture, 1, 'D')).toBeUndefined();
      expect(textOf(picture.shapes), nameOf(picture)).toContain('NOT_ENOUGH_REPLICAS');
      expect(picture.scene.sprites.filter(({ view }) => view.kind.startsWith('produce'))).toEqual([]);
    }
  const [three] = await freePlay(1)(`${lines}; run 1s`);
  expect([textOf(partsOf(three.shapes, 'stopped')), textOf(partsOf(rowOf(three, 1), 'chip'))]).toEqual(['', 'D']);
});

it('two notes name the roles in a single log, until the first action', async () => {
  const after = freePlay();
  const notes = ({ shapes }: Picture) => partsOf(shapes, 'introduction').map((shape) => textOf([shape]));
  for (const picture of await after('run 1s'))
    expect(notes(picture), nameOf(picture)).toEqual(['The leader takes every write', 'Followers fetch from it']);
  expect((await after('produce orders D')).flatMap(notes)).toEqual([]);
  expect((await freePlay(1)('run 1s')).flatMap(notes)).toEqual([]);
  // In What if …? and in Story text, the action is a line of the story.
  const store = newStore();
  onTestFinished(() => store.close());
  store.open({ text: `${FREE_PLAY_CLUSTERS[0]}\ncrash b1\nrun 1s` });
  await untilComputed(store);
  store.send({ kind: 'at', at: '3.5s' });
  const pictures = picturesOf(store);
  expect(textOf(pictures[0]?.shapes ?? [])).toContain('crashed');
  expect(pictures.flatMap(notes)).toEqual([]);
});

async function storyAt(name: string, caption: string): Promise<Picture[]> {
  const store = newStore();
  onTestFinished(() => store.close());
  store.open({ name }, caption);
  await untilComputed(store);
  return picturesOf(store, { inLanguages: [englishWords] });
}

/** A note on the end of a log starts below its record, or else has its name. */
function isAtOrNames(picture: Picture, note: Shape | undefined, name: string): boolean {
  const record = recordIn(picture, 1, name)?.rect;
  return textOf(note ? [note] : []).includes(name) || (!!record && Math.abs(record.x - (note?.rect.x ?? 0)) < 4);
}

it("in a story, it goes to the caption's first record", async () => {
  const pictures = await storyAt('the_life_of_a_batch', 'appended');
  expect(textOf(partsOf(pictures[0]?.shapes ?? [], 'callout'))).toBe('The only copy');
  for (const picture of pictures) {
    expect(picture.frame.callout).toMatchObject({ broker: 1, offset: 42, name: 'ord-1042' });
    check(picture, nameOf(picture));
    for (const note of partsOf(picture.shapes, 'callout-note'))
      expect(isAtOrNames(picture, note, 'ord-1042'), nameOf(picture)).toBe(true);
    expect(partsOf(picture.shapes, 'tail'), nameOf(picture)).toEqual([]);
  }
});

it('beside a rejected record, a note about an earlier one says so', async () => {
  const pictures = await storyAt('min_isr_refuses_before_the_append', 'refused');
  expect(textOf(partsOf(pictures[0]?.shapes ?? [], 'tail'))).toContain('only copy');
  for (const picture of pictures) {
    expect(calloutsIn(picture), 'no record is in focus').toEqual([]);
    for (const note of partsOf(picture.shapes, 'tail')) expect(isAtOrNames(picture, note, 'k1')).toBe(true);
  }
});

function movesOn({ board }: ShownRun): Intent[] {
  const partition = 'orders-0';
  const leader = `b${board.partitions.find(({ name }) => name === partition)?.leader ?? 1}`;
  const act = (line: string): Intent => ({ kind: 'act', line });
  return [
    ...board.brokers.slice(0, 3).map(({ node, state }) => act(`${state === 'down' ? 'start' : 'crash'} ${node}`)),
    ...(['0', '1', '1', 'all', 'all'] as const).map((acks): Intent => ({ kind: 'send-record', partition, acks })),
    act(`isolate ${leader}`),
    act(`cut ${leader}-${leader === 'b3' ? 'b2' : 'b3'}`),
    { kind: 'keep-sending', isOn: !isSendingSteadily(board) },
  ];
}

const FRAME_MS = 100;

it('playback stands still rather than take a callout away within a second', async () => {
  const store = newStore();
  onTestFinished(() => store.close());
  // From 0.5 s to 2 s the headline is about the only copy, so its callout would last half a second.
  const lines = `cluster brokers=3; topic t assignment=1,2,3; produce t A acks=1; settle; begin; ${CUT_OFF};
    produce t B acks=1; run 2s; crash b3; run 3s`;
  store.open({ text: lines.split(/;\s+/).join('\n') });
  await untilComputed(store);
  store.send({ kind: 'pace', pace: { kind: 'steady', rate: 1 } });
  store.send({ kind: 'play', direction: 'forwards' });
  const kinds = Array.from({ length: 35 }, () => {
    runFrame(FRAME_MS);
    return shownRunOf(store).callout?.kind;
  });
  expect(kinds.indexOf('onlyCopy') * FRAME_MS).toBeGreaterThanOrEqual(1000);
  expect(kinds.filter((kind) => kind === 'onlyCopy').length * FRAME_MS).toBeGreaterThanOrEqual(1000);
  expect(kinds.at(-1)).toBeUndefined();
});

const keyOf = (callout: ShownRun['callout']) => callout && `${callout.kind} ${callout.partition} ${callout.broker}`;

it.each(chosenSeeds('HIGHWATER_SEEDS', 4, { first: 0 }))('it neither strays nor flickers: seed %i', async (seed) => {
  const random = seeded(seed);
  const store = newStore();
  onTestFinished(() => store.close());
  store.open({ text: FREE_PLAY_CLUSTERS[seed % 4 === 3 ? 1 : 0] ?? '' });
  await untilComputed(store);
  picturesOf(store, { inLanguages: [] });
  // At a constant pace no caption waits to be read.
  if (seed % 2 === 1) store.send({ kind: 'pace', pace: { kind: 'steady', rate: 1 } });
  let appearances = 0;
  for (let press = 0; press < 7; press += 1) {
    const moves = movesOn(shownRunOf(store));
    // The first send is committed, so every run has a callout.
    const move: Intent | undefined =
      press === 0 ? { kind: 'send-record', partition: 'orders-0' } : moves[random(moves.length)];
    store.send(move ?? expect.unreachable('there is no move'));
    await untilComputed(store);
    // The visitor may take a callout away at any time, so this begins anew with each press.
    let shown = { key: keyOf(shownRunOf(store).callout), atMs: Number.NEGATIVE_INFINITY };
    let ready = { key: keyOf(shownRunOf(store).readyCallout), atMs: Number.NEGATIVE_INFINITY };
    for (let frames = 0; frames < 140 && store.state.playing !== null; frames += 1) {
      runFrame(FRAME_MS);
      const { callout, readyCallout, caption } = shownRunOf(store);
      const where = `press ${press}, ${JSON.stringify(move)}: ${caption?.headline}`;
      if (keyOf(readyCallout) !== ready.key) ready = { key: keyOf(readyCallout), atMs: elapsedMs() };
      const isPlaying = store.state.playing !== null;
      if (!isPlaying || elapsedMs() - ready.atMs > 1000 + 2 * FRAME_MS) expect(callout, where).toBe(readyCallout);
      if (keyOf(callout) === shown.key) continue;
      if (shown.key !== null) expect(elapsedMs() - shown.atMs, `gone too soon: ${where}`).toBeGreaterThanOrEqual(1000);
      shown = { key: keyOf(callout), atMs: elapsedMs() };
      if (callout === null) continue;
      if (isPlaying) expect(elapsedMs() - ready.atMs, `too early: ${where}`).toBeGreaterThanOrEqual(1000);
      appearances += 1;
      for (const picture of picturesOf(store)) check(picture, `${nameOf(picture)}, ${where}`);
    }
  }
  expect(appearances).toBeGreaterThan(0);
});
