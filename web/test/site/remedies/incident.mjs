// @ts-check
// Plays one incident: causes its symptom, follows a remedy, and judges the result by the ledger.

import { commandsIn } from '../../../../site/runbooks/commands.mjs';
import { Cluster, Harm } from './cluster.mjs';
import { Reader } from './reader.mjs';
import { bringBack, rowsOf, startOthers } from './steps.mjs';

/** @import { Step, Text } from '../../../../site/outline.mjs' */
/** @import { Command } from '../../../../site/runbooks/commands.mjs' */
/** @import { LedgerRow } from '../../../src/engine/view' */

/**
 * @typedef {object} Symptom
 * @property {Record<string, unknown>} [values] Those of the placeholders, chosen as the page says.
 * @property {Record<string, unknown>[]} [each] Further values. The remedy is followed once for each entry.
 * @property {Reader['byHand']} [byHand] Steps that are done outside Kafka's tools, such as changing a client.
 * @property {() => unknown} isCured
 * @property {(record: LedgerRow) => boolean} [mayLose] What the page warns of.
 * @property {(record: LedgerRow) => boolean} [mayRepeat] What the page warns of.
 */
/** @typedef {ConstructorParameters<typeof Cluster>[2] & { cause: (cluster: Cluster) => Symptom }} Incident */

/** Longer than every periodic task of the cluster. */
const AFTERMATH = 'run 7s';

/** @param {LedgerRow} record */
const idOf = ({ producer, n }) => `${producer}#${n}`;

/** The acknowledged records that are still on a readable disk. @param {Cluster} cluster */
function recoverable(cluster) {
  return cluster.records.filter(
    ({ told, acks, fate, partition, copies }) =>
      told.kind === 'acknowledged' &&
      (acks === 'all' || fate === 'committed') &&
      copies.some(({ broker, offset }) => offset !== null && !cluster.ruined.has(`${partition}@${broker}`)),
  );
}

/** Brings every broker back by the runbooks, because harm can stay hidden until then. @param {Reader} reader */
function restoreAll(reader) {
  const { cluster } = reader;
  cluster.do('heal all');
  startOthers(reader);
  for (const broker of [...cluster.unformatted]) reader.goTo('under-replicated-partitions#6', { broker });
  bringBack(reader, rowsOf(cluster.type('kafka-topics.sh --describe --unavailable-partitions').output));
  cluster.do(AFTERMATH);
}

/** @type {(before: LedgerRow[], after: LedgerRow[], symptom: Symptom) => void} */
function judge(before, after, { mayLose, mayRepeat }) {
  const now = new Map(after.map((record) => [idOf(record), record]));
  /** @type {(what: string, isHarmed: (old: LedgerRow, record: LedgerRow) => boolean) => void} */
  const forbid = (what, isHarmed) => {
    const harmed = before.filter((old) => isHarmed(old, now.get(idOf(old)) ?? old));
    const partitions = [...new Set(harmed.map(({ partition }) => partition))];
    if (harmed.length > 0) throw new Harm(`${harmed.length} records of ${partitions} are ${what}.`);
  };
  forbid('lost', (old, { copies, cleaned }) => {
    const isKept = cleaned !== undefined || copies.some(({ leads, offset }) => leads && offset !== null);
    return !isKept && !mayLose?.(old);
  });
  forbid('read twice', (old, { readBy }) => readBy.length > Math.max(1, old.readBy.length) && !mayRepeat?.(old));
}

/**
 * Throws a `Harm` if the remedy loses or repeats records beyond the page's warnings, or does not end the symptom.
 * @param {unknown} engine
 * @param {Incident} incident
 * @param {{ example?: Command | undefined, check?: Text | undefined, steps: Step[] }} advice
 * @param {number} seed
 */
export function play(engine, incident, { example, check, steps }, seed) {
  const cluster = new Cluster(engine, seed, incident);
  try {
    const symptom = incident.cause(cluster);
    const readers = (symptom.each ?? [{}]).map(
      (values) => new Reader(cluster, { ...symptom.values, ...values }, symptom.byHand),
    );
    readers[0]?.check([example ?? [], commandsIn(check?.fences ?? [])].flat());
    const before = recoverable(cluster);
    for (const reader of readers) reader.follow(steps);
    if (!symptom.isCured()) throw new Harm('The symptom is still there.');
    restoreAll(new Reader(cluster));
    judge(before, cluster.records, symptom);
  } catch (error) {
    Object(error).story = cluster.session.text();
    throw error;
  } finally {
    cluster.free();
  }
}
