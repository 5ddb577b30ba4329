//! Exemptions: periods in which the invariants about committed records do not apply to a partition. The end of one is a
//! *recovery*. A replica is *damaged* if its disk has lost records.
//!
//! An exemption begins when Kafka's guarantee ends: at an unclean election, in one of Kafka's own gaps (`Gaps`), or
//! when a replica that has lost records beyond what min ISR covers becomes leader. It ends when the ISR has all that is
//! committed again, the ELR is empty, and no running replica's log differs from the leader's. From then on only the
//! records that were lost meanwhile may be missing. The exemption returns only if a replica restarts with a log, a high
//! watermark or a log start from before the loss.

use std::sync::Arc;

use replication::base::epoch::LeaderEpoch;
use replication::base::id::TopicPartition;
use replication::base::offset::Offset;
use replication::log::record_batch::RecordBatch;

use crate::cluster::Cluster;
use crate::ground_truth::{Loss, Recovery};
use crate::world::World;

/// Whether the guarantee of acks=all is suspended for a partition now.
pub fn is_exempt(world: &World, partition: TopicPartition) -> bool {
    world.truth.partitions.get(&partition).is_some_and(|tracked| tracked.is_exempt(&world.cluster))
}

/// Whether a partition's disks have lost more than the guarantee covers.
pub fn has_uncovered_loss(world: &World, partition: TopicPartition) -> bool {
    world.truth.partitions.get(&partition).is_some_and(|tracked| tracked.has_uncovered_loss(&world.cluster))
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
/// member of the ISR then, so it can only be missing after a later loss. A broker that was down then may still have had
/// a lost record in its divergent tail, so the loss of that tail does not count.
pub fn was_lost_while_exempt(world: &World, partition: TopicPartition, offset: Offset, epoch: LeaderEpoch) -> bool {
    let Some(tracked) = world.truth.partitions.get(&partition) else { return false };
    tracked.recovery.is_some_and(|recovery| {
        let holds_it = |batch: &Arc<RecordBatch>| {
            batch.leader_epoch == epoch && (batch.base_offset..batch.next_offset()).contains(&offset)
        };
        let is_later_loss = |loss: &Arc<Loss>| {
            loss.partition == partition
                && loss.step > recovery.step
                && tracked.diverged.get(&loss.broker).is_none_or(|tail| offset < *tail)
                && loss.batches.iter().any(holds_it)
        };
        epoch <= recovery.leader_epoch && !world.truth.losses.iter().any(is_later_loss)
    })
}

/// Whether lost disks have taken committed metadata. Kafka then promises nothing about any partition.
pub fn has_lost_metadata(cluster: &Cluster) -> bool {
    cluster.quorum.as_ref().is_some_and(|quorum| quorum.static_voter_lost_disk && quorum.rewritten_from.is_some())
}
