// Texts of the dialog that changes settings, switches Kafka's safety rules off, and edits the story. A setting's scope
// is the kind of thing that it configures, and its owner is the particular topic or process.

import type { ConfigListing, ConfigScope } from '../engine/view';
import { nodeName } from './quantity';

export const editWords = {
  title: 'Change the run',
  tabs: { settings: 'Settings', rules: 'Rules of Kafka', story: 'Story text' },
} as const;

export const settingWords = {
  search: 'Search settings',
  noMatch: 'No setting matches.',
  scopes: {
    all: 'All',
    topic: 'Topic',
    broker: 'Broker',
    controller: 'Controller',
    producer: 'Producer',
    consumer: 'Consumer',
  },
  scopeSelector: 'Show the settings of',
  ownerSelector: (scope: ConfigScope) => `Which ${scopeName(scope)}`,
  noOwner: (scope: ConfigScope) => `There is no ${scopeName(scope)}.`,
  moreSettings: (count: number, scope: ConfigScope) => `${count} more ${scopeName(scope)} settings`,
  dynamicNote: 'Changes apply to the running cluster.',
  staticNote: 'Read at startup, so a change reruns the story.',
  isSet: 'set',
  brokersDiffer: (values: readonly string[]) => `The brokers differ: ${values.join(', ')}.`,
  defaultIs: (value: string) => (value === '' ? 'Empty by default' : `Default ${value}`),
  apply: 'Apply',
  applyAndRerun: 'Apply and rerun',
  applyFromHere: 'Apply from here on',
  applyFromHereHint: 'Only the model can do this. Kafka would need a restart or a new client.',
  resetToDefault: 'Reset to default',
  applied: (name: string, value: string) =>
    value === '' ? `Reset ${name} to its default.` : `Set ${name} to ${value}.`,
  pending: 'The change is on its way to the controller, and applies when the run continues.',
  /** `isChecked`: the `expect` lines of the story still hold, and were kept. */
  wasRerun: (name: string, isChecked: boolean) =>
    `The story was rerun with the new ${name}${isChecked ? '' : ', without its expect lines, which no longer hold'}. The previous run is kept as a branch.`,
  rerunWithoutActs: 'Rerun without my actions',
  openInEditor: 'Open in the editor',
} as const;

const scopeName = (scope: ConfigScope): string => settingWords.scopes[scope].toLowerCase();

export const ruleSwitchWords = {
  introduction:
    'Switch one of Kafka’s safety rules off to see what it prevents. It applies to every process from this moment on.',
  search: 'Search rules',
  noMatch: 'No rule matches.',
  source: (source: string, since: string) => `since ${since} · ${source}`,
  off: 'off',
  on: 'on',
  switchLabel: (name: string) => `Rule ${name}`,
} as const;

export const storyWords = {
  introduction:
    'This run as text, including your actions. When you run an edited version, this one is kept as a branch.',
  text: 'Story text',
  run: 'Run it',
  runKeys: 'Ctrl Enter',
  revert: 'Discard changes',
  openFile: 'Open a file …',
  dropHint: 'Drop the file to open it.',
  noErrors: 'No syntax errors.',
  errorCount: (count: number) => (count === 1 ? '1 error' : `${count} errors`),
  runFailed: 'The run failed:',
  errorLocation: (line: number, column: number) => `line ${line}, column ${column}`,
  loadCurrentRun: 'Load the current run',
  tooLarge: (name: string, bytes: number, most: number) =>
    `${name} has ${bytes.toLocaleString('en')} bytes; the limit is ${most.toLocaleString('en')}.`,
  unreadable: (name: string) => `${name} could not be read.`,
  fileLoaded: (name: string) => `${name} is loaded, and has not been run yet.`,
  defaultTitle: 'A story of your own',
  suggestions: 'Suggestions',
  suggestionsHint: 'Ctrl+Space moves here from the text.',
  syntaxHint: 'Each line is a command, followed by arguments and key=value options.',
} as const;

/**
 * A setting's range: `at least 1`, `0 to 1`, or nothing. An empty `least` or `most` means that there is no such limit.
 */
export function rangeLabel({ least, most, kind }: ConfigListing): string {
  if (kind !== 'number' || least === '') return '';
  return most === '' ? `at least ${least}` : `${least} to ${most}`;
}

/** The drop-down label of the topic or process whose settings are shown. An empty `owner` means the whole cluster. */
export function ownerName(scope: ConfigScope, owner: string): string {
  if (owner !== '') return nodeName(owner);
  return scope === 'topic' ? 'cluster default' : 'all brokers';
}
