// kafka-reassign-partitions. Source: ReassignPartitionsCommand.

import { notes } from '../../text/terminal';
import { succeeded } from '../cluster';
import { type Context, refusal } from '../command';
import { commandFailed, duplicates, executionException, messageAndTrace, parseInteger } from './java';
import { readJson } from './json_file';
import { describePartitions, partitionName, type TopicPartition } from './metadata';
import { commonFlags, controllerFlag, type KafkaTool, noteIgnored, type Options } from './tool';

const PLAN = 'reassignment-json-file';
const TOPICS = 'topics-to-move-json-file';
const PERMITTED = {
  generate: [TOPICS, 'broker-list', 'disable-rack-aware'],
  execute: [
    PLAN,
    'additional',
    'throttle',
    'replica-alter-log-dirs-throttle',
    'timeout',
    'disallow-replication-factor-change',
  ],
  verify: [PLAN, 'preserve-throttles'],
  cancel: [PLAN, 'preserve-throttles', 'timeout', 'bootstrap-controller'],
  list: ['bootstrap-controller'],
};
/** The end of the output of --verify, which --cancel has too. */
const CLEARING_THROTTLES = /^Clearing .*/ms;

interface Move extends TopicPartition {
  brokers: number[];
}

export const reassignPartitions: KafkaTool = {
  name: 'kafka-reassign-partitions',
  summary: 'move partitions between brokers',
  flags: {
    execute: { help: 'Start the moves of a plan' },
    verify: { help: 'Say which moves of a plan are complete' },
    cancel: { help: 'Take back the moves of a plan that are under way' },
    list: { help: 'Show the moves under way' },
    generate: { help: 'Propose a plan, without starting it' },
    [PLAN]: { value: 'FILE', choices: ['plan.json'], help: 'The plan; a new name opens an editor' },
    [TOPICS]: { value: 'FILE', choices: ['topics.json'], help: 'The topics to propose a plan for' },
    'broker-list': { value: '1,2,3', help: 'The brokers that a proposed plan uses' },
    additional: { help: 'Start although other moves are under way' },
    'disallow-replication-factor-change': { help: 'Refuse a move that changes the number of copies' },
    'preserve-throttles': { help: 'Skip the clearing of throttles' },
    'disable-rack-aware': {},
    throttle: { value: 'BYTES' },
    'replica-alter-log-dirs-throttle': { value: 'BYTES' },
    timeout: { value: 'MS' },
    ...commonFlags,
    ...controllerFlag,
  },
  report: (exception, whileParsing) =>
    whileParsing ? `Exception in thread "main" ${exception.trace}` : `Error: ${messageAndTrace(exception)}`,
  run(options, context) {
    const action = options.action(['generate', 'execute', 'verify', 'cancel', 'list']);
    const other = options.names.find(
      (name) => !(name === action || name in commonFlags || PERMITTED[action].includes(name)),
    );
    if (other !== undefined) options.usageError(`Option "[${other}]" can't be used with action "[${action}]"`);
    const list = () => context.cluster.print('reassign list');
    context.stdout(succeeded({ generate, execute, verify, cancel, list }[action](options, context)));
  },
};

function generate(options: Options, context: Context): string {
  const path = options.required(TOPICS);
  const brokers = options.required('broker-list').split(',').map(parseInteger);
  if (duplicates(brokers).length > 0)
    throw commandFailed(`Broker list contains duplicate entries: [${duplicates(brokers).join(', ')}]`);
  const file = readJson(path, { list: 'topics', draft: ({ topic }) => ({ topic }) }, context).checkVersion();
  const topics = (file.optional('topics')?.items() ?? []).map((item) => item.field('topic').string());
  if (duplicates(topics).length > 0)
    throw commandFailed(`List of topics to reassign contains duplicate entries: [${duplicates(topics).join(', ')}]`);
  checkExistence(topics, [], context);
  // The tool leaves out ids that the cluster does not have.
  const known = brokers.filter((id) => context.cluster.board.brokers.some((broker) => broker.id === id));
  return context.cluster.print(`reassign generate ${topics.join(' ')} brokers=${known.length > 0 ? known : brokers}`);
}

