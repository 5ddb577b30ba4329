// The shapes of disks, compacted logs, deleted topics and throttles, and the looks of trouble.

import { describe, expect, it } from 'vitest';
import { allShapes, type Shape } from '../../src/scene/shape';
import { partsOf, textOf } from '../fixtures/shapes';
import { languages, newStore, picturesOf, shownRunOf, untilComputed } from './picture';

const inLanguages = languages.slice(0, 1);

/** The shapes on a laptop, a tablet and a phone. */
async function atCaption(name: string, at: string): Promise<Shape[][]> {
  const store = newStore();
  store.open({ name });
  await untilComputed(store);
  store.send({ kind: 'at', at });
  const pictures = picturesOf(store, { inLanguages });
  store.close();
  return pictures.map(({ shapes }) => shapes);
}

/** Lines are separated by `;`. */
async function atEnd(story: string, before: (store: ReturnType<typeof newStore>) => void = () => {}) {
  const store = newStore();
  store.open({ text: story.replaceAll(/; */g, '\n') });
  for (const step of [before, () => {}]) {
    await untilComputed(store);
    store.send({ kind: 'go', ...shownRunOf(store).timeline.end });
    step(store);
  }
  const pictures = picturesOf(store, { inLanguages });
  store.close();
  return pictures.map(({ shapes }) => shapes);
}

const textsOf = (shapes: Shape[] | undefined, part: string) =>
  partsOf(shapes ?? [], part).map((shape) => textOf([shape]));
const firstRow = (shapes: Shape[] = []) => partsOf(shapes, 'row').slice(0, 1);

describe('a disk', () => {
  it('shows the recovery of its log on every screen', async () => {
    for (const shapes of await atCaption('a_crashed_broker_recovers_its_log', 'waiting'))
      expect(textsOf(shapes, 'gauge').join()).toContain('recovering');
  });

  it('is a box around its replicas, with a cross once it has failed', async () => {
    const [laptop, , phone] = await atCaption('one_disk_fails_and_its_broker_lives', 'failed');
    expect(textsOf(laptop, 'disk').slice(0, 2)).toEqual(['/data/1 clicks-0', '✕ /data/2 has failed orders-0']);
    expect(textsOf(phone, 'disk')[1]).toMatch(/^✕ \/data\/2.* orders-0$/);
  });

  it('is filled as far as it is used', async () => {
    const [laptop = []] = await atCaption('one_disk_fills_while_the_other_is_empty', 'uneven');
    const levels = partsOf(laptop, 'disk').map(
      (disk) => (partsOf([disk], 'bar')[0]?.rect.width ?? 0) / disk.rect.width,
    );
    // Six records of 900 KB on a disk of 6 MB.
    expect(levels).toEqual([expect.closeTo(0.9, 1), 0]);
  });

  it('holds the tiles of its replicas in the overview', async () => {
    const story =
      'cluster brokers=3 log.dirs=/a,/b; topic t partitions=6 replication-factor=2; begin; fail-disk b1 /b; run 9s';
    for (const shapes of await atEnd(story)) {
      const disks = partsOf(partsOf(shapes, 'host').slice(0, 1), 'disk');
      const facts = disks.map((disk) => [disk.attributes?.['data-failed'], partsOf([disk], 'tile').length]);
      expect(facts).toEqual([
        [false, 2],
        [true, 2],
      ]);
    }
  });
});

describe('a compacted log', () => {
  const COMPACTED =
    'cluster brokers=2 log.cleaner.backoff.ms=1000; ' +
    'topic t assignment=1,2 cleanup.policy=compact segment.ms=200 min.cleanable.dirty.ratio=0.01; ' +
    'producer shop; begin; produce t key=milk value=1 from=shop; ' +
    'produce t key=tea value={n} count=300 from=shop; run 1s; ' +
    'produce t key=jam value=5 from=shop; run 4s';

  it('gives its cells to the survivors, and folds what is removed', async () => {
    const row = firstRow((await atEnd(COMPACTED))[0]);
    expect(textsOf(row, 'record')).toEqual(['milk 1', 'tea 299', 'jam 5']);
    expect(partsOf(row, 'fold').map(({ text, look }) => [text, look])).toEqual([['299\ngone', 'cleaned']]);
  });

  it('has room for three survivors on a phone', async () => {
    const phone = (await atEnd(COMPACTED.replace('count=300', 'count=30')))[2];
    expect(textsOf(firstRow(phone), 'record')).toEqual(['milk 1', 'tea 29', 'jam 5']);
  });

  it('shows its gaps while it is short', async () => {
    expect(textOf((await atCaption('a_compacted_log_skips_offsets', 'compacted'))[0] ?? [])).toContain('tea gone');
    expect(textOf((await atCaption('a_deleted_key_comes_back', 'missed'))[0] ?? [])).toContain('still here');
  });

  it('accepts the record of the send button', async () => {
    const [laptop] = await atEnd(COMPACTED, (store) => {
      store.send({ kind: 'draft', change: { key: '' } });
      store.send({ kind: 'send-record', partition: 't-0' });
      store.act('run 1s');
    });
    expect(textsOf(firstRow(laptop), 'record').at(-1)).toBe('k1');
  });
});

