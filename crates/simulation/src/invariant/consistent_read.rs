//! Invariant I-25 (docs/reference/invariants.md): a record that a consumer has read is at the same offset in every
//! later leader's log.
//!
//! Not checked while the partition is *exempt*: outside Kafka's guarantees, as after an unclean election
//! (`exemption.rs`).

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report, deleted_below, is_exempt, was_lost_while_exempt};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-25",
    statement: "a record that a consumer has read stays in the leader's log",
    source: "Partition.fetchRecords: consumers read below the high watermark",
    check: Check::WholeLog(check),
    exercised_when: "a consumer has read records of two leader epochs",
    is_exercised: |world, partition| {
        let spans_two_epochs =
            |reads: &[crate::ground_truth::Read]| reads.windows(2).any(|pair| pair[0].epoch != pair[1].epoch);
        world
            .truth
            .reads
            .iter()
            .any(|((_consumer, read_partition), reads)| *read_partition == partition && spans_two_epochs(reads))
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some((leader, log)) = world.cluster.leaders_log(partition).filter(|_| !is_exempt(world, partition)) else {
        return;
    };
    let deleted = deleted_below(world, partition);
    for read in world.truth.reads.iter().filter(|((_, of), _)| *of == partition).flat_map(|(_, reads)| reads.iter()) {
        let mut batches_at_read_offsets =
            log.batches_from(read.from.max(deleted)).take_while(|batch| batch.base_offset < read.next);
        let replaced =
            batches_at_read_offsets.find(|batch| batch.leader_epoch != read.epoch).map(|batch| batch.base_offset);
        // The first offset that was read and now holds a record of another epoch, or lies beyond the log.
        let missing = replaced.or(Some(log.log_end_offset()).filter(|end| *end < read.next));
        report.expect(
            missing.is_none_or(|offset| was_lost_while_exempt(world, partition, offset.max(read.from), read.epoch)),
            &[leader],
            &[("from", read.from.0), ("next", read.next.0), ("epoch", i64::from(read.epoch.0))],
        );
    }
}
