//! Converts the engine's metadata log to the format in which real Kafka's is recorded: one JSON object for each change
//! of a broker or partition.
//!
//! `rec` is the type of the record. `->` is the partition's resulting `[leader, leader epoch, partition epoch]`.

use std::collections::BTreeMap;

use replication::base::id::{BrokerId, TopicPartition};
use replication::log::metadata_record::{LeaderRecoveryState, MetadataRecord, PartitionRegistration};
use serde_json::{Value, json};

/// The changes made by the records from index `from` on. Earlier records only build up the state. `names` has each
/// partition's name, such as `orders-0`.
pub fn changes<'a>(
    records: impl Iterator<Item = &'a MetadataRecord>,
    names: &BTreeMap<TopicPartition, &str>,
    from: usize,
) -> Vec<Value> {
    let mut state = BTreeMap::new();
    let mut all_changes = Vec::new();
    for (n, record) in records.enumerate() {
        let new_changes = apply_record(record, names, &mut state);
        if n >= from {
            all_changes.extend(new_changes);
        }
    }
    all_changes
}

/// The metadata of each partition, after the records so far.
type State = BTreeMap<TopicPartition, PartitionRegistration>;

/// Applies a record to `state`, and returns the changes that it makes.
fn apply_record(record: &MetadataRecord, names: &BTreeMap<TopicPartition, &str>, state: &mut State) -> Vec<Value> {
    match record {
        MetadataRecord::Partition { partition, registration } => {
            state.insert(*partition, registration.clone());
            vec![
                json!({"rec": "PartitionRecord", "partition": names.get(partition), "->": leader_and_epochs(registration)}),
            ]
        }
        MetadataRecord::PartitionChange { partition, change } => {
            let Some(before) = state.get(partition) else {
                return Vec::new();
            };
            let merged = before.merge(change);
            let mut json = json!({"rec": "PartitionChangeRecord", "partition": names.get(partition), "->": leader_and_epochs(&merged)});
            let lists = [
                ("isr", &change.isr),
                ("replicas", &change.replicas),
                ("removing", &change.removing_replicas),
                ("adding", &change.adding_replicas),
                ("elr", &change.elr),
                ("last_known_elr", &change.last_known_elr),
            ];
            for (name, list) in lists {
                if let Some(list) = list {
                    json[name] = json!(ids(list));
                }
            }
            if let Some(leader) = change.leader {
                json["leader"] = json!(leader.map_or(-1, |id: BrokerId| id.0));
            }
            if let Some(recovery) = change.leader_recovery_state {
                json["recovery"] = json!(i32::from(recovery == LeaderRecoveryState::Recovering));
            }
            state.insert(*partition, merged);
            vec![json]
        }
        MetadataRecord::RegisterBroker { broker, .. } => {
            vec![json!({"rec": "RegisterBrokerRecord", "broker": broker.0})]
        }
        MetadataRecord::UnregisterBroker { broker, .. } => {
            vec![json!({"rec": "UnregisterBrokerRecord", "broker": broker.0})]
        }
        MetadataRecord::BrokerRegistrationChange { broker, fenced, in_controlled_shutdown, .. } => {
            let mut json = json!({"rec": "BrokerRegistrationChangeRecord", "broker": broker.0});
            if let Some(fenced) = fenced {
                json["fenced"] = json!(fenced);
            }
            if let Some(stopping) = in_controlled_shutdown {
                json["in_controlled_shutdown"] = json!(stopping);
            }
            vec![json]
        }
        MetadataRecord::RemoveTopic { topic } => {
            state.retain(|partition, _| partition.topic != *topic);
            vec![json!({"rec": "RemoveTopicRecord"})]
        }
        // Without a topic it applies to all. It gives one change for each partition that it affects.
        MetadataRecord::ClearElr { topic } => {
            let topic_of = |id: &TopicPartition| Some(names.get(id)?.rsplit_once('-')?.0);
            let is_in_cleared_topic =
                |id: &TopicPartition| topic.as_deref().is_none_or(|topic| topic_of(id) == Some(topic));
            let mut cleared = Vec::new();
            for (id, registration) in state.iter_mut().filter(|(id, _)| is_in_cleared_topic(id)) {
                if registration.elr.is_empty() && registration.last_known_elr.is_empty() {
                    continue;
                }
                registration.elr.clear();
                registration.last_known_elr.clear();
                registration.partition_epoch = registration.partition_epoch.next();
                cleared.push(
                    json!({"rec": "ClearElrRecord", "partition": names.get(id), "->": leader_and_epochs(registration)}),
                );
            }
            cleared
        }
        _ => Vec::new(),
    }
}

pub(super) fn ids(brokers: &[BrokerId]) -> Vec<i32> {
    brokers.iter().map(|broker| broker.0).collect()
}

fn leader_and_epochs(registration: &PartitionRegistration) -> Value {
    let leader = registration.leader.map_or(-1, |id| id.0);
    json!([leader, registration.leader_epoch.0, registration.partition_epoch.0])
}
