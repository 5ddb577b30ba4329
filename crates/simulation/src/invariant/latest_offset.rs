//! Invariant I-16 (docs/reference/invariants.md): the latest offset that clients see never decreases. A new leader
//! reports it only once its high watermark has reached the start of its epoch, and by then its high watermark must be
//! at least that of any earlier leader.
//!
//! Not checked while the partition is *exempt*: outside Kafka's guarantees, as after an unclean election
//! (`exemption.rs`).

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-16",
    statement: "the latest offset that a leader reports to clients never decreases",
    source: "Partition.fetchOffsetForTimestamp; KIP-207",
    check: Check::State(check),
    exercised_when: "a new leader's high watermark is below the one its predecessor had reached",
    is_exercised: |world, partition| {
        let reached = world.truth.partitions.get(&partition).map(|tracked| tracked.true_high_watermark);
        let leader = world.cluster.acting_leader(partition);
        leader.zip(reached).is_some_and(|((_, replica), reached)| replica.high_watermark < reached)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some((leader, replica)) = world.cluster.acting_leader(partition) else {
        return;
    };
    let Some(leading) = world.cluster.leading(leader, partition) else {
        return;
    };
    let Some(tracked) = world.truth.partitions.get(&partition) else {
        return;
    };
    if replica.high_watermark >= leading.epoch_start_offset && !super::is_exempt(world, partition) {
        report.expect(
            replica.high_watermark >= tracked.true_high_watermark,
            &[leader],
            &[("high_watermark", replica.high_watermark.0), ("reached_before", tracked.true_high_watermark.0)],
        );
    }
}
