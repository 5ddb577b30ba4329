//! Invariant I-24 (docs/invariants.md): an idempotent producer's records are in the log in the order in which they were
//! sent.
//!
//! Checked within one producer epoch, because after a bump the producer may resend batches whose result it did not
//! learn. Duplicates accepted after the producer's state expired are allowed. Without idempotence, order holds only with
//! one request in flight.

use replication::base::id::{NodeId, ProducerIdAndEpoch, RecordId, TopicPartition};
use replication::base::map::Map;
use replication::log::record_batch::NO_SEQUENCE;
use replication::node::Node;

use super::producer_sequence::{may_be_forgotten, shortest_expiration};
use super::{Check, Invariant, Report, deleted_below};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-24",
    statement: "an idempotent producer's records are in the log in the order of send()",
    source: "RecordAccumulator.insertInSequenceOrder, ProducerAppendInfo.checkSequence; KIP-98",
    check: Check::WholeLog(check),
    exercised_when: "an idempotent producer had two batches of a partition in flight",
    is_exercised: |world, partition| {
        let senders = world.truth.senders.keys();
        senders
            .filter_map(|client| world.cluster.node(NodeId::Client(*client)))
            .any(|node| has_two_in_flight(node, partition))
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let expiration = shortest_expiration(world);
    // A leader forgets a producer with its last record, which a replica may still hold or get back in a crash.
    let deleted = deleted_below(world, partition);
    for (broker, log) in world.cluster.logs(partition) {
        // The newest record of each producer epoch, and its timestamp.
        let mut newest_by_epoch: Map<ProducerIdAndEpoch, (RecordId, i64)> = Map::new();
        for batch in log.batches_from(deleted) {
            let Some(producer) = batch.producer.filter(|_| batch.base_sequence != NO_SEQUENCE) else {
                continue;
            };
            let (first, newest) = (batch.records[0].id, batch.records[batch.records.len() - 1].id);
            let before = newest_by_epoch.insert(producer, (newest, batch.max_timestamp()));
            // `RecordId::n` counts a client's records in the order of send().
            let out_of_order = before.filter(|(before, sent)| {
                before.producer == first.producer
                    && before.n > first.n
                    && !may_be_forgotten(world, batch, *sent, expiration)
            });
            if let Some((before, _)) = out_of_order {
                let facts = [
                    ("offset", batch.base_offset.0),
                    ("record", i64::from(first.n)),
                    ("after_record", i64::from(before.n)),
                ];
                report.violation(&[broker], &facts);
                break;
            }
        }
    }
}

fn has_two_in_flight(node: &Node, partition: TopicPartition) -> bool {
    let Node::Producer(producer) = node else { return false };
    let numbering = producer.transactions().and_then(|known| known.numbering(partition));
    numbering.is_some_and(|numbering| numbering.in_flight >= 2)
}
