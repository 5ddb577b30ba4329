// @ts-check
// Runs the commands of crates/kafka_tools/tests/console/kafka_session.txt with Kafka's real tools against a real
// cluster on loopback, and writes their output back into that file. Needs Java and the jars that
// `npm run lab -- run STORY` fetches.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { homedir, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { split } from 'shlex';

/** Another session's file may be given as the argument. */
const SESSION = process.argv[2] ?? 'crates/kafka_tools/tests/console/kafka_session.txt';
const LINES = readFileSync(SESSION, 'utf8').split('\n');
/** A comment such as `# Brokers: a=1 b=2` replaces the default settings. */
const SETTINGS =
  LINES.find((line) => line.startsWith('# Brokers: '))?.replace('# Brokers: ', '') ??
  'offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0';
const CONTROLLER = 100;
const NODES = [CONTROLLER, 1, 2, 3];
/** @type {Record<string, string>} */
const CLASSES = {
  'kafka-topics': 'org.apache.kafka.tools.TopicCommand',
  'kafka-configs': 'kafka.admin.ConfigCommand',
  'kafka-reassign-partitions': 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand',
  'kafka-leader-election': 'org.apache.kafka.tools.LeaderElectionCommand',
  'kafka-console-producer': 'org.apache.kafka.tools.ConsoleProducer',
  'kafka-console-consumer': 'org.apache.kafka.tools.consumer.ConsoleConsumer',
  'kafka-consumer-groups': 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand',
  'kafka-transactions': 'org.apache.kafka.tools.TransactionsCommand',
  'kafka-metadata-quorum': 'org.apache.kafka.tools.MetadataQuorumCommand',
  'kafka-get-offsets': 'org.apache.kafka.tools.GetOffsetShell',
  'kafka-delete-records': 'org.apache.kafka.tools.DeleteRecordsCommand',
  'kafka-cluster': 'org.apache.kafka.tools.ClusterTool',
  'kafka-log-dirs': 'org.apache.kafka.tools.LogDirsCommand',
};

const jars = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'highwater/kafka-4.3.1/libs/*');
const java = ['-Xmx768m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dlog4j2.level=OFF', '-cp', jars];
const cwd = mkdtempSync(join(tmpdir(), 'highwater-console-'));
const addresses = await Promise.all(NODES.map(freeAddress));
const kafka = spawn(
  'java',
  [...java, resolve('extras/conformance/kafka/console/KafkaInOneJvm.java'), ...NODES.map(writeProperties)],
  {
    cwd,
    stdio: ['pipe', 'pipe', 'inherit'],
  },
);
const ended = once(kafka, 'exit');
const results = createInterface({ input: kafka.stdout })[Symbol.asyncIterator]();
try {
  let session = '';
  for (const line of LINES) {
    if (line.startsWith('# ')) session += `${line}\n`;
    if (line.startsWith('$ ')) session += `${line}\n${await run(line.slice(2))}`;
  }
  writeFileSync(SESSION, session);
} finally {
  kafka.kill('SIGKILL');
  await ended;
  rmSync(cwd, { recursive: true });
}

async function freeAddress() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  server.close();
  return `127.0.0.1:${port}`;
}

/** @param {number} id @param {number} index */
function writeProperties(id, index) {
  const [role, listener] = id === CONTROLLER ? ['controller', 'CONTROLLER'] : ['broker', 'PLAINTEXT'];
  const properties = `node.id=${id}
process.roles=${role}
listeners=${listener}://${addresses[index]}
controller.listener.names=CONTROLLER
controller.quorum.voters=${CONTROLLER}@${addresses[0]}
log.dirs=${cwd}/logs-${id}
log.cleaner.dedupe.buffer.size=2097152
${SETTINGS.replaceAll(' ', '\n')}`;
  writeFileSync(join(cwd, `${id}.properties`), properties);
  return `${id}.properties`;
}

/** @param {string} command */
async function run(command) {
  const [call = '', input = ''] = command.replace('$B', `--bootstrap-server ${addresses[1]}`).split(' < ');
  const [name = '', ...args] = split(call);
  const main = CLASSES[name];
  if (main === undefined) return runProcess('sh', ['-c', command]);
  // Its argument parser calls System.exit, which would end the cluster too.
  if (name === 'kafka-cluster') return runProcess('java', [...java, main, ...args]);
  kafka.stdin.write(`${[main, input, ...args].join('\0')}\n`);
  const { value, done } = await results.next();
  if (done) throw new Error(`Kafka ended during: ${command}`);
  const [status, output = ''] = value.split(' ');
  // Brokers learn of a change a moment after the controller has answered.
  if (status === '0') await sleep(500);
  return cleaned(Buffer.from(output, 'base64').toString(), Number(status));
}

/** @param {string} program @param {string[]} args */
function runProcess(program, args) {
  const { stdout, stderr, status } = spawnSync(program, args, { cwd, encoding: 'utf8' });
  return cleaned(stdout + stderr, status);
}

/**
 * Without stack frames, usage tables, and this run's port and folder.
 * @param {string} output
 * @param {number | null} status
 */
function cleaned(output, status) {
  const text = output
    .replace(/^\t+(at |\.\.\. ).*\n/gm, '')
    .replace(/^Option +Description[\s\S]*|^usage: .*\n( .*\n)*/m, '')
    .replaceAll(addresses[1] ?? '', 'localhost:9092')
    .replaceAll(new RegExp(`${cwd}/logs-\\d+`, 'g'), '/tmp/kafka-logs')
    .replace(/\n+$/, '');
  return (text === '' ? '' : `${text}\n`) + (status === 0 ? '' : '[failed]\n');
}
