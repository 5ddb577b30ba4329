// @ts-check
// Runs the collecting script, the manual's restart script and five of the planner's plans on a real Kafka, typing each
// command as it is printed.
// Usage: node extras/conformance/kafka/real_plans/run.mjs [HIGHWATER [LIBS]]. See extras/operator/README.md.
// HIGHWATER_PLANS=REGEX runs only the clusters that have a plan of such a name. HIGHWATER_FIRST_PORT moves the ports.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../../../../tools/run/command.mjs';
import { Kafka, until } from './kafka.mjs';

const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
const highwater = resolve(process.argv[2] ?? join(root, 'target/debug/highwater'));
const libs = resolve(process.argv[3] ?? join(cache, 'highwater/kafka-4.3.1/libs'));
assert.ok(existsSync(highwater), `${highwater} is missing; cargo build -p cli builds it`);
assert.ok(existsSync(libs), `${libs} is missing; npm run lab -- run the_life_of_a_batch downloads Kafka`);

/** @import { Answer, Step } from '../../../../web/types/plan' */

/** @param {Kafka} kafka */
const collectingScript = (kafka) =>
  readFileSync(join(root, 'web/features/your_cluster/collect.sh'), 'utf8').replace('localhost:9092', kafka.servers);

/**
 * Runs the page's script and asks one question. With HIGHWATER_RECORD=1 the script's output becomes a test input.
 * @param {Kafka} kafka
 * @param {string} name
 * @param {string[]} question
 * @returns {Answer}
 */
function ask(kafka, name, question) {
  kafka.sh(collectingScript(kafka));
  const collected = join(kafka.folder, 'cluster.txt');
  if (process.env.HIGHWATER_RECORD)
    copyFileSync(collected, join(root, `extras/operator/planner/tests/collected/${name}.txt`));
  const { stdout } = spawnSync(highwater, ['plan', collected, '--json', ...question], { encoding: 'utf8' });
  /** @type {{ notes: { kind: string }[], answers: [Answer] }} */
  const { notes, answers } = JSON.parse(stdout);
  assert.deepEqual(
    notes.filter(({ kind }) => kind !== 'Read' && kind !== 'Assumed'),
    [],
    'the script leaves nothing open',
  );
  console.log(`\n${name}: plan ${question.join(' ')}: ${answers[0].verdict}`);
  return answers[0];
}

/** @param {Kafka} kafka @param {Step} step */
async function perform(kafka, { kind, node, text, command }) {
  if (command === null) throw new Error('expected a command');
  const run = () => kafka.sh(command);
  const machine = () => node ?? assert.fail('expected a step for one node');
  switch (kind) {
    case 'start':
    case 'replace': {
      // If the broker can register, a last command looks for it.
      const [start = '', find] = command.split(/\n(?=kafka-broker-api-versions)/);
      kafka.sh(start, machine());
      return until(text, () => find === undefined || kafka.sh(find) !== '');
    }
    case 'stop':
      kafka.sh(command, machine());
      return kafka.ended(machine());
    case 'await-isr': {
      const lacksIt = new RegExp(`Replicas: [\\d,]*\\b${node}\\b.*Isr: (?![\\d,]*\\b${node}\\b)`);
      return until(text, () => !lacksIt.test(run()));
    }
    case 'await-voter':
      return until(text, () => new RegExp(`^${node}\\s+\\S+\\s+\\d+\\s+[0-2]\\s`, 'm').test(run()));
    case 'await-moves':
      return until(text, () => /^(?!.*in progress).*is completed/s.test(run()));
    case 'check-leaders':
      return until(text, () => run() === '');
    case 'check-outages':
    case 'check-quorum':
    case 'check-spare-replicas':
    case 'disable-unclean-election':
    case 'elect-preferred':
    case 'elect-unclean':
    case 'other':
    case 'reassign':
    case 'remove-throttle':
    case 'set-min-isr':
    case 'unregister':
      return assert.doesNotMatch(run(), /Error|Exception/);
    default:
      throw new Error(`unknown kind of step: ${kind}`);
  }
}

/**
 * Does what each step says. A step for several machines is done by its parts.
 * @param {Kafka} kafka
 * @param {Answer} answer
 * @param {() => void} [whileStopped]
 */
async function follow(kafka, { steps }, whileStopped) {
  const needsParts = (/** @type {Step} */ { kind, parts }) => parts.length > 0 && kind !== 'unregister';
  for (const step of steps.flatMap((step) => (needsParts(step) ? step.parts : [step]))) {
    console.log(`  ${step.kind}: ${step.text}`);
    await perform(kafka, step);
    if (step.kind === 'stop') whileStopped?.();
  }
}

/** @param {Kafka} kafka @param {string} topic @param {string} source A command that prints the records. */
function produce(kafka, topic, source) {
  const producer = `kafka-console-producer.sh --bootstrap-server ${kafka.servers} --topic ${topic}`;
  // On a busy machine, records would expire in the default buffer of 32 MiB.
  const buffer = '--max-memory-bytes 2000000';
  assert.doesNotMatch(kafka.sh(`${source} | ${producer} ${buffer} --request-required-acks all 2>&1`), /Exception/);
}

