// Written by `npm run labels` from messages/en/page/glossary.ftl.

import english from '../../../../messages/en/page/glossary.ftl?raw';
import { labelFile } from '../label_file';

export const glossaryWords = labelFile<{
  readonly broker: string;
  readonly controller: string;
  readonly partition: string;
  readonly replica: string;
  readonly leader: string;
  readonly follower: string;
  readonly offset: string;
  readonly 'log-end-offset': string;
  readonly 'high-watermark': string;
  readonly ISR: string;
  readonly ELR: string;
  readonly committed: string;
  readonly acks: string;
  readonly batch: string;
  readonly fetch: string;
  readonly parked: string;
  readonly 'leader-epoch': string;
  readonly 'min-insync-replicas': string;
  readonly 'replica-lag-time-max-ms': string;
  readonly 'preferred-leader': string;
  readonly fenced: string;
  readonly metadata: string;
  readonly position: string;
  readonly lag: string;
  readonly truncated: string;
  readonly 'last-known-ELR': string;
  readonly 'unclean-election': string;
  readonly 'partition-epoch': string;
  readonly 'broker-epoch': string;
  readonly assignment: string;
  readonly session: string;
  readonly heartbeat: string;
  readonly 'controlled-shutdown': string;
  readonly 'log-start-offset': string;
  readonly 'recovery-point': string;
  readonly 'linger-ms': string;
  readonly accumulator: string;
  readonly idempotent: string;
  readonly 'producer-id': string;
  readonly 'producer-epoch': string;
  readonly 'sequence-number': string;
  readonly transaction: string;
  readonly marker: string;
  readonly group: string;
  readonly 'committed-offset': string;
  readonly coordinator: string;
  readonly rebalance: string;
  readonly quorum: string;
  readonly 'pre-vote': string;
  readonly 'last-stable-offset': string;
}>('glossary', english, [
]);
