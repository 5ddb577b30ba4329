// Written by `npm run labels` from messages/en/page/menu.ftl.

import english from '../../../../messages/en/page/menu.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const menuWords = labelFile<{
  readonly actions: string;
  readonly moreActions: string;
  readonly doesNotExist: string;
  readonly needsEngine: string;
  readonly connections: string;
  readonly connectionWith: (args: { node: string | readonly string[] }) => string;
  readonly connection: (args: { from: string | readonly string[]; to: string | readonly string[] }) => string;
  readonly appliesOnlyTo: (args: { nodes: string | readonly string[] }) => string;
  readonly selectMore: Record<'label' | 'help', string>;
  readonly chooseMore: string;
  readonly actOnAll: string;
  readonly clearSelection: string;
  readonly nothingToDo: string;
  readonly back: string;
  readonly storyLine: string;
  readonly options: string;
  readonly optionsOf: (args: { action: Value }) => string;
  readonly presets: string;
  readonly brokers: string;
  readonly direction: string;
  readonly directions: (args: { from: Value; to: Value }) => Record<'both' | 'there' | 'back', string>;
  readonly traffic: string;
  readonly allTraffic: string;
  readonly addMember: Record<'label' | 'help', string>;
  readonly addTransactionalProducer: Record<'label' | 'help', string>;
  readonly controllersLabel: string;
  readonly quorum: (args: { combined: Value; count: Value }) => string;
  readonly electionHelp: Record<'preferred' | 'unclean', string>;
  readonly allItsConnections: string;
  readonly allConnectionsOf: (args: { node: string | readonly string[] }) => string;
  readonly fields: Record<'by' | 'bandwidth-rate' | 'bandwidth-only' | 'capacity-size' | 'split-side' | 'split-other' | 'size' | 'throttle' | 'consume-by' | 'consume-from' | 'create-partitions-count' | 'groups-reset-offsets-of' | 'transaction-copy-of' | 'transaction-copy-to' | 'per-second' | 'below' | 'max' | 'wait' | 'to' | 'name' | 'key' | 'value' | 'count' | 'headers' | 'partition' | 'partitions' | 'assignment' | 'replicas' | 'replication-factor' | 'group' | 'from', string>;
  readonly sections: (args: { name: Value }) => Record<'cluster' | 'topic' | 'partition' | 'producer' | 'consumer' | 'group' | 'rack', string>;
  readonly quorumSection: string;
}>('menu', english, [
  'connectionWith',
  'connection',
  'appliesOnlyTo',
  'optionsOf',
  'directions',
  'quorum',
  'allConnectionsOf',
  'sections',
]);
