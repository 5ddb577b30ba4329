// Completion of the word before the cursor: tools, flags, topics, brokers, settings, files and story commands.

import { type Context, splitLines } from './command';
import { builtins } from './shell/builtins';
import { PROMPT, programName } from './shell/pasted';
import { tools } from './tools/all';
import { brokerName } from './tools/settings';
import type { Flag, KafkaTool } from './tools/tool';

type Known = Pick<Context, 'cluster' | 'files'>;

export interface Candidate {
  text: string;
  help?: string;
}

export interface Completion {
  /** Where the text begins that a candidate replaces. */
  from: number;
  candidates: Candidate[];
}

const plain = (texts: Iterable<string>): Candidate[] => [...new Set(texts)].map((text) => ({ text }));

export function complete(before: string, known: Known): Completion {
  const command =
    before
      .replace(/\\\n/g, ' ')
      .split(/[|;&\n]/)
      .at(-1) ?? '';
  const words = command.replace(PROMPT, '').trimStart().split(/\s+/);
  const [, attachedTo, last = ''] = /^(?:(--[\w.-]+)=)?(.*)$/.exec(words.pop() ?? '') ?? [];
  if (attachedTo !== undefined) words.push(attachedTo);
  const typed = last.split(/[,/\\'"]/).at(-1) ?? '';
  const tool = words.flatMap((word) => tools.filter(({ name }) => name === programName(word))).at(-1);
  const all = tool === undefined ? outsideTool(words, known) : withinTool(tool, words, typed, known);
  const starting = all.filter(({ text }) => text.startsWith(typed));
  const candidates = starting.length > 0 ? starting : all.filter(({ text }) => text.includes(typed));
  return { from: before.length - typed.length, candidates };
}

/** What Tab inserts: the only candidate, or the beginning that all share. */
export function sharedStart([first, ...others]: readonly Candidate[]): string {
  let text = first?.text ?? '';
  if (others.length === 0) return /[^=]$/.test(text) ? `${text} ` : text;
  while (others.some((other) => !other.text.startsWith(text))) text = text.slice(0, -1);
  return text;
}

/** Whole commands to begin with, for an empty prompt. */
export function starters(known: Known): Candidate[] {
  const [topic = 'orders'] = topicNames(known);
  return plain([
    'help',
    'kafka-topics --describe',
    `kafka-console-producer --topic ${topic}`,
    `kafka-console-consumer --topic ${topic} --from-beginning`,
  ]);
}

function topicNames({ cluster }: Known): string[] {
  return splitLines(cluster.tryPrint('list-topics')?.output ?? '').filter((line) => /^\S+$/.test(line));
}

function outsideTool([program, ...args]: string[], known: Known): Candidate[] {
  const { cluster, files } = known;
  const toolNames = tools.map(({ name, summary }) => ({ text: name, help: summary }));
  const storyCommands = cluster.storyCommands().map(({ name }) => name.split(' '));
  if (program === undefined)
    return [
      ...toolNames,
      ...plain(['help', 'clear', 'history', ...builtins.keys(), ...storyCommands.map(([first = '']) => first)]),
    ];
  if (builtins.has(program)) return plain(files.keys());
  const variants = storyCommands.filter(([first]) => first === program);
  if (variants.length === 0) return toolNames;
  const secondWords = args.length > 0 ? [] : variants.flatMap((words) => words.slice(1));
  const kind = cluster.storyCommands().find(({ name }) => name === program || name === `${program} ${args[0]}`)
    ?.words[0]?.kind;
  const brokers = kind === 'broker' || kind === 'server' ? cluster.board.brokers.map(({ node }) => node) : [];
  return plain([...secondWords, ...brokers, ...(kind === 'topic' ? topicNames(known) : [])]);
}

function withinTool({ flags, subcommands }: KafkaTool, words: string[], typed: string, known: Known): Candidate[] {
  const flag = flags[/^--(.*)/.exec(words.at(-1) ?? '')?.[1] ?? ''];
  if (flag?.value !== undefined) return values(flags[flag.replacedBy ?? ''] ?? flag, words, typed, known);
  if (subcommands !== undefined && !subcommands.some((name) => words.includes(name))) return plain(subcommands);
  return Object.entries(flags).flatMap(([name, { help, value }]) => {
    const isUsedUp = words.includes(`--${name}`) && value !== 'NAME=VALUE';
    return help === undefined || isUsedUp ? [] : [{ text: `--${name}`, help }];
  });
}

function values({ value, choices = [], settings }: Flag, words: string[], typed: string, known: Known): Candidate[] {
  const { cluster, files } = known;
  const ofBrokers = words.some((word) => /^(--entity-type=)?brokers$|^--broker/.test(word));
  if (settings !== undefined) {
    return cluster.settings(settings).flatMap(({ name, meaning, choices }) => {
      const text = (ofBrokers ? brokerName(name) : name) + (value?.includes('=') ? '=' : '');
      return typed.includes('=') ? plain(choices.map((choice) => text + choice)) : [{ text, help: meaning }];
    });
  }
  const kind = words.at(-1) === '--entity-name' ? (ofBrokers ? 'BROKER' : 'TOPIC') : value;
  if (kind === 'TOPIC') return plain(topicNames(known));
  if (kind === 'GROUP') return plain(cluster.board.groups?.map(({ name }) => name) ?? []);
  if (kind === 'TRANSACTIONAL-ID')
    return plain(cluster.board.producers.flatMap(({ transaction }) => transaction?.id ?? []));
  if (kind === 'BROKER') return plain(cluster.board.brokers.map(({ id }) => String(id)));
  return plain(kind === 'FILE' ? [...files.keys(), ...choices] : choices);
}
