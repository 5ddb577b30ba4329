//! The two kinds of coordinator, and where each keeps its state.
//!
//! A group or a transactional id hashes to one partition of an internal topic. The leader of that partition is its
//! coordinator.
//!
//! Source: FindCoordinatorRequest.CoordinatorType, GroupCoordinatorService.partitionFor,
//! TransactionStateManager.partitionFor.

use super::config::BrokerConfig;
use super::id::java_hash;

pub const OFFSETS_TOPIC: &str = "__consumer_offsets";
pub const TRANSACTION_STATE_TOPIC: &str = "__transaction_state";

/// Source: Topic.isInternal.
pub fn is_internal_topic(name: &str) -> bool {
    matches!(name, OFFSETS_TOPIC | TRANSACTION_STATE_TOPIC | "__share_group_state")
}

/// Kafka creates both topics with this setting. Tools print it; nothing here compresses a log.
pub const INERT_TOPIC_SETTING: &str = "compression.type";

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum CoordinatorType {
    Group,
    Transaction,
}

impl CoordinatorType {
    pub const ALL: [CoordinatorType; 2] = [CoordinatorType::Group, CoordinatorType::Transaction];

    pub fn topic(self) -> &'static str {
        match self {
            CoordinatorType::Group => OFFSETS_TOPIC,
            CoordinatorType::Transaction => TRANSACTION_STATE_TOPIC,
        }
    }

    pub fn of_topic(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.topic() == name)
    }

    /// Differs: always the configured number. A Kafka broker that finds the topic at its start counts its partitions.
    pub fn partition_count(self, config: &BrokerConfig) -> i32 {
        match self {
            CoordinatorType::Group => config.offsets_topic_partitions,
            CoordinatorType::Transaction => config.transaction_log_partitions,
        }
    }

    /// The number of the partition that `key`, a group id or a transactional id, hashes to.
    pub fn partition_for(self, key: &str, config: &BrokerConfig) -> i32 {
        // Like Kafka's Utils.abs, this maps `i32::MIN` to 0.
        java_hash(key).checked_abs().unwrap_or(0) % self.partition_count(config)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_group_lives_in_the_partition_of_its_java_hash() {
        // A group's name, and its partition when the topic has 50, 10 and 3. "polygenelubricants" hashes to `i32::MIN`.
        let cases = [
            ("", [0, 0, 0]),
            ("a", [47, 7, 1]),
            ("foo", [24, 4, 0]),
            ("my-group", [12, 2, 0]),
            ("test-group", [12, 2, 2]),
            ("orders", [31, 1, 0]),
            ("console-consumer-12345", [6, 6, 0]),
            ("polygenelubricants", [0, 0, 0]),
            ("Straße", [22, 2, 2]),
        ];
        for (group, expected) in cases {
            let configs = [50, 10, 3].map(|n| BrokerConfig { offsets_topic_partitions: n, ..BrokerConfig::default() });
            assert_eq!(configs.map(|config| CoordinatorType::Group.partition_for(group, &config)), expected, "{group}");
        }
    }
}
