// Written by `npm run labels` from messages/en/page/cluster.ftl.

import english from '../../../../messages/en/page/cluster.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const clusterWords = labelFile<{
  readonly name: string;
  readonly headline: string;
  readonly subtitle: string;
  readonly scriptIntroduction: string;
  readonly pasteLabel: string;
  readonly addLabel: string;
  readonly placeholder: string;
  readonly otherFormats: string;
  readonly privacyNote: string;
  readonly readPaste: string;
  readonly openFile: string;
  readonly tryExample: string;
  readonly buildByClicking: string;
  readonly fromStage: string;
  readonly back: string;
  readonly busy: string;
  readonly tooLarge: (args: { mebibytes: Value }) => string;
  readonly failed: (args: { detail: Value }) => string;
  readonly clusterReplaced: string;
  readonly addInstead: string;
  readonly changePaste: string;
  readonly editCluster: string;
  readonly undo: string;
  readonly share: string;
  readonly play: string;
  readonly openOnStage: string;
  readonly questions: string;
  readonly health: string;
  readonly weakSpots: string;
  readonly rollingRestart: string;
  readonly reassignment: string;
  readonly controllers: string;
  readonly controllerStates: Record<'active' | 'standby' | 'down' | 'unknown', string>;
  readonly rackFails: (args: { rack: Value }) => string;
  readonly faults: Record<'stop' | 'crash' | 'gone', string>;
  readonly start: string;
  readonly whatIf: string;
  readonly broker: (args: { id: Value }) => string;
  readonly rack: (args: { name: Value }) => string;
  readonly brokerButtonLabel: (args: { action: Value; id: Value }) => string;
  readonly markLate: string;
  readonly markDown: string;
  readonly markCaughtUp: string;
  readonly replicaCaughtUp: (args: { role: Value; partition: Value; id: Value }) => string;
  readonly gridLabel: string;
  readonly ifRestarted: string;
  readonly filter: string;
  readonly partitionsShown: (args: { shown: Value; all: Value }) => string;
  readonly showMore: string;
  readonly lateHint: string;
  readonly minIsrMissing: string;
  readonly whatWasRead: string;
  readonly noteWarnings: Record<'Guessed' | 'Missing' | 'Conflict' | 'Not-understood', string>;
  readonly whatToDo: string;
  readonly nothingToDo: string;
  readonly noSteps: string;
  readonly restInSavedText: string;
  readonly morePartitions: (args: { count: Value }) => string;
  readonly copy: string;
  readonly copied: string;
  readonly selected: string;
  readonly saveAsText: string;
  readonly lagName: string;
  readonly lagGroup: string;
  readonly lagTable: (args: { group: Value }) => string;
  readonly lagColumns: Record<'partition' | 'saved' | 'end' | 'lag' | 'member', string>;
  readonly rateLabels: Record<'bandwidth' | 'writeRate' | 'throttle', string>;
  readonly rateExamples: Record<'bandwidth' | 'writeRate' | 'throttle', string>;
}>('cluster', english, [
  'tooLarge',
  'failed',
  'rackFails',
  'broker',
  'rack',
  'brokerButtonLabel',
  'replicaCaughtUp',
  'partitionsShown',
  'morePartitions',
  'lagTable',
]);
