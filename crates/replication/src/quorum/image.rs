//! The state of the cluster that a prefix of the metadata log describes.
//!
//! The controller has the newest one; each broker has one for the offset it has reached, so two brokers may disagree
//! for a while.
//!
//! Source: MetadataImage and its parts; ReplicationControlManager.replay, ClusterControlManager.replay.

use std::sync::Arc;

use super::directories::BrokerDirectories;
use crate::base::config::{BrokerConfig, ConfigResource, DynamicBrokerConfig, TopicConfig, has_cluster_default};
use crate::base::coordinator::is_internal_topic;
use crate::base::id::{BrokerId, TopicId, TopicPartition};
use crate::base::map::Map;
use crate::base::version::KafkaVersion;
use crate::log::metadata_record::{MetadataRecord, PartitionRegistration};
pub use crate::message::broker_lifecycle::BrokerRegistration;

/// `eligible.leader.replicas.version`: 1 = ELR on, as in a cluster formatted by 4.1 or later.
pub const ELR_FEATURE: &str = "eligible.leader.replicas.version";

/// `metadata.version`: which records and rules the whole cluster has agreed on; 30 = 4.3-IV0.
pub const METADATA_VERSION_FEATURE: &str = "metadata.version";
/// `transaction.version`. The log has a record for it only if it is below the default.
pub const TRANSACTION_VERSION_FEATURE: &str = "transaction.version";
/// `metadata.version` 4.0-IV2: a cluster formatted with it has `transaction.version` 2.
const TRANSACTION_V2_IS_DEFAULT: i16 = 24;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct MetadataImage {
    /// Records applied so far; the next one has this offset.
    pub end_offset: i64,
    pub brokers: Map<BrokerId, BrokerRegistration>,
    /// The log directories of each broker, even of one that was unregistered since.
    pub directories: Map<BrokerId, Arc<BrokerDirectories>>,
    pub topics: Map<TopicId, Arc<str>>,
    /// Differs: Kafka forgets these names. Here they label what a deleted topic leaves behind, and stand in for the name
    /// in a Produce request that has one.
    pub deleted_topics: Map<TopicId, Arc<str>>,
    pub topic_ids: Map<Arc<str>, TopicId>,
    pub partitions: Map<TopicPartition, Arc<PartitionRegistration>>,
    /// The value of each dynamic setting, by resource and name.
    pub configs: Map<(ConfigResource, Arc<str>), Arc<str>>,
    pub features: Map<Arc<str>, i16>,
    /// The first id of the next block of producer ids.
    pub next_producer_id: i64,
}

impl MetadataImage {
    /// Applies the next record of the log.
    pub fn apply(&mut self, record: &MetadataRecord) {
        self.end_offset += 1;
        match record {
            MetadataRecord::RegisterBroker {
                broker,
                incarnation,
                broker_epoch,
                rack,
                directories,
                fenced,
                in_controlled_shutdown,
            } => {
                self.set_online_directories(*broker, directories);
                self.brokers.insert(
                    *broker,
                    BrokerRegistration {
                        incarnation: *incarnation,
                        broker_epoch: *broker_epoch,
                        rack: rack.clone(),
                        fenced: *fenced,
                        in_controlled_shutdown: *in_controlled_shutdown,
                    },
                );
            }
            MetadataRecord::UnregisterBroker { broker, .. } => {
                self.brokers.remove(broker);
            }
            MetadataRecord::BrokerRegistrationChange { broker, broker_epoch, fenced, in_controlled_shutdown } => {
                let Some(registration) = self.brokers.get_mut(broker) else {
                    return;
                };
                if registration.broker_epoch == *broker_epoch {
                    registration.fenced = fenced.unwrap_or(registration.fenced);
                    registration.in_controlled_shutdown =
                        in_controlled_shutdown.unwrap_or(registration.in_controlled_shutdown);
                }
            }
            MetadataRecord::BrokerDirectories { broker, online } => self.set_online_directories(*broker, online),
            MetadataRecord::Topic { topic, name } => {
                self.topics.insert(*topic, name.clone());
                self.topic_ids.insert(name.clone(), *topic);
            }
            MetadataRecord::Partition { partition, registration } => {
                self.partitions.insert(*partition, Arc::new(registration.clone()));
            }
            MetadataRecord::PartitionChange { partition, change } => {
                if let Some(registration) = self.partitions.get_mut(partition) {
                    *registration = Arc::new(registration.merge(change));
                    self.update_directories(*partition, change);
                }
            }
            MetadataRecord::RemoveTopic { topic } => {
                if let Some(name) = self.topics.remove(topic) {
                    self.topic_ids.remove(&name);
                    self.deleted_topics.insert(*topic, name.clone());
                    self.configs.retain(|(resource, _), _| *resource != ConfigResource::Topic(name.clone()));
                }
                self.partitions.retain(|partition, _| partition.topic != *topic);
            }
            MetadataRecord::Config { resource, name, value } => {
                let key = (resource.clone(), name.clone());
                match value {
                    Some(value) => self.configs.insert(key, value.clone()),
                    None => self.configs.remove(&key),
                };
            }
            MetadataRecord::ProducerIds { next_producer_id, .. } => self.next_producer_id = *next_producer_id,
            MetadataRecord::ClearElr { topic } => {
                let topic_id = topic.as_ref().and_then(|name| self.topic_ids.get(name)).copied();
                for (partition, registration) in &mut self.partitions {
                    let is_affected = topic.is_none() || topic_id == Some(partition.topic);
                    if is_affected && (!registration.elr.is_empty() || !registration.last_known_elr.is_empty()) {
                        let cleared = Arc::make_mut(registration);
                        cleared.elr.clear();
                        cleared.last_known_elr.clear();
                        cleared.partition_epoch = cleared.partition_epoch.next();
                    }
                }
            }
            MetadataRecord::NoOp | MetadataRecord::LeaderChange { .. } | MetadataRecord::Voters { .. } => {}
            MetadataRecord::FeatureLevel { name, level } => {
                self.features.insert(name.clone(), *level);
            }
        }
    }

