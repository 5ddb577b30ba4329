//! Requests to a group coordinator: membership in both protocols, and committed offsets.
//!
//! Simplified: one group in each request, only the first error of its partitions, and assignments by topic name. A
//! heartbeat of the consumer protocol always has all its fields, where Kafka leaves out those that have not changed.

use std::sync::Arc;

use crate::base::error_code::ErrorCode;
use crate::base::group::{Assignment, Topics};
pub use crate::base::group::{CommittedOffset, MemberId};
use crate::base::id::{NamedPartition, ProducerIdAndEpoch};
use crate::base::map::Map;
use crate::base::time::Millis;
use crate::log::group_record::Subscription;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct JoinGroupRequest {
    pub group: Arc<str>,
    pub member: Option<MemberId>,
    pub session_timeout: Millis,
    pub subscription: Subscription,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct JoinGroupResponse {
    pub error: ErrorCode,
    pub member: Option<MemberId>,
    pub generation: i32,
    /// The members' subscriptions. Only the group's leader gets them, because it computes the assignment.
    pub members: Map<MemberId, Topics>,
}

/// Heartbeat and LeaveGroup of the classic protocol.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct MemberRequest {
    pub group: Arc<str>,
    pub member: MemberId,
    pub generation: i32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SyncGroupRequest {
    pub from: MemberRequest,
    /// Empty unless the leader sends it.
    pub assignments: Map<MemberId, Assignment>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SyncGroupResponse {
    pub error: ErrorCode,
    pub assignment: Assignment,
}

/// The member epoch in a heartbeat that joins the group.
pub const JOIN_EPOCH: i32 = 0;
/// The member epoch in a heartbeat that leaves the group.
pub const LEAVE_EPOCH: i32 = -1;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ConsumerGroupHeartbeatRequest {
    pub group: Arc<str>,
    pub member: MemberId,
    pub member_epoch: i32,
    pub subscription: Subscription,
    /// The partitions that the member has now.
    pub owned: Assignment,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ConsumerGroupHeartbeatResponse {
    pub error: ErrorCode,
    pub member_epoch: i32,
    pub heartbeat_interval: Millis,
    pub assignment: Assignment,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OffsetCommitRequest {
    pub group: Arc<str>,
    pub member: Option<MemberId>,
    /// Generation or member epoch; -1 from somebody who is not a member.
    pub generation: i32,
    pub offsets: Vec<(NamedPartition, CommittedOffset)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TxnOffsetCommitRequest {
    pub transactional_id: Arc<str>,
    pub producer: ProducerIdAndEpoch,
    pub commit: OffsetCommitRequest,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OffsetCommitResponse {
    pub error: ErrorCode,
}

/// As consumers send it, with `requireStable`: it fails while a transaction has offsets pending for its partitions.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OffsetFetchRequest {
    pub group: Arc<str>,
    pub partitions: Assignment,
    /// Set under the consumer protocol. An offset of an earlier topic of the same name is then left out.
    pub by_topic_id: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OffsetFetchResponse {
    pub error: ErrorCode,
    pub offsets: Vec<(NamedPartition, Option<CommittedOffset>)>,
}
