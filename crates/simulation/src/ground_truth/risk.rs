//! What a partition's ground truth says about the guarantee of acks=all: whether it is at risk, or suspended by an
//! *exemption*. The end of an exemption is a *recovery* (`exemption.rs` has the rules).

use replication::base::epoch::LeaderEpoch;
use replication::base::id::BrokerId;
use replication::base::offset::Offset;
use replication::log::log::Log;

use super::gaps::Gaps;
use super::{Election, PartitionTruth};
use crate::cluster::Cluster;
use crate::queries::Replica;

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
        self.worst_failures.lossy_disks > 0
            || self.diverged_replica_returned
            || self.riskiest_election != Election::Clean
            || self.gaps != Gaps::default()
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

    /// Whether a new leader has a record of an older epoch in place of the last committed one, which has been deleted.
    pub(crate) fn has_divergent_deleted_tail(&self, log: &Log, leader: &Replica) -> bool {
        self.last_committed.is_some_and(|(offset, epoch)| {
            offset < self.deleted_below
                && epoch < leader.leader_epoch
                && log.batch_at(offset).is_some_and(|batch| batch.leader_epoch < epoch)
        })
    }

    /// Whether the guarantee of acks=all is suspended now.
    pub(crate) fn is_exempt(&self, cluster: &Cluster) -> bool {
        let is_leader_in_doubt = self.damaged_replica_has_led || self.riskiest_election == Election::LastKnownLeader;
        self.riskiest_election == Election::Unclean
            || self.gaps != Gaps::default()
            || self.diverged_replica_returned
            || is_leader_in_doubt && self.has_uncovered_loss(cluster)
    }

    /// Whether disks have lost more than the guarantee covers. The controller may then trust a damaged replica.
    ///
    /// | setting | what the guarantee covers |
    /// | --- | --- |
    /// | min ISR 1, or ELR off | any number of processes killed, no records lost by a disk |
    /// | min ISR m >= 2, ELR on | any number killed without a loss; or fewer than m ended uncleanly, with any loss |
    pub(crate) fn has_uncovered_loss(&self, cluster: &Cluster) -> bool {
        if self.worst_failures.lossy_disks == 0 {
            return false;
        }
        let min_isr = self.least_min_isr.max(1) as u32;
        let is_covered = self.riskiest_election == Election::Clean
            && min_isr > 1
            && cluster.metadata().is_some_and(|image| image.elr_enabled())
            && self.worst_failures.unclean_ends < min_isr;
        !is_covered
    }
}
