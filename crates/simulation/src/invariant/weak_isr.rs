//! Invariant I-09 (docs/reference/invariants.md): for every broker that acts as leader, each member of that leader's
//! own ISR has the same records below its high watermark.
//!
//! Members that a reassignment has removed, or removed and added again, are skipped: they have deleted their logs, and
//! the leader learns of that later.
//!
//! Not checked while the partition is *exempt*: outside Kafka's guarantees, as after an unclean election
//! (`exemption.rs`).

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::quorum::image::MetadataImage;

use super::{Check, Invariant, Report, first_difference, is_exempt, is_loss_unknown_to};
use crate::queries::{Role, image_of};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-09",
    statement: "each member of a leader's own ISR has the records below that leader's high watermark",
    source: "Partition.maybeIncrementLeaderHW; WeakIsr of the TLA+ model",
    check: Check::State(check),
    exercised_when: "a leader has committed records",
    is_exercised: |world, partition| {
        world.cluster.acting_leader(partition).is_some_and(|(_, replica)| replica.high_watermark > Offset::ZERO)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    if is_exempt(world, partition) {
        return;
    }
    for (leader, replica) in world.cluster.replicas(partition) {
        if replica.role == Role::Leader
            && let Some(leading) = world.cluster.leading(leader, partition)
            && let Some(image) = world.cluster.node(NodeId::Broker(leader)).and_then(image_of)
        {
            let registration = world.cluster.registration(partition);
            let stays = |member: &BrokerId| {
                registration.is_some_and(|registration| {
                    registration.replicas.contains(member) && !registration.adding_replicas.contains(member)
                })
            };
            let members = &mut leading.isr.iter().copied().filter(stays);
            holds_committed(world, image, partition, (leader, replica.high_watermark), members, report);
        }
    }
}

/// Reports members that lack records below the leader's high watermark. A member is excused if its disk has lost
/// records and the metadata `known` is too old to reflect that.
pub fn holds_committed(
    world: &World,
    known: &MetadataImage,
    partition: TopicPartition,
    (leader, high_watermark): (BrokerId, Offset),
    members: &mut dyn Iterator<Item = BrokerId>,
    report: &mut Report,
) {
    let Some(leaders_log) = world.cluster.log(leader, partition) else {
        return;
    };
    for member in members.filter(|member| *member != leader && !is_loss_unknown_to(world, known, *member, partition)) {
        let missing = match world.cluster.log(member, partition) {
            None => (high_watermark > Offset::ZERO).then_some(Offset::ZERO),
            Some(log) => {
                first_difference(world, partition, leaders_log, log, report.committed_from(&[leader])..high_watermark)
            }
        };
        if let Some(offset) = missing {
            report.violation(&[leader, member], &[("offset", offset.0), ("high_watermark", high_watermark.0)]);
        }
    }
}
