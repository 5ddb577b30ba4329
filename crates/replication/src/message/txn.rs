//! Requests to a transaction coordinator, and an application's calls to its transactional producer.
//!
//! Simplified: `transaction.version` never changes during a run, so requests do not carry their version; a broker's
//! AddPartitionsToTxn names one transaction, where Kafka's may batch several.

use std::sync::Arc;

use super::group::OffsetCommitRequest;
use crate::base::error_code::ErrorCode;
use crate::base::id::{ProducerIdAndEpoch, TopicPartition};
use crate::base::time::Millis;
use crate::log::record_batch::TransactionResult;

/// The fields of InitProducerId that only a transactional producer sets.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct InitTxn {
    pub transactional_id: Arc<str>,
    pub timeout: Millis,
    /// The current id and epoch of a running producer that requests an epoch bump (KIP-360).
    pub current: Option<ProducerIdAndEpoch>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AddPartitionsToTxnRequest {
    pub transactional_id: Arc<str>,
    pub producer: ProducerIdAndEpoch,
    /// Set by a leader that only checks whether the producer has added the partitions.
    pub verify_only: bool,
    pub partitions: Vec<TopicPartition>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AddPartitionsToTxnResponse {
    pub partitions: Vec<(TopicPartition, ErrorCode)>,
}

/// Adds the group's partition of `__consumer_offsets` to the transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AddOffsetsToTxnRequest {
    pub transactional_id: Arc<str>,
    pub producer: ProducerIdAndEpoch,
    pub group: Arc<str>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AddOffsetsToTxnResponse {
    pub error: ErrorCode,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct EndTxnRequest {
    pub transactional_id: Arc<str>,
    pub producer: ProducerIdAndEpoch,
    pub result: TransactionResult,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct EndTxnResponse {
    pub error: ErrorCode,
    /// The id and epoch for the next transaction; only under `transaction.version` 2.
    pub producer: Option<ProducerIdAndEpoch>,
}

/// A transactional method of KafkaProducer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum TxnCall {
    Init,
    Begin,
    SendOffsets(Arc<OffsetCommitRequest>),
    Commit,
    Abort,
}

impl TxnCall {
    pub fn method(&self) -> &'static str {
        match self {
            TxnCall::Init => "initTransactions",
            TxnCall::Begin => "beginTransaction",
            TxnCall::SendOffsets(_) => "sendOffsetsToTransaction",
            TxnCall::Commit => "commitTransaction",
            TxnCall::Abort => "abortTransaction",
        }
    }
}
