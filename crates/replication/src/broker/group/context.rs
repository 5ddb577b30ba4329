//! The context of one coordinator operation on one group: its inputs, and the records and timeouts that it produces.
//!
//! Source: CoordinatorResult, CoordinatorTimer.

use std::sync::Arc;

use crate::base::config::NodeConfig;
use crate::base::group::{Assignment, MemberId};
use crate::base::group_event::{GroupEvent, RebalanceCause};
use crate::base::id::ClientId;
use crate::base::map::Map;
use crate::base::time::{Millis, SimTime};
use crate::base::why::Why;
use crate::broker::delayed::Requester;
use crate::log::group_record::GroupEntry;
use crate::message::Response;
use crate::outbox::Outbox;
use crate::quorum::image::MetadataImage;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Deadline {
    /// The member is removed unless it has sent a heartbeat by then.
    Session(MemberId),
    /// Classic: the end of the join phase.
    Join,
    /// Classic: by then every member must have sent its SyncGroup.
    Sync,
    /// Consumer protocol: by then the member must have given up the partitions that it is to lose or, if it is a
    /// classic member, have joined again.
    Revocation(MemberId),
    /// Consumer protocol: by then this classic member must have sent its SyncGroup.
    MemberSync(MemberId),
}

/// Why and when a rebalance began, and which member caused it, if one did.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rebalance {
    pub cause: RebalanceCause,
    pub member: Option<ClientId>,
    pub at: SimTime,
}

/// What is done once the high watermark has passed everything written so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Deferred {
    Reply(Requester, Response),
    /// Sends the members of a classic group their assignments. The number is the generation.
    Assign(i32, Map<MemberId, Assignment>),
}

pub(super) struct GroupContext<'a> {
    pub name: &'a Arc<str>,
    pub at: SimTime,
    pub config: &'a NodeConfig,
    pub image: &'a MetadataImage,
    pub out: &'a mut Outbox,
    pub deadlines: Map<Deadline, SimTime>,
    pub last_rebalance: Option<Rebalance>,
    /// Whether the group exists. An operation that creates or deletes it says so here.
    pub exists: bool,
    /// The records that the operation wants to append to `__consumer_offsets`.
    pub entries: Vec<GroupEntry>,
    pub deferred: Option<Deferred>,
}

impl GroupContext<'_> {
    pub fn schedule(&mut self, deadline: Deadline, after: Millis) {
        self.deadlines.insert(deadline, self.at + after);
    }

    pub fn cancel(&mut self, deadline: Deadline) {
        self.deadlines.remove(&deadline);
    }

    pub fn reply(&mut self, to: Requester, response: Response) {
        self.out.reply(to.connection, to.correlation, response);
    }

    pub fn report(&mut self, event: GroupEvent) {
        self.out.explain(Why::Group(self.name.clone(), Box::new(event)));
    }

    pub fn report_rebalance(&mut self, cause: RebalanceCause, member: Option<MemberId>) {
        let member = member.map(|member| member.client);
        self.last_rebalance = Some(Rebalance { cause, member, at: self.at });
        self.report(GroupEvent::Rebalance { cause, member });
    }
}
