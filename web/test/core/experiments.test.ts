// The classic experiments, as a visitor runs them from free play's buttons and menus.

import { expect, it } from 'vitest';
import { playFor } from '../fixtures/animation_frames';
import { openFreePlay, type Page } from '../fixtures/page';

const SLOW = { timeout: 120_000 };
const RESTART = /^Restart \(controlled\)/;
const SEND = { kind: 'send-record', partition: 'orders-0' } as const;

const open = () => openFreePlay({ reducedMotion: false });
const stateOf = (page: Page, id: number) => page.shownRun.board.brokers.find((it) => it.id === id)?.state;
const isrOf = (page: Page) => page.shownRun.board.partitions[0]?.isr ?? [];

async function openWithTraffic(acks: '1' | 'all' = 'all'): Promise<Page> {
  const page = await open();
  await page.send({ kind: 'draft', change: { acks } }, { kind: 'keep-sending', isOn: true });
  playFor(2000);
  return page;
}

it.each([1, 3])('shows broker %i stop and return in a restart', SLOW, async (id) => {
  const page = await open();
  const { time } = page.shownRun;
  await page.choose({ kind: 'broker', id }, RESTART);
  expect(page.shownRun.time).toBe(time);
  await page.until(() => !isrOf(page).includes(id));
  await page.until(() => stateOf(page, id) === 'running' && isrOf(page).includes(id));
  await page.untilText('#headline', `Broker ${id} is back in sync`);
});

it.each<[string, (page: Page) => Promise<void>]>([
  ['a crash', (page) => page.pressOnStage('Crash: broker 2')],
  ['a send', (page) => page.send(SEND)],
  ['another restart', (page) => page.choose({ kind: 'broker', id: 2 }, RESTART)],
])('%s during a restart happens at the moment on screen, and the broker still comes back', SLOW, async (_, act) => {
  const page = await open();
  await page.choose({ kind: 'broker', id: 1 }, RESTART);
  await page.until(() => stateOf(page, 1) === 'stopping');
  await page.send({ kind: 'pause' });
  const { time } = page.shownRun;
  await act(page);
  expect(page.shownRun.time).toBeCloseTo(time, -1);
  expect(page.shownRun.timeline.acts.filter(({ isUserAction }) => isUserAction).length).toBeGreaterThan(1);
  await page.send({ kind: 'act', line: 'run 60s' });
  expect(stateOf(page, 1)).toBe('running');
});

/** Isolates and crashes broker 2, and presses the fix, which reconnects it and starts it 5 s later. */
async function pressFixOfTwoSteps(page: Page): Promise<number> {
  await page.act('isolate b2', 'crash b2', 'run 15s');
  await page.untilText('.caption', 'reconnect broker 2, then start it again');
  await page.send({ kind: 'pause' });
  const { time } = page.shownRun;
  await page.send({ kind: 'next' });
  return time;
}

it.each([open, openWithTraffic])('a fix of several steps is played from its first: %#', SLOW, async (openPage) => {
  const page = await openPage();
  const pressedAt = await pressFixOfTwoSteps(page);
  expect(page.shownRun.time).toBeCloseTo(pressedAt, -1);
  expect([page.headline, stateOf(page, 2)]).toEqual(['You reconnected broker 2.', 'down']);
  await page.untilText('#headline', 'Broker 2 is back in sync');
});

it('an action during a fix happens at the moment on screen, and replaces the steps to come', SLOW, async () => {
  const page = await openWithTraffic();
  await pressFixOfTwoSteps(page);
  playFor(1000);
  await page.send({ kind: 'pause' });
  const { time } = page.shownRun;
  await page.pressOnStage('Crash: broker 3');
  expect(page.shownRun.time).toBeCloseTo(time, -1);
  expect([stateOf(page, 2), stateOf(page, 3)]).toEqual(['down', 'down']);
  expect(page.storyText).not.toContain('start b2');
});

