// kafka-transactions. Source: TransactionsCommand.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import type { Cluster } from '../cluster';
import { Failure, refusal } from '../command';
import { argument, numberArgument, reportAs, subcommand } from './subcommands';
import { commonFlags, type KafkaTool, type Options } from './tool';

const FLAGS_OF = {
  list: ['duration-filter', 'transactional-id-pattern'],
  describe: ['transactional-id'],
  'describe-producers': ['broker-id', 'topic', 'partition'],
  abort: ['topic', 'partition', 'start-offset', 'producer-id', 'producer-epoch', 'coordinator-epoch'],
  'find-hanging': ['broker-id', 'max-transaction-timeout', 'topic', 'partition'],
  forceTerminateTransaction: ['transactionalId'],
};

export const transactions: KafkaTool = {
  name: 'kafka-transactions',
  summary: 'list and describe transactions, find and abort hanging ones',
  subcommands: Object.keys(FLAGS_OF),
  flags: {
    'transactional-id': { value: 'TRANSACTIONAL-ID', help: 'With describe' },
    topic: { value: 'TOPIC', help: 'With describe-producers, find-hanging and abort' },
    partition: { value: 'NUMBER', help: 'Of that topic' },
    'broker-id': { value: 'BROKER', help: "Ask this broker's replicas" },
    'start-offset': { value: 'OFFSET', help: 'With abort: where the transaction starts' },
    'max-transaction-timeout': {
      value: 'MINUTES',
      help: 'With find-hanging: how long it must have been idle; 15 without it',
    },
    'duration-filter': { value: 'MS', help: 'With list: only transactions that began longer ago' },
    transactionalId: { value: 'TRANSACTIONAL-ID', help: 'With forceTerminateTransaction' },
    'transactional-id-pattern': { value: 'REGEX' },
    'producer-id': { value: 'ID' },
    'producer-epoch': { value: 'EPOCH' },
    'coordinator-epoch': { value: 'EPOCH' },
    ...commonFlags,
    help: { ...commonFlags.help, short: 'h' },
    version: { ...commonFlags.version, short: 'v' },
  },
  report: reportAs('kafka-transactions.sh'),
  run(options, { cluster, stdout }) {
    const output = outputOf(options, cluster);
    // On success the tool prints a table or nothing.
    if (output !== '' && !output.includes('\t')) throw new Failure(output);
    stdout(output);
  },
};

function outputOf(options: Options, cluster: Cluster): string {
  const action = subcommand(options, FLAGS_OF);
  const line = (...words: string[]) => ['kafka-transactions', action, ...words].filter(Boolean).join(' ');
  const optional = (flag: string, prefix = `${flag}=`) =>
    options.has(flag) ? prefix + numberArgument(options, `--${flag}`) : '';
  const partition = () => quoted(`${argument(options, '--topic')}-${numberArgument(options, '--partition')}`);
  const broker = optional('broker-id', 'broker=b');
  switch (action) {
    case 'list': {
      const least = options.has('duration-filter') ? numberArgument(options, '--duration-filter', 'Long') : -1;
      return cluster.print(line(least < 0 ? '' : `duration-filter=${least}ms`));
    }
    case 'describe':
      return cluster.print(line(quoted(argument(options, '--transactional-id'))));
    case 'describe-producers':
      return cluster.print(line(partition(), broker));
    case 'find-hanging': {
      const topic = options.has('topic') ? `topic=${quoted(argument(options, '--topic'))}` : '';
      return cluster.print(line(topic, optional('partition'), broker, optional('max-transaction-timeout')));
    }
    case 'abort':
      return cluster.request(line(partition(), `start-offset=${startOffset(options)}`));
    case 'forceTerminateTransaction':
      return cluster.request(`kafka-transactions force-terminate ${quoted(argument(options, '--transactionalId'))}`);
  }
}

function startOffset(options: Options): number {
  if (options.has('start-offset')) return numberArgument(options, '--start-offset', 'Long');
  if (options.has('producer-id')) throw refusal(notes.notModelled('abort without --start-offset'));
  throw new Failure(
    'The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)\n',
  );
}
