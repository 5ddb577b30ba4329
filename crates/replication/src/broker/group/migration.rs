//! A group whose members speak both protocols, as during a rolling upgrade (KIP-848).
//!
//! The first member of the consumer protocol converts a classic group. The coordinator then computes the assignment, and
//! serves each classic member by itself: a heartbeat tells it to rejoin, JoinGroup moves it towards its target, and
//! SyncGroup hands it its partitions. When only classic members are left, the group is converted back.
//!
//! Simplified: a classic member's time-outs start when its request is handled, not when the answer is released.
//!
//! Source: GroupMetadataManager.convertToConsumerGroup, convertToClassicGroup, classicGroupJoinToConsumerGroup,
//! classicGroupSyncToConsumerGroup, classicGroupHeartbeatToConsumerGroup.

use super::classic::{ClassicGroup, join_error};
use super::consumer::{ConsumerGroup, Member};
use super::store::{Group, Membership};
use super::turn::{Deadline, Deferred, Turn};
use crate::base::config::MigrationPolicy;
use crate::base::error_code::ErrorCode;
use crate::base::group::{Assignment, MemberId};
use crate::base::group_event::RebalanceCause;
use crate::base::map::Map;
use crate::base::time::SimTime;
use crate::broker::delayed::Requester;
use crate::log::group_record::{ClassicMember, ClassicMetadata, CurrentAssignment, GroupEntry, MemberMetadata};
use crate::message::Response;
use crate::message::group::{JoinGroupRequest, JoinGroupResponse, MemberRequest, SyncGroupResponse};

fn allows(turn: &Turn<'_>, direction: MigrationPolicy) -> bool {
    [direction, MigrationPolicy::Bidirectional].contains(&turn.config.broker().consumer_migration_policy)
}

impl Group {
    /// Deletes the group but for its offsets.
    pub(super) fn replace_membership(&mut self, turn: &mut Turn<'_>, new: Membership) {
        if std::mem::take(&mut turn.exists) {
            turn.entries.extend(self.membership.tombstones());
        }
        turn.deadlines.clear();
        self.membership = new;
    }

    /// Makes it a group of the consumer protocol, unless it is one.
    pub(super) fn upgrade(&mut self, turn: &mut Turn<'_>) -> Result<(), ErrorCode> {
        let Membership::Classic(classic) = &mut self.membership else { return Ok(()) };
        if !classic.members.is_empty() && !allows(turn, MigrationPolicy::Upgrade) {
            return Err(ErrorCode::GroupIdNotFound);
        }
        classic.fail_parked(turn, ErrorCode::RebalanceInProgress);
        let classic = std::mem::take(classic);
        self.replace_membership(turn, Membership::default());
        self.membership = Membership::Consumer(ConsumerGroup::from_classic(turn, &classic));
        turn.exists = true;
        Ok(())
    }

    /// Converts the group back if this member is the last of the consumer protocol. Returns whether it did.
    pub(super) fn downgrade_without(&mut self, turn: &mut Turn<'_>, leaving: MemberId, cause: RebalanceCause) -> bool {
        let Membership::Consumer(group) = &self.membership else { return false };
        let mut members = Map::new();
        for (id, Member { metadata, target, .. }) in group.members.iter().filter(|(id, _)| **id != leaving) {
            let Some(session_timeout) = metadata.classic_session_timeout else { return false };
            let (subscription, assignment) = (metadata.subscription.clone(), target.clone().unwrap_or_default());
            members.insert(*id, ClassicMember { subscription, session_timeout, assignment });
        }
        if members.is_empty() || members.len() == group.members.len() || !allows(turn, MigrationPolicy::Downgrade) {
            return false;
        }
        let leader = members.keys().next().copied();
        let stored = ClassicMetadata { generation: group.epoch, leader, members };
        let mut classic = ClassicGroup::from(&stored);
        self.replace_membership(turn, Membership::default());
        turn.entries.push(GroupEntry::Classic(Some(stored)));
        turn.exists = true;
        classic.members.keys().for_each(|id| classic.renew_session(turn, *id));
        turn.report_rebalance(cause, Some(leaving));
        classic.prepare_rebalance(turn);
        self.membership = Membership::Classic(classic);
        true
    }
}

