//! Tests of a log's producer state, transaction index and recovery. Offsets, sequences and epochs follow Kafka's own
//! tests.
//!
//! `data` and `transactional` take a producer id, epoch, base sequence and record count. `marker` takes a producer id,
//! epoch, result and coordinator epoch. `log.load` restarts the log; it takes whether the stop was clean, the
//! checkpointed log start, and the timestamp up to which producers have expired.

use std::sync::Arc;

use super::log::Log;
use super::producer_state_manager::{AppendOrigin, NOTHING_EXPIRES, Validation};
use super::record::{Payload, Record};
use super::record_batch::{EndTransactionMarker, NO_SEQUENCE, RecordBatch, TransactionResult};
use super::transaction_index::AbortedTxn;
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{ClientId, ProducerIdAndEpoch, RecordId};
use crate::base::offset::Offset;
use crate::base::rule::Rules;
use TransactionResult::{Abort, Commit};

/// The origin of a marker under `transaction.version` 1.
const MARKER: AppendOrigin = AppendOrigin::Coordinator { transaction_version: 1 };
const MARKER_OF_VERSION_2: AppendOrigin = AppendOrigin::Coordinator { transaction_version: 2 };

/// A batch as its producer sends it, with this timestamp in ms.
fn data_with_timestamp(id: i64, epoch: i16, base_sequence: i32, records: u32, timestamp: i64) -> RecordBatch {
    let record = |n| Record::new(RecordId { producer: ClientId(0), n }, timestamp, Payload::new(None, Some("v")));
    RecordBatch {
        producer: Some(ProducerIdAndEpoch { id, epoch }),
        base_sequence,
        ..RecordBatch::of((0..records).map(record).collect())
    }
}

fn data(id: i64, epoch: i16, base_sequence: i32, records: u32) -> RecordBatch {
    data_with_timestamp(id, epoch, base_sequence, records, 0)
}

fn transactional(id: i64, epoch: i16, base_sequence: i32, records: u32) -> RecordBatch {
    RecordBatch { is_transactional: true, ..data(id, epoch, base_sequence, records) }
}

/// A batch of a producer without idempotence.
fn plain(records: u32) -> RecordBatch {
    RecordBatch { producer: None, base_sequence: NO_SEQUENCE, ..data(0, 0, 0, records) }
}

fn marker(id: i64, epoch: i16, result: TransactionResult, coordinator_epoch: i32) -> RecordBatch {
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
        Validation::Refused(fault) => Err(fault.error()),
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
    append_all(&mut log, [data(1, 0, 0, 1), data(1, 0, 1, 1)]);
    log.truncate_to(Offset(1), NOTHING_EXPIRES);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), Ok(1));
}

#[test]
fn a_transaction_is_unstable_until_its_marker_is_committed() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(1, 0, 0, 4)]);
    append_with_origin(&mut log, marker(1, 0, Commit, 0), MARKER).unwrap();
    assert_eq!(first_unstable(&mut log, 0), Some(0));
    assert_eq!(first_unstable(&mut log, 5), None);
}

#[test]
fn the_earliest_of_open_and_uncommitted_transactions_counts() {
    let mut log = Log::starting_at(Offset(99));
    append_all(&mut log, [transactional(1, 0, 0, 6), transactional(2, 0, 0, 4)]);
    assert_eq!(first_unstable(&mut log, 100), Some(99));
    assert_eq!(append_with_origin(&mut log, marker(1, 0, Commit, 0), MARKER), Ok(109));
    assert_eq!(first_unstable(&mut log, 110), Some(105));
    append_all(&mut log, [plain(2)]);
    assert_eq!(append_with_origin(&mut log, marker(2, 0, Abort, 0), MARKER), Ok(112));
    assert_eq!(first_unstable(&mut log, 110), Some(105));
    assert_eq!(first_unstable(&mut log, 113), None);
}

/// Source: ProducerStateManagerTest.testLastStableOffsetCompletedTxn.
#[test]
fn the_first_unstable_offset_is_that_of_the_earliest_open_transaction() {
    let mut log = Log::starting_at(Offset(992_342));
    append_all(&mut log, [transactional(1, 0, 0, 25), transactional(2, 0, 0, 32), transactional(3, 0, 0, 15)]);
    for (producer, unstable) in [(1, Some(992_342 + 25)), (3, Some(992_342 + 25)), (2, None)] {
        let offset = append_with_origin(&mut log, marker(producer, 0, Commit, 0), MARKER).unwrap();
        assert_eq!(first_unstable(&mut log, offset + 1), unstable);
    }
}

