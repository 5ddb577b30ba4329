//! Admin requests to the controller: topics, partitions, elections, configs and unregistering a broker.
//!
//! Differs: the default single controller is asked directly, except for the settings of one broker. In Kafka, and here
//! with a quorum, a broker forwards every request.

use std::sync::Arc;

use crate::base::config::ConfigResource;
use crate::base::error_code::ErrorCode;
pub use crate::base::id::NamedPartition;
use crate::base::id::{BrokerId, TopicId};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CreateTopicsRequest {
    pub topics: Vec<CreatableTopic>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CreatableTopic {
    pub name: Arc<str>,
    pub placement: Placement,
    pub configs: Vec<(Arc<str>, Arc<str>)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Placement {
    /// Replicas of each partition, the preferred leader first.
    Assignment(Vec<Vec<BrokerId>>),
    /// Left to the controller's placer; -1 is the configured default.
    Automatic { partitions: i32, replication_factor: i32 },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CreateTopicsResponse {
    pub topics: Vec<CreatedTopic>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CreatedTopic {
    pub name: Arc<str>,
    pub error: ErrorCode,
    /// Kafka's error message.
    pub message: Option<String>,
    pub id: Option<TopicId>,
}

/// Simplified: one topic, by name.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct DeleteTopicsRequest {
    pub topic: Arc<str>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct DeleteTopicsResponse {
    pub error: ErrorCode,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CreatePartitionsRequest {
    pub topic: Arc<str>,
    /// The new total number of partitions.
    pub count: i32,
    /// Replicas of each new partition, the preferred leader first; `None` leaves them to the controller's placer.
    pub assignments: Option<Vec<Vec<BrokerId>>>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CreatePartitionsResponse {
    pub topic: Arc<str>,
    pub error: ErrorCode,
    /// Kafka's error message.
    pub message: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct UnregisterBrokerRequest {
    pub broker: BrokerId,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct UnregisterBrokerResponse {
    pub broker: BrokerId,
    pub error: ErrorCode,
    /// Kafka's error message.
    pub message: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ElectionType {
    Preferred,
    Unclean,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ElectLeadersRequest {
    pub election: ElectionType,
    /// `None` means every partition.
    pub partitions: Option<Vec<NamedPartition>>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ElectLeadersResponse {
    pub error: ErrorCode,
    /// Each partition's result, with Kafka's error message.
    pub partitions: Vec<(NamedPartition, ErrorCode, Option<String>)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AlterConfigsRequest {
    pub resource: ConfigResource,
    /// Name and new value of each setting; `None` deletes the value.
    pub configs: Vec<(Arc<str>, Option<Arc<str>>)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AlterConfigsResponse {
    pub error: ErrorCode,
    pub message: Option<String>,
}
