// A visitor of free play causes one to three faults from the menus, sends, and then only waits or takes the offer to
// wait. Every send has to end, and the page must never seem stuck on the way.
//
// `HIGHWATER_SEEDS=200` runs more seeds, and `HIGHWATER_SEEDS=17..18` chosen ones.

import { expect, it } from 'vitest';
import { FREE_PLAY_CLUSTERS, isSendingSteadily } from '../../src/model/playback/free_play';
import { isSameCaption } from '../../src/model/playback/reading_time';
import type { MenuTarget } from '../../src/model/subjects/target';
// @ts-expect-error: a script without types.
import { seeded } from '../engine/random.mjs';
import { chosenSeeds } from '../engine/seeds.mjs';
import { elapsedMs, playFor } from '../fixtures/animation_frames';
import { openPage, type Page } from '../fixtures/page';

const RESULT_WITHIN_MS = 60_000;
const MAX_UNCHANGED_MS = 15_000;
/** The visitor looks at the page this often, and takes this long to read the offer. */
const LOOK_MS = 500;
const READING_MS = 3000;
const FAULTS = 'crash stop pause power-loss isolate lose-disk slow-disk cut hold slow lose reset'.split(' ');

/** Seeds that have found a fault always run. */
const ONCE_FAILED = [26];
const SEEDS = [...new Set([...chosenSeeds('HIGHWATER_SEEDS', 4, { first: 0 }), ...ONCE_FAILED])];

type Pick = <T>(from: readonly T[]) => T;

/** Chooses a fault in the menu of a broker, a link or the controller. Returns its line. */
async function causeFault(page: Page, pick: Pick): Promise<string> {
  for (;;) {
    const { brokers, controllers } = page.shownRun.board;
    const broker = pick(brokers);
    const peer = pick([...brokers.filter((other) => other !== broker).map(({ node }) => node), 'producer']);
    const target = pick<MenuTarget>([
      ...Array(5).fill({ kind: 'broker', id: broker.id }),
      ...Array(2).fill({ kind: 'connection', from: peer, to: broker.node }),
      { kind: 'controller', node: pick(controllers).node },
    ]);
    await page.send({ kind: 'menu', target });
    const entries = page.shownRun.menu?.sections.flatMap((section) => section.entries) ?? [];
    const lines = entries.flatMap(({ template, line }) => (FAULTS.includes(template.command) ? line : []));
    await page.send({ kind: 'menu', target: null });
    if (lines.length === 0) continue;
    const line = pick(lines);
    await page.send({ kind: 'act', line });
    if (page.store.state.playing === 'forwards') return line.split('\n')[0] ?? line;
  }
}

/** Identifies the oldest send that is waiting. Null if there is none. */
function pendingSend({ shownRun: { board } }: Page): number | null {
  if (isSendingSteadily(board)) return board.ackTimes?.[0]?.waitingSince ?? null;
  // A request can stay in flight after its records have timed out.
  return board.producers.some(({ sends = [] }) => sends.some(({ result }) => result === 'waiting')) ? 0 : null;
}

/** Plays until the send has its result. Steady sending has ever new ones, so it is watched for a fixed time. */
async function waitForResults(page: Page, acts: string[]): Promise<void> {
  const startMs = elapsedMs();
  const watchUntilMs = startMs + (isSendingSteadily(page.shownRun.board) ? 2 * MAX_UNCHANGED_MS : 0);
  let send = { id: pendingSend(page), sinceMs: startMs };
  let unchanged = { caption: page.shownRun.caption, sinceMs: startMs };
  let offeredMs = 0;
  while (elapsedMs() < watchUntilMs || (send.id !== null && send.sinceMs < Math.max(watchUntilMs, startMs + 1))) {
    playFor(LOOK_MS);
    // Playback pauses for a suggestion, which this visitor doesn't take.
    if (page.store.state.playing === null) await page.send({ kind: 'play', direction: 'forwards' });
    const { caption } = page.shownRun;
    const offer = page.buttons('.caption').find((name) => name.startsWith('Wait for'));
    if (pendingSend(page) !== send.id) send = { id: pendingSend(page), sinceMs: elapsedMs() };
    if (offer || send.id === null || !isSameCaption(caption, unchanged.caption))
      unchanged = { caption, sinceMs: elapsedMs() };
    const where = `${acts.join('; ')} | ${caption?.headline} ${caption?.text}`;
    expect(elapsedMs() - unchanged.sinceMs, `unchanged: ${where}`).toBeLessThan(MAX_UNCHANGED_MS);
    if (send.id !== null) expect(elapsedMs() - send.sinceMs, `no result: ${where}`).toBeLessThan(RESULT_WITHIN_MS);
    offeredMs = offer ? offeredMs + LOOK_MS : 0;
    if (offer && offeredMs >= READING_MS) await page.press(offer, '.caption');
  }
}

it.each(SEEDS)('every send ends, and no wait goes unexplained: seed %i', { timeout: 120_000 }, async (seed) => {
  const randomBelow: (limit: number) => number = seeded(seed + 1);
  const pick: Pick = (from) => from[randomBelow(from.length)] ?? expect.unreachable('there is nothing to pick');
  const acks = (['all', '1', 'all', '0'] as const)[seed % 4] ?? 'all';
  const isSteady = seed % 5 === 3;
  const text = FREE_PLAY_CLUSTERS[seed % 3] ?? '';
  const page = await openPage({ text, isFreePlay: true }, { reducedMotion: false });
  await page.send({ kind: 'draft', change: { acks } });
  const acts = [`cluster ${seed % 3}`, `acks=${acks}`];
  const faultCount = 1 + randomBelow(3);
  // The send mostly comes last, and otherwise among the faults.
  const faultsBeforeSend = isSteady ? 0 : pick([faultCount, faultCount, randomBelow(faultCount)]);
  for (let index = 0; index <= faultCount; index++) {
    if (index > 0) playFor(pick([100, 500, 2000, 12_000]));
    if (index !== faultsBeforeSend) acts.push(await causeFault(page, pick));
    else {
      const partition = pick(page.shownRun.timeline.partitions.filter((name) => name.startsWith('orders')));
      await page.send(isSteady ? { kind: 'keep-sending', isOn: true } : { kind: 'send-record', partition });
      acts.push(isSteady ? 'keep sending' : `send to ${partition}`);
    }
  }
  expect(page.storyText).toMatch(/^begin$.*^produce /ms);
  await waitForResults(page, acts);
});
