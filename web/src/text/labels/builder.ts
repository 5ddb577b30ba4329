// Written by `npm run labels` from messages/en/page/builder.ftl.

import english from '../../../../messages/en/page/builder.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const builderWords = labelFile<{
  readonly brokers: string;
  readonly topics: string;
  readonly id: string;
  readonly rack: string;
  readonly name: string;
  readonly partitions: string;
  readonly copies: string;
  readonly minIsr: string;
  readonly moreTopics: (args: { count: Value }) => string;
  readonly addBroker: string;
  readonly addTopic: string;
  readonly remove: (args: { what: Value }) => string;
  readonly fieldLabel: (args: { field: Value; what: Value }) => string;
  readonly idTaken: string;
  readonly quorumSize: (args: { combined: Value; count: Value }) => string;
  readonly asPasted: string;
  readonly done: string;
}>('builder', english, [
  'moreTopics',
  'remove',
  'fieldLabel',
  'quorumSize',
]);
