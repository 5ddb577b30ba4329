//! Invariant I-02 (docs/reference/invariants.md): in the leader epoch cache, both epochs and start offsets rise
//! strictly. Each epoch in the log has an entry at its first record, and no entry lies beyond the log end. An entry at
//! the log end belongs to a leader that has appended nothing.

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report, deleted_below, reused_below};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-02",
    statement: "the leader epoch cache is strictly increasing and has the first offset of each epoch in the log",
    source: "LeaderEpochFileCache.assign, truncateFromEndAsyncFlush; KIP-101",
    check: Check::State(check),
    exercised_when: "an epoch begins above offset 0",
    is_exercised: |world, partition| {
        let begins_above_zero = |entry: &replication::log::leader_epoch_cache::EpochEntry| entry.start_offset.0 > 0;
        world.cluster.logs(partition).iter().any(|(_, log)| log.epochs.entries().iter().any(begins_above_zero))
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    for (broker, log) in world.cluster.logs(partition) {
        let entries = log.epochs.entries();
        for pair in entries.windows(2) {
            report.expect(
                pair[0].epoch < pair[1].epoch && pair[0].start_offset < pair[1].start_offset,
                &[broker],
                &[("epoch", i64::from(pair[1].epoch.0)), ("start_offset", pair[1].start_offset.0)],
            );
        }
        if let Some(last) = entries.last() {
            let end = log.log_end_offset();
            report.expect(
                last.start_offset <= end,
                &[broker],
                &[("start_offset", last.start_offset.0), ("log_end_offset", end.0)],
            );
        }
        // Only records from `from` on must have entries. Deleted records that a crash brought back have none any more,
        // and a follower that copies them may lose entries too.
        let from = deleted_below(world, partition).max(reused_below(world, partition));
        // After a mere append, the check resumes at the last batch that was there before, whose epoch needs no check.
        let unchecked = report.appended_from(&[broker]).max(from);
        let resumed_at = log.batch_at(unchecked).filter(|_| unchecked > from);
        let mut previous = resumed_at.map(|batch| batch.leader_epoch);
        for batch in log.batches_from(unchecked) {
            if previous != Some(batch.leader_epoch) {
                let first = batch.base_offset.max(from);
                let entry = entries.iter().find(|entry| entry.epoch == batch.leader_epoch);
                // When the log start moves, the entry of the epoch at that offset moves with it.
                let has_matching_entry =
                    entry.is_some_and(|entry| entry.start_offset == first || entry.start_offset < from);
                // A leader that lost its tail notes its epoch at the new log end. When it then copies the rest of an older
                // epoch, that epoch's entry is replaced by a later one (LeaderEpochFileCache.maybeTruncateNonMonotonicEntries).
                // A further truncation removes that one too.
                let is_late = entry.is_none_or(|entry| entry.start_offset > first);
                let has_matching_entry =
                    has_matching_entry || is_late && world.truth.disk_lost_records(broker, partition);
                // A follower that copies a compacted log learns of an epoch from its first batch that is left, if there is one.
                let begins_in_gap = || {
                    let of_epoch = log.batches_from(first).take_while(|it| it.leader_epoch == batch.leader_epoch);
                    batch.is_gap()
                        && is_late
                        && of_epoch
                            .take_while(|it| entry.is_none_or(|entry| it.base_offset < entry.start_offset))
                            .all(|it| it.is_gap())
                };
                report.expect(
                    has_matching_entry || begins_in_gap(),
                    &[broker],
                    &[("epoch", i64::from(batch.leader_epoch.0)), ("first_offset", first.0)],
                );
            }
            previous = Some(batch.leader_epoch);
        }
    }
}
