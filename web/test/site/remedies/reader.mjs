// @ts-check
// Follows a cause of a runbook as a careful reader would. The order of the steps and the text of each command come from
// the page. steps.mjs has what the prose of a step tells the reader to decide or to do by hand.

import assert from 'node:assert/strict';
import { commandsIn, filledIn } from '../../../../extras/site/runbooks/commands.mjs';
import { runbooksIn } from '../../../../extras/site/runbooks/runbooks.mjs';
import { Harm } from './cluster.mjs';
import { STEPS } from './steps.mjs';

/** @import { Step, Text } from '../../../../extras/site/outline.mjs' */
/** @import { Command } from '../../../../extras/site/runbooks/commands.mjs' */

/** By `runbook#number`. */
export const causes = new Map(
  runbooksIn('en').flatMap(({ name, causes }) => causes.map((cause, index) => [`${name}#${index + 1}`, cause])),
);

/** The model has no machines, so these print nothing. */
const NOT_MODELLED = /^(cp|df|dmesg|grep|iostat|kubectl|ls|nc|pgrep|sar|vmstat|kafka-dump-log.*CreateTime)\b/;
const PATHS = { 'consumer-log': 'log', 'log-dir': '/data', 'server-log': 'log', 'backup-dir': '/backup' };

export class Reader {
  /**
   * @param {import('./cluster.mjs').Cluster} cluster
   * @param {Record<string, any>} values Those of the placeholders. Commands for a machine run on `broker`.
   * @param {Record<string, (reader: Reader, step: Step) => unknown>} byHand The incident's own ways to do a step.
   */
  constructor(cluster, values = {}, byHand = {}) {
    this.cluster = cluster;
    /** @type {Record<string, any>} */
    this.values = { ...PATHS, topic: 'payments', partition: 0, group: 'billing', broker: cluster.victim, ...values };
    this.byHand = byHand;
  }

  /** Runs checks, which must show their marked fields and leave the topics alone. @param {Command[]} commands */
  check(commands) {
    const topics = () => `${this.cluster.board.partitions.map(({ name, assigned }) => `${name}:${assigned}`)}`;
    const before = topics();
    for (const { text, mark } of commands) {
      const lines = text.replace(/<(host|port|pod|gc-log)>/g, '$1').split('\n');
      const output = lines.map((line) => this.#execute(line, this.values).output).join('\n');
      if (mark && !text.includes('| jq')) assert.match(output, new RegExp(mark, 'm'), `${text}\n${output}`);
    }
    if (topics() !== before) throw new Harm('The check has changed the cluster.');
  }

  /** A step returns `done`, `last` to skip to the last step, or anything else to go on. @param {Step[]} steps */
  follow(steps) {
    for (let index = 0; index < steps.length; index++) {
      const step = /** @type {Step} */ (steps[index]);
      const perform = this.byHand[step.name] ?? STEPS[step.name];
      assert.ok(perform || step.fences.length > 0, `Nothing says how to follow the step ${step.name}.`);
      const next = perform ? perform(this, step) : this.runAll(step);
      if (next === 'done') return;
      if (next === 'last') index = steps.length - 2;
    }
  }

  /** Follows a link to another cause. @param {string} key @param {Record<string, unknown>} values */
  goTo(key, values) {
    new Reader(this.cluster, values).follow(causes.get(key)?.steps ?? []);
  }

  /** Runs one command of a step, which must succeed, and returns its output. @param {Text} step */
  run(step, index = 0, values = {}, edit = (/** @type {string} */ text) => text) {
    const text = edit(commandsIn(step.fences).at(index)?.text ?? assert.fail('The step lacks a command.'));
    const { output, failed } = this.#execute(text, { ...this.values, ...values });
    // `grep` fails if it finds nothing.
    assert.ok(!failed || text.includes('| grep'), `${text}\n${output}`);
    return output;
  }

  /** @param {Text} step */
  runAll(step, values = {}) {
    return commandsIn(step.fences)
      .map((_, index) => this.run(step, index, values))
      .join('\n');
  }

  /** @param {string} template @param {Record<string, any>} values */
  #execute(template, values) {
    // The console tells a controller by the name of its file.
    const text = filledIn(template, { 'config-file': `c${values.broker}.properties`, ...values });
    if (/\bawk '/.test(text)) return this.cluster.terminal.run(text, (tool) => this.#outputOf(tool));
    const output = this.#onMachine(text, values.broker);
    return output === undefined ? this.cluster.type(text.replace(/ \| jq .*/, '')) : { output, failed: false };
  }

  /** @param {string} tool */
  #outputOf(tool) {
    const { output, failed } = this.cluster.type(tool);
    assert.ok(!failed, `${tool}\n${output}`);
    return output;
  }

  /** Runs what the console lacks. Returns undefined for any other command. @param {string} text @param {number} id */
  #onMachine(text, id) {
    const { cluster } = this;
    const replica = () => {
      const name = text.match(/\/data\/([\w-]+)\//)?.[1];
      return cluster.partition(name).replicas.find(({ broker }) => broker === id);
    };
    if (NOT_MODELLED.test(text)) return '';
    if (text.startsWith('kafka-dump-log.sh')) {
      const { logEndOffset = 0, epochs = [] } = replica() ?? {};
      const last = epochs.findLast(({ startOffset }) => startOffset < logEndOffset);
      return last ? `lastOffset: ${logEndOffset - 1} partitionLeaderEpoch: ${last.epoch}` : '';
    }
    if (text.endsWith('/leader-epoch-checkpoint'))
      return (replica()?.epochs ?? []).map(({ epoch, startOffset }) => `${epoch} ${startOffset}`).join('\n');
    if (text.startsWith('kafka-storage.sh format')) {
      // Source: Formatter.doFormat; observed on 4.3.1.
      if (!text.includes('--ignore-formatted')) throw new Harm('The tool fails: a directory is already formatted.');
      cluster.unformatted.delete(id);
    } else if (text.startsWith('kafka-server-start.sh')) {
      // Source: KafkaRaftServer.initializeLogDirs; observed on 4.3.1.
      if (cluster.unformatted.has(id) && cluster.stateOf(id) === 'down')
        throw new Harm(`Broker ${id} exits: No meta.properties found.`);
      if (cluster.stateOf(id) === 'down') cluster.start(id);
    } else if (text === 'kafka-server-stop.sh') this.#stop(id);
    else return undefined;
    return '';
  }

  /** @param {number} id */
  #stop(id) {
    const blocked = this.cluster.board.partitions.find(
      ({ isr, assigned, leader, effectiveMinInsyncReplicas: minimum }) =>
        leader !== null && isr.includes(id) && isr.length <= minimum && assigned.length > minimum,
    );
    if (blocked) throw new Harm(`Stopping broker ${id} blocks the writes to ${blocked.name}.`);
    this.cluster.end('stop', id);
    if (this.cluster.voters.includes(id) && !this.cluster.until(() => this.cluster.board.quorum?.state === 'active'))
      throw new Harm(`Stopping node ${id} stops the quorum.`);
  }
}
