// Texts of the action menus and the inspector. The entries' labels come from the engine's command list.

import { joinWithAnd, nodeName, sentenceCase } from './quantity';

/** A panel's title: `Broker 1`. User-given names keep their case. */
export function nodeTitle(node: string): string {
  const name = nodeName(node);
  return name === node ? node : sentenceCase(name);
}

/** Capitalises only the first name: "Broker 1, broker 2 and broker 3". */
const processList = (nodes: readonly string[]) =>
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
  processList,
  appliesOnlyTo: (nodes: readonly string[]) => `${processList(nodes)} only`,
  /** Here and below, a pair is a menu entry: [label, line of help]. */
  selectMore: ['Select others as well', 'The next action then applies to all of them.'],
  chooseMore: 'Now choose the others.',
  actOnAll: 'Act on all of them',
  clearSelection: 'Clear selection',
  nothingToDo: 'No action is available for this.',
  back: 'Back',
  storyLine: 'Story line:',
  options: 'More options',
  optionsOf: (action: string) => `Options for “${action}”`,
  presets: 'Common values',
  brokers: 'Brokers',
  direction: 'Direction',
  directions: (from: string, to: string) => ({ both: 'both ways', there: `${from} → ${to}`, back: `${to} → ${from}` }),
  traffic: 'Traffic',
  allTraffic: 'all traffic',
  addMember: ['Add a group member', 'Members of a group share the partitions.'],
  addTransactionalProducer: ['Add a transactional producer', 'Send records, then commit or abort.'],
  controllersLabel: 'Controllers (runs the story again)',
  quorum: ({ count, combined }: { count: number; combined: boolean }) => `${count}${combined ? ' in the brokers' : ''}`,
  electionHelp: {
    preferred: 'The first replica of the assignment leads again.',
    unclean: 'If there is no leader, any live replica may lead. Records may be lost.',
  } as Readonly<Record<string, string>>,
} as const;

/** Labels of form fields. A key is "command argument" or just "argument". Fields that are not listed show their name. */
const fieldLabels: Readonly<Record<string, string>> = {
  by: 'Extra latency',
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
  max: 'Time limit',
  wait: 'Wait for',
  to: 'New offset',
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

/** The label of the form field for the argument `name`. The name of a Kafka setting is shown as it is. */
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
  return kind === 'broker' || kind === 'connection'
    ? nodeTitle(name)
    : `${sectionNames[kind] ?? sentenceCase(kind)} ${name}`;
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
