// What the caption and the stage say while the user acts, in free play and in a story.

import { describe, expect, it } from 'vitest';
import { sendForm } from '../../src/render/stage/send_form';
import { playFor } from '../fixtures/animation_frames';
import freePlayOfRelease from '../fixtures/embeds/free_play_of_0.3.0.txt?raw';
import { FIRST_STORY, labelOf, openFreePlay, openPage, type Page } from '../fixtures/page';
import { partsOf, rowOf, textOf } from '../fixtures/shapes';

const THREE =
  'cluster brokers=3\ntopic orders assignment=1,2,3 min.insync.replicas=2\nproduce orders k count=3\nsettle';

const embed = (setUp: string, controls: 'full' | 'minimal' = 'full') =>
  openPage({ text: `${setUp}\nbegin\nrun 1ms`, isEmbedded: true }, { controls, reducedMotion: false });

const formOf = (page: Page) => page.view(() => sendForm(page.scene(), (intent) => page.store.send(intent)));
const sendRecord = (page: Page) => formOf(page).press('Send a record');
const movers = (page: Page) => partsOf(page.shapes(), 'mover');

describe('free play', () => {
  it('keeps every headline of a send for 2 s', async () => {
    const page = await openFreePlay();
    await sendRecord(page);
    const shownMs = new Map<string, number>();
    for (let headline = ''; headline !== 'Record D is safe.'; playFor(100)) {
      headline = page.headline;
      shownMs.set(headline, (shownMs.get(headline) ?? 0) + 100);
      expect(shownMs.get(headline), headline).toBeLessThan(5000);
    }
    const durations = [...shownMs.values()].slice(0, -1);
    expect(durations.length).toBeGreaterThanOrEqual(3);
    expect(Math.min(...durations), String([...shownMs])).toBeGreaterThanOrEqual(2000);
  });

  it('suggests a failover, steady sending and a loss, and Start over undoes it all', async () => {
    const page = await openFreePlay({ reducedMotion: false });
    await sendRecord(page);
    for (const [suggestion, told] of [
      ['crash the leader', 'Broker 2 is now the leader.'],
      ['start broker 1 again', 'Broker 1 is back in sync.'],
      ['keep sending with acks=all', 'The producer is sending'],
      ['switch to acks=1', 'The producer is sending'],
      ['crash the leader now', 'records are lost.'],
      ['start broker 2 again', 'Broker 2 is back'],
    ] as const) {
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
    await page.untilText('#headline', 'The write was rejected because too few replicas are in sync.');
    expect([page.record(1, 2), page.record(1, 3)]).toEqual([expect.anything(), undefined]);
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
