//! Invariant I-20 (docs/reference/invariants.md): a record that was acknowledged with acks=all is in the current
//! leader's log, at the acknowledged offset.
//!
//! Not checked while the partition is exempt: outside Kafka's guarantees, as after an unclean election (`exemption.rs`).

use replication::base::config::Acks;
use replication::base::epoch::LeaderEpoch;
use replication::base::id::{RecordId, TopicPartition};
use replication::base::offset::Offset;
use replication::log::log::Log;

use super::{Check, Invariant, Report, deleted_below, is_exempt, txn, was_lost_while_exempt};
use crate::ground_truth::{Outcome, appends};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-20",
    statement: "a record acknowledged with acks=all is in the leader's log",
    source: "the contract of acks=all, min.insync.replicas and KIP-966",
    check: Check::WholeLog(check),
    exercised_when: "records were acknowledged with acks=all",
    is_exercised: |world, partition| !acknowledged(world, partition, &mut Report::default()).is_empty(),
};

/// A batch that was acknowledged with acks=all.
pub struct AcknowledgedBatch {
    pub offset: Offset,
    pub first: RecordId,
    epoch: LeaderEpoch,
}

impl AcknowledgedBatch {
    pub fn is_in(&self, log: &Log) -> bool {
        log.batch_at(self.offset).is_some_and(|batch| batch.id_at(self.offset) == Some(self.first))
    }

    /// Whether the batch was deleted from the log start, or lost during an exemption that has ended.
    pub fn may_be_missing(&self, world: &World, partition: TopicPartition) -> bool {
        self.offset < deleted_below(world, partition)
            || was_lost_while_exempt(world, partition, self.offset, self.epoch)
    }
}

/// The batches acknowledged with acks=all, except those that a leader mistook for duplicates and never wrote.
pub fn acknowledged(world: &World, partition: TopicPartition, report: &mut Report) -> Vec<AcknowledgedBatch> {
    let mut acknowledged = Vec::new();
    for batch in report.sent_to(world, partition) {
        if !batch.is_deduplicated_raw_batch
            && batch.acks == Some(Acks::All)
            && let Some(result) = batch.result
            && let Outcome::Acknowledged { base_offset: Some(offset) } = result.outcome
            && !(batch.append.is_none() && world.truth.txn.is_some() && txn::may_pass_for_a_duplicate(world, &batch))
        {
            // A retried batch may have been appended more than once. The latest append at the acknowledged offset
            // counts.
            let append = appends(&batch).rfind(|append| append.base_offset == offset);
            let epoch = append.map_or(LeaderEpoch::ZERO, |append| append.epoch);
            acknowledged.push(AcknowledgedBatch { offset, first: batch.first, epoch });
        }
    }
    acknowledged
}

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some((leader, log)) = world.cluster.leaders_log(partition).filter(|_| !is_exempt(world, partition)) else {
        return;
    };
    for batch in acknowledged(world, partition, report) {
        let holds = batch.is_in(log) || batch.may_be_missing(world, partition);
        report.expect(holds, &[leader], &[("offset", batch.offset.0), ("record", i64::from(batch.first.n))]);
    }
}
