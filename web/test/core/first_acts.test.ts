// Free play (the mode without a story) can answer the user's first act before the engine has loaded: `free_play.acts`
// holds a recording of what follows each likely first act. Once loaded, the engine must continue with exactly the run
// that it would have computed without the recording.

import { beforeAll, expect, test } from 'vitest';
import { type Engine, type EngineHost, hostWithoutRestart } from '../../src/engine/engine';
import { hostForReel } from '../../src/engine/host';
import { parsePrecomputedActs, parseReel } from '../../src/engine/reel';
import { FREE_PLAY } from '../../src/model/playback/free_play';
import type { Intent } from '../../src/model/store/intent';
import type { ShownRun } from '../../src/model/store/state';
import { Store } from '../../src/model/store/store';
import { englishWords } from '../../src/text/words';
import type { Place } from '../../types/view';
// @ts-expect-error: a script without types.
import { seeded } from '../engine/random.mjs';
import { chosenSeeds } from '../engine/seeds.mjs';
import { playFor } from '../fixtures/animation_frames';
// @ts-expect-error: a script without types.
import { engineAndReels } from '../fixtures/engine_and_reels.mjs';

let host: EngineHost;
let reelText = '';
let actsText = '';

beforeAll(async () => {
  const { engine, files }: { engine: Engine; files: Map<string, Uint8Array<ArrayBuffer>> } = await engineAndReels();
  const unzip = (file: string) =>
    new Response(new Blob([files.get(file) ?? '']).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  host = hostWithoutRestart(engine);
  [reelText, actsText] = await Promise.all([unzip('free_play.reel'), unzip('free_play.acts')]);
  await englishWords.loadMessages();
});

/** Opens free play without an engine. `finishRecordingsDownload` makes the recordings of first acts available. */
function freePlayOnReel() {
  const reel = parseReel(reelText);
  const store = new Store(englishWords, hostForReel(reel, [], { requestEngine() {}, requestStory() {} }), () => {});
  store.open({ text: FREE_PLAY });
  store.holdFreePlayOnReel();
  const finishRecordingsDownload = () => {
    reel.precomputedActs = parsePrecomputedActs(actsText, reel);
    store.precomputedActsLoaded();
  };
  return { store, finishRecordingsDownload };
}

/** The part of the run that is on screen. Its acts are marked `byHand` if they are the user's. */
const runOnScreen = (store: Store) => store.state.shownRun as ShownRun;
const placeOf = (store: Store): Place => ({ position: runOnScreen(store).position, time: runOnScreen(store).time });
const userActsOf = (store: Store) => runOnScreen(store).timeline.acts.filter(({ isUserAction }) => isUserAction);
// An intent is a request of the user to the store. A `draft` intent edits the produce form.
const sendRecord: Intent = { kind: 'send-record', partition: 'orders-0' };
const sendWith = (acks: '0' | '1' | 'all'): Intent[] => [{ kind: 'draft', change: { acks } }, sendRecord];
const crash = (id: number): Intent[] => [{ kind: 'act', line: `crash b${id}` }];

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
    const pressedAt = placeOf(store).time;
    for (const intent of intents) store.send(intent);
    // `[{}]` matches exactly one branch: the act has not forked the run.
    expect(store.state).toMatchObject({ isWaitingForDownload: false, playing: 'forwards', branches: [{}] });
    expect(userActsOf(store)).toHaveLength(1);
    expect(userActsOf(store)[0]?.time).toBe(pressedAt);
    playFor(msAfterAct);

    const onReel = runOnScreen(store);
    // The last events according to the reel, and then to the engine.
    const lastEvents: unknown[] = [];
    const readLastEvents = () =>
      store.readForDock(({ frames }) => lastEvents.push(frames.latestEvents(onReel.position, 1)));
    readLastEvents();
    store.engineLoaded(host);
    readLastEvents();
    expect(lastEvents[1]).toEqual(lastEvents[0]);
    const { board, caption, recentEvents } = runOnScreen(store);
    expect(placeOf(store)).toEqual({ position: onReel.position, time: onReel.time });
    expect([board, caption, recentEvents]).toEqual([onReel.board, onReel.caption, onReel.recentEvents]);
    // Play is pressed twice, because free play pauses by itself while a crash could lose an acknowledged record.
    for (let i = 0; i < 2; i++) {
      store.send({ kind: 'play', direction: 'forwards' });
      playFor(25_000);
    }
    store.send({ kind: 'pause' });
    expect(runOnScreen(store).time).toBeGreaterThan(onReel.time + 1_000_000);

    // For comparison: the same act at the same time, on the engine from the start.
    const engineOnly = new Store(englishWords, host, () => {});
    engineOnly.open({ text: FREE_PLAY });
    for (const intent of intents) engineOnly.send(intent);
    // `go-past-end` computes the run up to that time; `go` then shows the same position.
    engineOnly.send({ kind: 'go-past-end', time: runOnScreen(store).time });
    engineOnly.send({ kind: 'go', ...placeOf(store) });
    expect(store.digest).toMatch(/^[0-9a-f]{16}$/);
    expect(store.digest).toBe(engineOnly.digest);
    store.close();
    engineOnly.close();
  }
});

test("the tour's first step is offered, and plays, before the engine is there", () => {
  const { store, finishRecordingsDownload } = freePlayOnReel();
  finishRecordingsDownload();
  expect(runOnScreen(store).suggestion).toMatchObject({ words: 'send one record', step: { number: 1 } });
  store.send({ kind: 'next' });
  expect([store.state.isWaitingForDownload, userActsOf(store).length]).toEqual([false, 1]);
  expect(runOnScreen(store).suggestion).toBeNull();
});

