// Seeded runs with overlapping faults, as lettered logs and as tapes: the picture says what the engine has.

import { expect, it } from 'vitest';
import { FREE_PLAY_CLUSTERS } from '../../src/model/playback/free_play';
import type { Store } from '../../src/model/store/store';
import { englishWords } from '../../src/text/words';
import { seeded } from '../engine/random.mjs';
import { partsOf, textOf } from '../fixtures/shapes';
import { illegibleParts } from './legibility';
import { nameOf, newStore, type Picture, picturesOf, shownRunOf, untilComputed } from './picture';
import { wrongArrows, wrongContacts, wrongController, wrongIsrTokens } from './truth';

const STEADY = 'produce orders key=a{n} rate=15 endless=true';
const FAULTS = [
  ['crash', 'start'],
  ['pause', 'resume'],
  ['isolate', 'heal'],
  ['stop', 'start'],
] as const;

/** The pictures after these lines. The first is the laptop's. */
async function picturesAfter(store: Store, lines: string): Promise<Picture[]> {
  expect(store.act(lines.replaceAll('; ', '\n')), lines).toBeNull();
  await untilComputed(store);
  return picturesOf(store, { inLanguages: [englishWords] });
}

function freePlay(cluster = 0): Store {
  const store = newStore();
  store.open({ text: FREE_PLAY_CLUSTERS[cluster] ?? '' });
  return store;
}

const runs = [1, 2, 3, 4, 5].flatMap((seed) =>
  ['lettered logs', 'tapes'].map((picture) => ({ seed, picture, cluster: Math.max(0, seed - 3) })),
);

it.each(runs)('seed $seed, cluster $cluster, $picture', async ({ seed, picture, cluster }) => {
  const below: (limit: number) => number = seeded(seed);
  const store = freePlay(cluster);
  const faults = new Set<string>();
  const seen = new Set<string>();
  const look = (pictures: Picture[]) => {
    for (const each of pictures) {
      const found = [
        ...wrongIsrTokens(each),
        ...wrongController(each),
        ...wrongArrows(each, (arrow) => seen.add(arrow)),
        ...wrongContacts(each, () => seen.add('request')),
        ...illegibleParts(each),
      ];
      for (const fault of found) faults.add(`${nameOf(each)}, ${each.frame.time} µs: ${fault}`);
    }
  };
  look(await picturesAfter(store, `${picture === 'tapes' ? STEADY : 'produce orders x'}; run 1s`));
  // Each step starts a fault on a broker, or ends the one that it has. The first hits the leader.
  const repairs = new Map<string, string>();
  for (let step = 0; step < 6; step += 1) {
    const broker = `b${step === 0 ? 1 : 1 + below(3)}`;
    const [fault, repair] = FAULTS[below(FAULTS.length)] ?? FAULTS[0];
    const line = `${repairs.get(broker) ?? fault} ${broker}`;
    if (!repairs.delete(broker)) repairs.set(broker, repair);
    look(await picturesAfter(store, `${line}; run ${500 + below(3000)}ms`));
    look(await picturesAfter(store, `produce orders y; run ${2000 + below(8000)}ms`));
    for (let steps = 0; steps < 4; steps += 1) {
      store.send({ kind: 'step', by: -1 });
      for (const fault of wrongContacts(picturesOf(store, { inLanguages: [englishWords] })[0] as Picture, () =>
        seen.add('request'),
      ))
        faults.add(fault);
    }
  }
  const text = store.storyText ?? '';
  expect(shownRunOf(store).board.tapes?.isBusy ?? false).toBe(picture === 'tapes');
  store.close();
  expect([...faults], text).toEqual([]);
  if (cluster === 0) expect([...seen]).toEqual(expect.arrayContaining(['wire']));
});

const textOfCard = ({ shapes }: Picture, kind: string) =>
  textOf(partsOf(shapes, 'client').filter(({ attributes }) => attributes?.['data-kind'] === kind));

it.each(['produce orders x', STEADY])('the controller counts down once, and then elects: %s', async (send) => {
  const store = freePlay();
  const [laptop, , phone] = (await picturesAfter(store, `${send}; run 2s; crash b1; run 3s`)) as [
    Picture,
    Picture,
    Picture,
  ];
  // Heartbeats are 2 s apart, and a session lasts 9 s.
  expect(textOfCard(laptop, 'controller')).toMatch(
    /broker 1 leads, epoch 0 heartbeats 1 2 3 broker 1 is silent: .* [4-6] s$/,
  );
  const countdowns = ({ shapes }: Picture) => [...partsOf(shapes, 'timer'), ...partsOf(shapes, 'countdown')];
  expect([countdowns(laptop).length, countdowns(phone).length]).toEqual([1, 1]);
  const arrows: string[] = [];
  expect([wrongArrows(laptop, (look) => arrows.push(look)), arrows]).toEqual([[], ['faultyWire', 'faultyWire']]);
  const [elected] = (await picturesAfter(store, 'run 9s')) as [Picture];
  expect(textOfCard(elected, 'controller')).toBe(
    'controller broker 2 leads, epoch 1 heartbeats 1 2 3 broker 1 is fenced',
  );
  expect(textOfCard(elected, 'consumer')).toContain('reads from broker 2');
  store.close();
});

