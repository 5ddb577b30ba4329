// @ts-check
// A run that is embedded as one text has the captions and the outcome that its link has.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { engine, Page, share } from '../engine/page_in_node.mjs';

afterAll(() => share.close());

/** @param {string} text */
async function embed(text, at = '') {
  const page = new Page();
  page.store.open({ text, isEmbedded: true }, at || null, page.host);
  await page.untilComputed();
  return page;
}

const shipped = engine.storyText('acks_1_record_is_lost_when_its_leader_dies');
const racks = readFileSync('crates/scenario/free_play/racks.story', 'utf8');

for (const { name, text, waits } of [
  { name: 'a story that is taken over', text: shipped, waits: [0, 1_234, 2_000_000] },
  { name: 'free play', text: racks, waits: [0, 4_000_000] },
]) {
  test(`${name} has the same caption in Markdown`, async () => {
    for (const wait of waits) {
      const sender = await embed(text);
      if (wait > 0) await sender.wait(wait);
      await sender.send({ kind: 'act', line: 'crash b2' });
      await sender.send({ kind: 'pause' });
      await sender.wait(11_000_000);
      const acts = sender.store.read((run) => run.session.userActsText()) ?? '';
      const marked = share.withMarkedActs(sender.store.storyText ?? '', acts);
      const { time, timeline, caption, narration } = sender.shownRun;
      const reader = await embed(marked.replaceAll('\n', '\r\n'), `${Math.floor(time) - timeline.begin.time}us`);
      assert.notEqual(narration, null);
      assert.deepEqual([reader.shownRun.caption, reader.outcome], [caption, sender.outcome], `after ${wait} µs`);
      assert.deepEqual(reader.results.actTimes, sender.results.actTimes);
    }
  });
}

test('a mistake after the mark is reported at its line in the text', async () => {
  const { store } = await embed('cluster brokers=3\nbegin\n# Played on the stage:\ncrash b1\ncrash b7');
  assert.match(JSON.stringify(store.state.problem), /line 5/i);
});

test('an embed whose result has changed plays on with every caption and its acts, but fails `check`', async () => {
  const figure = readFileSync('web/test/fixtures/published_figures/0.6.0_free_play.story', 'utf8');
  const text = `${figure}# Played on the stage:\ncrash b3\n`;
  const { store, shownRun, results } = await embed(text);
  assert.deepEqual([shownRun.timeline.captions.length, results.actTimes.length], [10, 1]);
  assert.match(JSON.stringify(store.state.problem), /has changed.*Line \d+, “.?run until producer-acks-1 lost=8/);
  assert.throws(() => engine.checkStory(text), { code: 'never-happened' });
});

test("a link whose story has free play's acts in its text is narrated", async () => {
  // Releases up to 0.14.0 made such links after *Run it*.
  const text = `${readFileSync('crates/scenario/free_play/start.story', 'utf8')}crash b2\nrun 12s\n`;
  const sender = await embed(text, '14s');
  const opened = await share.openLink(share.words, await sender.makeLink(), engine);
  assert.ok(!('trouble' in opened));
  const reader = new Page();
  reader.store.openLink(reader.host, { ...opened, text, content: { ...opened.content, story: { text }, byHand: '' } });
  await reader.untilComputed();
  assert.notEqual(reader.shownRun.narration, null);
  assert.deepEqual([reader.shownRun.caption, reader.store.state.problem], [sender.shownRun.caption, null]);
});
