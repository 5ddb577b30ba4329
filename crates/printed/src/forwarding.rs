//! Whether a tool gets an answer from the controller.
//!
//! Brokers answer most questions themselves, but forward ListPartitionReassignments. `kafka-topics --describe` and
//! `kafka-reassign-partitions` send that request first, so without a controller they only time out.
//!
//! Source: TopicCommand.describeTopic, KafkaApis.forwardToController; observed on 4.3.1.

use replication::base::id::{BrokerId, NodeId};
use replication::message::Purpose;
use simulation::cluster::Cluster;
use simulation::network::Path;

use super::waiting::responds;

/// Whether a broker responds to a tool, and has an open link for passing its change on. With a quorum, the request
/// itself takes that link, so it needn't be checked here.
pub fn has_forwarder(cluster: &Cluster) -> bool {
    let has_link = |broker| {
        let mut controllers = cluster.controllers().map(NodeId::Controller);
        cluster.quorum.is_some() || controllers.any(|controller| is_open(cluster, NodeId::Broker(broker), controller))
    };
    cluster.brokers().any(|(id, _)| responds(cluster, id) && has_link(id))
}

/// Whether a request forwarded by the broker `through` is answered. `None` stands for any broker.
pub fn reaches_controller(cluster: &Cluster, through: Option<i32>) -> bool {
    if cluster.quorum.is_some() {
        return super::raft::answers_reads(cluster, through);
    }
    // Without a modelled quorum, a running controller and an open link are enough.
    let is_reached = |controller| {
        let asked = cluster.brokers().map(|(id, _)| id).filter(|id| through.is_none_or(|named| BrokerId(named) == *id));
        asked.map(NodeId::Broker).any(|broker| is_open(cluster, broker, controller))
    };
    cluster.slots.iter().any(|(id, slot)| {
        matches!(id, NodeId::Controller(_)) && slot.process.is_some() && !slot.paused && is_reached(*id)
    })
}

/// Whether neither direction is cut (nothing arrives) or held (messages stop just before delivery).
fn is_open(cluster: &Cluster, broker: NodeId, controller: NodeId) -> bool {
    [(broker, controller), (controller, broker)].into_iter().all(|(from, to)| {
        let condition = cluster.network.condition_of(Path { from, to, purpose: Some(Purpose::Forwarding) });
        !condition.cut && !condition.held
    })
}
