// Tests the scene, the data from which the stage is drawn: logs, messages, timers, what is left out for lack of room,
// and the "internals", an optional layer with offsets, metadata and single messages. A frame is a board with view
// options; its `focus` is what the caption names. Idle messages are heartbeats and empty fetches. Times are in µs. In
// the fixture boards, broker 1 leads, every log ends at offset 42, and a batch of three records is then written. In
// `elected`, broker 1 is down and broker 2 leads. `largeBoard` takes the numbers of brokers, partitions (big-0, big-1…)
// and messages, and `message` takes kind, sender, receiver, and the times of sending and delivery.

import { describe, expect, it } from 'vitest';
import type { Board, Caption, LinkState, MessageView, ReplicaView } from '../../src/engine/view';
import type { Frame } from '../../src/scene/frame';
import { bottom, freeStretches, right } from '../../src/scene/geometry';
import { positionAt, routeProgress } from '../../src/scene/message';
import { nearestInDirection } from '../../src/scene/navigate';
import { pointAlong, roundedRoute } from '../../src/scene/route';
import { bandOf, messageEntriesOf, stateEntriesOf, withInternals } from '../../src/scene/stage/internals';
import { stageLayout } from '../../src/scene/stage/layout';
import { messagePosition } from '../../src/scene/stage/messages';
import { arrangeRecords } from '../../src/scene/stage/record_list';
import type { PanelScene } from '../../src/scene/stage/replica';
import { resourcesOf, withResourceSpace, withResources } from '../../src/scene/stage/resources';
import { rolePieces } from '../../src/scene/stage/role';
import { contentsOf, stageScene } from '../../src/scene/stage/scene';
import { isRowAbove, partitionsOnStage } from '../../src/scene/stage/selection';
import { remainingShare } from '../../src/scene/timer';
import { formatBytes } from '../../src/text/quantity';
import * as boards from '../fixtures/boards';
import { frame } from '../fixtures/frame';

/** The room for the stage, in pixels. */
const desktop = { width: 1232, height: 600, fontSize: 14 };
const phone = { width: 366, height: 560, fontSize: 14 };

/** Values for the parameter `reducedMotion`. */
const FULL_MOTION = false;
const REDUCED_MOTION = true;

const scene = (board: Board, more: Partial<Frame> = {}, room = desktop) =>
  stageScene(frame(board, more), stageLayout(room, contentsOf(frame(board, more))));
/** The drawn log of a broker's first replica. */
const drawnLog = (board: Board, broker: number, more: Partial<Frame> = {}) =>
  scene(board, more).rows.find((row) => row.broker.id === broker)?.replicas[0];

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

