//! Invariant I-04 (docs/reference/invariants.md): leader epoch and partition epoch of the controller's metadata never
//! decrease, each change raises the partition epoch, and a leader epoch has one leader at most.

use replication::base::id::TopicPartition;
use replication::log::metadata_record::PartitionRegistration;

use super::{Check, Invariant, PartitionSnapshot, Report};
use crate::queries::Role;
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-04",
    statement: "leader epoch and partition epoch never decrease, and a leader epoch has one leader",
    source: "PartitionRegistration.merge; KIP-101, KIP-497",
    check: Check::Step(check),
    exercised_when: "a partition is in its second leader epoch",
    is_exercised: |world, partition| {
        world.cluster.registration(partition).is_some_and(|registration| registration.leader_epoch.0 > 0)
    },
};

fn check(before: &PartitionSnapshot, after: &World, partition: TopicPartition, report: &mut Report) {
    if let (Some(old), Some(new)) = (before.registration(), after.cluster.registration(partition)) {
        let epochs = [
            ("leader_epoch_before", i64::from(old.leader_epoch.0)),
            ("leader_epoch", i64::from(new.leader_epoch.0)),
            ("partition_epoch_before", i64::from(old.partition_epoch.0)),
            ("partition_epoch", i64::from(new.partition_epoch.0)),
        ];
        let have_epochs_risen = old.partition_epoch < new.partition_epoch && old.leader_epoch <= new.leader_epoch;
        // A lost directory follows from the broker's registration; it is no change to the partition itself.
        let only_lost_directories_differ =
            || *old == PartitionRegistration { in_lost_directory: old.in_lost_directory.clone(), ..new.clone() };
        report.expect(old == new || have_epochs_risen || only_lost_directories_differ(), &[], &epochs);
    }
    // Each leader epoch that the controller has written, with its leader. Whoever acts as leader must be among them.
    let leaderships = after.truth.leaderships(partition);
    for (broker, replica) in after.cluster.replicas(partition) {
        if replica.role == Role::Leader {
            let elected = leaderships
                .iter()
                .any(|leadership| leadership.epoch == replica.leader_epoch && leadership.leader == Some(broker));
            report.expect(elected, &[broker], &[("leader_epoch", i64::from(replica.leader_epoch.0))]);
        }
    }
}
