//! The state of a process, and what a broker's process holds.

use replication::base::id::{BrokerId, ClientId, NodeId, TopicPartition};
use replication::broker::Broker;
use replication::client::producer::Producer;
use replication::client::producer::batch::ProducerBatch;
use replication::node::Node;
use replication::partition::Partition;
use replication::quorum::image::MetadataImage;
use serde::Serialize;
use simulation::cluster::{Cluster, End, Slot};
use simulation::world::World;

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ProcessState {
    /// The process is up but has not been unfenced yet, so it serves nothing.
    Starting,
    Running,
    /// The process is running, but the controller has fenced it. It may not know that.
    Fenced,
    /// In controlled shutdown.
    Stopping,
    Paused,
    Down,
}

/// `Down` or `Paused` if the process is, and otherwise the state given as `running`.
pub fn process_state(slot: &Slot, running: ProcessState) -> ProcessState {
    match (slot.node(), slot.paused) {
        (None, _) => ProcessState::Down,
        (Some(_), true) => ProcessState::Paused,
        (Some(_), false) => running,
    }
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ProcessEnd {
    Stopped,
    Crashed,
    PowerLost,
    DiskLost,
    /// Its disk was full.
    Halted,
}

pub fn process_end(end: End) -> ProcessEnd {
    match end {
        End::Stopped => ProcessEnd::Stopped,
        End::Crashed => ProcessEnd::Crashed,
        End::PowerLost => ProcessEnd::PowerLost,
        End::DiskLost => ProcessEnd::DiskLost,
        End::Halted => ProcessEnd::Halted,
    }
}

/// A broker's process, if it is up.
pub fn as_broker(slot: &Slot) -> Option<&Broker> {
    match slot.node()? {
        Node::Broker(broker) => Some(broker),
        _ => None,
    }
}

/// A producer's process, if it is up.
pub fn producer(cluster: &Cluster, client: ClientId) -> Option<&Producer> {
    match cluster.node(NodeId::Client(client))? {
        Node::Producer(producer) => Some(producer),
        _ => None,
    }
}

/// Whether a broker's process is up, but is not the incarnation that the controller has registered.
pub(crate) fn is_unregistered(cluster: &Cluster, broker: BrokerId) -> bool {
    let Some(process) = cluster.slot(NodeId::Broker(broker)).and_then(as_broker) else { return false };
    let registration = cluster.metadata().and_then(|image| image.brokers.get(&broker));
    registration.is_none_or(|known| known.incarnation != process.lifecycle.incarnation)
}

/// A partition's state in a broker's process. `None` if the broker is down or does not host it.
pub fn hosted_partition(cluster: &Cluster, broker: BrokerId, id: TopicPartition) -> Option<&Partition> {
    let slot = cluster.slots.get(&NodeId::Broker(broker))?;
    as_broker(slot)?.partitions.get(&id).map(AsRef::as_ref)
}

/// The leader in the controller's metadata if it acts as one, and otherwise any replica that still does.
pub(crate) fn acting_leader(cluster: &Cluster, image: &MetadataImage, id: TopicPartition) -> Option<BrokerId> {
    let record = image.partitions.get(&id)?;
    let acts = |broker: &BrokerId| hosted_partition(cluster, *broker, id).is_some_and(|p| p.as_leader().is_some());
    record.leader.filter(acts).or_else(|| record.replicas.iter().copied().find(acts))
}

/// How often a process has started or ended. A restart in the background starts one without an operation.
pub(crate) fn starts_and_ends(world: &World) -> usize {
    let running = world.cluster.slots.values().filter(|slot| slot.node().is_some()).count();
    2 * world.truth.ends.len() + running
}

/// The batches that a process has in flight or in its accumulator, if it is a producer.
pub(crate) fn held_batches(slot: &Slot) -> impl Iterator<Item = &ProducerBatch> {
    let producer = if let Some(Node::Producer(producer)) = slot.node() { Some(producer) } else { None };
    producer.into_iter().flat_map(|producer| {
        let queued = producer.accumulator().queues().values().flat_map(|queue| &queue.batches);
        producer.in_flight().flat_map(|(_, _, batches)| batches).chain(queued).filter(|batch| !batch.is_done)
    })
}
