// Tests the scene, the shapes from which the stage is drawn. Times are in µs. In the fixture boards, broker 1 leads,
// every log ends at offset 42, and a batch of three records is then written. In `elected`, broker 1 is down and broker
// 2 leads. `largeBoard` takes the numbers of brokers, partitions (big-0, big-1…) and messages, and `message` takes
// kind, sender, receiver, and the times of sending and delivery.

import { describe, expect, it } from 'vitest';
import type {
  Board,
  Caption,
  LayerName,
  LinkState,
  MessageView,
  PartitionView,
  ReplicaView,
  SignName,
} from '../../src/engine/view';
import type { Frame } from '../../src/scene/frame';
import { bottom, inflate, middle, overlaps, right } from '../../src/scene/geometry';
import { positionAt, routeProgress } from '../../src/scene/message';
import { nearestInDirection } from '../../src/scene/navigate';
import { pointAlong, roundedRoute } from '../../src/scene/route';
import { allShapes, type Shape } from '../../src/scene/shape';
import { internalsExtension, messageEntriesOf, stateEntriesOf } from '../../src/scene/stage/internals';
import { heightsFor, stageLayout } from '../../src/scene/stage/layout';
import { movingShapes } from '../../src/scene/stage/messages';
import { flow, type Note } from '../../src/scene/stage/notes';
import { extensions as resources } from '../../src/scene/stage/resources';
import { type StageScene, stagePlan, stageScene } from '../../src/scene/stage/scene';
import { partitionsOnStage } from '../../src/scene/stage/selection';
import { measureForExport as measure } from '../../src/share/picture/stage';
import { formatBytes } from '../../src/text/quantity';
import * as boards from '../fixtures/boards';
import { frame } from '../fixtures/frame';

/** The space for the stage, in px. */
const desktop = { width: 1300, height: 520, fontSize: 14, measure };
const phone = { ...desktop, width: 366, height: 560 };

/** Values for the parameter `reducedMotion`. */
const FULL_MOTION = false;
const REDUCED_MOTION = true;

function scene(board: Board, more: Partial<Frame> = {}, size = desktop) {
  const plan = stagePlan(frame(board, more), [...resources, ...(more.internals ? [internalsExtension] : [])]);
  return stageScene(plan, stageLayout(size, plan));
}

const partsOf = (shapes: readonly Shape[], part: string) => allShapes(shapes).filter((shape) => shape.part === part);
const textOf = (shapes: readonly Shape[]) =>
  allShapes(shapes)
    .flatMap(({ text }) => text?.replaceAll('_\n', '_').replaceAll('\n', ' ') ?? [])
    .join(' ');
const rowOf = ({ shapes }: StageScene, broker: number) => partsOf(shapes, 'row').filter(({ key }) => key === broker);
const cardOf = ({ shapes }: StageScene, node: string) => partsOf(shapes, 'client').filter(({ key }) => key === node);
/** A broker's row, in a picture of the first partition alone. */
const row = (board: Board, broker: number, more: Partial<Frame> = {}) =>
  rowOf(scene(withPartition(board), more), broker);
const looksOf = (shapes: Shape[], count: number) =>
  partsOf(shapes, 'record')
    .map(({ look }) => look)
    .slice(-count);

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

