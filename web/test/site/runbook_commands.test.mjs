// @ts-check
// What happens when the commands of the runbooks and reference pages are pasted into a real shell.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { afterAll, test } from 'vitest';
import { outlineFile } from '../../../extras/site/outline.mjs';
import { commandsIn, filledIn, onlyReads, placeholdersIn } from '../../../extras/site/runbooks/commands.mjs';
import { allStems } from '../../../extras/site/runbooks/files.mjs';
import { runbooksIn } from '../../../extras/site/runbooks/runbooks.mjs';
import { causes } from './remedies/reader.mjs';
import { Terminal } from './remedies/terminal.mjs';

const texts = allStems.flatMap((stem) =>
  outlineFile(stem, 'en').flatMap(({ parts }) =>
    Object.values(parts).flatMap((part) => (part ? [part, ...part.steps] : [])),
  ),
);
const commands = texts.flatMap(({ fences }) => commandsIn(fences)).map(({ text }) => text);
const steps = [...causes.values()].flatMap((cause) => cause.steps);
const terminal = new Terminal();
afterAll(() => terminal.remove());

/** A row of kafka-topics. Source: TopicCommand.PartitionDescription.printDescription. @param {string} fields */
function row(fields, partition = 0) {
  const [leader, replicas, isr = '', elr = ''] = fields.split(' ');
  const lists = `Replicas: ${replicas}\tIsr: ${isr}\tElr: ${elr}\tLastKnownElr: `;
  return `\tTopic: t\tPartition: ${partition}\tLeader: ${leader}\t${lists}`;
}

/** Runs a step's first command. @type {(name: string, values?: Record<string, unknown>, rows?: string[]) => string} */
function paste(name, values = {}, rows = []) {
  const [command] = commandsIn(steps.find((step) => step.name === name)?.fences ?? []);
  const { output, failed } = terminal.run(filledIn(`${command?.text}`, values), () => rows.map(row).join('\n'));
  assert.ok(!failed, output);
  return output;
}

/** `sh -n` parses a command without running it. @param {string} text */
const parses = (text) => spawnSync('sh', ['-nc', text]).status === 0;

test('a safety check that is pasted without editing is a syntax error', () => {
  const checks = steps.flatMap(({ fences }) => commandsIn(fences).map(({ text }) => text)).filter(onlyReads);
  const named = steps.filter(({ name }) => name.startsWith('check-')).flatMap(({ fences }) => commandsIn(fences));
  const filtered = checks.filter((text) => /\|.*<[a-z-]+>/.test(text.replace(/"\$\(.*\)"/, '')));
  const needEditing = [...named.map(({ text }) => text), ...filtered].filter((text) => placeholdersIn(text).length > 0);
  assert.ok(filtered.length > 0);
  assert.deepEqual([...new Set(needEditing)].filter(parses), []);
});

test('no command that only reads has a placeholder in quotes, where the shell would accept it', () => {
  const hides = (/** @type {string} */ text) =>
    placeholdersIn(`${text.replace(/"\$\(|\)"/g, '').match(/'[^']*'|"[^"]*"/g)}`).length > 0;
  assert.ok(hides("kafka-topics.sh --describe | grep -E 'Isr: <broker>([^,0-9]|$)'"));
  assert.deepEqual(commands.filter(onlyReads).filter(hides), []);
});

test('every command parses once it is edited, and names a server if its tool needs one', () => {
  assert.ok(parses(commands.join('\n').replace(/<[a-z-]+>/g, '1')));
  const inline = texts.flatMap(({ prose }) => prose.match(/`kafka-metadata-quorum\.sh describe.*?`/g) ?? []);
  const tools = [...commands, ...inline].join('\n').match(/kafka-(?!server|storage|dump-log)[\w-]+\.sh[^|;\n]*/g) ?? [];
  assert.deepEqual(
    tools.filter((tool) => !tool.includes('--bootstrap-')),
    [],
  );
});

test('the checks list exactly the partitions of the given broker', () => {
  const rows = ['1 1,2 1', '11 11,21 11,21', '2 2,1,12 2,1,12', 'none 1,2 1', '2 2,1 2 1', '2 1,2,3 2,3'];
  const listed = (/** @type {string} */ name) =>
    [...new Set(paste(name, { broker: 1 }, rows).match(/(?<=Partition: )\d/g))].join();
  assert.equal(listed('check-spare'), '0,2');
  assert.equal(listed('check-other-replica'), '0,3');
  assert.equal(listed('check-no-replicas'), '0,2,3,4,5');
  assert.equal(listed('drop-replica'), '5');
});

/** How often each replica list is in the plan that the page makes from moves.txt. */
function planned() {
  paste('write-plan');
  /** @type {Record<string, number>} */
  const counts = {};
  for (const { replicas } of JSON.parse(terminal.read('plan.json')).partitions)
    counts[replicas] = (counts[replicas] ?? 0) + 1;
  return counts;
}

