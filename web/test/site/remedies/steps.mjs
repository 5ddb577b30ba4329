// @ts-check
// What the prose of each step tells a reader. A step that is not listed only has its commands run. The reader decides
// by the output of those commands, and by what an operator knows of the machines: which are running, which have lost a
// disk, and which have lost power.

import assert from 'node:assert/strict';

/** @import { Step } from '../../../../extras/site/outline.mjs' */
/** @import { Reader } from './reader.mjs' */
/** @typedef {ReturnType<typeof rowsOf>[number]} Row */

/** The rows of `kafka-topics.sh --describe`. @param {string} output */
export function rowsOf(output) {
  return (output.match(/Topic: \S+\s+Partition: .*/g) ?? []).map((row) => {
    const field = (/** @type {string} */ name) => row.match(new RegExp(`\\b${name}: ([^\t]*)`))?.[1] ?? '';
    const ids = (/** @type {string} */ name) => (field(name).match(/\d+/g) ?? []).map(Number);
    const topic = field('Topic');
    const partition = Number(field('Partition'));
    const eligible = [...new Set([...ids('Isr'), ...ids('Elr'), ...ids('LastKnownElr')])];
    const lists = { replicas: ids('Replicas'), isr: ids('Isr'), adding: ids('Adding Replicas'), eligible };
    return { topic, partition, name: `${topic}-${partition}`, leader: ids('Leader')[0], ...lists };
  });
}

/** From a topic's heading in that output, which may leave out a default minimum. @param {string} output */
export const replicationOf = (output) => ({
  factor: Number(output.match(/(?<=ReplicationFactor: )\d+/)),
  minimum: Number(output.match(/(?<=min\.insync\.replicas=)\d+/) ?? 1),
});

/** The rows of `kafka-metadata-quorum.sh describe --replication`. @param {string} output */
export function quorumRowsOf(output) {
  return (output.match(/^\d.*/gm) ?? []).map((row) => {
    const [id, directory, , lag] = row.split(/\s+/);
    return { id: Number(id), directory, isCaughtUp: Number(lag) <= 2, isVoter: !row.includes('Observer') };
  });
}

/** The row of the partition that the reader is working on. @param {Reader} reader */
export function ownRow({ cluster, values: { topic, partition } }) {
  const rows = rowsOf(cluster.type(`kafka-topics.sh --describe --topic ${topic}`).output);
  return /** @type {Row} */ (rows.find((row) => row.partition === partition));
}

/** @type {(reader: Reader, row: Row) => number[]} */
const survivorsOf = ({ cluster }, { name, replicas }) => replicas.filter((id) => !cluster.ruined.has(`${name}@${id}`));

/**
 * Follows the runbook for offline partitions, choosing the cause by its checks.
 * @type {(reader: Reader, rows: Row[]) => void}
 */
export function bringBack(reader, rows) {
  for (const row of rows) {
    const { topic, partition, eligible, name } = row;
    if (reader.cluster.partition(name).leader !== null) continue;
    const isWaiting = survivorsOf(reader, row).some((id) => eligible.includes(id));
    reader.goTo(`offline-partition#${isWaiting ? 2 : 3}`, { topic, partition });
  }
}

/** Follows "A broker is down" for each broker that can return. @param {Reader} reader */
export function startOthers(reader) {
  const { cluster } = reader;
  for (const broker of cluster.brokers) {
    const canReturn = !cluster.unformatted.has(broker) && !cluster.removed.has(broker);
    if (canReturn && cluster.stateOf(broker) === 'down')
      reader.goTo('under-replicated-partitions#1', { broker, waits: false });
  }
}

/** @type {(reader: Reader, step: Step) => Row[]} */
const listedWithBroker = (reader, step) =>
  rowsOf(reader.run(step)).filter(({ replicas }) => replicas.includes(reader.values.broker));