#[test]
fn the_transaction_index_lists_aborted_transactions() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(1, 0, 0, 5), plain(3), transactional(2, 0, 0, 2)]);
    append_all(&mut log, [transactional(1, 0, 5, 4), transactional(3, 0, 0, 3), plain(2)]);
    append_all(&mut log, [transactional(1, 0, 9, 10)]);
    assert_eq!(append_with_origin(&mut log, marker(1, 0, Abort, 0), MARKER), Ok(29));
    append_all(&mut log, [transactional(2, 0, 2, 6), transactional(4, 0, 0, 3), plain(10)]);
    append_all(&mut log, [transactional(3, 0, 3, 9)]);
    assert_eq!(append_with_origin(&mut log, marker(3, 0, Commit, 0), MARKER), Ok(58));
    append_all(&mut log, [transactional(4, 0, 3, 8), transactional(2, 0, 8, 7)]);
    assert_eq!(append_with_origin(&mut log, marker(2, 0, Abort, 0), MARKER), Ok(74));
    append_all(&mut log, [plain(10), transactional(4, 0, 11, 4)]);
    assert_eq!(append_with_origin(&mut log, marker(4, 0, Commit, 0), MARKER), Ok(89));
    let aborted = |producer_id, first, last, last_stable| AbortedTxn {
        producer_id,
        first_offset: Offset(first),
        last_offset: Offset(last),
        last_stable_offset: Offset(last_stable),
    };
    assert_eq!(log.aborted.aborted(), [aborted(1, 0, 29, 8), aborted(2, 8, 74, 36)]);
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
    append_all(&mut log, [transactional(1, 0, 0, 2)]);
    append_with_origin(&mut log, marker(1, 0, Abort, 0), MARKER).unwrap();
    let before = log.clone();
    log.truncate_to(Offset(2), NOTHING_EXPIRES);
    assert_eq!(log.aborted.aborted(), []);
    assert_eq!(first_unstable(&mut log, 2), Some(0));
    let mut log = before.clone();
    log.load(false, Offset(0), NOTHING_EXPIRES);
    assert_eq!(log.aborted, before.aborted);
    assert_eq!(log.aborted.aborted().len(), 1);
}

/// The second batch with sequence 1 has two records, so it is not a duplicate.
#[test]
fn sequences_follow_each_other_and_epochs_only_rise() {
    let mut log = Log::default();
    append_all(&mut log, [data(1, 0, 0, 1), data(1, 0, 1, 1)]);
    assert_eq!(append(&mut log, data(1, 0, 1, 2)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, data(1, 0, 5, 1)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, data(1, 1, 0, 1)), Ok(2));
    assert_eq!(append(&mut log, data(1, 0, 0, 1)), OLD_EPOCH);
}

/// As Kafka's UnifiedLogTest.testDuplicateAppends.
#[test]
fn one_of_the_last_five_batches_is_recognised() {
    let mut log = Log::default();
    append_all(&mut log, (0..=5).map(|sequence| data(1, 0, sequence, 1)));
    append_all(&mut log, [data(1, 0, 6, 3)]);
    assert_eq!(append(&mut log, data(1, 0, 6, 3)), Ok(6));
    assert_eq!(append(&mut log, data(1, 0, 7, 2)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, data(1, 0, 2, 1)), Ok(2));
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), OUT_OF_ORDER);
    assert_eq!(log.log_end_offset(), Offset(9));
}

#[test]
fn a_follower_appends_a_duplicate_without_validation() {
    let mut log = Log::default();
    append_as_follower(&mut log, data(1, 0, 0, 2));
    append_as_follower(&mut log, data(1, 0, 0, 2));
    assert_eq!(log.log_end_offset(), Offset(4));
}

/// As Kafka's UnifiedLogTest.testNonSequentialAppend.
#[test]
fn a_gap_is_refused() {
    let mut log = Log::default();
    append_all(&mut log, [data(1, 0, 0, 1)]);
    assert_eq!(append(&mut log, data(1, 0, 2, 1)), OUT_OF_ORDER);
}

/// As Kafka's UnifiedLogTest.testOldProducerEpoch.
#[test]
fn an_old_epoch_is_refused() {
    let mut log = Log::default();
    append_all(&mut log, [data(1, 1, 0, 1)]);
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), OLD_EPOCH);
}