it('an idle producer points at the old leader until it sends again', async () => {
  const store = freePlay();
  const target = async (lines: string) => {
    const [laptop] = await picturesAfter(store, lines);
    expect(laptop && wrongArrows(laptop)).toEqual([]);
    return laptop?.scene.cards.find(({ kind }) => kind === 'producer')?.brokers;
  };
  expect(await target('isolate b1; run 12s')).toEqual([1]);
  expect(await target('heal b1; run 3s; produce orders x; run 3s')).toEqual([2]);
  store.close();
});

it('a rejected write moves nothing, and its card says all about it', async () => {
  const store = freePlay();
  const places = ([laptop]: Picture[]) =>
    ['row', 'client'].map((part) => partsOf(laptop?.shapes ?? [], part).map(({ rect }) => rect));
  const before = places(await picturesAfter(store, 'crash b2 b3; run 12s'));
  const rejected = await picturesAfter(store, 'produce orders x; run 1s');
  expect(places(rejected)).toEqual(before);
  expect(textOfCard(rejected[0] as Picture, 'producer')).toContain('x retrying Why? NOT_ENOUGH_REPLICAS');
  store.close();
});

it('a follower whose link is cut is not also said to be slow', async () => {
  const store = freePlay();
  const [{ shapes }] = (await picturesAfter(store, 'cut b1-b3; produce orders x; run 3s')) as [Picture];
  const row = textOf(partsOf(shapes, 'row').filter(({ key }) => key === 3));
  expect(row).toContain('cut link');
  expect(row).not.toMatch(/link \+/);
  store.close();
});

it('wherever a tape shows an ISR, its name is on the same line', async () => {
  for (const cluster of [1, 2]) {
    const store = freePlay(cluster);
    for (const picture of await picturesAfter(store, `${STEADY}; run 1s; crash b1; run 3s`)) {
      const titles = partsOf(picture.shapes, 'isr-title');
      const tokens = partsOf(picture.shapes, 'token');
      const unnamed = tokens.filter(({ rect }) => !titles.some((title) => Math.abs(title.rect.y - rect.y) < 6));
      expect(unnamed, nameOf(picture)).toEqual([]);
    }
    store.close();
  }
});

it('the controller does not call a broker fenced once it has been unregistered', async () => {
  const store = freePlay();
  const [laptop] = (await picturesAfter(store, 'stop b3; run 5s; unregister b3; run 1s')) as [Picture];
  expect(textOfCard(laptop, 'controller')).toBe('controller broker 1 leads, epoch 0 heartbeats 1 2');
  store.close();
});

it('an empty ISR says so, and free play does not speak of the ELR', async () => {
  const store = freePlay();
  const [laptop] = (await picturesAfter(store, `${STEADY}; run 1s; crash b1 b2 b3; run 12s`)) as [Picture];
  expect(textOf(partsOf(laptop.shapes, 'isr'))).toMatch(/ISR\)? empty no leader minimum 2 out \d \d \d$/);
  store.close();
});

it('a committed record stays solid while the high watermark of a new leader starts lower', async () => {
  const store = freePlay();
  // The followers learn of a new high watermark only from their next response, which the crash prevents.
  const lines =
    'produce orders D; run until orders-0 hw=4; cut b1-b2; cut b1-b3; crash b1; run until b2.orders-0 role=leader';
  const [{ shapes }] = (await picturesAfter(store, lines)) as [Picture];
  const copies = partsOf(shapes, 'record').filter(({ text }) => text === 'D');
  expect(copies.map(({ look }) => look)).toEqual(['dormant', 'committed', 'committed']);
  expect(textOf(partsOf(shapes, 'water-label'))).toMatch(/^high watermark 3.*down from 4/);
  store.close();
});

it('a single tape keeps the words of the lettered logs, and its responses carry marks', async () => {
  const store = freePlay();
  for (const { shapes } of await picturesAfter(store, `${STEADY}; run 2s`))
    expect(
      textOf([...partsOf(shapes, 'role'), ...partsOf(shapes, 'fetching')])
        .match(/leader|follower|fetching/g)
        ?.sort(),
    ).toEqual(['fetching', 'fetching', 'follower', 'follower', 'leader']);
  const looks = new Set<string>();
  for (let step = 0; step < 10; step += 1) {
    await picturesAfter(store, 'run 100ms');
    // During playback, messages are drawn a little later than the board has them.
    store.send({ kind: 'pause' });
    const [{ shapes }] = picturesOf(store, { inLanguages: [englishWords] }) as [Picture];
    for (const { look } of partsOf(shapes, 'arrows').flatMap(({ paths = [] }) => paths)) looks.add(look);
  }
  expect([...looks]).toEqual(expect.arrayContaining(['packet', 'waitingMark']));
  store.close();
});
