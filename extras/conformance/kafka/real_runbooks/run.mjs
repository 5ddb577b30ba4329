// @ts-check
// Follows remedies on a real Kafka: new storage for three combined nodes in a dynamic quorum, an undone reassignment
// and then, with a separate controller, a replaced disk, a lost broker, an unclean election and a removed broker. Each
// command is taken from the built page by its Copy button, and only its placeholders and its address are replaced. It
// also runs every command of Kafka's that the runbooks' checks have.
// Usage, after a build: node extras/conformance/kafka/real_runbooks/run.mjs [LIBS]. It needs jq.
// HIGHWATER_CLUSTER=combined or =separate runs only that cluster. HIGHWATER_FIRST_PORT moves the ports.

import assert from 'node:assert/strict';
import { appendFileSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { laptop } from '../../../../web/test/browser/controls.mjs';
import { openPage, openSite } from '../../../../web/test/browser/site.mjs';
import { quorumRowsOf, replicationOf } from '../../../../web/test/site/remedies/steps.mjs';
import { commandsIn, filledIn } from '../../../site/runbooks/commands.mjs';
import { runbooksIn } from '../../../site/runbooks/runbooks.mjs';
import { Kafka, until } from '../real_plans/kafka.mjs';

const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
const libs = resolve(process.argv[2] ?? join(cache, 'highwater/kafka-4.3.1/libs'));

const THREE_REPLICAS = { brokers: '1,2,3', 'replication-factor': 3, 'bytes-per-second': 10_000_000 };

/** @typedef {{ name: string, commands: string[] }[]} Remedy */

/**
 * What the Copy buttons of each remedy give.
 * @param {string[]} causes Such as `disk-full/#cause-1`, or `disk-full/#cause-2 undo` for the steps that undo it.
 */
async function copyRemedies(causes) {
  const site = await openSite();
  const { page } = await openPage(site, { ...laptop, permissions: ['clipboard-read', 'clipboard-write'] });
  /** @type {Remedy[]} */
  const remedies = [];
  try {
    for (const [cause = '', isUndo] of causes.map((cause) => cause.split(' '))) {
      const attribute = isUndo ? 'data-undo-step' : 'data-step';
      await page.goto(`${site.siteAddress}runbooks/${cause}`);
      const steps = page.locator(`.cause:has(${cause.replace(/.*#/, '#')}) [${attribute}]`);
      await steps.locator('button').first().waitFor();
      /** @type {Remedy} */
      const remedy = [];
      for (const step of await steps.all()) {
        const commands = [];
        for (const button of await step.locator('button').all()) {
          await button.click();
          await step.getByRole('button', { name: 'Copied' }).waitFor();
          commands.push(await page.evaluate(() => navigator.clipboard.readText()));
        }
        remedy.push({ name: `${await step.getAttribute(attribute)}`, commands });
      }
      remedies.push(remedy);
    }
  } finally {
    await site.close();
  }
  return remedies;
}

const [
  replaceDisk = [],
  replaceBroker = [],
  electUnclean = [],
  addReplicas = [],
  growOffsets = [],
  newStorage = [],
  removeBroker = [],
  freeDisk = [],
  fixTimestamps = [],
  moveReplicas = [],
  undoMove = [],
] = await copyRemedies([
  'under-replicated-partitions/#cause-4',
  'under-replicated-partitions/#cause-6',
  'offline-partition/#cause-3',
  'offline-partition/#cause-1',
  'coordinator-not-available/#cause-2',
  'records-missing/#cause-5',
  'under-replicated-partitions/#cause-7',
  'disk-full/#cause-1',
  'records-missing/#cause-6',
  'uneven-leaders/#cause-1',
  'uneven-leaders/#cause-1 undo',
]);

/** The cluster of the current trial. @type {Kafka} */
let kafka;

/**
 * Runs a copied command on a broker's machine.
 * @param {string | undefined} command
 * @param {Record<string, any>} values
 */
function paste(command = '', values) {
  const text = filledIn(command, { 'config-file': 'config/server.properties', 'backup-dir': 'backup', ...values });
  const output = kafka.sh(text.replaceAll('localhost:9092', values.server ?? kafka.servers), values.broker);
  console.log(`broker ${values.broker}$ ${text}\n${output.split('\n').slice(0, 12).join('\n')}`);
  return output;
}

/** @typedef {(commands: string[], values: Record<string, any>) => unknown} Way */

/** @type {Way} */
const printsNothing = ([list], values) => assert.equal(paste(list, values), '');

/**
 * What the prose of a step says to do with its commands. Otherwise they are run in order.
 * @type {Record<string, Way>}
 */
const WAYS = {
  'check-no-offline': printsNothing,
  'check-has-leaders': printsNothing,
  'check-no-replicas': printsNothing,
  'check-other-replica': printsNothing,
  'check-spare': printsNothing,
  'elect-empty': printsNothing,
  async 'stop-broker'([stop], values) {
    paste(stop, values);
    await kafka.ended(values.broker);
  },
  'read-cluster-id'([read], values) {
    values['cluster-id'] = paste(read, values).trim().split(' ').at(-1);
  },
  'check-quorum': ([describe], values) =>
    until('the other voters have caught up', () =>
      quorumRowsOf(paste(describe, values)).every((row) => row.id === values.broker || !row.isVoter || row.isCaughtUp),
    ),
  async 'replace-voter'([describe, ...commands], values) {
    const ownRows = () => quorumRowsOf(paste(describe, values)).filter(({ id }) => id === values.broker);
    await until('the node has caught up', () => ownRows().some(({ isCaughtUp }) => isCaughtUp));
    const stale = ownRows().find(({ isVoter, isCaughtUp }) => isVoter && !isCaughtUp);
    if (stale === undefined) return;
    const controller = kafka.controllers.get((values.broker % 3) + 1);
    for (const command of commands) paste(command, { ...values, controller, 'old-directory-id': stale.directory });
  },
  async 'start-again'([start], values) {
    paste(start, values);
    await isRunning(values.broker);
  },
  'await-isr': ([list], values) => until('all are in sync', () => paste(list, values) === ''),
  'match-minimum'([describe, lower], values) {
    const { factor, minimum } = replicationOf(paste(describe, values));
    if (minimum <= factor) return;
    values['previous-minimum'] = minimum;
    paste(lower, { ...values, 'current-factor': factor });
  },
  'reset-minimum': ([restore], values) => values['previous-minimum'] && paste(restore, values),
  'verify-plan': ([verify], values) => until('the move is completed', () => !/in progress/.test(paste(verify, values))),
};

/** @param {Remedy} remedy @param {Record<string, any>} values @param {Record<string, Way>} ways */
async function follow(remedy, values, ways = {}) {
  for (const { name, commands } of remedy) {
    console.log(`# ${name}`);
    const way = ways[name] ?? WAYS[name];
    if (way) await way(commands, values);
    else for (const command of commands) paste(command, values);
  }
}

/** @param {number} id */
const isRunning = (id) =>
  until(`broker ${id} runs`, () => new RegExp(`^${id} `, 'm').test(kafka.tool('cluster list-endpoints', '')));

/** @param {string} topic @param {number} count */
function produce(topic, count) {
  const producer = `kafka-console-producer.sh --bootstrap-server ${kafka.servers} --topic ${topic}`;
  assert.doesNotMatch(kafka.sh(`seq ${count} | ${producer} --request-required-acks all 2>&1`), /Exception/);
}

/** The number of records on a broker's disk. @param {string} topic @param {number} id */
function stored(topic, id) {
  const dump = kafka.sh(`kafka-dump-log.sh --deep-iteration --files "$(ls data*/${topic}-*/*.log | paste -sd, -)"`, id);
  return dump.match(/^\| offset/gm)?.length ?? 0;
}

/** @param {number} id */
async function stop(id) {
  kafka.sh('kafka-server-stop.sh', id);
  await kafka.ended(id);
}

async function replacedDisk() {
  kafka.tool('topics', '--create --topic orders --replica-assignment 1:2:3,3:1:2 --config min.insync.replicas=1');
  produce('orders', 100);
  // The broker's next checkpoint fails.
  kafka.sh('mv data2 broken && touch data2', 3);
  await until('a replica is offline', () => kafka.tool('topics', '--describe --under-replicated-partitions') !== '');
  await follow(
    replaceDisk,
    { broker: 3 },
    {
      async 'replace-disk'() {
        kafka.sh('rm data2 && mkdir data2 && kafka-server-start.sh -daemon config/server.properties', 3);
        await kafka.ended(3);
        assert.match(readFileSync(join(kafka.machine(3), 'server.log'), 'utf8'), /No `meta.properties` found/);
        console.log('Without the next step, the broker exits.');
      },
    },
  );
  assert.equal(stored('orders', 3), 100);
}

/** Broker 1 had 22 records, broker 2 has 1 and broker 3 has 21. Left to itself, Kafka would elect broker 2. */
async function lostBrokerAndUncleanElection() {
  kafka.tool('topics', '--create --topic ledger --replica-assignment 1:2:3 --config min.insync.replicas=1');
  produce('ledger', 1);
  await stop(2);
  produce('ledger', 20);
  await stop(3);
  produce('ledger', 1);
  await kafka.kill(1);
  kafka.sh('rm -r data data2', 1);
  kafka.sh('kafka-server-start.sh -daemon config/server.properties', 2);
  await isRunning(2);
  const offline = () => kafka.tool('topics', '--describe --unavailable-partitions');
  await until('ledger is offline', () => offline().includes('ledger'));

  /** @param {string} topic @param {number} partition */
  const elect = (topic, partition) =>
    follow(
      electUnclean,
      { topic, partition, broker: 3 },
      {
        async 'start-survivors'(start, values) {
          if (topic === 'ledger') await WAYS['start-again']?.(start, values);
        },
        'compare-logs'([copy, lastBatch], values) {
          const logs = [2, 3].map((broker) => {
            const dir = kafka.sh(`mkdir -p backup && dirname data*/${topic}-${partition}`, broker).trim();
            paste(copy, { ...values, broker, 'log-dir': dir });
            const batch = paste(lastBatch, { ...values, broker, 'log-dir': dir });
            const field = (/** @type {string} */ name) => Number(batch.match(new RegExp(`${name}: (\\d+)`))?.[1] ?? -1);
            return { broker, epoch: field('partitionLeaderEpoch'), offset: field('lastOffset') };
          });
          values.survivors = logs.sort((a, b) => b.epoch - a.epoch || b.offset - a.offset).map(({ broker }) => broker);
        },
        'put-best-first'([reorder], values) {
          // Both survivors have all of orders, so the first one will do.
          if (topic === 'ledger') paste(reorder, values);
        },
      },
    );

  await follow(
    replaceBroker,
    { broker: 1 },
    {
      async 'check-no-offline'([list], values) {
        const listed = [...paste(list, values).matchAll(/Topic: (\S+)\s+Partition: (\d+)/g)];
        const inOrder = listed.sort(([, a = ''], [, b = '']) => a.localeCompare(b));
        for (const [, topic = '', partition] of inOrder) await elect(topic, Number(partition));
        await until('nothing is offline', () => paste(list, values) === '');
      },
    },
  );
  const values = { topic: 'ledger', broker: 1, ...THREE_REPLICAS };
  await follow(addReplicas, values, { 'start-broker'() {} });
  const counts = [1, 2, 3].map((id) => stored('ledger', id));
  console.log(`ledger has ${counts} records; only the one that no survivor had is lost.`);
  assert.deepEqual(counts, [21, 21, 21]);
  assert.equal(stored('orders', 1), 100);
}

async function otherCommands() {
  kafka.tool('console-consumer', '--topic ledger --group billing --from-beginning --max-messages 1');
  const plan = { topic: '__consumer_offsets', broker: 1, ...THREE_REPLICAS };
  await follow(growOffsets, plan, { 'start-broker'() {} });
  const checks = runbooksIn('en').flatMap((runbook) =>
    [runbook, ...runbook.causes].flatMap(({ check }) => commandsIn(check?.fences ?? [])),
  );
  const dir = kafka.sh('dirname data*/ledger-0', 1).trim();
  const values = { topic: 'ledger', partition: 0, offset: 0, group: 'billing', broker: 1, 'log-dir': dir };
  for (const text of new Set(checks.map(({ text }) => text).filter((text) => text.startsWith('kafka-'))))
    assert.doesNotMatch(paste(text, values), /Exception|not a recognized option/);
}

/** The disk is not really full. This shows that a broker fetches a replica again whose directory was taken away. */
async function droppedReplica() {
  await kafka.kill(3);
  const values = { topic: 'ledger', partition: 0, broker: 3, 'log-dir': kafka.sh('dirname data*/ledger-0', 3).trim() };
  const [list, move] = freeDisk.at(-1)?.commands ?? [];
  await until('ledger is listed', () => paste(list, values).includes('ledger'));
  kafka.sh('mkdir dropped', 3);
  paste(move, { ...values, 'backup-dir': 'dropped' });
  await follow(freeDisk.slice(1, 2), values);
  await until('all are in sync', () => kafka.tool('topics', '--describe --under-replicated-partitions') === '');
  assert.equal(stored('ledger', 3), 21);
}

async function removedBroker() {
  await kafka.add([4]);
  await stop(3);
  await follow(
    removeBroker,
    { broker: 3, brokers: '1,2,4' },
    { 'execute-plan': ([execute], values) => paste(execute?.replace(/ --throttle \S+/, ''), values) },
  );
  assert.deepEqual([stored('orders', 4), stored('ledger', 4)], [100, 21]);
}

async function separate() {
  for (const id of [1, 2, 3]) {
    const dirs = ['data', 'data2'].map((dir) => join(kafka.machine(id), dir));
    appendFileSync(join(kafka.machine(id), 'config/server.properties'), `log.dirs=${dirs}\n`);
  }
  await kafka.add([9, 1, 2, 3]);
  await replacedDisk();
  await lostBrokerAndUncleanElection();
  await otherCommands();
  await follow(fixTimestamps, { topic: 'ledger', broker: 1 });
  await droppedReplica();
  await removedBroker();
}

/** The minimum is above the replication factor, and writes go on while the new replicas are still catching up. */
async function singleReplica() {
  kafka.tool('topics', '--create --topic single --replica-assignment 1 --config min.insync.replicas=2');
  produce('single', 300_000);
  const describe = () => kafka.tool('topics', '--describe --topic single');
  await follow(
    addReplicas,
    { topic: 'single', broker: 1, ...THREE_REPLICAS },
    {
      'start-broker'() {},
      'execute-plan'([execute], values) {
        paste(execute, { ...values, 'bytes-per-second': 1000 });
        produce('single', 1);
        assert.match(describe(), /Isr: 1\s/);
        paste(`${execute} --additional`, values);
      },
    },
  );
  assert.deepEqual(replicationOf(describe()), { factor: 3, minimum: 2 });
}

/** One partition has moved and the other is still moving when the reassignment is undone. */
async function undoneMove() {
  kafka.tool('topics', '--create --topic moved --replica-assignment 1:2');
  // A throttled follower still gets one fetch of 1 MB about every 11 s, so the log has to be much larger than that.
  const producer = `kafka-console-producer.sh --bootstrap-server ${kafka.servers} --topic moved`;
  kafka.sh(`for record in $(seq 60); do printf '%0900000d\\n' 0; done | ${producer} --request-required-acks all`);
  kafka.tool('topics', '--alter --topic moved --partitions 2 --replica-assignment 1:2,1:2');
  const lists = () => kafka.tool('topics', '--describe --topic moved').match(/(?<=\d\tReplicas: )\S+/g);
  const values = { topic: 'moved', broker: 1, 'bytes-per-second': 1000 };
  await follow(moveReplicas.slice(0, 3), values, {
    'list-replicas'([list], values) {
      paste(list, values);
      kafka.sh("sed -i 's/1,2/3,2/' moves.txt", 1);
    },
  });
  await until('only the empty partition has moved', () => lists()?.join(' ') === '3,2,1 3,2');
  await follow(undoMove, { ...values, 'bytes-per-second': 10_000_000 });
  assert.deepEqual(lists(), ['1,2', '1,2']);
  assert.doesNotMatch(kafka.tool('configs', '--describe --entity-type brokers'), /throttled/);
  assert.equal(kafka.tool('get-offsets', '--topic moved --partitions 0').trim(), 'moved:0:60');
  console.log('The reassignment is undone, and its throttles are gone.');
}

/** Gives each node an empty volume in turn. As on its own machine, `localhost:9092` is that node. */
async function combined() {
  await kafka.add([1, 2, 3]);
  kafka.tool('topics', '--create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2 --config min.insync.replicas=2');
  const voters = () =>
    quorumRowsOf(kafka.tool('metadata-quorum', 'describe --replication')).filter((row) => row.isVoter);
  const oldDirectories = voters().map(({ directory }) => directory);
  for (const broker of [1, 2, 3]) {
    produce('orders', 100);
    await follow(
      newStorage,
      { broker, server: kafka.servers.split(',')[broker - 1] },
      {
        'mount-volume': () => kafka.sh('rm -r data && mkdir data', broker),
        'format-disk': ([format], values) => paste(`${format} --no-initial-controllers`, values),
      },
    );
  }
  const [leader, ...followers] = voters().filter(({ directory }) => !oldDirectories.includes(directory));
  assert.equal(followers.length, 2);
  assert.deepEqual(
    [1, 2, 3].map((id) => stored('orders', id)),
    [300, 300, 300],
  );
  await singleReplica();
  await undoneMove();
  await kafka.kill(Number(leader?.id));
  await until('another controller has fenced it', () => !/Isr: \d,\d,\d/.test(kafka.tool('topics', '--describe')));
  produce('orders', 1);
  assert.deepEqual(
    followers.map(({ id }) => stored('orders', id)),
    [301, 301],
  );
  console.log('Each node has all 300 records, and the new voters survived the loss of their leader.');
}

const trials = [
  { run: combined, brokers: [1, 2, 3], voters: [1, 2, 3], dynamicQuorum: true },
  { run: separate, brokers: [1, 2, 3, 4], voters: [9], dynamicQuorum: false },
].filter(({ run }) => run.name === (process.env.HIGHWATER_CLUSTER ?? run.name));
assert.ok(trials.length > 0, 'HIGHWATER_CLUSTER is combined or separate');
for (const { run, brokers, voters, dynamicQuorum } of trials) {
  kafka = new Kafka(libs, brokers, voters, { dynamicQuorum });
  await kafka.removeAfter(run);
}
console.log('Every remedy worked.');
