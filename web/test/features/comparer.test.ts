// A comparison of two runs drives playback: the store's intents open, move and close it.

import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { Comparer } from '../../features/compare/comparer';
import { changeList, comparisonView } from '../../features/compare/templates';
import { hostWithoutRestart } from '../../src/engine/engine';
import { FREE_PLAY } from '../../src/model/playback/free_play';
import type { Send } from '../../src/model/store/intent';
import { Store } from '../../src/model/store/store';
import { englishWords } from '../../src/text/words';
import { playFor } from '../fixtures/animation_frames';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';
import { openFreePlay, openPage, type Page } from '../fixtures/page';

const STORY = 'cluster brokers=3\ntopic t assignment=1,2,3\nsettle\nbegin\nproduce t k1 acks=1\nrun 2s\n';

let store: Store;
let comparer: Comparer;
beforeAll(() => englishWords.loadMessages());
afterEach(() => {
  store.close();
  comparer.free();
});

function compare(change: string | null, host = hostWithoutRestart(startEngine())) {
  store = new Store(englishWords, host, () => {});
  store.open({ text: STORY });
  store.send({ kind: 'what-if', whatIf: { change, time: null } });
  comparer = new Comparer(store);
}

it('only lists the changes until one is chosen', () => {
  compare(null);
  expect(comparer.result?.settings.map(({ name }) => name)).toContain('acks');
  expect(comparer.shown).toBeNull();
  const { shownRun } = store.state;
  store.send({ kind: 'back' });
  expect(store.state.shownRun).toBe(shownRun);
});

it('plays both runs, leaves the original where it is, and keeps the paused time for a link', () => {
  compare('acks=all');
  const { shownRun } = store.state;
  const atEnd = comparer.shown;
  expect(atEnd?.time).toBe(atEnd?.compared.end);
  store.send({ kind: 'play', direction: 'forwards' });
  playFor(1500);
  expect(comparer.shown?.playing).toBe('forwards');
  expect(store.state.whatIf?.time).toBe(atEnd?.time);
  comparer.goToFirstDifference();
  const time = atEnd?.compared.report.differenceTime;
  expect(comparer.shown).toMatchObject({ time, playing: null });
  expect(store.state).toMatchObject({ whatIf: { time }, playing: null });
  expect(store.state.shownRun).toBe(shownRun);
});

it.each([false, true])(
  'opens just before the fault that lost records, unless motion is reduced: %s',
  (reducedMotion) => {
    store = new Store(englishWords, hostWithoutRestart(startEngine()), () => {});
    const stream = 'produce orders key=a{n} rate=15 endless=true from=producer-acks-1';
    store.open({ text: `${FREE_PLAY}crash b3\nrun 12s\nstart b3\nrun 5s\n${stream}\nrun 5s\nisolate b1\nrun 1s` });
    store.set({ reducedMotion });
    store.send({ kind: 'what-if', whatIf: { change: 'acks=all', time: 'fault' } });
    comparer = new Comparer(store);
    const { time, playing, compared, hasVerdicts } = comparer.shown ?? expect.fail('nothing is compared');
    expect(playing).toBe(reducedMotion ? null : 'forwards');
    // The leader is isolated at 25 s.
    expect(time).toBeCloseTo(reducedMotion ? compared.end : 23_000_000, -5);
    expect(store.state.whatIf?.time).toBe(time);
    expect(hasVerdicts).toBe(reducedMotion);
    playFor(45_000);
    expect(comparer.shown).toMatchObject({ time: compared.end, hasVerdicts: true });
  },
);

it("opens the user's own run where the two differ most, and keeps for a link how far it was watched", () => {
  store = new Store(englishWords, hostWithoutRestart(startEngine()), () => {});
  store.open({ text: `${FREE_PLAY}produce orders key=a{n} rate=15 endless=true from=producer\nstop b2 b3` });
  store.send({ kind: 'play', direction: 'forwards' });
  playFor(30_000);
  store.send({ kind: 'pause' });
  const until = Math.floor(store.state.shownRun?.time ?? 0);
  store.send({ kind: 'what-if', whatIf: { change: 'min.insync.replicas=1', time: 'clearest' } });
  comparer = new Comparer(store);
  const { time, compared } = comparer.shown ?? expect.fail('nothing is compared');
  expect(store.state.whatIf).toEqual({ change: 'min.insync.replicas=1', time: compared.report.clearestTime, until });
  expect(time).toBeGreaterThan(15_000_000);
  expect(compared.runs[0].timeline.steady?.periods.at(-1)?.to).toBe(until);
});

it('frees its runs when it is closed, and when another story opens', () => {
  for (const intent of [{ kind: 'what-if', whatIf: null }, { kind: 'free-play' }] as const) {
    compare('acks=all');
    const free = vi.spyOn(comparer.shown?.compared ?? { free() {} }, 'free');
    store.send(intent);
    expect(free).toHaveBeenCalledOnce();
    expect([store.state.whatIf, comparer.result, comparer.shown]).toEqual([null, null, null]);
  }
});

it('closes if the engine panics, and does not try again', () => {
  const whatIf = vi.fn(() => {
    throw new WebAssembly.RuntimeError('unreachable');
  });
  compare('acks=all', { ...hostWithoutRestart({ ...startEngine(), whatIf }), isPanic: () => true });
  store.refresh();
  expect(store.state).toMatchObject({ whatIf: null, problem: { kind: 'engine-stopped' } });
  expect(whatIf).toHaveBeenCalledOnce();
});

/** Opens the panel as the tab Change does. */
async function whatIfOf(page: Page) {
  await page.openTab('Change');
  await page.press('What if …?', '.side');
  store = page.store;
  comparer = new Comparer(store);
  const send: Send = (intent) => store.send(intent);
  return page.view(() => {
    const { shown, result } = comparer;
    if (shown === null) return result && changeList(result, store.state, send);
    return comparisonView(store.words, shown, store.state.rules.switches, send, () => {});
  });
}

it('states a safety rule, and does not show its name', async () => {
  const panel = await whatIfOf(await openFreePlay());
  await panel.press('Switch it off');
  expect(panel.text('.caption-text')).toMatch(/The rule: \w+/);
  expect(panel.texts('.what-if-setting')).toEqual(['with the rule', 'without the rule']);
});

it('runs a story on the newest version of Kafka, while the page names the older one', async () => {
  const page = await openPage({ name: 'kafka_3_9_trusts_the_last_replica_after_a_power_loss' });
  expect(page.text('.older-kafka')).toContain('This cluster runs Kafka 3.9.');
  const panel = await whatIfOf(page);
  await panel.press('Kafka 4.3');
  expect(panel.texts('.what-if-outcome').map((text) => text.includes(' lost.'))).toEqual([true, false]);
});
