//! Becoming leader or follower, as metadata says.
//!
//! Neither changes any record. A new leader records the start of its epoch and resets its state about followers. It
//! keeps its high watermark, which is usually behind. A follower truncates divergent records later, when it fetches.
//!
//! Source: Partition.makeLeader, makeFollower.

use super::isr::IsrState;
use super::replica::Replica;
use super::{Follower, Leader, Partition, PartitionContext, Role};
use crate::base::id::BrokerId;
use crate::base::set::Set;
use crate::log::log::Log;
use crate::log::metadata_record::PartitionRegistration;

/// The result of becoming leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaderChange {
    pub is_new_leader: bool,
    pub is_new_epoch: bool,
    pub high_watermark_rose: bool,
}

impl Partition {
    /// Becomes leader, or stays it with a new ISR, assignment or epoch. Stale metadata changes nothing.
    /// Source: Partition.makeLeader.
    pub fn make_leader(
        &mut self,
        log: &mut Log,
        registration: &PartitionRegistration,
        context: &PartitionContext<'_>,
    ) -> LeaderChange {
        if registration.partition_epoch < self.partition_epoch {
            return LeaderChange::default();
        }
        // The follower role is only a placeholder until `self.role` is set below.
        let previous = match std::mem::replace(&mut self.role, Role::Follower(Follower { leader: None })) {
            Role::Leader(leader) => Some(leader),
            Role::Follower(_) => None,
        };
        let is_new_leader = previous.is_none();
        let is_new_epoch = registration.leader_epoch > self.leader_epoch;
        let isr = registration.isr_set();
        let known = previous.as_ref().map_or(&[][..], |leader| &leader.remote_replicas);
        let mut leader = Leader {
            epoch_start_offset: previous.as_ref().map_or(log.log_end_offset(), |l| l.epoch_start_offset),
            remote_replicas: self.remote_replicas(registration, known),
            isr_state: IsrState::Committed { isr },
        };
        if is_new_epoch {
            leader.epoch_start_offset = log.log_end_offset();
            log.epochs.assign(registration.leader_epoch, leader.epoch_start_offset);
            for replica in &mut leader.remote_replicas {
                let in_isr = leader.isr_state.isr().contains(&replica.broker);
                replica.reset(context.at, leader.epoch_start_offset, is_new_leader, in_isr);
            }
        }
        self.role = Role::Leader(leader);
        self.leader_epoch = registration.leader_epoch;
        self.partition_epoch = registration.partition_epoch;
        LeaderChange {
            is_new_leader,
            is_new_epoch,
            high_watermark_rose: self.maybe_increment_high_watermark(log.log_end_offset(), context),
        }
    }

    /// Followers that stay assigned keep what is known of them. Source: Partition.updateAssignmentAndIsr.
    fn remote_replicas(&self, registration: &PartitionRegistration, known: &[Replica]) -> Vec<Replica> {
        let assigned: Set<BrokerId> = registration.replicas.iter().copied().filter(|&b| b != self.local).collect();
        let known_or_new = |broker| match known.iter().find(|replica| replica.broker == broker) {
            Some(replica) => replica.clone(),
            None => Replica::new(broker),
        };
        assigned.into_iter().map(known_or_new).collect()
    }

    /// Returns whether the leader epoch is new, which restarts fetching; `None` if the metadata is stale.
    /// Source: Partition.makeFollower.
    pub fn make_follower(&mut self, registration: &PartitionRegistration) -> Option<bool> {
        if registration.partition_epoch < self.partition_epoch {
            return None;
        }
        let is_new_epoch = registration.leader_epoch > self.leader_epoch;
        self.role = Role::Follower(Follower { leader: registration.leader });
        self.leader_epoch = registration.leader_epoch;
        self.partition_epoch = registration.partition_epoch;
        Some(is_new_epoch)
    }
}
