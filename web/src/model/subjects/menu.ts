// Builds the menu of whatever was clicked from the engine's list of commands, and turns a chosen entry into a story
// line. A menu has one section per subject, such as a broker or a topic. A `node` is a process's name in a story, such
// as b1. The engine lists a command's positional arguments as `words`, and those written `name=value` as `keys`. An
// argument is required if it has `must`, and takes several values if it has `many`. One of the kind `server` accepts a
// broker or a controller.

import type { ArgKind, ArgListing, Board, CommandListing } from '../../engine/view';
import { quoted } from '../../text/story_line';
import { DEFAULT_REPLACED_BY, formDefaults, type MenuContext } from '../form_defaults';
import { isApplicable, type MenuSubject } from '../menu_rules';
import type { Entity } from './entity';
import { topicsOf } from './partition_name';
import { type MenuTarget, nodeOf, nodesOf } from './target';

/** An argument or a setting that the user may fill in. */
export interface Field {
  name: string;
  help: string;
  /** All valid values, if they are a fixed set. */
  choices: readonly string[];
  /** Values to offer as buttons. */
  presets: readonly string[];
  initial: string;
  /** Kafka's default for a setting, which applies while the field is empty. */
  fallback: string;
  isOptional: boolean;
  /** Shown at once; the other fields are collapsed. */
  isCommon: boolean;
}

export interface MenuEntry {
  /** Identifies the pair of command and subject. */
  key: string;
  label: string;
  /** The argument that this entry fixes, where each choice has an entry of its own: `preferred`. */
  choice: string;
  command: CommandListing;
  subject: MenuSubject;
  /** If the command applies to only some of several selected processes, this lists those. Otherwise it is empty. */
  applicableNodes: readonly string[];
  /** The values of the arguments that follow from the subject or the choice, by name. */
  fixedValues: Readonly<Record<string, string>>;
  fields: readonly Field[];
}

type Connection = Entity & { kind: 'connection' };

export interface Menu {
  sections: readonly { subject: MenuSubject; entries: readonly MenuEntry[] }[];
  connections: readonly Connection[];
}

/** The user's input in menu forms, by `formValueKey`. */
export type FormValues = Readonly<Record<string, string>>;

export const formValueKey = (entryKey: string, field: string): string => `${entryKey} | ${field}`;

/** The keys in `FormValues` of a connection menu's direction (`both`, `there` or `back`) and kind of traffic. */
export const CONNECTION_FIELDS = { direction: 'direction', traffic: 'traffic' } as const;

export function menuOf(
  context: MenuContext,
  commands: readonly CommandListing[],
  target: MenuTarget,
  values: FormValues,
): Menu {
  const sections = subjectsOf(context.board, target, values).map((subject) => {
    const entriesOf = subject.kind === 'several' ? entriesForSeveral : entriesForOne;
    return { subject, entries: commands.flatMap((command) => entriesOf(context, command, subject)) };
  });
  const connections = connectionsOf(context.board, target);
  return { sections: sections.filter(({ entries }) => entries.length > 0), connections };
}

/**
 * What the user has entered, or else the initial value. It is empty if the user has filled in a field that replaces
 * this one.
 */
export function fieldValue(formValues: FormValues, { key }: MenuEntry, { name, initial }: Field): string {
  const isReplaced = DEFAULT_REPLACED_BY[name]?.some((other) => formValues[formValueKey(key, other)]);
  return isReplaced ? '' : (formValues[formValueKey(key, name)] ?? initial);
}

export function storyLineOf(entry: MenuEntry, formValues: FormValues): string {
  const { command, fixedValues, fields } = entry;
  const entered = Object.fromEntries(fields.map((field) => [field.name, fieldValue(formValues, entry, field).trim()]));
  const values = { ...entered, ...fixedValues };
  // An argument that may be positional or named is written named.
  const positional = command.words.filter(({ name }) => !command.keys.some((key) => key.name === name));
  const words = positional.flatMap(({ name, many }) => (many ? values[name]?.split(' ') : values[name]) ?? []);
  const named = [...command.keys, ...command.settings];
  const keys = named.flatMap(({ name }) => (values[name] ? `${name}=${quoted(values[name])}` : []));
  return [command.name, ...words.filter(Boolean).map(quoted), ...keys].join(' ');
}