/// As Kafka's ProducerStateManagerTest.testProducerSequenceWrapAround.
#[test]
fn after_the_largest_sequence_number_comes_0() {
    let mut log = Log::default();
    append_all(&mut log, [data(1, 0, i32::MAX, 1)]);
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, data(1, 0, 0, 1)), Ok(1));
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), Ok(2));
}

#[test]
fn a_batch_may_itself_reach_over_the_largest_sequence_number() {
    let mut log = Log::default();
    append_all(&mut log, [data(1, 0, i32::MAX - 1, 3)]);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
    assert_eq!(append(&mut log, data(1, 0, i32::MAX - 1, 3)), Ok(0));
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), Ok(3));
}

#[test]
fn a_marker_alone_makes_a_producer_known_by_its_epoch() {
    let mut log = Log::default();
    append_with_origin(&mut log, marker(1, 2, Commit, 0), MARKER).unwrap();
    assert_eq!(epoch_and_sequence(&log, 1), Some((2, NO_SEQUENCE)));
    assert_eq!(append(&mut log, data(1, 0, 0, 1)), OLD_EPOCH);
    assert_eq!(append(&mut log, data(1, 2, 17, 1)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, data(1, 2, 0, 1)), Ok(1));
}

#[test]
fn a_marker_of_a_new_epoch_makes_sequences_begin_again() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(1, 0, 0, 1), transactional(1, 0, 1, 1)]);
    append_with_origin(&mut log, marker(1, 1, Abort, 0), MARKER).unwrap();
    assert_eq!(append(&mut log, transactional(1, 1, 2, 1)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, transactional(1, 2, 2, 1)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, transactional(1, 1, 0, 1)), Ok(3));
}

#[test]
fn a_batch_outside_the_open_transaction_is_refused() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(1, 0, 0, 1)]);
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), Err(ErrorCode::InvalidTxnState));
}

#[test]
fn a_follower_accepts_a_sequence_gap() {
    let mut log = Log::default();
    append_all(&mut log, [data(1, 0, 0, 1)]);
    assert_eq!(append(&mut log, data(1, 0, 3, 1)), OUT_OF_ORDER);
    append_as_follower(&mut log, data(1, 0, 3, 1));
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 3)));
}

#[test]
fn an_expired_producer_may_continue_with_any_sequence() {
    let mut log = Log::default();
    append_all(&mut log, [data_with_timestamp(1, 0, 0, 1, 500)]);
    assert_eq!(append(&mut log, data_with_timestamp(1, 0, 2, 1, 500)), OUT_OF_ORDER);
    log.producers.remove_expired(499);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
    log.producers.remove_expired(500);
    assert_eq!(epoch_and_sequence(&log, 1), None);
    assert_eq!(append(&mut log, data_with_timestamp(1, 0, 1, 1, 500)), Ok(1));
}

#[test]
fn a_producer_with_an_open_transaction_is_not_forgotten() {
    let mut log = Log::default();
    append_all(&mut log, [transactional(1, 0, 0, 1)]);
    log.producers.remove_expired(1_000);
    assert_eq!(epoch_and_sequence(&log, 1), Some((0, 0)));
}

#[test]
fn a_marker_with_an_old_coordinator_epoch_is_refused() {
    let mut log = Log::default();
    for coordinator_epoch in [1, 1, 2] {
        append_with_origin(&mut log, marker(1, 0, Commit, coordinator_epoch), MARKER).unwrap();
    }
    let zombie = append_with_origin(&mut log, marker(1, 0, Commit, 1), MARKER);
    assert_eq!(zombie, Err(ErrorCode::TransactionCoordinatorFenced));
}

/// With transaction version 2, a marker has its own epoch.
#[test]
fn a_marker_needs_an_epoch_that_is_not_older_or_under_version_2_a_newer_one() {
    for (origin, same_epoch) in [(MARKER, Ok(1)), (MARKER_OF_VERSION_2, OLD_EPOCH)] {
        let mut log = Log::default();
        append_all(&mut log, [transactional(1, 3, 0, 1)]);
        assert_eq!(append_with_origin(&mut log, marker(1, 2, Commit, 0), origin), OLD_EPOCH);
        assert_eq!(append_with_origin(&mut log.clone(), marker(1, 3, Commit, 0), origin), same_epoch);
        assert_eq!(append_with_origin(&mut log, marker(1, 4, Commit, 0), origin), Ok(1));
        assert_eq!(epoch_and_sequence(&log, 1), Some((4, NO_SEQUENCE)));
    }
}

