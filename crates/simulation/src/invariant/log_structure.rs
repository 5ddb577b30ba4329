//! Invariant I-01 (docs/reference/invariants.md): the offsets in a log are contiguous, its leader epochs never
//! decrease, and `log_start_offset <= high_watermark <= log_end_offset`.
//!
//! Gaps are allowed below the highest log start offset. If the leader's log starts within a batch, a follower that
//! truncates there loses the whole batch and continues from the truncation point (LogSegment.truncateTo).

use replication::base::id::TopicPartition;
use replication::base::offset::Offset;

use super::{Check, Invariant, Report, deleted_below, reused_below};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-01",
    statement: "offsets in a log are contiguous, epochs never decrease, and log start <= high watermark <= log end",
    source: "UnifiedLog.append, UnifiedLog.updateHighWatermark",
    check: Check::State(check),
    exercised_when: "a log holds two leader epochs",
    is_exercised: |world, partition| {
        world.cluster.logs(partition).iter().any(|(_, log)| log.epochs.entries().len() > 1)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let logs = world.cluster.logs(partition);
    // Below this, records were deleted or written over lost ones, so gaps and falling epochs are allowed.
    let irregular_below = deleted_below(world, partition).max(reused_below(world, partition));
    // Whether `offset` is the expected `next`, if there is one, or lies beyond it across an allowed gap.
    let follows = |next: Option<Offset>, offset: Offset| {
        next.is_none_or(|next| next == offset || next < offset && offset <= irregular_below)
    };
    for (broker, log) in logs {
        let mut next: Option<Offset> = None;
        let mut epoch = None;
        for batch in log.batches_from(report.appended_from(&[broker])) {
            report.expect(
                follows(next, batch.base_offset),
                &[broker],
                &[("base_offset", batch.base_offset.0), ("expected", next.map_or(-1, |n| n.0))],
            );
            report.expect(
                epoch.is_none_or(|epoch| epoch <= batch.leader_epoch),
                &[broker],
                &[("base_offset", batch.base_offset.0), ("leader_epoch", i64::from(batch.leader_epoch.0))],
            );
            next = Some(batch.next_offset());
            // Deleted records that a crash brought back have no entries in the epoch cache, so a divergent one is not
            // truncated, and the leader's next batch may be of an older epoch (LogLoader.load).
            epoch = (batch.next_offset() > irregular_below).then_some(batch.leader_epoch);
        }
        let end = log.log_end_offset();
        report.expect(
            follows(next, end) && log.log_start_offset() <= end,
            &[broker],
            &[("log_start_offset", log.log_start_offset().0), ("log_end_offset", end.0)],
        );
    }
    for (broker, replica) in world.cluster.replicas(partition) {
        report.expect(
            replica.log_start_offset <= replica.high_watermark && replica.high_watermark <= replica.log_end_offset,
            &[broker],
            &[
                ("log_start_offset", replica.log_start_offset.0),
                ("high_watermark", replica.high_watermark.0),
                ("log_end_offset", replica.log_end_offset.0),
            ],
        );
    }
}
