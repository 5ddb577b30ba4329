// What the caption and the stage say while the user acts, in free play and in a story.

import { describe, expect, it } from 'vitest';
import { sendForm } from '../../src/render/stage/send_form';
import { playFor } from '../fixtures/animation_frames';
import freePlayOfRelease from '../fixtures/embeds/free_play_of_0.3.0.txt?raw';
import { FIRST_STORY, labelOf, openFreePlay, openPage, type Page } from '../fixtures/page';
import { Reader } from '../fixtures/reader';
import { partsOf, rowOf, textOf } from '../fixtures/shapes';

const THREE =
  'cluster brokers=3\ntopic orders assignment=1,2,3 min.insync.replicas=2\nproduce orders k count=3\nsettle';

/** Made with 0.5.0, after an acks=1 record was lost in a crash of broker 1. */
const LINK_TO_A_LOSS =
  '#v1.7pRW_ZVUPW_bMBD9KwdllQlSsuw6gNYuHVqgQ4eqA0WfJMIS6ZBUHKPof-9RstzGiANkI-_e47tP_k7QtNpg8phwVjCepIkdg7JDtNT5tu' +
  'DNppGy2DbrvSBnwJdAngf47BDh2MvzI1hDJ-mCDtoaOOnQQeiiW9mjRp8SACQYDCfrDuB7e8I9jCbofqJ6RA8Dei9bOgQnn7FnlVH96AM6qJ09' +
  'oPNlXplA7ymwbk93kN7r1gxoQinSLM1h0IZp489GMYfHXivpy6wyDyDVwYMmBkmFoE0LtqEIKWhn96NCl4K30eAwwmJMjXWAUnXwLPsRGfyISU' +
  'WHw6cRfQBtoOl124UUnkatKC00ew--k_SIhFoG1VESi8JVCgb5QlGymcwuz3l2RMeUNQZVLGIp3qCuYh4rMaXzDoDPAH4FLAWbUimnCzTODuUN' +
  '76ME8S5B2TF2hvpojR-HBRNlYhd6rIwbDWw83Wki_hWoPpeC8-HWvmRP7k_3vPyWfNF2N6xarOpswm5fG_PJuPvPmC3GmR5DFjyfzjXS4hBOnq' +
  'k6iKu4DFAlX2RzkHBAPPpXazAPHc1Xb1tWJYT8TiNDs-JQUW3SOIAGlJO-m4azR0kFI-SsmpMi7d_eTrsaLcGCyAq23WUDDV4gvVjuxVPsOOej' +
  'v9Ojr_HyrZeKNvG6uuVldMSdbl-ezrM124jtG6J5VnC-jqJzGnX8MST9Fz8FL3b5Wohff_4C';

const embed = (setUp: string, controls: 'full' | 'minimal' = 'full') =>
  openPage({ text: `${setUp}\nbegin\nrun 1ms`, isEmbedded: true }, { controls, reducedMotion: false });

const formOf = (page: Page) => page.view(() => sendForm(page.scene(), (intent) => page.store.send(intent)));
const sendRecord = (page: Page) => formOf(page).press('Send a record');
const movers = (page: Page) => partsOf(page.shapes(), 'mover');

/** The first steps of the tour: the words on *Try*, and a part of the headline that each leads to. */
const FIRST_STEPS = [
  ['send one record', 'Record D is safe.'],
  ['send one with acks=1', 'record E is acknowledged, but only broker 1 has it.'],
  ['crash the leader now', 'Record E is lost.'],
  ['start broker 1 again', 'Broker 1 is back in sync.'],
] as const;

