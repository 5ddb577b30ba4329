//! Tests of a log's producer state, transaction index and recovery. Offsets, sequences and epochs follow Kafka's own
//! tests.

use std::sync::Arc;

use super::log::Log;
use super::producer_state_manager::{AppendOrigin, NOTHING_EXPIRES, Validation};
use super::record_batch::{EndTransactionMarker, NO_SEQUENCE, RecordBatch, TransactionResult};
use super::test_batches::{CLEAN_STOP, Sent, UNCLEAN_STOP, numbered, numbered_at, transactional};
use super::transaction_index::AbortedTxn;
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::ProducerIdAndEpoch;
use crate::base::offset::Offset;
use crate::base::rule::Rules;
use TransactionResult::{Abort, Commit};

/// The origin of a marker under `transaction.version` 1.
const MARKER: AppendOrigin = AppendOrigin::Coordinator { transaction_version: 1 };
const MARKER_OF_VERSION_2: AppendOrigin = AppendOrigin::Coordinator { transaction_version: 2 };

/// A batch of a producer without idempotence.
fn plain(records: u32) -> RecordBatch {
    RecordBatch {
        producer: None,
        base_sequence: NO_SEQUENCE,
        ..numbered(Sent { producer_id: 0, epoch: 0, sequence: 0, records })
    }
}

struct Marker {
    producer_id: i64,
    epoch: i16,
    result: TransactionResult,
    coordinator_epoch: i32,
}

fn marker(Marker { producer_id: id, epoch, result, coordinator_epoch }: Marker) -> RecordBatch {
    let marker = EndTransactionMarker { result, coordinator_epoch };
    RecordBatch::end_transaction(ProducerIdAndEpoch { id, epoch }, marker, 0)
}

/// Appends without validation, as a follower does.
fn append_as_follower(log: &mut Log, batch: RecordBatch) {
    log.append(Arc::new(RecordBatch { base_offset: log.log_end_offset(), leader_epoch: LeaderEpoch(0), ..batch }));
}

/// Validates and appends as a leader does. Returns the batch's offset, or that of its first copy.
fn append_with_origin(log: &mut Log, batch: RecordBatch, origin: AppendOrigin) -> Result<i64, ErrorCode> {
    match log.producers.validate(&batch, origin, &Rules::default()) {
        Validation::Rejected(fault) => Err(fault.error()),
        Validation::Duplicate(original) => Ok(original.base_offset.0),
        Validation::Valid => {
            let base_offset = log.log_end_offset().0;
            append_as_follower(log, batch);
            Ok(base_offset)
        }
    }
}

fn append(log: &mut Log, batch: RecordBatch) -> Result<i64, ErrorCode> {
    append_with_origin(log, batch, AppendOrigin::Client)
}

fn append_all(log: &mut Log, batches: impl IntoIterator<Item = RecordBatch>) {
    for batch in batches {
        append(log, batch).expect("a batch that fits");
    }
}

/// Raises the high watermark, and returns the first offset of the earliest transaction that is still unstable.
fn first_unstable(log: &mut Log, high_watermark: i64) -> Option<i64> {
    log.producers.high_watermark_updated(Offset(high_watermark));
    Some(log.producers.first_unstable_offset(Offset(high_watermark))?.0)
}

/// Epoch and last sequence; -1 when nothing was written in that epoch.
fn epoch_and_sequence(log: &Log, id: i64) -> Option<(i16, i32)> {
    let entry = log.producers.producers().get(&id)?;
    Some((entry.producer_epoch, entry.last_sequence()))
}

const OUT_OF_ORDER: Result<i64, ErrorCode> = Err(ErrorCode::OutOfOrderSequenceNumber);
const OLD_EPOCH: Result<i64, ErrorCode> = Err(ErrorCode::InvalidProducerEpoch);

#[test]
fn a_truncation_rebuilds_the_producer_state() {
    let mut log = Log::default();
    append_all(
        &mut log,
        [
            numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 }),
            numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 }),
        ],
    );
    log.truncate_to(Offset(1), NOTHING_EXPIRES);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), Ok(1));
}

#[test]
fn a_transaction_is_unstable_until_its_marker_is_committed() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 4 })]);
    append_with_origin(
        &mut log,
        marker(Marker { producer_id: 1, epoch: 0, result: Commit, coordinator_epoch: 0 }),
        MARKER,
    )
    .unwrap();
    assert_eq!(first_unstable(&mut log, 0), Some(0));
    assert_eq!(first_unstable(&mut log, 5), None);
}

