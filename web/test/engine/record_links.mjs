// @ts-check
// `node web/test/engine/record_links.mjs RELEASE` stores the links that the last build makes: one for every caption of
// every story, and one after every action in some sessions of free play. It is run once for each release.

import assert from 'node:assert/strict';
import { writeReleasedLinks } from './released_links.mjs';
import { hostWithoutRestart, loadShare } from './share.mjs';
import { startEngine } from './shipped.mjs';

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

const [release] = process.argv.slice(2);
assert.ok(release, 'usage: node web/test/engine/record_links.mjs RELEASE');
const engine = /** @type {import('../../src/engine/engine').Engine} */ (/** @type {unknown} */ (startEngine()));
const share = await loadShare();
Object.assign(globalThis, { requestAnimationFrame: () => 0, cancelAnimationFrame() {} });
const store = new share.Store(hostWithoutRestart(engine), () => {});
/** @type {import('./released_links.mjs').ReleasedLink[]} */
const links = [];

const shownRun = () => store.state.shownRun ?? assert.fail('nothing is shown');

async function untilOpened() {
  while (store.state.progressPercent !== null) await new Promise(setImmediate);
  assert.equal(store.state.problem, null);
}

/** @param {string} name */
async function record(name) {
  const { position, time } = shownRun();
  links.push({ name, position, time, link: (await share.makeLink(store)) ?? assert.fail(`${name} has no link`) });
}

/** @param {string} action */
function perform(action) {
  const send = action.match(/^send(?: acks=(\w+))?$/);
  if (send === null) return assert.equal(store.act(action), null, action);
  store.send({ kind: 'draft', change: { acks: send[1] === '0' || send[1] === '1' ? send[1] : 'all' } });
  store.send({ kind: 'send-record', partition: 'orders-0' });
  assert.equal(store.state.draftError, null);
}

for (const { name } of engine.stories()) {
  store.open({ name });
  await untilOpened();
  for (const { id } of shownRun().timeline.captions) {
    store.send({ kind: 'at', at: id });
    await record(`${name}/${id}`);
  }
}

for (const [name, session] of Object.entries(SESSIONS)) {
  store.send({ kind: 'free-play' });
  await untilOpened();
  store.send({ kind: 'go-past-end', time: shownRun().time + 250_000 });
  for (const [index, step] of session.split('; ').entries()) {
    const [, action = '', wait] = step.match(/^(.*) (\d+)$/) ?? [];
    perform(action);
    store.send({ kind: 'go-past-end', time: shownRun().time + Number(wait) * 1000 });
    await record(`free_play_${name}/${index + 1}`);
  }
}

store.close();
await share.close();
console.log(`${links.length} links are in ${writeReleasedLinks(release, links)}`);
