//! Sends administrative requests to a real broker, and converts each response to the JSON that a recording (the file
//! of a story's run on real Kafka) keeps.
//!
//! The number in each call of `ask` is the version of the request.

use std::collections::BTreeMap;

use kafka_protocol::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use kafka_protocol::messages::create_partitions_request::{CreatePartitionsAssignment, CreatePartitionsTopic};
use kafka_protocol::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use kafka_protocol::messages::elect_leaders_request::TopicPartitions;
use kafka_protocol::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use kafka_protocol::messages::{
    AlterPartitionReassignmentsRequest, BrokerId, CreatePartitionsRequest, CreateTopicsRequest, ElectLeadersRequest,
    IncrementalAlterConfigsRequest, UnregisterBrokerRequest,
};
use kafka_protocol::protocol::StrBytes;
use replication::base::config::broker_setting_name;
use serde_json::{Map, Value, json};

use crate::error::{LabError, LabResult};
use crate::wire::{ask, error_name, partition_of, text, topic_name};

const ADMIN_TIMEOUT_MS: i32 = 20_000;

fn message(message: Option<StrBytes>) -> Value {
    message.map_or(Value::Null, |message| message.to_string().into())
}

fn ids(brokers: &[i32]) -> Vec<BrokerId> {
    brokers.iter().map(|id| BrokerId(*id)).collect()
}

pub async fn create_partitions(
    port: u16,
    topic: &str,
    count: i32,
    assignment: Option<&[Vec<i32>]>,
) -> LabResult<Value> {
    let assignments = assignment.map(|all| {
        let one = |brokers: &Vec<i32>| CreatePartitionsAssignment::default().with_broker_ids(ids(brokers));
        all.iter().map(one).collect()
    });
    let topic =
        CreatePartitionsTopic::default().with_name(topic_name(topic)).with_count(count).with_assignments(assignments);
    let request = CreatePartitionsRequest::default().with_timeout_ms(ADMIN_TIMEOUT_MS).with_topics(vec![topic]);
    let answer = ask(port, 3, &request).await?;
    let created = answer.results.into_iter().next();
    let created = created.ok_or_else(|| LabError("empty response to CreatePartitions".into()))?;
    Ok(json!({"error": error_name(created.error_code), "message": message(created.error_message)}))
}

/// Reassigns each partition of `plan` to its replicas, or cancels its move if it has `None`. Returns the error and
/// message for each partition.
pub async fn reassign_plan(
    port: u16,
    plan: &BTreeMap<String, Option<Vec<i32>>>,
    allow_replication_factor_change: bool,
) -> LabResult<Value> {
    let mut topics: BTreeMap<&str, Vec<ReassignablePartition>> = BTreeMap::new();
    for (name, replicas) in plan {
        let (topic, number) = partition_of(name)?;
        let part =
            ReassignablePartition::default().with_partition_index(number).with_replicas(replicas.as_deref().map(ids));
        topics.entry(topic).or_default().push(part);
    }
    let topics = topics.into_iter().map(|(topic, partitions)| {
        ReassignableTopic::default().with_name(topic_name(topic)).with_partitions(partitions)
    });
    let request = AlterPartitionReassignmentsRequest::default()
        .with_timeout_ms(ADMIN_TIMEOUT_MS)
        .with_allow_replication_factor_change(allow_replication_factor_change)
        .with_topics(topics.collect());
    let answer = ask(port, 1, &request).await?;
    let mut results = Map::new();
    for topic in answer.responses {
        for part in topic.partitions {
            let name = format!("{}-{}", topic.name.as_str(), part.partition_index);
            let result = json!({"error": error_name(part.error_code), "message": message(part.error_message)});
            results.insert(name, result);
        }
    }
    Ok(Value::Object(results))
}

pub async fn unregister(port: u16, broker: i32) -> LabResult<Value> {
    let request = UnregisterBrokerRequest::default().with_broker_id(BrokerId(broker));
    let answer = ask(port, 0, &request).await?;
    Ok(json!({"error": error_name(answer.error_code), "message": message(answer.error_message)}))
}

