//! `kafka-reassign-partitions --generate`: a plan that spreads topics over the given brokers.
//!
//! The tool ignores load and current placement: it places each topic as the controller places a new one.
//!
//! Differs: random choices follow from the run's seed and the topic, so the plan is reproducible. Kafka's differs each
//! time.
//!
//! Source: ReassignPartitionsCommand.generateAssignment, calculateAssignment; StripedReplicaPlacer. Observed on 4.3.1.

use std::fmt::Write;

use replication::base::id::BrokerId;
use replication::base::set::Set;
use replication::controller::placement::{UsableBroker, place};
use simulation::cluster::Cluster;
use simulation::digest::Digest;

use super::Text;
use super::reassignment::{json, json_with_log_dirs};

/// What `--generate` prints for these topics and brokers.
pub fn generate(cluster: &Cluster, topics: &[String], brokers: &[i32]) -> Text {
    let Some(image) = cluster.metadata() else {
        return Ok(String::new());
    };
    let mut usable: Vec<UsableBroker> = Vec::new();
    for id in brokers.iter().copied().map(BrokerId).collect::<Set<_>>() {
        if let Some(registered) = image.brokers.get(&id).filter(|registered| !registered.fenced) {
            usable.push(UsableBroker { id, rack: registered.rack.as_deref().map(Into::into), fenced: false });
        }
    }
    let (mut current, mut proposed) = (Vec::new(), Vec::new());
    for topic in topics.iter().collect::<Set<_>>() {
        let id = image.topic_ids.get(topic.as_str());
        let of_topic = image.partitions.iter().filter(|(partition, _)| Some(&partition.topic) == id);
        let replicas: Vec<&Vec<BrokerId>> = of_topic.map(|(_, partition)| &partition.replicas).collect();
        let replication_factor = replicas.first().map_or(0, |first| first.len());
        let mut draws = 0;
        // A pseudo-random number below `bound`.
        let mut draw = |bound: u32| {
            draws += 1;
            (Digest::of(&("generate", cluster.seed, topic, draws)) % u64::from(bound.max(1))) as u32
        };
        let assigned = match place(replicas.len() as i32, replication_factor as i32, &usable, &mut draw) {
            Ok(assigned) => assigned,
            Err(text) => {
                return Err(format!(
                    "Error: {text}\norg.apache.kafka.common.errors.InvalidReplicationFactorException: {text}\n\n"
                ));
            }
        };
        current.extend((0..).zip(&replicas).map(|(n, replicas)| (topic.as_str(), n, (*replicas).clone())));
        proposed.extend((0..).zip(assigned).map(|(n, replicas)| (topic.as_str(), n, replicas)));
    }
    let mut out = String::new();
    let current = json_with_log_dirs(cluster, current.iter().map(|(topic, n, ids)| (&**topic, *n, &**ids)));
    let proposed = json(proposed.iter().map(|(topic, n, ids)| (&**topic, *n, &**ids)));
    let _ = writeln!(out, "Current partition replica assignment\n{current}");
    let _ = writeln!(out, "\nProposed partition reassignment configuration\n{proposed}");
    Ok(out)
}