describe('free play', () => {
  it.each([
    { line: 'crash b2 b3\nrun 15s', result: 'Record D was rejected', count: 1, maxMs: 8000 },
    // One of these captions stays while broker 3's session of 9 s runs out.
    { line: 'crash b3', result: 'Record D is safe.', count: 3, maxMs: 15_000 },
  ])('keeps each caption of a send that is held up until it can be read: $result', async (send) => {
    const page = await openFreePlay({ reducedMotion: false });
    await page.act(...send.line.split('\n'));
    await sendRecord(page);
    const shownMs = new Map<string, number>();
    for (; !page.headline.startsWith(send.result); playFor(100)) {
      const caption = page.text('.caption-words');
      shownMs.set(caption, (shownMs.get(caption) ?? 0) + 100);
      expect(shownMs.get(caption), caption).toBeLessThan(send.maxMs);
    }
    expect(shownMs.size).toBe(send.count);
    // Five words a second is quick reading.
    for (const [caption, ms] of shownMs) expect(ms, caption).toBeGreaterThan(200 * caption.split(/\s+/).length);
  });

  it.each(['stop b3', 'pause b1', 'isolate b1'])('lets no sentence flash by under traffic after %s', async (line) => {
    const page = await openFreePlay({ reducedMotion: false });
    await page.send({ kind: 'keep-sending', isOn: true });
    playFor(2000);
    const reader = new Reader(page);
    await reader.press({ kind: 'act', line });
    const first = page.headline;
    reader.watch(8000);
    expect(page.headline).not.toBe(first);
    expect(reader.replaced.filter(({ ms }) => ms < 1500)).toEqual([]);
  });

  it('keeps a controlled shutdown in the caption, while it takes effect at once', async () => {
    const page = await openFreePlay({ reducedMotion: false });
    await page.send({ kind: 'act', line: 'stop b3' });
    expect(page.headline).toBe('You asked broker 3 to shut down.');
    playFor(1000);
    expect(page.headline).toBe('You asked broker 3 to shut down. Broker 3 is no longer in sync.');
    await page.send({ kind: 'pause' });
    expect(page.headline).toBe('Broker 3 is no longer in sync.');
  });

  it('ends a hold at any press', async () => {
    const page = await openFreePlay({ reducedMotion: false });
    await page.send({ kind: 'act', line: 'crash b1' });
    playFor(5500);
    const { time } = page.shownRun;
    playFor(200);
    expect([page.shownRun.time, page.headline]).toEqual([time, expect.stringContaining('You crashed the leader.')]);
    page.store.notePress();
    playFor(200);
    expect(page.headline).toContain('Broker 2 is now the leader');
  });

  it('has the same suggestion after undo, and for the reader of a link', async () => {
    const page = await openFreePlay();
    await page.send({ kind: 'act', line: 'crash b1' });
    await page.until(() => page.buttons('.caption').includes('Try: start broker 1 again'));
    await page.press('Try: start broker 1 again');
    await page.send({ kind: 'undo' });
    expect(page.buttons('.caption')).toContain('Try: start broker 1 again');
    await page.openLink(LINK_TO_A_LOSS);
    expect([page.store.state.playing, page.text('.main .map-button')]).toEqual([null, 'Lesson 2 of 8: Lose a record']);
    expect(page.buttons('.caption')).toContain('Try: start broker 1 again');
  });

  it('follows the tour up to a loss and its truncation, and Start over undoes it all', async () => {
    const page = await openFreePlay({ reducedMotion: false });
    for (const [suggestion, told] of FIRST_STEPS) {
      await page.until(() => page.buttons('.caption').includes(`Try: ${suggestion}`));
      await page.press(`Try: ${suggestion}`);
      await page.untilText('#headline', told);
    }
    await page.press('Start over');
    expect(page.headline).toContain('Kafka keeps three copies of this log.');
    expect([page.record(1, 2), page.record(1, 3)]).toEqual([expect.anything(), undefined]);
  });

  it('narrates the loss in a Markdown embed from 0.3.0', async () => {
    const story = { text: freePlayOfRelease.trim(), isEmbedded: true } as const;
    const page = await openPage(story, { at: '8220335us', controls: 'minimal' });
    expect(page.text('.caption')).toMatch(/\bD\b.* lost/);
    expect(page.storyText).toContain('\ncrash b1\n');
  });
});