describe('logs', () => {
  it('stand in water up to the high watermark, which has one line and one label', () => {
    const drawn = scene(withPartition(boards.copiedByOneFollower));
    const [water, ...otherWater] = partsOf(drawn.shapes, 'water');
    const records = partsOf(drawn.shapes, 'record');
    expect(otherWater).toEqual([]);
    for (const { rect, look } of records) expect(water && overlaps(water.rect, rect)).toBe(look === 'committed');
    expect(looksOf(rowOf(drawn, 2), 4)).toEqual(['committed', 'uncommitted', 'uncommitted', 'uncommitted']);
    expect(textOf(drawn.shapes).match(/high watermark \d+/g)).toEqual(['high watermark 42']);
    expect(partsOf(drawn.shapes, 'watermark')).toHaveLength(1);
  });

  it("show a follower's own high watermark and the epochs only where they are the subject", () => {
    const about = (...signs: SignName[]) => ({ caption: caption('A', 0, 0, signs) });
    expect(textOf(row(boards.committed, 2, about('followers', 'high-watermark')))).toContain('high watermark: 42');
    expect(textOf(row(boards.committed, 2))).not.toContain('watermark');
    expect(partsOf(row(boards.elected, 2, about('epochs')), 'band').map(({ text }) => text?.at(-1))).toEqual([
      '0',
      '1',
    ]);
    expect(partsOf(row(boards.elected, 2), 'band')).toEqual([]);
  });

  it('are red only for a record that is lost, and amber for one that the leader merely lacks', () => {
    const { name = '', offset = 0 } = boards.elected.partitions[0]?.replicas[0]?.records.at(-1) ?? {};
    expect(looksOf(row(boards.elected, 1), 2)).toEqual(['dormant', 'diverging']);
    expect(looksOf(row(withPartition(boards.elected, { lost: [{ name, offset }] }), 1), 2)).toEqual([
      'dormant',
      'lost',
    ]);
  });

  it('do not mark a record after the point of divergence if the leader has the same one', () => {
    const records = boards.elected.partitions[0]?.replicas[1]?.records.map((record) => ({ ...record, diverges: true }));
    expect(looksOf(row(withReplica(boards.elected, 1, { records: records ?? [] }), 1), 1)).toEqual(['dormant']);
  });

  it('keep the records that the caption names, and the last record of a shorter log, in sight', () => {
    const firstOffset = (followerEnd: number, focus: string[] = []) => {
      const replicas = [boards.replica(1, 40, 40, { role: 'leader' }), boards.replica(2, followerEnd, followerEnd)];
      for (const record of replicas.flatMap(({ records }) => records)) record.name = 'k';
      const board = { ...boards.start, partitions: [boards.partition('a-0', [1, 2], replicas)] };
      return scene(board, { focus }).grids[0]?.firstOffset ?? 0;
    };
    const usual = firstOffset(40);
    expect([firstOffset(usual), firstOffset(40, [`a-0@${usual - 1}`])]).toEqual([usual - 1, usual - 1]);
  });

  it('show what was just truncated in the place where it was', () => {
    const event = { kind: 'truncated', broker: 3, partition: 'orders.placed-0', from: 44, to: 42 } as const;
    const recentEvents = [{ position: 103, time: boards.copiedByOneFollower.time, event, rule: 'cut-where-logs-part' }];
    const cut = [42, 43].map((offset) => ({ name: `x${offset}`, offset }));
    const board = withReplica(boards.copiedByOneFollower, 3, { cut });
    const xs = (broker: number, part: string) =>
      partsOf(row(board, broker, { recentEvents }), part).map(({ rect }) => rect.x);
    expect(xs(3, 'truncated')).toEqual(xs(1, 'record').slice(-3, -1));
  });

  it('name a lost record at the leader, and say when another has taken its offset', () => {
    const text = (offset: number) => textOf(row(withPartition(boards.start, { lost: [{ name: 'k', offset }] }), 1));
    expect(text(42)).toMatch(/ k lost(?!:)/);
    expect(text(41)).toContain('k lost: offset 41 is reused');
  });

  it('keep a refused record at its broker, with the whole error and the number of tries', () => {
    const error = 'NOT_LEADER_OR_FOLLOWER';
    const board = withPartition(boards.start, { refused: { broker: 2, name: 'k', error, attempts: 7 } });
    const text = (size: typeof desktop) => textOf(rowOf(scene(board, { canAct: false }, size), 2));
    expect(text(desktop)).toContain(`k ${error} ↩ refused, 7 tries`);
    expect(text({ ...phone, height: 600 })).toMatch(new RegExp(`k ${error} .*7`));
    expect(textOf(row(board, 1))).not.toContain('refused');
  });

  it('put no key into a sentence, and no direction mark onto the stage', () => {
    const board = withPartition(boards.start, { lost: [{ name: '\u202ex', offset: 42 }] });
    const texts = allShapes(row(board, 1)).map(({ text }) => text);
    expect(texts).toEqual(expect.arrayContaining(['\ufffdx', 'lost']));
  });

  it('distinguish a replaced leader from its successor, while neither knows of the change', () => {
    const replicas = [boards.replica(1, 45, 45, { role: 'leader' }), boards.replica(2, 45, 45)];
    const partitions = [boards.partition('a-0', [1, 2], replicas, { leader: 2, leaderEpoch: 1 })];
    const roles = [1, 2].map((broker) =>
      textOf(partsOf(row({ ...boards.start, partitions }, broker, { canAct: false }), 'role')),
    );
    expect(roles).toEqual(['believes it leads, epoch 0', 'elected, not told yet']);
  });

  it('are read out in full, with what is flushed only where that is shown', () => {
    const description = (shapes: Shape[]) => partsOf(shapes, 'description')[0]?.attributes?.['aria-label'];
    expect(description(row(boards.confirmedByOneFollower, 1))).toBe(
      'orders.placed-0 on broker 1: leader, epoch 0, preferred, in ISR. Log start offset 0, high watermark 42, ' +
        'log end offset 45. It knows that broker 2 is at 45. It knows that broker 3 is at 42. ' +
        'Consumer reporting is at 42.',
    );
    const flushed = row(withReplica(boards.start, 2, { flushed: 40 }), 2, { diskLayer: true });
    expect(description(flushed)).toContain('Flushed to disk below 40.');
  });
});

