// Written by `npm run labels` from messages/en/page/api.ftl.

import english from '../../../../messages/en/page/api.ftl?raw';
import { labelFile } from '../label_file';

export const apiWords = labelFile<{
  readonly requests: Record<'AlterPartition' | 'AlterPartitionReassignments' | 'ApiVersions' | 'BeginQuorumEpoch' | 'BrokerHeartbeat' | 'BrokerRegistration' | 'EndQuorumEpoch' | 'AllocateProducerIds' | 'InitProducerId' | 'ListOffsets' | 'Metadata' | 'OffsetForLeaderEpoch', string>;
  readonly responses: Record<'AlterPartition' | 'AlterPartitionReassignments' | 'ApiVersions' | 'BeginQuorumEpoch' | 'BrokerHeartbeat' | 'BrokerRegistration' | 'EndQuorumEpoch' | 'AllocateProducerIds' | 'InitProducerId' | 'ListOffsets' | 'Metadata' | 'OffsetForLeaderEpoch', string>;
  readonly answer: string;
}>('api', english, [
]);
