// The tools that the console has.

import { configs } from './configs';
import { consoleConsumer } from './console_consumer';
import { consoleProducer } from './console_producer';
import { consumerGroups } from './consumer_groups';
import { deleteRecords } from './delete_records';
import { getOffsets } from './get_offsets';
import { kafkaCluster } from './kafka_cluster';
import { leaderElection } from './leader_election';
import { logDirs } from './log_dirs';
import { metadataQuorum } from './metadata_quorum';
import { reassignPartitions } from './reassign_partitions';
import { serverStart, serverStop } from './server';
import type { KafkaTool } from './tool';
import { topics } from './topics';
import { transactions } from './transactions';

export const tools: readonly KafkaTool[] = [
  topics,
  consoleProducer,
  consoleConsumer,
  consumerGroups,
  configs,
  getOffsets,
  reassignPartitions,
  leaderElection,
  deleteRecords,
  transactions,
  metadataQuorum,
  kafkaCluster,
  logDirs,
  serverStop,
  serverStart,
];

const UNMODELLED =
  /^(kcat|kafkacat|zookeeper-shell|kafka-(acls|broker-api-versions|client-metrics|delegation-tokens|dump-log|e2e-latency|features|jmx|metadata-shell|preferred-replica-election|replica-verification|run-class|storage|.*groups|.*perf-test|verifiable-.*|.*console-.*(consumer|producer)))$/;

/** Whether a program is one of Kafka's tools, modelled or not. */
export function isKafkaTool(name: string): boolean {
  return tools.some((tool) => tool.name === name) || UNMODELLED.test(name);
}
