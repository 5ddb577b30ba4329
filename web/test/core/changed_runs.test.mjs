// @ts-check
// Links and saved work whose run has changed since they were made: they open, at the same event, and say so if the
// result differs.

import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { Page, share } from '../engine/page_in_node.mjs';

afterAll(() => share.close());

/** With 0.1.0b the last line held. In Kafka the commit succeeds, and saves nothing. */
const GROUP_STORY = `cluster brokers=3 offsets.topic.num.partitions=1
topic jobs assignment=1,3
consumer slow group.id=g group.protocol=consumer auto.offset.reset=earliest \
enable.auto.commit=false max.poll.interval.ms=10000
consumer spare group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe jobs by=slow
settle
subscribe jobs by=spare
settle
produce jobs j{n} count=3
settle
begin
stop-polling slow
produce jobs j3
run until spare received=4 max=20s
commit by=slow
run until slow commit=CommitFailedException max=1s
`;
/** Made by 0.1.0b: the active controller and a leader crash together, and the successor now fences earlier. */
const QUORUM_LINK =
  '#v1.Fe37CiWN2wqDMBBEfyXkWSTxQmnBL2n6kMTViror2Q0USv-9sZ23mcNw3hpwXhD0TZva1kZXmrJE2s9lCqG7wNRd_dj2duoLF' +
  'HhJIXHLLJBUSLRC4qFVkVASbduvORQ6lqi88szLjDugDLZqqkICFJ_DmDw_VbQqWIcpo2rZ4ZFozBHKb_2PjeEi9UV5t7Y3Zx6fL' +
  'w';
/** Made by 0.4.0, to a caption that now comes 12 ms earlier. */
const MOVED_BY_12_MS =
  '#v1.iZwnFhXNQQqDMBBG4bv86yBGI1qvUsowJmMNtUlJRkopvXtx-77F-0LSPSbBjLZxTQuDfKjPz7OwjGHhkb1b-r5dBQZVc_mc' +
  '5B-VLBXxuQSKlfZcld6bJIpaaRcOUihEqTDYuG7nYLKy8Or7cbDeTQMMWDFfre3ceLHdzcDzS2NOmKHlSJ5VAn5_' +
  '';
const CRASH_STORY = 'cluster brokers=3\ntopic t assignment=1,2,3\nbegin\ncrash b1\nrun until t-0 leader=2\n';

/** @param {string} text */
async function pageWith(text) {
  const page = new Page();
  await page.send({ kind: 'own-story', text, title: '' });
  await page.send({ kind: 'end' });
  return page;
}

/** The page of a link whose content was changed. @param {Page} page @param {object} change */
async function reopened(page, change) {
  const read = await share.readLink(share.words, await page.makeLink());
  assert.ok('linked' in read);
  const other = new Page();
  await other.openLink(await share.writeLink({ ...read.linked, ...change }));
  return other;
}

/** @param {Page} page */
function noticeOf({ store }) {
  const { problem } = store.state;
  return problem?.kind === 'link' ? problem.text : assert.fail('there is no notice');
}