describe("a story's layers", () => {
  const drawn = (...layers: LayerName[]) => scene({ ...withPartition(boards.appended), layers }, { canAct: false });

  it('begin with one log on one broker', () => {
    const { shapes, sprites } = drawn('log');
    const parts = allShapes(shapes).flatMap(({ part, text }) => (text ? part : []));
    expect(new Set(parts)).toEqual(new Set(['partition', 'who', 'earlier', 'record']));
    expect([partsOf(shapes, 'row').length, partsOf(shapes, 'water'), sprites]).toEqual([1, [], []]);
  });

  it.each([
    ['offsets', 'offset'],
    ['roles', 'role'],
    ['high-watermark', 'water'],
    ['isr', 'token'],
    ['producer', 'client'],
    ['consumer', 'client'],
    ['controller', 'client'],
    ['epochs', 'band'],
    ['disks', 'band'],
  ] as const)('add %s', (layer, part) => {
    expect([drawn('log'), drawn(layer)].map(({ shapes }) => partsOf(shapes, part).length > 0)).toEqual([false, true]);
  });

  it('add the followers and then their fetches, and all is the usual picture', () => {
    const counts = ({ plan, arrows }: StageScene) => [plan.brokers.length, arrows.length];
    expect([drawn('followers'), drawn('followers', 'fetches')].map(counts)).toEqual([
      [3, 0],
      [3, 2],
    ]);
    expect(drawn('all').shapes).toEqual(scene(withPartition(boards.appended), { canAct: false }).shapes);
  });
});