#[test]
fn the_earliest_of_open_and_uncommitted_transactions_counts() {
    let mut log = Log::starting_at(Offset(99));
    append_all(
        &mut log,
        [
            transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 6 }),
            transactional(Sent { producer_id: 2, epoch: 0, sequence: 0, records: 4 }),
        ],
    );
    assert_eq!(first_unstable(&mut log, 100), Some(99));
    assert_eq!(
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 1, epoch: 0, result: Commit, coordinator_epoch: 0 }),
            MARKER
        ),
        Ok(109)
    );
    assert_eq!(first_unstable(&mut log, 110), Some(105));
    append_all(&mut log, [plain(2)]);
    assert_eq!(
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 2, epoch: 0, result: Abort, coordinator_epoch: 0 }),
            MARKER
        ),
        Ok(112)
    );
    assert_eq!(first_unstable(&mut log, 110), Some(105));
    assert_eq!(first_unstable(&mut log, 113), None);
}

/// Source: ProducerStateManagerTest.testLastStableOffsetCompletedTxn.
#[test]
fn the_first_unstable_offset_is_that_of_the_earliest_open_transaction() {
    let mut log = Log::starting_at(Offset(992_342));
    append_all(
        &mut log,
        [
            transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 25 }),
            transactional(Sent { producer_id: 2, epoch: 0, sequence: 0, records: 32 }),
            transactional(Sent { producer_id: 3, epoch: 0, sequence: 0, records: 15 }),
        ],
    );
    for (producer, unstable) in [(1, Some(992_342 + 25)), (3, Some(992_342 + 25)), (2, None)] {
        let offset = append_with_origin(
            &mut log,
            marker(Marker { producer_id: producer, epoch: 0, result: Commit, coordinator_epoch: 0 }),
            MARKER,
        )
        .unwrap();
        assert_eq!(first_unstable(&mut log, offset + 1), unstable);
    }
}

#[test]
fn the_transaction_index_lists_aborted_transactions() {
    let mut log = Log::default();
    append_all(
        &mut log,
        [
            transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 5 }),
            plain(3),
            transactional(Sent { producer_id: 2, epoch: 0, sequence: 0, records: 2 }),
        ],
    );
    append_all(
        &mut log,
        [
            transactional(Sent { producer_id: 1, epoch: 0, sequence: 5, records: 4 }),
            transactional(Sent { producer_id: 3, epoch: 0, sequence: 0, records: 3 }),
            plain(2),
        ],
    );
    append_all(&mut log, [transactional(Sent { producer_id: 1, epoch: 0, sequence: 9, records: 10 })]);
    assert_eq!(
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 1, epoch: 0, result: Abort, coordinator_epoch: 0 }),
            MARKER
        ),
        Ok(29)
    );
    append_all(
        &mut log,
        [
            transactional(Sent { producer_id: 2, epoch: 0, sequence: 2, records: 6 }),
            transactional(Sent { producer_id: 4, epoch: 0, sequence: 0, records: 3 }),
            plain(10),
        ],
    );
    append_all(&mut log, [transactional(Sent { producer_id: 3, epoch: 0, sequence: 3, records: 9 })]);
    assert_eq!(
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 3, epoch: 0, result: Commit, coordinator_epoch: 0 }),
            MARKER
        ),
        Ok(58)
    );
    append_all(
        &mut log,
        [
            transactional(Sent { producer_id: 4, epoch: 0, sequence: 3, records: 8 }),
            transactional(Sent { producer_id: 2, epoch: 0, sequence: 8, records: 7 }),
        ],
    );
    assert_eq!(
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 2, epoch: 0, result: Abort, coordinator_epoch: 0 }),
            MARKER
        ),
        Ok(74)
    );
    append_all(&mut log, [plain(10), transactional(Sent { producer_id: 4, epoch: 0, sequence: 11, records: 4 })]);
    assert_eq!(
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 4, epoch: 0, result: Commit, coordinator_epoch: 0 }),
            MARKER
        ),
        Ok(89)
    );
    assert_eq!(
        log.aborted.aborted(),
        [
            AbortedTxn {
                producer_id: 1,
                first_offset: Offset(0),
                last_offset: Offset(29),
                last_stable_offset: Offset(8)
            },
            AbortedTxn {
                producer_id: 2,
                first_offset: Offset(8),
                last_offset: Offset(74),
                last_stable_offset: Offset(36)
            }
        ]
    );
    for (high_watermark, unstable) in [(30, Some(8)), (75, Some(36)), (90, None)] {
        assert_eq!(first_unstable(&mut log, high_watermark), unstable, "{high_watermark}");
    }
    // Only the transactions that overlap a range are collected.
    let count = |from, until| log.aborted.collect(Offset(from), Offset(until)).len();
    assert_eq!([count(0, 8), count(0, 9), count(30, 75), count(75, 90)], [1, 2, 1, 0]);
}

