// Builds an entity's menu from the engine's list of commands, and turns a chosen entry into a story line.
// An "offer" is a `MenuEntry`. A command's `words` are its positional arguments, and its `keys` those written `name=value`.

import type { ArgKind, ArgListing, Board, CommandListing } from '../engine/view';
import { quoted } from '../text/story_line';
import type { Entity } from './entity';
import { formDefaults, type MenuContext, replacedBy } from './form_defaults';
import { isApplicable } from './menu_rules';
import { topicsOf } from './partition_name';
import { nodeOf, type Several, type Target } from './target';

/** What a menu is about. `of` is the kind, such as 'broker' or 'topic', and `name` says which one: b1, orders.placed. */
interface Subject {
  kind: string;
  name: string;
}

/** An argument or a setting that the user may fill in. */
export interface Field {
  name: string;
  help: string;
  /** All valid values, if they are a fixed set. */
  choices: readonly string[];
  presets: readonly string[];
  initial: string;
  /** Kafka's default, for a setting. */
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
  subject: Subject;
  /** With several subjects, those that the command applies to. Empty with one subject. */
  applicableNodes: readonly string[];
  /** The arguments that follow from the subject or the choice. */
  filled: Readonly<Record<string, string>>;
  fields: readonly Field[];
}

export interface Section {
  subject: Subject;
  entries: readonly MenuEntry[];
}

export interface Menu {
  sections: readonly Section[];
  /** The submenus for connections. */
  connections: readonly Connection[];
}

/** The keys in `FormValues` of a connection menu's direction and kind of traffic. */
export const CONNECTION_FIELDS = { way: 'way', purpose: 'purpose' } as const;

export function menuOf(
  context: MenuContext,
  commands: readonly CommandListing[],
  target: Target,
  formValues: FormValues,
): Menu {
  const { board } = context;
  const sections = subjectsOf(board, target, formValues)
    .map((subject) => ({
      subject,
      entries:
        target.kind === 'several' ? offersOfSeveral(context, commands, target) : offersOf(context, commands, subject),
    }))
    .filter(({ entries }) => entries.length > 0);
  return { sections, connections: connectionsOf(board, target) };
}

/** The user's input in menu forms, by entry and field. */
export type FormValues = Readonly<Record<string, string>>;

export const formValueKey = (offer: string, field: string): string => `${offer} | ${field}`;

export function fieldValue(formValues: FormValues, { key }: MenuEntry, { name, initial }: Field): string {
  const isReplaced = replacedBy[name]?.some((other) => formValues[formValueKey(key, other)]);
  return isReplaced ? '' : (formValues[formValueKey(key, name)] ?? initial);
}

/** The story line for a menu entry. */
export function storyLineOf(offer: MenuEntry, formValues: FormValues): string {
  const { command, filled, fields } = offer;
  const values = {
    ...Object.fromEntries(fields.map((one) => [one.name, fieldValue(formValues, offer, one).trim()])),
    ...filled,
  };
  // An argument that may be positional or named is written named.
  const positional = command.words.filter(({ name }) => !command.keys.some((key) => key.name === name));
  const words = positional.flatMap(({ name, many }) => (many ? values[name]?.split(' ') : values[name]) ?? []);
  const keys = [...command.keys, ...command.settings].flatMap(({ name }) =>
    values[name] ? `${name}=${quoted(values[name])}` : [],
  );
  return [command.name, ...words.filter(Boolean).map(quoted), ...keys].join(' ');
}

/** Whether the entry runs at once, without a form. */
export function runsWithoutForm({ fields }: MenuEntry): boolean {
  return !fields.some(({ isCommon }) => isCommon);
}

// ── subjects ──