describe('a story', () => {
  it('shows the routine with Play and Play on once an act is at rest, and says that it is', async () => {
    const page = await embed(THREE);
    await page.pressOnStage('Crash: broker 3');
    await page.untilText('.note', 'The cluster is idle.');
    expect(page.text('.note')).not.toMatch(/\d/);
    for (const name of ['Play', 'Play on']) {
      const { position } = page.shownRun;
      await page.press(name);
      await page.until(() => page.shownRun.position > position && movers(page).length > 0);
      playFor(8000);
      await page.press('Pause');
    }
  });

  it('says that a record is rejected, and in the end that the producer gave up', async () => {
    const page = await embed(`${THREE}\nstop b2 b3\nrun 10s`);
    await sendRecord(page);
    await page.untilText('#headline', 'was rejected because too few replicas are in sync.');
    expect([page.record(1, 2), page.record(1, 3)]).toEqual([expect.anything(), undefined]);
    await page.press('Wait for the timeout');
    await page.untilText('#headline', /given up|request was rejected/);
  });

  it('calls nothing acknowledged with acks=0, on the stage or in its internals', async () => {
    const page = await embed(`${THREE}\nproducer sensor acks=0\nproduce orders k from=sensor\nsettle`);
    const card = partsOf(page.shapes(), 'client').filter((shape) => labelOf(shape) === 'sensor');
    expect(textOf(card), page.stageText()).toMatch(/acks=0\s.*\bk\s+sent\b/);
    expect(textOf(card)).not.toMatch(/✓|written|acknowledged/);
    await page.send({ kind: 'internals', isOn: true });
    expect(page.internals()).toContain('sensor acks=0 · sent 1');
    expect(page.record(1, 3)).toBeDefined();
  });

  it('shows which replica of a reassignment comes and which goes', async () => {
    const fourBrokers = THREE.replace('brokers=3', 'brokers=4');
    const scene = (await embed(`${fourBrokers}\ncut b4-b1\nreassign orders-0 replicas=1,2,4\nrun 1s`)).scene();
    const roles = [1, 2, 3, 4].map((broker) => /being (added|removed)/.exec(textOf(rowOf(scene, broker)))?.[0]);
    expect(roles).toEqual([undefined, undefined, 'being removed', 'being added']);
  });

  it('has the buttons of free play once the reader takes over', async () => {
    const page = await openPage(FIRST_STORY, { controls: 'full' });
    expect([partsOf(page.shapes(), 'verb'), formOf(page).buttons()]).toEqual([[], []]);
    await page.pressOnStage('Take over');
    expect(formOf(page).buttons()).toContain('Send a record');
    await page.pressOnStage('Crash: broker 1');
    await page.until(() => page.stageButtons().includes('Start it again: broker 1'));
  });

  it('without begin opens on its cluster, before its first action', async () => {
    const text = 'cluster brokers=4\ntopic orders assignment=4,2,3\ncrash b4\nrun 12s\n';
    const inEditor = await openPage(FIRST_STORY);
    await inEditor.store.rerun({ text, userActsText: '' }, { name: null, title: '', summary: '' }, 'begin');
    for (const page of [inEditor, await openPage({ text, isEmbedded: true }, { controls: 'full' })]) {
      expect(page.shownRun.board.partitions[0]?.leader).toBe(4);
      expect(page.text('.caption .primary')).toMatch(/^Next: .*broker 4/i);
    }
  });
});

describe('an embed with minimal controls', () => {
  it('neither offers nor promises acting and asking', async () => {
    const page = await openPage(FIRST_STORY, { controls: 'minimal' });
    expect(`${page.text('.playground')} ${page.stageText()}`).not.toMatch(/\b(produce|send|crash|why)\b/i);
    expect(formOf(page).buttons()).toEqual([]);
    expect(page.buttons('.caption')).toContain('Next step');
  });

  it('has one log on one broker after a draw line', async () => {
    const page = await embed(`${THREE}\ndraw log`, 'minimal');
    expect(page.record(1, 2)).toBeDefined();
    expect(page.stageText()).toBe('orders-0 broker 1 k k k');
  });

  it('has no message of the set-up in the first picture of a story of its own', async () => {
    const text = 'cluster brokers=3\ntopic t assignment=1,2,3\nproducer till\nbegin\nproduce t a from=till\nsettle';
    const page = await openPage({ text, isEmbedded: true }, { controls: 'minimal', reducedMotion: false });
    expect(movers(page)).toEqual([]);
    await page.send({ kind: 'step', by: 1 });
    await page.until(() => movers(page).length > 0);
  });
});
