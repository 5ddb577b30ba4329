//! Record batches, the unit that is produced, replicated and truncated.
//!
//! A batch is written by the producer, given its base offset and leader epoch by the leader, and copied unchanged by
//! the followers. A control batch comes from a transaction coordinator: it ends a transaction, and no application sees
//! it.
//!
//! Simplified: bytes are counted by Kafka's v2 layout without compression or varint savings; checksums are not
//! modelled; a raw request can only mark a batch as corrupt.
//!
//! Source: DefaultRecordBatch, EndTransactionMarker.

use std::sync::Arc;

use super::coordinator_record::CoordinatorRecords;
use super::record::{BATCH_OVERHEAD, Payload, Record};
use crate::base::cause::Cleaning;
use crate::base::epoch::LeaderEpoch;
use crate::base::id::{ProducerIdAndEpoch, RecordId};
use crate::base::offset::Offset;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RecordBatch {
    /// Offset of the first record: 0 as the producer sends it, given by the leader at the append.
    pub base_offset: Offset,
    /// Epoch of the leader that appended it; undefined as the producer sends it.
    pub leader_epoch: LeaderEpoch,
    /// `None` without idempotence.
    pub producer: Option<ProducerIdAndEpoch>,
    /// Sequence number of its first record; -1 without idempotence, and in a control batch.
    pub base_sequence: i32,
    /// Part of a transaction.
    pub is_transactional: bool,
    /// Set in a control batch, which has exactly one record.
    pub control: Option<EndTransactionMarker>,
    /// How many times the producer had sent this batch before. Kafka has no such field.
    pub attempt: u32,
    /// Its checksum does not match. Appending checks this; serving a fetch does not.
    pub is_corrupt: bool,
    /// What its records mean, if a coordinator wrote them into an internal topic.
    pub coordinator: Option<Arc<CoordinatorRecords>>,
    /// As they were written, so never empty. `kept_records` has those that compaction has left.
    pub records: Arc<[Record]>,
    /// In bytes, with the header.
    pub size: u64,
    /// `None` until a cleaner changes the batch.
    pub cleaned: Option<Arc<Cleaned>>,
}

/// What cleaners have done to a batch.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Cleaned {
    /// For each record, why it was removed.
    pub removed: Vec<Option<Cleaning>>,
    /// From this time on, in ms, a pass removes its tombstones or its marker. Source: KIP-534.
    pub delete_horizon: Option<i64>,
    /// Not even its header is left. See `RecordBatch::is_gap`.
    pub is_gap: bool,
}

/// How a transaction ended, as its coordinator writes it into every partition that took part.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct EndTransactionMarker {
    pub result: TransactionResult,
    /// Leader epoch of the coordinator's own partition of `__transaction_state`.
    pub coordinator_epoch: i32,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum TransactionResult {
    Commit,
    Abort,
}

/// `base_sequence` of a batch without idempotence.
/// Source: RecordBatch.NO_SEQUENCE.
pub const NO_SEQUENCE: i32 = -1;

/// These batches up to the last that is no gap. Only a later batch takes a reader across a gap.
pub fn without_final_gap(batches: &[Arc<RecordBatch>]) -> &[Arc<RecordBatch>] {
    &batches[..batches.iter().rposition(|batch| !batch.is_gap()).map_or(0, |last| last + 1)]
}

/// Adds to a sequence number, wrapping around to 0. Source: DefaultRecordBatch.incrementSequence.
pub fn increment_sequence(sequence: i32, by: i32) -> i32 {
    match sequence.checked_add(by) {
        Some(next) => next,
        None => by - (i32::MAX - sequence) - 1,
    }
}

impl RecordBatch {
    /// A batch as a producer without idempotence sends it first.
    pub fn of(records: Arc<[Record]>) -> Self {
        RecordBatch {
            base_offset: Offset::ZERO,
            leader_epoch: LeaderEpoch::UNDEFINED,
            producer: None,
            base_sequence: NO_SEQUENCE,
            is_transactional: false,
            control: None,
            attempt: 0,
            is_corrupt: false,
            coordinator: None,
            cleaned: None,
            size: (BATCH_OVERHEAD + records.iter().map(Record::size_in_bytes).sum::<i64>()) as u64,
            records,
        }
    }

