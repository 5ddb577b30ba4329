//! The topics in which Kafka keeps its own state, and the settings that size them.

use crate::facts::TRANSACTION_SETTINGS;

#[derive(PartialEq, Eq, Debug)]
pub struct InternalTopic {
    /// As a sentence names it.
    pub name: &'static str,
    /// What it stores, worded to be the object of a sentence.
    pub contents: &'static str,
    pub copies_setting: &'static str,
    /// `None` if it has the brokers' `min.insync.replicas`.
    pub minimum_setting: Option<&'static str>,
    /// A worker of Kafka Connect has the settings, and not the brokers.
    pub is_of_connect: bool,
}

/// Source: GroupCoordinatorConfig.
pub static OFFSETS: InternalTopic = InternalTopic {
    name: "__consumer_offsets",
    contents: "a group's committed offset",
    copies_setting: "offsets.topic.replication.factor",
    minimum_setting: None,
    is_of_connect: false,
};

/// Source: TransactionLogConfig.
pub static TRANSACTIONS: InternalTopic = InternalTopic {
    name: "__transaction_state",
    contents: "the decision to commit a transaction",
    copies_setting: TRANSACTION_SETTINGS[0],
    minimum_setting: Some(TRANSACTION_SETTINGS[1]),
    is_of_connect: false,
};

const fn of_connect(name: &'static str, contents: &'static str, copies_setting: &'static str) -> InternalTopic {
    InternalTopic { name, contents, copies_setting, minimum_setting: None, is_of_connect: true }
}

/// Those that have no `Fact`. By default, each has three replicas.
/// Source: ShareCoordinatorConfig, TopicBasedRemoteLogMetadataManagerConfig, DistributedConfig.
pub static OTHERS: [InternalTopic; 5] = [
    InternalTopic {
        name: "__share_group_state",
        contents: "a share group's acknowledgement",
        copies_setting: "share.coordinator.state.topic.replication.factor",
        minimum_setting: Some("share.coordinator.state.topic.min.isr"),
        is_of_connect: false,
    },
    InternalTopic {
        name: "__remote_log_metadata",
        contents: "the location of a tiered segment",
        copies_setting: "remote.log.metadata.topic.replication.factor",
        minimum_setting: Some("remote.log.metadata.topic.min.isr"),
        is_of_connect: false,
    },
    of_connect("Kafka Connect's config topic", "a connector's configuration", "config.storage.replication.factor"),
    of_connect("Kafka Connect's offset topic", "a source connector's offset", "offset.storage.replication.factor"),
    of_connect("Kafka Connect's status topic", "a connector's status", "status.storage.replication.factor"),
];

impl InternalTopic {
    pub(crate) fn settings(&self) -> impl Iterator<Item = &'static str> + use<> {
        [self.copies_setting].into_iter().chain(self.minimum_setting)
    }
}
