//! In-sync replicas: a leader proposes who is in sync, the controller decides.
//!
//! While a proposal is under way the leader takes the stricter view of it: a follower to be added counts for the high
//! watermark at once, one to be removed counts until the controller has agreed. One proposal at a time per partition.
//! The *committed* ISR is the one that the controller last confirmed; the *maximal* ISR adds a follower to be added.
//!
//! A `Rule` is a safety rule of Kafka's. It is on unless a story switches it off to show what it prevents.
//!
//! Source: Partition, PartitionState (CommittedPartitionState, PendingExpandIsr, PendingShrinkIsr); KIP-497, KIP-841,
//! KIP-903.

use super::replica::Replica;
use super::{Leader, Partition, PartitionContext, Role};
use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::BrokerId;
use crate::base::offset::Offset;
use crate::base::rule::Rule;
use crate::base::set::Set;
use crate::base::why::{NotInSync, Why};
use crate::log::metadata_record::LeaderRecoveryState;
use crate::message::alter_partition::{AlteredPartition, ProposedIsr};

/// A leader's view of its ISR. `isr` is always the one the controller last confirmed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum IsrState {
    Committed { isr: Set<BrokerId> },
    PendingExpand { isr: Set<BrokerId>, new_in_sync_replica: BrokerId, sent: ProposedIsr },
    PendingShrink { isr: Set<BrokerId>, out_of_sync_replicas: Set<BrokerId>, sent: ProposedIsr },
}

/// The effect of an AlterPartition response on the leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ProposalOutcome {
    /// The partition changed since the proposal, so the response is stale.
    Ignored,
    /// The new ISR has taken effect.
    Committed { high_watermark_rose: bool },
    /// Back to the ISR before the proposal; a later fetch or check may propose again.
    BackToCommitted,
    /// The error leaves open whether the proposal was applied, so the leader waits for metadata.
    StaysPending,
    /// The same proposal must be sent again.
    Resubmit(ProposedIsr),
}

impl IsrState {
    /// The ISR the controller last confirmed. Used for min ISR.
    pub fn isr(&self) -> &Set<BrokerId> {
        match self {
            IsrState::Committed { isr } | IsrState::PendingExpand { isr, .. } | IsrState::PendingShrink { isr, .. } => {
                isr
            }
        }
    }

    /// Whether the high watermark waits for this replica whatever its lag. Source: PartitionState.maximalIsr.
    pub fn in_maximal_isr(&self, broker: BrokerId) -> bool {
        self.is_joining(broker) || self.isr().contains(&broker)
    }

    /// Proposed to be added.
    pub fn is_joining(&self, broker: BrokerId) -> bool {
        matches!(self, IsrState::PendingExpand { new_in_sync_replica, .. } if *new_in_sync_replica == broker)
    }

    /// Proposed to be removed.
    pub fn is_leaving(&self, broker: BrokerId) -> bool {
        matches!(self, IsrState::PendingShrink { out_of_sync_replicas, .. } if out_of_sync_replicas.contains(&broker))
    }

    /// The larger of the committed and the proposed ISR.
    pub fn maximal_isr(&self) -> Set<BrokerId> {
        let mut maximal = self.isr().clone();
        if let IsrState::PendingExpand { new_in_sync_replica, .. } = self {
            maximal.insert(*new_in_sync_replica);
        }
        maximal
    }

    fn maximal_isr_size(&self) -> i32 {
        self.isr().len() as i32 + i32::from(matches!(self, IsrState::PendingExpand { .. }))
    }

    /// The proposal under way.
    pub fn sent(&self) -> Option<&ProposedIsr> {
        match self {
            IsrState::Committed { .. } => None,
            IsrState::PendingExpand { sent, .. } | IsrState::PendingShrink { sent, .. } => Some(sent),
        }
    }

    fn back_to_committed(&mut self) {
        let isr = self.isr().clone();
        *self = IsrState::Committed { isr };
    }
}

/// Whether a broker is eligible for the ISR, according to this leader's metadata.
/// Source: Partition.isReplicaIsrEligible; KIP-841, KIP-903.
pub fn check_isr_eligible(replica: &Replica, context: &PartitionContext<'_>) -> Result<(), NotInSync> {
    let Some(fetched_with) = replica.broker_epoch else {
        return Err(NotInSync::NeverFetched);
    };
    let Some(registration) = context.brokers.get(&replica.broker) else {
        return Err(NotInSync::StaleBrokerEpoch);
    };
    if registration.fenced {
        return Err(NotInSync::Fenced);
    }
    if registration.in_controlled_shutdown {
        return Err(NotInSync::ShuttingDown);
    }
    // The offset that the leader remembers came from an earlier process of that broker, which may since have lost
    // records.
    let stale = fetched_with != BrokerEpoch::UNKNOWN && fetched_with != registration.broker_epoch;
    if stale && context.config.rules.on(Rule::ProposesCurrentIncarnation) {
        return Err(NotInSync::StaleBrokerEpoch);
    }
    Ok(())
}

