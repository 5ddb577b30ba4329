//! Invariant I-08 (docs/reference/invariants.md): two replicas have the same records below the lower of their high
//! watermarks.
//!
//! Not checked while the partition is *exempt*, that is outside Kafka's guarantees (`exemption.rs`): after an unclean
//! election, a returning replica keeps its old high watermark until its first fetch.

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report, first_difference, is_exempt};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-08",
    statement: "records below two replicas' high watermarks are the same",
    source: "KIP-101, KIP-279, KIP-320; LogMatching of the TLA+ model",
    check: Check::State(check),
    exercised_when: "two replicas have different high watermarks",
    is_exercised: |world, partition| {
        let replicas = world.cluster.replicas(partition);
        replicas.array_windows().any(|[(_, one), (_, next)]| one.high_watermark != next.high_watermark)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    if is_exempt(world, partition) {
        return;
    }
    let replicas = world.cluster.replicas(partition);
    for (n, (one, one_replica)) in replicas.iter().enumerate() {
        for (other, other_replica) in &replicas[n + 1..] {
            let logs = (world.cluster.log(*one, partition), world.cluster.log(*other, partition));
            let (Some(one_log), Some(other_log)) = logs else { continue };
            // `committed_from`, below, skips the offsets that earlier steps have checked.
            let bound = one_replica.high_watermark.min(other_replica.high_watermark);
            if let Some(offset) =
                first_difference(world, partition, one_log, other_log, report.committed_from(&[*one, *other])..bound)
            {
                report.violation(&[*one, *other], &[("offset", offset.0), ("below", bound.0)]);
            }
        }
    }
}
