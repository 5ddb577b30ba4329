// Tests where the stage puts its shapes; stage_notes.test.ts tests what it says.
// In the fixture boards, broker 1 leads, every log ends at offset 42, and a batch of three records is then written.
// `largeBoard` takes the numbers of brokers, partitions (big-0, big-1…) and messages, and `message` takes kind, sender,
// receiver, and the times of sending and delivery in µs.

import { describe, expect, it } from 'vitest';
import { measureForExport as measure } from '../../features/share/picture/stage';
import type { Frame } from '../../src/scene/frame';
import { inflate, overlaps } from '../../src/scene/geometry';
import { positionAt, routeProgress } from '../../src/scene/message';
import { nearestInDirection } from '../../src/scene/navigate';
import type { StageScene } from '../../src/scene/parts/composer';
import { stagePlan } from '../../src/scene/parts/make_plan';
import { flow, type Note } from '../../src/scene/parts/notes';
import { partitionsOnStage } from '../../src/scene/parts/selection';
import { movingShapes } from '../../src/scene/parts/sprites';
import { pointAlong, roundedRoute } from '../../src/scene/route';
import { allShapes, type Shape } from '../../src/scene/shape';
import { messageEntriesOf, stateEntriesOf } from '../../src/scene/stage/internals';
import { logsComposer } from '../../src/scene/stage/scene';
import { formatBytes } from '../../src/text/quantity';
import type { Board, Caption, LayerName, PartitionView, ReplicaView, SignName } from '../../types/view';
import * as boards from '../fixtures/boards';
import { frame } from '../fixtures/frame';
import { desktop, phone, played, sceneOf } from '../fixtures/played';
import { partsOf, rowOf, textOf } from '../fixtures/shapes';

/** Values for the parameter `reducedMotion`. */
const FULL_MOTION = false;
const REDUCED_MOTION = true;

const scene = (board: Board, more: Partial<Frame> = {}, size = desktop) => sceneOf(frame(board, more), size);

/** A broker's row, in a picture of the first partition alone. */
const row = (board: Board, broker: number, more: Partial<Frame> = {}) =>
  rowOf(scene(withPartition(board), more), broker);
/** The board with only its first partition, which may be changed. */
function withPartition(board: Board, change: Partial<PartitionView> = {}): Board {
  return { ...board, partitions: board.partitions.slice(0, 1).map((partition) => ({ ...partition, ...change })) };
}

/** The board with one replica of its first partition changed. */
function withReplica(board: Board, broker: number, change: Partial<ReplicaView>): Board {
  const partitions = board.partitions.map((partition, index) => ({
    ...partition,
    replicas: partition.replicas.map((replica) =>
      index === 0 && replica.broker === broker ? { ...replica, ...change } : replica,
    ),
  }));
  return { ...board, partitions };
}

function caption(headline: string, time = 0, position = 0, signs: SignName[] = []): Caption {
  return {
    id: headline,
    position,
    time,
    headline,
    text: '',
    focus: [],
    subjects: { signs, processes: [], topics: [] },
  };
}

/** For what the engine describes, which the fixture boards lack. */
const SET_UP = 'cluster brokers=3; topic t assignment=1,2,3; producer p; consumer r; consume t-0 by=r; run 1s; begin';
const UNCOPIED = `${SET_UP}; hold b1>b2:fetch; hold b1>b3:fetch; produce t a from=p; run 100ms`;

