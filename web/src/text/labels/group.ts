// Written by `npm run labels` from messages/en/page/group.ftl.

import english from '../../../../messages/en/page/group.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const groupWords = labelFile<{
  readonly members: (args: { count: Value }) => string;
  readonly name: (args: { name: Value }) => string;
  readonly lag: (args: { lag: Value }) => string;
  readonly epochLabel: (args: { protocol: Value; epoch: Value }) => string;
  readonly whyLag: (args: { name: Value }) => string;
  readonly coordinator: (args: { coordinator: Value; loading: Value }) => string;
  readonly inPartition: (args: { words: Value; partition: Value }) => string;
  readonly addMember: string;
  readonly moreMembers: (args: { count: Value }) => string;
  readonly position: (args: { node: Value; offset: Value }) => [string, string];
  readonly saved: (args: { group: Value; offset: Value }) => [string, string];
  readonly pending: (args: { offset: Value }) => [string, string];
  readonly nothingSaved: string;
  readonly noMembers: string;
  readonly rebalancing: string;
  readonly reads: (args: { partitions: Value }) => string;
  readonly holds: (args: { partitions: Value }) => string;
  readonly doesNotPoll: string;
  readonly hasNoPartition: string;
  readonly notAMember: string;
  readonly partitionCount: (args: { count: Value }) => string;
  readonly recordKinds: Record<'empty' | 'open' | 'commit' | 'abort' | 'done' | 'delete' | 'group', string>;
  readonly savedAt: (args: { offset: Value }) => string;
}>('group', english, [
  'members',
  'name',
  'lag',
  'epochLabel',
  'whyLag',
  'coordinator',
  'inPartition',
  'moreMembers',
  'position',
  'saved',
  'pending',
  'reads',
  'holds',
  'partitionCount',
  'savedAt',
]);
