// Settings given as flags or in properties files, and which of them reach the engine.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import { baseName, type Context, splitLines } from '../command';
import { noteIgnored, type Options } from './tool';

export type Settings = Map<string, string>;

/** Kafka's other topic settings. A name that is neither here nor in the engine is a mistake. Source: LogConfig. */
const UNMODELLED_TOPIC_SETTINGS = `cleanup.policy compression.gzip.level compression.lz4.level compression.type
  compression.zstd.level delete.retention.ms file.delete.delay.ms flush.ms follower.replication.throttled.replicas
  index.interval.bytes leader.replication.throttled.replicas local.retention.bytes local.retention.ms max.compaction.lag.ms
  message.timestamp.after.max.ms message.timestamp.before.max.ms message.timestamp.type min.cleanable.dirty.ratio
  min.compaction.lag.ms preallocate remote.log.copy.disable remote.log.delete.on.disable remote.storage.enable retention.bytes
  retention.ms segment.bytes segment.index.bytes segment.jitter.ms segment.ms`.split(/\s+/);

export function isUnmodelledTopicSetting(name: string): boolean {
  return UNMODELLED_TOPIC_SETTINGS.includes(name);
}

/** What a topic setting is called among a broker's settings. Source: ServerTopicConfigSynonyms. */
export function brokerName(name: string): string {
  return { 'flush.messages': 'log.flush.interval.messages', 'max.message.bytes': 'message.max.bytes' }[name] ?? name;
}

export function parseProperties(text: string): Settings {
  const lines = splitLines(text.replace(/\\\n\s*/g, ''));
  const pairs = lines.map((line) => /^\s*([^#!\s=:][^\s=:]*)\s*[=:]?\s*(.*)$/.exec(line.trimEnd()));
  return new Map(pairs.flatMap((pair) => (pair === null ? [] : [[pair[1] ?? '', pair[2] ?? '']])));
}

/** The file of `--PREFIX-config`, overridden by each `--PREFIX-property name=value`. */
export function properties(prefix: string, options: Options, { files, note }: Context): Settings {
  const path = options.get(`${prefix}-config`);
  const text = path === undefined ? '' : files.get(baseName(path));
  // Such a file mostly holds credentials, which nothing here needs.
  if (text === undefined) note(notes.noProperties(path ?? ''));
  const settings = parseProperties(text ?? '');
  for (const pair of options.all(`${prefix}-property`)) {
    const [name = '', ...value] = pair.split('=');
    settings.set(name, value.join('='));
  }
  return settings;
}

/** Keeps the settings that are modelled, and names the others in a note. */
export function keepModelled(settings: Settings, isModelled: (name: string) => boolean, context: Context): Settings {
  noteIgnored(
    context,
    [...settings.keys()].filter((name) => !isModelled(name)),
  );
  return new Map([...settings].filter(([name]) => isModelled(name)));
}

export function clientSettings(settings: Settings, scope: 'producer' | 'consumer', context: Context): string[] {
  const known = context.cluster.settings(scope).map(({ name }) => name);
  return storyWords(keepModelled(settings, (name) => known.includes(name), context));
}

export function storyWords(settings: Settings): string[] {
  return [...settings].map(([name, value]) => `${name}=${quoted(value)}`);
}

export function isTrue(value: string | undefined): boolean {
  return value?.trim().toLowerCase() === 'true';
}