it('a fix that begins by waiting for a shutdown shows that wait', SLOW, async () => {
  const page = await open();
  await page.act('stop b1');
  const { time } = page.shownRun;
  await page.act('run until b1 state=down max=60s\nrun 1s\nstart b1');
  expect([page.shownRun.time, stateOf(page, 1)]).toEqual([time, 'stopping']);
  await page.untilText('#headline', 'Broker 1 is back in sync');
});

it("an action right after a group's tool happens at the moment on screen", SLOW, async () => {
  const page = await open();
  await page.act('consumer m group.id=billing', 'subscribe orders by=m', 'run 20s', 'unsubscribe by=m', 'run 5s');
  await page.send({ kind: 'pause' });
  const { time } = page.shownRun;
  await page.choose({ kind: 'group', name: 'billing' }, /^Delete/);
  await page.pressOnStage('Crash: broker 3');
  expect(page.storyText).toContain('groups delete billing');
  expect(page.shownRun.time).toBe(time);
});

it('a topic that is cut down to one replica gets its leader back after a crash', SLOW, async () => {
  const page = await open();
  for (const count of [2, 1]) {
    const fewer = page.shownRun.board.freePlay?.topics[0]?.steppers.find(({ name }) => name === 'copies')?.decrease;
    await page.send({ kind: 'act', line: fewer?.kind === 'act' ? fewer.line : '' });
    await page.until(() => page.shownRun.board.partitions[0]?.assigned.length === count);
    expect(page.text('.caption').includes('min.insync.replicas is now 1')).toBe(count === 1);
  }
  await page.pressOnStage('Crash: broker 1');
  await page.until(() => page.shownRun.board.partitions[0]?.leader === null);
  await page.pressOnStage('Start it again: broker 1');
  await page.until(() => page.shownRun.board.partitions[0]?.leader === 1);
});

it("the slowest of a link's presets drops its follower out of the ISR", SLOW, async () => {
  const page = await openWithTraffic();
  await page.choose({ kind: 'connection', from: 'b3', to: 'b1' }, /^Slow/, '20s');
  await page.send({ kind: 'act', line: page.text('.menu-foot code') });
  await page.send({ kind: 'act', line: 'run 70s' });
  for (let checks = 0; checks < 12; checks++) {
    expect(isrOf(page)).toEqual([1, 2]);
    await page.send({ kind: 'act', line: 'run 5s' });
  }
});

it('a saved offset stays on the stage when the high watermark moves on', SLOW, async () => {
  const page = await open();
  await page.act('commit orders-0 by=consumer', 'run 1s');
  await page.send(SEND);
  await page.untilText('#headline', 'is safe');
  expect(page.stageText()).toContain('saved 3');
});

it.each([/^Stop/, /^Isolate/])('after %s from the menu of a broker, Why starts with the loss', SLOW, async (entry) => {
  const page = await openWithTraffic('1');
  await page.choose({ kind: 'broker', id: 1 }, entry);
  await page.until(() => page.shownRun.board.tally?.states.lost);
  await page.openTab('Why');
  expect(page.text('#why-title')).toMatch(/lost/);
});

it.each([true, false])('playback is as it was after a rerun under a dialog (playing: %s)', SLOW, async (isPlaying) => {
  const page = await openWithTraffic();
  if (!isPlaying) await page.send({ kind: 'pause' });
  await page.send({ kind: 'edit', editing: { tab: 'settings', owner: null } });
  const source = page.store.read((run) => ({ text: run.story, userActsText: run.session.userActsText() }));
  const { story } = page.store.state;
  if (!source || !story) return expect.unreachable('no run is open');
  expect(await page.store.rerun(source, story, 'here')).toBeNull();
  expect(page.store.state.playing).toBeNull();
  await page.send({ kind: 'edit', editing: null });
  expect(page.store.state.playing).toBe(isPlaying ? 'forwards' : null);
});