export const runsWithoutForm = ({ fields }: MenuEntry): boolean => !fields.some(({ isCommon }) => isCommon);

/** The subjects of a menu's sections. A replica, for example, has those of its broker, its partition and its topic. */
function subjectsOf(board: Board, target: MenuTarget, formValues: FormValues): MenuSubject[] {
  const subject = (kind: string, name?: string | null): MenuSubject[] => (name == null ? [] : [{ kind, name }]);
  const broker = (id: number) => subject('broker', nodeOf(board, { kind: 'broker', id }));
  const topicOf = (name: string) => board.partitions.find((partition) => partition.name === name)?.topic;
  const partition = (name: string) => [...subject('partition', name), ...subject('topic', topicOf(name))];
  switch (target.kind) {
    case 'cluster':
      return subject('cluster', '');
    case 'several':
      return subject('several', target.nodes.join(' '));
    case 'controller':
      return [...subject('broker', target.node), ...subject('controller', target.node)];
    case 'group':
    case 'rack':
      return subject(target.kind, target.name);
    case 'partition':
      return partition(target.name);
    case 'record':
    case 'replica':
      return [...broker(target.broker), ...partition(target.partition)];
    case 'connection':
      return subject('connection', connectionName(target, formValues));
    default:
      return subject(target.kind, nodeOf(board, target));
  }
}

/** `b1-b2`, `b1>b2`, `b1>b2:fetch`, or only `b1` for all its connections. A `>` limits it to one direction. */
function connectionName({ from, to }: Connection, formValues: FormValues): string {
  if (to === null) return from;
  const { [CONNECTION_FIELDS.direction]: direction = '', [CONNECTION_FIELDS.traffic]: trafficKind } = formValues;
  const ends = { there: `${from}>${to}`, back: `${to}>${from}` }[direction] ?? `${from}-${to}`;
  return trafficKind ? `${ends}:${trafficKind}` : ends;
}

/** One connection per possible peer, then one with `to: null`, which stands for all peers. */
function connectionsOf(board: Board, target: MenuTarget): Connection[] {
  const node = nodeOf(board, target);
  if (node === null) return [];
  const clients = nodesOf(board.producers, board.consumers);
  const servers = nodesOf(board.brokers, board.controllers);
  const peers = clients.includes(node) ? nodesOf(board.brokers) : [...servers, ...clients];
  return [...peers.filter((peer) => peer !== node), null].map((to) => ({ kind: 'connection', from: node, to }));
}

const menuLabel = ({ menus }: CommandListing, kind: string) => menus.find((menu) => menu.of === kind)?.label;

/** The entries for one command: usually one, but one per choice if a required choice is all that is left to fill in. */
function entriesForOne(context: MenuContext, command: CommandListing, subject: MenuSubject): MenuEntry[] {
  const label = menuLabel(command, subject.kind);
  if (label === undefined || !isApplicable(context.board, command, subject)) return [];
  const fixedValues: Record<string, string> = {};
  const openArguments: ArgListing[] = [];
  for (const argument of [...command.words, ...command.keys]) {
    const value = fixedValueOf(context.board, argument, subject);
    // Only a story has use for `as=`, which names the response. An argument may be listed both as a word and as a key.
    const isSkipped = argument.name === 'as' || openArguments.some(({ name }) => name === argument.name);
    if (value !== undefined) fixedValues[argument.name] = value;
    else if (!isSkipped) openArguments.push(argument);
  }
  const key = `${command.name} ${subject.kind} ${subject.kind === 'connection' ? '' : subject.name}`;
  const entry = { key, label, choice: '', applicableNodes: [], command, subject, fixedValues, fields: [] };
  const [first] = openArguments;
  const isSingleChoice = openArguments.length === 1 && first?.must && first.choices.length > 0;
  if (!isSingleChoice) return [{ ...entry, fields: fieldsOf(context, command, subject, openArguments) }];
  return first.choices.map((choice) => {
    return { ...entry, key: `${key} ${choice}`, choice, fixedValues: { ...fixedValues, [first.name]: choice } };
  });
}

