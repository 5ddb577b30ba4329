// Texts of the dialog for settings, rules and story text.

import type { ConfigListing, ConfigScope } from '../engine/view';
import { nodeName } from './quantity';

export const editWords = {
  title: 'Change the run',
  close: 'Close',
  tabs: { settings: 'Settings', rules: 'Rules of Kafka', story: 'Story text' },
} as const;

export const settingWords = {
  search: 'Search settings',
  none: 'No setting matches.',
  scopes: {
    all: 'All',
    topic: 'Topic',
    broker: 'Broker',
    controller: 'Controller',
    producer: 'Producer',
    consumer: 'Consumer',
  },
  scope: 'Show the settings of',
  owner: (scope: ConfigScope) => `Which ${scopeName(scope)}`,
  nobody: (scope: ConfigScope) => `There is no ${scopeName(scope)}.`,
  others: (count: number, scope: ConfigScope) => `${count} more ${scopeName(scope)} settings`,
  dynamic: 'Changes apply to the running cluster.',
  atStart: 'Read at startup, so a change reruns the story.',
  isSet: 'set',
  differ: (values: readonly string[]) => `The brokers differ: ${values.join(', ')}.`,
  defaultIs: (value: string) => (value === '' ? 'Empty by default' : `Default ${value}`),
  now: 'Apply',
  again: 'Apply and rerun',
  fromHere: 'Apply from here on',
  fromHereHint: 'Only the model can do this. Kafka would need a restart or a new client.',
  toDefault: 'Reset to default',
  done: (name: string, value: string) => (value === '' ? `Reset ${name} to its default.` : `Set ${name} to ${value}.`),
  underWay: 'The change is on its way to the controller, and applies when the run continues.',
  /** `isChecked`: the `expect` lines of the story still hold, and were kept. */
  rerun: (name: string, isChecked: boolean) =>
    `The story was rerun with the new ${name}${isChecked ? '' : ', without its expect lines, which no longer hold'}. The previous run is kept as a branch.`,
  withoutActs: 'Rerun without my actions',
  asText: 'Open in the editor',
} as const;

const scopeName = (scope: ConfigScope): string => settingWords.scopes[scope].toLowerCase();

export const ruleWords = {
  about:
    'Switch one of Kafka’s safety rules off to see what it prevents. It applies to every process from this moment on.',
  search: 'Search rules',
  none: 'No rule matches.',
  source: (source: string, since: string) => `since ${since} · ${source}`,
  off: 'off',
  on: 'on',
  state: (name: string) => `Rule ${name}`,
} as const;

export const storyWords = {
  about: 'This run as text, including your actions. When you run an edited version, this one is kept as a branch.',
  text: 'Story text',
  run: 'Run it',
  runKeys: 'Ctrl Enter',
  revert: 'Discard changes',
  file: 'Open a file …',
  drop: 'Drop the file to open it.',
  fine: 'No syntax errors.',
  mistakes: (count: number) => (count === 1 ? '1 error' : `${count} errors`),
  inRun: 'The run failed:',
  place: (line: number, column: number) => `line ${line}, column ${column}`,
  takeRun: 'Load the current run',
  tooLarge: (name: string, bytes: number, most: number) =>
    `${name} has ${bytes.toLocaleString('en')} bytes; the limit is ${most.toLocaleString('en')}.`,
  unreadable: (name: string) => `${name} could not be read.`,
  opened: (name: string) => `${name} is loaded, and has not been run yet.`,
  own: 'A story of your own',
  propose: 'Suggestions',
  proposeKeys: 'Ctrl+Space moves here from the text.',
  language: 'Each line is a command, followed by arguments and key=value options.',
} as const;

/** A setting's range: `at least 1`, `0 to 1`, or nothing if unbounded. */
export function boundsOf({ least, most, kind }: ConfigListing): string {
  if (kind !== 'number' || least === '') return '';
  return most === '' ? `at least ${least}` : `${least} to ${most}`;
}

/** The drop-down label of the topic or process `of` whose settings are shown. An empty `of` means the whole cluster. */
export function whoseName(scope: ConfigScope, of: string): string {
  if (of !== '') return nodeName(of);
  return scope === 'topic' ? 'cluster default' : 'all brokers';
}
