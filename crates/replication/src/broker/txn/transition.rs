//! The coordinator's decisions about one `transactional.id`: which record to write next, or which error to return.
//!
//! A record takes effect only when it is replicated, and there is one such write at a time. From a Prepare record on
//! the result cannot change. Under `transaction.version` 2 that record also bumps the epoch, so a late request of one
//! transaction cannot be mistaken for a request of the next.
//!
//! Source: TransactionCoordinator, TransactionMetadata; KIP-98, KIP-360, KIP-890.

use crate::base::error_code::ErrorCode;
use crate::base::id::{ProducerIdAndEpoch, TopicPartition};
use crate::base::set::Set;
use crate::base::time::{Millis, SimTime};
use crate::base::txn::TxnState;
use crate::log::record_batch::TransactionResult;
use crate::log::txn_metadata::TxnMetadata;

/// The last epoch that a producer is given; the one above it is kept for the marker that fences it.
const LAST_EPOCH: i16 = i16::MAX - 1;

/// The record to write; `None` if the request succeeds without one.
pub type Decision = Result<Option<TxnMetadata>, ErrorCode>;

/// A `transactional.id` in its coordinator's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TxnEntry {
    pub metadata: TxnMetadata,
    /// A record for this id waits for replication.
    pub is_writing: bool,
    /// A leader knew a newer producer or coordinator epoch, so this coordinator sends no more markers.
    pub markers_cancelled: bool,
    /// The epoch was bumped in memory for an abort that is not written yet; another attempt must not bump it again.
    pub is_fenced_in_memory: bool,
}

/// The inputs of a transition, besides the entry and the request.
pub(super) struct TransitionContext<'a> {
    pub at: SimTime,
    /// Whether a commit or abort bumps the producer epoch, as it does under `transaction.version` 2.
    pub bumps_epoch: bool,
    pub new_producer_id: &'a mut dyn FnMut() -> Result<i64, ErrorCode>,
}

fn require(holds: bool, otherwise: ErrorCode) -> Result<(), ErrorCode> {
    if holds { Ok(()) } else { Err(otherwise) }
}

impl TxnEntry {
    pub fn new(metadata: TxnMetadata) -> Self {
        TxnEntry { metadata, is_writing: false, markers_cancelled: false, is_fenced_in_memory: false }
    }

    /// Fails while a record waits for replication or markers are being written. Kafka counts the latter as a pending
    /// transition to Complete.
    fn check_idle(&self) -> Result<(), ErrorCode> {
        require(!self.is_writing && self.metadata.prepared().is_none(), ErrorCode::ConcurrentTransactions)
    }

    fn check_producer(&self, producer: ProducerIdAndEpoch) -> Result<(), ErrorCode> {
        require(producer.id == self.metadata.producer.id, ErrorCode::InvalidProducerIdMapping)?;
        require(producer.epoch == self.metadata.producer.epoch, ErrorCode::ProducerFenced)
    }

    /// A copy of the current metadata in a new state, as the basis for the next record.
    fn next(&self, state: TxnState) -> TxnMetadata {
        TxnMetadata { state, previous_producer_id: Some(self.metadata.producer.id), ..self.metadata.clone() }
    }

    /// InitProducerId. A producer that only wants a new epoch names its `current` one. An ongoing transaction is
    /// aborted first, and the producer has to ask again. Source: prepareInitProducerIdTransit.
    pub(super) fn init(
        &mut self,
        current: Option<ProducerIdAndEpoch>,
        timeout: Millis,
        inputs: TransitionContext<'_>,
    ) -> Decision {
        self.check_idle()?;
        let stored_producer = self.metadata.producer;
        // No producer has been given an epoch under this `transactional.id` yet.
        let is_new = stored_producer.epoch < 0;
        // "Rotated": the epochs of the old producer id ran out, and a new id replaced it.
        let was_rotated =
            |old: ProducerIdAndEpoch| Some(old.id) == self.metadata.previous_producer_id && old.epoch >= LAST_EPOCH;
        require(
            is_new || current.is_none_or(|it| it.id == stored_producer.id || was_rotated(it)),
            ErrorCode::ProducerFenced,
        )?;
        if self.metadata.state == TxnState::Ongoing {
            return self.fence(inputs);
        }
        let mut next = TxnMetadata { timeout, started: None, ..self.next(TxnState::Empty) };
        if let Some(stale) = current.filter(|current| !is_new && current.epoch != stored_producer.epoch) {
            // The response to the last epoch bump was lost: the producer gets the same epoch again.
            require(Some(stale.epoch) == next.last_epoch, ErrorCode::ProducerFenced)?;
            return Ok(Some(next));
        }
        next.last_epoch = current.map(|_| stored_producer.epoch);
        next.producer = match stored_producer.epoch >= LAST_EPOCH {
            true => ProducerIdAndEpoch { id: (inputs.new_producer_id)()?, epoch: 0 },
            false => ProducerIdAndEpoch { epoch: stored_producer.epoch + 1, ..stored_producer },
        };
        Ok(Some(next))
    }