pub async fn create_topic(
    port: u16,
    topic: &str,
    assignment: &[Vec<i32>],
    config: &BTreeMap<String, String>,
) -> LabResult<Value> {
    let assignments = assignment.iter().enumerate().map(|(n, brokers)| {
        CreatableReplicaAssignment::default().with_partition_index(n as i32).with_broker_ids(ids(brokers))
    });
    let configs = config
        .iter()
        .map(|(name, value)| CreatableTopicConfig::default().with_name(text(name)).with_value(Some(text(value))));
    // Kafka requires -1 for both counts when the assignment is explicit.
    let topic = CreatableTopic::default()
        .with_name(topic_name(topic))
        .with_num_partitions(-1)
        .with_replication_factor(-1)
        .with_assignments(assignments.collect())
        .with_configs(configs.collect());
    let request = CreateTopicsRequest::default().with_timeout_ms(ADMIN_TIMEOUT_MS).with_topics(vec![topic]);
    let answer = ask(port, 7, &request).await?;
    let topic = answer.topics.first().ok_or_else(|| LabError("empty response to CreateTopics".into()))?;
    Ok(json!({"error": error_name(topic.error_code)}))
}

pub async fn elect(port: u16, partition: &str, unclean: bool) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let partitions = TopicPartitions::default().with_topic(topic_name(topic)).with_partitions(vec![number]);
    let request = ElectLeadersRequest::default()
        .with_election_type(i8::from(unclean))
        .with_topic_partitions(Some(vec![partitions]))
        .with_timeout_ms(ADMIN_TIMEOUT_MS);
    let answer = ask(port, 2, &request).await?;
    let part = answer.replica_election_results.first().and_then(|topic| topic.partition_result.first());
    Ok(match part {
        Some(part) => json!({"error": error_name(part.error_code), "message": message(part.error_message.clone())}),
        None => json!({"error": error_name(answer.error_code), "message": null}),
    })
}

/// Reassigns one partition. Without `replicas`, cancels its running reassignment.
pub async fn reassign(port: u16, partition: &str, replicas: Option<&[i32]>) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let replicas = replicas.map(ids);
    let part = ReassignablePartition::default().with_partition_index(number).with_replicas(replicas);
    let request = AlterPartitionReassignmentsRequest::default()
        .with_timeout_ms(ADMIN_TIMEOUT_MS)
        .with_topics(vec![ReassignableTopic::default().with_name(topic_name(topic)).with_partitions(vec![part])]);
    let answer = ask(port, 0, &request).await?;
    let part = answer.responses.first().and_then(|topic| topic.partitions.first());
    Ok(match part {
        Some(part) => json!({"error": error_name(part.error_code), "message": message(part.error_message.clone())}),
        None => json!({"error": error_name(answer.error_code), "message": message(answer.error_message)}),
    })
}

const TOPIC_RESOURCE_TYPE: i8 = 2;
const BROKER_RESOURCE_TYPE: i8 = 4;

/// Changes the settings of `topic` or of `broker`. If both are `None`, changes the cluster-wide defaults. A value of
/// `None` deletes the setting.
pub async fn config(
    port: u16,
    topic: Option<&str>,
    broker: Option<i32>,
    set: &BTreeMap<String, Option<String>>,
) -> LabResult<Value> {
    // Operation 0 sets a value, 1 deletes it.
    let configs = set.iter().map(|(name, value)| {
        AlterableConfig::default()
            .with_name(text(if topic.is_some() { name } else { broker_setting_name(name) }))
            .with_config_operation(i8::from(value.is_none()))
            .with_value(value.as_deref().map(text))
    });
    let resource = AlterConfigsResource::default()
        .with_resource_type(if topic.is_some() { TOPIC_RESOURCE_TYPE } else { BROKER_RESOURCE_TYPE })
        .with_resource_name(text(&broker.map_or(topic.unwrap_or_default().into(), |id| id.to_string())))
        .with_configs(configs.collect());
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![resource]);
    let answer = ask(port, 1, &request).await?;
    let altered = answer.responses.first();
    let altered = altered.ok_or_else(|| LabError("empty response to IncrementalAlterConfigs".into()))?;
    Ok(json!({"error": error_name(altered.error_code)}))
}
