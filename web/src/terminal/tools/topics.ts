// kafka-topics. Source: TopicCommand.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import { succeeded } from '../cluster';
import { type Context, joinLines, splitLines } from '../command';
import { duplicates, illegalArgument, messageAndTrace, parseInteger } from './java';
import { describePartitions, listTopics, topicFilter } from './metadata';
import { isUnmodelledTopicSetting, keepModelled, type Settings, storyWords } from './settings';
import { commonFlags, type KafkaTool, type Options } from './tool';

const ACTIONS = ['list', 'describe', 'create', 'alter', 'delete'] as const;
const PARTITION_FILTERS = [
  'under-replicated-partitions',
  'under-min-isr-partitions',
  'at-min-isr-partitions',
  'unavailable-partitions',
];
const FILTERS = [...PARTITION_FILTERS, 'topics-with-overrides'];

/** The actions that a flag may go with. */
const ALLOWED: Record<string, string[]> = {
  config: ['create'],
  partitions: ['create', 'alter'],
  'replication-factor': ['create'],
  'replica-assignment': ['create', 'alter'],
  ...Object.fromEntries(FILTERS.map((filter) => [filter, ['describe']])),
  'if-exists': ['alter', 'delete', 'describe'],
  'if-not-exists': ['create'],
  'exclude-internal': ['list', 'describe'],
};

export const topics: KafkaTool = {
  name: 'kafka-topics',
  summary: 'list, describe, create, grow and delete topics',
  flags: {
    describe: { help: 'Show leader, replicas and ISR of each partition' },
    list: { help: 'Print the names of topics' },
    create: { help: 'Make a topic' },
    alter: { help: 'Give a topic more partitions' },
    delete: { help: 'Remove topics with their records' },
    topic: { value: 'TOPIC', help: 'A name; except with --create, a regular expression' },
    partitions: { value: 'COUNT', help: 'How many partitions the topic is to have' },
    'replication-factor': { value: 'COUNT', help: 'Copies of each partition' },
    'replica-assignment': { value: '1:2,2:3', help: 'The brokers of each partition, preferred leader first' },
    config: { value: 'NAME=VALUE', settings: 'topic', help: 'A setting of the new topic; may be repeated' },
    'under-replicated-partitions': { help: 'Only partitions with a replica outside the ISR' },
    'under-min-isr-partitions': { help: 'Only partitions whose ISR is below min.insync.replicas' },
    'at-min-isr-partitions': { help: 'Only partitions whose ISR is exactly min.insync.replicas' },
    'unavailable-partitions': { help: 'Only partitions without a leader' },
    'topics-with-overrides': { help: 'Only topics with settings that are not defaults' },
    'topic-id': { value: 'ID', help: 'Describe the topic with this id' },
    'if-exists': { help: 'No error if the topic is missing' },
    'if-not-exists': { help: 'No error if the topic is there already' },
    'exclude-internal': { help: 'Leave out Kafka’s own topics' },
    'delete-config': { value: 'NAME' },
    'partition-size-limit-per-response': { value: 'COUNT' },
    ...commonFlags,
  },
  report: (exception, whileParsing) =>
    whileParsing ? messageAndTrace(exception) : `Error while executing topic command : ${exception.message}\n`,
  run(options, context) {
    const action = options.action(ACTIONS, '--list, --describe, --create, --alter or --delete');
    checkFlags(action, options);
    ({ list, describe, create, alter, delete: remove })[action](options, context);
  },
};

function checkFlags(action: string, options: Options): void {
  if (action === 'describe' && options.has('if-exists') && !options.has('topic') && !options.has('topic-id'))
    options.usageError('--topic or --topic-id is required to describe a topic');
  if (action !== 'list' && action !== 'describe') options.required('topic');
  if (action === 'alter' && options.has('config'))
    options.usageError(
      `Option combination "[[bootstrap-server], [config]]" can't be used with option "[alter]" (To alter topic configurations, the kafka-configs tool can be used.)`,
    );
  if (action === 'alter') options.required('partitions');
  for (const [flag, actions] of Object.entries(ALLOWED)) if (!actions.includes(action)) options.forbid(flag, [action]);
  if (action === 'create') options.forbid('replica-assignment', ['partitions', 'replication-factor']);
  for (const filter of PARTITION_FILTERS) options.forbid(filter, ['topics-with-overrides']);
}

function matching(options: Options, { cluster }: Context): string[] {
  const filter = topicFilter(options.get('topic'));
  return listTopics(cluster, options.has('exclude-internal')).filter((name) => filter.test(name));
}