it('a deleted topic keeps its column, also when it is created again', async () => {
  const steps: (string | undefined)[][] = [];
  for (const at of ['start', 'back', 'gone']) {
    const [laptop = []] = await atCaption('a_client_brings_a_deleted_topic_back', at);
    steps.push([...textsOf(laptop, 'partition'), textOf(laptop).match(/recreated|deleted/)?.[0]]);
  }
  expect(steps).toEqual([undefined, 'recreated', 'deleted'].map((word) => ['orders-0', 'audit-0', word]));
});

it('a throttle is two bars on one scale', async () => {
  for (const shapes of await atCaption('a_throttled_move_races_the_writes', 'behind')) {
    const [track, written, otherTrack, throttle, ...others] = partsOf(partsOf(shapes, 'row'), 'bar').map(
      ({ rect }) => rect.width,
    );
    expect([otherTrack, others]).toEqual([track, []]);
    // About 1 MB a second is written, and the throttle is 500 KB a second.
    expect((throttle ?? 0) / (written ?? 1)).toBeCloseTo(0.5, 0.5);
    expect(textOf(shapes).match(/500 KB/g)).toHaveLength(1);
  }
});

it('six records behind is drawn longer than four', async () => {
  const lagsAt = async (at: string) =>
    (await atCaption('a_throttled_move_races_the_writes', at)).map(
      (shapes) => (partsOf(shapes, 'next')[0]?.rect.x ?? 0) - (partsOf(shapes, 'fetch')[0]?.rect.x ?? 0),
    );
  const four = await lagsAt('behind');
  const six = await lagsAt('never');
  for (const [screen, length] of six.entries())
    expect(length, `${four} against ${six}`).toBeGreaterThan(1.05 * (four[screen] ?? 0));
});

it('a fold of uncommitted records looks different from one of committed records', async () => {
  const story =
    'cluster brokers=2; topic t assignment=1,2; begin; produce t key=k{n} count=40; run 2s; ' +
    'hold-replica b2; produce t key=m{n} count=40; run 1s';
  for (const shapes of await atEnd(story))
    expect(partsOf(firstRow(shapes), 'fold').map(({ look }) => look)).toEqual(['committedFold', 'uncommittedFold']);
});

it.each([
  ['rate=15 count=200', true],
  ['rate=15 count=20', false],
  ['rate=1 count=200', false],
  ['count=200', false],
])('a story that sends with %s is drawn as a tape: %s', async (options, isTape) => {
  const story = `cluster brokers=3; topic t assignment=1,2,3; begin; produce t key=a{n} ${options}; run 3s`;
  for (const shapes of await atEnd(story)) expect(partsOf(shapes, 'tape').length > 0).toBe(isTape);
});

it('Crash is written out on every screen, in every language', async () => {
  const store = newStore();
  store.open({ text: 'cluster brokers=3\ntopic t assignment=1,2,3\nbegin\nrun 1s' });
  await untilComputed(store);
  const verbs = picturesOf(store).flatMap(({ shapes }) => textsOf(shapes, 'verb'));
  store.close();
  expect([...new Set(verbs)]).toHaveLength(languages.length);
});

describe('trouble', () => {
  const RACKS =
    'cluster brokers=9 racks=a,a,a,b,b,b,c,c,c; topic t partitions=30 replication-factor=3; begin; crash rack=c';

  it('is a dot on a blue leader if it is under-replicated, and louder on the rack that is down', async () => {
    const [laptop = []] = await atEnd(`${RACKS}; run 14s`);
    const looks = (part: string) => partsOf(laptop, part).map(({ look }) => look);
    expect(new Set(looks('tile'))).toEqual(new Set(['committed', 'follower', 'dormant']));
    expect([looks('badge').length, looks('rack')]).toEqual([30, ['rack', 'rack', 'deadRack']]);
    expect(textOf(laptop)).toContain('30 under-replicated');
  });

  it('shows which controllers are down, and that the others have no majority', async () => {
    const story = 'cluster brokers=3 controllers=5; topic t partitions=6; begin; crash c1 c2 c4; run 9s';
    for (const shapes of await atEnd(story)) {
      const down = allShapes(shapes).filter(({ attributes }) => attributes?.['data-state'] === 'down');
      expect(down.map(({ attributes }) => attributes?.['data-controller'])).toEqual(['c1', 'c2', 'c4']);
      expect(textOf(shapes)).toContain('no majority');
    }
  });

  it('keeps a crashed member in sight among many', async () => {
    const names = ['m1', 'm2', 'm3', 'm4', 's1', 's2'];
    const members = names.map((name) => `consumer ${name} group.id=${name[0]}; subscribe t by=${name}`);
    const story = `cluster brokers=3; topic t partitions=6; ${members.join('; ')}; run 15s; begin; crash s2; run 5s`;
    for (const shapes of await atEnd(story)) expect(textOf(shapes)).toContain('s2 down');
  });

  it('colours a fold of lost records, and counts them all', async () => {
    const [laptop = []] = await atEnd(
      'cluster brokers=2; topic t assignment=1,2; producer shop acks=1; begin; produce t a from=shop; run 2s; ' +
        'hold-replica b2; produce t key=k{n} count=40 from=shop; run 1s; crash b1; run 12s',
    );
    expect(partsOf(firstRow(laptop), 'fold').map(({ look }) => look)).toContain('lostFold');
    const note = partsOf(laptop, 'row').slice(1);
    expect(partsOf(note, 'chip').length + Number(textsOf(note, 'earlier')[0])).toBe(40);
    expect(partsOf(laptop, 'client').filter(({ attributes }) => attributes?.['data-kind'] === 'producer')).toHaveLength(
      1,
    );
  });
});