#[test]
fn the_index_is_cut_with_the_log_and_a_recovery_writes_it_again() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 2 })]);
    append_with_origin(
        &mut log,
        marker(Marker { producer_id: 1, epoch: 0, result: Abort, coordinator_epoch: 0 }),
        MARKER,
    )
    .unwrap();
    let before = log.clone();
    log.truncate_to(Offset(2), NOTHING_EXPIRES);
    assert_eq!(log.aborted.aborted(), []);
    assert_eq!(first_unstable(&mut log, 2), Some(0));
    let mut log = before.clone();
    log.load(UNCLEAN_STOP, Offset(0), NOTHING_EXPIRES);
    assert_eq!(log.aborted, before.aborted);
    assert_eq!(log.aborted.aborted().len(), 1);
}

/// The second batch with sequence 1 has two records, so it is not a duplicate.
#[test]
fn sequences_follow_each_other_and_epochs_only_rise() {
    let mut log = Log::default();
    append_all(
        &mut log,
        [
            numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 }),
            numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 }),
        ],
    );
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 2 })), OUT_OF_ORDER);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 5, records: 1 })), OUT_OF_ORDER);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 1, sequence: 0, records: 1 })), Ok(2));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })), OLD_EPOCH);
}

/// As Kafka's UnifiedLogTest.testDuplicateAppends.
#[test]
fn one_of_the_last_five_batches_is_recognised() {
    let mut log = Log::default();
    append_all(&mut log, (0..=5).map(|sequence| numbered(Sent { producer_id: 1, epoch: 0, sequence, records: 1 })));
    append_all(&mut log, [numbered(Sent { producer_id: 1, epoch: 0, sequence: 6, records: 3 })]);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 6, records: 3 })), Ok(6));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 7, records: 2 })), OUT_OF_ORDER);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 2, records: 1 })), Ok(2));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), OUT_OF_ORDER);
    assert_eq!(log.log_end_offset(), Offset(9));
}

#[test]
fn a_follower_appends_a_duplicate_without_validation() {
    let mut log = Log::default();
    append_as_follower(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 2 }));
    append_as_follower(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 2 }));
    assert_eq!(log.log_end_offset(), Offset(4));
}

/// As Kafka's UnifiedLogTest.testNonSequentialAppend.
#[test]
fn a_gap_is_rejected() {
    let mut log = Log::default();
    append_all(&mut log, [numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })]);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 2, records: 1 })), OUT_OF_ORDER);
}

/// As Kafka's UnifiedLogTest.testOldProducerEpoch.
#[test]
fn an_old_epoch_is_rejected() {
    let mut log = Log::default();
    append_all(&mut log, [numbered(Sent { producer_id: 1, epoch: 1, sequence: 0, records: 1 })]);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), OLD_EPOCH);
}

/// As Kafka's ProducerStateManagerTest.testProducerSequenceWrapAround.
#[test]
fn after_the_largest_sequence_number_comes_0() {
    let mut log = Log::default();
    append_all(&mut log, [numbered(Sent { producer_id: 1, epoch: 0, sequence: i32::MAX, records: 1 })]);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), OUT_OF_ORDER);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })), Ok(1));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), Ok(2));
}

#[test]
fn a_batch_may_itself_reach_over_the_largest_sequence_number() {
    let mut log = Log::default();
    append_all(&mut log, [numbered(Sent { producer_id: 1, epoch: 0, sequence: i32::MAX - 1, records: 3 })]);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
    assert_eq!(
        append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: i32::MAX - 1, records: 3 })),
        Ok(0)
    );
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), Ok(3));
}

#[test]
fn a_marker_alone_makes_a_producer_known_by_its_epoch() {
    let mut log = Log::default();
    append_with_origin(
        &mut log,
        marker(Marker { producer_id: 1, epoch: 2, result: Commit, coordinator_epoch: 0 }),
        MARKER,
    )
    .unwrap();
    assert_eq!(epoch_and_sequence(&log, 1), Some((2, NO_SEQUENCE)));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })), OLD_EPOCH);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 2, sequence: 17, records: 1 })), OUT_OF_ORDER);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 2, sequence: 0, records: 1 })), Ok(1));
}

