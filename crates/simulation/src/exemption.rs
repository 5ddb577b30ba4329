//! Exemptions: periods in which the invariants about committed records do not apply to a partition. The end of one is a
//! *recovery*. A replica is *damaged* if its disk has lost records.
//!
//! An exemption begins when Kafka's guarantee ends: at an unclean election, in one of Kafka's own gaps (`gaps.rs`), or
//! when a replica that has lost records beyond what min ISR covers becomes leader. It ends when the ISR has all that is
//! committed again and no log differs from the leader's. From then on only the records that were lost meanwhile may be
//! missing. The exemption returns only if a replica restarts with a high watermark or log start checkpoint from before
//! the loss.

use std::sync::Arc;

use replication::base::epoch::LeaderEpoch;
use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::log::log::Log;
use replication::log::record_batch::RecordBatch;

use crate::cluster::Cluster;
use crate::gaps::Gaps;
use crate::ground_truth::{Election, FailureCount, Loss, PartitionTruth};
use crate::invariant::first_difference_from;
use crate::queries::{Replica, accepts_requests};
use crate::world::World;

/// The state of a partition's leader when its latest exemption ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Recovery {
    pub step: u64,
    pub leader_epoch: LeaderEpoch,
    pub high_watermark: Offset,
    /// Records from here on were written afterwards.
    pub log_end_offset: Offset,
}

impl PartitionTruth {
    /// Whether anything has happened that counts towards an exemption.
    pub(crate) fn is_at_risk(&self) -> bool {
        self.worst_failures.lossy_disks > 0 || self.riskiest_election != Election::Clean || self.gaps != Gaps::default()
    }

    /// Whether a replica that has just been loaded got its high watermark from before the last loss.
    pub(crate) fn has_stale_high_watermark(&self, broker: BrokerId, replica: &Replica) -> bool {
        self.stale_checkpoints.contains(&broker)
            && self.recovery.is_some_and(|recovery| replica.high_watermark > recovery.high_watermark)
    }

    /// Whether a replica that has just been loaded got its log start from before a loss, and so starts above all that is
    /// committed.
    pub(crate) fn has_stale_log_start(&self, checkpoint: Option<&Offset>, replica: &Replica) -> bool {
        self.recovery.is_some()
            && checkpoint == Some(&replica.log_start_offset)
            && replica.log_start_offset > self.true_high_watermark
    }
}

/// Whether the guarantee of acks=all is suspended for a partition now.
pub fn is_exempt(world: &World, partition: TopicPartition) -> bool {
    world.truth.partitions.get(&partition).is_some_and(|tracked| {
        let is_leader_in_doubt =
            tracked.damaged_replica_has_led || tracked.riskiest_election == Election::LastKnownLeader;
        tracked.riskiest_election == Election::Unclean
            || tracked.gaps != Gaps::default()
            || is_leader_in_doubt && has_uncovered_loss(world, partition)
    })
}

/// Whether disks have lost more than the guarantee covers. The controller may then trust a damaged replica.
///
/// | setting | what the guarantee covers |
/// | --- | --- |
/// | min ISR 1, or ELR off | any number of processes killed, no records lost by a disk |
/// | min ISR m >= 2, ELR on | any number killed without a loss; or fewer than m ended uncleanly, with any loss |
pub fn has_uncovered_loss(world: &World, partition: TopicPartition) -> bool {
    let Some(tracked) = world.truth.partitions.get(&partition).filter(|tracked| tracked.worst_failures.lossy_disks > 0)
    else {
        return false;
    };
    let min_isr = tracked.least_min_isr.max(1) as u32;
    let is_covered = tracked.riskiest_election == Election::Clean
        && min_isr > 1
        && world.cluster.metadata().is_some_and(|image| image.elr_enabled())
        && tracked.worst_failures.unclean_ends < min_isr;
    !is_covered
}

/// `None` if no exemption of the partition has ended yet.
pub fn last_recovery(world: &World, partition: TopicPartition) -> Option<Recovery> {
    world.truth.partitions.get(&partition)?.recovery
}

/// Whether a partition is exempt, or has been.
pub fn was_ever_exempt(world: &World, partition: TopicPartition) -> bool {
    is_exempt(world, partition) || last_recovery(world, partition).is_some()
}

/// Whether a missing record was lost during an exemption that has ended. One that outlived the exemption was on every
/// member of the ISR then, so it can only be missing after a later loss.
pub fn was_lost_while_exempt(world: &World, partition: TopicPartition, offset: Offset, epoch: LeaderEpoch) -> bool {
    last_recovery(world, partition).is_some_and(|recovery| {
        let holds_it = |batch: &Arc<RecordBatch>| {
            batch.leader_epoch == epoch && (batch.base_offset..batch.next_offset()).contains(&offset)
        };
        let is_later_loss = |loss: &Arc<Loss>| {
            loss.partition == partition && loss.step > recovery.step && loss.batches.iter().any(holds_it)
        };
        epoch <= recovery.leader_epoch && !world.truth.losses.iter().any(is_later_loss)
    })
}