    pub fn topic_name(&self, topic: TopicId) -> Option<&Arc<str>> {
        self.topics.get(&topic)
    }

    /// Whether the topic exists, and is one of Kafka's own.
    pub fn is_internal_topic(&self, topic: TopicId) -> bool {
        self.topic_name(topic).is_some_and(|name| is_internal_topic(name))
    }

    /// Whether the topic exists, and is not one of Kafka's own.
    pub fn is_user_topic(&self, topic: TopicId) -> bool {
        self.topic_name(topic).is_some_and(|name| !is_internal_topic(name))
    }

    /// For display: the name of a topic, even a deleted one.
    pub fn topic_label(&self, topic: TopicId) -> Option<&Arc<str>> {
        self.topic_name(topic).or_else(|| self.deleted_topics.get(&topic))
    }

    pub fn elr_enabled(&self) -> bool {
        self.features.get(ELR_FEATURE).is_some_and(|level| *level >= 1)
    }

    /// Level of `metadata.version`; 0 before the first record.
    pub fn metadata_version(&self) -> i16 {
        self.features.get(METADATA_VERSION_FEATURE).copied().unwrap_or(0)
    }

    pub fn transaction_version(&self) -> i16 {
        let default = if self.metadata_version() >= TRANSACTION_V2_IS_DEFAULT { 2 } else { 0 };
        self.features.get(TRANSACTION_VERSION_FEATURE).copied().unwrap_or(default)
    }

    pub fn is_active(&self, broker: BrokerId) -> bool {
        self.brokers.get(&broker).is_some_and(BrokerRegistration::is_active)
    }

    /// The settings of a topic: its own, else the cluster-wide default, else Kafka's.
    /// Source: ConfigurationControlManager.getTopicConfig.
    pub fn topic_config(&self, topic: TopicId) -> TopicConfig {
        self.topic_config_over(&mut self.settings_of(ConfigResource::Cluster), topic)
    }

    /// The settings of a topic's replicas on one broker, whose own defaults win over the cluster-wide ones.
    /// Source: DynamicLogConfig.updateLogsConfig.
    pub fn topic_config_on(&self, broker: BrokerId, topic: TopicId) -> TopicConfig {
        self.topic_config_over(&mut self.settings_for_broker(broker), topic)
    }

    fn topic_config_over(&self, defaults: &mut dyn Iterator<Item = (&str, &str)>, topic: TopicId) -> TopicConfig {
        let mut config = TopicConfig::default();
        let Some(name) = self.topic_name(topic) else {
            return config;
        };
        // The controller has validated the values, so setting one fails only if it is not a topic setting.
        for (setting, value) in defaults {
            if has_cluster_default(setting) {
                let _ = config.set_default(KafkaVersion::OLDEST, setting, value);
            }
        }
        for (setting, value) in self.settings_of(ConfigResource::Topic(name.clone())) {
            let _ = config.set_in(KafkaVersion::OLDEST, setting, value);
        }
        config
    }

    /// The dynamic settings of a broker: its own, else the cluster-wide default, else Kafka's.
    pub fn dynamic_broker_config(&self, broker: BrokerId) -> DynamicBrokerConfig {
        let mut config = DynamicBrokerConfig::default();
        for (setting, value) in self.settings_for_broker(broker) {
            let _ = config.set(setting, value);
        }
        config
    }

    /// A broker's static settings with the values that the metadata log has for them. `None` if it has none.
    pub fn reconfigured(&self, broker: BrokerId, config: &BrokerConfig) -> Option<BrokerConfig> {
        let mut changed = None;
        for (name, value) in self.settings_for_broker(broker) {
            if BrokerConfig::RECONFIGURABLE.iter().any(|setting| setting.name == name) {
                let _ = changed.get_or_insert_with(|| config.clone()).set(name, value);
            }
        }
        changed
    }

    /// The cluster-wide defaults, and then the broker's own settings, which win.
    fn settings_for_broker(&self, broker: BrokerId) -> impl Iterator<Item = (&str, &str)> {
        self.settings_of(ConfigResource::Cluster).chain(self.settings_of(ConfigResource::Broker(broker)))
    }

    /// The names and values that are stored for one resource, sorted by name.
    pub fn settings_of(&self, resource: ConfigResource) -> impl Iterator<Item = (&str, &str)> {
        let entries = self.configs.range((resource.clone(), Arc::default())..);
        entries.take_while(move |((owner, _), _)| *owner == resource).map(|((_, name), value)| (&**name, &**value))
    }

    /// `min(min.insync.replicas, assigned replicas)`.
    /// Source: Partition.effectiveMinIsr, ReplicationControlManager.getTopicEffectiveMinIsr.
    pub fn effective_min_insync_replicas(&self, partition: TopicPartition) -> i32 {
        let assigned = self.partitions.get(&partition).map_or(0, |p| p.replicas.len() as i32);
        self.topic_config(partition.topic).min_insync_replicas.min(assigned)
    }
}