/**
 * The entry for a command that takes several processes. It names those of the selected ones that the command applies
 * to.
 */
function entriesForSeveral(context: MenuContext, command: CommandListing, selected: MenuSubject): MenuEntry[] {
  const label = menuLabel(command, 'broker');
  const processes = command.words.find(({ kind, many }) => many && (kind === 'broker' || kind === 'server'));
  if (label === undefined || processes === undefined) return [];
  const selectedNodes = selected.name.split(' ');
  const nodes = selectedNodes.filter((name) => isApplicable(context.board, command, { kind: 'broker', name }));
  if (nodes.length === 0) return [];
  const subject = { kind: 'several', name: nodes.join(' ') };
  const applicableNodes = subject.name === selected.name ? [] : nodes;
  const openArguments = [...command.words, ...command.keys].filter((argument) => argument !== processes);
  const fields = fieldsOf(context, command, subject, openArguments);
  const fixedValues = { [processes.name]: subject.name };
  const key = `${command.name} several`;
  return [{ key, label, choice: '', applicableNodes, command, subject, fixedValues, fields }];
}

/** For each kind of subject, the arguments that its name fills: those of these kinds, and those with these names. */
const FILLED_ARGUMENTS: Record<string, { kinds?: ArgKind[]; names?: string[] }> = {
  broker: { kinds: ['broker', 'server'] },
  controller: { kinds: ['broker', 'server'] },
  rack: { kinds: ['broker', 'server', 'connection'] },
  producer: { kinds: ['producer', 'server'], names: ['client', 'from'] },
  consumer: { kinds: ['consumer', 'server'], names: ['client', 'by'] },
  group: { names: ['group'] },
  cluster: { kinds: ['connection'] },
};

/**
 * The value of an argument if the subject determines it. A topic, a partition or a connection fills those of its own
 * kind.
 */
function fixedValueOf(board: Board, { name, kind, must }: ArgListing, subject: MenuSubject): string | undefined {
  // A menu always executes; only the console offers the dry run.
  if (name === 'execute') return 'true';
  // In the cluster's menu an optional topic stays empty, so that the command covers all topics.
  if (subject.kind === 'cluster' && kind === 'topic' && !must) return '';
  if (subject.kind === 'partition') {
    const partition = board.partitions.find((partition) => partition.name === subject.name);
    if (kind === 'partition') return partition?.name;
    if (kind === 'topic') return partition?.topic;
    return name === 'partition' ? partition?.partition.toString() : undefined;
  }
  const { kinds, names } = FILLED_ARGUMENTS[subject.kind] ?? { kinds: [subject.kind as ArgKind] };
  if (!kinds?.includes(kind) && !names?.includes(name)) return undefined;
  return subject.kind === 'rack' ? `rack:${subject.name}` : subject.name;
}

function fieldsOf(context: MenuContext, command: CommandListing, subject: MenuSubject, args: ArgListing[]): Field[] {
  const { board, partitions } = context;
  const defaults = formDefaults(context, command.name, subject.name);
  const existingByKind: Partial<Record<ArgKind, readonly string[]>> = {
    broker: nodesOf(board.brokers),
    topic: topicsOf(partitions),
    partition: partitions,
    producer: nodesOf(board.producers),
    consumer: nodesOf(board.consumers),
  };
  const argsAndSettings = [
    ...args.map((arg) => ({
      ...arg,
      help: arg.help || arg.describe,
      choices: existingByKind[arg.kind] ?? arg.choices,
      default: '',
    })),
    ...command.settings.map((setting) => ({ ...setting, help: setting.meaning, must: false })),
  ];
  return argsAndSettings.map(({ name, help, choices, must, default: fallback }) => {
    // The first of a field's `defaults` is its initial value, and the rest are its presets.
    const [initial = must ? (choices[0] ?? '') : '', ...presets] = defaults[name]?.map(String) ?? [];
    return { name, help, choices, presets, initial, fallback, isOptional: !must, isCommon: must || name in defaults };
  });
}
