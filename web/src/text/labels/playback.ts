// Written by `npm run labels` from messages/en/page/playback.ftl.

import english from '../../../../messages/en/page/playback.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const playbackWords = labelFile<{
  readonly shortenedWait: (args: { isBackwards: Value; micros: number }) => string;
  readonly eventBurst: (args: { micros: number; count: Value; event: Value }) => string;
  readonly nothingScheduled: string;
  readonly runLimitReached: string;
  readonly clusterAtRest: string;
  readonly nextTimer: string;
  readonly goToTimer: string;
  readonly processActs: (args: { processes: Value }) => Record<'crash' | 'stop' | 'start' | 'pause' | 'resume' | 'isolate' | 'roll' | 'power-loss' | 'lose-disk', string>;
  readonly processCount: (args: { count: Value }) => string;
  readonly controllers: (args: { ids: readonly (number | string)[] }) => string;
}>('playback', english, [
  'shortenedWait',
  'eventBurst',
  'processActs',
  'processCount',
  'controllers',
]);