impl Partition {
    /// Proposes to add this follower if it has caught up. It is called on every successful follower fetch, so the
    /// follower's offset is from the current leader epoch.
    /// Source: Partition.maybeExpandIsr.
    pub fn maybe_expand_isr(&mut self, follower: BrokerId, context: &PartitionContext<'_>) -> Option<ProposedIsr> {
        let leader = self.as_leader()?;
        if leader.isr_state.isr().contains(&follower) || self.may_join_isr(follower, context).is_err() {
            return None;
        }
        let isr = leader.isr_state.isr().clone();
        let mut members = isr.clone();
        members.insert(follower);
        let sent = self.proposal(&members, context);
        self.set_isr_state(IsrState::PendingExpand { isr, new_in_sync_replica: follower, sent: sent.clone() });
        Some(sent)
    }

    /// Checks whether a follower may be proposed for the ISR. It need not have reached the log end, only the high
    /// watermark and the start of the leader's epoch. The second matters because a new leader's high watermark may be
    /// too low.
    /// Source: Partition.needsExpandIsr, isFollowerInSync; KIP-497, KAFKA-7128.
    pub fn may_join_isr(&self, follower: BrokerId, context: &PartitionContext<'_>) -> Result<(), NotInSync> {
        let Some(leader) = self.as_leader() else {
            return Err(NotInSync::NotAssigned);
        };
        let Some(replica) = leader.replica(follower) else {
            return Err(NotInSync::NotAssigned);
        };
        if leader.isr_state.sent().is_some() {
            return Err(NotInSync::ProposalPending);
        }
        check_isr_eligible(replica, context)?;
        let log_end_offset = replica.log_end_offset;
        let rules = &context.config.rules;
        if log_end_offset < self.high_watermark && rules.on(Rule::JoinsFromHighWatermark) {
            return Err(NotInSync::BelowHighWatermark { log_end_offset, high_watermark: self.high_watermark });
        }
        if log_end_offset < leader.epoch_start_offset && rules.on(Rule::JoinsFromEpochStart) {
            return Err(NotInSync::BelowEpochStart { log_end_offset, epoch_start_offset: leader.epoch_start_offset });
        }
        Ok(())
    }

    /// Proposes to remove all members that have not been caught up for `replica.lag.time.max.ms`. The leader stays.
    /// Source: Partition.maybeShrinkIsr.
    pub fn maybe_shrink_isr(&mut self, log_end_offset: Offset, context: &PartitionContext<'_>) -> Option<ProposedIsr> {
        let leader = self.as_leader()?;
        if leader.isr_state.sent().is_some() {
            return None;
        }
        let out_of_sync_replicas: Set<BrokerId> = leader
            .isr_state
            .isr()
            .iter()
            .copied()
            .filter(|&member| member != self.local && self.is_out_of_sync(leader, member, log_end_offset, context))
            .collect();
        if out_of_sync_replicas.is_empty() {
            return None;
        }
        let isr = leader.isr_state.isr().clone();
        let members: Set<BrokerId> = isr.difference(&out_of_sync_replicas).copied().collect();
        let sent = self.proposal(&members, context);
        self.set_isr_state(IsrState::PendingShrink { isr, out_of_sync_replicas, sent: sent.clone() });
        Some(sent)
    }

    /// A member that is not even known as a replica counts as out of sync. Source: Partition.isFollowerOutOfSync.
    fn is_out_of_sync(&self, leader: &Leader, member: BrokerId, end: Offset, context: &PartitionContext<'_>) -> bool {
        let lag_time_max = context.config.broker().replica_lag_time_max;
        leader.replica(member).is_none_or(|replica| !replica.is_caught_up(end, context.at, lag_time_max))
    }

    /// A reason for each member that the pending shrink removes.
    pub fn why_out_of_sync(&self) -> Vec<Why> {
        let Role::Leader(leader) = &self.role else {
            return Vec::new();
        };
        let IsrState::PendingShrink { out_of_sync_replicas, .. } = &leader.isr_state else {
            return Vec::new();
        };
        let why = |&member: &BrokerId| Why::OutOfSync {
            partition: self.id,
            replica: member,
            log_end_offset: leader.replica(member).map_or(Offset::UNKNOWN, |r| r.log_end_offset),
            last_caught_up: leader.replica(member).and_then(|r| r.last_caught_up),
        };
        out_of_sync_replicas.iter().map(why).collect()
    }

