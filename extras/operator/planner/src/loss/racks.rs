//! The racks of a partition's replicas. A rack that has several of them can fail as one.

use std::collections::BTreeSet;

use replication::base::id::{BrokerId, NodeId};
use simulation::cluster::Cluster;

#[derive(Clone, Debug)]
pub(super) struct Rack {
    pub name: String,
    /// With those that have no replica, in ascending order.
    pub brokers: Vec<BrokerId>,
}

pub(super) fn rack_of(cluster: &Cluster, broker: BrokerId) -> Option<&str> {
    cluster.slot(NodeId::Broker(broker))?.config.broker().rack.as_deref()
}

/// The racks that have several of the replicas.
pub(super) fn shared_racks(cluster: &Cluster, replicas: &[BrokerId]) -> Vec<Rack> {
    let racks = Vec::from_iter(replicas.iter().filter_map(|id| rack_of(cluster, *id)));
    let shared =
        BTreeSet::from_iter((0..racks.len()).filter(|at| racks[..*at].contains(&racks[*at])).map(|at| racks[at]));
    let with_brokers = |name: &str| Rack {
        name: name.into(),
        brokers: cluster.brokers().map(|(id, _)| id).filter(|id| rack_of(cluster, *id) == Some(name)).collect(),
    };
    shared.into_iter().map(with_brokers).collect()
}

/// How many racks have to fail to take all replicas, given the rack of each. One without a rack fails alone.
///
/// Of the partitions with the same settings, only the one with the fewest is searched.
pub(super) fn spread<'a>(racks: impl Iterator<Item = Option<&'a str>>) -> usize {
    let mut seen = BTreeSet::new();
    racks.filter(|rack| rack.is_none_or(|name| seen.insert(name))).count()
}
