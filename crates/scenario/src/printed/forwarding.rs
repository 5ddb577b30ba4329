//! Whether a tool gets an answer from the controller.
//!
//! Brokers answer most questions themselves, but forward ListPartitionReassignments. `kafka-topics --describe` and
//! `kafka-reassign-partitions` ask it before they print anything, so without a controller they only time out.
//!
//! Source: TopicCommand.describeTopic, KafkaApis.forwardToController; observed on 4.3.1.

use replication::base::id::{BrokerId, NodeId};
use replication::message::Purpose;
use simulation::cluster::Cluster;
use simulation::network::Path;

/// Through the named broker, or else through any.
pub fn reaches_controller(cluster: &Cluster, through: Option<i32>) -> bool {
    let is_open = |from, to| {
        let condition = cluster.network.condition_of(Path { from, to, purpose: Some(Purpose::Forwarding) });
        !condition.cut && !condition.held
    };
    let is_reached = |controller| {
        let asked = cluster.brokers().map(|(id, _)| id).filter(|id| through.is_none_or(|named| BrokerId(named) == *id));
        asked.map(NodeId::Broker).any(|broker| is_open(broker, controller) && is_open(controller, broker))
    };
    // While a majority is electing, the tool waits a moment and then gets its answer.
    if cluster.quorum.is_some() {
        let may_answer = |id: &_| {
            cluster.active_controller() == Some(*id)
                || (cluster.working_controller().is_none() && cluster.reaches_majority(*id))
        };
        return cluster
            .controllers()
            .filter(may_answer)
            .map(NodeId::Controller)
            .any(|id| is_reached(id) && cluster.slot(id).is_some_and(|slot| !slot.paused));
    }
    cluster.slots.iter().any(|(id, slot)| {
        matches!(id, NodeId::Controller(_)) && slot.process.is_some() && !slot.paused && is_reached(*id)
    })
}
