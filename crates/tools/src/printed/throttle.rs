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
/// The topic settings that list the throttled replicas.
pub const REPLICA_LISTS: [&str; 2] = [LEADER_THROTTLED_REPLICAS, FOLLOWER_THROTTLED_REPLICAS];

/// Printed by `--execute --throttle` before it sets the throttle.
pub const VERIFY_WARNING: &str = "Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is removed.\n";

/// Printed once the throttle is set.
pub fn confirmation(rate: u64) -> String {
    format!("The inter-broker throttle limit was set to {rate} B/s\n")
}

/// The replicas and brokers that a throttled reassignment concerns.
#[derive(Debug, Default)]
pub struct ThrottleScope {
    /// For each topic, the `partition:broker` entries of its two `REPLICA_LISTS`: first the sources (the replicas that
    /// exist already), then the destinations (the new ones).
    pub lists_by_topic: Map<String, [Vec<String>; 2]>,
    /// The brokers of all these replicas.
    pub brokers: Set<BrokerId>,
}

impl ThrottleScope {
    /// Adds the move of one partition. Each broker of `target` that is no source is a destination.
    pub fn add_move(&mut self, topic: String, partition: i32, sources: &[BrokerId], target: &[BrokerId]) {
        let [source_entries, destination_entries] = self.lists_by_topic.entry(topic).or_default();
        for id in sources.iter().chain(target.iter().filter(|id| !sources.contains(id))) {
            let entries = if sources.contains(id) { &mut *source_entries } else { &mut *destination_entries };
            entries.push(format!("{partition}:{}", id.0));
            self.brokers.insert(*id);
        }
    }
}

/// The config changes of `--execute --throttle`, topics first. They cover the moves in progress as well as the plan's.
pub fn set_requests(cluster: &Cluster, plan: &Plan, rate: u64) -> Vec<AlterConfigsRequest> {
    let targets = Map::from_iter(plan.iter().map(|(name, target)| (name, target)));
    let mut scope = ThrottleScope::default();
    for (name, partition) in metadata::partitions(cluster) {
        let target = match targets.get(&name) {
            Some(target) => target.iter().copied().map(BrokerId).collect(),
            None if is_reassigning(partition) => partition.adding_replicas.clone(),
            None => continue,
        };
        let mut sources = partition.replicas.clone();
        sources.retain(|id| !partition.adding_replicas.contains(id));
        scope.add_move(name.topic, name.partition, &sources, &target);
    }
    // The tool sorts the entries as text.
    let joined = |entries: Vec<String>| Set::from_iter(entries).into_iter().reduce(|all, entry| all + "," + &entry);
    let lists = scope.lists_by_topic.into_iter();
    let topics = lists.map(|(topic, lists)| request(topic_resource(&topic), REPLICA_LISTS, lists.map(joined)));
    let rates = || RATES.map(|_| Some(rate.to_string()));
    topics.chain(scope.brokers.into_iter().map(|id| request(ConfigResource::Broker(id), RATES, rates()))).collect()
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
