//! Invariant I-61 (docs/reference/invariants.md): a replica deletes old records only below its high watermark.
//!
//! A follower may also adopt its leader's log start offset, even one above its own log end. That leader has then deleted
//! those records before, under the same rule.

use replication::base::id::TopicPartition;
use replication::base::offset::Offset;

use super::{Check, Invariant, PartitionSnapshot, Report, deleted_below};
use crate::queries::Role;
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-61",
    statement: "retention and DeleteRecords delete only records below the high watermark",
    source: "UnifiedLog.deletableSegments, maybeIncrementLogStartOffset",
    check: Check::Step(check),
    exercised_when: "old records have been deleted",
    is_exercised: |world, partition| deleted_below(world, partition) > Offset::ZERO,
};

fn check(before: &PartitionSnapshot, after: &World, partition: TopicPartition, report: &mut Report) {
    for (broker, slot) in after.cluster.brokers() {
        let Some((old, log)) = before.replica(broker).zip(slot.disk.log(partition)) else { continue };
        let start = log.log_start_offset();
        // `deleted_below` is the highest log start offset that any replica had had before the step.
        let is_adopted = old.role == Role::Follower && start <= before.deleted_below;
        report.expect(
            start <= old.high_watermark.max(old.log_start_offset) || is_adopted,
            &[broker],
            &[("log_start_offset", start.0), ("high_watermark", old.high_watermark.0)],
        );
    }
}
