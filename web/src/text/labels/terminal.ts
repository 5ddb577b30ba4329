// Written by `npm run labels` from messages/en/page/terminal.ftl.

import english from '../../../../messages/en/page/terminal.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const terminalWords = labelFile<{
  readonly command: string;
  readonly placeholder: string;
  readonly record: string;
  readonly recordPlaceholder: string;
  readonly run: string;
  readonly send: string;
  readonly stop: string;
  readonly suggestions: string;
  readonly transcript: string;
  readonly runningOutput: (args: { command: Value }) => string;
  readonly waitingForRecords: string;
  readonly failed: string;
  readonly notInEffect: string;
  readonly save: string;
  readonly saveAndRun: string;
  readonly cancel: string;
  readonly earlierLines: (args: { count: Value }) => string;
  readonly stopped: string;
}>('terminal', english, [
  'runningOutput',
  'earlierLines',
]);