/**
 * Repeats a step's command. If that takes long, another broker must be in the way.
 * @type {(holds: (output: string, reader: Reader) => boolean) => (reader: Reader, step: Step) => void}
 */
const repeatUntil = (holds) => (reader, step) => {
  const isDone = () => holds(reader.run(step), reader);
  if (reader.values.waits === false || reader.cluster.until(isDone, 14)) return;
  startOthers(reader);
  assert.ok(reader.cluster.until(isDone, 120), `${step.name} does not end:\n${reader.run(step)}`);
};

/** @type {(reader: Reader, step: Step) => void} */
function checkNoOffline(reader, step) {
  const listed = listedWithBroker(reader, step);
  bringBack(
    reader,
    listed.filter((row) => survivorsOf(reader, row).length > 0),
  );
}

/** Turns them off for the topics of offline partitions. @param {Reader} reader */
function forbidUncleanElections({ cluster }) {
  const setting = 'unclean.leader.election.enable';
  for (const { topic } of cluster.board.partitions.filter(({ leader }) => leader === null))
    if (cluster.type(`kafka-topics.sh --describe --topic ${topic}`).output.includes(`${setting}=true`))
      cluster.type(`kafka-configs.sh --alter --topic ${topic} --add-config ${setting}=false`);
}

/** @typedef {{ broker: number, offset: number, epoch: number }} Log */

/** Runs the step `compare-logs`, and puts the best log first. @type {(reader: Reader, row: Row) => Log[]} */
function compareLogs(reader, row) {
  const logs = survivorsOf(reader, row).map((broker) => {
    const output = reader.runAll(reader.values.comparison, { broker, topic: row.topic, partition: row.partition });
    const [offset = -1, epoch = -1] = (output.match(/\d+/g) ?? []).map(Number);
    return { broker, offset, epoch };
  });
  return logs.sort((a, b) => b.epoch - a.epoch || b.offset - a.offset);
}

/** @param {Log[]} logs The best first. */
const withBestLog = (logs) =>
  logs.filter(({ epoch, offset }) => epoch === logs[0]?.epoch && offset === logs[0]?.offset).map((log) => log.broker);