#[test]
fn a_marker_of_a_new_epoch_makes_sequences_begin_again() {
    let mut log = Log::default();
    append_all(
        &mut log,
        [
            transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 }),
            transactional(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 }),
        ],
    );
    append_with_origin(
        &mut log,
        marker(Marker { producer_id: 1, epoch: 1, result: Abort, coordinator_epoch: 0 }),
        MARKER,
    )
    .unwrap();
    assert_eq!(
        append(&mut log, transactional(Sent { producer_id: 1, epoch: 1, sequence: 2, records: 1 })),
        OUT_OF_ORDER
    );
    assert_eq!(
        append(&mut log, transactional(Sent { producer_id: 1, epoch: 2, sequence: 2, records: 1 })),
        OUT_OF_ORDER
    );
    assert_eq!(append(&mut log, transactional(Sent { producer_id: 1, epoch: 1, sequence: 0, records: 1 })), Ok(3));
}

#[test]
fn a_batch_outside_the_open_transaction_is_rejected() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })]);
    assert_eq!(
        append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })),
        Err(ErrorCode::InvalidTxnState)
    );
}

#[test]
fn a_follower_accepts_a_sequence_gap() {
    let mut log = Log::default();
    append_all(&mut log, [numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })]);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 3, records: 1 })), OUT_OF_ORDER);
    append_as_follower(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 3, records: 1 }));
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 3)));
}

#[test]
fn an_expired_producer_may_continue_with_any_sequence() {
    let mut log = Log::default();
    append_all(&mut log, [numbered_at(500, Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })]);
    assert_eq!(
        append(&mut log, numbered_at(500, Sent { producer_id: 1, epoch: 0, sequence: 2, records: 1 })),
        OUT_OF_ORDER
    );
    log.producers.remove_expired(499);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
    log.producers.remove_expired(500);
    assert_eq!(epoch_and_sequence(&log, 1), None);
    assert_eq!(append(&mut log, numbered_at(500, Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), Ok(1));
}

#[test]
fn a_producer_with_an_open_transaction_is_not_forgotten() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })]);
    log.producers.remove_expired(1_000);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
}

#[test]
fn a_marker_with_an_old_coordinator_epoch_is_rejected() {
    let mut log = Log::default();
    for coordinator_epoch in [1, 1, 2] {
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 1, epoch: 0, result: Commit, coordinator_epoch }),
            MARKER,
        )
        .unwrap();
    }
    let zombie = append_with_origin(
        &mut log,
        marker(Marker { producer_id: 1, epoch: 0, result: Commit, coordinator_epoch: 1 }),
        MARKER,
    );
    assert_eq!(zombie, Err(ErrorCode::TransactionCoordinatorFenced));
}

/// With transaction version 2, a marker has its own epoch.
#[test]
fn a_marker_needs_an_epoch_that_is_not_older_or_under_version_2_a_newer_one() {
    for (origin, same_epoch) in [(MARKER, Ok(1)), (MARKER_OF_VERSION_2, OLD_EPOCH)] {
        let mut log = Log::default();
        append_all(&mut log, [transactional(Sent { producer_id: 1, epoch: 3, sequence: 0, records: 1 })]);
        assert_eq!(
            append_with_origin(
                &mut log,
                marker(Marker { producer_id: 1, epoch: 2, result: Commit, coordinator_epoch: 0 }),
                origin
            ),
            OLD_EPOCH
        );
        assert_eq!(
            append_with_origin(
                &mut log.clone(),
                marker(Marker { producer_id: 1, epoch: 3, result: Commit, coordinator_epoch: 0 }),
                origin
            ),
            same_epoch
        );
        assert_eq!(
            append_with_origin(
                &mut log,
                marker(Marker { producer_id: 1, epoch: 4, result: Commit, coordinator_epoch: 0 }),
                origin
            ),
            Ok(1)
        );
        assert_eq!(epoch_and_sequence(&log, 1), Some((4, NO_SEQUENCE)));
    }
}

/// A snapshot holds the last batch of each producer. Both a clean start and a recovery load from a snapshot.
#[test]
fn after_a_restart_only_the_last_batch_is_recognised() {
    for clean in [true, false] {
        let mut log = Log::default();
        append_all(&mut log, (0..=4).map(|sequence| numbered(Sent { producer_id: 1, epoch: 0, sequence, records: 1 })));
        assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 3, records: 1 })), Ok(3));
        if clean {
            log.close();
        }
        log.load(clean, Offset(0), NOTHING_EXPIRES);
        assert_eq!(epoch_and_sequence(&log, 1), Some((0, 4)));
        assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 4, records: 1 })), Ok(4));
        assert_eq!(
            append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 3, records: 1 })),
            OUT_OF_ORDER
        );
        // Batches appended after the restart are remembered in addition to that last one.
        append_all(&mut log, [numbered(Sent { producer_id: 1, epoch: 0, sequence: 5, records: 1 })]);
        assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 4, records: 1 })), Ok(4));
    }
}

