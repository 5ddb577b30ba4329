//! The records of `__consumer_offsets`: committed offsets, and enough about each group for a new coordinator to go on.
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

/// The rest of the key, and the value. `None` is a tombstone.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum GroupEntry {
    Offset(NamedPartition, Option<CommittedOffset>),
    /// A whole classic group. The other variants describe a group of the consumer protocol, part by part.
    Classic(Option<ClassicMetadata>),
    Member(MemberId, Option<Subscription>),
    /// The group epoch, and the subscribed topics as they were then.
    Epoch(Option<(i32, TopicSizes)>),
    Target(MemberId, Option<Assignment>),
    /// The group epoch for which the targets were computed, and when.
    TargetEpoch(Option<(i32, SimTime)>),
    Current(MemberId, Option<CurrentAssignment>),
}

/// Id and number of partitions of each topic.
pub type TopicSizes = Map<Arc<str>, (TopicId, i32)>;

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
    /// Each with the epoch in which the member got it (KIP-1251).
    pub assigned: Map<NamedPartition, i32>,
    /// Told to give these up; it has not confirmed that yet.
    pub revoking: Map<NamedPartition, i32>,
    /// Another member still holds a partition of its target.
    pub awaits_release: bool,
}

impl GroupRecord {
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
                ("member", member.as_ref().map(|member| member.topics.iter().as_slice().join(",")))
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