function subjectsOf(board: Board, target: Target, formValues: FormValues): Subject[] {
  const broker = (id: number): Subject[] =>
    subjectIfNamed('broker', board.brokers.find((broker) => broker.id === id)?.node);
  const partition = (name: string): Subject[] => [
    ...subjectIfNamed('partition', name),
    ...subjectIfNamed('topic', board.partitions.find((partition) => partition.name === name)?.topic),
  ];
  switch (target.kind) {
    case 'cluster':
      return [{ kind: 'cluster', name: '' }];
    case 'several':
      return [{ kind: 'several', name: target.nodes.join(' ') }];
    case 'broker':
      return broker(target.id);
    case 'controller':
      return [
        { kind: 'broker', name: target.node },
        { kind: 'controller', name: target.node },
      ];
    case 'group':
    case 'rack':
      return [{ kind: target.kind, name: target.name }];
    case 'producer':
    case 'consumer':
      return [{ kind: target.kind, name: target.node }];
    case 'partition':
      return partition(target.name);
    case 'record':
    case 'replica':
      return [...broker(target.broker), ...partition(target.partition)];
    case 'connection':
      return [{ kind: 'connection', name: connectionName(target, formValues) }];
    case 'message':
    case 'parked':
      return [];
  }
}

function subjectIfNamed(of: string, name: string | undefined): Subject[] {
  return name === undefined ? [] : [{ kind: of, name }];
}

/** `b1-b2`, `b1>b2`, `b1>b2:fetch`, or the process alone for all its connections. */
function connectionName({ from, to }: { from: string; to: string | null }, formValues: FormValues): string {
  if (to === null) return from;
  const way = formValues[CONNECTION_FIELDS.way] ?? 'both';
  const purpose = formValues[CONNECTION_FIELDS.purpose] ?? '';
  const ends = way === 'both' ? `${from}-${to}` : way === 'there' ? `${from}>${to}` : `${to}>${from}`;
  return purpose === '' ? ends : `${ends}:${purpose}`;
}

type Connection = Entity & { kind: 'connection' };

/** One connection per possible peer, then one for all of them. */
function connectionsOf(board: Board, target: Target): Connection[] {
  const node = nodeOf(board, target);
  if (node === null) return [];
  const nodes = (views: readonly { node: string }[]) => views.map(({ node }) => node);
  const clients = nodes([...board.producers, ...board.consumers]);
  const brokers = nodes(board.brokers);
  const others = clients.includes(node) ? brokers : [...brokers, ...nodes(board.controllers), ...clients];
  const ends = [...others.filter((to) => to !== node), null];
  return ends.map((to): Connection => ({ kind: 'connection', from: node, to }));
}

// ── entries ──

function offersOf(context: MenuContext, commands: readonly CommandListing[], subject: Subject): MenuEntry[] {
  const { board } = context;
  return commands
    .flatMap((command) => {
      const label = command.menus.find(({ of }) => of === subject.kind)?.label;
      return label === undefined || !isApplicable(board, command, subject)
        ? []
        : offers(context, command, label, subject);
    })
    .filter(({ command, subject }) => accepts(board, command, subject));
}

/** The commands that take several processes, each applied to those it fits. */
function offersOfSeveral(context: MenuContext, commands: readonly CommandListing[], { nodes }: Several): MenuEntry[] {
  const { board } = context;
  return commands.flatMap((command) => {
    const label = command.menus.find(({ of }) => of === 'broker')?.label;
    const word = command.words.find(({ kind, many }) => many && (kind === 'broker' || kind === 'server'));
    if (label === undefined || word === undefined) return [];
    const applicable = nodes.filter((name) => {
      const subject = { kind: 'broker', name };
      return isApplicable(board, command, subject) && accepts(board, command, subject);
    });
    if (applicable.length === 0) return [];
    const subject = { kind: 'several', name: applicable.join(' ') };
    const only = applicable.length < nodes.length ? applicable : [];
    const open = [...command.words, ...command.keys].filter((arg) => arg !== word);
    const filled = { [word.name]: subject.name };
    const fields = fieldsOf(context, command, subject, open);
    return [{ key: `${command.name} several`, label, choice: '', applicableNodes: only, command, subject, filled, fields }];
  });
}

/** A command that takes only brokers is not offered for a controller. */
function accepts(board: Board, command: CommandListing, { kind: of, name }: Subject): boolean {
  if (of !== 'broker' || board.brokers.some(({ node }) => node === name)) return true;
  return command.words.some(({ kind }) => kind === 'server');
}

