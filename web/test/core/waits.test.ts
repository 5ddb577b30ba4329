// What the page says and does while free play waits for a timer, and the numbers and warnings that it shows. The
// lengths of the timers are Kafka's defaults.

import { expect, it } from 'vitest';
import { FREE_PLAY_CLUSTERS } from '../../src/model/playback/free_play';
import { sendForm } from '../../src/render/stage/send_form';
import { nearestNames } from '../../src/text/nearest_names';
import { elapsedMs, playFor } from '../fixtures/animation_frames';
import { openFreePlay, openPage, type Page } from '../fixtures/page';

const OFFER = 'Wait for the timeout';
const SLOW = { timeout: 120_000 };
const SEND = { kind: 'send-record', partition: 'orders-0' } as const;

const open = () => openFreePlay({ reducedMotion: false });
const act = (page: Page, line: string) => page.send({ kind: 'act', line });
const formOf = (page: Page) => page.view(() => sendForm(page.scene(), () => {}));
const untilOffer = (page: Page) => page.until(() => page.buttons('.caption').includes(OFFER));

/** Takes the offer, and returns how long playback needs until the headline has these words. */
async function msToWaitFor(page: Page, words: string): Promise<number> {
  const startMs = elapsedMs();
  await page.press(OFFER);
  await page.untilText('#headline', words);
  return elapsedMs() - startMs;
}

it('names the timeout of a send that will fail, and goes there only when asked', SLOW, async () => {
  const page = await open();
  await act(page, 'crash b2 b3');
  await page.send(SEND);
  await page.untilText('.caption-text', 'broker.session.timeout.ms), brokers 2 and 3 will be removed from the ISR.');
  await untilOffer(page);
  expect(page.headline).toBe('Record D is stuck, and its send will time out.');
  expect(page.text('.caption-text')).toContain('The partition has too few in-sync replicas for acks=all writes.');
  expect(page.text('.caption-text')).toContain('2 min (delivery.timeout.ms), the producer will give up on record D.');
  await page.untilText('.caption .onward', /^Try: start broker/);

  // The request timeout at 30 s comes within reach of playback, which still must not skip to it.
  const { time } = page.shownRun;
  await page.send({ kind: 'pace', pace: { kind: 'event', speed: 4 } });
  playFor(40_000);
  expect((page.shownRun.time - time) / 1e6).toSatisfy((seconds: number) => seconds > 14 && seconds <= 16);
  await page.send({ kind: 'pace', pace: { kind: 'event', speed: 1 } });

  expect(await msToWaitFor(page, 'given up')).toBeLessThan(5000);
  expect(formOf(page).texts('.st-price').at(-1)).toBe('rejected');
  expect([page.store.state.playing, page.buttons('.caption').includes(OFFER)]).toEqual(['forwards', false]);
  // The wait is shown again once the ISR has its minimum.
  await act(page, 'start b2');
  playFor(20_000);
  expect(formOf(page).texts('.st-price').at(-1)).toBe('120 s');
});

it('offers the same wait on a tape', SLOW, async () => {
  const page = await open();
  await page.send({ kind: 'keep-sending', isOn: true });
  playFor(2000);
  await act(page, 'crash b2 b3');
  await untilOffer(page);
  const warning = '(delivery.timeout.ms), the producer will start to give up on records.';
  expect(page.text('.caption-text')).toContain(warning);
  expect(await msToWaitFor(page, 'failed (delivery.timeout.ms)')).toBeLessThan(5000);
});

it('offers the same wait in a story that the user has taken over', SLOW, async () => {
  const page = await openPage({ name: 'acks_1_record_is_lost_when_its_leader_dies' }, { reducedMotion: false });
  const send = { ...SEND, partition: 'orders.placed-0' };
  await act(page, 'crash b2 b3');
  await page.untilText('.caption-text', 'broker.session.timeout.ms');
  await page.untilText('#headline', 'too few in-sync replicas');
  await page.send({ kind: 'draft', change: { acks: '1' } }, send);
  await page.untilText('#headline', 'Only broker 1 has');
  await page.send({ kind: 'draft', change: { acks: 'all' } }, send);
  await untilOffer(page);
  playFor(60_000);
  expect(page.headline).toContain('rejected');
  // A phone has this button in its time bar, while the caption may be scrolled away.
  expect(page.text('.time-way .onward')).toBe(OFFER);
  // The note is about the record in the log, and not about the rejected one.
  expect(page.stageText('tail')).toBe('the only copy of ord-1045');
  expect(page.stageText()).toContain('NOT_ENOUGH_REPLICAS');
  expect(await msToWaitFor(page, 'given up')).toBeLessThan(5000);
});

