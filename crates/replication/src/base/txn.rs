//! Transaction types that brokers and producers share with observers: the code that displays or checks a run.
//!
//! Source: TransactionState, TransactionManager; KIP-98, KIP-890.

use std::sync::Arc;

use super::error_code::ErrorCode;
use super::id::{BrokerId, ClientId, ProducerIdAndEpoch, RecordId, TopicPartition};
use super::offset::Offset;

/// The state of a `transactional.id` at its coordinator.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TxnState {
    /// A producer has its epoch and has not begun a transaction.
    Empty,
    Ongoing,
    /// The result is final; markers are being written.
    PrepareCommit,
    PrepareAbort,
    /// Every partition has its marker.
    CompleteCommit,
    CompleteAbort,
}

impl TxnState {
    /// As kafka-transactions prints it.
    pub fn name(self) -> &'static str {
        match self {
            TxnState::Empty => "Empty",
            TxnState::Ongoing => "Ongoing",
            TxnState::PrepareCommit => "PrepareCommit",
            TxnState::PrepareAbort => "PrepareAbort",
            TxnState::CompleteCommit => "CompleteCommit",
            TxnState::CompleteAbort => "CompleteAbort",
        }
    }
}

/// What a transactional method of the Java producer throws.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TxnError {
    /// The exception of this code.
    Broker(ErrorCode),
    /// A plain `KafkaException` caused by this code.
    Wrapped(ErrorCode),
    /// The group no longer accepts offsets from this member.
    CommitFailed(ErrorCode),
    /// The call is not allowed in the producer's state. The producer can still be used.
    IllegalState,
    /// `max.block.ms` is over. The operation continues.
    Timeout,
}

impl TxnError {
    /// The Java class, without its package.
    pub fn class(self) -> String {
        match self {
            TxnError::Broker(code) => code.exception().rsplit('.').next().unwrap_or_default().into(),
            TxnError::Wrapped(_) => "KafkaException".into(),
            TxnError::CommitFailed(_) => "CommitFailedException".into(),
            TxnError::IllegalState => "IllegalStateException".into(),
            TxnError::Timeout => "TimeoutException".into(),
        }
    }

    /// The error code behind it.
    pub fn cause(self) -> Option<ErrorCode> {
        match self {
            TxnError::Broker(code) | TxnError::Wrapped(code) | TxnError::CommitFailed(code) => Some(code),
            TxnError::IllegalState | TxnError::Timeout => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum TxnTimer {
    /// A coordinator looks for transactions older than their `transaction.timeout.ms`.
    AbortTimedOut,
    /// A coordinator retries the markers and completions that failed.
    MarkerRetry,
    /// WriteTxnMarkers to this broker has had no response for `request.timeout.ms`.
    MarkerTimeout(BrokerId),
    /// The time-out or the back-off of a leader's check with the coordinator that a partition is in a transaction.
    /// The number identifies the check.
    Verification(u32),
    /// A producer may repeat its request to a coordinator.
    RequestRetry,
    /// A transactional call has blocked for `max.block.ms`.
    MaxBlock,
}

/// Why a coordinator changed the state of a `transactional.id`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TxnCause {
    Requested,
    /// Another producer initialised with the same id.
    Fenced,
    TimedOut,
    MarkersWritten,
}

/// What a process reports about transactions. It never affects what the cluster does.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum TxnEvent {
    /// A producer accepted the first record of a transaction. Observers know the transaction by this record.
    FirstRecord(RecordId),
    /// A producer has learnt how the transaction with this first record ended.
    Ended { first_record: RecordId, committed: bool },
    /// A transactional method returned or threw.
    CallEnded { producer: ClientId, method: &'static str, thrown: Option<TxnError> },
    /// A record of `__transaction_state` was replicated, and so took effect.
    StateChanged { transactional_id: Arc<str>, state: TxnState, producer: ProducerIdAndEpoch, cause: TxnCause },
    /// A new coordinator found a decision in its log and sends the markers. The high watermark may not have passed
    /// that record yet.
    MarkersResumed { transactional_id: Arc<str>, producer: ProducerIdAndEpoch, state: TxnState },
    /// A leader appended a marker that a coordinator sent.
    MarkerWritten { partition: TopicPartition, offset: Offset, committed: bool },
    /// A leader rejected a write because it could not confirm that the partition is in the transaction.
    NotVerified { transactional_id: Arc<str>, partition: TopicPartition, error: ErrorCode },
}
