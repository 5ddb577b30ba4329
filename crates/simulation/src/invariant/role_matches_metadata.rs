//! Invariant I-06 (docs/reference/invariants.md): a broker acts as leader only if its own metadata says so, and then
//! fetches from nobody. A follower fetches from at most one broker, and a running broker has applied its registration.

use replication::base::id::{NodeId, TopicPartition};
use replication::node::Node;

use super::{Check, Invariant, Report};
use crate::queries::{Role, fetches_from, image_of, is_running};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-06",
    statement: "a broker acts as leader only if its own metadata says so, and a follower fetches from one broker",
    source: "ReplicaManager.applyDelta, ReplicaFetcherManager",
    check: Check::State(check),
    exercised_when: "one broker leads a partition and follows another",
    is_exercised: |world, _| {
        let roles = |broker| {
            let mut roles: Vec<Role> = Vec::new();
            for partition in world.cluster.partitions() {
                roles.extend(world.cluster.replica(broker, partition).map(|replica| replica.role));
            }
            roles
        };
        world.cluster.brokers().any(|(broker, _)| {
            let roles = roles(broker);
            roles.contains(&Role::Leader) && roles.contains(&Role::Follower)
        })
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    for (broker, replica) in world.cluster.replicas(partition) {
        let Some(node) = world.cluster.node(NodeId::Broker(broker)) else {
            continue;
        };
        let applied = image_of(node).and_then(|image| image.partitions.get(&partition));
        let fetch_sources = fetches_from(node, partition).len();
        let epoch = ("leader_epoch", i64::from(replica.leader_epoch.0));
        let facts = [epoch, ("fetches_from", fetch_sources as i64)];
        match replica.role {
            Role::Leader => {
                let is_leader_in_metadata = applied.is_some_and(|registration| {
                    registration.leader == Some(broker) && registration.leader_epoch == replica.leader_epoch
                });
                report.expect(is_leader_in_metadata && fetch_sources == 0, &[broker], &facts);
            }
            Role::Follower => report.expect(fetch_sources <= 1, &[broker], &facts),
            Role::Offline => {}
        }
        report.expect(!is_running(node) || has_applied_registration(node), &[broker], &[("applied_registration", 0)]);
    }
}

/// A broker can be unregistered while it runs, so its image need not have the registration any more. A broker epoch is
/// the offset of that record.
fn has_applied_registration(node: &Node) -> bool {
    let Node::Broker(broker) = node else { return false };
    image_of(node).zip(broker.lifecycle.broker_epoch).is_some_and(|(image, epoch)| epoch.0 < image.end_offset)
}