describe('logs', () => {
  it('keep a short key on one line in a row that has room', () => {
    const shown = played(`${SET_UP}; produce t inv-12 from=p; run 1s`, { canAct: false });
    for (const height of [260, 320, 380, 440]) {
      const row = rowOf(sceneOf(shown, { ...desktop, width: 720, height }), 1);
      expect(allShapes(partsOf(row, 'record')).flatMap(({ text }) => text ?? [])).toEqual(['inv-12']);
    }
  });

  it('are read out in full, with what is flushed only where that is shown', () => {
    const description = (shapes: Shape[]) => partsOf(shapes, 'description')[0]?.attributes?.['aria-label'];
    const halfCopied = `${SET_UP}; hold b1>b3:fetch; produce t a from=p; run 100ms`;
    expect(description(rowOf(sceneOf(played(halfCopied)), 1))).toBe(
      't-0 on broker 1: leader, epoch 0, preferred, in ISR. Log start offset 0, high watermark 0, ' +
        'log end offset 1. It last saw broker 2 at offset 1. It last saw broker 3 at offset 0. ' +
        'Consumer r is at offset 0.',
    );
    const crashed = sceneOf(played(`${halfCopied}; crash b2; crash b3; run 1ms`));
    expect(description(rowOf(crashed, 2))).toMatch(/^t-0 on broker 2: offline, log kept, in ISR\./);
    expect(description(rowOf(crashed, 3))).toMatch(/^t-0 on broker 3: offline, in ISR\./);
    const flushed = row(withReplica(boards.start, 2, { flushed: 40 }), 2, { diskLayer: true });
    expect(description(flushed)).toContain('Records below offset 40 are flushed to disk.');
  });
});

describe("a story's layers", () => {
  const usual = played(UNCOPIED);
  const drawn = (...layers: LayerName[]) => sceneOf({ ...usual, board: { ...usual.board, layers } });

  it('add the followers and then their fetches, and all is the usual picture', () => {
    const counts = ({ plan, arrows }: StageScene) => [plan.brokers.length, arrows.length];
    expect([drawn('followers'), drawn('followers', 'fetches')].map(counts)).toEqual([
      [3, 0],
      [3, 2],
    ]);
    expect(drawn('all').shapes).toEqual(sceneOf(usual).shapes);
  });
});

describe('messages', () => {
  it('travel exactly as far as the time says, and stand halfway when held or when motion is reduced', () => {
    const { sprites } = sceneOf(played(`${SET_UP}; produce t a from=p; run until b2.t-0 leo=1`));
    const fetch = sprites.find(({ glyph }) => glyph === 'request');
    if (!fetch) throw new Error('no fetch');
    const { sentAt, deliverAt } = fetch.view;
    const timeAt = (share: number) => sentAt + share * (Number(deliverAt) - sentAt);
    expect([0, 0.25, 4].map((share) => routeProgress(fetch, timeAt(share), FULL_MOTION))).toEqual([0, 0.25, 1]);
    expect(positionAt(fetch, timeAt(1), FULL_MOTION).y).toBeLessThan(positionAt(fetch, timeAt(0), FULL_MOTION).y);
    expect([
      routeProgress(fetch, timeAt(0.9), REDUCED_MOTION),
      routeProgress({ ...fetch, view: { ...fetch.view, held: true } }, timeAt(0.9), FULL_MOTION),
    ]).toEqual([0.5, 0.5]);
  });

  it('under a bandwidth limit advance by the share of bytes sent, and stand while nothing is transferred', () => {
    const [fetch] = scene(boards.copiedByOneFollower).sprites;
    if (!fetch) throw new Error('no message');
    // `progress` is in thousandths.
    const transfer = { progress: 250, bytesLeft: 750, rate: 1000, bottleneck: null };
    const limited = (deliverAt: number | null) => ({
      ...fetch,
      boardTime: 1000,
      view: { ...fetch.view, bytes: 1000, transfer, deliverAt },
    });
    expect([1000, 2000, 4000].map((time) => routeProgress(limited(4000), time, FULL_MOTION))).toEqual([0.25, 0.5, 1]);
    expect(routeProgress(limited(null), 3000, FULL_MOTION)).toBe(0.25);
  });

  it('cover no text anywhere on their way, on any stage, and their records are smaller than stored ones', () => {
    const covered: string[] = [];
    for (const board of boards.allBoards.flatMap((board) => [board, withPartition(board)]))
      for (const width of [320, 390, 688, 960, 1300, 1840]) {
        const { shapes, sprites, plan } = scene(board, { idleMessages: true }, { ...desktop, width });
        const texts = allShapes(shapes).filter(({ text }) => text);
        const cellHeight = partsOf(shapes, 'record')[0]?.rect.height ?? 0;
        for (const sprite of sprites)
          for (let step = 0; step <= 40; step++) {
            const view = { ...sprite.view, held: false, sentAt: 0, deliverAt: 40 };
            const [{ rect }] = movingShapes([{ ...sprite, view }], { ...plan.frame, time: step }) as [Shape];
            const below = texts.find((text) => overlaps(inflate(rect, -1), text.rect));
            if (below) covered.push(`${width} px: ${view.kind} covers "${below.text}"`);
            expect(rect.height).toBeLessThan(cellHeight);
          }
      }
    expect([...new Set(covered)]).toEqual([]);
  });

  it('that are idle are hidden unless asked for', () => {
    const board = { ...boards.start, messages: [boards.message('heartbeat', 'b1', 'c1', 0, 10)] };
    expect(scene(board).sprites).toEqual([]);
    expect(scene(board, { idleMessages: true }).sprites.map(({ glyph }) => glyph)).toEqual(['routine']);
  });

  it('that are held queue without overlapping, with the oldest nearest to the broker', () => {
    const messages = [0, 1, 2, 3, 4].map((sentAt) => ({
      ...boards.message('produce', 'order-service', 'b1', sentAt, 10, { records: 1, names: [`p${sentAt}`] }),
      key: `p${sentAt}`,
      held: true,
    }));
    const { sprites, plan } = scene({ ...boards.start, messages });
    const xs = movingShapes(sprites, plan.frame).map(({ rect }) => rect.x);
    expect(xs).toHaveLength(5);
    expect(xs).toEqual(xs.toSorted((a, b) => b - a));
  });

  it('follow their route at a steady pace round its corners', () => {
    // Down from (0, 0) to (0, 100), then right to (100, 100).
    const corners = [
      { x: 0, y: 0 },
      { x: 0, y: 100 },
      { x: 100, y: 100 },
    ];
    expect([0, 0.5, 0.75, 2].map((share) => pointAlong(roundedRoute(corners, 0), share))).toEqual([
      { x: 0, y: 0, angle: 90 },
      { x: 0, y: 100, angle: 90 },
      { x: 50, y: 100, angle: 0 },
      { x: 100, y: 100, angle: 0 },
    ]);
  });
});

