//! A replica's state for one producer, and the leader's validation of that producer's next batch.
//!
//! A producer that retries cannot know whether the first copy was stored, so it gives its records sequence numbers. If
//! they match one of its last five batches, the leader returns that batch's offsets. A gap in the sequence, or an old
//! epoch, is rejected. Followers derive the same state from the batches they copy, so a new leader can continue the
//! checks.
//!
//! A transaction's first batch is verified at its coordinator before these checks (`txn_verification.rs`).
//!
//! Source: ProducerStateEntry, BatchMetadata, ProducerAppendInfo; KIP-98, KIP-360.

use crate::base::error_code::ErrorCode;
use crate::base::id::ProducerIdAndEpoch;
use crate::base::offset::Offset;
use crate::base::rule::{Rule, Rules};
use crate::base::why::ProducerFault;
use crate::log::record_batch::{EndTransactionMarker, NO_SEQUENCE, RecordBatch, increment_sequence};

/// Batches remembered per producer, which is the most it may have in flight.
/// Source: ProducerStateEntry.NUM_BATCHES_TO_RETAIN.
pub const RETAINED_BATCHES: usize = 5;

/// What is needed of an appended batch to recognise its duplicate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct BatchMetadata {
    pub base_sequence: i32,
    /// How many records it has.
    pub records: i32,
    pub base_offset: Offset,
}

impl BatchMetadata {
    fn of(batch: &RecordBatch) -> Self {
        BatchMetadata {
            base_sequence: batch.base_sequence,
            records: batch.records.len() as i32,
            base_offset: batch.base_offset,
        }
    }

    pub fn last_sequence(&self) -> i32 {
        increment_sequence(self.base_sequence, self.records - 1)
    }

