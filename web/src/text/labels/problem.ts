// Written by `npm run labels` from messages/en/page/problem.ftl.

import english from '../../../../messages/en/page/problem.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const problemWords = labelFile<{
  readonly parts: Record<'story' | 'link' | 'editor' | 'share' | 'finder' | 'course' | 'metrics' | 'loss' | 'cluster' | 'planner' | 'console' | 'comparison' | 'internals' | 'overview' | 'extension' | 'resources' | 'panel', string>;
  readonly partLoading: (args: { part: Value }) => string;
  readonly partMissing: (args: { part: Value }) => Record<'title' | 'text', string>;
  readonly panelMissing: string;
  readonly noWebAssembly: Record<'title' | 'text', string>;
  readonly engineDidNotLoad: (args: { detail: Value }) => Record<'title' | 'text', string>;
  readonly storyUnknown: (args: { name: Value; names: Value }) => Record<'title' | 'text', string>;
  readonly storyBroken: string;
  readonly openingStopped: Record<'title' | 'text', string>;
  readonly engineStopped: (args: { position: Value; rebuilt: Value }) => Record<'title' | 'text', string>;
  readonly engineStoppedForGood: Record<'title' | 'text', string>;
  readonly recoveries: Record<'try-again' | 'first-story' | 'start-again' | 'play-anyway', string>;
}>('problem', english, [
  'partLoading',
  'partMissing',
  'engineDidNotLoad',
  'storyUnknown',
  'engineStopped',
]);
