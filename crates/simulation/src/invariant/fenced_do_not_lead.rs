//! Invariant I-05 (docs/reference/invariants.md): a broker that is fenced or shutting down is not in an ISR and leads
//! nothing.
//!
//! Without ELR the last member of an ISR stays in it when it is fenced, so that it can lead again; then nobody leads.
//! With ELR, only a cancelled reassignment leaves that state (`Gaps::reverted_to_fenced`).

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-05",
    statement: "a fenced or stopping broker is never a leader or an ISR member",
    source: "ReplicationControlManager.handleBrokerFenced, handleBrokerInControlledShutdown; KIP-841",
    check: Check::State(check),
    exercised_when: "a broker is fenced",
    is_exercised: |world, _| {
        let fenced = |image: &replication::quorum::image::MetadataImage| image.brokers.values().any(|b| b.fenced);
        world.cluster.metadata().is_some_and(fenced)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some(image) = world.cluster.metadata() else { return };
    let Some(registration) = image.partitions.get(&partition) else {
        return;
    };
    let epoch = ("partition_epoch", i64::from(registration.partition_epoch.0));
    if let Some(leader) = registration.leader {
        report.expect(image.is_active(leader), &[leader], &[epoch]);
    }
    let was_reverted = || world.truth.gaps(partition).reverted_to_fenced;
    let is_last_isr_member_kept =
        registration.isr.len() == 1 && registration.leader.is_none() && (!image.elr_enabled() || was_reverted());
    for member in registration.isr.iter().filter(|_| !is_last_isr_member_kept) {
        report.expect(image.is_active(*member), &[*member], &[epoch]);
    }
}
