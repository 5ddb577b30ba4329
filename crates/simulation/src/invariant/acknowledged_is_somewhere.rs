//! I-21: what was acknowledged with acks=all is on one disk at least, as long as fewer disks than min ISR lost records.

use replication::base::id::TopicPartition;

use super::acknowledged_is_kept::acknowledged;
use super::{Check, Invariant, Report, is_exempt};
use crate::ghost::Election;
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-21",
    statement: "what was acknowledged with acks=all is on some disk",
    source: "NoCommittedRecordLostGlobally of the TLA+ model",
    check: Check::Whole(check),
    sometimes: "acknowledged records are not on every disk",
    seen: |world, partition| {
        let logs = world.cluster.logs(partition);
        let missing = |offset| logs.iter().any(|(_, log)| log.batch_at(offset).is_none());
        acknowledged(world, partition, &mut Report::default()).last().is_some_and(|batch| missing(batch.offset))
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some(ghost) = world.ghosts.partitions.get(&partition) else {
        return;
    };
    // A leader that misses it makes the others cut it.
    if is_exempt(world, partition) || ghost.worst.lossy as i32 >= ghost.least_min_isr {
        return;
    }
    if ghost.riskiest_election == Election::LastKnownLeader {
        return;
    }
    let logs = world.cluster.logs(partition);
    for batch in acknowledged(world, partition, report) {
        let holds = logs.iter().any(|(_, log)| batch.is_in(log)) || batch.may_be_missing(world, partition);
        report.expect(holds, &[], &[("offset", batch.offset.0), ("record", i64::from(batch.first.n))]);
    }
}
