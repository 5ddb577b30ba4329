// kafka-console-consumer: a consumer of the run. Without --group it joins none, and is assigned all partitions itself.
// Source: ConsoleConsumer, ConsoleConsumerOptions, DefaultMessageFormatter.

import { topicsOf } from '../../model/partition_name';
import { notes } from '../../text/terminal';
import { type Cluster, SECOND } from '../cluster';
import { type Context, Failure, type Job, joinLines, refusal, splitLines } from '../command';
import { autoCreate, describePartitions, partitionName, topicFilter } from './metadata';
import { clientSettings, isTrue, keepModelled, properties, type Settings } from './settings';
import { commonFlags, type KafkaTool, type Options } from './tool';

const FIELDS = ['key', 'offset', 'partition', 'timestamp', 'headers', 'epoch', 'value'].map((name) => `print.${name}`);
/** How often the console waits for the records to cease before it gives the prompt back. */
const MAX_WAITS = 5;
/** Longer than a first rebalance, and than two heartbeats of the consumer protocol. */
const JOIN_WAIT = 12 * SECOND;

export const consoleConsumer: KafkaTool = {
  name: 'kafka-console-consumer',
  summary: 'print records as they become readable',
  flags: {
    topic: { value: 'TOPIC', help: 'What to read' },
    'from-beginning': { help: 'Start at the oldest record, not after the newest' },
    'max-messages': { value: 'COUNT', help: 'End after so many records' },
    'timeout-ms': { value: 'MS', help: 'End when no record comes for so long' },
    partition: { value: 'NUMBER', help: 'Read only this partition' },
    offset: { value: 'OFFSET', choices: ['earliest', 'latest'], help: 'Where to start in that partition' },
    include: { value: 'REGEX', help: 'Read all topics that match now' },
    'isolation-level': {
      value: 'LEVEL',
      choices: ['read_committed', 'read_uncommitted'],
      help: 'Sets isolation.level',
    },
    'formatter-property': {
      value: 'NAME=VALUE',
      choices: [...FIELDS.map((name) => `${name}=true`), 'key.separator='],
      help: 'What is printed: print.key=true, print.offset=true',
    },
    'formatter-config': { value: 'FILE', help: 'Formatter properties from a file' },
    ...commonFlags,
    'command-property': {
      value: 'NAME=VALUE',
      settings: 'consumer',
      help: 'A consumer setting, such as client.rack=a',
    },
    'command-config': { value: 'FILE', help: 'Consumer settings from a properties file' },
    'consumer-property': { value: 'NAME=VALUE', replacedBy: 'command-property' },
    'consumer.config': { value: 'FILE', replacedBy: 'command-config' },
    property: { value: 'NAME=VALUE', replacedBy: 'formatter-property' },
    group: { value: 'GROUP', help: 'Join this group, and go on from its saved offsets' },
    formatter: { value: 'CLASS' },
    'key-deserializer': { value: 'CLASS' },
    'value-deserializer': { value: 'CLASS' },
    'skip-message-on-error': {},
    'enable-systest-events': {},
  },
  removed: { whitelist: 'include', 'new-consumer': 'bootstrap-server' },
  report: (exception) => (exception.isOptionError ? `${exception.message}\n` : exception.trace),
  run(options, context) {
    checkFlags(options);
    context.stdout(options.replaceDeprecated('Option', (old, current) => `--${old} and --${current}`));
    const timeout = options.integer('timeout-ms') ?? -1;
    const consumer = start(options, context);
    const hasCeased = readUntilQuiet(consumer, timeout < 0 ? SECOND : timeout * 1000, context);
    const hasEnded = consumer.isDone?.() || (hasCeased && timeout >= 0);
    if (hasEnded || context.isPiped) consumer.stop();
    else context.keepRunning(consumer);
    if (!hasEnded && context.isPiped) context.note(notes.consumerEnded);
  },
};

function checkFlags(options: Options): void {
  const has = (name: string) => options.has(name);
  const start = options.get('offset') ?? 'latest';
  const mistakes: [boolean, string][] = [
    [has('topic') === has('include'), 'Exactly one of the following arguments is required: [topic], [include]'],
    [has('partition') && !has('topic'), 'The topic is required when partition is specified.'],
    [has('offset') && !has('partition'), 'The partition is required when offset is specified.'],
    [has('offset') && has('from-beginning'), 'Options from-beginning and offset cannot be specified together.'],
    [
      !/^(earliest|latest|\d+)$/i.test(start),
      `The provided offset value '${start}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.`,
    ],
  ];
  for (const [isMade, message] of mistakes) if (isMade) options.usageError(message);
}

function consumerSettings(options: Options, context: Context): Settings {
  const settings = properties('command', options, context);
  const [group, other] = new Set([options.get('group'), settings.get('group.id')].filter((id) => id !== undefined));
  if (other !== undefined)
    options.usageError(
      `The group ids provided in different places (directly using '--group', via '--consumer-property', or via '--consumer.config') do not match. Detected group ids: '${group}', '${other}'`,
    );
  if (group !== undefined && options.has('partition'))
    options.usageError('Options group and partition cannot be specified together.');
  if (group !== undefined) settings.set('group.id', group);
  if (options.has('isolation-level')) settings.set('isolation.level', options.required('isolation-level'));
  if (!options.has('from-beginning')) return settings;
  const reset = settings.get('auto.offset.reset') ?? 'earliest';
  if (reset !== 'earliest')
    throw new Failure(
      `Can't simultaneously specify --from-beginning and 'auto.offset.reset=${reset}', please remove one option\n`,
    );
  return settings.set('auto.offset.reset', reset);
}