test('without an act, the clock starts when the engine takes over', () => {
  const { store } = freePlayOnReel();
  const start = placeOf(store);
  playFor(1_000);
  expect(placeOf(store)).toEqual(start);
  store.engineLoaded(host);
  playFor(1_000);
  expect(placeOf(store).time).toBeGreaterThan(start.time);
  store.close();
});

test('an act that comes before the recordings starts when they arrive', () => {
  const { store, finishRecordingsDownload } = freePlayOnReel();
  store.send(sendRecord);
  expect([store.state.queuedActCount, userActsOf(store)]).toEqual([1, []]);
  finishRecordingsDownload();
  expect([store.state.isWaitingForDownload, userActsOf(store).length]).toEqual([false, 1]);
});

test('later acts wait for the engine, even if its download fails once, and each record keeps its acks', () => {
  const { store, finishRecordingsDownload } = freePlayOnReel();
  finishRecordingsDownload();
  for (const intent of [...sendWith('all'), ...sendWith('1'), ...sendWith('0'), ...crash(2)]) store.send(intent);
  expect(store.state).toMatchObject({ isWaitingForDownload: true, queuedActCount: 3 });
  store.engineFailed({ kind: 'engine-did-not-load', detail: 'status 503' });
  expect(store.state).toMatchObject({ isWaitingForDownload: false, problem: { kind: 'engine-did-not-load' } });
  store.send({ kind: 'recover' });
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
  store.send({ kind: 'act', line: 'crash b1' });
  playFor(60_000);
  const { time, board } = runOnScreen(store);
  expect(store.state.isWaitingForDownload).toBe(true);
  // The recording reaches the election: the controller has named broker 2 as leader.
  expect(board.partitions[0]?.replicas.find(({ isRecordedLeader }) => isRecordedLeader)?.broker).toBe(2);
  store.engineLoaded(host);
  playFor(2_000);
  expect(runOnScreen(store).time).toBeGreaterThan(time);
});

test('the switches show a choice that waits for the engine', () => {
  const { store } = freePlayOnReel();
  store.send({ kind: 'keep-sending', isOn: true });
  expect(store.state).toMatchObject({ queuedSending: true, queuedCluster: null });
  store.send({ kind: 'free-play', cluster: 1 });
  expect(store.state).toMatchObject({ queuedSending: null, queuedCluster: 1 });
  store.engineFailed({ kind: 'engine-did-not-load', detail: 'status 503' });
  store.send({ kind: 'dismiss' });
  expect(store.state.queuedCluster).toBeNull();
});

const FIRST_PRESSES: Intent[][] = [...(['all', '1', '0'] as const).map(sendWith), crash(1), crash(2)];
const PRESSES: Intent[][] = [
  ...FIRST_PRESSES,
  crash(1),
  [{ kind: 'keep-sending', isOn: true }],
  [{ kind: 'draft', change: { acks: '1' } }],
  [{ kind: 'free-play', cluster: 1 }],
  [{ kind: 'free-play', cluster: 2 }],
  [{ kind: 'pause' }],
  [{ kind: 'start' }],
  [{ kind: 'undo' }],
];

async function untilComputed(store: Store): Promise<void> {
  while (store.state.progressPercent !== null) await new Promise((resolve) => setTimeout(resolve));
}

/** The story, and the cluster's state once an election would be over. Closes the store. */
function outcomeOf(store: Store) {
  const { draft } = store.state;
  const place = placeOf(store);
  store.send({ kind: 'go-past-end', time: Math.floor(place.time) + 13_000_000 });
  const story = store.read((run) => run.story + run.session.userActsText());
  const outcome = { draft, place, story, digest: store.digest };
  store.close();
  return outcome;
}

// Seed 33 acts during a wait that the recording leaves out, and then undoes that.
const seeds = new Set([...chosenSeeds('HIGHWATER_SEEDS', 20), 33]);

test.each([...seeds])('seed %i: first presses have the same outcome with the engine delayed', async (seed) => {
  const random: (below: number) => number = seeded(seed);
  const { store: delayed, finishRecordingsDownload } = freePlayOnReel();
  if (random(4) > 0) finishRecordingsDownload();
  /** `place` is where the press took effect. It is null if the picture was waiting at an earlier press. */
  const presses: { intents: Intent[]; place: Place | null }[] = [];
  for (let count = 2 + random(4); count > 0; count--) {
    const choices = presses.length === 0 && random(2) ? FIRST_PRESSES : PRESSES;
    const intents = choices[random(choices.length)] as Intent[];
    const before = placeOf(delayed);
    const isWaiting = delayed.state.queuedActCount > 0;
    playFor(random(4_000));
    const place = placeOf(delayed);
    if (isWaiting) expect(place).toEqual(before);
    for (const intent of intents) delayed.send(intent);
    presses.push({ intents, place: isWaiting ? null : place });
  }
  if (delayed.state.queuedActCount > 0) playFor(5_000);
  delayed.engineLoaded(host);
  await untilComputed(delayed);
  const found = outcomeOf(delayed);

  const loaded = new Store(englishWords, host, () => {});
  loaded.open({ text: FREE_PLAY });
  for (const { intents, place } of presses) {
    if (place !== null) {
      loaded.send({ kind: 'go-past-end', time: Math.ceil(place.time) });
      loaded.send({ kind: 'go', ...place });
    }
    for (const intent of intents) {
      loaded.send(intent);
      await untilComputed(loaded);
    }
  }
  expect(found, JSON.stringify(presses)).toEqual(outcomeOf(loaded));
});
