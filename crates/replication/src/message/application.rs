//! The interface between an application and its Kafka client: calls and their results.

use std::sync::Arc;

use super::txn::TxnCall;
use super::{Request, Response};
use crate::base::error_code::ErrorCode;
use crate::base::group::Topics;
use crate::base::id::{NamedPartition, NodeId, RecordId, TopicPartition};
use crate::base::offset::Offset;
use crate::base::time::SimTime;
use crate::log::record::Payload;
use crate::log::record_batch::RecordBatch;

/// What an application asks of its client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// To a producer: `send()` once per record, in this order.
    Send { topic: Arc<str>, records: Vec<RecordToSend> },
    /// To a consumer: `assign()` this partition as well, and read it starting at `from`.
    Assign { topic: Arc<str>, partition: i32, from: StartPosition },
    /// To a consumer: save a position in its own store; `None` saves where it is now.
    Save { topic: Arc<str>, partition: i32, offset: Option<Offset> },
    /// To an admin client: one request to one node, one response. `tag` comes back with the response.
    Request { to: NodeId, request: Box<Request>, tag: u32 },
    /// To a producer with a `transactional.id`.
    Txn(TxnCall),
    /// To a consumer with a `group.id`.
    Group(GroupCall),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RecordToSend {
    pub id: RecordId,
    pub payload: Arc<Payload>,
    /// `None` lets the partitioner choose.
    pub partition: Option<i32>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum GroupCall {
    Subscribe(Topics),
    Unsubscribe,
    /// `commitSync()` or `commitAsync()`: of all positions, of one, or of a given offset.
    Commit {
        partition: Option<NamedPartition>,
        offset: Option<Offset>,
        sync: bool,
    },
    /// Whether the application calls `poll()`.
    Polling(bool),
    /// Goes back to the group's offsets, as an application does after it has aborted a transaction.
    SeekToCommitted,
}

/// Where a consumer begins to read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum StartPosition {
    Offset(Offset),
    Earliest,
    Latest,
    /// The group's committed offset; without a group, where it saved its position, else the earliest.
    Saved,
}

/// What a client tells its application.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Completion {
    /// The result of `send()`, reported once for all records of a batch.
    Sent {
        records: Vec<RecordId>,
        partition: Option<TopicPartition>,
        outcome: SendOutcome,
        /// If it failed: what the callback of each record is given besides the exception.
        failed: Vec<FailedRecord>,
    },
    /// Records were returned by `poll()`, or skipped.
    Received {
        partition: TopicPartition,
        batches: Vec<Arc<RecordBatch>>,
        /// Base offsets of the batches that the application does not see: markers, and under read_committed those
        /// that were aborted.
        left_out: Vec<Offset>,
        /// The consumer's position before these batches; the first may begin below it.
        from: Offset,
        /// Its position after them.
        next: Offset,
    },
    /// `poll()` threw: this partition is not read until it is assigned anew.
    ReadFailed { partition: TopicPartition, error: ReadError },
    /// The result of the `Command::Request` with this `tag`.
    Answered { tag: u32, answer: Answer },
}

/// What a logging callback prints about a failed record. Source: ErrorLoggingCallback.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FailedRecord {
    /// Set if the record failed before it was assigned a partition.
    pub topic: Option<Arc<str>>,
    /// The size of the key in bytes; `None` for null.
    pub key: Option<u32>,
    /// The size of the value in bytes; `None` for null.
    pub value: Option<u32>,
    /// The serialized size, which is compared with `max.request.size`.
    pub serialized: i64,
    /// When its batch was created, or when it failed if it never joined one.
    pub created: SimTime,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum SendOutcome {
    /// Acknowledged as `acks` asks. `None` with acks=0: nobody knows the offset.
    Acknowledged { base_offset: Option<Offset> },
    /// Failed permanently.
    Failed { error: SendError, at: SimTime },
}