/** The entries for one command: usually one, but one per choice if a required choice is all that is left to fill in. */
function offers(context: MenuContext, command: CommandListing, label: string, subject: Subject): MenuEntry[] {
  const filled = filledBy(context.board, command, subject);
  // Only a story has use for `as=`, which names the response.
  const open = [...command.words, ...command.keys].filter(
    ({ name }, i, all) =>
      name !== 'as' && filled[name] === undefined && all.findIndex((arg) => arg.name === name) === i,
  );
  const offer = { label, applicableNodes: [], command, subject, filled };
  const key = `${command.name} ${subject.kind} ${subject.kind === 'connection' ? '' : subject.name}`;
  const [only] = open;
  if (open.length === 1 && only?.must && only.choices.length > 0) {
    return only.choices.map((choice) => ({
      ...offer,
      key: `${key} ${choice}`,
      choice,
      filled: { ...filled, [only.name]: choice },
      fields: [],
    }));
  }
  return [{ ...offer, key, choice: '', fields: fieldsOf(context, command, subject, open) }];
}

/** The arguments that the subject fills: matched by type, and for clients by the argument's name. */
function filledBy(board: Board, command: CommandListing, { kind: of, name }: Subject): Record<string, string> {
  const partition = of === 'partition' ? board.partitions.find((partition) => partition.name === name) : undefined;
  const filled: Record<string, string> = {};
  for (const arg of [...command.words, ...command.keys]) {
    if ((of === 'broker' || of === 'controller') && (arg.kind === 'broker' || arg.kind === 'server'))
      filled[arg.name] = name;
    if ((of === 'producer' || of === 'consumer') && (arg.kind === 'server' || arg.kind === of || arg.name === 'client'))
      filled[arg.name] = name;
    // A menu always executes; only the console offers the dry run.
    if (arg.name === 'execute') filled[arg.name] = 'true';
    if (of === 'rack' && ['broker', 'server', 'connection'].includes(arg.kind)) filled[arg.name] = `rack:${name}`;
    if (of === 'cluster' && arg.kind === 'connection') filled[arg.name] = '';
    if (of === 'group' && arg.name === 'group') filled[arg.name] = name;
    if (of === 'connection' && arg.kind === 'connection') filled[arg.name] = name;
    if (of === 'topic' && arg.kind === 'topic') filled[arg.name] = name;
    if (of === 'producer' && arg.name === 'from') filled[arg.name] = name;
    if (of === 'consumer' && arg.name === 'by') filled[arg.name] = name;
    if (partition === undefined) continue;
    if (arg.kind === 'partition') filled[arg.name] = name;
    else if (arg.kind === 'topic') filled[arg.name] = partition.topic;
    else if (arg.name === 'partition') filled[arg.name] = String(partition.partition);
  }
  // The whole cluster's describe names no topic.
  if (of === 'cluster')
    for (const { name, kind, must } of command.words) if (kind === 'topic' && !must) filled[name] = '';
  return filled;
}

function fieldsOf(
  context: MenuContext,
  command: CommandListing,
  subject: Subject,
  args: readonly ArgListing[],
): Field[] {
  const { board, partitions } = context;
  const defaults = formDefaults(context, command.name, subject.name);
  const nodes = (all: readonly { node: string }[]) => all.map(({ node }) => node);
  const existing: Partial<Record<ArgKind, readonly string[]>> = {
    broker: nodes(board.brokers),
    topic: topicsOf(partitions),
    partition: partitions,
    producer: nodes(board.producers),
    consumer: nodes(board.consumers),
  };
  const field = (name: string, help: string, choices: readonly string[], isRequired: boolean, fallback = ''): Field => {
    const [initial = isRequired ? (choices[0] ?? '') : '', ...presets] = defaults[name]?.map(String) ?? [];
    return {
      name,
      help,
      choices,
      presets,
      initial,
      fallback,
      isOptional: !isRequired,
      isCommon: isRequired || name in defaults,
    };
  };
  return [
    ...args.map(({ name, help, describe, kind, choices, must }) =>
      field(name, help || describe, existing[kind] ?? choices, must),
    ),
    ...command.settings.map((setting) => field(setting.name, setting.meaning, setting.choices, false, setting.default)),
  ];
}