/// A snapshot holds the last batch of each producer. Both a clean start and a recovery load from a snapshot.
#[test]
fn after_a_restart_only_the_last_batch_is_recognised() {
    for clean in [true, false] {
        let mut log = Log::default();
        append_all(&mut log, (0..=4).map(|sequence| data(1, 0, sequence, 1)));
        assert_eq!(append(&mut log, data(1, 0, 3, 1)), Ok(3));
        if clean {
            log.close();
        }
        log.load(clean, Offset(0), NOTHING_EXPIRES);
        assert_eq!(epoch_and_sequence(&log, 1), Some((0, 4)));
        assert_eq!(append(&mut log, data(1, 0, 4, 1)), Ok(4));
        assert_eq!(append(&mut log, data(1, 0, 3, 1)), OUT_OF_ORDER);
        // Batches appended after the restart are remembered in addition to that last one.
        append_all(&mut log, [data(1, 0, 5, 1)]);
        assert_eq!(append(&mut log, data(1, 0, 4, 1)), Ok(4));
    }
}

/// Observed on Kafka: a producer that has expired by its records' timestamps is not loaded, even after a truncation.
#[test]
fn an_expired_producer_is_not_loaded_nor_replayed_right_after_the_start() {
    let mut log = Log::default();
    append_all(&mut log, [data_with_timestamp(1, 0, 0, 1, 10), data_with_timestamp(1, 0, 1, 1, 10)]);
    log.load(false, Offset(0), 10);
    assert_eq!(epoch_and_sequence(&log, 1), None);
    log.truncate_to(Offset(1), 10);
    assert_eq!(epoch_and_sequence(&log, 1), None);
    assert_eq!(append(&mut log, data_with_timestamp(1, 0, 7, 1, 20)), Ok(1));
}

/// The state of truncated batches disappears. The rest comes from the snapshot, and from the log after the snapshot.
#[test]
fn a_truncation_after_a_restart_goes_back_to_the_snapshot() {
    let mut log = Log::default();
    append_all(&mut log, [data(1, 0, 0, 1), data(1, 0, 1, 1)]);
    log.close();
    log.load(true, Offset(0), NOTHING_EXPIRES);
    append_all(&mut log, [data(1, 0, 2, 1), data(2, 0, 0, 1)]);
    log.truncate_to(Offset(3), NOTHING_EXPIRES);
    assert_eq!((epoch_and_sequence(&log, 1), epoch_and_sequence(&log, 2)), (Some((0, 2)), None));
    assert_eq!(append(&mut log, data(1, 0, 1, 1)), Ok(1));
    assert_eq!(append(&mut log, data(1, 0, 0, 1)), OUT_OF_ORDER);
    assert_eq!(append(&mut log, data(2, 0, 0, 1)), Ok(3));
}

#[test]
fn an_open_transaction_survives_a_restart() {
    for clean in [true, false] {
        let mut log = Log::default();
        append_all(&mut log, [plain(2), transactional(1, 0, 0, 1)]);
        if clean {
            log.close();
        }
        log.load(clean, Offset(0), NOTHING_EXPIRES);
        assert_eq!(first_unstable(&mut log, 3), Some(2));
        append_with_origin(&mut log, marker(1, 0, Commit, 0), MARKER).unwrap();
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
    log.load(false, Offset::ZERO, NOTHING_EXPIRES);
    assert_eq!(log.log_end_offset(), Offset(100));
    assert!(log.batches().all(|batch| !batch.is_corrupt));
    assert_eq!(log.batches().map(|batch| batch.records.len()).sum::<usize>(), 100);
    // What is flushed is not looked through again.
    let mut log = log_with_corrupt_batches(3, &[1]);
    log.flush();
    log.load(false, Offset::ZERO, NOTHING_EXPIRES);
    assert_eq!(log.log_end_offset(), Offset(3));
    // Nor is anything after an orderly stop.
    let mut log = log_with_corrupt_batches(3, &[1]);
    log.load(true, Offset::ZERO, NOTHING_EXPIRES);
    assert_eq!(log.log_end_offset(), Offset(3));
}

#[test]
fn a_log_truncated_below_its_checkpointed_start_restarts_there() {
    let mut log = log_with_corrupt_batches(5, &[2]);
    log.load(false, Offset(4), NOTHING_EXPIRES);
    assert_eq!((log.log_start_offset(), log.log_end_offset()), (Offset(4), Offset(4)));
    assert_eq!(log.batches().count(), 0);
}
