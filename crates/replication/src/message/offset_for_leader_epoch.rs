//! OffsetForLeaderEpoch: where an epoch ended, asked by consumers that validate their position (KIP-320).

use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::offset::Offset;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OffsetForLeaderEpochRequest {
    pub partitions: Vec<OffsetForLeaderPartition>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OffsetForLeaderPartition {
    pub partition: TopicPartition,
    /// The epoch in which the consumer believes the partition to be; `leader_epoch` is the one it asks about.
    pub current_leader_epoch: Option<LeaderEpoch>,
    pub leader_epoch: LeaderEpoch,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OffsetForLeaderEpochResponse {
    pub partitions: Vec<EpochEndOffsetResult>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct EpochEndOffsetResult {
    pub partition: TopicPartition,
    pub error: ErrorCode,
    /// -1 when the epoch is newer than anything known.
    pub leader_epoch: LeaderEpoch,
    /// Exclusive; -1 when the epoch is newer than anything known.
    pub end_offset: Offset,
}