    /// Source: EndTransactionMarker, MemoryRecords.withEndTransactionMarker.
    pub fn end_transaction(producer: ProducerIdAndEpoch, marker: EndTransactionMarker, timestamp: i64) -> Self {
        let record = Record::new(RecordId::CONTROL, timestamp, Payload::default());
        RecordBatch {
            producer: Some(producer),
            is_transactional: true,
            control: Some(marker),
            ..RecordBatch::of([record].into())
        }
    }

    pub fn last_offset(&self) -> Offset {
        self.base_offset + (self.records.len() as i64 - 1)
    }

    /// The id of the record that was appended at this offset.
    pub fn id_at(&self, offset: Offset) -> Option<RecordId> {
        Some(self.records.get(usize::try_from(offset.0 - self.base_offset.0).ok()?)?.id)
    }

    pub fn next_offset(&self) -> Offset {
        self.base_offset + self.records.len() as i64
    }

    pub fn size_in_bytes(&self) -> i64 {
        self.size as i64
    }

    /// -1 without idempotence.
    pub fn last_sequence(&self) -> i32 {
        match self.base_sequence {
            NO_SEQUENCE => NO_SEQUENCE,
            first => increment_sequence(first, self.records.len() as i32 - 1),
        }
    }

    /// Source: RecordBatch.maxTimestamp.
    pub fn max_timestamp(&self) -> i64 {
        let of_kept = self.kept_records().map(|(_, record)| record.timestamp()).max();
        // An emptied batch keeps the timestamp in its header.
        of_kept.or_else(|| self.records.iter().map(Record::timestamp).max()).unwrap_or(-1)
    }

    /// Whether compaction has removed the whole batch. Kafka has nothing at its offsets. The model keeps it as a
    /// placeholder without a size, which is copied along with the next real batch, so that an observer can tell what a
    /// gap held. No decision of a process may depend on it.
    pub fn is_gap(&self) -> bool {
        self.cleaned.as_ref().is_some_and(|cleaned| cleaned.is_gap)
    }

    /// Why compaction has removed the record at this offset, if it has.
    pub fn cleaning_at(&self, offset: Offset) -> Option<Cleaning> {
        *self.cleaned.as_ref()?.removed.get(usize::try_from(offset.0 - self.base_offset.0).ok()?)?
    }

    /// The records as they were written, with their offsets.
    pub fn written_records(&self) -> impl Iterator<Item = (Offset, &Record)> {
        (self.base_offset.0..).map(Offset).zip(self.records.iter())
    }

    /// The records that a reader gets, with their offsets.
    pub fn kept_records(&self) -> impl Iterator<Item = (Offset, &Record)> {
        self.written_records().filter(|(offset, _)| self.cleaning_at(*offset).is_none())
    }

    pub fn kept_count(&self) -> usize {
        self.records.len() - self.cleaned.as_ref().map_or(0, |cleaned| cleaned.removed.iter().flatten().count())
    }

    /// Whether a process can learn nothing of its producer from it: it is a gap, or a control batch without its marker.
    pub fn is_void(&self) -> bool {
        self.is_gap() || self.control.is_some() && self.kept_count() == 0
    }

    /// Whether both are copies of one append, however each was compacted since.
    pub fn is_copy_of(&self, other: &RecordBatch) -> bool {
        *self == RecordBatch { size: self.size, cleaned: self.cleaned.clone(), ..other.clone() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_the_largest_sequence_number_comes_0() {
        for (from, by, to) in [(0, i32::MAX, i32::MAX), (i32::MAX, 100, 99), (i32::MAX, i32::MAX, i32::MAX - 1)] {
            assert_eq!(increment_sequence(from, by), to, "{from} + {by}");
        }
    }
}