describe('fetch arrows', () => {
  it('leave out a parked fetch that its follower has abandoned', () => {
    const parked = boards.start.parked.map((request) =>
      request.from === 'b2'
        ? { ...request, parts: request.parts.map((part) => ({ ...part, abandoned: true })) }
        : request,
    );
    const description = (board: Board) =>
      partsOf(scene(withPartition(board)).shapes, 'parked')[0]?.interaction?.tooltip;
    expect(description(boards.start)).toMatch(/from broker 2/i);
    expect(description({ ...boards.start, parked })).toMatch(/from broker 3/i);
    expect(description({ ...boards.start, parked })).not.toMatch(/from broker 2/i);
  });
});

describe('when the stage is short of space', () => {
  const names = (board: Board, more: Partial<Frame>, size = desktop) =>
    scene(board, more, size).grids.map(({ partition }) => partition.name);

  it('on a phone, the picked partition gets the width that the others do not need', () => {
    const { grids } = scene(boards.largeBoard(3, 3, 0), { openPartition: 'big-1', canAct: false }, phone);
    expect(grids.map(({ width }) => width > 100)).toEqual([false, true, false]);
    expect(grids.every((grid) => grid.x + grid.width <= phone.width + 0.01)).toBe(true);
  });

  it('a picked partition and those of the caption are on the stage, even if they are not neighbours', () => {
    const more = { openPartition: 'big-4', focus: ['big-7', 'big-1'] };
    expect(partitionsOnStage(frame(boards.largeBoard(3, 9, 0), more))).toEqual(['big-4', 'big-7', 'big-1']);
    expect(names(boards.largeBoard(3, 9, 0), more)).toEqual(['big-1', 'big-4', 'big-7']);
  });

  it('the partition that has the records stays when the caption turns to a new one', () => {
    const { board } = played('cluster brokers=1; topic a partitions=8; produce a k partition=5; settle');
    expect(names(board, { focus: ['a-1'] })).toEqual(['a-0', 'a-1', 'a-5']);
  });

  it('five brokers fit below the caption of a laptop, and three into a figure of 688 × 400 px', () => {
    const heights = (brokers: number, width: number, more: Partial<Frame>) =>
      logsComposer.heights(
        { width, fontSize: 14 },
        stagePlan(frame({ ...withPartition(boards.start), brokers: boards.largeBoard(brokers, 1, 0).brokers }, more)),
      );
    expect(heights(5, 1300, { isFreePlay: true }).minimum).toBeLessThan(480);
    expect(heights(3, 688, { canAct: false }).preferred).toBeLessThanOrEqual(400);
  });

  it('notes get shorter before the least important is left out, and old records leave their number', () => {
    const set = (notes: Note[], width: number) =>
      textOf(flow(notes, { x: 0, y: 0, width, height: 19 }, { em: 14, small: 14, measure }).shapes);
    const notes = [{ wordings: ['an aside'] }, { wordings: ['a long wording', 'short'], priority: 1 }];
    expect([250, 130, 50].map((width) => set(notes, width))).toEqual([
      'an aside · a long wording',
      'an aside · short',
      'short',
    ]);
    const chips = [...'ABCDEF'].map((name) => ({ name, look: 'committed' as const }));
    expect(set([{ wordings: [''], chips }], 90)).toBe('+3 D E F');
  });

  it('of more than eight brokers, those stay that hold the partition or that the caption names', () => {
    const { brokers } = scene(boards.largeBoard(12, 12, 0), { focus: ['big-4', 'b11'] }).plan;
    expect(brokers.map(({ id }) => id)).toEqual([5, 6, 7, 11]);
  });
});

