//! Invariant I-60 (docs/reference/invariants.md): an append never takes a disk above its capacity.
//!
//! A disk can hold more only if its capacity was set below what it had already. Then no append may succeed.

use replication::base::id::TopicPartition;

use super::{Check, Invariant, PartitionSnapshot, Report};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-60",
    statement: "an append never exceeds a disk's capacity",
    source: "LogSegment.append, LogDirFailureChannel",
    check: Check::Step(check),
    exercised_when: "a broker has halted because its disk was full",
    is_exercised: |world, _| world.truth.ends.iter().any(|ended| ended.end == crate::cluster::End::Halted),
};

fn check(before: &PartitionSnapshot, after: &World, partition: TopicPartition, report: &mut Report) {
    for (broker, slot) in after.cluster.brokers() {
        let dir = slot.disk.dir_of(partition);
        // A follower that restarts at its leader's log start raises its log end without appending.
        if let Some(capacity) = dir.capacity
            && let Some((old, log)) = before.replica(broker).zip(slot.disk.log(partition))
            && log.log_end_offset() > old.log_end_offset.max(log.log_start_offset())
        {
            let used = slot.disk.used_bytes_in(dir);
            report.expect(used <= capacity, &[broker], &[("used", used as i64), ("capacity", capacity as i64)]);
        }
    }
}
