// Each follower has one lane, which crosses nothing and keeps its route. stories.test.ts and tapes.test.ts also check
// the lanes of the shipped stories and of busy clusters.

import { expect, it } from 'vitest';
import essay from '../../../extras/site/learn/essay.en.md?raw';
import { figureFences } from '../../../extras/site/learn/fences.mjs';
import { figureFrame } from '../../features/figures/figure_frame';
import { FREE_PLAY } from '../../src/model/playback/free_play';
import { overlaps, type Point, rectAround, right } from '../../src/scene/geometry';
import { slotOf } from '../../src/scene/stage/arrows';
import { cellRect } from '../../src/scene/stage/grid';
import { englishWords } from '../../src/text/words';
import type { Caption } from '../../types/view';
import { playFor } from '../fixtures/animation_frames';
import { partsOf, textOf } from '../fixtures/shapes';
import { freePlay } from './free_play';
import { type Lane, lanesOf, tangledLanes } from './lanes';
import { illegibleParts } from './legibility';
import { nameOf, newStore, type Picture, picturesOf, picturesOn, shownRunOf, untilComputed } from './picture';

const inEnglish = { inLanguages: [englishWords] };
const faultsOf = (pictures: Picture[], where = '') =>
  pictures.flatMap((picture) => tangledLanes(picture).map((fault) => `${where}, ${nameOf(picture)}: ${fault}`));

/** The directions of a lane's straight parts, such as `right up left`. */
function turnsOf({ segments }: Lane): string {
  const directions = segments.flatMap(({ from, to }) => {
    if (from.y === to.y) return to.x > from.x ? 'right' : 'left';
    if (from.x === to.x) return to.y > from.y ? 'down' : 'up';
    return [];
  });
  return directions.filter((direction, index) => direction !== directions[index - 1]).join(' ');
}

it.each([0, 1])(
  'in a healthy send, each lane keeps its turns, and has a place of its own: cluster %i',
  async (cluster) => {
    const after = freePlay(cluster);
    const routes = new Map<string, Set<string>>();
    await after('produce orders value=v partition=0');
    for (let step = 0; step < 30; step += 1)
      for (const picture of (await after('run 40ms')).slice(0, cluster === 0 ? 3 : 2)) {
        const lanes = lanesOf(picture).filter(({ source }) => source === 'orders-0 1');
        expect(lanes.map(({ name }) => name)).toEqual(['orders-0, 2 to 1', 'orders-0, 3 to 1']);
        expect(Number(lanes[1]?.x) - Number(lanes[0]?.x), nameOf(picture)).toBeGreaterThan(8);
        expect(faultsOf([picture])).toEqual([]);
        for (const lane of lanes) {
          const key = `${nameOf(picture)}, ${lane.name}`;
          routes.set(key, (routes.get(key) ?? new Set<string>()).add(`${turnsOf(lane)} ${lane.head.y}`));
        }
      }
    for (const [key, seen] of routes) expect([...seen], key).toEqual([expect.stringMatching(/^right up left /)]);
  },
);

it('no lane crosses a record or another lane at any caption of the tour', { timeout: 240_000 }, async () => {
  const store = newStore();
  store.open({ text: FREE_PLAY });
  const faults: string[] = [];
  const headlines: string[] = [];
  do {
    store.send({ kind: 'next' });
    do {
      playFor(300);
      do await new Promise((resolve) => setTimeout(resolve));
      while (store.state.progressPercent !== null || store.advice.isSearching);
      const headline = shownRunOf(store).caption?.headline ?? '';
      if (headline === headlines.at(-1)) continue;
      headlines.push(headline);
      faults.push(...faultsOf(picturesOf(store, inEnglish), headline));
    } while (!shownRunOf(store).suggestion);
  } while (shownRunOf(store).suggestion?.step);
  store.close();
  expect(headlines.length).toBeGreaterThan(30);
  expect(faults).toEqual([]);
});

const ARTICLE_COLUMNS = [358, 688].map((width) => ({
  name: `${width} px`,
  stage: { width, height: 0 },
  isEmbed: true,
}));

it.each(figureFences(essay))('nor at any caption of the essay’s figure $name', async ({ text }) => {
  const store = newStore();
  store.open({ text });
  await untilComputed(store);
  const faults = shownRunOf(store).timeline.captions.flatMap(({ id }) => {
    store.send({ kind: 'at', at: id });
    const { words, board, timeline, caption } = picturesOf(store, inEnglish)[0]?.frame ?? expect.unreachable();
    return faultsOf(
      picturesOn(ARTICLE_COLUMNS, figureFrame({ words, board, timeline, caption: caption as Caption })),
      id,
    );
  });
  store.close();
  expect(faults).toEqual([]);
});

it.each(['1,2', '2,1,3,4', '4,1,2,3', '3,1,2,4,5', '1,2,3,4,5,6,7'])(
  'the replicas %s have a lane each or share one trunk, as a log and as a tape',
  async (assignment) => {
    const store = newStore();
    store.open({ text: `cluster brokers=${assignment.split(',').length}\ntopic t assignment=${assignment}\nbegin` });
    await untilComputed(store);
    for (const lines of ['produce t a\nrun 1s', 'produce t value=v rate=100 count=900\nrun 2s']) {
      expect(store.act(lines)).toBeNull();
      await untilComputed(store);
      for (const picture of picturesOf(store, inEnglish)) {
        const lanes = lanesOf(picture);
        expect(lanes, nameOf(picture)).toHaveLength(assignment.split(',').length - 1);
        expect([1, lanes.length]).toContain(new Set(lanes.map(({ head }) => head.y)).size);
        expect(faultsOf([picture])).toEqual([]);
      }
    }
    store.close();
  },
);

it.each([1, 2, 3])('a follower that is %i behind shows the offset that it asks for', async (count) => {
  const sends = 'produce orders value=v from=producer-acks-1; run 400ms; '.repeat(count);
  for (const picture of await freePlay()(`cut b1-b2; cut b1-b3; ${sends}run 1ms`)) {
    const slots = partsOf(picture.shapes, 'fetch').map((slot) => textOf([slot]));
    expect(slots, nameOf(picture)).toEqual([expect.stringMatching(/\b3\b/), expect.stringMatching(/\b3\b/)]);
    expect([...illegibleParts(picture), ...tangledLanes(picture)], nameOf(picture)).toEqual([]);
  }
});

it('a response starts from the end of the log, and so covers no record', async () => {
  const after = freePlay();
  const startsInSlot = ({ scene }: Picture) => {
    const { leader } = scene.arrows[0] ?? expect.unreachable();
    const response = scene.sprites.find(
      ({ view, glyph }) => view.kind === 'fetch-answer' && view.to === 'b2' && !glyph,
    );
    const start = rectAround(response?.route.points.at(-1) as Point, 1, 1);
    const record = cellRect(leader, 3);
    return start.x > right(record) && overlaps(start, slotOf(leader));
  };
  await after('slow b1-b2 by=3s where=wire; run 4s; produce orders value=v from=producer-acks-1');
  let pictures = await after('run 100ms');
  const carriesRecord = ({ frame }: Picture) =>
    frame.board.messages.some(({ kind, to, parts }) => kind === 'fetch-answer' && to === 'b2' && parts[0]?.records);
  for (let step = 0; step < 80 && !carriesRecord(pictures[0]); step += 1) pictures = await after('run 100ms');
  expect(pictures.map(startsInSlot)).toEqual([true, true, true]);
  pictures = await after('produce orders value=v from=producer-acks-1; run 300ms');
  expect(pictures.map(startsInSlot)).toEqual([true, true, true]);
});