function partitionsToRead(options: Options, context: Context): string[] {
  const [topic, number] = [options.get('topic'), options.integer('partition')];
  const included = topicFilter(options.get('include'));
  if (topic !== undefined) autoCreate(topic, context);
  const partitions = describePartitions(context.cluster)
    .filter((found) => (topic === undefined ? included.test(found.topic) : found.topic === topic))
    .filter(({ partition }) => number === undefined || partition === number);
  if (partitions.length > 0) return partitions.map(partitionName);
  throw refusal(
    topic === undefined ? notes.noMatch(options.required('include')) : notes.noPartition(`${topic}-${number ?? 0}`),
  );
}

function start(options: Options, context: Context): Job {
  const { cluster } = context;
  const settings = consumerSettings(options, context);
  const most = options.integer('max-messages') ?? -1;
  const partitions = partitionsToRead(options, context);
  // With --partition the tool seeks by itself, whatever auto.offset.reset says.
  const fromStart = options.has('partition')
    ? options.has('from-beginning')
    : settings.get('auto.offset.reset') === 'earliest';
  const from = options.get('offset')?.toLowerCase() ?? (fromStart ? 'earliest' : 'latest');
  const name = cluster.freeName('console-consumer');
  cluster.act(['consumer', name, ...clientSettings(settings, 'consumer', context)].join(' '));
  if (settings.has('group.id')) join(name, partitions, cluster);
  else cluster.act(...partitions.map((partition) => `consume ${partition} from=${from} by=${name}`));

  const formatted = formatter(name, options, context);
  const records = () => formatted().slice(0, most < 0 ? undefined : most);
  const total = (count: number) => `Processed a total of ${count} messages\n`;
  return {
    output() {
      const read = records();
      return joinLines(read) + (read.length === most ? total(most) : '');
    },
    isDone: () => records().length === most,
    stop() {
      const read = records();
      context.stdout(joinLines(read));
      context.stderr(total(read.length));
      const commits = settings.has('group.id') && isTrue(settings.get('enable.auto.commit') ?? 'true');
      if (commits && options.has('topic')) giveBackUnprinted(name, options.required('topic'), read.length, cluster);
      close(name, cluster);
    },
  };
}

const isMember = (name: string, { board }: Cluster) =>
  (board.groups ?? []).some(({ members }) => members.some(({ node, listed }) => node === name && listed));

/** A spare member gets no partition, and takes the whole wait. */
function join(name: string, partitions: string[], cluster: Cluster): void {
  cluster.act(`subscribe ${topicsOf(partitions).join(' ')} by=${name}`);
  cluster.waitUntil(
    () => cluster.board.consumers.some(({ node, partitions }) => node === name && partitions.length > 0),
    JOIN_WAIT,
  );
}

/**
 * With --max-messages the consumer may have read more than the tool printed. Kafka's tool seeks back before it closes; here it
 * commits those offsets, and leaves without another commit. Source: ConsumerWrapper.resetUnconsumedOffsets.
 */
function giveBackUnprinted(name: string, topic: string, printed: number, cluster: Cluster): void {
  const unprinted = splitLines(
    cluster.print(`print ${name} print.partition=true print.offset=true print.value=false`),
  ).slice(printed);
  if (unprinted.length === 0) return;
  // Reversed, so that each partition's first record wins.
  const firsts = new Map(unprinted.reverse().map((line) => line.match(/\d+/g) as [string, string]));
  for (const what of ['', ...[...firsts].map(([number, first]) => ` ${topic}-${number} offset=${first}`)]) {
    cluster.act(`commit${what} by=${name}`);
    cluster.goTo(cluster.time + SECOND / 10);
  }
  cluster.act(`unsubscribe by=${name}`);
}

function close(name: string, cluster: Cluster): void {
  cluster.act(`close ${name}`);
  cluster.waitUntil(() => !isMember(name, cluster), JOIN_WAIT);
}

/** Gives the lines that a consumer has printed. The engine separates fields by tabs. */
function formatter(consumer: string, options: Options, context: Context): () => string[] {
  const given = keepModelled(
    properties('formatter', options, context),
    (name) => [...FIELDS, 'key.separator'].includes(name),
    context,
  );
  const fields = FIELDS.filter((name) => isTrue(given.get(name) ?? String(name === 'print.value')));
  const line = ['print', consumer, ...FIELDS.map((name) => `${name}=${fields.includes(name)}`)].join(' ');
  const separator = given.get('key.separator') ?? '\t';
  return () =>
    splitLines(context.cluster.tryPrint(line)?.output ?? '').map((record) => {
      let field = 0;
      return record.replaceAll('\t', (tab) => (++field < fields.length ? separator : tab));
    });
}

/** Lets model time pass until no record has come for `quiet` µs. False if they keep coming. */
function readUntilQuiet(consumer: Job, quiet: number, { cluster }: Context): boolean {
  for (let waits = 0; waits < MAX_WAITS; waits++) {
    const before = consumer.output();
    if (cluster.waitUntil(() => consumer.isDone?.() === true, quiet) || consumer.output() === before) return true;
  }
  return false;
}