    pub fn next_offset(&self) -> Offset {
        self.base_offset + i64::from(self.records)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ProducerStateEntry {
    pub producer_epoch: i16,
    /// The epoch of the coordinator that wrote the last marker; -1 before the first.
    pub coordinator_epoch: i32,
    /// Largest timestamp in the newest batch. The entry expires by this timestamp, not by the time of the append.
    pub last_timestamp: i64,
    /// Where the transaction began that the producer has open here.
    pub current_txn_first_offset: Option<Offset>,
    /// The first `count` entries are the newest batches of the current epoch, oldest first.
    retained: [BatchMetadata; RETAINED_BATCHES],
    count: u8,
}

impl ProducerStateEntry {
    fn new(producer_epoch: i16) -> Self {
        ProducerStateEntry {
            producer_epoch,
            coordinator_epoch: -1,
            last_timestamp: -1,
            current_txn_first_offset: None,
            retained: Default::default(),
            count: 0,
        }
    }

    pub fn batches(&self) -> &[BatchMetadata] {
        &self.retained[..usize::from(self.count)]
    }

    /// -1 when nothing was written in this epoch.
    pub fn last_sequence(&self) -> i32 {
        self.batches().last().map_or(NO_SEQUENCE, BatchMetadata::last_sequence)
    }

    /// The entry as a snapshot file stores it, with only the last batch. Source: ProducerStateManager.writeSnapshot.
    pub(super) fn as_in_snapshot(&self) -> Self {
        let mut kept = ProducerStateEntry { retained: Default::default(), count: 0, ..*self };
        if let Some(last) = self.batches().last() {
            kept.retained[0] = *last;
            kept.count = 1;
        }
        kept
    }

    /// Source: ProducerStateEntry.maybeUpdateProducerEpoch.
    fn maybe_update_producer_epoch(&mut self, producer_epoch: i16) {
        if self.producer_epoch != producer_epoch {
            self.producer_epoch = producer_epoch;
            self.retained = Default::default();
            self.count = 0;
        }
    }

    /// Source: ProducerStateEntry.addBatch.
    fn add_batch(&mut self, batch: BatchMetadata) {
        let count = usize::from(self.count);
        if count == RETAINED_BATCHES {
            self.retained.copy_within(1.., 0);
            self.retained[RETAINED_BATCHES - 1] = batch;
        } else {
            self.retained[count] = batch;
            self.count += 1;
        }
    }

    /// The entry after an appended batch, and, for a marker, the first offset of the transaction that it ended.
    /// Source: ProducerAppendInfo.appendDataBatch, appendEndTxnMarker.
    pub(super) fn appended(known: Option<Self>, producer_epoch: i16, batch: &RecordBatch) -> (Self, Option<Offset>) {
        let mut entry = known.unwrap_or(ProducerStateEntry::new(producer_epoch));
        entry.maybe_update_producer_epoch(producer_epoch);
        entry.last_timestamp = batch.max_timestamp();
        let mut ended_txn_first_offset = None;
        match batch.control {
            Some(marker) => {
                entry.coordinator_epoch = marker.coordinator_epoch;
                ended_txn_first_offset = entry.current_txn_first_offset.take();
            }
            None => {
                entry.add_batch(BatchMetadata::of(batch));
                if batch.is_transactional {
                    entry.current_txn_first_offset.get_or_insert(batch.base_offset);
                }
            }
        }
        (entry, ended_txn_first_offset)
    }
}

/// The retained batch with the same epoch and sequence range, if this one is a duplicate.
/// Source: ProducerStateEntry.findDuplicateBatch.
pub fn find_duplicate(
    entry: &ProducerStateEntry,
    producer: ProducerIdAndEpoch,
    batch: &RecordBatch,
) -> Option<BatchMetadata> {
    let same = |known: &&BatchMetadata| {
        known.base_sequence == batch.base_sequence && known.last_sequence() == batch.last_sequence()
    };
    let retained = entry.batches().iter();
    retained.copied().find(|known| producer.epoch == entry.producer_epoch && same(&known))
}

/// Validates a client's batch that is not a duplicate. A producer without an `entry` may start at any sequence, because
/// its state may have expired or its records been deleted.
/// Source: ProducerAppendInfo.checkProducerEpoch, checkSequence, appendDataBatch.
pub fn may_append(
    entry: Option<&ProducerStateEntry>,
    producer: ProducerIdAndEpoch,
    batch: &RecordBatch,
    rules: &Rules,
) -> Result<(), ProducerFault> {
    let Some(entry) = entry else { return Ok(()) };
    let known = entry.producer_epoch;
    if producer.epoch < known {
        return Err(ProducerFault::OldEpoch { known });
    }
    // A story can switch this safety rule off, to show what it prevents.
    if rules.on(Rule::SequencesHaveNoGaps) {
        check_sequence(entry, producer.epoch, batch.base_sequence)?;
    }
    match entry.current_txn_first_offset {
        Some(since) if !batch.is_transactional => Err(ProducerFault::TransactionOpen { since }),
        _ => Ok(()),
    }
}

fn check_sequence(entry: &ProducerStateEntry, producer_epoch: i16, base_sequence: i32) -> Result<(), ProducerFault> {
    let known = entry.producer_epoch;
    let expected = increment_sequence(entry.last_sequence(), 1);
    match producer_epoch > known {
        true if base_sequence != 0 => Err(ProducerFault::NewEpochBeginsAtZero { known }),
        false if base_sequence != expected => Err(ProducerFault::NotNext { expected }),
        _ => Ok(()),
    }
}

/// Validates a transaction marker. With transaction version 2 the coordinator bumps the epoch before it writes one.
/// Source: ProducerAppendInfo.checkProducerEpoch, checkCoordinatorEpoch; KIP-890.
pub fn may_append_marker(
    entry: Option<&ProducerStateEntry>,
    producer: ProducerIdAndEpoch,
    marker: EndTransactionMarker,
    transaction_version: i16,
) -> Result<(), ProducerFault> {
    let Some(entry) = entry else { return Ok(()) };
    let known = entry.producer_epoch;
    // The same epoch is accepted when the transaction is over already: the marker is a retry (KAFKA-19999).
    let needs_new_epoch = transaction_version >= 2 && entry.current_txn_first_offset.is_some() && known < i16::MAX;
    if producer.epoch < known || (needs_new_epoch && producer.epoch == known) {
        return Err(ProducerFault::OldEpoch { known });
    }
    match entry.coordinator_epoch {
        known if known > marker.coordinator_epoch => Err(ProducerFault::OldCoordinatorEpoch { known }),
        _ => Ok(()),
    }
}

impl ProducerFault {
    pub fn error(self) -> ErrorCode {
        match self {
            ProducerFault::OldEpoch { .. } => ErrorCode::InvalidProducerEpoch,
            ProducerFault::NewEpochBeginsAtZero { .. } | ProducerFault::NotNext { .. } => {
                ErrorCode::OutOfOrderSequenceNumber
            }
            ProducerFault::TransactionOpen { .. } => ErrorCode::InvalidTxnState,
            ProducerFault::OldCoordinatorEpoch { .. } => ErrorCode::TransactionCoordinatorFenced,
        }
    }
}
