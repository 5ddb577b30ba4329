//! Responds to Metadata requests from this broker's own copy of the cluster metadata (its image), which may be stale.
//!
//! A partition whose leader is fenced in the image is reported without a leader.
//!
//! Differs: Kafka reports a random live broker as the controller. The model reports the controller that this broker
//! sends its requests to.
//!
//! Source: KafkaApis.handleTopicMetadataRequest, KRaftMetadataCache.getPartitionMetadata.

use std::sync::Arc;

use super::Broker;
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, TopicId, TopicPartition};
use crate::log::metadata_record::PartitionRegistration;
use crate::message::metadata::{MetadataRequest, MetadataResponse, PartitionMetadata, TopicMetadata};

impl Broker {
    pub(super) fn handle_metadata(&self, request: &MetadataRequest) -> MetadataResponse {
        let image = &self.metadata.image;
        let topics = match &request.topics {
            None => image.topics.values().map(|name| self.topic_metadata(name)).collect(),
            Some(names) => names.iter().map(|name| self.topic_metadata(name)).collect(),
        };
        MetadataResponse {
            brokers: image.brokers.keys().copied().filter(|&broker| self.is_alive(broker)).collect(),
            controller: Some(self.controller),
            topics,
        }
    }

    fn topic_metadata(&self, name: &Arc<str>) -> TopicMetadata {
        let id = self.metadata.image.topic_ids.get(name).copied();
        TopicMetadata {
            name: name.clone(),
            error: if id.is_some() { ErrorCode::None } else { ErrorCode::UnknownTopicOrPartition },
            id,
            partitions: id.map_or_else(Vec::new, |id| self.partitions_metadata(id)),
        }
    }

    fn partitions_metadata(&self, topic: TopicId) -> Vec<PartitionMetadata> {
        let topic_range = TopicPartition::new(topic, 0)..=TopicPartition::new(topic, i32::MAX);
        let partitions = self.metadata.image.partitions.range(topic_range);
        partitions.map(|(id, registration)| self.partition_metadata(id.partition, registration)).collect()
    }

    fn partition_metadata(&self, partition: i32, registration: &PartitionRegistration) -> PartitionMetadata {
        let leader = registration.leader.filter(|&leader| self.is_alive(leader));
        let is_offline =
            |replica: &BrokerId| !self.is_alive(*replica) || registration.in_lost_directory.contains(replica);
        let offline = registration.replicas.iter().copied().filter(is_offline);
        PartitionMetadata {
            partition,
            error: if leader.is_some() { ErrorCode::None } else { ErrorCode::LeaderNotAvailable },
            leader,
            leader_epoch: registration.leader_epoch,
            replicas: registration.replicas.clone(),
            isr: registration.isr.clone(),
            offline_replicas: offline.collect(),
        }
    }

    /// Whether the broker is registered and not fenced in the image.
    pub(super) fn is_alive(&self, broker: BrokerId) -> bool {
        self.metadata.image.brokers.get(&broker).is_some_and(|registration| !registration.fenced)
    }
}
