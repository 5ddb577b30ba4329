// Written by `npm run labels` from messages/en/page/compare.ftl.

import english from '../../../../messages/en/page/compare.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const compareWords = labelFile<{
  readonly heading: string;
  readonly introduction: string;
  readonly currentSetting: (args: { setting: Value }) => string;
  readonly settings: Record<'acks' | 'min-insync-replicas' | 'copies' | 'enable-idempotence' | 'unclean-leader-election-enable', string>;
  readonly switchOffRule: string;
  readonly switchOn: (args: { rule: Value }) => string;
  readonly originalRun: string;
  readonly changedRun: string;
  readonly chooseOtherChange: (args: { setting: Value }) => string;
  readonly outcomePrefix: string;
  readonly notesHeading: string;
  readonly partitionSelector: string;
  readonly timeSlider: string;
  readonly next: string;
  readonly seconds: (args: { clock: Value }) => string;
  readonly firstDifference: string;
}>('compare', english, [
  'currentSetting',
  'switchOn',
  'chooseOtherChange',
  'seconds',
]);
