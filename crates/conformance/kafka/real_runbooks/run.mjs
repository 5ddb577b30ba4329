// @ts-check
// Follows three remedies on a real Kafka: a replaced disk, a lost broker and an unclean election. Each command is taken
// from the built page by its Copy button, and only its placeholders and its address are replaced. Then it runs every
// other command of Kafka's that the runbooks' checks have.
// Usage, after a build: node crates/conformance/kafka/real_runbooks/run.mjs [LIBS]. It needs jq.

import assert from 'node:assert/strict';
import { appendFileSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { commandsIn, filledIn } from '../../../../site/runbooks/commands.mjs';
import { runbooksIn } from '../../../../site/runbooks/runbooks.mjs';
import { desktop } from '../../../../web/test/browser/controls.mjs';
import { openPage, openSite } from '../../../../web/test/browser/site.mjs';
import { Kafka, until } from '../real_plans/kafka.mjs';

const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
const libs = resolve(process.argv[2] ?? join(cache, 'highwater/kafka-4.3.1/libs'));

/** @typedef {{ name: string, commands: string[] }[]} Remedy */

/** What the Copy buttons of each remedy give. @param {string[]} causes Such as `disk-full/#cause-1`. */
async function copyRemedies(causes) {
  const site = await openSite();
  const { page } = await openPage(site, { ...desktop, permissions: ['clipboard-read', 'clipboard-write'] });
  /** @type {Remedy[]} */
  const remedies = [];
  try {
    for (const cause of causes) {
      await page.goto(`${site.siteAddress}runbooks/${cause}`);
      const steps = page.locator(`.cause:has(${cause.replace(/.*#/, '#')}) [data-step]`);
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
        remedy.push({ name: `${await step.getAttribute('data-step')}`, commands });
      }
      remedies.push(remedy);
    }
  } finally {
    await site.close();
  }
  return remedies;
}

const [replaceDisk = [], replaceBroker = [], electUnclean = [], addReplicas = [], growOffsets = []] =
  await copyRemedies([
    'under-replicated-partitions/#cause-4',
    'under-replicated-partitions/#cause-6',
    'offline-partition/#cause-3',
    'offline-partition/#cause-1',
    'coordinator-not-available/#cause-2',
  ]);

const kafka = new Kafka(libs, [1, 2, 3], [9]);

/**
 * Runs a copied command on a broker's machine.
 * @param {string | undefined} command
 * @param {Record<string, any>} values
 */
function paste(command = '', values) {
  const text = filledIn(command, { 'config-file': 'config/server.properties', 'backup-dir': 'backup', ...values });
  const output = kafka.sh(text.replaceAll('localhost:9092', kafka.servers), values.broker);
  console.log(`broker ${values.broker}$ ${text}\n${output.split('\n').slice(0, 12).join('\n')}`);
  return output;
}

/** @typedef {(commands: string[], values: Record<string, any>) => unknown} Way */

/**
 * What the prose of a step says to do with its commands. Otherwise they are run in order.
 * @type {Record<string, Way>}
 */
const WAYS = {
  'check-no-offline': ([list], values) => assert.equal(paste(list, values), ''),
  'elect-empty': ([list], values) => assert.equal(paste(list, values), ''),
  'check-spare': (lists, values) => assert.equal(lists.map((list) => paste(list, values)).join(''), ''),
  async 'stop-broker'([stop], values) {
    paste(stop, values);
    await kafka.ended(values.broker);
  },
  'read-cluster-id'([read], values) {
    values['cluster-id'] = paste(read, values).trim().split(' ').at(-1);
  },
  'replace-voter'() {},
  async 'start-again'([start], values) {
    paste(start, values);
    await isRunning(values.broker);
  },
  'await-isr': ([list], values) => until('all are in sync', () => paste(list, values) === ''),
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
  const values = { topic: 'ledger', partition: 0, broker: 1, replicas: '1,2,3', 'bytes-per-second': 10_000_000 };
  await follow(addReplicas, values, { 'start-broker'() {} });
  const counts = [1, 2, 3].map((id) => stored('ledger', id));
  console.log(`ledger has ${counts} records; only the one that no survivor had is lost.`);
  assert.deepEqual(counts, [21, 21, 21]);
  assert.equal(stored('orders', 1), 100);
}

async function otherCommands() {
  kafka.tool('console-consumer', '--topic ledger --group billing --from-beginning --max-messages 1');
  const plan = { broker: 1, brokers: '1,2,3', partitions: 1, 'bytes-per-second': 10_000_000 };
  await follow(growOffsets, plan, { 'start-broker'() {} });
  const checks = runbooksIn('en').flatMap(({ causes }) => causes.flatMap(({ check }) => commandsIn(check.fences)));
  const dir = kafka.sh('dirname data*/ledger-0', 1).trim();
  const values = { topic: 'ledger', partition: 0, offset: 0, group: 'billing', broker: 1, 'log-dir': dir };
  for (const text of new Set(checks.map(({ text }) => text).filter((text) => text.startsWith('kafka-'))))
    assert.doesNotMatch(paste(text, values), /Exception|not a recognized option/);
}

try {
  for (const id of [1, 2, 3]) {
    const dirs = ['data', 'data2'].map((dir) => join(kafka.machine(id), dir));
    appendFileSync(join(kafka.machine(id), 'config/server.properties'), `log.dirs=${dirs}\n`);
  }
  await kafka.add([9, 1, 2, 3]);
  await replacedDisk();
  await lostBrokerAndUncleanElection();
  await otherCommands();
  console.log('Every remedy worked.');
} finally {
  await kafka.remove();
}
