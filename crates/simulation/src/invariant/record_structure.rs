//! Invariant I-03 (docs/reference/invariants.md): the controller's state of a partition is consistent. The ISR and ELR
//! are disjoint subsets of the replicas, the leader is in the ISR, and the ELR is empty while the ISR has
//! `min.insync.replicas` members. The ISR can be empty only with ELR enabled and without a leader.
//!
//! Kafka has one exception, observed on 4.3.1: reassigning a leaderless partition leaves a removed replica in the ELR.
//! Such members are ignored here.

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-03",
    statement: "ISR and ELR are disjoint sets of replicas, and a leader is in the ISR",
    source: "PartitionChangeBuilder.build, PartitionRegistration; KIP-966",
    check: Check::State(check),
    exercised_when: "a partition has an ISR smaller than its assignment",
    is_exercised: |world, partition| {
        world
            .cluster
            .registration(partition)
            .is_some_and(|registration| registration.isr.len() < registration.replicas.len())
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    let Some(image) = world.cluster.metadata() else { return };
    let Some(registration) = image.partitions.get(&partition) else {
        return;
    };
    let epoch = ("partition_epoch", i64::from(registration.partition_epoch.0));
    for member in &registration.isr {
        report.expect(registration.replicas.contains(member), &[*member], &[epoch]);
        report.expect(!registration.elr.contains(member), &[*member], &[epoch]);
    }
    if let Some(leader) = registration.leader {
        report.expect(registration.isr.contains(&leader), &[leader], &[epoch]);
    }
    let min_isr = image.effective_min_insync_replicas(partition);
    let assigned_elr_members = registration.elr.iter().filter(|member| registration.replicas.contains(member)).count();
    let has_min_isr = registration.isr.len() as i32 >= min_isr;
    report.expect(
        !has_min_isr || assigned_elr_members == 0,
        &registration.elr,
        &[epoch, ("min_isr", i64::from(min_isr))],
    );
    let is_isr_empty = registration.isr.is_empty();
    report.expect(!is_isr_empty || (image.elr_enabled() && registration.leader.is_none()), &[], &[epoch]);
}
