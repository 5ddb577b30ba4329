//! Fetch: followers and consumers pull records.
//!
//! Within a fetch session (`fetch_session.rs`), request and response name only the partitions that have changed.

use std::sync::Arc;

use crate::base::config::Isolation;
use crate::base::epoch::{BrokerEpoch, LeaderEpoch};
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, TopicPartition};
use crate::base::offset::Offset;
use crate::base::time::Millis;
use crate::log::leader_epoch_cache::EpochEndOffset;
use crate::log::record_batch::RecordBatch;

use super::fetch_session::{FetchMetadata, SessionId};
use super::metadata::CurrentLeader;

/// On whose behalf a Fetch or ListOffsets is sent.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Reader {
    /// A follower replica, with its current broker epoch (KIP-903).
    Replica { broker: BrokerId, broker_epoch: BrokerEpoch },
    /// A consumer (replica id -1).
    Consumer { isolation: Isolation, rack: Option<Arc<str>> },
    /// A debugging reader (replica id -2): reads to the log end, from any replica.
    Debugging,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FetchRequest {
    pub reader: Reader,
    pub max_wait: Millis,
    pub min_bytes: i32,
    pub max_bytes: i32,
    pub session: FetchMetadata,
    pub partitions: Vec<FetchPartition>,
    /// To be removed from the session.
    pub forgotten: Vec<TopicPartition>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FetchPartition {
    pub partition: TopicPartition,
    pub fetch_offset: Offset,
    pub current_leader_epoch: Option<LeaderEpoch>,
    /// Epoch of the last record the reader holds. Followers give it; the Java consumer does not.
    pub last_fetched_epoch: Option<LeaderEpoch>,
    /// The follower's log start offset; -1 from a consumer.
    pub log_start_offset: Offset,
    pub partition_max_bytes: i32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FetchResponse {
    /// An error of the session; no partitions come with it.
    pub error: ErrorCode,
    pub session_id: SessionId,
    pub partitions: Vec<FetchedPartition>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FetchedPartition {
    pub partition: TopicPartition,
    pub error: ErrorCode,
    /// -1 with an error.
    pub high_watermark: Offset,
    /// -1 with an error.
    pub last_stable_offset: Offset,
    /// -1 with an error.
    pub log_start_offset: Offset,
    /// Set when the reader's log has diverged; there are no records then.
    pub diverging_epoch: Option<EpochEndOffset>,
    pub preferred_read_replica: Option<BrokerId>,
    /// With `NOT_LEADER_OR_FOLLOWER` and `FENCED_LEADER_EPOCH` (KIP-951).
    pub current_leader: Option<CurrentLeader>,
    /// With read_committed: transactions that were aborted among these records. The consumer skips their records.
    pub aborted_transactions: Vec<AbortedTransaction>,
    /// Whole batches; the first may begin below the offset asked for.
    pub records: Vec<Arc<RecordBatch>>,
    /// How many bytes of the next batch came before a size limit cut it off. They count as transferred, and the reader
    /// discards them.
    pub partial_bytes: u32,
}

impl FetchedPartition {
    pub fn record_bytes(&self) -> u64 {
        self.records.iter().map(|batch| batch.size).sum::<u64>() + u64::from(self.partial_bytes)
    }
}

/// A producer's transactional batches from `first_offset` to its next marker were aborted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AbortedTransaction {
    pub producer_id: i64,
    pub first_offset: Offset,
}

impl FetchResponse {
    pub fn sessionless(partitions: Vec<FetchedPartition>) -> Self {
        FetchResponse { error: ErrorCode::None, session_id: SessionId::NONE, partitions }
    }

    /// The number of records in all partitions.
    pub fn records(&self) -> usize {
        self.partitions.iter().flat_map(|p| &p.records).map(|batch| batch.kept_count()).sum()
    }
}

impl FetchRequest {
    /// A fetch does not wait for more bytes than it would accept. Source: KafkaApis.handleFetchRequest.
    pub fn effective_min_bytes(&self) -> i32 {
        self.min_bytes.min(self.max_bytes)
    }
}
