// Labels for requests and responses on the stage, in everyday words. The inspector shows Kafka's names.

import type { MessageView } from '../engine/view';

/** By API name: [label of the request, label of its response]. An empty string means no label. */
const labelsByApi: Readonly<Record<string, readonly [string, string]>> = {
  AlterPartition: ['change the ISR', 'ISR changed'],
  AlterPartitionReassignments: ['move the partition', 'accepted'],
  ApiVersions: ['hello', 'hello'],
  BeginQuorumEpoch: ['I lead', ''],
  BrokerHeartbeat: ['heartbeat', ''],
  BrokerRegistration: ['I have started', 'registered'],
  EndQuorumEpoch: ['I step down', ''],
  AllocateProducerIds: ['I need producer ids', 'producer ids'],
  InitProducerId: ['I need a producer id', 'producer id'],
  ListOffsets: ['which offset?', 'this offset'],
  Metadata: ['who leads?', 'the leaders'],
  OffsetForLeaderEpoch: ['where did my epoch end?', 'at this offset'],
};

/** An API that is not listed above is labelled with its name, split into words: ElectLeaders is "elect leaders". */
export function apiLabel(api: string, isResponse: boolean): string {
  const [request, response] = labelsByApi[api] ?? [api.replace(/\B[A-Z]/g, ' $&').toLowerCase(), 'answer'];
  return isResponse ? response : request;
}

/** The error of a response: that of its first partition (`parts[0]`), or else that of the whole request. */
export function responseError({ parts, fields }: MessageView): string | null {
  const error = parts[0]?.error ?? fields.find(({ name }) => name === 'errorCode')?.value ?? 'NONE';
  return error === 'NONE' ? null : error;
}