describe('buttons', () => {
  it('are hidden in a story until the reader takes over', () => {
    const timeline = { partitions: [], partitionIds: [], clients: [], acts: [], captions: [caption('first')] };
    const buttons = (more: Partial<Frame>) => {
      const { shapes, form } = scene(boards.start, { timeline, ...more });
      return [form !== null, ...new Set(allShapes(shapes).flatMap(({ isButton, part }) => (isButton ? part : [])))];
    };
    expect(buttons({})).toEqual([false, 'take-over']);
    expect(buttons({ hasTakenOver: true })).toEqual([true, 'others', 'verb']);
    expect(buttons({ canAct: false })).toEqual([false]);
  });
});

describe('the facts that captions state', () => {
  it('include the time since the previous caption, once playback has reached the caption, unless it is short', () => {
    const elapsed = (micros: number, position: number) => {
      const captions = [caption('first'), caption('second', micros, position)];
      const timeline = { partitions: [], partitionIds: [], clients: [], acts: [], captions };
      return textOf(
        partsOf(scene(boards.copiedByOneFollower, { timeline, caption: captions[1] ?? null }).shapes, 'elapsed'),
      );
    };
    const { position } = boards.copiedByOneFollower;
    expect([elapsed(9_200_000, position), elapsed(9_200_000, position + 1), elapsed(2000, position)]).toEqual([
      '9 s later',
      '',
      '',
    ]);
  });
});

describe('the layer of internals', () => {
  const sceneWithInternals = (board: Board, more: Partial<Frame> = {}) => scene(board, { internals: true, ...more });
  const lines = (facts: { name: string; details: string }[]) =>
    facts.map(({ name, details }) => `${name} ${details}`.trim());

  it('shows metadata lag below the stage', () => {
    const board = {
      ...boards.start,
      brokers: [1, 2, 3].map((id) => boards.broker(id, { metadataBehind: id === 2 ? 2 : 0 })),
    };
    expect(lines(stateEntriesOf(sceneWithInternals(board))).join('\n')).toMatch(
      /^metadata offset \d+ · broker 2 is 2 records behind$/m,
    );
  });

  it('lists partitions, clients and broken connections', () => {
    const facts = lines(stateEntriesOf(sceneWithInternals(boards.followerCutOff))).join('\n');
    expect(facts).toMatch(/^orders.placed-0 epoch \d · ISR [\d, ]+ · min.insync.replicas 2/);
    expect(facts).toMatch(/^order-service acks=all · sent \d+/m);
    expect(facts).toMatch(/^reporting orders.placed-0: position \d+, saved 30/m);
    expect(facts).toMatch(/^broker \d → broker \d cut/m);
  });

  it('lists each message once, an idle one only on request or while it is selected', () => {
    const fetch = boards.message('fetch', 'b3', 'b1', 0, 10, { fetchOffset: 42 }, { partition: 'orders.placed-1' });
    const beat = boards.message('heartbeat', 'b1', 'c1', 0, 10);
    const board = { ...boards.start, messages: [{ ...fetch, idle: false }, beat], parked: [] };
    expect(lines(messageEntriesOf(sceneWithInternals(board)))).toEqual([
      'Fetch from broker 3 to broker 1: fetch at 42',
    ]);
    expect(messageEntriesOf(sceneWithInternals(board, { idleMessages: true }))).toHaveLength(2);
    expect(messageEntriesOf(sceneWithInternals(board, { selected: { kind: 'message', key: beat.key } }))).toHaveLength(
      2,
    );
    expect(lines(messageEntriesOf(sceneWithInternals(boards.start)))[0]).toMatch(
      /: fetch waiting at offset 42 \(100 ms so far\)$/,
    );
  });
});

