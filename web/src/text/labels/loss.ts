// Written by `npm run labels` from messages/en/page/loss.ftl.

import english from '../../../../messages/en/page/loss.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const lossWords = labelFile<{
  readonly title: string;
  readonly tabs: Record<'stage' | 'paste', string>;
  readonly introduction: string;
  readonly pasteLabel: string;
  readonly openFile: string;
  readonly acks: string;
  readonly asConfigured: string;
  readonly allowedFaults: string;
  readonly kinds: Record<'isolate' | 'crash' | 'power-loss' | 'lose-disk', string>;
  readonly maxFaults: string;
  readonly search: string;
  readonly stop: string;
  readonly progress: (args: { faults: Value; runs: Value }) => string;
  readonly stopped: (args: { runs: Value }) => string;
  readonly failed: (args: { detail: Value }) => string;
  readonly lossFound: (args: { count: Value }) => string;
  readonly weakestCombination: (args: { count: Value }) => string;
  readonly play: string;
  readonly storyTitle: string;
  readonly notFound: string;
  readonly searchedSettings: (args: { copies: Value; topic: Value; settings: Value }) => string;
  readonly neverAcknowledged: string;
  readonly refusesWrites: string;
  readonly searchSummary: (args: { runs: Value; most: Value; kinds: readonly (number | string)[]; states: Value }) => string;
  readonly method: string;
  readonly notTried: string;
  readonly assumptions: string;
  readonly faults: (args: { broker: Value }) => Record<'isolate' | 'crash' | 'power-loss' | 'lose-disk', string>;
}>('loss', english, [
  'progress',
  'stopped',
  'failed',
  'lossFound',
  'weakestCombination',
  'searchedSettings',
  'searchSummary',
  'faults',
]);