describe('logs', () => {
  it('are solid below the high watermark that each replica knows, and do not guess on a broker that is down', () => {
    const states = (board: Board, broker: number) =>
      drawnLog(board, broker)?.records.flatMap(({ offset, state }) => (offset > 40 ? `${offset} ${state}` : []));
    expect(states(boards.copiedByOneFollower, 2)).toEqual(['41 below', '42 above', '43 above', '44 above']);
    expect(states(boards.copiedByOneFollower, 3)).toEqual(['41 below']);
    expect(states(boards.elected, 1)?.at(-1)).toBe('45 unknown');
  });

  it('colour records by their epoch, and mark those that the leader does not have', () => {
    const last = (broker: number) => drawnLog(boards.elected, broker)?.records.slice(-2);
    // A record is doomed if the leader does not have it.
    expect(last(2)?.map(({ epochColor, isDoomed }) => `${epochColor} ${isDoomed}`)).toEqual(['0 false', '1 false']);
    expect(last(1)?.map(({ isDoomed }) => isDoomed)).toEqual([false, true]);
  });

  it('do not mark a record after the point of divergence if the leader has the same one', () => {
    const records = drawnLog(boards.elected, 2)?.replica.records.map((record) => ({ ...record, diverges: true })) ?? [];
    expect(drawnLog(withReplica(boards.elected, 1, { records }), 1)?.records.at(-1)?.isDoomed).toBe(false);
  });

  it('get narrower cells while the caption names a record, if the whole log then fits', () => {
    const partitions = [boards.partition('a-0', [1], [boards.replica(1, 16, 16, { role: 'leader' })])];
    const board = { ...boards.start, partitions };
    expect(drawnLog(board, 1)?.grid.firstOffset).toBeGreaterThan(0);
    expect(drawnLog(board, 1, { focus: ['a-0@15'] })?.grid.firstOffset).toBe(0);
  });

  it('show what was just truncated in the place where it was', () => {
    const event = { kind: 'truncated', broker: 3, partition: 'orders.placed-0', from: 44, to: 42 } as const;
    const recentEvents = [{ position: 103, time: boards.copiedByOneFollower.time, event, rule: 'cut-where-logs-part' }];
    expect(
      drawnLog(boards.copiedByOneFollower, 3, { recentEvents })?.truncatedRecords.map(({ offset }) => offset),
    ).toEqual([42, 43]);
  });

  it('keep the last record of a shorter log in sight', () => {
    const firstOffset = (end: number, followerEnd: number) => {
      const replicas = [boards.replica(1, end, end, { role: 'leader' }), boards.replica(2, followerEnd, followerEnd)];
      const board = { ...boards.start, partitions: [boards.partition('a-0', [1, 2], replicas)] };
      return drawnLog(board, 1)?.grid.firstOffset ?? 0;
    };
    // The window advances by several cells at once, so for some of these lengths it has a cell to spare.
    const cellsGivenBack = [40, 41, 42].map((end) => firstOffset(end, end) - firstOffset(end, firstOffset(end, end)));
    expect(cellsGivenBack).toContain(1);
  });

  it('bracket the offset of a lost record only until another record takes it', () => {
    const spans = (offset: number) => {
      const partitions = boards.start.partitions.map((partition) => ({ ...partition, lost: [{ name: 'k', offset }] }));
      return drawnLog({ ...boards.start, partitions }, 1)?.spans.map(({ label, width }) => [label, width > 0]);
    };
    expect(spans(42)).toEqual([['k lost', true]]);
    expect(spans(41)).toEqual([['k lost, offset 41 reused', false]]);
  });

  it('distinguish a replaced leader from its successor, while neither knows of the change', () => {
    const replicas = [boards.replica(1, 45, 45, { role: 'leader' }), boards.replica(2, 45, 45)];
    const partitions = [boards.partition('a-0', [1, 2], replicas, { leader: 2, leaderEpoch: 1 })];
    const roles = [1, 2].map((broker) => drawnLog({ ...boards.start, partitions }, broker)?.role);
    expect(roles).toEqual(['believes it leads, epoch 0', 'elected, not told yet']);
  });

  it('stand in the order of their racks', () => {
    const board = {
      ...boards.start,
      brokers: ['a', 'b', 'a'].map((rack, index) => boards.broker(index + 1, { rack })),
    };
    expect(scene(board).rows.map(({ broker }) => broker.id)).toEqual([1, 3, 2]);
    expect([isRowAbove(board, 3, 2), isRowAbove(board, 2, 3)]).toEqual([true, false]);
  });

  it('are read out in full, with what is flushed only where that is shown', () => {
    expect(drawnLog(boards.confirmedByOneFollower, 1)?.description).toBe(
      'orders.placed-0 on broker 1: leader, epoch 0, preferred, in ISR. Log start offset 0, high watermark 42, ' +
        'log end offset 45. It knows that broker 2 is at 45. It knows that broker 3 is at 42. ' +
        'Consumer reporting is at 42.',
    );
    const flushed = drawnLog(withReplica(boards.start, 2, { flushed: 40 }), 2, { diskLayer: true });
    expect(flushed?.description).toContain('Flushed to disk below 40.');
  });
});

