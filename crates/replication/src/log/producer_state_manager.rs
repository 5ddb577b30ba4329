//! A replica's state for all producers of a partition, and their transactions.
//!
//! The state is derived from the log: every append updates it, and a truncation rebuilds it. To avoid reading the whole
//! log at start-up, a snapshot is written at a clean stop, after recovery and after a truncation. A snapshot holds only
//! the last batch of each producer, so after a restart older duplicates are no longer recognised.
//!
//! A producer expires when its newest record is too old: `expired_until` is the latest timestamp, in ms, that counts as
//! such, and `NOTHING_EXPIRES` keeps all producers.
//!
//! Simplified: no snapshot is taken when a segment rolls.
//!
//! Source: ProducerStateManager, UnifiedLog.rebuildProducerState.

use std::sync::Arc;

use super::producer_state::{BatchMetadata, ProducerStateEntry, find_duplicate, may_append, may_append_marker};
use super::record_batch::{RecordBatch, TransactionResult};
use super::txn_verification::Verification;
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::rule::{Rule, Rules};
use crate::base::why::ProducerFault;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ProducerStateManager {
    /// By producer id.
    producers: Map<i64, ProducerStateEntry>,
    /// The first offset and producer id of each open transaction.
    ongoing: Map<Offset, i64>,
    /// Completed transactions whose marker was not yet below the high watermark at the last update.
    unreplicated: Vec<CompletedTransaction>,
    /// Files on disk, by ascending offset.
    snapshots: Vec<Snapshot>,
    /// The checks under way that a producer's transaction includes this partition, by producer id. In memory only.
    pub(super) verifications: Map<i64, Verification>,
}

/// File `<offset>.snapshot`: what is known of the producers from the log before this offset.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Snapshot {
    offset: Offset,
    producers: Arc<Map<i64, ProducerStateEntry>>,
}

/// A transaction whose marker is in the log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CompletedTransaction {
    pub producer_id: i64,
    pub first_offset: Offset,
    /// The offset of the marker.
    pub last_offset: Offset,
    pub result: TransactionResult,
}

/// The result of validating a batch before the append.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Validation {
    Valid,
    /// The batch is already in the log, at these offsets.
    Duplicate(BatchMetadata),
    Rejected(ProducerFault),
}

/// A value for `expired_until` that is below every timestamp, so that no producer expires.
pub const NOTHING_EXPIRES: i64 = i64::MIN;

/// The source of an append. Source: AppendOrigin.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AppendOrigin {
    Client,
    /// A transaction coordinator, for a transaction of this `transaction.version`.
    Coordinator {
        transaction_version: i16,
    },
}

impl ProducerStateManager {
    pub fn producers(&self) -> &Map<i64, ProducerStateEntry> {
        &self.producers
    }

    /// Source: UnifiedLog.analyzeAndValidateProducerState.
    pub fn validate(&self, batch: &RecordBatch, origin: AppendOrigin, rules: &Rules) -> Validation {
        let Some(producer) = batch.producer else {
            return Validation::Valid;
        };
        let entry = self.producers.get(&producer.id);
        let result = match (origin, batch.control) {
            (AppendOrigin::Coordinator { transaction_version }, Some(marker)) => {
                may_append_marker(entry, producer, marker, transaction_version)
            }
            // Offsets committed in a transaction have no sequence numbers.
            (AppendOrigin::Coordinator { .. }, None) => match entry.map(|entry| entry.producer_epoch) {
                Some(known) if producer.epoch < known => Err(ProducerFault::OldEpoch { known }),
                _ => Ok(()),
            },
            _ => {
                let duplicate = entry.and_then(|entry| find_duplicate(entry, producer, batch));
                match duplicate {
                    // A story can switch this safety rule off, to show what it prevents.
                    Some(original) if rules.on(Rule::DuplicatesAreRecognised) => {
                        return Validation::Duplicate(original);
                    }
                    Some(_) => Ok(()),
                    None => may_append(entry, producer, batch, rules),
                }
            }
        };
        result.map_or_else(Validation::Rejected, |()| Validation::Valid)
    }

    /// Updates the state from an appended batch, without validation. Returns the transaction it completed.
    /// Source: ProducerStateManager.update, completeTxn.
    pub(super) fn appended(&mut self, batch: &RecordBatch) -> Option<CompletedTransaction> {
        let producer = batch.producer?;
        if batch.is_transactional && !self.verifications.is_empty() {
            self.end_verification(producer, batch);
        }
        let known = self.producers.get(&producer.id).copied();
        let (entry, ended_txn_first_offset) = ProducerStateEntry::appended(known, producer.epoch, batch);
        let open_since = entry.current_txn_first_offset;
        if open_since.is_some() && known.and_then(|known| known.current_txn_first_offset) != open_since {
            self.ongoing.insert(batch.base_offset, producer.id);
        }
        self.producers.insert(producer.id, entry);
        let first_offset = ended_txn_first_offset?;
        self.ongoing.remove(&first_offset);
        let completed = CompletedTransaction {
            producer_id: producer.id,
            first_offset,
            last_offset: batch.base_offset,
            result: batch.control?.result,
        };
        self.unreplicated.push(completed);
        Some(completed)
    }

