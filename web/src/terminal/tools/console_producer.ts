// kafka-console-producer: a producer of the run, which sends each line of input as a record. Source: ConsoleProducer.

import { notes } from '../../text/terminal';
import { SECOND } from '../cluster';
import { type Context, type Job, refusal, splitLines } from '../command';
import { inSeries, LineReader, READER_PROPERTIES } from './line_reader';
import { autoCreate } from './metadata';
import { clientSettings, keepModelled, properties } from './settings';
import { commonFlags, type KafkaTool, type Options } from './tool';

/** Flags that are another name for a producer setting, and win over it. */
const SETTING_FLAGS = Object.entries({
  'request-required-acks': 'acks',
  timeout: 'linger.ms',
  'request-timeout-ms': 'request.timeout.ms',
  'message-send-max-retries': 'retries',
  'retry-backoff-ms': 'retry.backoff.ms',
  'batch-size': 'batch.size',
  'max-partition-memory-bytes': 'batch.size',
  'metadata-expiry-ms': 'metadata.max.age.ms',
  'max-block-ms': 'max.block.ms',
});
/** Each becomes a line of the story and of every link to it. */
const MAX_LINES = 500;
/** The defaults of max.block.ms and delivery.timeout.ms together: by then every record has its answer. */
const FLUSH_TIMEOUT = 180 * SECOND;

export const consoleProducer: KafkaTool = {
  name: 'kafka-console-producer',
  summary: 'send each line as a record',
  flags: {
    topic: { value: 'TOPIC', help: 'Where records go' },
    ...commonFlags,
    'command-property': { value: 'NAME=VALUE', settings: 'producer', help: 'A producer setting, such as acks=1' },
    'command-config': { value: 'FILE', help: 'Producer settings from a properties file' },
    'reader-property': {
      value: 'NAME=VALUE',
      choices: READER_PROPERTIES.map((name) => `${name}=`),
      help: 'How lines are read: parse.key=true, key.separator=:',
    },
    'reader-config': { value: 'FILE', help: 'Reader properties from a file' },
    sync: { help: 'Wait for each record’s answer before the next' },
    ...Object.fromEntries(SETTING_FLAGS.map(([flag, setting]) => [flag, { value: 'VALUE', help: `Sets ${setting}` }])),
    'producer-property': { value: 'NAME=VALUE', replacedBy: 'command-property' },
    'producer.config': { value: 'FILE', replacedBy: 'command-config' },
    property: { value: 'NAME=VALUE', replacedBy: 'reader-property' },
    'compression-codec': { value: '[CODEC]' },
    'line-reader': { value: 'CLASS' },
    'max-memory-bytes': { value: 'BYTES' },
    'socket-buffer-size': { value: 'BYTES' },
  },
  removed: { 'broker-list': 'bootstrap-server' },
  report: (exception) => (exception.isOptionError ? `${exception.message}\n` : exception.trace),
  run(options, context) {
    const topic = options.required('topic');
    context.stdout(options.replaceDeprecated('Warning:', (old, current) => `--${current} and --${old}`));
    const producer = start(topic, options, context);
    if (context.stdin === null) {
      context.note(notes.producing);
      context.keepRunning(producer);
      return;
    }
    try {
      producer.input?.(splitLines(context.stdin));
    } finally {
      producer.stop();
    }
  },
};

function start(topic: string, options: Options, context: Context): Job {
  const { cluster } = context;
  const settings = properties('command', options, context);
  for (const [flag, setting] of SETTING_FLAGS) if (options.has(flag)) settings.set(setting, options.required(flag));
  const reader = new LineReader(
    keepModelled(properties('reader', options, context), (name) => READER_PROPERTIES.includes(name), context),
  );
  const name = cluster.freeName('console-producer');
  cluster.act(['console-producer', name, ...clientSettings(settings, 'producer', context)].join(' '));

  const linger = Math.min(SECOND, Number(settings.get('linger.ms') ?? 1000) * 1000);
  const state = () => cluster.board.producers.find(({ node }) => node === name);
  const flush = () => cluster.waitUntil(() => !state()?.waiting && !state()?.inFlight, FLUSH_TIMEOUT);
  const output = () => cluster.tryPrint(`print ${name}`)?.output ?? '';
  return {
    output,
    input(lines) {
      const isSync = options.has('sync');
      const all = reader.canReadSeries && !isSync ? inSeries(lines) : lines.flatMap((line) => inSeries([line]));
      if (all.length > MAX_LINES) throw refusal(notes.tooLarge('lines of records', MAX_LINES));
      if (all.length > 0) autoCreate(topic, context);
      const unsent: string[] = [];
      try {
        for (const series of all) {
          unsent.push(`produce ${topic} ${reader.read(series)} acks=${state()?.acks} from=${name}`);
          if (!isSync) continue;
          cluster.act(...unsent.splice(0));
          flush();
        }
      } finally {
        // As in Kafka, the lines before a malformed one are sent.
        cluster.act(...unsent);
      }
      // In slow motion a second of lingering is a long time in which nothing moves.
      if (all.length > 0 && !isSync) cluster.goTo(cluster.time + linger);
    },
    stop() {
      const isFlushed = flush();
      context.stderr(output());
      if (isFlushed) cluster.act(`close ${name}`);
      else context.note(notes.stillSending);
    },
  };
}