describe('messages', () => {
  it('travel exactly as far as the time says, and stand halfway when held or when motion is reduced', () => {
    const fetch = scene(boards.copiedByOneFollower).messages.find(({ glyph }) => glyph === 'request');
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
    const [fetch] = scene(boards.copiedByOneFollower).messages;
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

  it('that are idle are hidden unless asked for, and an error has its name', () => {
    const board = { ...boards.start, messages: [boards.message('heartbeat', 'b1', 'c1', 0, 10)] };
    expect(scene(board).messages).toEqual([]);
    expect(scene(board, { idleMessages: true }).messages.map(({ glyph }) => glyph)).toEqual(['smallDot']);
    expect(scene(boards.followerCutOff).messages.map(({ label }) => label)).toContain('NOT_ENOUGH_REPLICAS');
  });

  it('that are held queue without overlapping, with the oldest nearest to the broker', () => {
    const messages = [0, 1, 2, 3, 4].map((sentAt) => ({
      ...boards.message('produce', 'order-service', 'b1', sentAt, 10, { records: 1, names: [`p${sentAt}`] }),
      key: `p${sentAt}`,
      held: true,
    }));
    const queue = scene({ ...boards.start, messages }).messages;
    const xs = queue.map((message) => positionAt(message, 0, FULL_MOTION).x);
    const gaps = queue.slice(1).map(({ cell }, index) => (xs[index] ?? 0) - (xs[index + 1] ?? 0) - cell.width);
    expect(gaps.map((gap) => gap >= 0)).toEqual([true, true, true, true]);
  });

  it('that refuse a whole request say so', () => {
    const answer = boards.message('registration-answer', 'c1', 'b1', 0, 10);
    const glyphsAndLabels = (value: string) => {
      const message = {
        ...answer,
        api: 'BrokerRegistration',
        idle: false,
        parts: [],
        fields: [{ name: 'errorCode', value }],
      };
      return scene({ ...boards.start, messages: [message] }, { focus: ['c1'] }).messages.map(({ glyph, label }) => [
        glyph,
        label,
      ]);
    };
    expect(glyphsAndLabels('NONE')).toEqual([['done', 'registered']]);
    expect(glyphsAndLabels('DUPLICATE_BROKER_REGISTRATION')).toEqual([['error', 'DUPLICATE_BROKER_REGISTRATION']]);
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
  it('leave the stretches of a line between them free', () => {
    const line = { x: 0, y: 0, width: 100, height: 10 };
    const obstacles = [20, 25, 60].map((x) => ({ ...line, x, width: 10 })).concat({ ...line, y: 10 });
    const ends = freeStretches(line, obstacles).flatMap((stretch) => [stretch.x, right(stretch)]);
    expect(ends).toEqual([0, 20, 35, 60, 70, 100]);
  });

  it('break the line of a role, which goes on after them or below the records, and loses no detail', () => {
    const panel = { ...(drawnLog(boards.start, 2) as PanelScene), roleDetails: ['in sync', 'epoch 2'] };
    const { rect, grid } = panel;
    const piecesAround = (width: number, height: number) =>
      rolePieces({ ...panel, obstacles: [{ x: rect.x + 100, y: rect.y, width, height }] }).map(
        ({ x, y, bold, plain }) => [bold + plain, x >= rect.x + 100 + width, y > rect.y + grid.cellsTop],
      );
    const role = ['follower', false, false];
    expect(piecesAround(10, rect.height)).toEqual([role, ['in sync · epoch 2', true, false]]);
    expect(piecesAround(rect.width, grid.cellsTop)).toEqual([role, ['in sync · epoch 2', false, true]]);
    expect(piecesAround(rect.width, rect.height)).toEqual([['follower · in sync · epoch 2', false, false]]);
  });

  it('point at the ellipsis if their offset is out of view', () => {
    const messages = [boards.message('fetch', 'b3', 'b1', 0, 10, { fetchOffset: 0 })];
    const arrow = scene({ ...boards.start, messages }).arrows.find(({ label }) => label === 'fetch 0');
    expect(arrow?.leader.hasHiddenRecords).toBe(true);
    expect(arrow?.route.points.at(-1)?.x).toBeLessThan(arrow?.leader.grid.xOf(0) ?? 0);
  });

  it('keep a held fetch and its label in the row of its follower', () => {
    const followers = ['b2', 'b3'];
    const messages = followers.map((from) => ({
      ...boards.message('fetch', from, 'b1', 0, 10, { fetchOffset: 42 }),
      held: true,
    }));
    const drawn = scene({ ...boards.start, messages });
    const rowAt = (y: number) => drawn.rows.find(({ card }) => card.y < y && y < bottom(card))?.broker.node;
    expect(drawn.messages.map((message) => rowAt(messagePosition(message, drawn.frame).y))).toEqual(followers);
    expect(drawn.messages.map(({ label }) => label)).toEqual(['fetch held', 'fetch held']);
  });
});

describe('a countdown on the stage', () => {
  const timers = (board: Board) =>
    scene(board).waits.flatMap(({ kind, key, since, until }) => (kind === 'timer' ? [[key, since, until]] : []));

  it('shows how long a fetch stays parked', () => {
    const [fetch] = scene(boards.start).waits;
    // The fetch was parked at −100 ms, and may wait for 500 ms.
    expect([-100_000, 150_000, 900_000].map((time) => fetch && remainingShare(fetch, time))).toEqual([1, 0.5, 0]);
  });

  it('leaves out a parked fetch that its follower has abandoned', () => {
    const parked = boards.start.parked.map((request) =>
      request.from === 'b2'
        ? { ...request, parts: request.parts.map((part) => ({ ...part, abandoned: true })) }
        : request,
    );
    const descriptions = (board: Board) => scene(board).waits.map(({ description }) => description);
    expect(descriptions(boards.start).join()).toMatch(/from broker 2/i);
    expect(descriptions({ ...boards.start, parked }).join()).toMatch(/from broker 3/i);
    expect(descriptions({ ...boards.start, parked }).join()).not.toMatch(/from broker 2/i);
  });

  it('shows the session of a silent broker, until it is fenced', () => {
    const silent = boards.broker(2, { lastHeartbeat: 16_000_000, sessionEnds: 25_000_000 });
    const heard = boards.broker(3, { lastHeartbeat: 18_500_000, sessionEnds: 27_500_000 });
    expect(timers({ ...boards.crashed, brokers: [silent, heard] })).toEqual([['timer|b2|orders.placed-0', 16e6, 25e6]]);
    expect(timers(boards.elected)).toEqual([]);
  });

  it('shows the time a follower has left in the ISR, once it is behind for longer than a moment', () => {
    const behind = (caughtUpAt: number) =>
      timers(
        withReplica(boards.followerCutOff, 3, { membership: 'in', caughtUpAt, lagEnds: caughtUpAt + 30e6 }),
      ).filter(([key]) => String(key).includes('b3'));
    expect(behind(20e6)).toEqual([['timer|b3|orders.placed-0', 20e6, 50e6]]);
    expect(behind(30.9e6)).toEqual([]);
  });
});

describe('when the stage is short of room', () => {
  it('on a phone, the other partitions are slim columns beside the log', () => {
    const { headings, rows, hiddenPartitions } = scene(boards.largeBoard(3, 3, 0), { openPartition: 'big-1' }, phone);
    expect([headings.map(({ partition }) => partition.name), hiddenPartitions]).toEqual([['big-1'], null]);
    // One text for each broker: a tile for each other partition, with a star where the broker leads it.
    expect(rows.map(({ tiles }) => tiles.map(({ lines, tile }) => lines[0] + tile.symbol).join(' '))).toEqual([
      'p0★ p2',
      'p0 p2',
      'p0 p2★',
    ]);
    for (const { panels, tiles } of rows)
      for (const { rect } of tiles) {
        expect(panels.every((panel) => right(panel) <= rect.x) && right(rect) <= phone.width).toBe(true);
        expect(rect.width).toBeGreaterThanOrEqual(24);
      }
  });

  it('the partitions that a caption speaks of are on the stage, even if they are not neighbours', () => {
    const focus = ['big-7', 'big-1'];
    expect(partitionsOnStage(frame(boards.largeBoard(3, 9, 0), { focus }))).toEqual(['big-1', 'big-6', 'big-7']);
  });

  it('a picked partition does not displace those of the caption, except from a single column', () => {
    const stageFrame = frame(boards.largeBoard(3, 9, 0), { openPartition: 'big-1', focus: ['big-7'] });
    expect([partitionsOnStage(stageFrame), partitionsOnStage(stageFrame, 1)]).toEqual([
      ['big-0', 'big-1', 'big-7'],
      ['big-1'],
    ]);
  });

  it('the controls that add a fourth broker stay on a phone that has no room for it', () => {
    const lowPhone = { ...phone, height: 460 };
    for (const brokers of [3, 4])
      expect(scene(boards.largeBoard(brokers, 1, 0), { isFreePlay: true }, lowPhone).layout.topicBar).not.toBeNull();
  });

  it("a client's records that have no room leave an ellipsis, and those that the caption names stay", () => {
    const records = [...'ABCDEF'].map((name) => ({
      name,
      epochColor: 0,
      mark: null,
      label: '',
      isWarning: false,
      isDone: true,
    }));
    const lines = (maxLines: number, namesInCaption: string[] = []) =>
      arrangeRecords(records, { width: 90, maxLines, fontSize: 14, namesInCaption }).map(({ records, ellipsis }) => [
        records.map(({ name }) => name).join(''),
        ellipsis,
      ]);
    expect(lines(2)).toEqual([
      ['ABC', null],
      ['DEF', null],
    ]);
    expect(lines(1)).toEqual([['DEF', 'before']]);
    expect(lines(1, ['A'])).toEqual([['ABC', 'after']]);
  });

  it("a client's lost records share a line, with their warning below it", () => {
    const lost = { epochColor: 0, mark: 'lost', label: 'written, but lost', isWarning: true, isDone: true } as const;
    const records = [...'ABCD'].map((name) => ({ ...lost, name }));
    const lines = arrangeRecords(records, { width: 150, maxLines: 2, fontSize: 14 });
    expect(lines.map(({ records, label }) => records.map(({ name }) => name).join('') + label)).toEqual([
      'ABCD',
      'written, but lost',
    ]);
  });

  it('of more than eight brokers, those stay that hold the partition or that the caption names', () => {
    const { rows } = scene(boards.largeBoard(12, 12, 0), { focus: ['big-4', 'b11'] });
    expect(rows.map(({ broker }) => broker.id)).toEqual([5, 6, 7, 11]);
  });
});

describe('the facts that captions state', () => {
  const caption = (headline: string, time = 0, position = 0): Caption => {
    const subjects = { signs: [], processes: [], topics: [] };
    return { id: headline, position, time, headline, text: '', focus: [], subjects };
  };

  it('include the time since the previous caption, once playback has reached the caption, unless it is short', () => {
    const elapsed = (micros: number, position: number) => {
      const captions = [caption('first'), caption('second', micros, position)];
      const timeline = { partitions: [], acts: [], moments: [], captions };
      return scene(boards.copiedByOneFollower, { timeline, caption: captions[1] ?? null }).elapsed?.label;
    };
    const { position } = boards.copiedByOneFollower;
    expect(elapsed(9_200_000, position)).toBe('9 s later');
    expect(elapsed(9_200_000, position + 1)).toBeUndefined();
    expect(elapsed(2000, position)).toBeUndefined();
  });

  it('include how a broker went down', () => {
    const ends = ['stopped', 'crashed', 'power-lost'] as const;
    const brokers = ends.map((ended, index) => boards.broker(index + 1, { state: 'down', ended }));
    const labels = scene({ ...boards.start, brokers }).rows.map(({ stateLabel }) => stateLabel);
    expect(labels).toEqual(['down: stopped', 'down: crashed', 'down: no power']);
  });

  it('include min.insync.replicas, but only where a caption names it', () => {
    const isrLabel = (headline: string) =>
      scene(boards.largeBoard(3, 1, 0), { caption: caption(headline) }).headings[0]?.isrLabel;
    expect(isrLabel('min.insync.replicas is 2.')).toMatch(/ · needs 2$/);
    expect(isrLabel('Three copies.')).not.toMatch(/needs/);
  });

  it('do not call a follower joining once the ISR lists it', () => {
    expect(
      drawnLog(withReplica(boards.start, 3, { membership: 'joining', leaderUnaware: true }), 3)?.roleDetails,
    ).toContain('leader unaware');
  });

  it('tell a cut of one direction from a cut of both', () => {
    const outward = { from: 'b1', to: 'shop', purpose: null, state: 'cut' } as const;
    const label = (links: Board['links']) => scene({ ...boards.start, links }).rows[0]?.stateLabel;
    expect(label([outward])).toBe('no route to shop');
    expect(label([outward, { ...outward, from: 'shop', to: 'b1' }])).toBe('cut off from shop');
  });

  it('name the error at the latest refusal of a producer', () => {
    const messages = [1, 2].map((sentAt) =>
      boards.message('produce-answer', 'b1', 'order-service', sentAt, 10, { error: 'NOT_ENOUGH_REPLICAS' }),
    );
    const labels = scene({ ...boards.start, messages }).messages.map(({ label }) => label);
    expect(labels).toEqual(['refused', 'NOT_ENOUGH_REPLICAS']);
  });

  it('tell a held fetch from a held answer, and draw neither on a cut connection', () => {
    const messages = [
      { ...boards.message('fetch', 'b2', 'b1', 0, 10, { fetchOffset: 42 }), held: true },
      { ...boards.message('fetch-answer', 'b1', 'b3', 0, 10, { records: 0 }), held: true },
    ];
    const labels = (state: LinkState) => {
      const links = ['b2', 'b3'].map((from) => ({ from, to: 'b1', purpose: null, state }));
      return scene({ ...boards.start, messages, links }).messages.map(({ label }) => label);
    };
    expect(labels('held')).toEqual(expect.arrayContaining(['fetch held', 'answer held']));
    expect(labels('cut')).toEqual([]);
  });

  it('say that an acknowledgement waits, unless an arrow from above would cross the label', () => {
    const ackLabel = (leader: number, follower: number) => {
      const { partitions, parked } = boards.confirmedByOneFollower;
      const roleOf = (broker: number) =>
        broker === leader
          ? ({ role: 'leader', standing: 'leads' } as const)
          : ({ role: 'follower', standing: 'follows' } as const);
      const board = {
        ...boards.confirmedByOneFollower,
        partitions: partitions.slice(0, 1).map((partition) => {
          const replicas = partition.replicas.map((replica) => ({ ...replica, ...roleOf(replica.broker) }));
          return { ...partition, leader, replicas };
        }),
        parked: parked.filter(({ kind }) => kind === 'produce').map((request) => ({ ...request, broker: leader })),
        messages: [boards.message('fetch', `b${follower}`, `b${leader}`, 0, 10, { fetchOffset: 45 })],
      };
      return scene(board).waits.find(({ kind }) => kind === 'produce')?.label;
    };
    expect(ackLabel(1, 2)).toBe('ack waits');
    expect(ackLabel(2, 1)).toBe('');
  });

  it('call a held answer old if the engine says that it is outdated', () => {
    const answer = boards.message('fetch-answer', 'b1', 'b3', 5, null, { records: 0 });
    const labels = (message: MessageView) =>
      scene({ ...boards.start, messages: [message] }).messages.map(({ label }) => label);
    expect(labels({ ...answer, outdated: true })).toEqual(['old answer held']);
    expect(labels(answer)).toEqual(['answer held']);
  });

  it('do not warn of a raw client’s failure that is outdated', () => {
    const sent = { name: 'A', n: 0, sentAt: 0, act: 0, epoch: null, attempts: 1, offset: null, mark: null };
    const told = [{ ...sent, result: 'failed', error: 'NOT_ENOUGH_REPLICAS' } as const];
    const records = (outdated: boolean) =>
      scene({ ...boards.start, rawClients: [{ node: 'admin', told, outdated }] }).clients.find(
        ({ node }) => node === 'admin',
      )?.records;
    expect(records(false)).toMatchObject([{ label: '✕ failed', isWarning: true }]);
    expect(records(true)).toMatchObject([{ label: '✕ failed earlier', isWarning: false }]);
  });
});

describe('the layer of internals', () => {
  const sceneWithInternals = (board: Board, more: Partial<Frame> = {}) => {
    const stageFrame = frame(board, { internals: true, ...more });
    return withInternals(stageScene(stageFrame, stageLayout(desktop, contentsOf(stageFrame))));
  };
  // A band is the strip of internals that belongs to one replica's log. These are the bands of partition 0.
  const bands = (board: Board) =>
    sceneWithInternals(board)
      .panels.map(bandOf)
      .filter(({ panel }) => panel.partition.partition === 0);
  const lines = (facts: { name: string; details: string }[]) =>
    facts.map(({ name, details }) => `${name} ${details}`.trim());

  it('puts what the leader knows of each follower on the scale of its offsets', () => {
    const all = bands(boards.confirmedByOneFollower);
    expect(all.map(({ leaderKnowledge }) => leaderKnowledge)).toEqual([
      'HW waits for brokers 2, 3',
      'leader knows 45',
      'leader knows 42',
    ]);
    expect(all[0]?.offsets).toBe('LEO 45 · HW 42 · epoch 0 · preferred');
    const third = all[2];
    expect(third && third.rect.x + (third.knownOffsetX ?? 0)).toBeCloseTo(third?.panel.grid.xOf(42) ?? 0);
  });

  it('says that a follower is late, or has not been heard', () => {
    const thirdBandWith = (change: Partial<ReplicaView>) => bands(withReplica(boards.start, 3, change))[2];
    expect(thirdBandWith({ behindSince: boards.start.time - 3e6 })?.leaderKnowledge).toBe('leader knows 42 · late 3 s');
    // −1 means that the follower has not fetched in this epoch.
    expect(thirdBandWith({ leaderKnows: -1 })).toMatchObject({
      leaderKnowledge: 'leader has not heard from it',
      knownOffsetX: null,
    });
  });

  it('shows metadata lag at the broker and below the stage', () => {
    const board = {
      ...boards.start,
      brokers: [1, 2, 3].map((id) => boards.broker(id, { metadataBehind: id === 2 ? 2 : 0 })),
    };
    expect(sceneWithInternals(board).rows.map(({ stateLabel }) => stateLabel)).toEqual(['', 'metadata −2', '']);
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
  const sceneWithResources = (board: Board, size = desktop) => {
    const stageFrame = frame(board);
    const resourceViews = resourcesOf(stageFrame);
    return withResources(
      stageScene(stageFrame, stageLayout(size, withResourceSpace(contentsOf(stageFrame), resourceViews))),
      resourceViews,
    );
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

  it('draws a split wherever neighbouring rows are on different sides', () => {
    // For a network split into two sides: the broker directly below each dividing line.
    const rowsBelow = (sides: [string[], string[]]) => {
      const { dividers, rows } = sceneWithResources({ ...boards.start, splits: [{ sides, heal: 'heal' }] });
      return dividers.map(({ rect }) => rows.find(({ card }) => card.y > rect.y)?.broker.id);
    };
    expect(rowsBelow([['b1', 'b2'], ['b3']])).toEqual([3]);
    expect(rowsBelow([['b1', 'b3'], ['b2']])).toEqual([2, 3]);
    // The controller is drawn above the first broker.
    expect(rowsBelow([['c1'], ['b2']])).toEqual([1]);
  });

  it('says how far a follower is behind and how long it needs, in fewer words on a phone', () => {
    const endsAt = boards.start.time + 30_000_000;
    const rates = { rate: 1_500_000, writeRate: 500_000, throttled: false, bottleneck: null };
    const backlog = { ...rates, bytes: 30_000_000, outlook: 'catching-up', endsAt } as const;
    const behind = withReplica(boards.start, 3, { backlog, logBytes: 10_000_000 });
    const board = { ...behind, partitions: behind.partitions.slice(0, 1) };
    expect(sceneWithResources(board).gauges).toMatchObject([
      // The bar is a quarter full: the follower has 10 of 40 MB.
      { broker: 3, label: '30 MB behind, copies 1.5 MB/s, 30 s left', shares: [0.25] },
    ]);
    expect(sceneWithResources(board, { ...phone, width: 296 }).gauges[0]?.label).toBe(
      '30 MB behind, 1.5 MB/s, 30 s left',
    );
  });
});
