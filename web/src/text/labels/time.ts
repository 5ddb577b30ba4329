// Written by `npm run labels` from messages/en/page/time.ftl.

import english from '../../../../messages/en/page/time.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const timeWords = labelFile<{
  readonly timeBar: string;
  readonly start: string;
  readonly back: string;
  readonly stepBack: string;
  readonly playBackwards: string;
  readonly play: string;
  readonly pause: string;
  readonly step: string;
  readonly pace: string;
  readonly eventPace: string;
  readonly steadyPace: string;
  readonly paceOption: (args: { kind: Value; number: Value }) => string;
  readonly scrubber: string;
  readonly stepNumber: (args: { steps: Value }) => string;
  readonly stepOf: (args: { step: Value; steps: Value }) => string;
  readonly slowMotionNote: string;
}>('time', english, [
  'paceOption',
  'stepNumber',
  'stepOf',
]);
