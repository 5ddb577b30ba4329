// Free play (the mode without a story) can answer the user's first act before the engine has loaded: `free_play.acts` holds a
// recording, precomputed boards, of each likely first act. Once loaded, the engine must continue with exactly the run that
// it would have computed without the recording.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { Engine, EngineHost } from '../../src/engine/engine';
import { hostForReel } from '../../src/engine/recorded';
import { readFirstActs, readReel } from '../../src/engine/reel';
import type { Mark } from '../../src/engine/view';
import { FREE_PLAY } from '../../src/model/free_play';
import type { Intent } from '../../src/model/intent';
import type { Shown } from '../../src/model/state';
import { Store } from '../../src/model/store';
import { loadMessages } from '../../src/text/messages';
// @ts-expect-error: a script without types.
import { engineAndReels } from '../fixtures/engine_and_reels.mjs';

/** Every recorded act happens this long after the run begins, in model time, whenever the user presses the button. */
const RECORDED_ACT_MICROS = 50_000;

let host: EngineHost;
let [reelText, actsText] = ['', ''];
let frames: ((now: number) => void)[] = [];
let now = 0;

beforeAll(async () => {
  const { engine, files }: { engine: Engine; files: Map<string, Uint8Array<ArrayBuffer>> } = await engineAndReels();
  const unpacked = (file: string) =>
    new Response(new Blob([files.get(file) ?? '']).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  host = { engine, restart() {}, onRestart: () => () => {}, isDead: () => false };
  [reelText, actsText] = await Promise.all([unpacked('free_play.reel'), unpacked('free_play.acts')]);
  await loadMessages();
});

beforeEach(() => {
  frames = [];
  vi.stubGlobal('requestAnimationFrame', (work: (now: number) => void) => frames.push(work));
  vi.stubGlobal('cancelAnimationFrame', () => {});
});
afterEach(() => vi.unstubAllGlobals());

/** Lets `ms` of wall time pass, with an animation frame every 100 ms. */
function playFor(ms: number): void {
  for (const end = now + ms; now < end; ) {
    now += 100;
    for (const work of frames.splice(0)) work(now);
  }
}

/** Opens free play without an engine. `finishRecordingsDownload` makes the recordings of first acts available. */
function freePlayOnReel() {
  const reel = readReel(reelText);
  const store = new Store(hostForReel(reel, [], { engineWanted() {}, storyWanted() {} }), () => {});
  store.open({ text: FREE_PLAY });
  const finishRecordingsDownload = () => {
    reel.firstActs = readFirstActs(actsText, reel);
    store.recordedActsLoaded();
  };
  return { store, finishRecordingsDownload };
}

const shownOf = (store: Store) => store.state.shown as Shown;
const placeOf = (store: Store): Mark => ({ position: shownOf(store).position, time: shownOf(store).time });
const userActsOf = (store: Store) => shownOf(store).timeline.acts.filter(({ byHand }) => byHand);
const sendRecord: Intent = { want: 'send-record', partition: 'orders-0' };
const sendWith = (acks: '0' | '1' | 'all'): Intent[] => [{ want: 'draft', change: { acks } }, sendRecord];
const crash = (id: number): Intent[] => [{ want: 'act', line: `crash b${id}` }];

test.each([
  ['Send with acks=all', sendWith('all')],
  ['Send with acks=1', sendWith('1')],
  ['Send with acks=0', sendWith('0')],
  ['Crash of broker 1', crash(1)],
  ['Crash of broker 2', crash(2)],
  ['Crash of broker 3', crash(3)],
])('%s starts at once, and the engine takes over with the same picture and digest', (_, intents) => {
  for (const [msBeforeAct, msAfterAct] of [
    [0, 0],
    [2_000, 2_500],
    [20_000, 6_000],
  ] as const) {
    const { store, finishRecordingsDownload } = freePlayOnReel();
    finishRecordingsDownload();
    playFor(msBeforeAct);
    for (const intent of intents) store.send(intent);
    // `[{}]` matches exactly one branch: the act has not forked the run.
    expect(store.state).toMatchObject({ waiting: false, playing: 'forwards', branches: [{}] });
    expect(userActsOf(store)).toHaveLength(1);
    const { time } = placeOf(store);
    expect(time - shownOf(store).timeline.begin.time).toBe(RECORDED_ACT_MICROS);
    playFor(msAfterAct);

    const onReel = shownOf(store);
    store.engineLoaded(host);
    const { board, caption, happened } = shownOf(store);
    expect(placeOf(store)).toEqual({ position: onReel.position, time: onReel.time });
    expect([board, caption, happened]).toEqual([onReel.board, onReel.caption, onReel.happened]);
    // Play is pressed twice, because free play pauses by itself while a crash could lose an acknowledged record.
    for (let i = 0; i < 2; i++) {
      store.send({ want: 'play', direction: 'forwards' });
      playFor(15_000);
    }
    store.send({ want: 'pause' });
    expect(shownOf(store).time).toBeGreaterThan(onReel.time + 1_000_000);

    // For comparison: the same act at the same time, on the engine from the start.
    const engineOnly = new Store(host, () => {});
    engineOnly.open({ text: FREE_PLAY });
    engineOnly.send({ want: 'at', at: '50ms' });
    for (const intent of intents) engineOnly.send(intent);
    // `go-ahead` computes the run up to that time; `go` then shows the same position.
    engineOnly.send({ want: 'go-ahead', time: shownOf(store).time });
    engineOnly.send({ want: 'go', ...placeOf(store) });
    expect(store.digest).toMatch(/^[0-9a-f]{16}$/);
    expect(store.digest).toBe(engineOnly.digest);
    for (const one of [store, engineOnly]) one.close();
  }
});

test('an act that comes before the recordings starts when they arrive', () => {
  const { store, finishRecordingsDownload } = freePlayOnReel();
  store.send(sendRecord);
  expect([store.state.actsWaiting, userActsOf(store)]).toEqual([1, []]);
  finishRecordingsDownload();
  expect([store.state.waiting, userActsOf(store).length]).toEqual([false, 1]);
});

test('acts after the first wait for the engine, even if its download fails once, and each record keeps its acks', () => {
  const { store, finishRecordingsDownload } = freePlayOnReel();
  finishRecordingsDownload();
  for (const intent of [...sendWith('all'), ...sendWith('1'), ...sendWith('0'), ...crash(2)]) store.send(intent);
  expect(store.state).toMatchObject({ waiting: true, actsWaiting: 3 });
  store.engineFailed({ kind: 'engine-did-not-load', detail: 'status 503' });
  expect(store.state).toMatchObject({ waiting: false, trouble: { kind: 'engine-did-not-load' } });
  store.send({ want: 'recover' });
  store.engineLoaded(host);
  expect(userActsOf(store).map(({ line }) => line.match(/acks=\w+|crash b2/g)?.join(' '))).toEqual([
    'acks=all',
    'acks=1',
    'acks=0',
    'crash b2',
  ]);
});

test('a recording that ends before the engine is there waits for it, and then plays on', () => {
  const { store, finishRecordingsDownload } = freePlayOnReel();
  finishRecordingsDownload();
  store.send({ want: 'act', line: 'crash b1' });
  playFor(60_000);
  const { time, board } = shownOf(store);
  expect(store.state.waiting).toBe(true);
  // The recording reaches the election: the controller has named broker 2 as leader.
  expect(board.partitions[0]?.replicas.find(({ named }) => named)?.broker).toBe(2);
  store.engineLoaded(host);
  playFor(2_000);
  expect(shownOf(store).time).toBeGreaterThan(time);
});