describe('messages', () => {
  it('travel exactly as far as the time says, and stand halfway when held or when motion is reduced', () => {
    const fetch = scene(boards.copiedByOneFollower).sprites.find(({ glyph }) => glyph === 'request');
    if (!fetch) throw new Error('no fetch');
    // The fetch leaves at 5,000 µs and arrives at 6,000 µs.
    expect([5000, 5250, 9000].map((time) => routeProgress(fetch, time, FULL_MOTION))).toEqual([0, 0.25, 1]);
    expect(positionAt(fetch, 6000, FULL_MOTION).y).toBeLessThan(positionAt(fetch, 5000, FULL_MOTION).y);
    expect([
      routeProgress(fetch, 5900, REDUCED_MOTION),
      routeProgress({ ...fetch, view: { ...fetch.view, held: true } }, 5900, FULL_MOTION),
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

  it('that are idle are hidden unless asked for, and an error has its name', () => {
    const board = { ...boards.start, messages: [boards.message('heartbeat', 'b1', 'c1', 0, 10)] };
    expect(scene(board).sprites).toEqual([]);
    expect(scene(board, { idleMessages: true }).sprites.map(({ glyph }) => glyph)).toEqual(['routine']);
    expect(textOf(scene(boards.followerCutOff).shapes)).toContain('NOT_ENOUGH_REPLICAS');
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

  it('have their words at their sender, also where they refuse a whole request', () => {
    const answer = boards.message('registration-answer', 'c1', 'b1', 0, 10);
    const glyphAndWords = (value: string) => {
      const fields = [{ name: 'errorCode', value }];
      const drawn = scene({
        ...boards.start,
        messages: [{ ...answer, api: 'BrokerRegistration', idle: false, parts: [], fields }],
      });
      return [drawn.sprites[0]?.glyph, textOf(partsOf(cardOf(drawn, 'c1'), 'speech'))];
    };
    expect(glyphAndWords('NONE')).toEqual(['done', '→ broker 1: registered']);
    expect(glyphAndWords('DUPLICATE_BROKER_REGISTRATION')).toEqual([
      'error',
      '→ broker 1: DUPLICATE_BROKER_REGISTRATION',
    ]);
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
  it('rise straight to the offset that they ask for, and pass other rows beside the logs', () => {
    const { arrows, shapes } = scene(withPartition(boards.appended));
    const [near, far] = arrows.map(({ line }) => line.points.map(({ x }) => x));
    const records = partsOf(shapes, 'record');
    const asked = records.find(({ interaction }) => interaction?.tooltip?.startsWith('Offset 42,'));
    expect(new Set(near)).toEqual(new Set([asked && middle(asked.rect).x]));
    expect(Math.max(...(far ?? []))).toBeGreaterThan(Math.max(...records.map(({ rect }) => right(rect))));
  });

  it('keep a held fetch and its label in the row of its follower', () => {
    const messages = ['b2', 'b3'].map((from) => ({
      ...boards.message('fetch', from, 'b1', 0, 10, { fetchOffset: 42 }),
      held: true,
    }));
    const drawn = scene({ ...boards.start, messages });
    const rowAt = (y: number) => 1 + drawn.layout.rows.findIndex((rect) => rect.y < y && y < bottom(rect));
    expect(movingShapes(drawn.sprites, drawn.plan.frame).map(({ rect }) => rowAt(rect.y))).toEqual([2, 3]);
    for (const broker of [2, 3]) expect(textOf(rowOf(drawn, broker))).toContain('fetch held');
  });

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

describe('a countdown on the stage', () => {
  const timers = (board: Board, broker: number, time: number) => textOf(partsOf(row(board, broker, { time }), 'timer'));

  it('shows the session of a silent broker, until it is fenced', () => {
    const silent = boards.broker(2, { lastHeartbeat: 16_000_000, sessionEnds: 25_000_000 });
    const heard = boards.broker(3, { lastHeartbeat: 18_500_000, sessionEnds: 27_500_000 });
    const board = { ...boards.crashed, brokers: [silent, heard] };
    expect([timers(board, 2, 20.5e6), timers(board, 3, 20.5e6)]).toEqual(['session ends in 5 s', '']);
    expect(timers(boards.elected, 1, boards.elected.time)).toBe('');
  });

  it('shows the time a follower has left in the ISR, once it is behind for longer than a moment', () => {
    const behind = (caughtUpAt: number) =>
      timers(
        withReplica(boards.followerCutOff, 3, { membership: 'in', caughtUpAt, lagEnds: caughtUpAt + 30e6 }),
        3,
        31e6,
      );
    expect([behind(20e6), behind(30.9e6)]).toEqual(['lag limit in 19 s', '']);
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
    const ends = [0, 0, 0, 0, 0, 3, 0, 0];
    const partitions = ends.map((end, index) =>
      boards.partition(`a-${index}`, [1], [boards.replica(1, end, end, { role: 'leader' })]),
    );
    expect(names({ ...boards.start, partitions }, { focus: ['a-1'] })).toEqual(['a-0', 'a-1', 'a-5']);
  });

  it('five brokers fit below the caption of a laptop, and three into a figure of 688 × 400 px', () => {
    const heights = (brokers: number, width: number, more: Partial<Frame>) =>
      heightsFor(
        { width, fontSize: 14 },
        stagePlan(frame({ ...withPartition(boards.start), brokers: boards.largeBoard(brokers, 1, 0).brokers }, more)),
      );
    expect(heights(5, 1300, { isFreePlay: true }).minimum).toBeLessThan(480);
    expect(heights(3, 688, { canAct: false }).preferred).toBeLessThanOrEqual(400);
  });

  it('notes get shorter before the least important is left out, and old records leave an ellipsis', () => {
    const set = (notes: Note[], width: number) =>
      textOf(flow(notes, { x: 0, y: 0, width, height: 19 }, { em: 14, small: 14, measure }).shapes);
    const notes = [{ wordings: ['an aside'] }, { wordings: ['a long wording', 'short'], priority: 1 }];
    expect([250, 130, 50].map((width) => set(notes, width))).toEqual([
      'an aside · a long wording',
      'an aside · short',
      'short',
    ]);
    const chips = [...'ABCDEF'].map((name) => ({ name, look: 'committed' as const }));
    expect(set([{ wordings: [''], chips }], 85)).toBe('… D E F');
  });

  it('of more than eight brokers, those stay that hold the partition or that the caption names', () => {
    const { brokers } = scene(boards.largeBoard(12, 12, 0), { focus: ['big-4', 'b11'] }).plan;
    expect(brokers.map(({ id }) => id)).toEqual([5, 6, 7, 11]);
  });
});

describe('buttons', () => {
  it('are hidden in a story until the reader takes over', () => {
    const timeline = { partitions: [], acts: [], captions: [caption('first')] };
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
      const timeline = { partitions: [], acts: [], captions };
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

  it('include how a broker went down', () => {
    const ends = ['stopped', 'crashed', 'power-lost'] as const;
    const brokers = ends.map((ended, index) => boards.broker(index + 1, { state: 'down', ended }));
    const labels = partsOf(scene({ ...boards.start, brokers }, { canAct: false }).shapes, 'state').map((shape) =>
      textOf([shape]),
    );
    expect(labels).toEqual(['down: stopped', 'down: crashed', 'down: no power']);
  });

  it('include the ISR as tokens, those in sync first, above a bar as long as min.insync.replicas', () => {
    const isr = partsOf(scene(withPartition(boards.start, { isr: [3], underMinIsr: true })).shapes, 'isr').slice(0, 1);
    const tokens = partsOf(isr, 'token');
    expect(tokens.map(({ text, look }) => `${text} ${look}`)).toEqual(['3 inSync', '1 outOfSync', '2 outOfSync']);
    const [bar] = partsOf(isr, 'bar');
    expect(tokens.map(({ rect }) => bar && middle(rect).x < right(bar.rect))).toEqual([true, true, false]);
    expect(textOf(isr)).toContain('too few');
  });

  it('do not call a follower joining once the ISR lists it', () => {
    const board = withReplica(boards.start, 3, { membership: 'joining', leaderUnaware: true });
    expect(textOf(row(board, 3))).toMatch(/joined the ISR.*leader unaware/);
  });

  it('tell a cut of one direction from a cut of both', () => {
    const outward = { from: 'b1', to: 'shop', purpose: null, state: 'cut' } as const;
    const text = (links: Board['links']) => textOf(row({ ...boards.start, links }, 1));
    expect(text([outward])).toContain('no route to shop');
    expect(text([outward, { ...outward, from: 'shop', to: 'b1' }])).toContain('cut off from shop');
  });

  it('tell a held fetch from a held answer, and draw neither on a cut connection', () => {
    const messages = [
      { ...boards.message('fetch', 'b2', 'b1', 0, 10, { fetchOffset: 42 }), held: true },
      { ...boards.message('fetch-answer', 'b1', 'b3', 0, 10, { records: 0 }), held: true },
    ];
    const drawn = (state: LinkState) => {
      const links = ['b2', 'b3'].map((from) => ({ from, to: 'b1', purpose: null, state }));
      const { shapes, sprites } = scene({ ...withPartition(boards.start), messages, links });
      return [textOf(partsOf(shapes, 'speech')), sprites.length];
    };
    expect([drawn('held'), drawn('cut')]).toEqual([
      ['fetch held answer held', 2],
      ['', 0],
    ]);
  });

  it('say that an acknowledgement waits', () => {
    expect(textOf(row(boards.confirmedByOneFollower, 1))).toMatch(/ack waits/);
  });

  it('call a held answer old if the engine says that it is outdated', () => {
    const answer = boards.message('fetch-answer', 'b1', 'b3', 5, null, { records: 0 });
    const words = (message: MessageView) => textOf(partsOf(row({ ...boards.start, messages: [message] }, 3), 'speech'));
    expect([words({ ...answer, outdated: true }), words(answer)]).toEqual(['old answer held', 'answer held']);
  });

  it('do not warn of a raw client’s failure that is outdated', () => {
    const sent = { name: 'A', n: 0, sentAt: 0, act: 0, epoch: null, attempts: 1, offset: null, mark: null };
    const told = [{ ...sent, result: 'failed', error: 'NOT_ENOUGH_REPLICAS' } as const];
    const result = (outdated: boolean) =>
      partsOf(
        cardOf(scene({ ...boards.start, rawClients: [{ node: 'admin', told, outdated }] }, { canAct: false }), 'admin'),
        'result',
      );
    expect([textOf(result(false)), result(false)[0]?.look]).toEqual(['✕ failed NOT_ENOUGH_REPLICAS', 'loss']);
    expect([textOf(result(true)), result(true)[0]?.look]).toEqual(['✕ failed earlier NOT_ENOUGH_REPLICAS', 'quiet']);
  });
});

describe('the layer of internals', () => {
  const sceneWithInternals = (board: Board, more: Partial<Frame> = {}) => scene(board, { internals: true, ...more });
  const notes = (board: Board, broker: number) =>
    partsOf(row(board, broker, { internals: true }), 'internal').map((shape) => textOf([shape]));
  const lines = (facts: { name: string; details: string }[]) =>
    facts.map(({ name, details }) => `${name} ${details}`.trim());

  it('gives the offsets, and what the leader knows of each follower', () => {
    const all = [1, 2, 3].map((broker) => notes(boards.confirmedByOneFollower, broker));
    expect(all.map(([, knowledge]) => knowledge)).toEqual([
      'HW waits for brokers 2, 3',
      'leader knows 45',
      'leader knows 42',
    ]);
    expect(all[0]?.[0]).toBe('LEO 45 · HW 42 · epoch 0 · preferred');
  });

  it('says that a follower is late, or has not been heard', () => {
    const knowledge = (change: Partial<ReplicaView>) => notes(withReplica(boards.start, 3, change), 3)[1];
    expect(knowledge({ behindSince: boards.start.time - 3e6 })).toBe('leader knows 42 · late 3 s');
    // −1 means that the follower has not fetched in this epoch.
    expect(knowledge({ leaderKnows: -1 })).toBe('leader has not heard from it');
  });

  it('shows metadata lag at the broker and below the stage', () => {
    const board = {
      ...boards.start,
      brokers: [1, 2, 3].map((id) => boards.broker(id, { metadataBehind: id === 2 ? 2 : 0 })),
    };
    expect([1, 2, 3].map((broker) => notes(board, broker)[2])).toEqual([undefined, 'metadata −2', undefined]);
    expect(lines(stateEntriesOf(sceneWithInternals(board))).join('\n')).toMatch(
      /^metadata offset \d+ · broker 2 lacks 2 records$/m,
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
      /: fetch at 42 waits, for 100 ms so far$/,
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

  it('says how far a follower is behind and how long it needs', () => {
    const endsAt = boards.start.time + 30_000_000;
    const rates = { rate: 1_500_000, writeRate: 500_000, throttled: false, bottleneck: null };
    const backlog = { ...rates, bytes: 30_000_000, outlook: 'catching-up', endsAt } as const;
    const behind = withReplica(boards.start, 3, { backlog, logBytes: 10_000_000 });
    expect(textOf(partsOf(row(behind, 3), 'gauge'))).toBe('30 MB behind, copies 1.5 MB/s, 30 s left');
    // The follower has 10 of 40 MB.
    const [track = 0, filled = 0] = partsOf(row(behind, 3), 'bar').map(({ rect }) => rect.width);
    expect(filled / track).toBeCloseTo(0.25);
  });
});
