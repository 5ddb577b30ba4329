//! Turns what group coordinators and members report into `Change`s, the events that the page and a story's output show.

use std::sync::Arc;

use replication::base::group::Assignment;
use replication::base::group_event::GroupEvent;
use replication::base::id::NodeId;
use replication::base::offset::Offset;

use crate::observe::Change;

/// The change for an event that `node` reported. `None` for an acknowledged commit, which only invariants need.
pub(super) fn change(node: NodeId, group: &Arc<str>, event: &GroupEvent) -> Option<Change> {
    let group = group.clone();
    let list = |partitions: &Assignment| Vec::from_iter(partitions.iter().map(ToString::to_string)).join(", ").into();
    Some(match *event {
        GroupEvent::Loaded { members } => Change::GroupLoaded { broker: node.broker()?, group, members },
        GroupEvent::Rebalance { cause, member } => Change::GroupRebalances { group, cause, member },
        GroupEvent::StateChanged { state, epoch } => Change::GroupStateChanged { group, state, epoch },
        GroupEvent::OffsetCommitted { partition, offset } => Change::OffsetCommitted { group, partition, offset },
        GroupEvent::CommitAcknowledged(_) => return None,
        GroupEvent::Assigned { ref gained, ref revoked, lost } => {
            Change::AssignmentChanged { consumer: node.client()?, gained: list(gained), revoked: list(revoked), lost }
        }
        GroupEvent::Starts { partition, offset } => {
            Change::MemberStarts { consumer: node.client()?, partition, offset: offset.unwrap_or(Offset::UNKNOWN) }
        }
        GroupEvent::CommitFailed(failure) => {
            Change::CommitFailed { consumer: node.client()?, exception: failure.exception.into(), error: failure.error }
        }
        GroupEvent::PollIntervalExceeded => Change::PollIntervalExceeded { consumer: node.client()?, group },
        GroupEvent::PollFailed(ref exception) => {
            Change::PollFailed { consumer: node.client()?, exception: exception.clone() }
        }
    })
}
