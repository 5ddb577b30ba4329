// Written by `npm run labels` from messages/en/page/resource.ftl.

import english from '../../../../messages/en/page/resource.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const resourceWords = labelFile<{
  readonly rackState: Record<'up' | 'partly-down' | 'down', string>;
  readonly isolated: string;
  readonly controls: Record<'crash' | 'start' | 'isolate' | 'heal', string>;
  readonly moreActions: string;
  readonly split: string;
  readonly splitDescription: (args: { one: Value; other: Value }) => string;
  readonly resources: Record<'networkIn' | 'networkOut' | 'disk' | 'both', string>;
  readonly idle: (args: { name: Value; limit: Value }) => string;
  readonly inUse: (args: { name: Value; limit: Value; replication: Value; clients: Value; used: Value }) => [string, string];
  readonly throttle: (args: { rate: Value }) => [string, string];
  readonly disk: (args: { usage: Value }) => string;
  readonly halted: (args: { usage: Value }) => [string, string];
  readonly usage: (args: { used: Value; capacity: Value }) => string;
  readonly recovery: (args: { bytes: Value; micros: number }) => [string, string];
  readonly sameFetch: string;
  readonly sizeOfEach: (args: { size: Value }) => string;
  readonly behind: (args: { bytes: Value }) => string;
  readonly catchingUp: (args: { rate: Value; micros: number }) => [string, string];
  readonly notCatchingUp: (args: { rate: Value; writes: Value }) => [string, string, string];
}>('resource', english, [
  'splitDescription',
  'idle',
  'inUse',
  'throttle',
  'disk',
  'halted',
  'usage',
  'recovery',
  'sizeOfEach',
  'behind',
  'catchingUp',
  'notCatchingUp',
]);
