//! The outcomes that the stage draws largest: how far a partition is committed, and which batch has bounced off a
//! broker.

use replication::base::error_code::ErrorCode;
use replication::base::id::TopicPartition;
use simulation::ground_truth::{BatchTruth, ErrorResponse, Outcome, appends};
use simulation::ledger::Ledger;
use simulation::world::World;

use crate::board::{RefusalView, ReplicaRole, ReplicaView};
use crate::record::name::Names;

/// A rejection is looked for among this many of each client's newest batches.
const RECENT_BATCHES: usize = 8;

/// See `PartitionView::committed`.
pub fn committed(world: &World, ledger: &Ledger<'_>, partition: TopicPartition) -> Option<i64> {
    match ledger.acting_leader(partition) {
        Some((_, leader)) => Some(leader.high_watermark.0),
        None => world.truth.partitions.get(&partition).map(|truth| truth.true_high_watermark.0),
    }
}

/// The error in the latest response for a batch, of a producer or of a raw request.
pub fn rejection(batch: &BatchTruth) -> Option<ErrorResponse> {
    match batch.result.map(|result| (result.outcome, result.step)) {
        Some((Outcome::Rejected(error), step)) => Some(ErrorResponse { broker: batch.sent_to?, error, step }),
        Some((Outcome::Acknowledged { .. }, _)) => None,
        _ => batch.error_response,
    }
}

/// See `PartitionView::refused`.
pub fn latest_rejection(
    world: &World,
    names: &Names<'_>,
    partition: TopicPartition,
    replicas: &[ReplicaView],
) -> Option<RefusalView> {
    let recent = world.truth.senders.values().flat_map(|sender| {
        let count = sender.batches.len();
        sender.batches.range(count.saturating_sub(RECENT_BATCHES)..count)
    });
    let batches = Vec::from_iter(recent.filter(|batch| batch.partition == Some(partition)));
    let last_append = batches.iter().flat_map(|batch| appends(batch)).map(|append| append.step).max();
    let refused = batches.iter().filter(|batch| batch.append.is_none()).filter_map(|it| Some((it, rejection(it)?)));
    let (batch, rejection) = refused.max_by_key(|(_, rejection)| rejection.step)?;
    let leads = replicas.iter().any(|it| it.broker == rejection.broker.0 && it.role == ReplicaRole::Leader);
    let is_past = last_append >= Some(rejection.step) || (rejection.error == ErrorCode::NotLeaderOrFollower && leads);
    (!is_past).then(|| RefusalView {
        broker: rejection.broker.0,
        name: names.of(batch.first),
        error: rejection.error.name(),
        attempts: batch.attempts,
    })
}
