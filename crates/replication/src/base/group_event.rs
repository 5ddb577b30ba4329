//! What a group's coordinator and members report for traces and explanations.

use std::sync::Arc;

use super::epoch::LeaderEpoch;
use super::error_code::ErrorCode;
use super::group::{Assignment, GroupState};
use super::id::{ClientId, NamedPartition, TopicPartition};
use super::offset::Offset;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum GroupEvent {
    /// A new coordinator has read the group from its log.
    Loaded {
        members: u32,
    },
    Rebalance {
        cause: RebalanceCause,
        member: Option<ClientId>,
    },
    /// `epoch` is the group epoch or, in a classic group, the generation.
    StateChanged {
        state: GroupState,
        epoch: i32,
    },
    /// The high watermark has passed a commit that changes the group's offset.
    OffsetCommitted {
        partition: TopicPartition,
        offset: Offset,
    },
    /// The coordinator responds to a commit with success.
    CommitAcknowledged(WrittenCommit),
    /// A consumer's assignment changed. `lost` means that the group had already removed the member
    /// (`onPartitionsLost`).
    Assigned {
        gained: Assignment,
        revoked: Assignment,
        lost: bool,
    },
    /// A consumer has fetched its committed offset. If there is none, `auto.offset.reset` decides.
    Starts {
        partition: TopicPartition,
        offset: Option<Offset>,
    },
    CommitFailed(CommitFailure),
    PollIntervalExceeded,
    /// `poll()` throws this.
    PollFailed(Arc<str>),
}

/// Where an offset commit was written in `__consumer_offsets`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct WrittenCommit {
    /// The partition of `__consumer_offsets` that holds the commit.
    pub log: TopicPartition,
    pub base_offset: Offset,
    pub leader_epoch: LeaderEpoch,
    /// The partitions whose offsets were committed.
    pub partitions: Vec<NamedPartition>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RebalanceCause {
    Joined,
    /// A member joined again with another subscription, or as a classic leader that wants a new assignment.
    Rejoined,
    Left,
    SessionExpired,
    /// A member did not rejoin, or give up partitions, within its `max.poll.interval.ms`.
    TooSlow,
    TopicsChanged,
    /// A classic group's assignment was not replicated in time.
    WriteFailed,
}

impl RebalanceCause {
    pub fn name(self) -> &'static str {
        match self {
            RebalanceCause::Joined => "joined",
            RebalanceCause::Rejoined => "rejoined",
            RebalanceCause::Left => "left",
            RebalanceCause::SessionExpired => "session-expired",
            RebalanceCause::TooSlow => "too-slow",
            RebalanceCause::TopicsChanged => "topics-changed",
            RebalanceCause::WriteFailed => "write-failed",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CommitFailure {
    /// The exception's class, without its package.
    pub exception: &'static str,
    /// The last error code that the coordinator returned.
    pub error: ErrorCode,
}