it('shortens the wait for a request timeout that ends well, without an offer', SLOW, async () => {
  const page = await open();
  await act(page, 'pause b1');
  await page.send(SEND);
  await page.untilText('.caption-text', '30 s without a response (request.timeout.ms)');
  expect(page.buttons('.caption')).not.toContain(OFFER);
  const startMs = elapsedMs();
  await page.until(() => page.shownRun.time > 30e6);
  expect(elapsedMs() - startMs).toBeLessThan(15_000);
});

it('shows the last wait of single records, says so, and calls no timeout shorter than it is', SLOW, async () => {
  const page = await open();
  for (const name of 'DE') {
    await page.send(SEND);
    await page.untilText('#headline', `Record ${name} is safe`);
  }
  await act(page, 'cut b1-b3');
  await page.send(SEND);
  await page.untilText('.caption-text', 'Record F is now safe');
  await page.until(() => page.shownRun.board.producers.every(({ waiting, inFlight }) => waiting + inFlight === 0));
  // The leader checks every 15 s for a follower that has lagged for 30 s.
  const seconds = Number.parseFloat(formOf(page).texts('.st-price').at(-1) ?? '');
  expect(seconds).toSatisfy((wait: number) => wait >= 29 && wait <= 46);
  expect(formOf(page).text('.st-price-kind')).toBe('last wait');
  expect(page.text('.scale-note')).toBe('The network is slow, but Kafka’s timeouts are real.');
  await page.send({ kind: 'keep-sending', isOn: true });
  playFor(3000);
  expect(formOf(page).text('.st-price-kind')).toBe('median');
});

it('spells out a long fix below the caption, and says why its unclean election is safe', SLOW, async () => {
  const page = await open();
  await page.send({ kind: 'draft', change: { acks: '1' } }, { kind: 'keep-sending', isOn: true });
  playFor(4000);
  await act(page, 'crash b1');
  await page.until(() => page.shownRun.board.partitions[0]?.leader === 2);
  playFor(8000);
  // Broker 2 goes on acknowledging records that broker 3 lacks, but is fenced first.
  await act(page, 'crash b3\nrun 500ms\ncrash b2');
  await page.untilText('.about-suggestion', 'unclean election');
  expect(page.text('.caption .onward')).toBe('Try: the suggested fix');
  expect(page.text('.about-suggestion')).toMatch(/^Suggested fix: start .* orders-0\. .*(loses none|lost no record)/);
});

it('announces a new caption with its whole text', SLOW, async () => {
  const page = await open();
  await act(page, 'crash b3');
  await page.send(SEND);
  await page.untilText('.caption-text', 'broker.session.timeout.ms');
  expect(page.store.state.announcement).toBe(`${page.headline} ${page.text('.caption-text')}`);
});

it('offers the few nearest stories for an unknown name, and a way to all of them', async () => {
  const page = await openPage({ name: 'acks_1_loss' });
  const buttons = page.buttons('.trouble li');
  expect(buttons).toHaveLength(4);
  expect(buttons[0]).toMatch(/acks_1.*los/);
  expect(page.buttons('.trouble')).toContain('See all stories');
  await page.press(buttons[0] ?? '');
  expect(page.store.state.story?.name).toBe(buttons[0]);
});

it.each(['Life-Of-A-Batch', 'batch life', 'the_lfie_of_a_btach', 'the_life_of_a_batch.story'])(
  'finds the story that %s means',
  (name) => {
    const names = ['a_leader_fails', 'the_life_of_a_batch', 'the_last_replica_standing'];
    expect(nearestNames(name, names)[0]).toBe('the_life_of_a_batch');
  },
);

it('names each speed by its ratio to real time, and no note states another', SLOW, async () => {
  const page = await open();
  const speeds = () => page.texts('.speed option');
  expect(speeds()).toEqual(['40× slower', '20× slower', '10× slower', '5× slower', '2.5× slower']);
  await page.send(SEND);
  await page.until(() => page.shownRun.board.ackTimes);
  expect(page.text('.scale-note')).toBe('The network is slow, but Kafka’s timeouts are real.');
  // Only a phone shows this, in place of the control.
  expect(page.text('.speed-note')).toBe('10× slower');
  await page.send({ kind: 'keep-sending', isOn: true });
  playFor(1000);
  expect(speeds()).toEqual(['4× slower', '2× slower', 'real time', '2× faster', '4× faster']);
});

it('names only the brokers of a rack that was isolated', SLOW, async () => {
  const page = await openPage({ text: FREE_PLAY_CLUSTERS[2] ?? '', isFreePlay: true });
  await act(page, 'isolate rack:b');
  expect(page.shownRun.timeline.acts.at(-1)?.processes).toEqual(['b3', 'b4']);
});
