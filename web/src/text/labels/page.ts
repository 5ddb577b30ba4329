// Written by `npm run labels` from messages/en/page/page.ftl.

import english from '../../../../messages/en/page/page.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const pageWords = labelFile<{
  readonly documentTitle: string;
  readonly name: string;
  readonly playgroundLabel: (args: { story: Value }) => string;
  readonly close: string;
  readonly navigation: string;
  readonly freePlay: string;
  readonly learn: string;
  readonly stories: string;
  readonly yourCluster: string;
  readonly share: string;
  readonly tools: string;
  readonly produce: string;
  readonly cluster: string;
  readonly clusterActions: string;
  readonly settings: string;
  readonly console: string;
  readonly ledger: string;
  readonly whatIf: string;
  readonly metrics: string;
  readonly findLoss: string;
  readonly storyText: string;
  readonly help: string;
  readonly layers: string;
  readonly idleMessages: string;
  readonly diskLayer: string;
  readonly loadingEngine: (args: { acts: Value }) => string;
  readonly computingRun: string;
  readonly stopComputing: string;
  readonly cannotPlayEmbed: string;
  readonly notKafka: string;
  readonly rulesOff: (args: { names: readonly (number | string)[] }) => string;
  readonly openRules: string;
  readonly changedStoryTitle: (args: { title: Value }) => string;
  readonly untitled: string;
  readonly nextStep: string;
  readonly next: (args: { what: Value }) => string;
  readonly skipTo: (args: { what: Value }) => string;
  readonly tryThis: (args: { what: Value }) => string;
  readonly nextStory: string;
  readonly nextLevel: string;
  readonly playOn: string;
  readonly letItCopy: string;
  readonly changesButton: (args: { count: Value }) => string;
  readonly changesTitle: string;
  readonly showAllBrokers: (args: { count: Value }) => string;
  readonly viewSwitches: Record<'overview' | 'internals', string>;
  readonly viewSwitchHints: Record<'overview' | 'internals', string>;
  readonly startOver: string;
  readonly undo: string;
  readonly details: string;
  readonly closeDetails: string;
  readonly openInFull: string;
  readonly sidePanel: string;
  readonly tabs: Record<'happened' | 'why' | 'inspector' | 'produce', string>;
  readonly changedUntitledStory: string;
}>('page', english, [
  'playgroundLabel',
  'loadingEngine',
  'rulesOff',
  'changedStoryTitle',
  'next',
  'skipTo',
  'tryThis',
  'changesButton',
  'showAllBrokers',
]);
