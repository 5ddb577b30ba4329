//! Types shared by the members and the coordinator of a consumer group, and by the code that displays or checks it.

use std::sync::Arc;

use super::epoch::LeaderEpoch;
use super::id::{ClientId, NamedPartition, TopicId};
use super::offset::Offset;
use super::set::Set;

pub type Topics = Set<Arc<str>>;
pub type Assignment = Set<NamedPartition>;

/// The generation or member epoch that a non-member sends.
pub const NO_GENERATION: i32 = -1;

/// Identifies a group member. Kafka uses a random UUID. Here members sort by their client, so that assignments are
/// repeatable.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MemberId {
    pub client: ClientId,
    /// Distinguishes successive memberships of one client.
    pub serial: u64,
}

/// Source: OffsetAndMetadata.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CommittedOffset {
    /// Next offset to read.
    pub offset: Offset,
    /// Leader epoch of the record before `offset`, if it was known.
    pub leader_epoch: Option<LeaderEpoch>,
    /// Sent only by members with `group.protocol=consumer`. The coordinator fills it in for every commit outside a
    /// transaction.
    pub topic_id: Option<TopicId>,
}

impl CommittedOffset {
    pub fn new(offset: Offset, leader_epoch: Option<LeaderEpoch>) -> Self {
        CommittedOffset { offset, leader_epoch, topic_id: None }
    }
}

/// Source: GroupState.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum GroupState {
    #[default]
    Empty,
    /// Classic: waiting for every member's JoinGroup.
    PreparingRebalance,
    /// Classic: waiting for the leader's assignment, and for its replication.
    CompletingRebalance,
    /// Consumer protocol: the target assignment is older than the group epoch.
    Assigning,
    /// Consumer protocol: a member has not reached its target.
    Reconciling,
    Stable,
}

impl GroupState {
    pub fn name(self) -> &'static str {
        match self {
            GroupState::Empty => "Empty",
            GroupState::PreparingRebalance => "PreparingRebalance",
            GroupState::CompletingRebalance => "CompletingRebalance",
            GroupState::Assigning => "Assigning",
            GroupState::Reconciling => "Reconciling",
            GroupState::Stable => "Stable",
        }
    }

    pub fn is_rebalancing(self) -> bool {
        !matches!(self, GroupState::Empty | GroupState::Stable)
    }
}
