//! The value of a record in `__transaction_state`. Its key is the `transactional.id`, and the newest record counts.
//!
//! Source: TransactionLogValue, TxnTransitMetadata.

use super::record_batch::TransactionResult;
use crate::base::id::{ProducerIdAndEpoch, TopicPartition};
use crate::base::set::Set;
use crate::base::time::{Millis, SimTime};
use crate::base::txn::TxnState;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TxnMetadata {
    /// The only id and epoch that may write. The epoch is -1 until the first record is replicated.
    pub producer: ProducerIdAndEpoch,
    /// The producer id of the previous record. It differs from `producer.id` only after the epochs of an id ran out.
    pub previous_producer_id: Option<i64>,
    /// The id that takes over when this transaction is complete, because the epochs have run out.
    pub next_producer_id: Option<i64>,
    /// The epoch before the last bump, to recognise a retry. Kafka does not persist it, so loading forgets it.
    pub last_epoch: Option<i16>,
    /// The producer's `transaction.timeout.ms`.
    pub timeout: Millis,
    pub state: TxnState,
    /// The partitions of the transaction. The coordinator's copy loses each one whose marker is written.
    pub partitions: Set<TopicPartition>,
    /// When the first partition was added.
    pub started: Option<SimTime>,
    /// Whether the transaction was ended with an epoch bump, as `transaction.version` 2 does.
    pub bumps_epoch: bool,
}

impl TxnMetadata {
    pub fn new(producer_id: i64, timeout: Millis) -> Self {
        TxnMetadata {
            producer: ProducerIdAndEpoch { id: producer_id, epoch: -1 },
            previous_producer_id: None,
            next_producer_id: None,
            last_epoch: None,
            timeout,
            state: TxnState::Empty,
            partitions: Set::new(),
            started: None,
            bumps_epoch: false,
        }
    }

    /// The text displayed as the record's value.
    pub fn text(&self) -> String {
        format!("{} producer {} epoch {}", self.state.name(), self.producer.id, self.producer.epoch)
    }

    /// Commit or abort, while the transaction is decided but its markers are not all written.
    pub fn prepared(&self) -> Option<TransactionResult> {
        match self.state {
            TxnState::PrepareCommit => Some(TransactionResult::Commit),
            TxnState::PrepareAbort => Some(TransactionResult::Abort),
            _ => None,
        }
    }

    /// After this moment the coordinator's next check aborts the ongoing transaction.
    pub fn deadline(&self) -> Option<SimTime> {
        self.started.filter(|_| self.state == TxnState::Ongoing).map(|started| started + self.timeout)
    }
}
