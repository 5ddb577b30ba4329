// Texts of the action menus and the inspector; the engine labels the entries. A `node` is a process's name in a story,
// such as b1.

import { joinWithAnd, nodeName, sentenceCase } from './quantity';

/** A panel's title: `Broker 1`. User-given names keep their case. */
export function nodeTitle(node: string): string {
  const name = nodeName(node);
  return name === node ? node : sentenceCase(name);
}

/** Capitalises only the first name: "Broker 1, broker 2 and broker 3". */
const joinProcessNames = (nodes: readonly string[]) =>
  joinWithAnd(nodes.map((node, index) => (index === 0 ? nodeTitle(node) : nodeName(node))));

export const menuWords = {
  actions: 'Actions',
  moreActions: 'More actions',
  doesNotExist: 'This does not exist at the moment shown. Step to a moment when it does.',
  needsEngine: 'The details appear when the engine has loaded.',
  connections: 'Connections',
  connectionWith: (node: string | null) => (node === null ? 'all its connections' : `with ${nodeName(node)}`),
  connection: (from: string, to: string | null) =>
    to === null ? `All connections of ${nodeName(from)}` : `Between ${nodeName(from)} and ${nodeName(to)}`,
  joinProcessNames,
  appliesOnlyTo: (nodes: readonly string[]) => `${joinProcessNames(nodes)} only`,
  /** Every array of two texts in this object is a menu entry: its label, then its line of help. */
  selectMore: ['Select others as well', 'The next action then applies to all of them.'],
  chooseMore: 'Now choose the others.',
  actOnAll: 'Act on all of them',
  clearSelection: 'Clear selection',
  nothingToDo: 'No action is available for this.',
  back: 'Back',
  storyLine: 'Story line:', // Precedes the command that a form will run, as it would be written in a story.
  options: 'More options',
  optionsOf: (action: string) => `Options for “${action}”`,
  presets: 'Common values',
  brokers: 'Brokers',
  direction: 'Direction',
  /** The choices for a connection: `there` is from `from` to `to`, and `back` is the reverse. */
  directions: (from: string, to: string) => ({ both: 'both ways', there: `${from} → ${to}`, back: `${to} → ${from}` }),
  traffic: 'Traffic',
  allTraffic: 'all traffic',
  addMember: ['Add a group member', 'Members of a group share the partitions.'],
  addTransactionalProducer: ['Add a transactional producer', 'Send records, then commit or abort.'],
  controllersLabel: 'Controllers (runs the story again)',
  /** A choice of how many controllers there are. `combined` ones run in the brokers' processes. */
  quorum: ({ count, combined }: { count: number; combined: boolean }) => `${count}${combined ? ' in the brokers' : ''}`,
  electionHelp: {
    preferred: 'The first replica of the assignment leads again.',
    unclean: 'If there is no leader, any live replica may lead. Records may be lost.',
  } as Readonly<Record<string, string>>,
} as const;

/**
 * Labels of form fields. A key's last word is an argument's name. Any words before it limit the label to that command.
 */
const fieldLabels: Readonly<Record<string, string>> = {
  by: 'Extra latency', // As in `slow … by=1s`.
  'bandwidth rate': 'Bytes per second',
  'bandwidth only': 'Limit only',
  'capacity size': 'Disk capacity',
  'split side': 'One side',
  'split other': 'The other side',
  size: 'Size of each value',
  throttle: 'Throttle',
  'consume by': 'Consumer',
  'consume from': 'Start at',
  'create-partitions count': 'New number of partitions',
  'groups reset-offsets of': 'Topics or partitions',
  'transaction copy of': 'Consumer',
  'transaction copy to': 'Target topic',
  'per-second': 'Records per second',
  below: 'Delete below offset',
  max: 'Time limit', // As in `settle max=1s`.
  wait: 'Wait for',
  to: 'New offset', // As in `groups reset-offsets … to=earliest`.
  name: 'Name',
  key: 'Key',
  value: 'Value',
  count: 'Count',
  headers: 'Headers',
  partition: 'Partition',
  partitions: 'Partitions',
  assignment: 'Assignment',
  replicas: 'Replicas',
  'replication-factor': 'Replication factor',
  group: 'Group',
  from: 'From',
};

/**
 * The label for the argument `name`. One that is not listed above is made from the name; a Kafka setting keeps its
 * spelling.
 */
export function fieldLabel(command: string, name: string): string {
  const isSetting = name.includes('.') || name === 'acks' || name === 'retries';
  const fromName = isSetting ? name : sentenceCase(name.replaceAll('-', ' '));
  return fieldLabels[`${command} ${name}`] ?? fieldLabels[name] ?? fromName;
}

const sectionNames: Readonly<Record<string, string>> = {
  cluster: 'Cluster',
  topic: 'Topic',
  partition: 'Partition',
  producer: 'Producer',
  consumer: 'Consumer',
  group: 'Group',
  rack: 'Rack',
};

/** The heading of a menu section: `Topic orders.placed`. */
export function sectionTitle(kind: string, name: string): string {
  if (kind === 'controller') return 'Quorum';
  if (kind === 'broker' || kind === 'connection') return nodeTitle(name);
  return `${sectionNames[kind] ?? sentenceCase(kind)} ${name}`;
}

/** A command with variants has an entry for each: "Elect a leader: unclean". */
export const entryLabel = ({ label, choice }: { label: string; choice: string }) =>
  choice ? `${label}: ${choice}` : label;

/** Capitalises an engine text and ends it with a full stop. A setting's name at the start keeps its lower case. */
export function asSentence(text: string): string {
  const startsWithSetting = /^\S*[._=]\S/.test(text);
  const sentence = startsWithSetting ? text : sentenceCase(text);
  return /[.!?]$/.test(text) ? sentence : `${sentence}.`;
}
