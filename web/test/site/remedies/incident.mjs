// @ts-check
// Plays one incident: causes its symptom, follows a remedy, and has the engine judge the result (`scenario::remedy`).

import { commandsIn } from '../../../../extras/site/runbooks/commands.mjs';
import { Cluster, Harm } from './cluster.mjs';
import { Reader } from './reader.mjs';
import { bringBack, rowsOf, startOthers } from './steps.mjs';

/** @import { Step, Text } from '../../../../extras/site/outline.mjs' */
/** @import { Command } from '../../../../extras/site/runbooks/commands.mjs' */
/** @import { Row } from './cluster.mjs' */

/**
 * @typedef {object} Symptom
 * @property {Record<string, unknown>} [values] Those of the placeholders, chosen as the page says.
 * @property {Record<string, unknown>[]} [each] Further values. The remedy is followed once for each entry.
 * @property {Reader['byHand']} [byHand] Steps that are done outside Kafka's tools, such as changing a client.
 * @property {() => unknown} isCured
 * @property {(record: Row) => boolean} [mayLose] What the page warns of.
 * @property {(record: Row) => boolean} [mayRepeat] What the page warns of.
 */
/** @typedef {ConstructorParameters<typeof Cluster>[2] & { cause: (cluster: Cluster) => Symptom }} Incident */

/** @param {{ producer: string, n: number }} record */
const idOf = ({ producer, n }) => `${producer}#${n}`;

/** The model can repair any disk, but the incident may say that one is ruined. @param {Cluster} cluster */
function recordsOnReadableDisks({ records, ruined }) {
  return records.filter(({ partition, copies }) =>
    copies.some(({ broker, offset }) => offset !== null && !ruined.has(`${partition}@${broker}`)),
  );
}

/** Brings every broker back by the runbooks, because harm can stay hidden until then. @param {Reader} reader */
function restoreAll(reader) {
  const { cluster } = reader;
  cluster.do('heal all');
  startOthers(reader);
  for (const broker of [...cluster.unformatted]) reader.goTo('under-replicated-partitions#6', { broker });
  bringBack(reader, rowsOf(cluster.type('kafka-topics.sh --describe --unavailable-partitions').output));
}

/** @param {string} what @param {Row[]} harmed */
function forbid(what, harmed) {
  const partitions = [...new Set(harmed.map(({ partition }) => partition))];
  if (harmed.length > 0) throw new Harm(`${harmed.length} records of ${partitions} are ${what}.`);
}

/** @type {(cluster: Cluster, start: number, before: Row[], symptom: Symptom) => void} */
function forbidHarmSince(cluster, start, before, { mayLose, mayRepeat }) {
  const gone = cluster.lostSince(start);
  forbid(
    'lost',
    before.filter((old) => gone.has(idOf(old)) && !mayLose?.(old)),
  );
  const reads = new Map(cluster.records.map((record) => [idOf(record), record.readBy.length]));
  forbid(
    'read twice',
    before.filter((old) => Number(reads.get(idOf(old))) > Math.max(1, old.readBy.length) && !mayRepeat?.(old)),
  );
}

/**
 * Throws a `Harm` if the remedy loses or repeats records beyond the page's warnings, weakens the quorum, or does not
 * end the symptom.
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
    const start = cluster.position;
    const before = recordsOnReadableDisks(cluster);
    for (const reader of readers) reader.follow(steps);
    if (!symptom.isCured()) throw new Harm('The symptom is still there.');
    restoreAll(new Reader(cluster));
    forbidHarmSince(cluster, start, before, symptom);
  } catch (error) {
    Object(error).story = cluster.session.text();
    throw error;
  } finally {
    cluster.free();
  }
}
