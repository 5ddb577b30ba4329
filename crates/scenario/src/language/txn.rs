//! Parsed lines that act on transactions.

use replication::message::txn::TxnCall;

use super::value::PartitionName;
use crate::printed::txn::{abort_command, terminate_command};

#[derive(Clone, PartialEq, Debug)]
pub enum TxnCommand {
    Call {
        producer: String,
        call: TxnCall,
    },
    /// `sendOffsetsToTransaction()` with the consumer's positions.
    Offsets {
        producer: String,
        consumer: String,
    },
    /// One round of read-process-write, without the commit or abort.
    Copy {
        producer: String,
        consumer: String,
        to: String,
    },
    AbortHanging {
        partition: PartitionName,
        start_offset: i64,
        name: String,
    },
    ForceTerminate {
        transactional_id: String,
        name: String,
    },
}

impl TxnCommand {
    /// The equivalent call of kafka-transactions; `None` for a call of the producer's API.
    pub fn command_line(&self) -> Option<String> {
        match self {
            TxnCommand::AbortHanging { partition, start_offset, .. } => Some(abort_command(partition, *start_offset)),
            TxnCommand::ForceTerminate { transactional_id, .. } => Some(terminate_command(transactional_id)),
            TxnCommand::Call { .. } | TxnCommand::Offsets { .. } | TxnCommand::Copy { .. } => None,
        }
    }
}