function existing(options: Options, context: Context): string[] {
  const names = matching(options, context);
  if (names.length === 0 && options.get('topic') && !options.has('if-exists'))
    throw illegalArgument(`Topic '${options.get('topic')}' does not exist as expected`);
  return names;
}

function list(options: Options, context: Context): void {
  context.stdout(joinLines(matching(options, context)));
}

function describe(options: Options, context: Context): void {
  const server = options.get('bootstrap-server');
  const from = context.cluster.board.brokers.some(({ node }) => node === server) ? ` from=${server}` : '';
  const running = context.cluster.board.brokers.find(({ state }) => state === 'running');
  const rows = (only = '') =>
    splitLines(succeeded(context.cluster.print(`describe${from}${only}`), running && notes.askBroker(running.node)));
  const topicOf = (row: string) => /Topic: (\S+)/.exec(row)?.[1];
  const all = rows();
  const id = options.get('topic-id');
  const withId = all.filter((row) => row.includes(`\tTopicId: ${id}\t`)).map(topicOf);
  if (id !== undefined && withId.length === 0 && !options.has('if-exists'))
    throw illegalArgument(`TopicId '${id}' does not exist as expected`);
  const names = new Set(id === undefined ? existing(options, context) : withId);
  // With several filters Kafka prints the rows that pass any of them.
  const filters = FILTERS.filter((filter) => options.has(filter));
  const passing = new Set(filters.length === 0 ? all : filters.flatMap((filter) => rows(` only=${filter}`)));
  context.stdout(joinLines(all.filter((row) => passing.has(row) && names.has(topicOf(row)))));
}

function create(options: Options, context: Context): void {
  const partitions = options.integer('partitions');
  const factor = options.integer('replication-factor');
  const words = [
    quoted(options.required('topic')),
    ...assignment(options, 0),
    ...storyWords(configs(options, context)),
  ];
  if (factor !== undefined && (factor < 1 || factor > 32767))
    throw illegalArgument('The replication factor must be between 1 and 32767 inclusive');
  if (partitions !== undefined && partitions < 1) throw illegalArgument('The partitions must be greater than 0');
  if (partitions !== undefined) words.push(`partitions=${partitions}`);
  if (factor !== undefined) words.push(`replication-factor=${factor}`);
  const output = context.cluster.request(`topic ${words.join(' ')}`);
  context.stdout(
    succeeded(options.has('if-not-exists') ? output.replace(/^Error .* already exists\.\n/m, '') : output),
  );
}

function configs(options: Options, context: Context): Settings {
  const known = context.cluster.settings('topic').map(({ name }) => name);
  const pairs = options.all('config').map((pair): [string, string] => {
    const [name = '', value, more] = pair.split('=').map((part) => part.trim());
    if (!value || more !== undefined)
      throw illegalArgument(
        'requirement failed: Invalid topic config: all configs to be added must be in the format "key=val".',
      );
    if (!known.includes(name) && !isUnmodelledTopicSetting(name))
      throw illegalArgument(`Unknown topic config name: ${name}`);
    return [name, value];
  });
  return keepModelled(new Map(pairs), (name) => known.includes(name), context);
}

/** The flag lists all partitions; the request has only those after the `present` ones. */
function assignment(options: Options, present: number): string[] {
  const written = options.get('replica-assignment');
  if (!written) return [];
  const lists = written.split(',').map((list) => list.split(':').map((id) => parseInteger(id.trim())));
  lists.forEach((ids, n) => {
    if (duplicates(ids).length > 0)
      throw illegalArgument(`Partition replica lists may not contain duplicate entries: ${duplicates(ids)}`);
    if (ids.length !== lists[0]?.length)
      throw illegalArgument(`Partition ${n} has different replication factor: [${ids.join(', ')}]`);
  });
  return [`assignment=${lists.slice(present).join('/')}`];
}

function alter(options: Options, context: Context): void {
  const count = options.integer('partitions');
  const partitions = describePartitions(context.cluster);
  requestForEach(options, context, (name) => {
    const present = partitions.filter(({ topic }) => topic === name).length;
    return ['create-partitions', name, count, ...assignment(options, present)].join(' ');
  });
}

function remove(options: Options, context: Context): void {
  requestForEach(options, context, (name) => `delete-topic ${name}`);
}

/** Kafka asks for all matching topics at once, so a refusal of one does not keep the others from changing. */
function requestForEach(options: Options, context: Context, line: (topic: string) => string): void {
  const outputs = existing(options, context).map((name) => context.cluster.request(line(name)));
  context.stdout(outputs.map((output) => succeeded(output)).join(''));
}
