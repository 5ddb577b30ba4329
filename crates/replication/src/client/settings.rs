//! The settings that producer and consumer share, under the same names in both configurations.

use crate::base::config::{ConsumerConfig, ProducerConfig};
use crate::base::time::Millis;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ClientSettings {
    pub request_timeout: Millis,
    /// The setting that `request_timeout` comes from.
    pub request_timeout_setting: &'static str,
    /// Java's producer notices that timeout only when it wakes, which `network/sleep.rs` describes.
    pub sleeps: bool,
    pub retry_backoff: Millis,
    pub retry_backoff_max: Millis,
    pub reconnect_backoff: Millis,
    pub reconnect_backoff_max: Millis,
    pub connection_setup_timeout: Millis,
    pub connection_setup_timeout_max: Millis,
    /// Unlimited if librdkafka's periodic refresh is switched off.
    pub metadata_max_age: Millis,
    /// Unlimited in a consumer, which keeps the metadata of its assigned topics, and in librdkafka.
    pub metadata_max_idle: Millis,
    /// `metadata.recovery.rebootstrap.trigger.ms`: how long without metadata before the bootstrap list is used again.
    pub rebootstrap_trigger: Millis,
    /// `max.in.flight.requests.per.connection`; 100 in a consumer.
    pub max_in_flight: i32,
    /// librdkafka keeps a topic's leaders and their epochs when the topic is reported missing, or comes back with another
    /// id. Source: rd_kafka_topic_metadata_update, rd_kafka_toppar_leader_update; observed on 2.16.2.
    pub keeps_topics_by_name: bool,
    /// librdkafka's way to open connections, which `network/sparse.rs` describes.
    pub has_sparse_connections: bool,
    /// A consumer's `allow.auto.create.topics`. Java's producer cannot switch it off.
    pub allows_auto_topic_creation: bool,
}

impl From<&ProducerConfig> for ClientSettings {
    fn from(config: &ProducerConfig) -> Self {
        let never_refreshes = config.is_librdkafka() && config.metadata_max_age == Millis(0);
        ClientSettings {
            request_timeout: config.response_timeout().0,
            request_timeout_setting: config.response_timeout().1,
            sleeps: !config.is_librdkafka(),
            retry_backoff: config.retry_backoff,
            retry_backoff_max: config.retry_backoff_max,
            reconnect_backoff: config.reconnect_backoff,
            reconnect_backoff_max: config.reconnect_backoff_max,
            connection_setup_timeout: config.connection_setup_timeout,
            connection_setup_timeout_max: config.connection_setup_timeout_max,
            metadata_max_age: if never_refreshes { Millis::FOREVER } else { config.metadata_max_age },
            metadata_max_idle: if config.is_librdkafka() { Millis::FOREVER } else { config.metadata_max_idle },
            rebootstrap_trigger: config.metadata_recovery_rebootstrap_trigger,
            max_in_flight: config.max_in_flight,
            keeps_topics_by_name: config.is_librdkafka(),
            has_sparse_connections: config.is_librdkafka(),
            allows_auto_topic_creation: true,
        }
    }
}

impl From<&ConsumerConfig> for ClientSettings {
    fn from(config: &ConsumerConfig) -> Self {
        ClientSettings {
            request_timeout: config.request_timeout,
            request_timeout_setting: "request.timeout.ms",
            sleeps: false,
            retry_backoff: config.retry_backoff,
            retry_backoff_max: config.retry_backoff_max,
            reconnect_backoff: config.reconnect_backoff,
            reconnect_backoff_max: config.reconnect_backoff_max,
            connection_setup_timeout: config.connection_setup_timeout,
            connection_setup_timeout_max: config.connection_setup_timeout_max,
            metadata_max_age: config.metadata_max_age,
            metadata_max_idle: Millis::FOREVER,
            rebootstrap_trigger: config.metadata_recovery_rebootstrap_trigger,
            max_in_flight: 100,
            keeps_topics_by_name: false,
            has_sparse_connections: false,
            allows_auto_topic_creation: config.allow_auto_create_topics,
        }
    }
}
