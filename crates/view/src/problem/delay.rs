//! The causes of a problem that are not faults: work that takes a broker time, and that nobody can undo.

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use simulation::bandwidth::TransferStatus;
use simulation::cluster::Cluster;

use super::health::is_unregistered;
use super::wait::Obstacle;
use super::{Problem, ProblemKind, add_new};
use crate::board::Bottleneck;
use crate::board::backlog::{Follower, transfer_bottleneck};

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Delay {
    LogRecovery(BrokerId),
    /// A leader has restarted, and the controller still counts on its previous process.
    Registration(BrokerId),
    /// A broker has left the ISR in a controlled shutdown, and has not exited yet.
    Shutdown(BrokerId),
    /// A network or disk is at its limit. `moved` is a partition whose reassignment shares it.
    Saturation {
        limit: Bottleneck,
        moved: Option<TopicPartition>,
    },
}

impl Delay {
    pub fn is_start_of(self, broker: BrokerId) -> bool {
        self == Delay::LogRecovery(broker) || self == Delay::Registration(broker)
    }
}

pub fn behind(problem: &Problem, cluster: &Cluster) -> Vec<Delay> {
    use ProblemKind::*;
    let obstacle = problem.wait().map(|wait| wait.obstacle);
    let mut all = Vec::new();
    for (id, record) in problem.partitions.iter().filter_map(|id| Some((*id, cluster.registration(*id)?))) {
        let is_awaited = |broker: &BrokerId| match (problem.kind, obstacle) {
            (Offline, _) | (_, Some(Obstacle::NoLeader)) => true,
            (DeadLeader, _) | (_, Some(Obstacle::LeaderNotReady)) => record.leader == Some(*broker),
            (UnderMinIsr | UnderReplicated, _) | (_, Some(Obstacle::TooFewReplicas)) => !record.isr.contains(broker),
            (_, Some(Obstacle::None)) => record.isr.contains(broker),
            _ => false,
        };
        for broker in record.replicas.iter().copied().filter(is_awaited) {
            let delay = if cluster.log_recovery(broker).is_some() {
                Some(Delay::LogRecovery(broker))
            } else if !problem.causes.is_empty() {
                None
            } else if is_shutting_down(cluster, broker) {
                Some(Delay::Shutdown(broker))
            } else if is_unregistered(cluster, broker) {
                (record.leader == Some(broker)).then_some(Delay::Registration(broker))
            } else {
                saturation(cluster, id, broker)
            };
            add_new(&mut all, &delay);
        }
    }
    all
}

fn is_shutting_down(cluster: &Cluster, broker: BrokerId) -> bool {
    let registration = cluster.metadata().and_then(|image| image.brokers.get(&broker));
    // The controller keeps the flag after the process has exited, until the broker registers again.
    let is_running = cluster.node(NodeId::Broker(broker)).is_some();
    registration.is_some_and(|it| it.in_controlled_shutdown) && is_running && !is_unregistered(cluster, broker)
}

/// What limits the records that are on their way to this replica: from the leader, or for the leader from a producer.
fn saturation(cluster: &Cluster, id: TopicPartition, broker: BrokerId) -> Option<Delay> {
    let is_write = |it: &TransferStatus| it.to == NodeId::Broker(broker) && it.from.client().is_some();
    let transfer = match Follower::of(cluster, id, broker) {
        Some(follower) => follower.transfer(),
        None => cluster.transfers().into_iter().find(is_write),
    };
    let limit = transfer_bottleneck(cluster, &transfer?)?;
    Some(Delay::Saturation { limit, moved: reassignments_on(cluster, BrokerId(limit.broker)).first().copied() })
}

/// The partitions that a reassignment is copying from or to a broker.
pub(crate) fn reassignments_on(cluster: &Cluster, broker: BrokerId) -> Vec<TopicPartition> {
    let all = cluster.metadata().into_iter().flat_map(|image| &image.partitions);
    let moving = all.filter(|(_, it)| !it.adding_replicas.is_empty());
    moving
        .filter(|(_, it)| it.leader == Some(broker) || it.adding_replicas.contains(&broker))
        .map(|(id, _)| *id)
        .collect()
}