describe('arrow keys', () => {
  const box = (x: number, y: number) => ({ x, y, width: 10, height: 10 });
  const stops = new Map(Object.entries({ a: box(0, 0), b: box(100, 0), c: box(0, 50), d: box(100, 55) }));

  it('go to what is straight ahead rather than to what is nearest, and stay at the edge', () => {
    expect([
      nearestInDirection(stops, 'a', 'right'),
      nearestInDirection(stops, 'a', 'down'),
      nearestInDirection(stops, 'd', 'left'),
    ]).toEqual(['b', 'c', 'c']);
    expect([nearestInDirection(stops, 'a', 'left'), nearestInDirection(stops, 'nothing', 'left')]).toEqual([
      null,
      null,
    ]);
  });
});

describe('racks, splits and gauges', () => {
  /** Each divider's first word, and the broker below it. */
  const dividers = (board: Board) => {
    const { shapes } = scene(board);
    const brokerBelow = ({ rect }: Shape) => partsOf(shapes, 'row').find((below) => below.rect.y > rect.y)?.key;
    return partsOf(shapes, 'divider').map((divider) => `${divider.children?.[0]?.text}: ${brokerBelow(divider)}`);
  };

  it('writes bytes with three digits, in powers of ten', () => {
    expect([0, 999, 1000, 999_600, 1_048_576, 12_345_678_901].map(formatBytes)).toEqual([
      '0 B',
      '999 B',
      '1 KB',
      '1 MB',
      '1.05 MB',
      '12.3 GB',
    ]);
  });

  it('puts brokers in the order of their racks, and those without one under a heading of their own', () => {
    const brokers = ['b', null, 'a'].map((rack, index) => boards.broker(index + 1, { rack }));
    const rack = { target: '', state: 'up', isolated: false } as const;
    const racks = [
      { ...rack, name: 'a', brokers: [3], controls: [] },
      { ...rack, name: 'b', brokers: [1], controls: [] },
    ];
    expect(dividers({ ...boards.start, brokers, racks })).toEqual(['rack a: 3', 'rack b: 1', 'no rack: 2']);
  });

  it('draws a split wherever neighbouring rows are on different sides', () => {
    const ofSplit = (sides: [string[], string[]]) => dividers({ ...boards.start, splits: [{ sides, heal: 'heal' }] });
    expect(ofSplit([['b1', 'b2'], ['b3']])).toEqual(['split: 3']);
    expect(ofSplit([['b1', 'b3'], ['b2']])).toEqual(['split: 2', 'split: 3']);
    // With no broker on the other side, it is drawn above the first.
    expect(ofSplit([['c1'], ['b2']])).toEqual(['split: 1']);
  });
});

it('draws no water behind committed records that no running replica has', () => {
  const board = boards.largeBoard(3, 1, 0);
  const waterWidth = (logEndOffset: number) => {
    const replicas = board.partitions[0]?.replicas.map((replica) => ({ ...replica, logEndOffset })) ?? [];
    return partsOf(scene(withPartition(board, { committed: 1, replicas })).shapes, 'water')[0]?.rect.width;
  };
  expect(waterWidth(1)).toBeGreaterThan(0);
  expect(waterWidth(0)).toBe(0);
});