impl ConsumerGroup {
    /// Each member keeps its partitions, and the generation becomes the epoch. An empty group starts afresh.
    fn from_classic(turn: &mut Turn<'_>, classic: &ClassicGroup) -> Self {
        let (mut group, epoch) = (ConsumerGroup::default(), classic.generation);
        if classic.members.is_empty() {
            return group;
        }
        let mut assignments = Vec::new();
        for (id, member) in &classic.members {
            let classic_session_timeout = Some(member.session_timeout);
            let metadata = MemberMetadata { subscription: member.subscription.clone(), classic_session_timeout };
            group.write(turn, GroupEntry::Member(*id, Some(metadata)));
            turn.schedule(Deadline::Session(*id), member.session_timeout);
            let mut assignment = member.assignment.clone();
            assignment.retain(|name| turn.image.topic_ids.contains_key(&name.topic));
            assignments.push((*id, assignment));
        }
        group.write(turn, GroupEntry::Epoch(Some((epoch, group.subscribed_topics(turn.image)))));
        for (id, assignment) in &assignments {
            group.write(turn, GroupEntry::Target(*id, Some(assignment.clone())));
        }
        group.write(turn, GroupEntry::TargetEpoch(Some((epoch, SimTime::ZERO))));
        for (id, assignment) in assignments {
            let assigned = assignment.into_iter().map(|name| (name, epoch)).collect();
            let current = CurrentAssignment { epoch, previous_epoch: epoch, assigned, ..CurrentAssignment::default() };
            group.write(turn, GroupEntry::Current(id, Some(current)));
        }
        group
    }

    pub(super) fn classic_join(
        &mut self,
        turn: &mut Turn<'_>,
        from: Requester,
        request: &JoinGroupRequest,
    ) -> Result<(), ErrorCode> {
        if turn.config.broker().consumer_migration_policy == MigrationPolicy::Disabled {
            return Err(ErrorCode::InconsistentGroupProtocol);
        }
        let Some(id) = request.member else {
            let client = from.connection.from.client().ok_or(ErrorCode::InvalidRequest)?;
            turn.reply(from, join_error(ErrorCode::MemberIdRequired, Some(MemberId { client, serial: turn.at.0 })));
            return Ok(());
        };
        let classic_session_timeout = Some(request.session_timeout);
        let metadata = MemberMetadata { subscription: request.subscription.clone(), classic_session_timeout };
        // The range assignor is eager, so the member has given up everything before it joins.
        self.update_member(turn, id, metadata, &Assignment::new());
        turn.cancel(Deadline::Revocation(id));
        turn.schedule(Deadline::Session(id), request.session_timeout);
        turn.schedule(Deadline::MemberSync(id), request.subscription.rebalance_timeout);
        let generation = self.members[&id].current.epoch;
        let joined = JoinGroupResponse { error: ErrorCode::None, member: Some(id), generation, members: Map::new() };
        turn.deferred = Some(Deferred::Reply(from, Response::JoinGroup(Box::new(joined))));
        Ok(())
    }

    pub(super) fn classic_sync(&self, turn: &mut Turn<'_>, request: &MemberRequest) -> Result<Response, ErrorCode> {
        let (id, member) = (request.member, self.classic_member(request)?);
        if member.current.epoch < self.assignment_epoch {
            return Err(demand_rejoin(turn, id, member));
        }
        turn.cancel(Deadline::MemberSync(id));
        renew_session(turn, id, member);
        let assignment = member.current.assigned.keys().cloned().collect();
        Ok(Response::SyncGroup(SyncGroupResponse { error: ErrorCode::None, assignment }))
    }

    /// The member has to rejoin if there is a newer target, or if the partitions that it waits for have been released.
    pub(super) fn classic_heartbeat(
        &self,
        turn: &mut Turn<'_>,
        request: &MemberRequest,
    ) -> Result<ErrorCode, ErrorCode> {
        let (id, member) = (request.member, self.classic_member(request)?);
        renew_session(turn, id, member);
        let is_released = || !member.target.iter().flatten().any(|partition| self.is_held_by_another(id, partition));
        let must_rejoin =
            member.current.epoch < self.assignment_epoch || member.current.awaits_release && is_released();
        Ok(if must_rejoin { demand_rejoin(turn, id, member) } else { ErrorCode::None })
    }

    fn classic_member(&self, request: &MemberRequest) -> Result<&Member, ErrorCode> {
        match self.members.get(&request.member).filter(|member| member.metadata.classic_session_timeout.is_some()) {
            None => Err(ErrorCode::UnknownMemberId),
            Some(member) if member.current.epoch != request.generation => Err(ErrorCode::IllegalGeneration),
            Some(member) => Ok(member),
        }
    }
}

fn renew_session(turn: &mut Turn<'_>, id: MemberId, member: &Member) {
    if let Some(timeout) = member.metadata.classic_session_timeout {
        turn.schedule(Deadline::Session(id), timeout);
    }
}

fn demand_rejoin(turn: &mut Turn<'_>, id: MemberId, member: &Member) -> ErrorCode {
    if !turn.deadlines.contains_key(&Deadline::Revocation(id)) {
        turn.schedule(Deadline::Revocation(id), member.metadata.subscription.rebalance_timeout);
    }
    ErrorCode::RebalanceInProgress
}