/// What a Java consumer's `poll()` throws.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReadError {
    /// `OffsetOutOfRangeException`, with `auto.offset.reset=none`.
    OffsetOutOfRange { position: Offset },
    /// `LogTruncationException`, with `auto.offset.reset=none`: what was read is not in the leader's log any more.
    LogTruncation {
        position: Offset,
        /// The offset at which the logs diverge, if the leader knows it.
        divergent_offset: Option<Offset>,
    },
    /// Any other response that is not tried again.
    Broker(ErrorCode),
}

/// What a producer's callback is given.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SendError {
    /// The exception for this error code, which is not retriable or outlasted the retries. The client itself can raise
    /// `REQUEST_TIMED_OUT` and `NETWORK_EXCEPTION`, and `MESSAGE_TOO_LARGE` for a record above `max.request.size` or
    /// `buffer.memory`.
    Broker(ErrorCode),
    /// `TimeoutException`: `delivery.timeout.ms` or `max.block.ms` is over. A record that was ever sent may have been
    /// stored.
    Timeout { ever_sent: bool },
    /// `BufferExhaustedException`: `buffer.memory` had no room for a new batch within `max.block.ms`.
    BufferExhausted,
    /// `IllegalArgumentException`: `batch.size` is above `buffer.memory`, so no batch ever fits.
    BatchAboveBuffer,
    /// `IllegalStateException`: a transactional producer has no transaction open.
    NotInTransaction,
    /// `TransactionAbortedException`: the application aborted before the record was sent.
    TransactionAborted,
    /// An error that librdkafka raises itself, or names differently.
    Librdkafka { error: LibrdkafkaError, ever_sent: bool },
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LibrdkafkaError {
    /// `message.timeout.ms` is over, or the last attempt got no response in time.
    TimedOut,
    /// The connection was lost during the last attempt.
    Transport,
    /// The record names a partition that the producer's metadata does not have, or its partition has disappeared.
    UnknownPartition,
    /// Above the producer's `message.max.bytes`, or in a batch above the topic's `max.message.bytes`.
    TooLarge,
    /// The record has waited for a topic that stayed missing for `topic.metadata.propagation.max.ms`.
    UnknownTopicOrPartition,
    /// The producer had just found the topic to be missing.
    UnknownTopic,
    /// The topic is one of Kafka's own.
    InvalidTopic,
    /// The producer had raised a fatal error before the call.
    Fatal,
    /// The record was queued when the producer raised a fatal error.
    Purged,
}

impl LibrdkafkaError {
    /// Source: rd_kafka_err2name.
    pub const fn name(self) -> &'static str {
        match self {
            LibrdkafkaError::TimedOut => "_MSG_TIMED_OUT",
            LibrdkafkaError::Transport => "_TRANSPORT",
            LibrdkafkaError::UnknownPartition => "_UNKNOWN_PARTITION",
            LibrdkafkaError::TooLarge => "MSG_SIZE_TOO_LARGE",
            LibrdkafkaError::UnknownTopicOrPartition => "UNKNOWN_TOPIC_OR_PART",
            LibrdkafkaError::UnknownTopic => "_UNKNOWN_TOPIC",
            LibrdkafkaError::InvalidTopic => "TOPIC_EXCEPTION",
            LibrdkafkaError::Fatal => "_FATAL",
            LibrdkafkaError::Purged => "_PURGE_QUEUE",
        }
    }
}

impl SendError {
    /// False if the error proves that the record never left the producer.
    pub fn may_have_been_sent(self) -> bool {
        matches!(
            self,
            SendError::Broker(_)
                | SendError::Timeout { ever_sent: true }
                | SendError::Librdkafka { ever_sent: true, .. }
        )
    }

    pub fn is_timeout(self) -> bool {
        matches!(self, SendError::Timeout { .. } | SendError::Librdkafka { error: LibrdkafkaError::TimedOut, .. })
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Answer {
    Response(Box<Response>),
    /// A produce with acks=0 was sent: brokers do not respond to it.
    NotExpected,
    /// The connection was lost, or no response came in time.
    Disconnected,
}
