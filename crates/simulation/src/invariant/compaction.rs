//! Invariants I-63 and I-64 (docs/reference/invariants.md): compaction does not change the last value of any key.
//!
//! The other invariants compare logs as they were written, gaps included. Together with these two, all replicas
//! therefore give the same last value for each key, however far each has been cleaned.

use replication::base::cause::Cleaning;
use replication::base::id::TopicPartition;
use replication::base::offset::Offset;
use replication::log::log::Log;
use replication::log::record::Record;

use super::{Check, Invariant, Report, deleted_below};
use crate::exemption::was_ever_exempt;
use crate::txn::{Outcome, outcome};
use crate::world::World;

pub const NEWEST_IS_KEPT: Invariant = Invariant {
    code: "I-63",
    statement: "compaction removes a value only if its key has a newer, committed record",
    source: "Cleaner.shouldRetainRecord, LogCleanerManager.cleanableOffsets",
    check: Check::WholeLog(newest_is_kept),
    exercised_when: "a cleaner has removed a replaced record",
    is_exercised: |world, partition| has_cleaned(world, partition, |it| matches!(it, Cleaning::ReplacedBy(_))),
};

pub const DELETED_STAYS_DELETED: Invariant = Invariant {
    code: "I-64",
    statement: "a cleaner that removes a tombstone leaves no older value for its key",
    source: "Cleaner.shouldRetainRecord; KIP-534",
    check: Check::WholeLog(deleted_stays_deleted),
    exercised_when: "a cleaner has removed a tombstone or a marker",
    is_exercised: |world, partition| has_cleaned(world, partition, |it| it == Cleaning::Expired),
};

fn has_cleaned(world: &World, partition: TopicPartition, is_wanted: fn(Cleaning) -> bool) -> bool {
    world.cluster.logs(partition).iter().any(|(_, log)| removed_records(log).any(|(.., cleaning)| is_wanted(cleaning)))
}

fn removed_records(log: &Log) -> impl Iterator<Item = (Offset, &Record, Cleaning)> {
    log.batches().filter(|batch| batch.cleaned.is_some()).flat_map(|batch| {
        batch.written_records().filter_map(|(offset, record)| Some((offset, record, batch.cleaning_at(offset)?)))
    })
}

/// After committed records were lost, the newer record may be among them.
fn newest_is_kept(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some(tracked) = world.truth.partitions.get(&partition).filter(|_| !was_ever_exempt(world, partition)) else {
        return;
    };
    let start = deleted_below(world, partition);
    for (broker, log) in world.cluster.logs(partition) {
        for (offset, record, cleaning) in removed_records(log).filter(|(offset, ..)| *offset >= start) {
            let holds = match cleaning {
                Cleaning::ReplacedBy(newer) => {
                    // A follower may not have fetched the newer record yet.
                    let is_successor = log.batch_at(newer).is_none_or(|batch| {
                        let has_missed_marker = batch
                            .producer
                            .is_some_and(|it| world.truth.causes.missed_markers.contains(&(partition, it.id)));
                        batch.records[(newer.0 - batch.base_offset.0) as usize].key() == record.key()
                            && (has_missed_marker || outcome(log, batch) != Some(Outcome::Aborted))
                    });
                    is_successor && offset < newer && newer < tracked.true_high_watermark
                }
                Cleaning::Expired => record.value().is_none(),
                Cleaning::Aborted => log.batch_at(offset).is_some_and(|batch| batch.is_transactional),
                Cleaning::NoKey => !record.has_key(),
            };
            report.expect(holds, &[broker], &[("offset", offset.0)]);
        }
    }
}

/// A follower that was away for longer than `delete.retention.ms` never gets the tombstone. Source: observed on 4.3.1.
fn deleted_stays_deleted(world: &World, partition: TopicPartition, report: &mut Report) {
    if !has_cleaned(world, partition, |it| it == Cleaning::Expired) {
        return;
    }
    for (broker, log) in world.cluster.logs(partition) {
        for key in log.undeleted_keys() {
            let was_missed = world.truth.causes.missed_tombstones.contains(&(partition, key.tombstone_at));
            report.expect(was_missed, &[broker], &[("offset", key.value_at.0), ("tombstone", key.tombstone_at.0)]);
        }
    }
}