/** @param {Kafka} kafka @param {string} topic */
const described = (kafka, topic) => kafka.tool('topics', `--describe --topic ${topic}`);

/** @param {Kafka} kafka */
async function lostBrokerWithStaleCopy(kafka) {
  await kafka.add([9, 1, 2]);
  kafka.tool('topics', '--create --topic ledger --replica-assignment 1:2');
  produce(kafka, 'ledger', 'seq 2');
  kafka.sh('kafka-server-stop.sh', 2);
  await kafka.ended(2);
  produce(kafka, 'ledger', 'seq 1');
  const answer = ask(kafka, 'stale-copy', ['--gone', '1']);
  assert.deepEqual(
    answer.steps.flatMap(({ loses }) => loses),
    ['ledger-0'],
  );
  await kafka.kill(1);
  rmSync(join(kafka.machine(1), 'data'), { recursive: true });
  // No broker is left to ask whether the session of broker 1 has ended, which takes 9 s.
  await sleep(12_000);
  await follow(kafka, answer);
  assert.match(described(kafka, 'ledger'), /Isr: (1,2|2,1)/);
  assert.equal(kafka.tool('get-offsets', '--topic ledger').trim(), 'ledger:0:2', 'the stale copy had 2 of 3 records');
}

/** @param {Kafka} kafka */
async function moveWhileAnotherRuns(kafka) {
  await kafka.add([3, 4]);
  kafka.tool('topics', '--create --topic orders --replica-assignment 1:2:3 --config min.insync.replicas=2');
  kafka.tool('topics', '--create --topic notes --replica-assignment 3');
  produce(kafka, 'orders', "seq -f '%01000g' 80000");
  kafka.tool('console-consumer', '--topic orders --group billing --from-beginning --max-messages 1 > /dev/null');
  kafka.sh(`echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,4]}]}' > slow.json`);
  kafka.tool('reassign-partitions', '--execute --reassignment-json-file slow.json --throttle 1000');
  const answer = ask(kafka, 'running-move', ['--weak-spots']);
  const execute = answer.steps.find(({ kind }) => kind === 'reassign')?.command ?? '';
  assert.throws(() => kafka.sh(execute.replace(' --additional', '')), /existing partition assignment/);
  await follow(kafka, answer);
  assert.match(described(kafka, 'notes'), /min.insync.replicas=2[\s\S]*Isr: \d,\d,\d/);
  assert.match(described(kafka, 'orders'), /Adding Replicas: 4/);
}

/** @param {Kafka} kafka */
async function rollingRestartWithDeadController(kafka) {
  await kafka.add([1, 2, 3]);
  // With a minimum of 1, only the quorum speaks against restarting another node.
  kafka.tool('topics', '--create --topic orders --replica-assignment 1:2:3,2:3:1');
  await kafka.kill(3);
  await until('broker 3 is fenced', () => !/Isr: [\d,]*3/.test(described(kafka, 'orders')));
  assert.equal(ask(kafka, 'dead-controller', ['--restart', '1']).outcome, 'harmful');
  // The first answer has only the repair, and the one after it the restarts.
  await follow(kafka, ask(kafka, 'dead-controller', ['--rolling-restart']));
  await follow(kafka, ask(kafka, 'repaired-controller', ['--rolling-restart']), () => {
    assert.match(kafka.tool('metadata-quorum', 'describe --status'), /LeaderId:\s+\d/);
    produce(kafka, 'orders', 'seq 1');
  });
  assert.match(described(kafka, 'orders'), /Leader: 1\t.*Isr: \d,\d,\d[\s\S]*Leader: 2\t.*Isr: \d,\d,\d/);
  const ends = kafka.tool('get-offsets', '--topic orders').trim().split('\n');
  assert.equal(
    ends.reduce((sum, line) => sum + Number(line.split(':')[2]), 0),
    3,
    'one record was written while each broker was stopped',
  );
}

/** @param {Kafka} kafka */
async function twoBrokersGone(kafka) {
  await kafka.add([9, 1, 2, 3, 4, 5]);
  kafka.tool('topics', '--create --topic orders --replica-assignment 1:4:2,2:5:3,3:4:5 --config min.insync.replicas=2');
  produce(kafka, 'orders', "seq -f '%01000g' 300");
  const ends = kafka.tool('get-offsets', '--topic orders');
  for (const id of [4, 5]) await kafka.kill(id);
  await until('brokers 4 and 5 are fenced', () => !/Isr: [\d,]*[45]/.test(described(kafka, 'orders')));
  await follow(kafka, ask(kafka, 'two-gone', ['--gone', '4,5']));
  const rows = described(kafka, 'orders');
  assert.equal(rows.match(/Replicas: [123],[123],[123]\tIsr: [123],[123],[123]\t/g)?.length, 3, rows);
  assert.doesNotMatch(rows, /throttled/);
  assert.equal(kafka.tool('get-offsets', '--topic orders'), ends, 'no record is lost');
  assert.doesNotMatch(kafka.tool('cluster list-endpoints', '--include-fenced-brokers'), /^[45]\s/m);
}