    /// Where the earliest transaction began that is still open, or whose marker is not below the high watermark.
    /// Source: ProducerStateManager.firstUnstableOffset.
    pub fn first_unstable_offset(&self, high_watermark: Offset) -> Option<Offset> {
        let undecided = self.ongoing.keys().next().copied();
        let above = self.unreplicated.iter().filter(|txn| txn.last_offset >= high_watermark);
        above.map(|txn| txn.first_offset).chain(undecided).min()
    }

    /// The producer of the transaction that begins at `first_unstable_offset`.
    pub fn first_unstable_producer(&self, high_watermark: Offset) -> Option<i64> {
        let offset = self.first_unstable_offset(high_watermark)?;
        let completed = self.unreplicated.iter().find(|txn| txn.first_offset == offset).map(|txn| txn.producer_id);
        self.ongoing.get(&offset).copied().or(completed)
    }

    /// The last stable offset once this transaction is complete, for its entry in the transaction index.
    /// Source: ProducerStateManager.lastStableOffset.
    pub(super) fn last_stable_offset(&self, completed: &CompletedTransaction) -> Offset {
        self.ongoing.keys().next().copied().unwrap_or(completed.last_offset + 1)
    }

    /// Forgets the transactions whose markers are now committed. Source: ProducerStateManager.onHighWatermarkUpdated.
    pub fn high_watermark_updated(&mut self, high_watermark: Offset) {
        self.unreplicated.retain(|txn| txn.last_offset >= high_watermark);
    }

    /// Whether a completed transaction is still waiting for `high_watermark_updated` to pass its marker.
    pub fn has_unreplicated(&self) -> bool {
        !self.unreplicated.is_empty()
    }

    /// Whether a read has to look for transactions at all.
    pub fn has_transactions(&self) -> bool {
        !(self.ongoing.is_empty() && self.unreplicated.is_empty())
    }

    /// Forgets producers whose newest record is from `expired_until` or before, unless they have a transaction open.
    /// Source: ProducerStateManager.removeExpiredProducers.
    pub fn remove_expired(&mut self, expired_until: i64) {
        self.producers.retain(|_, entry| !is_expired(entry, expired_until));
    }

    /// Whether `remove_expired` would forget a producer.
    pub fn has_expired(&self, expired_until: i64) -> bool {
        self.producers.values().any(|entry| is_expired(entry, expired_until))
    }

    /// Writes a snapshot of what the log before `offset` says. Source: ProducerStateManager.takeSnapshot.
    pub(super) fn take_snapshot(&mut self, offset: Offset, log_start_offset: Offset) {
        let newest = self.snapshots.last().map_or(log_start_offset, |snapshot| snapshot.offset);
        if offset > newest {
            let mut producers = self.producers.clone();
            for entry in producers.values_mut() {
                *entry = entry.as_in_snapshot();
            }
            self.snapshots.push(Snapshot { offset, producers: Arc::new(producers) });
        }
    }

    /// Loads the newest snapshot within the log's bounds. Returns the offset from which the log must be replayed.
    /// Source: ProducerStateManager.truncateAndReload, loadFromSnapshot.
    pub(super) fn truncate_and_reload(&mut self, log_start_offset: Offset, end: Offset, expired_until: i64) -> Offset {
        self.snapshots.retain(|snapshot| snapshot.offset > log_start_offset && snapshot.offset <= end);
        self.producers.clear();
        self.ongoing.clear();
        self.unreplicated.clear();
        let Some(snapshot) = self.snapshots.last() else {
            return log_start_offset;
        };
        for (&id, entry) in snapshot.producers.iter().filter(|(_, entry)| !is_expired(entry, expired_until)) {
            self.producers.insert(id, *entry);
            if let Some(first_offset) = entry.current_txn_first_offset {
                self.ongoing.insert(first_offset, id);
            }
        }
        snapshot.offset
    }

    /// Whether there is no producer state.
    /// Source: ProducerStateManager.isEmpty.
    pub(super) fn is_empty(&self) -> bool {
        self.producers.is_empty() && self.unreplicated.is_empty()
    }

    /// At start-up, keeps only the newest snapshot, and none after an unclean stop. Also forgets the verifications,
    /// which do not survive a restart.
    /// Source: ProducerStateManager.removeStraySnapshots; LogLoader.recoverSegment.
    pub(super) fn remove_stray_snapshots(&mut self, clean: bool) {
        self.verifications.clear();
        let kept = usize::from(clean).min(self.snapshots.len());
        self.snapshots.drain(..self.snapshots.len() - kept);
    }
}

/// Source: ProducerStateManager.isProducerExpired.
fn is_expired(entry: &ProducerStateEntry, expired_until: i64) -> bool {
    entry.current_txn_first_offset.is_none() && entry.last_timestamp <= expired_until
}