/// Whether lost disks have taken committed metadata. Kafka then promises nothing about any partition.
pub fn has_lost_metadata(cluster: &Cluster) -> bool {
    cluster.quorum.as_ref().is_some_and(|quorum| quorum.static_voter_lost_disk && quorum.rewritten_from.is_some())
}

/// Ends the partition's exemption and resets its failure counts, if it is healthy again.
pub(crate) fn end_if_recovered(world: &mut World, partition: TopicPartition) {
    let Some(leader) = leader_of_healthy(&world.cluster, partition) else { return };
    let (was_exempt, step) = (is_exempt(world, partition), world.cluster.steps);
    if let Some(truth) = world.truth.txn.as_mut().filter(|_| was_exempt)
        && let Some(log) = leader.leader.and_then(|broker| world.cluster.log(broker, partition))
    {
        Arc::make_mut(truth).on_recovery(partition, log);
    }
    let Some(tracked) = world.truth.partition_mut(partition) else { return };
    if was_exempt {
        let Replica { leader_epoch, high_watermark, log_end_offset, .. } = leader;
        tracked.recovery = Some(Recovery { step, leader_epoch, high_watermark, log_end_offset });
        tracked.true_high_watermark = high_watermark;
        tracked.stale_checkpoints = Set::new();
        for (broker, slot) in world.cluster.brokers() {
            if slot.disk.high_watermark_checkpoint.get(&partition).is_some_and(|offset| *offset > high_watermark) {
                tracked.stale_checkpoints.insert(broker);
            }
        }
    }
    if tracked.gaps.reused_offsets {
        tracked.reused_below = leader.log_end_offset;
    }
    (tracked.gaps, tracked.riskiest_election) = (Gaps::default(), Election::Clean);
    (tracked.damaged, tracked.damaged_replica_has_led) = (Set::new(), false);
    (tracked.failures, tracked.worst_failures) = (FailureCount::default(), FailureCount::default());
}

/// The leader, if every ISR member has all committed records and no replica's log differs from the leader's.
fn leader_of_healthy(cluster: &Cluster, partition: TopicPartition) -> Option<Replica> {
    let registration = cluster.registration(partition)?;
    let min_isr = cluster.metadata()?.effective_min_insync_replicas(partition);
    if !registration.elr.is_empty() || (registration.isr.len() as i32) < min_isr {
        return None;
    }
    let (broker, leader) = cluster.acting_leader(partition)?;
    let (leading, leaders_log) = (cluster.leading(broker, partition)?, cluster.log(broker, partition)?);
    let is_in_sync = |id: &BrokerId| {
        // A member must also have all that the leader believes it has.
        let believed = leading.follower(*id).map(|known| known.log_end_offset);
        let needed = leader.high_watermark.max(believed.unwrap_or(Offset::ZERO));
        cluster.node(NodeId::Broker(*id)).is_some_and(accepts_requests)
            && cluster.replica(*id, partition).is_some_and(|replica| replica.log_end_offset >= needed)
    };
    // A replica in an earlier epoch may still act as leader, or may yet learn that it was elected.
    let is_current = |(_, replica): &(BrokerId, Replica)| {
        replica.leader_epoch == leader.leader_epoch && replica.high_watermark <= leader.high_watermark
    };
    let is_healthy = leader.partition_epoch == registration.partition_epoch
        && leader.high_watermark >= leading.epoch_start_offset
        && leading.proposed_isr.is_none()
        && registration.isr.iter().all(is_in_sync)
        && cluster.replicas(partition).iter().all(is_current)
        && cluster.logs(partition).iter().all(|(_, log)| is_prefix_of_leader(log, leaders_log));
    is_healthy.then_some(leader)
}

/// Whether a log is a prefix of the leader's and knows the epoch of its last record. A log that was truncated within a
/// batch ends above its last record, and never copies the leader's records in that gap.
fn is_prefix_of_leader(log: &Log, leaders_log: &Log) -> bool {
    let start = log.log_start_offset().max(leaders_log.log_start_offset());
    (log.latest_epoch().is_some() || log.log_start_offset() == log.log_end_offset())
        && log.log_end_offset() <= leaders_log.log_end_offset()
        && first_difference_from(start, log, leaders_log, log.log_end_offset()).is_none()
}
