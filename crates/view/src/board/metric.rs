//! What a broker or controller reports to JMX, by Kafka's own names.

use replication::base::id::BrokerId;
use replication::broker::Broker;
use replication::broker::lifecycle::BrokerState;
use replication::broker::quota::Side;
use simulation::cluster::Cluster;

use crate::name;
use crate::process::as_broker;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MetricView {
    /// `kafka.server:type=ReplicaManager`
    pub mbean: &'static str,
    pub name: &'static str,
    /// A gauge's current value, or a meter's count since the process started.
    pub value: i64,
}

/// The metrics of the named process. Empty while it is down.
pub fn metrics(cluster: &Cluster, process: &str) -> Vec<MetricView> {
    let Some((id, slot)) = cluster.slots.iter().find(|(id, _)| name::node(cluster, **id) == process) else {
        return Vec::new();
    };
    let mut all =
        Vec::from_iter(slot.metrics().iter().map(|it| MetricView { mbean: it.mbean, name: it.name, value: it.value }));
    if let (Some(id), Some(broker)) = (id.broker(), as_broker(slot)) {
        add_capacity_metrics(&mut all, cluster, id, broker);
    }
    all
}

/// Adds the measured rates of a broker's throttles, if it has any, and its `BrokerState`. The state is reported only if
/// the disk has a rate, because only then does log recovery take time.
/// Source: ReplicationQuotaManager.rateMetricName; KafkaBroker; BrokerState.
fn add_capacity_metrics(all: &mut Vec<MetricView>, cluster: &Cluster, id: BrokerId, broker: &Broker) {
    let sides = [
        (Side::Leader, "kafka.server:type=LeaderReplication"),
        (Side::Follower, "kafka.server:type=FollowerReplication"),
    ];
    for (side, mbean) in sides {
        if let Some(quota) = broker.quota(side, cluster.now) {
            all.push(MetricView { mbean, name: "byte-rate", value: quota.measured as i64 });
        }
    }
    // The numbers by which Kafka's `BrokerState` reports these states.
    let value = match broker.lifecycle.state {
        BrokerState::Starting => 1,
        BrokerState::Recovery => 2,
        BrokerState::Running => 3,
        BrokerState::PendingControlledShutdown => 6,
        BrokerState::ShuttingDown => 7,
    };
    if cluster.limits(id).disk.is_some() {
        all.push(MetricView { mbean: "kafka.server:type=KafkaServer", name: "BrokerState", value });
    }
}