test('a link plays on after the line that no longer holds, keeps it, and names the correction', async () => {
  const played = await pageWith(GROUP_STORY.replace(/run until slow commit.*/, ''));
  const at = { time: 60_000_000, back: 0, caption: null };
  const page = await reopened(played, { engine: '0.1.0', story: { text: `${GROUP_STORY}crash b2\n` }, at });
  const { title, text, corrections } = noticeOf(page);
  assert.match(`${title} ${text}`, /result .* has changed.*Line 16, .*run until slow commit=CommitFailedException/);
  assert.ok(corrections?.some(({ text }) => text.includes('CommitFailedException')));
  assert.match(page.store.storyText ?? '', /\nrun \S+ # run until slow commit=.*\ncrash b2\n/);
  assert.equal(page.store.act('crash b1'), null);
});

test('a link whose moment has moved opens there without a notice, because its result is the same', async () => {
  for (const link of [QUORUM_LINK, MOVED_BY_12_MS]) {
    const page = new Page();
    const { content } = await page.openLink(link);
    const { time, timeline } = page.shownRun;
    assert.ok(time - timeline.begin.time < content.at.time);
    assert.deepEqual([page.outcome, page.store.state.problem], [content.outcome, null]);
  }
});

test('a link whose result is nowhere in the run opens at its time, with a notice', async () => {
  const page = await pageWith(CRASH_STORY);
  const other = await reopened(page, { engine: '0.0.1', outcome: 'f'.repeat(16) });
  assert.equal(other.shownRun.position, page.shownRun.position);
  assert.match(noticeOf(other).title, /different result/);
  assert.notEqual(noticeOf(other).corrections?.length ?? 0, 0);
});

test('a link of another version whose run is unchanged has no notice', async () => {
  const page = await pageWith(CRASH_STORY);
  const other = await reopened(page, { engine: '0.0.1' });
  assert.deepEqual([other.store.state.problem, other.shownRun.position], [null, page.shownRun.position]);
});

test('a link opens at its event when that has moved, or has more steps before it', async () => {
  const page = await pageWith(CRASH_STORY);
  const { position, time } = page.shownRun;
  const withText = (/** @type {string} */ text) => reopened(page, { story: { text } });

  const longer = await withText(CRASH_STORY.replace('begin', 'slow-disk b1 by=1ms\n$&'));
  assert.deepEqual([longer.store.state.problem, longer.outcome], [null, page.outcome]);
  assert.deepEqual([longer.shownRun.position, longer.shownRun.time], [position + 1, time]);

  const later = await withText(CRASH_STORY.replace('brokers=3', '$& broker.session.timeout.ms=12000'));
  assert.deepEqual([later.store.state.problem, later.outcome], [null, page.outcome]);
  assert.ok(later.shownRun.time > time + 2_000_000);
});

test('an act before the first step of free play comes back exactly, from a link and after a reload', async () => {
  const page = new Page();
  await page.send({ kind: 'free-play' });
  await page.send({ kind: 'go', position: page.shownRun.position, time: 41_660 });
  await page.send({ kind: 'send-record', partition: 'orders-0' });
  await page.wait(200_000);
  const restored = new Page();
  await restored.restore(JSON.parse(JSON.stringify(page.store.savedWork())));
  const shown = (/** @type {Page} */ { store, shownRun }) => [
    store.storyText?.replace(/run to \S+ steps=\d+\n$/, ''),
    shownRun.position,
    store.digest,
    store.state.problem,
  ];
  assert.match(page.store.storyText ?? '', /^run to 41660us\nproduce/m);
  assert.deepEqual(shown(restored), shown(page));
  assert.deepEqual(shown(await reopened(page, {})), shown(page));
});

test('saved work opens at its time whatever its positions, and a branch plays up to an act that fails', async () => {
  const page = await pageWith(CRASH_STORY);
  const fork = page.shownRun;
  page.store.act('crash b2');
  await page.wait(1_000_000);
  await page.send({ kind: 'go', position: fork.position, time: fork.time });
  page.store.act('crash b3');
  await page.wait(2_000_000);
  const work = JSON.parse(JSON.stringify(page.store.savedWork()).replaceAll('crash b2', 'crash b1'));
  for (const branch of work.branches.all) branch.left.at.position -= 5;

  const restored = new Page();
  await restored.restore(work);
  assert.deepEqual([restored.shownRun.time, restored.outcome], [page.shownRun.time, page.outcome]);
  assert.ok(restored.shownRun.position > page.shownRun.position - 5);
  await restored.send({ kind: 'switch-branch', branch: work.branches.all[0].id });
  assert.match(noticeOf(restored).text, /crash b1.*down/);
  assert.equal(restored.shownRun.position, fork.position);
  assert.match(restored.store.storyText ?? '', /\n# crash b1\n$/);
});