/** @type {Record<string, (reader: Reader, step: Step) => unknown>} */
export const STEPS = {
  'start-broker'(reader, step) {
    forbidUncleanElections(reader);
    if (reader.cluster.powerless.has(reader.values.broker)) bringBack(reader, listedWithBroker(reader, step));
    reader.run(step, 1);
  },
  'check-no-offline': checkNoOffline,
  'check-has-leaders': checkNoOffline,
  'check-topic-online': (reader, step) => bringBack(reader, rowsOf(reader.run(step))),
  'check-spare'(reader, step) {
    const lacksReplicas = () => rowsOf(reader.run(step)).some(({ isr, replicas }) => isr.length < replicas.length);
    if (lacksReplicas()) startOthers(reader);
    assert.ok(
      reader.cluster.until(() => !lacksReplicas()),
      'The other replicas do not return.',
    );
  },
  'check-all-in-sync'(reader, step) {
    if (rowsOf(reader.runAll(step)).length > 0) startOthers(reader);
    assert.ok(reader.cluster.until(() => rowsOf(reader.runAll(step)).length === 0));
  },
  'check-other-replica'(reader, step) {
    if (rowsOf(reader.run(step)).length > 0) startOthers(reader);
    for (const { topic, replicas } of rowsOf(reader.run(step)).filter((row) => row.replicas.length === 1))
      reader.goTo('offline-partition#1', { topic, broker: replicas[0] });
    assert.ok(reader.cluster.until(() => rowsOf(reader.run(step)).length === 0));
  },
  'check-no-move': (reader, step) => assert.match(reader.run(step), /No partition reassignments/),
  'read-cluster-id'(reader, step) {
    reader.values['cluster-id'] = reader.run(step).split(' ').at(-1)?.trim();
  },
  'check-quorum'(reader, step) {
    const { cluster, values } = reader;
    if (!cluster.voters.includes(values.broker)) return;
    const othersAreCaughtUp = () =>
      quorumRowsOf(reader.run(step)).every(
        ({ id, isVoter, isCaughtUp }) => id === values.broker || !isVoter || isCaughtUp,
      );
    if (!othersAreCaughtUp()) startOthers(reader);
    assert.ok(cluster.until(othersAreCaughtUp), reader.run(step));
  },
  'replace-voter'(reader, step) {
    const { cluster, values } = reader;
    if (!cluster.voters.includes(values.broker)) return;
    const ownRows = () => quorumRowsOf(reader.run(step)).filter(({ id }) => id === values.broker);
    assert.ok(cluster.until(() => ownRows().some(({ isCaughtUp }) => isCaughtUp)));
    const stale = ownRows().find(({ isVoter, isCaughtUp }) => isVoter && !isCaughtUp);
    if (stale === undefined) return;
    const controller = `c${cluster.voters.find((id) => id !== values.broker)}:9093`;
    for (const index of [1, 2]) reader.run(step, index, { controller, 'old-directory-id': stale.directory });
  },
  'raise-retention'(reader, step) {
    // A reader may well paste the example. Source: the default of log.retention.hours is 168.
    const milliseconds = Number(step.prose.match(/\d{6,}/));
    assert.ok(milliseconds > 168 * 3_600_000, 'The example lowers the default retention.');
    reader.run(step, 0, { milliseconds });
  },
  // The model cannot remove one replica's directory. extras/conformance/kafka/real_runbooks follows this step.
  'drop-replica': (reader, step) => reader.run(step),
  'elect-empty'(reader, step) {
    for (const { topic, partition } of listedWithBroker(reader, step).filter(
      (row) => survivorsOf(reader, row).length === 0,
    ))
      reader.run(step, 1, { topic, partition });
  },
  'await-isr': repeatUntil((output, { values: { broker } }) =>
    rowsOf(output).every(({ replicas, isr }) => !replicas.includes(broker) || isr.includes(broker)),
  ),
  'await-controller': (reader, step) =>
    reader.cluster.until(() => reader.cluster.board.quorum?.state === 'active') &&
    assert.match(reader.run(step), /LeaderId/),
  'await-no-move': repeatUntil((output) => !output.includes('payments-0')),
  'verify-plan': repeatUntil((output) => /completed/.test(output) && !/in progress/.test(output)),
  'restore-network': ({ cluster }) => cluster.do('heal all', 'run 2s'),
  'list-replicas'(reader, step) {
    const { topic, partition, replicas } = reader.values;
    assert.match(reader.run(step), new RegExp(`^${topic} ${partition} ${ownRow(reader).replicas}$`, 'm'));
    reader.cluster.terminal.write('moves.txt', `${topic} ${partition} ${replicas}`);
  },
  'add-replicas': (reader, step) => reader.run(step, 0, { 'replication-factor': 3, brokers: reader.cluster.running }),
  'match-minimum'(reader, step) {
    const output = reader.run(step);
    const { factor, minimum } = replicationOf(output);
    if (minimum <= factor) return;
    bringBack(reader, rowsOf(output));
    reader.values['previous-minimum'] = minimum;
    reader.run(step, 1, { 'current-factor': factor });
  },
  'reset-minimum': (reader, step) => reader.values['previous-minimum'] && reader.run(step),
  'replace-replicas': (reader, step) => reader.run(step, 0, { brokers: reader.cluster.running }),
  'write-plan'(reader, step) {
    const { terminal, running } = reader.cluster;
    const allRun = (/** @type {string} */ line) =>
      line
        .split(/[ ,]/)
        .slice(2)
        .every((id) => running.includes(Number(id)));
    terminal.write('moves.txt', terminal.read('moves.txt').split('\n').filter(allRun).join('\n'));
    reader.run(step);
    reader.cluster.type(`echo '${JSON.stringify(JSON.parse(terminal.read('plan.json')))}' > plan.json`);
  },
  'execute-plan'(reader, step) {
    const { cluster } = reader;
    /** @type {{ partitions: { topic: string, partition: number }[] }} */
    const { partitions } = JSON.parse(cluster.terminal.read('plan.json'));
    const current = partitions.flatMap(({ topic, partition }) => cluster.partition(`${topic}-${partition}`).assigned);
    const isOneDown = current.some((id) => !cluster.running.includes(id));
    const edit = (/** @type {string} */ text) => (isOneDown ? text.replace(/ --throttle \S+/, '') : text);
    reader.run(step, 0, { 'bytes-per-second': 10_000_000 }, edit);
  },
  'cancel-plan'(reader, step) {
    for (const { isr, adding } of rowsOf(reader.run(step))) assert.ok(isr.some((id) => !adding.includes(id)));
    reader.run(step, 1);
  },
  'elect-preferred'(reader, step) {
    reader.cluster.do('run 1s');
    reader.run(step);
  },
  'check-no-replicas': (reader, step) => assert.equal(reader.run(step), ''),
  unregister(reader, step) {
    const { cluster, values } = reader;
    if (cluster.stateOf(values.broker) !== 'down') cluster.end('stop', values.broker);
    reader.run(step);
  },
  'stop-consumers': (reader, step) => assert.match(reader.run(step), /has no active members/),
  'find-truncation'(reader, step) {
    const checkpoint = reader.run(step, 0, { broker: ownRow(reader).leader });
    reader.values.offset = checkpoint.split(' ').at(-1);
  },

  // An offline partition.
  'start-eligible'(reader, step) {
    forbidUncleanElections(reader);
    const row = ownRow(reader);
    const intact = survivorsOf(reader, row).filter((id) => !reader.cluster.powerless.has(id));
    for (const broker of intact.filter((id) => row.eligible.includes(id))) reader.run(step, 0, { broker });
    return ownRow(reader).leader === undefined ? 'next' : 'done';
  },
  'compare-logs'(reader, step) {
    reader.values.comparison = step;
    reader.values.logs = compareLogs(reader, ownRow(reader));
  },
  'start-if-best'(reader, step) {
    const { topic, partition, logs } = reader.values;
    for (const broker of withBestLog(logs).filter((id) => reader.cluster.powerless.has(id))) {
      for (const row of rowsOf(reader.run(step)).filter(({ replicas }) => replicas.includes(broker))) {
        const isOffline = reader.cluster.partition(row.name).leader === null;
        if (isOffline && !withBestLog(compareLogs(reader, row)).includes(broker))
          reader.goTo('offline-partition#3', { topic: row.topic, partition: row.partition });
      }
      reader.run(step, 1, { broker });
    }
    if (ownRow(reader).leader === undefined) reader.goTo('offline-partition#3', { topic, partition });
  },
  'start-survivors'(reader, step) {
    const intact = survivorsOf(reader, ownRow(reader)).filter((id) => !reader.cluster.powerless.has(id));
    for (const broker of intact) reader.run(step, 0, { broker });
    return ownRow(reader).leader === undefined ? 'next' : 'done';
  },
  'put-best-first'(reader, step) {
    const { running } = reader.cluster;
    const survivors = reader.values.logs.map(({ broker }) => broker).filter((id) => running.includes(id));
    if (ownRow(reader).replicas.find((id) => survivors.includes(id)) !== survivors[0])
      reader.run(step, 0, { survivors });
  },
  // The test brings the other brokers back at its end.
  afterwards() {},

  // Only unsafe_advice.md has these.
  'start-one-eligible': (reader, step) => reader.run(step, 0, { broker: reader.cluster.pick(ownRow(reader).eligible) }),
  'start-until-led'(reader, step) {
    for (const broker of ownRow(reader).eligible)
      if (ownRow(reader).leader === undefined) reader.run(step, 0, { broker });
  },
};
