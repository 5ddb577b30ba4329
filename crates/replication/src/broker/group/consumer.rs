//! A group of the consumer protocol (KIP-848).
//!
//! A change raises the group epoch, and the coordinator computes a target assignment for it. Each member then moves
//! towards its own target with its heartbeats: it gives up what it is to lose, takes the new epoch, and gets each new
//! partition as soon as nobody else holds it. The others read on. Every step is a record in the log.
//!
//! Source: GroupMetadataManager.consumerGroupHeartbeat, CurrentAssignmentBuilder, TargetAssignmentBuilder.

use super::turn::{Deadline, Turn};
use super::uniform_assignor;
use crate::base::error_code::ErrorCode;
use crate::base::group::{Assignment, GroupState, MemberId};
use crate::base::group_event::RebalanceCause;
use crate::base::id::{NamedPartition, TopicPartition};
use crate::base::map::Map;
use crate::base::rule::Rule;
use crate::base::time::SimTime;
use crate::log::group_record::{CurrentAssignment, GroupEntry, Subscription, TopicSizes};
use crate::message::group::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, JOIN_EPOCH, LEAVE_EPOCH, OffsetCommitRequest,
};
use crate::quorum::image::MetadataImage;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ConsumerGroup {
    pub epoch: i32,
    /// The group epoch for which the targets were computed.
    pub assignment_epoch: i32,
    assigned_at: Option<SimTime>,
    topics: TopicSizes,
    pub members: Map<MemberId, Member>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Member {
    pub subscription: Subscription,
    pub target: Option<Assignment>,
    pub current: CurrentAssignment,
}

/// Epoch 1 stands for the empty assignment, so the first member gets epoch 2.
impl Default for ConsumerGroup {
    fn default() -> Self {
        ConsumerGroup { epoch: 1, assignment_epoch: 1, assigned_at: None, topics: Map::new(), members: Map::new() }
    }
}

impl CurrentAssignment {
    /// The epoch since which the member holds a partition, whether or not it is to give it up.
    pub fn held_since(&self, partition: &NamedPartition) -> Option<i32> {
        self.assigned.get(partition).or(self.revoking.get(partition)).copied()
    }

    pub fn has_reached(&self, assignment_epoch: i32) -> bool {
        self.epoch == assignment_epoch && self.revoking.is_empty() && !self.awaits_release
    }
}

impl ConsumerGroup {
    pub fn state(&self) -> GroupState {
        if self.members.is_empty() {
            GroupState::Empty
        } else if self.epoch > self.assignment_epoch {
            GroupState::Assigning
        } else if self.members.values().all(|member| member.current.has_reached(self.assignment_epoch)) {
            GroupState::Stable
        } else {
            GroupState::Reconciling
        }
    }

    pub(super) fn apply(&mut self, entry: &GroupEntry) {
        match entry.clone() {
            GroupEntry::Member(id, Some(subscription)) => {
                let (target, current) =
                    self.members.remove(&id).map(|known| (known.target, known.current)).unwrap_or_default();
                self.members.insert(id, Member { subscription, target, current });
            }
            GroupEntry::Member(id, None) => drop(self.members.remove(&id)),
            GroupEntry::Epoch(Some((epoch, topics))) => (self.epoch, self.topics) = (epoch, topics),
            GroupEntry::TargetEpoch(Some((epoch, at))) => (self.assignment_epoch, self.assigned_at) = (epoch, Some(at)),
            GroupEntry::Target(id, target) => {
                if let Some(member) = self.members.get_mut(&id) {
                    member.target = target;
                }
            }
            GroupEntry::Current(id, current) => {
                if let Some(member) = self.members.get_mut(&id) {
                    member.current = current.unwrap_or_default();
                }
            }
            _ => {}
        }
    }

    fn write(&mut self, turn: &mut Turn<'_>, entry: GroupEntry) {
        self.apply(&entry);
        turn.entries.push(entry);
    }

    pub(super) fn heartbeat(
        &mut self,
        turn: &mut Turn<'_>,
        request: &ConsumerGroupHeartbeatRequest,
    ) -> Result<ConsumerGroupHeartbeatResponse, ErrorCode> {
        let id = request.member;
        self.validate_heartbeat(request)?;
        if request.member_epoch == LEAVE_EPOCH {
            self.remove(turn, id, RebalanceCause::Left);
        } else {
            self.update_subscription(turn, id, &request.subscription);
            self.maybe_update_targets(turn);
            self.reconcile(turn, id, &request.owned);
            turn.schedule(Deadline::Session(id), turn.config.broker().consumer_session_timeout);
        }
        let current = self.members.get(&id).map(|member| &member.current);
        Ok(ConsumerGroupHeartbeatResponse {
            error: ErrorCode::None,
            member_epoch: current.map_or(LEAVE_EPOCH, |current| current.epoch),
            heartbeat_interval: turn.config.broker().consumer_heartbeat_interval,
            assignment: current.iter().flat_map(|current| current.assigned.keys().cloned()).collect(),
        })
    }

    fn validate_heartbeat(&self, request: &ConsumerGroupHeartbeatRequest) -> Result<(), ErrorCode> {
        let epoch = request.member_epoch;
        if epoch == JOIN_EPOCH {
            return Ok(());
        }
        let current = &self.members.get(&request.member).ok_or(ErrorCode::UnknownMemberId)?.current;
        let missed_an_answer =
            epoch == current.previous_epoch && request.owned.iter().all(|owned| current.assigned.contains_key(owned));
        if epoch == LEAVE_EPOCH || epoch == current.epoch || missed_an_answer {
            Ok(())
        } else {
            Err(ErrorCode::FencedMemberEpoch)
        }
    }

    fn update_subscription(&mut self, turn: &mut Turn<'_>, id: MemberId, subscription: &Subscription) {
        let known = self.members.get(&id).map(|member| member.subscription.clone());
        if known.as_ref() != Some(subscription) {
            self.write(turn, GroupEntry::Member(id, Some(subscription.clone())));
        }
        match known {
            None => self.bump_epoch(turn, RebalanceCause::Joined, Some(id)),
            Some(known) if known.topics != subscription.topics => {
                self.bump_epoch(turn, RebalanceCause::Rejoined, Some(id))
            }
            Some(_) if self.subscribed_topics(turn.image) != self.topics => {
                self.bump_epoch(turn, RebalanceCause::TopicsChanged, None)
            }
            Some(_) => {}
        }
    }

    fn subscribed_topics(&self, image: &MetadataImage) -> TopicSizes {
        let names = self.members.values().flat_map(|member| &member.subscription.topics);
        let sizes = names.filter_map(|name| {
            let id = *image.topic_ids.get(name)?;
            let (last, _) =
                image.partitions.range(TopicPartition::new(id, 0)..=TopicPartition::new(id, i32::MAX)).next_back()?;
            Some((name.clone(), (id, last.partition + 1)))
        });
        sizes.collect()
    }

    fn bump_epoch(&mut self, turn: &mut Turn<'_>, cause: RebalanceCause, member: Option<MemberId>) {
        self.write(turn, GroupEntry::Epoch(Some((self.epoch + 1, self.subscribed_topics(turn.image)))));
        turn.report_rebalance(cause, member);
    }

    fn maybe_update_targets(&mut self, turn: &mut Turn<'_>) {
        let interval = turn.config.broker().consumer_assignment_interval;
        if self.assignment_epoch >= self.epoch || self.assigned_at.is_some_and(|last| turn.at < last + interval) {
            return;
        }
        let members = self
            .members
            .values()
            .map(|member| (&member.subscription.topics, member.target.clone().unwrap_or_default()));
        let targets = uniform_assignor::assign(members.collect(), &self.topics);
        for (id, target) in Vec::from_iter(self.members.keys().copied().zip(targets)) {
            if self.members[&id].target.as_ref() != Some(&target) {
                self.write(turn, GroupEntry::Target(id, Some(target)));
            }
        }
        self.write(turn, GroupEntry::TargetEpoch(Some((self.epoch, turn.at))));
    }

    fn reconcile(&mut self, turn: &mut Turn<'_>, id: MemberId, owned: &Assignment) {
        let Member { current, target, subscription } = &self.members[&id];
        if current.has_reached(self.assignment_epoch)
            || current.revoking.keys().any(|partition| owned.contains(partition))
        {
            return;
        }
        let target = target.clone().unwrap_or_default();
        let (assigned, revoking): (Map<_, _>, Map<_, _>) =
            current.assigned.clone().into_iter().partition(|(partition, _)| target.contains(partition));
        let mut next = CurrentAssignment { assigned, previous_epoch: current.epoch, ..CurrentAssignment::default() };
        if revoking.keys().any(|partition| owned.contains(partition)) {
            // It stays in its epoch, and gains nothing, until it has confirmed this.
            (next.epoch, next.revoking) = (current.epoch, revoking);
            turn.schedule(Deadline::Revocation(id), subscription.rebalance_timeout);
        } else {
            next.epoch = self.assignment_epoch;
            turn.cancel(Deadline::Revocation(id));
            for partition in target.into_iter().filter(|partition| !current.assigned.contains_key(partition)) {
                let is_held = self
                    .members
                    .iter()
                    .any(|(other, member)| *other != id && member.current.held_since(&partition).is_some());
                if is_held && turn.config.rules.on(Rule::RevocationComesFirst) {
                    next.awaits_release = true;
                } else {
                    next.assigned.insert(partition, next.epoch);
                }
            }
        }
        if next != *current {
            self.write(turn, GroupEntry::Current(id, Some(next)));
        }
    }

    fn remove(&mut self, turn: &mut Turn<'_>, id: MemberId, cause: RebalanceCause) {
        for tombstone in [GroupEntry::Current(id, None), GroupEntry::Target(id, None), GroupEntry::Member(id, None)] {
            self.write(turn, tombstone);
        }
        turn.cancel(Deadline::Session(id));
        turn.cancel(Deadline::Revocation(id));
        self.bump_epoch(turn, cause, Some(id));
    }

    pub(super) fn expire(&mut self, turn: &mut Turn<'_>, deadline: Deadline) {
        match deadline {
            Deadline::Session(id) => self.remove(turn, id, RebalanceCause::SessionExpired),
            Deadline::Revocation(id) => self.remove(turn, id, RebalanceCause::TooSlow),
            Deadline::Join | Deadline::Sync => {}
        }
    }

    pub(super) fn start_deadlines(&self, turn: &mut Turn<'_>) {
        for (id, member) in &self.members {
            turn.schedule(Deadline::Session(*id), turn.config.broker().consumer_session_timeout);
            if !member.current.revoking.is_empty() {
                turn.schedule(Deadline::Revocation(*id), member.subscription.rebalance_timeout);
            }
        }
    }

    /// An older epoch will do for partitions that the member has held since. Source: ConsumerGroup.validateOffsetCommit; KIP-1251.
    pub(super) fn validate_commit(&self, request: &OffsetCommitRequest) -> Result<(), ErrorCode> {
        let current = &request.member.and_then(|id| self.members.get(&id)).ok_or(ErrorCode::UnknownMemberId)?.current;
        let epoch = request.generation;
        let held_them = request
            .offsets
            .iter()
            .all(|(partition, _)| current.held_since(partition).is_some_and(|since| since <= epoch));
        if epoch == current.epoch || (epoch < current.epoch && held_them) {
            Ok(())
        } else {
            Err(ErrorCode::StaleMemberEpoch)
        }
    }
}
