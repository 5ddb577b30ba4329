//! Invariant I-22 (docs/reference/invariants.md): a batch that was rejected with an error that means "nothing was
//! written" is in no log.
//!
//! Only batches with a single attempt are checked, because an earlier attempt may have been appended.

use replication::base::error_code::ErrorCode;
use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report};
use crate::ground_truth::{BatchTruth, Outcome};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-22",
    statement: "a batch that was rejected before the append is not in any log",
    source: "ReplicaManager.appendRecords, Partition.appendRecordsToLeader",
    check: Check::WholeLog(check),
    exercised_when: "a batch was refused before the append",
    is_exercised: |world, partition| {
        Report::default().sent_to(world, partition).iter().any(|batch| rejected_before_append(batch))
    },
};

/// Whether the batch's only attempt got an error that means "nothing was written".
fn rejected_before_append(batch: &BatchTruth) -> bool {
    let Some(result) = batch.result else { return false };
    let Outcome::Rejected(error) = result.outcome else {
        return false;
    };
    let means_nothing_written = matches!(
        error,
        ErrorCode::NotEnoughReplicas | ErrorCode::OutOfOrderSequenceNumber | ErrorCode::InvalidProducerEpoch
    );
    means_nothing_written && batch.attempts == 1
}

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    for batch in report.sent_to(world, partition).iter().filter(|batch| rejected_before_append(batch)) {
        if let Some(append) = batch.append {
            report.violation(&[append.broker], &[("record", i64::from(batch.first.n))]);
        }
    }
}
