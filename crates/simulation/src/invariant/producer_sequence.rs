//! Invariant I-23 (docs/reference/invariants.md): no sequence number of a producer is in a log twice, and within an
//! epoch there is no gap.
//!
//! Not checked while the partition is *exempt* (outside Kafka's guarantees, see `exemption.rs`), nor for records from
//! before the end of that period, nor where the producer's state had expired: Kafka then accepts any sequence. A batch
//! resent in a later epoch has a new sequence. Deleted records that a crash brought back are skipped.

use replication::base::id::{ProducerIdAndEpoch, TopicPartition};
use replication::base::map::Map;
use replication::base::offset::Offset;
use replication::base::time::Millis;
use replication::log::log::Log;
use replication::log::record_batch::{NO_SEQUENCE, RecordBatch, increment_sequence};

use super::{Check, Invariant, Report, deleted_below, is_exempt, recovered_from};
use crate::ground_truth::{BatchTruth, Outcome, appends};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-23",
    statement: "a producer's sequence numbers appear in a log once each, without gaps",
    source: "ProducerAppendInfo.checkSequence, UnifiedLog.analyzeAndValidateProducerState; KIP-98",
    check: Check::WholeLog(check),
    exercised_when: "an idempotent batch was sent twice and is in the log once",
    is_exercised: |world, partition| {
        let logs = world.cluster.logs(partition);
        logs.iter()
            .flat_map(|(_, log)| log.batches())
            .filter(|batch| batch.producer.is_some())
            .any(|batch| truth_of(world, batch).is_some_and(|tracked| was_recognised(&tracked)))
    },
};

/// The last batch of a producer epoch: the next expected sequence number, and its newest timestamp.
#[derive(Clone, Copy)]
struct LastBatch {
    next: i32,
    timestamp: i64,
}

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    if is_exempt(world, partition) {
        return;
    }
    let expiration = shortest_expiration(world);
    let from = deleted_below(world, partition).max(recovered_from(world, partition));
    for (broker, log) in world.cluster.logs(partition) {
        if let Some(batch) = first_break(world, log, from, expiration) {
            let producer = batch.producer.map_or(-1, |producer| producer.id);
            let facts = [
                ("offset", batch.base_offset.0),
                ("producer_id", producer),
                ("sequence", i64::from(batch.base_sequence)),
            ];
            report.violation(&[broker], &facts);
        }
    }
}

/// The first batch whose sequence does not continue its producer's previous batch, unless an expiry excuses that.
fn first_break<'a>(world: &World, log: &'a Log, from: Offset, expiration: Millis) -> Option<&'a RecordBatch> {
    let mut known: Map<ProducerIdAndEpoch, LastBatch> = Map::new();
    for batch in log.batches_from(from) {
        let Some(producer) = batch.producer.filter(|_| batch.base_sequence != NO_SEQUENCE) else {
            continue;
        };
        let follows = |last: &LastBatch| {
            batch.base_sequence == last.next || may_be_forgotten(world, batch, last.timestamp, expiration)
        };
        if !known.get(&producer).is_none_or(follows) {
            return Some(batch);
        }
        let last = LastBatch {
            next: increment_sequence(batch.base_sequence, batch.records.len() as i32),
            timestamp: batch.max_timestamp(),
        };
        known.insert(producer, last);
    }
    None
}

/// Whether the producer's state may have expired on the leader by the time it appended this batch.
pub(super) fn may_be_forgotten(
    world: &World,
    batch: &RecordBatch,
    previous_timestamp: i64,
    expiration: Millis,
) -> bool {
    let Some(tracked) = truth_of(world, batch) else {
        return false;
    };
    let expires_at = previous_timestamp.saturating_add(expiration.0);
    appends(&tracked).any(|append| append.base_offset == batch.base_offset && expires_at <= append.at.as_millis())
}

/// The lowest `producer.id.expiration.ms` among the brokers.
pub(super) fn shortest_expiration(world: &World) -> Millis {
    let mut shortest = Millis(i64::MAX);
    for config in world.cluster.brokers().filter_map(|(broker, _)| world.cluster.broker_config(broker)) {
        shortest = shortest.min(config.producer_id_expiration);
    }
    shortest
}

/// What the simulation has recorded about a batch: its attempts, appends and result.
fn truth_of<'a>(world: &'a World, batch: &RecordBatch) -> Option<std::borrow::Cow<'a, BatchTruth>> {
    let (_record_truth, batch_truth) = world.truth.record(batch.records.first()?.id)?;
    batch_truth
}

/// Whether a retried batch was acknowledged without being appended twice.
fn was_recognised(tracked: &BatchTruth) -> bool {
    let acknowledged = tracked.result.is_some_and(|result| matches!(result.outcome, Outcome::Acknowledged { .. }));
    tracked.attempts >= 2 && acknowledged && tracked.append.is_some() && tracked.repeated_appends.is_empty()
}