    /// Aborts the ongoing transaction under a higher epoch, which shuts its producer out.
    /// Source: prepareFenceProducerEpoch, endTransactionWithTV1.
    pub(super) fn fence(&mut self, inputs: TransitionContext<'_>) -> Decision {
        self.check_idle()?;
        // Under version 2 `prepare` bumps the epoch. Before that it is bumped here, once however often this is tried.
        if !inputs.bumps_epoch && !std::mem::replace(&mut self.is_fenced_in_memory, true) {
            self.metadata.producer.epoch = self.metadata.producer.epoch.saturating_add(1);
            self.metadata.last_epoch = None;
        }
        self.prepare(TransactionResult::Abort, inputs)
    }

    /// AddPartitionsToTxn. The transaction's time-out counts from its first partition.
    /// Source: handleAddPartitionsToTransaction.
    pub fn add(&self, producer: ProducerIdAndEpoch, partitions: &[TopicPartition], at: SimTime) -> Decision {
        self.check_idle()?;
        self.check_producer(producer)?;
        let mut next = self.next(TxnState::Ongoing);
        next.partitions.extend(partitions.iter().copied());
        if self.metadata.state != TxnState::Ongoing {
            next.started = Some(at);
        } else if next.partitions == self.metadata.partitions {
            return Ok(None);
        }
        Ok(Some(next))
    }

    /// Checks that the partition is already in this producer's transaction.
    /// Source: handleVerifyPartitionsInTransaction.
    pub fn verify(&self, producer: ProducerIdAndEpoch, partition: TopicPartition) -> Result<(), ErrorCode> {
        self.check_producer(producer)?;
        require(self.metadata.prepared().is_none(), ErrorCode::ConcurrentTransactions)?;
        require(self.metadata.partitions.contains(&partition), ErrorCode::TransactionAbortable)
    }

    /// EndTxn. Source: endTransaction, endTransactionWithTV1.
    pub(super) fn end(
        &self,
        producer: ProducerIdAndEpoch,
        result: TransactionResult,
        inputs: TransitionContext<'_>,
    ) -> Decision {
        let TxnMetadata { state, producer: stored_producer, previous_producer_id, .. } = self.metadata;
        let completed = match state {
            TxnState::CompleteCommit => Some(TransactionResult::Commit),
            TxnState::CompleteAbort => Some(TransactionResult::Abort),
            _ => None,
        };
        let is_retry = if inputs.bumps_epoch {
            self.check_idle()?;
            // A retry still carries the epoch from before the bump.
            let was_bumped = producer.id == stored_producer.id && producer.epoch == stored_producer.epoch - 1;
            let was_rotated =
                previous_producer_id == Some(producer.id) && (producer.epoch, stored_producer.epoch) == (LAST_EPOCH, 0);
            completed.is_some() && (was_bumped || was_rotated)
        } else {
            self.check_producer(producer)?;
            self.check_idle()?;
            completed.is_some()
        };
        if is_retry {
            return require(completed == Some(result), ErrorCode::InvalidTxnState).map(|()| None);
        }
        self.check_producer(producer)?;
        // Under version 2 a producer cannot know whether a leader has added a partition, so an empty abort is valid.
        let may_be_empty = inputs.bumps_epoch && result == TransactionResult::Abort;
        require(state == TxnState::Ongoing || may_be_empty, ErrorCode::InvalidTxnState)?;
        self.prepare(result, inputs)
    }

    /// The PrepareCommit or PrepareAbort record.
    /// Source: prepareAbortOrCommit.
    fn prepare(&self, result: TransactionResult, inputs: TransitionContext<'_>) -> Decision {
        let mut next = self.next(match result {
            TransactionResult::Commit => TxnState::PrepareCommit,
            TransactionResult::Abort => TxnState::PrepareAbort,
        });
        next.bumps_epoch = inputs.bumps_epoch;
        if self.metadata.state != TxnState::Ongoing {
            next.started = Some(inputs.at);
        }
        if inputs.bumps_epoch {
            let epoch = next.producer.epoch;
            next.next_producer_id = (epoch >= LAST_EPOCH).then(inputs.new_producer_id).transpose()?;
            next.last_epoch = Some(epoch);
            next.producer.epoch = epoch.saturating_add(1);
        }
        Ok(Some(next))
    }

    /// The id and epoch for the producer's next transaction.
    pub fn next_producer(&self) -> ProducerIdAndEpoch {
        self.metadata.next_producer_id.map_or(self.metadata.producer, |id| ProducerIdAndEpoch { id, epoch: 0 })
    }

    /// The record that follows the last marker. Source: prepareComplete.
    pub fn completion(&self) -> TxnMetadata {
        let state = match self.metadata.state {
            TxnState::PrepareCommit => TxnState::CompleteCommit,
            _ => TxnState::CompleteAbort,
        };
        TxnMetadata {
            producer: self.next_producer(),
            next_producer_id: None,
            partitions: Set::new(),
            ..self.next(state)
        }
    }
}
