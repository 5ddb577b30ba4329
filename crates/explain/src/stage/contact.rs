//! Which broker a client uses for each partition. That follows from the client's own metadata, which may be out of
//! date, and not from the controller's.

use replication::base::id::{NamedPartition, NodeId};
use replication::node::Node;
use serde::Serialize;
use simulation::cluster::Cluster;
use view::board::PartitionView;

/// The broker to which a client sends its requests for a partition.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Contact {
    pub partition: String,
    pub broker: i32,
    /// The client's metadata has another leader than the controller's.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_stale: bool,
}

/// One for each of these partitions for which a running producer or consumer knows a broker.
pub(super) fn of(cluster: &Cluster, client: &str, partitions: &[&PartitionView]) -> Vec<Contact> {
    let Some(node) = cluster.client_named(client).and_then(|id| cluster.node(NodeId::Client(id))) else {
        return Vec::new();
    };
    partitions.iter().filter_map(|partition| contact(cluster, node, partition)).collect()
}

fn contact(cluster: &Cluster, node: &Node, partition: &PartitionView) -> Option<Contact> {
    let id = cluster.partition_named(&partition.topic, partition.partition)?;
    let (broker, known_leader) = match node {
        Node::Producer(producer) => {
            let leader = producer.client().metadata.snapshot().leader(id)?;
            (leader, Some(leader))
        }
        // A consumer may have been sent to a follower (KIP-392).
        Node::Consumer(consumer) => {
            let name = NamedPartition { topic: partition.topic.as_str().into(), partition: partition.partition };
            (consumer.reads_from(&name, cluster.now)?, consumer.client().metadata.snapshot().leader(id))
        }
        _ => return None,
    };
    let is_stale = known_leader.map(|leader| leader.0) != partition.leader;
    Some(Contact { partition: partition.name.clone(), broker: broker.0, is_stale })
}
