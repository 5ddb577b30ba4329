//! The changes that new records of the metadata log stand for.

use std::sync::Arc;

use replication::base::config::{ConfigResource, FOLLOWER_THROTTLED_RATE, LEADER_THROTTLED_RATE};
use replication::base::id::{BrokerId, TopicId, TopicPartition};
use replication::base::map::Map;
use replication::log::metadata_record::{MetadataRecord, PartitionRegistration};

use crate::observe::Change;

/// Adds the changes that new metadata records make. `known` returns a partition's state before them.
pub(super) fn metadata_changes(
    records: &[Arc<MetadataRecord>],
    known: impl Fn(TopicPartition) -> Option<Arc<PartitionRegistration>>,
    changes: &mut Vec<Change>,
) {
    // The partitions' states after the records so far. They take precedence over `known`.
    let mut written: Map<TopicPartition, Arc<PartitionRegistration>> = Map::new();
    for record in records {
        match &**record {
            MetadataRecord::RegisterBroker { broker, broker_epoch, .. } => {
                changes.push(Change::BrokerRegistered { broker: *broker, epoch: *broker_epoch })
            }
            MetadataRecord::BrokerRegistrationChange { broker, fenced, in_controlled_shutdown, .. } => {
                let broker = *broker;
                match fenced {
                    Some(true) => changes.push(Change::BrokerFenced { broker }),
                    Some(false) => changes.push(Change::BrokerUnfenced { broker }),
                    None => {}
                }
                if *in_controlled_shutdown == Some(true) {
                    changes.push(Change::ControlledShutdownBegan { broker });
                }
            }
            MetadataRecord::UnregisterBroker { broker, .. } => {
                changes.push(Change::BrokerUnregistered { broker: *broker });
            }
            MetadataRecord::Topic { topic, name } => {
                changes.push(Change::TopicCreated {
                    topic: *topic,
                    name: name.clone(),
                    partitions: new_partitions(records, *topic),
                });
            }
            MetadataRecord::RemoveTopic { topic } => changes.push(Change::TopicDeleted { topic: *topic }),
            MetadataRecord::Config { resource: ConfigResource::Broker(broker), name, value }
                if [LEADER_THROTTLED_RATE, FOLLOWER_THROTTLED_RATE].contains(&&**name) =>
            {
                changes.push(Change::ThrottleChanged {
                    broker: *broker,
                    is_leader: **name == *LEADER_THROTTLED_RATE,
                    rate: value.as_deref().and_then(|rate| rate.trim().parse().ok()),
                });
            }
            MetadataRecord::Config { resource, name, value } => changes.push(Change::ConfigChanged {
                resource: resource.clone(),
                name: name.clone(),
                value: value.clone(),
            }),
            MetadataRecord::Partition { partition, registration } => {
                // When an existing topic grows, one change is reported, at its first new partition, for all of them.
                if written.is_empty() && !is_created(records, partition.topic) {
                    changes.push(Change::PartitionsAdded {
                        topic: partition.topic,
                        first: partition.partition,
                        count: new_partitions(records, partition.topic),
                    });
                }
                registration_changes(*partition, None, registration, changes);
                written.insert(*partition, Arc::new(registration.clone()));
            }
            MetadataRecord::PartitionChange { partition, change } => {
                let old = written.get(partition).cloned().or_else(|| known(*partition));
                let Some(old) = old else { continue };
                let new = old.merge(change);
                registration_changes(*partition, Some(&old), &new, changes);
                written.insert(*partition, Arc::new(new));
            }
            _ => {}
        }
    }
}

/// Whether the records create the topic.
fn is_created(records: &[Arc<MetadataRecord>], topic: TopicId) -> bool {
    let creates =
        |record: &Arc<MetadataRecord>| matches!(&**record, MetadataRecord::Topic { topic: of, .. } if *of == topic);
    records.iter().any(creates)
}

/// How many partitions of the topic the records create.
fn new_partitions(records: &[Arc<MetadataRecord>], topic: TopicId) -> u32 {
    let is_new = |record: &MetadataRecord| matches!(record, MetadataRecord::Partition { partition, .. } if partition.topic == topic);
    records.iter().filter(|record| is_new(record)).count() as u32
}

/// Compares two states of a partition's ISR, ELR, leader and replicas. `old` is `None` for a new partition.
fn registration_changes(
    partition: TopicPartition,
    old: Option<&PartitionRegistration>,
    new: &PartitionRegistration,
    changes: &mut Vec<Change>,
) {
    let old_list = |of: fn(&PartitionRegistration) -> &Vec<BrokerId>| old.map_or(Vec::new(), |old| of(old).clone());
    let isr = old_list(|r| &r.isr);
    if isr != new.isr {
        let to = new.isr.clone();
        changes.push(Change::IsrChanged { partition, from: isr, to });
    }
    let elr = old_list(|r| &r.elr);
    if elr != new.elr {
        let to = new.elr.clone();
        changes.push(Change::ElrChanged { partition, from: elr, to });
    }
    if old.is_none_or(|old| old.leader_epoch != new.leader_epoch) {
        changes.push(Change::LeaderChanged {
            partition,
            from: old.and_then(|old| old.leader),
            to: new.leader,
            epoch: new.leader_epoch,
            partition_epoch: new.partition_epoch,
            unclean: old.is_some_and(|old| old.elects_uncleanly(new)),
        });
    }
    if let Some(old) = old
        && old.replicas != new.replicas
    {
        changes.push(Change::ReplicasChanged { partition, from: old.replicas.clone(), to: new.replicas.clone() });
    }
}