test('one command plans for hundreds of partitions, and spreads them evenly', () => {
  paste('replace-replicas', { broker: 1, brokers: '0,2,11,21' }, [...Array(300).fill('2 11,1,2 2,11'), '2 2,21 2,21']);
  assert.deepEqual(planned(), { '11,0,2': 150, '11,21,2': 150 });
  paste('add-replicas', { topic: 't', 'replication-factor': 2, brokers: '1,2' }, [
    ...Array(300).fill('11 11 11'),
    '1 1,2,3 1',
  ]);
  assert.deepEqual(planned(), { '11,1': 150, '11,2': 150, '1,2,3': 1 });
});

test('an edited moves.txt may have spaces, blank lines and CRLF', () => {
  terminal.write('moves.txt', 't 0 1, 2, 3\r\n\r\nt 1 4\r');
  assert.deepEqual(planned(), { '1,2,3': 1, 4: 1 });
});

test('no remedy asks a broker that it has stopped, or starts one in a way of its own', () => {
  // `start-broker` leads to the last three when a machine has lost power.
  const starts = [
    'start-broker',
    'start-again',
    'restart-broker',
    'start-controllers',
    'start-eligible',
    'start-if-best',
    'start-survivors',
  ];
  for (const [cause, remedy] of causes) {
    const script = remedy.steps.flatMap(({ fences }) => fences.map(({ content }) => content)).join('');
    assert.doesNotMatch(`${script.match(/server-stop.*?server-start/gs)}`, /localhost/, cause);
  }
  for (const { name, fences } of steps)
    if (fences.some(({ content }) => content.includes('server-start'))) assert.ok(starts.includes(name), name);
});

// `ssh host COMMAND` runs `sh -c COMMAND`, and `pgrep -f` searches that shell's command line too.
test('a search for Kafka’s process finds the server, and not the shell that runs it', () => {
  const searches = commands.filter((text) => text.includes('pgrep'));
  assert.ok(searches.length > 0);
  for (const text of searches) {
    const pattern = new RegExp(`${text.match(/pgrep -f '?([^'; ]+)/)?.[1]}`);
    assert.match('java -Xmx1G -cp /opt/kafka/libs/* kafka.Kafka config/server.properties', pattern);
    assert.doesNotMatch(`sh -c ${text}`, pattern);
  }
});

// Source: KafkaAdminClient.handleNotControllerError, which finds the new leader only with bootstrap controllers.
test('a change of voters goes to a controller', () => {
  const changes = commands.filter((text) => /(add|remove)-controller/.test(text));
  assert.ok(changes.length > 0);
  for (const text of changes) assert.match(text, /^kafka-metadata-quorum\.sh --bootstrap-controller /);
});

// Source: ConsoleConsumerOptions, in which the isolation level defaults to read_uncommitted.
test('in every language, a first command that shows aborted records says so', () => {
  for (const lang of ['en', 'es', 'zh']) {
    const reading = runbooksIn(lang).filter(({ check }) => check.fences[0]?.content.includes('console-consumer'));
    assert.ok(reading.length > 0);
    for (const { check } of reading) assert.match(check.prose, /--isolation-level read_committed/, lang);
  }
});

// Source: FLINK-39218.
test('every language warns about Flink before a transaction is aborted', () => {
  for (const lang of ['en', 'es', 'zh']) {
    const remedies = runbooksIn(lang).flatMap((runbook) => runbook.causes.map((cause) => cause.steps));
    const aborting = remedies.find((remedy) => remedy.some(({ name }) => name === 'terminate-transaction'));
    assert.match(`${aborting?.[0]?.prose}`, /^\*\*[^*]*Flink/, lang);
  }
});

test('a command that creates, changes or writes something does not count as a check', () => {
  const tool = (/** @type {string} */ name) => `kafka-${name}.sh --bootstrap-server localhost:9092`;
  assert.ok(onlyReads(`${tool('topics')} --describe --topic <topic> | grep -E 'a|b>'`));
  const changing = [
    `${tool('topics')} --create --topic orders`,
    `${tool('topics')} --describe > topics.txt`,
    `${tool('topics')} --list; rm -r <log-dir>`,
    `${tool('reassign-partitions')} --verify --reassignment-json-file plan.json`,
    `${tool('console-consumer')} --topic orders --partition 0`,
    `${tool('transactions')} forceTerminateTransaction --transactionalId a`,
  ];
  assert.deepEqual(changing.filter(onlyReads), []);
});

test('no command of a page has a name or a number of its figure', () => {
  assert.ok(commands.some((text) => placeholdersIn(text).length > 0));
  for (const text of commands) {
    assert.doesNotMatch(text, /\b(orders|prices|billing|pay-1)\b|--(partitions?|throttle|id|entity-name) \d/);
    assert.doesNotMatch(text, /--add-config \S*=\d|"replicas":\[\d/);
  }
});
