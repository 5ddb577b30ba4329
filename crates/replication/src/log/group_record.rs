//! The records of `__consumer_offsets`: committed offsets, and the group state that a new coordinator loads.
//!
//! Source: GroupCoordinatorRecordHelpers.

use std::sync::Arc;

use crate::base::group::{Assignment, CommittedOffset, MemberId, Topics};
use crate::base::id::{NamedPartition, TopicId};
use crate::base::map::Map;
use crate::base::time::{Millis, SimTime};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct GroupRecord {
    pub group: Arc<str>,
    pub entry: GroupEntry,
}

/// A record's key, apart from the group's name, and its value. `None` is a tombstone.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum GroupEntry {
    Offset(NamedPartition, Option<CommittedOffset>),
    /// A whole classic group. The variants below describe a group of the consumer protocol, part by part.
    Classic(Option<ClassicMetadata>),
    Member(MemberId, Option<MemberMetadata>),
    /// The group epoch, and the subscribed topics as they were then.
    Epoch(Option<(i32, SubscribedTopics)>),
    /// The partitions that the coordinator wants a member to own.
    Target(MemberId, Option<Assignment>),
    /// The group epoch for which the targets were computed, and when: time zero if they come from a classic group.
    TargetEpoch(Option<(i32, SimTime)>),
    Current(MemberId, Option<CurrentAssignment>),
}

pub type SubscribedTopics = Map<Arc<str>, TopicLayout>;

/// The topic properties whose change triggers a rebalance under the consumer protocol. Source: Utils.computeTopicHash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TopicLayout {
    pub id: TopicId,
    pub partitions: i32,
    /// Partition and rack of each replica that has one, sorted.
    pub racks: Vec<(i32, Arc<str>)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct MemberMetadata {
    pub subscription: Subscription,
    /// Only of a member that still speaks the classic protocol.
    pub classic_session_timeout: Option<Millis>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Subscription {
    pub topics: Topics,
    /// The member's `max.poll.interval.ms`.
    pub rebalance_timeout: Millis,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClassicMetadata {
    pub generation: i32,
    pub leader: Option<MemberId>,
    pub members: Map<MemberId, ClassicMember>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClassicMember {
    pub subscription: Subscription,
    pub session_timeout: Millis,
    pub assignment: Assignment,
}

/// How far a member has come towards its target assignment.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CurrentAssignment {
    pub epoch: i32,
    pub previous_epoch: i32,
    /// The partitions that the member owns, each with the epoch in which it got it (KIP-1251).
    pub assigned: Map<NamedPartition, i32>,
    /// Partitions that the member must revoke and has not yet confirmed.
    pub revoking: Map<NamedPartition, i32>,
    /// Another member still holds a partition of its target.
    pub awaits_release: bool,
}

impl GroupRecord {
    /// The key and value as they are displayed; a tombstone has no value.
    pub(super) fn text(&self) -> (String, Option<String>) {
        let list =
            |names: &mut dyn Iterator<Item = &NamedPartition>| Vec::from_iter(names.map(ToString::to_string)).join(",");
        let (key, value) = match &self.entry {
            GroupEntry::Offset(partition, committed) => {
                return (
                    format!("{}:{partition}", self.group),
                    committed.map(|committed| committed.offset.to_string()),
                );
            }
            GroupEntry::Classic(group) => ("generation", group.as_ref().map(|group| group.generation.to_string())),
            GroupEntry::Member(_, member) => {
                ("member", member.as_ref().map(|member| member.subscription.topics.iter().as_slice().join(",")))
            }
            GroupEntry::Epoch(epoch) => ("epoch", epoch.as_ref().map(|(epoch, _)| epoch.to_string())),
            GroupEntry::Target(_, target) => ("target", target.as_ref().map(|target| list(&mut target.iter()))),
            GroupEntry::TargetEpoch(epoch) => ("target-epoch", epoch.map(|(epoch, _)| epoch.to_string())),
            GroupEntry::Current(_, current) => {
                ("assignment", current.as_ref().map(|current| list(&mut current.assigned.keys())))
            }
        };
        (format!("{}:{key}", self.group), value)
    }
}