/** @param {Kafka} kafka */
async function forgottenThrottle(kafka) {
  kafka.tool('topics', '--create --topic clicks --replica-assignment 1:2 --config min.insync.replicas=2');
  kafka.sh(`echo '{"version":1,"partitions":[{"topic":"clicks","partition":0,"replicas":[1,2,3]}]}' > move.json`);
  kafka.tool('reassign-partitions', '--execute --reassignment-json-file move.json --throttle 1024');
  await until('the move has ended', () => /Isr: \d,\d,\d/.test(described(kafka, 'clicks')));
  // Nobody runs --verify. Later broker 3 is restarted, and misses 20 MB.
  kafka.sh('kafka-server-stop.sh', 3);
  await kafka.ended(3);
  produce(kafka, 'clicks', "seq -f '%01000g' 20000");
  kafka.sh('kafka-server-start.sh -daemon config/server.properties', 3);
  await until('broker 3 runs', () => kafka.tool('broker-api-versions', '').includes('(id: 3 '));
  await sleep(20_000);
  const answer = ask(kafka, 'forgotten-throttle', ['--health']);
  assert.ok(answer.steps.some(({ kind }) => kind === 'remove-throttle'));
  assert.match(described(kafka, 'clicks'), /Isr: \d,\d\t/, 'waiting has not helped');
  await follow(kafka, answer);
  assert.match(described(kafka, 'clicks'), /Isr: \d,\d,\d/);
  assert.doesNotMatch(
    described(kafka, 'clicks') + kafka.tool('configs', '--describe --entity-type brokers'),
    /throttled/,
  );
}

/**
 * The restart command returns as soon as the new process has been started. It kills broker 2, as systemd does when a
 * shutdown takes too long.
 * @param {Kafka} kafka
 */
async function restartScriptOfTheManual(kafka) {
  await kafka.add([1, 2, 3]);
  kafka.tool('topics', '--create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2 --config min.insync.replicas=2');
  produce(kafka, 'orders', 'seq 100');
  const consume = (/** @type {string} */ group) =>
    kafka.tool('console-consumer', `--topic orders --group ${group} --from-beginning --max-messages 100 | sort -n`);
  const records = consume('billing');
  const restartBroker = `#!/bin/sh
    cd "node$1"
    kafka-topics.sh --bootstrap-server ${kafka.servers} --describe > before_the_stop.txt
    if [ "$1" = 2 ]; then kill -9 "$(cat pid)"; else kafka-server-stop.sh; fi
    while ps -o stat= -p "$(cat pid)" | grep -qv Z; do sleep 1; done
    kafka-server-start.sh -daemon config/server.properties`;
  writeFileSync(join(kafka.folder, 'bin/restart-broker'), restartBroker, { mode: 0o755 });
  writeFileSync(join(kafka.folder, 'collect.sh'), collectingScript(kafka));
  symlinkSync(highwater, join(kafka.folder, 'bin/highwater'));
  const blocks = readFileSync(join(root, 'docs/your-cluster.md'), 'utf8').split('```');
  const script = blocks.find((block) => block.startsWith('sh\n') && block.includes('restart-broker'));
  writeFileSync(join(kafka.folder, 'restart.sh'), script?.slice('sh'.length) ?? 'false');
  /** @param {string} file */
  const ofEachNode = (file) => kafka.nodes.map((id) => readFileSync(join(kafka.machine(id), file), 'utf8'));
  const oldProcesses = ofEachNode('pid');
  console.log(kafka.sh('sh restart.sh'));
  assert.ok(
    ofEachNode('pid').every((pid) => !oldProcesses.includes(pid)),
    'every broker has a new process',
  );
  const lastSeen = readFileSync(join(kafka.folder, 'cluster.txt'), 'utf8');
  for (const rows of [...ofEachNode('before_the_stop.txt'), lastSeen])
    assert.equal(rows.match(/Isr: \d,\d,\d\t/g)?.length, 4, `orders and __consumer_offsets are in sync:\n${rows}`);
  assert.equal(consume('audit'), records);
}

const runs = [
  { brokers: [1, 2, 3], voters: [1, 2, 3], plans: [restartScriptOfTheManual] },
  { brokers: [1, 2, 3, 4], voters: [9], plans: [lostBrokerWithStaleCopy, moveWhileAnotherRuns] },
  { brokers: [1, 2, 3], voters: [1, 2, 3], plans: [rollingRestartWithDeadController] },
  { brokers: [1, 2, 3, 4, 5], voters: [9], plans: [twoBrokersGone, forgottenThrottle] },
];
const wanted = new RegExp(process.env.HIGHWATER_PLANS ?? '');
for (const { brokers, voters, plans } of runs.filter(({ plans }) => plans.some(({ name }) => wanted.test(name)))) {
  const kafka = new Kafka(libs, brokers, voters);
  await kafka.removeAfter(async () => {
    for (const plan of plans) await plan(kafka);
  });
}
console.log('\nEvery plan reached what it promises.');
