// Tapes at 60 frames a second, drawn as on the page: a scene for each board, and only its moving parts in between.

import { expect, it } from 'vitest';
import { pictureOf } from '../../src/model/subjects/picture';
import { stageViewport } from '../../src/render/stage/viewport';
import { frameOf } from '../../src/scene/frame';
import { shapesInMotion } from '../../src/scene/parts/composer';
import { allShapes } from '../../src/scene/shape';
import { offsetAtLine, responsesUnderWay } from '../../src/scene/tape/motion';
import { runFrame } from '../fixtures/animation_frames';
import { startingClusters } from './busy_cluster';
import { newStore, type Picture, picturesOn, shownRunOf } from './picture';
import screens from './screens.json';

const FRAME_MICROS = 16_000;
/** Any faster, and the eye could not tell which way they move. */
const MAX_MARKS_PER_FRAME = 0.5;

/** Starts steady sending. `play` returns what each frame shows. */
function sendSteadily(story: string) {
  const store = newStore();
  store.open({ text: story });
  store.followMotion(() => {});
  store.send({ kind: 'keep-sending', isOn: true });
  const stateFrame = () => ({ ...frameOf(store.state, shownRunOf(store)), picture: pictureOf(store.state) });
  store.setViewport(stageViewport(stateFrame(), 4, false));
  let picture: Picture | undefined;
  const look = () => {
    const frame = { ...stateFrame(), time: store.motionTime ?? shownRunOf(store).time };
    if (picture?.frame.board !== frame.board) [picture] = picturesOn(screens.slice(0, 1), frame);
    const tapes = frame.board.tapes?.partitions ?? [];
    const paths = allShapes(picture ? shapesInMotion(picture.scene, frame) : []).flatMap(({ paths = [] }) => paths);
    const dots = tapes.flatMap(({ partition }) =>
      responsesUnderWay(frame, partition).map(({ view, progress }) => {
        const step = FRAME_MICROS / ((view.deliverAt ?? 0) - view.sentAt);
        return { key: `${partition} ${view.key}`, progress, step };
      }),
    );
    // A wide column draws a response as a packet of marks.
    const responses = paths.filter(({ look }) => look === 'disc' || look === 'packet');
    const drawnDots = responses.flatMap(({ d }) => d.match(/M/g) ?? []).length;
    return { picture, time: frame.time, lines: tapes.map((tape) => offsetAtLine(tape, frame)), dots, drawnDots };
  };
  const play = (count: number) =>
    Array.from({ length: count }, () => {
      runFrame(FRAME_MICROS / 1000);
      return look();
    });
  play(60);
  return { store, look, play };
}

const consecutive = <T>(all: T[]) => all.slice(1).map((after, index) => [all[index] as T, after] as const);
const stepsOf = (before: number[], after: number[]) => after.map((line, index) => line - (before[index] ?? 0));

it.each(startingClusters)('marks and dots move evenly while the run is extended: $name', ({ story }) => {
  const { store, play } = sendSteadily(story);
  const { end } = shownRunOf(store).timeline;
  const frames = play(300);
  expect(frames.at(-1)?.time).toBeGreaterThan(end.time);
  expect(frames.filter(({ dots }) => dots.length > 0).length).toBeGreaterThan(50);
  for (const [before, after] of consecutive(frames)) {
    expect(after.time - before.time).toBeCloseTo(FRAME_MICROS, 1);
    expect(Math.min(...stepsOf(before.lines, after.lines))).toBeGreaterThanOrEqual(0);
    expect(Math.max(...stepsOf(before.lines, after.lines))).toBeLessThanOrEqual(MAX_MARKS_PER_FRAME);
    expect(after.drawnDots).toBe(after.dots.length);
    for (const { key, progress, step } of after.dots) {
      const earlier = before.dots.find((dot) => dot.key === key);
      if (earlier) expect(progress - earlier.progress).toBeCloseTo(step);
      else expect(progress, 'a dot sets out from the leader').toBeLessThanOrEqual(step + 1e-6);
    }
    for (const { progress, step } of before.dots.filter(({ key }) => !after.dots.some((dot) => dot.key === key)))
      expect(progress + step, 'a dot reaches its follower').toBeGreaterThanOrEqual(1 - 1e-6);
  }
  store.close();
});

it('while they glide, the top row has as many amber marks as the tally has records at risk', () => {
  const { store, play } = sendSteadily(startingClusters[0]?.story ?? '');
  store.send({ kind: 'draft', change: { acks: '1' } });
  play(100);
  for (const picture of new Set(play(120).map(({ picture }) => picture))) {
    const shapes = allShapes(picture?.shapes ?? []);
    const amber = shapes.find(({ part }) => part === 'told-marks')?.paths?.find(({ look }) => look === 'atRiskMark');
    const count = shapes.find(({ attributes }) => attributes?.['data-count'] === 'atRisk')?.text;
    // Each is drawn in two pieces.
    expect((amber?.d.match(/M/g) ?? []).length / 2).toBe(Number(count));
  }
  store.close();
});

it('while they glide, no more records are safe or read than the high watermark has passed', () => {
  const { store, play } = sendSteadily(startingClusters[0]?.story ?? '');
  store.send({ kind: 'draft', change: { acks: '1' } });
  play(200);
  for (const picture of new Set(play(120).map(({ picture }) => picture))) {
    const shapes = allShapes(picture?.shapes ?? []);
    const highWatermark = Number(shapes.find(({ part, key }) => part === 'water-label' && key === 'orders-0')?.text);
    const read = Number(shapes.flatMap(({ text }) => text?.match(/has read (\d+)/)?.[1] ?? [])[0]);
    // The log starts at offset 0, and with acks=1 a record is acknowledged long before it is committed.
    expect(Number(shapes.find(({ attributes }) => attributes?.['data-count'] === 'safe')?.text)).toBe(highWatermark);
    expect(read).toBeLessThanOrEqual(highWatermark);
  }
  store.close();
});

it('nothing moves backwards across a pause, a change of acks, a crash or a change of speed', () => {
  const { store, look, play } = sendSteadily(startingClusters[1]?.story ?? '');
  const frames = play(7);
  for (const act of [
    () => store.send({ kind: 'pause' }),
    () => store.send({ kind: 'play', direction: 'forwards' }),
    () => store.send({ kind: 'draft', change: { acks: '1' } }),
    () => store.send({ kind: 'faster' }),
    () => store.send({ kind: 'slower' }),
    () => store.send({ kind: 'act', line: 'crash b3' }),
  ]) {
    act();
    frames.push(look(), ...play(27));
  }
  for (const [before, after] of consecutive(frames)) {
    expect(Math.min(...stepsOf(before.lines, after.lines)), `${after.time}`).toBeGreaterThanOrEqual(-1e-6);
    for (const { key, progress } of after.dots)
      expect(progress).toBeGreaterThanOrEqual(before.dots.find((dot) => dot.key === key)?.progress ?? 0);
  }
  store.close();
});

it('a line from the console acts at the time on screen, and playback goes on from there', () => {
  const { store, play } = sendSteadily(startingClusters[0]?.story ?? '');
  while (store.motionTime === undefined) play(1);
  const time = Math.floor(store.motionTime);
  expect(store.act('cut b1-b3')).toBeNull();
  expect(shownRunOf(store).timeline.acts.at(-1)).toMatchObject({ line: 'cut b1-b3', time });
  const { position } = shownRunOf(store);
  expect(play(20).at(-1)?.time).toBeCloseTo(time + 20 * FRAME_MICROS, 1);
  expect(shownRunOf(store).position).toBeGreaterThan(position);
  store.close();
});