function readPlan(options: Options, context: Context): Move[] {
  const file = readJson(
    options.required(PLAN),
    { list: 'partitions', draft: ({ topic, partition, replicas }) => ({ topic, partition, replicas }) },
    context,
  );
  let namesDirectories = false;
  const plan = (file.checkVersion().optional('partitions')?.items() ?? []).map((item) => {
    const partition = item.topicPartition();
    const brokers = item
      .field('replicas')
      .items()
      .map((id) => id.integer());
    const directories =
      item
        .optional('log_dirs')
        ?.items()
        .map((path) => path.string()) ?? brokers.map(() => 'any');
    if (directories.length !== brokers.length)
      throw commandFailed(
        `Size of replicas list [${brokers.join(', ')}] is different from size of log dirs list [${directories.join(', ')}] for partition ${partitionName(partition)}`,
      );
    namesDirectories ||= directories.some((path) => path !== 'any');
    return { ...partition, brokers };
  });
  if (namesDirectories) noteIgnored(context, ['log_dirs']);
  if (options.has('execute')) {
    checkPlan(plan);
    checkExistence(
      plan.map(({ topic }) => topic),
      plan,
      context,
    );
  } else if (plan.length === 0) throw refusal(notes.emptyFile);
  return plan;
}

function checkPlan(plan: Move[]): void {
  if (plan.length === 0) throw commandFailed('Partition reassignment list cannot be empty');
  if (plan.some(({ brokers }) => brokers.length === 0)) throw commandFailed('Partition replica list cannot be empty');
  const twice = duplicates(plan.map(partitionName));
  if (twice.length > 0) throw commandFailed(`Partition reassignment contains duplicate topic partitions: ${twice}`);
  const repeated = plan
    .filter(({ brokers }) => duplicates(brokers).length > 0)
    .map((move) => `${partitionName(move)} contains multiple entries for ${duplicates(move.brokers)}`);
  if (repeated.length > 0)
    throw commandFailed(`Partition replica lists may not contain duplicate entries: ${repeated.join('. ')}`);
}

function checkExistence(topics: string[], partitions: TopicPartition[], { cluster }: Context): void {
  if (topics.length === 0) throw refusal(notes.emptyFile);
  const known = describePartitions(cluster);
  const [knownTopics, knownNames] = [new Set(known.map(({ topic }) => topic)), new Set(known.map(partitionName))];
  const topic = topics.find((topic) => !knownTopics.has(topic));
  const missing = partitions.map(partitionName).filter((name) => !knownNames.has(name));
  if (topic === undefined && missing.length === 0) return;
  const message = topic === undefined ? `Unable to find partition: ${missing.join(', ')}` : `Topic ${topic} not found.`;
  throw executionException('UnknownTopicOrPartitionException', message);
}

function planWords(plan: Move[]): string {
  return plan.map((move) => `${partitionName(move)}=${move.brokers}`).join(' ');
}

function execute(options: Options, context: Context): string {
  const line = `reassign plan ${planWords(readPlan(options, context))} additional=${options.has('additional')}`;
  const keepsFactor = options.has('disallow-replication-factor-change');
  return context.cluster.request(keepsFactor ? `${line} allow-replication-factor-change=false` : line);
}

function verify(options: Options, context: Context): string {
  const output = context.cluster.print(`reassign verify ${planWords(readPlan(options, context))}`);
  return options.has('preserve-throttles') ? output.replace(CLEARING_THROTTLES, '') : output;
}

function cancel(options: Options, context: Context): string {
  const plan = readPlan(options, context);
  const output = succeeded(context.cluster.request(`reassign cancel ${plan.map(partitionName).join(' ')}`));
  if (options.has('preserve-throttles')) return output;
  return output + (CLEARING_THROTTLES.exec(context.cluster.print(`reassign verify ${planWords(plan)}`))?.[0] ?? '');
}
