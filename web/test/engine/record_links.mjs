// @ts-check
// `node web/test/engine/record_links.mjs RELEASE` stores the links that the last build makes: for every caption of
// every story, after every action of some sessions of free play, during steady sending, after random acts, and in
// comparisons, challenges and designs. record_release.mjs runs it.

import assert from 'node:assert/strict';
import { engine, Page, share } from './page_in_node.mjs';
import {
  actAtRandom,
  challenges,
  compareAtRandom,
  designs,
  oneOf,
  SESSION_KINDS,
  startChallenge,
  startSending,
  startSession,
} from './random_sessions.mjs';
import { writeNewLinks } from './released_links.mjs';

/** Sessions of free play. Each action is a story line or a click on Send, and is followed by a wait in ms. */
const SESSIONS = {
  failover: 'send 900; crash b1 12000; send 1500; start b1 9000; elect preferred orders-0 2000',
  lost_record: 'send acks=1 170; crash b1 12000; send acks=0 700; start b1 9000',
  min_isr: 'stop b2 3000; crash b3 12000; send 3000; config topic orders min.insync.replicas=1 4000; start b3 9000',
  unclean: 'crash b3 12000; send 1500; lose-disk b1 1; crash b2 12000; start b3 5000; elect unclean orders-0 2000',
  network: 'cut b1-b2 250; send 46000; heal b1-b2 3000; isolate b1 12000; send 2000',
  held: 'hold b1-b3 100; send 1500; step b1-b3 400; release b1-b3 1500; slow-disk b2 by=300ms 10; send 2000',
  machines: 'pause b1 12000; resume b1 3000; send 900; power-loss b2 12000; start b2 6000',
  topics:
    'add-broker 3000; reassign orders-0 replicas=4,2,3 6000; topic payments partitions=3 replication-factor=2 1500; ' +
    'produce payments key=a count=20 rate=10 3000; delete-topic payments 1000',
  controller: 'crash c1 1000; crash b1 12000; start c1 15000; send 2000',
  group: 'consumer app group.id=billing 10; subscribe orders by=app 9000; send 6000; crash b1 14000; close app 2000',
  transaction:
    'producer writer transactional.id=tx 5000; transaction begin writer 100; ' +
    'produce orders value=a from=writer 3000; ' +
    'transaction commit writer 3000',
};

const SESSIONS_OF_EACH_KIND = 3;
const ACTS_IN_A_SESSION = 6;

const [release] = process.argv.slice(2);
assert.ok(release, 'usage: node web/test/engine/record_links.mjs RELEASE');
/** @type {import('./released_links.mjs').ReleasedLink[]} */
const links = [];

/** @param {Page} page @param {string} name */
async function record(page, name) {
  assert.equal(page.store.state.problem, null, name);
  const { position, time } = page.shownRun;
  const link = await page.makeLink();
  links.push({ name, position, time, link, results: page.results });
}

/** @param {Page} page @param {string} action */
function perform({ store }, action) {
  const send = action.match(/^send(?: acks=(\w+))?$/);
  if (send === null) return assert.equal(store.act(action), null, action);
  store.send({ kind: 'draft', change: { acks: send[1] === '0' || send[1] === '1' ? send[1] : 'all' } });
  store.send({ kind: 'send-record', partition: 'orders-0' });
  assert.equal(store.state.draftError, null);
}

for (const listing of engine.stories()) {
  const page = new Page();
  await page.send({ kind: 'story', listing });
  for (const { id } of page.shownRun.timeline.captions) {
    await page.send({ kind: 'at', at: id });
    await record(page, `${listing.name}/${id}`);
  }
  page.store.close();
}

for (const [name, session] of Object.entries(SESSIONS)) {
  const page = new Page();
  await page.send({ kind: 'free-play' });
  await page.wait(250_000);
  for (const [index, step] of session.split('; ').entries()) {
    const [, action = '', wait] = step.match(/^(.*) (\d+)$/) ?? [];
    perform(page, action);
    await page.wait(Number(wait) * 1000);
    await record(page, `free_play_${name}/${index + 1}`);
  }
  page.store.close();
}

for (const cluster of [0, 1, 2]) {
  const page = await startSending(cluster);
  const name = `keep_sending_${cluster}`;
  await record(page, `${name}/acks_all`);
  await page.send({ kind: 'draft', change: { acks: '1' } });
  await page.wait(2_000_000);
  await record(page, `${name}/acks_1`);
  perform(page, 'crash b1');
  await page.wait(14_000_000);
  await record(page, `${name}/crash`);
  await page.send({ kind: 'keep-sending', isOn: false });
  await page.wait(3_000_000);
  await record(page, `${name}/stopped`);
  page.store.close();
}

for (const { name, title, text } of designs()) {
  const page = new Page();
  await page.send({ kind: 'own-story', text, title, level: name });
  await record(page, `${name}/start`);
  page.store.close();
}

for (const kind of Object.keys(SESSION_KINDS)) {
  for (let session = 1; session <= SESSIONS_OF_EACH_KIND; session++) {
    const page = await startSession(kind);
    for (let act = 1; act <= ACTS_IN_A_SESSION; act++) {
      await actAtRandom(page, kind);
      if (act % 2 === 0) await record(page, `random_${kind}/${session}.${act}`);
    }
    await compareAtRandom(page);
    await record(page, `comparison/${kind}.${session}`);
    page.store.close();
  }
}

for (const level of challenges()) {
  const attempt = await startChallenge(level);
  for (let tries = 0; tries < 3; tries++) {
    // The engine rejects a move that is not possible now, which leaves the run as it is.
    attempt.page.store.act(oneOf(attempt.challenge.moves).line);
    await attempt.page.wait(oneOf([100_000, 1_000_000, 10_000_000]));
  }
  await record(attempt.page, `challenge_${level.name}/random`);
  attempt.page.store.close();

  const { page, challenge } = await startChallenge(level);
  assert.equal(page.store.act(challenge.solution), null);
  await record(page, `challenge_${level.name}/solved`);
  page.store.close();
}

await share.close();
console.log(`links: ${writeNewLinks(release, links)} of ${links.length} stored`);
