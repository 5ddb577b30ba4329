// Written by `npm run labels` from messages/en/page/console.ftl.

import english from '../../../../messages/en/page/console.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const consoleWords = labelFile<{
  readonly tool: string;
  readonly otherTool: string;
  readonly moreTools: string;
  readonly topic: string;
  readonly everyTopic: string;
  readonly client: string;
  readonly option: string;
  readonly copy: string;
  readonly copied: string;
  readonly notCopied: string;
  readonly hint: string;
  readonly hintByTool: Record<'producer' | 'consumer' | 'ran', string>;
  readonly noOutputByTool: Record<'describe' | 'get-offsets' | 'producer' | 'consumer' | 'ran', string>;
  readonly noOutput: string;
  readonly waiting: string;
  readonly omittedLines: (args: { lines: Value }) => string;
  readonly output: string;
  readonly close: string;
  readonly tools: Record<'describe' | 'get-offsets' | 'groups-describe' | 'typed' | 'describe-quorum' | 'kafka-transactions-list' | 'consumer' | 'producer' | 'reassign-list' | 'reassign-verify' | 'reassign-generate' | 'ran', string>;
  readonly topicOptions: Record<'all' | 'underReplicated' | 'unavailable' | 'underMinIsr' | 'atMinIsr' | 'withOverrides' | 'notInternal', string>;
  readonly offsetOptions: Record<'latest' | 'earliest' | 'maxTimestamp' | 'earliestLocal' | 'latestTiered', string>;
  readonly groupOptions: Record<'offsets' | 'members' | 'state', string>;
  readonly quorumOptions: Record<'status' | 'replication', string>;
  readonly consumerOptions: Record<'values' | 'keys' | 'offsets' | 'all', string>;
}>('console', english, [
  'omittedLines',
]);
