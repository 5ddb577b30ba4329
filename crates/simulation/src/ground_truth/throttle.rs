//! Records what throttled leaders send to followers that are not in sync, independently of the brokers' own quotas.

use std::sync::Arc;

use replication::base::id::{BrokerId, IncarnationId, TopicPartition};
use replication::base::time::SimTime;
use replication::broker::Broker;
use replication::broker::quota::Side;
use replication::message::{Body, Envelope, Response};
use replication::outbox::Effect;

use super::GroundTruth;

/// The most responses that are remembered. A further one replaces the oldest.
const MAX_RESPONSES: usize = 256;

/// The records of one throttled partition in a Fetch response to a follower outside the ISR.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ThrottledResponse {
    /// The leader and the incarnation of its process, because a restart resets its quota.
    pub leader: (BrokerId, IncarnationId),
    pub partition: TopicPartition,
    pub at: SimTime,
    pub bytes: u64,
    /// `leader.replication.throttled.rate` at that time.
    pub rate: u64,
}

impl GroundTruth {
    /// Records the throttled Fetch responses that a broker sends in `effects`. `rate` is its leader throttle, in bytes
    /// per second.
    pub(crate) fn count_throttled(&mut self, at: SimTime, broker: &Broker, rate: u64, effects: &[Effect]) {
        for effect in effects {
            let Effect::Send(Envelope { connection, body: Body::Response(Response::Fetch(fetch)), .. }) = effect else {
                continue;
            };
            for fetched in fetch.partitions.iter().filter(|fetched| !fetched.records.is_empty()) {
                let partition = fetched.partition;
                let leading = broker.partitions.get(&partition).and_then(|hosted| hosted.as_leader());
                if let (Some(leading), Some(follower)) = (leading, connection.from.broker())
                    && !leading.isr_state.isr().contains(&follower)
                    && broker.counts_towards_quota(Side::Leader, partition)
                {
                    let bytes = fetched.records.iter().map(|batch| batch.size_in_bytes() as u64).sum();
                    let responses = Arc::make_mut(self.throttled.get_or_insert_default());
                    if responses.len() == MAX_RESPONSES {
                        responses.remove(0);
                    }
                    let leader = (broker.id, broker.lifecycle.incarnation);
                    responses.push(ThrottledResponse { leader, partition, at, bytes, rate });
                }
            }
        }
    }
}
