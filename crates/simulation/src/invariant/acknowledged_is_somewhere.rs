//! Invariant I-21 (docs/reference/invariants.md): a record that was acknowledged with acks=all is on at least one disk,
//! as long as fewer than `min.insync.replicas` disks have lost records.

use replication::base::id::TopicPartition;

use super::acknowledged_is_kept::acknowledged;
use super::{Check, Invariant, Report, is_exempt};
use crate::ground_truth::Election;
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-21",
    statement: "a record acknowledged with acks=all is on at least one disk",
    source: "NoCommittedRecordLostGlobally of the TLA+ model",
    check: Check::WholeLog(check),
    exercised_when: "acknowledged records are not on every disk",
    is_exercised: |world, partition| {
        let logs = world.cluster.logs(partition);
        let missing = |offset| logs.iter().any(|(_, log)| log.batch_at(offset).is_none());
        acknowledged(world, partition, &mut Report::default()).last().is_some_and(|batch| missing(batch.offset))
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some(tracked) = world.truth.partitions.get(&partition) else {
        return;
    };
    // While the partition is exempt (outside Kafka's guarantees, see `exemption.rs`), or after the last known leader
    // was elected, a leader that lacks the record makes the other replicas truncate it.
    if is_exempt(world, partition) || tracked.worst_failures.lossy_disks as i32 >= tracked.least_min_isr {
        return;
    }
    if tracked.riskiest_election == Election::LastKnownLeader {
        return;
    }
    let logs = world.cluster.logs(partition);
    for batch in acknowledged(world, partition, report) {
        let holds = logs.iter().any(|(_, log)| batch.is_in(log)) || batch.may_be_missing(world, partition);
        report.expect(holds, &[], &[("offset", batch.offset.0), ("record", i64::from(batch.first.n))]);
    }
}
