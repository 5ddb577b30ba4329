//! Invariant I-12 (docs/reference/invariants.md): when a broker becomes leader, its log reaches the highest high
//! watermark so far and holds every record that was acknowledged with acks=all.
//!
//! Not checked while the partition is *exempt*: outside Kafka's guarantees, as after an unclean election
//! (`exemption.rs`).

use replication::base::id::TopicPartition;

use super::acknowledged_is_kept::acknowledged;
use super::{Check, Invariant, PartitionSnapshot, Report, is_exempt, last_recovery};
use crate::queries::Role;
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-12",
    statement: "a new leader has all committed records",
    source: "ReplicationControlManager, PartitionChangeBuilder.electLeader; LeaderCompleteness of the TLA+ model",
    check: Check::Step(check),
    exercised_when: "a leader begins above offset 0",
    is_exercised: |world, partition| {
        let leading = world.cluster.acting_leader(partition).and_then(|(b, _)| world.cluster.leading(b, partition));
        leading.is_some_and(|leading| leading.epoch_start_offset.0 > 0)
    },
};

fn check(before: &PartitionSnapshot, after: &World, partition: TopicPartition, report: &mut Report) {
    let Some((leader, replica)) = after.cluster.acting_leader(partition) else {
        return;
    };
    let old = before.replica(leader).filter(|_| before.accepted_requests(leader));
    let was_already_leader =
        old.is_some_and(|old| old.role == Role::Leader && old.leader_epoch == replica.leader_epoch);
    // A recovery is the end of an exemption. With only one replica, an exemption begins and ends in the step in which
    // that replica becomes leader.
    let has_just_recovered =
        last_recovery(after, partition).is_some_and(|recovery| recovery.step == after.cluster.steps);
    if was_already_leader || has_just_recovered || is_exempt(after, partition) {
        return;
    }
    let Some(committed) = before.true_high_watermark() else {
        return;
    };
    report.expect(
        replica.log_end_offset >= committed,
        &[leader],
        &[("log_end_offset", replica.log_end_offset.0), ("committed", committed.0)],
    );
    let Some(log) = after.cluster.log(leader, partition) else {
        return;
    };
    for batch in acknowledged(after, partition, report) {
        let holds = batch.is_in(log) || batch.may_be_missing(after, partition);
        report.expect(holds, &[leader], &[("acknowledged", batch.offset.0), ("record", i64::from(batch.first.n))]);
    }
}
