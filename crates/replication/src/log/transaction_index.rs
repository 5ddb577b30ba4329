//! The aborted transactions of a partition, which read_committed consumers must skip.
//!
//! A follower writes the same entries from the markers it copies. Simplified: one index, not a file per segment.
//!
//! Source: TransactionIndex, AbortedTxn.

use super::producer_state_manager::CompletedTransaction;
use super::record_batch::RecordBatch;
use crate::base::offset::Offset;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AbortedTxn {
    pub producer_id: i64,
    pub first_offset: Offset,
    /// The offset of the marker.
    pub last_offset: Offset,
    /// The last stable offset once this marker was written. No transaction that is aborted later starts below it.
    pub last_stable_offset: Offset,
}

/// The aborted transactions, in the order of their markers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TransactionIndex {
    aborted: Vec<AbortedTxn>,
}

impl TransactionIndex {
    pub fn aborted(&self) -> &[AbortedTxn] {
        &self.aborted
    }

    /// Source: LogSegment.updateTxnIndex.
    pub(super) fn append(&mut self, completed: &CompletedTransaction, last_stable_offset: Offset) {
        self.aborted.push(AbortedTxn {
            producer_id: completed.producer_id,
            first_offset: completed.first_offset,
            last_offset: completed.last_offset,
            last_stable_offset,
        });
    }

    /// The aborted transactions that overlap `from..until`. Source: TransactionIndex.collectAbortedTxns.
    pub fn collect(&self, from: Offset, until: Offset) -> Vec<AbortedTxn> {
        let first = self.aborted.partition_point(|txn| txn.last_offset < from);
        let mut found = Vec::new();
        for txn in &self.aborted[first..] {
            if txn.first_offset < until {
                found.push(*txn);
            }
            if txn.last_stable_offset >= until {
                break;
            }
        }
        found
    }

    /// Whether a batch belongs to one of these transactions.
    pub fn covers(&self, batch: &RecordBatch) -> bool {
        batch.producer.filter(|_| batch.is_transactional).is_some_and(|producer| {
            self.collect(batch.base_offset, batch.next_offset()).iter().any(|txn| txn.producer_id == producer.id)
        })
    }

    pub(super) fn truncate_to(&mut self, end: Offset) {
        let kept = self.aborted.partition_point(|txn| txn.last_offset < end);
        self.aborted.truncate(kept);
    }

    /// Forgets the transactions whose markers are at these offsets, which are sorted.
    pub(super) fn remove(&mut self, markers: &[Offset]) {
        self.aborted.retain(|txn| markers.binary_search(&txn.last_offset).is_err());
    }

    pub(super) fn clear(&mut self) {
        self.aborted.clear();
    }
}
