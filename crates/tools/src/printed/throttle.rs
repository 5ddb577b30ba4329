//! The config changes with which `kafka-reassign-partitions` sets and clears replication throttles (KIP-73).
//!
//! A throttle has two parts: on each topic the replicas that are throttled, and on each broker the rate.
//!
//! Differs: the tool sends one request for each topic and broker, one after another, and none that would change nothing when it
//! clears. It deletes a list of replicas that Kafka would set to the empty string.
//!
//! Source: ReassignPartitionsCommand.modifyReassignmentThrottle, calculateProposedMoveMap, clearAllThrottles.

use replication::base::config::{
    ConfigResource, FOLLOWER_THROTTLED_RATE, FOLLOWER_THROTTLED_REPLICAS, LEADER_THROTTLED_RATE,
    LEADER_THROTTLED_REPLICAS,
};
use replication::base::id::BrokerId;
use replication::base::map::Map;
use replication::base::set::Set;
use replication::message::admin::AlterConfigsRequest;
use simulation::cluster::Cluster;

use super::reassignment::{Plan, brokers_to_clear, is_alive, is_reassigning};
use crate::kafka::metadata;

const RATES: [&str; 2] = [LEADER_THROTTLED_RATE, FOLLOWER_THROTTLED_RATE];
const REPLICA_LISTS: [&str; 2] = [LEADER_THROTTLED_REPLICAS, FOLLOWER_THROTTLED_REPLICAS];

/// Printed by `--execute --throttle` before it sets the throttle.
pub const VERIFY_WARNING: &str = "Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is removed.\n";

/// Printed once the throttle is set.
pub fn confirmation(rate: u64) -> String {
    format!("The inter-broker throttle limit was set to {rate} B/s\n")
}

/// The config changes of `--execute --throttle`, topics first. They cover the moves in progress as well as the plan's.
pub fn set_requests(cluster: &Cluster, plan: &Plan, rate: u64) -> Vec<AlterConfigsRequest> {
    let targets = Map::from_iter(plan.iter().map(|(name, target)| (name, target)));
    // For each topic, the `partition:broker` entries of the sources (the replicas that exist already) and of the
    // destinations (the new ones). They become the two `REPLICA_LISTS`, in that order.
    let mut lists: Map<String, [Set<String>; 2]> = Map::new();
    let mut brokers = Set::new();
    for (name, partition) in metadata::partitions(cluster) {
        let target = match targets.get(&name) {
            Some(target) => target.iter().copied().map(BrokerId).collect(),
            None if is_reassigning(partition) => partition.adding_replicas.clone(),
            None => continue,
        };
        let is_source = |id: &BrokerId| partition.replicas.contains(id) && !partition.adding_replicas.contains(id);
        let list = lists.entry(name.topic).or_default();
        for id in partition.replicas.iter().filter(|id| is_source(id)).chain(&target) {
            let [sources, destinations] = &mut *list;
            let entries = if is_source(id) { sources } else { destinations };
            entries.insert(format!("{}:{}", name.partition, id.0));
            brokers.insert(*id);
        }
    }
    let joined = |entries: Set<String>| entries.into_iter().reduce(|all, entry| all + "," + &entry);
    let topics =
        lists.into_iter().map(|(topic, list)| request(topic_resource(&topic), REPLICA_LISTS, list.map(joined)));
    let rates = || RATES.map(|_| Some(rate.to_string()));
    topics.chain(brokers.into_iter().map(|id| request(ConfigResource::Broker(id), RATES, rates()))).collect()
}

/// The deletions of `--verify` and `--cancel`, brokers first. A broker that is down and not in the plan keeps its rates.
pub fn clear_requests(cluster: &Cluster, plan: &Plan) -> Vec<AlterConfigsRequest> {
    let brokers = brokers_to_clear(cluster, plan).into_iter().map(|id| (ConfigResource::Broker(id), RATES));
    let topics = Set::from_iter(plan.iter().map(|(name, _)| name.topic.as_str()));
    let resources = brokers.chain(topics.into_iter().map(|topic| (topic_resource(topic), REPLICA_LISTS)));
    let is_set = |resource: &ConfigResource, name: &str| {
        cluster.metadata().is_some_and(|image| image.configs.contains_key(&(resource.clone(), name.into())))
    };
    let throttled = resources.filter(|(resource, names)| names.iter().any(|name| is_set(resource, name)));
    throttled.map(|(resource, names)| request(resource, names, [None, None])).collect()
}

/// Whether the request can be delivered. The Admin client sends the settings of a single broker to that broker, and
/// times out if it is fenced (KAFKA-13392).
pub fn is_reachable(cluster: &Cluster, request: &AlterConfigsRequest) -> bool {
    !matches!(request.resource, ConfigResource::Broker(id) if !is_alive(cluster, id))
}

fn topic_resource(name: &str) -> ConfigResource {
    ConfigResource::Topic(name.into())
}

/// A request that gives each of two settings its value, or deletes it for `None`.
fn request(resource: ConfigResource, names: [&str; 2], values: [Option<String>; 2]) -> AlterConfigsRequest {
    let configs = names.into_iter().zip(values).map(|(name, value)| (name.into(), value.map(Into::into)));
    AlterConfigsRequest { resource, configs: configs.collect() }
}