/// Observed on Kafka: a producer that has expired by its records' timestamps is not loaded, even after a truncation.
#[test]
fn an_expired_producer_is_not_loaded_nor_replayed_right_after_the_start() {
    let mut log = Log::default();
    append_all(
        &mut log,
        [
            numbered_at(10, Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 }),
            numbered_at(10, Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 }),
        ],
    );
    log.load(UNCLEAN_STOP, Offset(0), 10);
    assert_eq!(epoch_and_sequence(&log, 1), None);
    log.truncate_to(Offset(1), 10);
    assert_eq!(epoch_and_sequence(&log, 1), None);
    assert_eq!(append(&mut log, numbered_at(20, Sent { producer_id: 1, epoch: 0, sequence: 7, records: 1 })), Ok(1));
}

/// The state of truncated batches disappears. The rest comes from the snapshot, and from the log after the snapshot.
#[test]
fn a_truncation_after_a_restart_goes_back_to_the_snapshot() {
    let mut log = Log::default();
    append_all(
        &mut log,
        [
            numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 }),
            numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 }),
        ],
    );
    log.close();
    log.load(CLEAN_STOP, Offset(0), NOTHING_EXPIRES);
    append_all(
        &mut log,
        [
            numbered(Sent { producer_id: 1, epoch: 0, sequence: 2, records: 1 }),
            numbered(Sent { producer_id: 2, epoch: 0, sequence: 0, records: 1 }),
        ],
    );
    log.truncate_to(Offset(3), NOTHING_EXPIRES);
    assert_eq!((epoch_and_sequence(&log, 1), epoch_and_sequence(&log, 2)), (Some((0, 2)), None));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 1, records: 1 })), Ok(1));
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })), OUT_OF_ORDER);
    assert_eq!(append(&mut log, numbered(Sent { producer_id: 2, epoch: 0, sequence: 0, records: 1 })), Ok(3));
}

#[test]
fn an_open_transaction_survives_a_restart() {
    for clean in [true, false] {
        let mut log = Log::default();
        append_all(&mut log, [plain(2), transactional(Sent { producer_id: 1, epoch: 0, sequence: 0, records: 1 })]);
        if clean {
            log.close();
        }
        log.load(clean, Offset(0), NOTHING_EXPIRES);
        assert_eq!(first_unstable(&mut log, 3), Some(2));
        append_with_origin(
            &mut log,
            marker(Marker { producer_id: 1, epoch: 0, result: Commit, coordinator_epoch: 0 }),
            MARKER,
        )
        .unwrap();
        assert_eq!(first_unstable(&mut log, 4), None);
    }
}

/// An unflushed log of one-record batches, in which those at the `corrupt` offsets are corrupt.
fn log_with_corrupt_batches(records: i64, corrupt: &[i64]) -> Log {
    let mut log = Log::default();
    for offset in 0..records {
        append_as_follower(&mut log, RecordBatch { is_corrupt: corrupt.contains(&offset), ..plain(1) });
    }
    log
}

/// A corrupt batch stands for random bytes after the last record.
#[test]
fn recovery_cuts_off_a_corrupt_tail_and_keeps_the_records_before_it() {
    let mut log = log_with_corrupt_batches(101, &[100]);
    log.load(UNCLEAN_STOP, Offset::ZERO, NOTHING_EXPIRES);
    assert_eq!(log.log_end_offset(), Offset(100));
    assert!(log.batches().all(|batch| !batch.is_corrupt));
    assert_eq!(log.batches().map(|batch| batch.records.len()).sum::<usize>(), 100);
    // What is flushed is not looked through again.
    let mut log = log_with_corrupt_batches(3, &[1]);
    log.flush();
    log.load(UNCLEAN_STOP, Offset::ZERO, NOTHING_EXPIRES);
    assert_eq!(log.log_end_offset(), Offset(3));
    // Nor is anything after an orderly stop.
    let mut log = log_with_corrupt_batches(3, &[1]);
    log.load(CLEAN_STOP, Offset::ZERO, NOTHING_EXPIRES);
    assert_eq!(log.log_end_offset(), Offset(3));
}

#[test]
fn a_log_truncated_below_its_checkpointed_start_restarts_there() {
    let mut log = log_with_corrupt_batches(5, &[2]);
    log.load(UNCLEAN_STOP, Offset(4), NOTHING_EXPIRES);
    assert_eq!((log.log_start_offset(), log.log_end_offset()), (Offset(4), Offset(4)));
    assert_eq!(log.batches().count(), 0);
}
