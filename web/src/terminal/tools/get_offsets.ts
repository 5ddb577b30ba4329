// kafka-get-offsets. The engine prints every partition's row; the flags select among them. Source: GetOffsetShell.

import { succeeded } from '../cluster';
import { joinLines, splitLines } from '../command';
import { isInteger, JavaException, messageAndTrace } from './java';
import { describePartitions, type TopicPartition, topicFilter } from './metadata';
import { commonFlags, type KafkaTool, type Options } from './tool';

const TIMES = ['latest', 'earliest', 'max-timestamp', 'earliest-local', 'latest-tiered', 'earliest-pending-upload'];
const TERSE = 'org.apache.kafka.tools.TerseException';

type Filter = (partition: TopicPartition) => boolean;

export const getOffsets: KafkaTool = {
  name: 'kafka-get-offsets',
  summary: 'print where logs end or begin',
  runsBare: true,
  flags: {
    topic: { value: 'TOPIC', help: 'A name or a regular expression; all topics without it' },
    time: { value: 'TIME', choices: TIMES, help: 'latest (-1), earliest (-2), max-timestamp (-3), or ms' },
    partitions: { value: '0,1', help: 'Only these partitions' },
    'topic-partitions': { value: 'a:0,b:1-3', help: 'Topics with a partition or a range, its end excluded' },
    'exclude-internal-topics': { help: 'Leave out Kafka’s own topics' },
    ...commonFlags,
  },
  removed: { 'broker-list': 'bootstrap-server' },
  report: (exception, whileParsing) =>
    `Error occurred: ${whileParsing || exception.className === TERSE ? `${exception.message}\n` : messageAndTrace(exception)}`,
  run(options, { cluster, stdout, stderr }) {
    const isWanted = filter(options);
    const time = options.get('time') ?? 'latest';
    if (!TIMES.includes(time) && !/^-?\d+$/.test(time)) {
      const named = TIMES.map((name, n) => `${-1 - n} or ${name}`).join(' / ');
      throw new JavaException(
        TERSE,
        `Malformed time argument ${time}. Please use ${named}, or a specified long format timestamp`,
      );
    }
    const rows = splitLines(
      succeeded(cluster.print(`get-offsets time=${time} exclude-internal=${options.has('exclude-internal-topics')}`)),
    );
    if (!describePartitions(cluster).some(isWanted))
      throw new JavaException(TERSE, 'Could not match any topic-partitions with the specified filters');
    const select = (form: RegExp) =>
      rows.filter((row) => {
        const [, topic, partition] = form.exec(row) ?? [];
        return topic !== undefined && isWanted({ topic, partition: Number(partition) });
      });
    stderr(joinLines(select(/^Skip .*? topic-partition (\S+)-(\d+) /)));
    stdout(joinLines(select(/^([\w.-]+):(\d+):/)));
  },
};

function filter(options: Options): Filter {
  const rules = options.get('topic-partitions')?.split(',').map(rule);
  if (rules !== undefined) {
    if (options.has('topic') || options.has('partitions'))
      throw new JavaException(TERSE, '--topic-partitions cannot be used with --topic or --partitions');
    return (partition) => rules.some((rule) => rule(partition));
  }
  const topics = topicFilter(options.get('topic'));
  const numbers = options.get('partitions')?.split(',');
  if (numbers !== undefined && !numbers.every(isInteger))
    throw new JavaException(
      TERSE,
      `--partitions expects a comma separated list of numeric partition ids, but received: ${numbers}`,
    );
  return ({ topic, partition }) => topics.test(topic) && (numbers?.map(Number).includes(partition) ?? true);
}

function rule(text: string): Filter {
  const [, pattern, from, dash, to] = /^([^:]*)(?::(\d*)(?:(-)(\d*))?)?$/.exec(text) ?? [];
  if (pattern === undefined)
    throw new JavaException(TERSE, `Invalid rule specification: ${text}`).wrappedIn('java.lang.RuntimeException');
  const topics = topicFilter(pattern || undefined);
  const first = Number(from ?? 0);
  const end = to ? Number(to) : from && !dash ? first + 1 : Number.POSITIVE_INFINITY;
  return ({ topic, partition }) => topics.test(topic) && first <= partition && partition < end;
}
