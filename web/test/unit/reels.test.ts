// Checks that every reel shows what the engine shows, by comparing the two at every position that the reel has.

import { beforeAll, expect, it } from 'vitest';
import type { Engine, Session } from '../../src/engine/engine';
import { parseReel, type Reel } from '../../src/engine/reel';
import { sessionForReel } from '../../src/engine/reel_engine';
import { reelFiles } from '../../src/engine/reel_files';
import type { StoryCard } from '../../src/engine/story_card';
import { mergeTimeline } from '../../src/engine/timeline';
import type { Lanes, StoryListing, TimelinePart } from '../../src/engine/view';
import { groupMoments } from '../../src/model/grouping';
import { eventSchedule } from '../../src/model/pacing';
import { format } from '../../src/text/catalog';
// @ts-expect-error: a script without types.
import { engineAndReels } from '../fixtures/engine_and_reels.mjs';
import { viewport } from '../fixtures/viewport';

let engine: Engine;
let files: Map<string, Uint8Array>;
const unzip = (file: string): Promise<string> => {
  const packed = new Blob([files.get(file) as Uint8Array<ArrayBuffer>]).stream();
  return new Response(packed.pipeThrough(new DecompressionStream('gzip'))).text();
};
const reelOf = async (name: string): Promise<Reel> => parseReel(await unzip(`${name}.reel`));

beforeAll(async () => {
  ({ engine, files } = await engineAndReels());
}, 120_000);

it("there is a reel for every story, and the first one is the element's default", async () => {
  const stories = engine.stories();
  expect([...files.keys()].sort()).toEqual(
    ['all.stories', 'free_play.acts', 'free_play.reel', ...stories.map(({ name }) => `${name}.reel`)].sort(),
  );
  const cards: StoryCard[] = JSON.parse(await unzip('all.stories'));
  const summaries = (all: StoryListing[]) => all.map(({ name, summary }) => [name, summary]).sort();
  expect(summaries(cards)).toEqual(summaries(stories));
  expect(reelFiles.first).toBe(cards[0]?.name);
  expect(reelFiles.first).toBe(stories[0]?.name);
});

it('a reel has the exact text of its story, which the engine goes on with', async () => {
  for (const { name } of engine.stories()) expect((await reelOf(name)).text, name).toBe(engine.storyText(name));
});

it('no reel is larger than 30 KiB', () => {
  const large = [...files].filter(([, file]) => file.length > 30 * 1024).map(([name]) => name);
  expect(large).toEqual([]);
});

it('a reel shows what the engine shows, at every position that it has and at every time that event pace does not fold', async () => {
  const cards: StoryCard[] = JSON.parse(await unzip('all.stories'));
  const listings = cards.map(({ name, title, summary, group }) => ({ name, title, summary, group }));
  for (const [i, listing] of listings.entries()) {
    const { name } = listing;
    const reel = await reelOf(name);
    const [recorded, played] = [sessionForReel(reel), engine.open(engine.storyText(name))];
    expectEqual(reel.listing, listing, name);
    expectEqual(reel.next, listings[i + 1] ?? null, name);
    const timeline = played.timeline(0);
    expectEqual(recorded.timeline(), timeline, name);
    expectEqual(allLanes(recorded, timeline), allLanes(played, timeline), name);
    expectEqual(recorded.text(), played.text(), name);
    const open = timeline.partitions;
    const request = { ...viewport, open, records: 24, idle: true };
    for (const { position, time } of reel.frames) {
      const where = `${name} at ${position}`;
      const board = played.board(position, request);
      expectEqual(recorded.board(position, request), board, where);
      expectEqual(time, board.time, where);
      for (const { name: partition } of board.partitions) {
        const question = { kind: 'high-watermark', partition } as const;
        expectEqual(recorded.answer(question), withFormattedMessages(played.answer(question)), where);
      }
      expectEqual(recorded.latestEvents(position, 12), played.latestEvents(position, 12), where);
      expectEqual(recorded.log(position, 12), withFormattedMessages(played.log(position, 12)), where);
    }
    const { position } = timeline.end;
    for (const records of [0, 3, 10_000]) {
      const some = { ...viewport, records, open: open.slice(0, 1) };
      expectEqual(recorded.board(position, some), played.board(position, some), name);
    }
    for (const time of sampleTimes(timeline)) {
      expectEqual(recorded.positionAt(time), played.positionAt(time), `${name} at ${time} µs`);
    }
    played.free();
  }
}, 600_000);

it('a position in a wait is shown for as long as nothing else happens', async () => {
  const reel = await reelOf('a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time');
  const [recorded, played] = [sessionForReel(reel), engine.open(reel.text)];
  // `validUntil` is the time of the next position if the reel omits that one, and otherwise infinity.
  const gaps = reel.frames.filter(({ validUntil }) => Number.isFinite(validUntil));
  expect(gaps.length).toBeGreaterThan(3);
  for (const { position, validUntil } of gaps) {
    expect(recorded.validUntil(position)).toBe(validUntil);
    expect(played.board(position + 1, viewport).time).toBe(validUntil);
    expect(recorded.hasPosition(position)).toBe(true);
    expect(recorded.hasPosition(position + 1)).toBe(false);
    expect(() => recorded.board(position + 1, viewport)).toThrow(/needs the engine/);
  }
  played.free();
});

/** A reel has text wherever the engine gives a message, so that it needs no catalog. */
function withFormattedMessages(explanation: unknown): unknown {
  return JSON.parse(JSON.stringify(explanation, (_, value) => (typeof value?.id === 'string' ? format(value) : value)));
}

function allLanes(session: Pick<Session, 'lanes'>, { partitions }: TimelinePart): Lanes {
  return session.lanes(new Float64Array(), 1, Uint32Array.from(partitions.keys()), new Uint32Array());
}

/** Like `toEqual`, but compares the JSON first, which is faster over tens of thousands of calls. */
function expectEqual(found: unknown, expected: unknown, where: string): void {
  if (JSON.stringify(found) !== JSON.stringify(expected)) expect(found, where).toEqual(expected);
}

/** A few times of every part of a story that is played slowly enough to be seen. */
function sampleTimes(part: TimelinePart): number[] {
  const timeline = mergeTimeline(null, part, 0, engine.momentKinds());
  const { segments } = eventSchedule(timeline, timeline.end, groupMoments(timeline, timeline.end));
  return segments
    .filter(({ mode }) => mode !== 'fold')
    .flatMap(({ from, to }) => [0, 0.5].map((share) => Math.floor(from.time + share * (to.time - from.time))));
}
