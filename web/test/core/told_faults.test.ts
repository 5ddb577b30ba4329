// How playback tells a fault: in sentences that can be read, and without putting off what an act does at once.

import { expect, it } from 'vitest';
import { FREE_PLAY_CLUSTERS } from '../../src/model/playback/free_play';
import type { Intent } from '../../src/model/store/intent';
import { FIRST_STORY, openPage, type Page } from '../fixtures/page';
import { Reader } from '../fixtures/reader';

const INTENTS: Record<string, Intent> = {
  'keep sending': { kind: 'keep-sending', isOn: true },
  'acks=1': { kind: 'draft', change: { acks: '1' } },
  send: { kind: 'send-record', partition: 'orders-0' },
};
const ALLOW_UNCLEAN = 'config topic orders unclean.leader.election.enable=true';

const openCluster = (index: number) =>
  openPage({ text: FREE_PLAY_CLUSTERS[index] ?? '', isFreePlay: true }, { reducedMotion: false });

/** Each step is one of `INTENTS` or a story line, followed by the seconds for which the visitor watches. */
async function play(page: Page, steps: string): Promise<Reader> {
  const reader = new Reader(page);
  for (const step of steps.split('; ')) {
    const [, act = '', seconds] = step.match(/^(.*) (\d+)$/) ?? [];
    // The button that reconnects a broker also restores the network's usual delays.
    const buttons = page.shownRun.board.brokers.flatMap(({ controls = [] }) => controls);
    const line = buttons.find((button) => button.line.startsWith(act))?.line ?? act;
    await reader.press(INTENTS[act] ?? { kind: 'act', line });
    reader.watch(Number(seconds) * 1000);
  }
  return reader;
}

it.each([
  [0, 'stop b1 14; start b1 14'],
  [0, 'keep sending 3; crash b1 18; start b1 14'],
  [1, 'keep sending 3; isolate b2 22; heal b2 16'],
  [2, 'keep sending 3; crash b5 18; crash b4 20'],
  [0, 'crash b3 14; start b3 14'],
  [1, 'acks=1 0; keep sending 3; crash b1 20; start b1 16'],
  [0, 'keep sending 3; pause b1 20; resume b1 16'],
  [2, 'keep sending 3; stop b3 12; start b3 16'],
])('sentences stay until they are read: cluster %i, %s', async (cluster, steps) => {
  const reader = await play(await openCluster(cluster), steps);
  expect(reader.replaced.length).toBeGreaterThan(0);
  expect(reader.hurried).toEqual([]);
});

it('says once that writes are waiting, although they wait for two reasons', async () => {
  const page = await openCluster(2);
  await play(page, 'keep sending 3; isolate b3 3');
  expect(page.text('.caption-words').match(/writes are waiting/g)).toHaveLength(1);
});

it.each([
  [2, 'isolate b1 22; heal b1 24'],
  [1, 'pause b3 18; resume b3 12'],
])('after a repair, writes are said to wait until they no longer do: cluster %i, %s', async (cluster, steps) => {
  const reader = await play(await openCluster(cluster), `keep sending 3; ${steps}`);
  expect(reader.replaced.filter(({ sentence }) => sentence === 'Writes are still waiting.')).toHaveLength(1);
});

it('leaves out why there is no leader while the brokers that end the outage are starting', async () => {
  const page = await openCluster(0);
  await play(page, 'crash b1 b2 b3 14; start b1 b2 b3 0');
  expect([page.headline, page.text('.caption-text')]).toEqual([
    expect.stringContaining('are back'),
    'orders-0 still has no leader.',
  ]);
});

// Source: KIP-966. Only a replica that leaves an ISR which is then below its minimum stays eligible.
it.each([
  ['free play', () => openCluster(0), ''],
  ['steady sending', () => openCluster(0), 'keep sending 2; '],
  [
    'a story',
    () => openPage(FIRST_STORY, { reducedMotion: false }),
    'config topic orders.placed min.insync.replicas=2 3; ',
  ],
])('brokers that are stopped seconds apart stop in that order: %s', async (_, open, before) => {
  const page = await open();
  await play(page, `${before}stop b2 3; stop b3 3; stop b1 8`);
  const { timeline, board } = page.shownRun;
  expect(new Set(timeline.acts.filter(({ command }) => command === 'stop').map(({ time }) => time)).size).toBe(3);
  expect([board.partitions[0]?.leader, board.partitions[0]?.elr?.toSorted()]).toEqual([null, [1, 3]]);
});

it('acts during a pause coincide', async () => {
  const page = await openCluster(0);
  for (const line of ['stop b2', 'stop b3']) await page.send({ kind: 'act', line }, { kind: 'pause' });
  expect(page.storyText).toContain('stop b2\nstop b3');
});

// unclean.leader.election.interval.ms is five minutes, and a send that is waiting fails after two.
it.each([
  'stop b3 2; send 10; crash b1 b2 12; start b3 3',
  'stop b3 2; send 10; crash b1 b2 12; start b3 3; send 5',
  'keep sending 2; stop b3 4; crash b1 b2 14; start b3 3',
])('the wait for an unclean election is told at once, and shortened: %s', async (steps) => {
  const page = await openCluster(0);
  const reader = await play(page, `${steps}; ${ALLOW_UNCLEAN} 1`);
  const wait = 'At the next periodic check (unclean.leader.election.interval.ms), broker 3 will be elected.';
  expect(page.text('.caption-text')).toContain(wait);
  reader.watch(20_000);
  expect(page.shownRun.board.partitions[0]?.leader).toBe(3);
  expect(page.headline).toMatch(/lost, although .* committed with acks=all/);
});
