// The checks of this folder notice each kind of fault.

import { expect, it } from 'vitest';
import type { Rect } from '../../src/scene/geometry';
import { allShapes, type Shape } from '../../src/scene/shape';
import { subjectsOf } from '../fixtures/caption_subjects.mjs';
import { misplacedRoom } from './importance';
import { illegibleParts } from './legibility';
import { newStore, type Picture, picturesOf, untilComputed } from './picture';
import { missingSubjects } from './subjects';

const store = newStore();
store.open({ name: 'the_life_of_a_batch' });
await untilComputed(store);
const picture = picturesOf(store)[0] as Picture;

const rect: Rect = { x: 100, y: 100, width: 100, height: 20 };
const label: Shape = { part: 'label', rect, text: 'follower', fontSize: 14 };
const line = (d: string): Shape => ({ part: 'lines', rect: { ...rect, x: 0, y: 0 }, paths: [{ d, look: 'wire' }] });

it.each<[string, Shape[], string[]]>([
  ['a label by itself', [label], []],
  ['a label on a card', [{ part: 'card', rect, look: 'card' }, label], []],
  ['a line beside a label', [label, line('M0 90L300 99')], []],
  ['a narrow box', [{ ...label, rect: { ...rect, width: 30 } }], ['"follower" does not fit into its label']],
  [
    'too many lines',
    [{ ...label, text: 'a\nb' }],
    ['"a" does not fit into its label', '"b" does not fit into its label'],
  ],
  ['a label past the edge', [{ ...label, rect: { ...rect, x: -20 } }], ['"follower" is outside of the stage']],
  ['a card above a label', [label, { part: 'card', rect, look: 'card' }], ['"follower" is covered by a card']],
  [
    'a bar below a label',
    [{ part: 'bar', rect: { ...rect, y: 109, height: 2 }, look: 'inkBar' }, label],
    ['"follower" is covered by a bar'],
  ],
  ['a line through a label', [line('M110 0L130 300'), label], ['"follower" is crossed by a wire']],
  [
    'two labels in one place',
    [label, { ...label, text: 'leader' }],
    ['"follower" overlaps "leader"', '"follower" collides with "leader"'],
  ],
])('%s', (_, shapes, faults) => {
  expect(illegibleParts({ ...picture, shapes })).toEqual(faults);
});

it('notices subjects that are not drawn, or beyond the edge of the stage', () => {
  const caption = 'Brokers 3 and 4 have ord-1041 and ord-1042, in orders.placed-1 and partition 2.';
  const subjects = subjectsOf(caption, store.storyText ?? '');
  const missing = ['broker 4', 'partition 2', 'record ord-1042'].map((name) => `${name} is not drawn`);
  expect(missingSubjects(picture, subjects)).toEqual(missing);
  const short = { ...picture.scene, layout: { ...picture.scene.layout, height: 200 } };
  expect(missingSubjects({ ...picture, scene: short }, subjects)).toContain('broker 3 is not drawn');
});

it('notices a client without its card', () => {
  const story = '\nproducer order-service\nconsumer reader\nconsumer idle';
  const subjects = subjectsOf('The producer order-service writes, and the consumer, reader, waits.', story);
  const shapes = allShapes(picture.shapes).filter(({ attributes }) => attributes?.['data-kind'] === 'producer');
  expect(missingSubjects({ ...picture, shapes }, subjects)).toEqual([
    'reader is not drawn',
    'the consumer is not drawn',
  ]);
});

it('notices a partition that is hidden while a less important one is shown', () => {
  const [shown] = picture.frame.board.partitions;
  if (shown === undefined) throw new Error('The story has no partition.');
  const board = { ...picture.frame.board, partitions: [shown, { ...shown, name: 'other-0' }] };
  const problem = { kind: 'offline', since: 0, count: 1, partitionCount: 1 } as const;
  const inTrouble = { ...board, problems: [{ ...problem, processes: [], causes: [], partitions: ['other-0'] }] };
  const faults = (change: Partial<Picture['frame']>) =>
    misplacedRoom({ ...picture, frame: { ...picture.frame, focus: [], board, ...change } });
  const fault = `partition other-0 is hidden, but ${shown.name} is shown`;
  expect([faults({}), faults({ focus: ['other-0'] }), faults({ board: inTrouble })]).toEqual([[], [fault], [fault]]);
});