    /// Source: Partition.prepareIsrExpand, prepareIsrShrink, addBrokerEpochToIsr.
    fn proposal(&self, members: &Set<BrokerId>, context: &PartitionContext<'_>) -> ProposedIsr {
        let broker_epoch_of = |member: BrokerId| {
            if member == self.local {
                return context.broker_epoch;
            }
            let replica = self.as_leader().and_then(|leader| leader.replica(member));
            replica.and_then(|r| r.broker_epoch).unwrap_or(BrokerEpoch::UNKNOWN)
        };
        ProposedIsr {
            partition: self.id,
            leader_epoch: self.leader_epoch,
            partition_epoch: self.partition_epoch,
            new_isr: members.iter().map(|&member| (member, broker_epoch_of(member))).collect(),
            // Kafka 4.3 has no recovery work after an unclean election, so a leader always reports that it has
            // recovered.
            leader_recovery_state: LeaderRecoveryState::Recovered,
        }
    }

    /// Applies the controller's response to a proposal.
    /// Source: Partition.submitAlterPartition, handleAlterPartitionUpdate, handleAlterPartitionError.
    pub fn handle_alter_partition_result(
        &mut self,
        sent: &ProposedIsr,
        result: &AlteredPartition,
        log_end_offset: Offset,
        context: &PartitionContext<'_>,
    ) -> ProposalOutcome {
        let Role::Leader(leader) = &mut self.role else {
            return ProposalOutcome::Ignored;
        };
        // Metadata replaced the ISR while this proposal was in flight, and is newer than the response.
        if leader.isr_state.sent() != Some(sent) {
            return ProposalOutcome::Ignored;
        }
        use ErrorCode::*;
        match result.error {
            None => {
                if result.leader_epoch != self.leader_epoch || result.partition_epoch < self.partition_epoch {
                    return ProposalOutcome::StaysPending;
                }
                self.partition_epoch = result.partition_epoch;
                let isr = result.isr.iter().copied().collect();
                leader.isr_state = IsrState::Committed { isr };
                let high_watermark_rose = self.maybe_increment_high_watermark(log_end_offset, context);
                ProposalOutcome::Committed { high_watermark_rose }
            }
            // These two errors prove that the controller wrote nothing, so the old ISR is safe to use again.
            OperationNotAttempted | IneligibleReplica => {
                leader.isr_state.back_to_committed();
                ProposalOutcome::BackToCommitted
            }
            // Not Kafka: with this rule off, the leader takes a rejection for success.
            InvalidUpdateVersion if !context.config.rules.on(Rule::RefusedProposalStaysPending) => {
                let isr = sent.new_isr.iter().map(|(broker, _)| *broker).collect();
                leader.isr_state = IsrState::Committed { isr };
                let high_watermark_rose = self.maybe_increment_high_watermark(log_end_offset, context);
                ProposalOutcome::Committed { high_watermark_rose }
            }
            // The controller's state differs from the leader's, perhaps because an earlier attempt succeeded and its
            // response was lost. Either ISR may be the real one, so the proposal stays pending until metadata arrives.
            UnknownTopicOrPartition
            | UnknownTopicId
            | FencedLeaderEpoch
            | InvalidUpdateVersion
            | InvalidRequest
            | NewLeaderElected => ProposalOutcome::StaysPending,
            // Any other error may be temporary. Resending is safe, because the partition epoch lets a proposal apply
            // only once.
            _ => ProposalOutcome::Resubmit(sent.clone()),
        }
    }

    /// Withdraws a proposal that was not sent, because the queue to the controller still holds an earlier one for this
    /// partition.
    pub fn proposal_not_attempted(&mut self) {
        if let Role::Leader(leader) = &mut self.role {
            leader.isr_state.back_to_committed();
        }
    }

    /// Whether the maximal ISR still has min ISR members. If not, an acks=all produce fails although the high watermark
    /// has passed it.
    /// Source: Partition.checkEnoughReplicasReachOffset.
    pub fn enough_replicas_after_append(&self, leader: &Leader) -> bool {
        leader.isr_state.maximal_isr_size() >= self.effective_min_insync_replicas(leader)
    }

    fn set_isr_state(&mut self, state: IsrState) {
        if let Role::Leader(leader) = &mut self.role {
            leader.isr_state = state;
        }
    }
}
