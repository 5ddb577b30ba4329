//! Every setting of Kafka 4.3 by name, including those that the engine lacks.
//!
//! `kafka.txt` is generated from Kafka's ConfigDefs. With it, stories and tools tell a setting that is not modelled from
//! a typing mistake.

mod check;

use std::sync::LazyLock;

use replication::base::cleanup::CleanupPolicy;
use replication::base::config::{
    Kind, MigrationPolicy, Setting, TopicConfig, broker_setting_name, has_cluster_default,
};

pub use self::check::{check, described, described_default};

/// What a setting configures in Kafka.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scope {
    /// The properties file of a broker or controller.
    Broker,
    /// A running broker, or all of them, through `kafka-configs`.
    Dynamic,
    Topic,
    Producer,
    Consumer,
    /// A single group, through `kafka-configs`.
    Group,
}

impl Scope {
    /// Its name in `kafka.txt`.
    pub fn word(self) -> &'static str {
        match self {
            Scope::Broker => "broker",
            Scope::Dynamic => "dynamic",
            Scope::Topic => "topic",
            Scope::Producer => "producer",
            Scope::Consumer => "consumer",
            Scope::Group => "group",
        }
    }

    /// Whether Kafka has a setting of this name here.
    pub fn has(self, name: &str) -> bool {
        match self {
            // Such a setting overrides another for one listener. Source: DynamicBrokerConfig.brokerConfigSynonyms.
            Scope::Broker | Scope::Dynamic if name.starts_with("listener.name.") => true,
            _ => scopes_of(name).is_some_and(|scopes| self.is_among(scopes)),
        }
    }

    /// The names of its settings, sorted.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        SETTINGS.iter().filter(move |(_, scopes)| self.is_among(scopes)).map(|(name, _)| *name)
    }

    fn is_among(self, scopes: &str) -> bool {
        scopes.split(' ').any(|word| word == self.word())
    }
}

/// Each name with its scopes, sorted by name.
static SETTINGS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let lines = include_str!("kafka.txt").lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(' ')).collect()
});

fn scopes_of(name: &str) -> Option<&'static str> {
    SETTINGS.binary_search_by_key(&name, |(name, _)| name).ok().map(|index| SETTINGS[index].1)
}

/// The names of all settings, sorted.
pub fn names() -> impl Iterator<Item = &'static str> {
    SETTINGS.iter().map(|(name, _)| *name)
}

/// Whether Kafka has a setting of this name in any scope.
pub fn exists(name: &str) -> bool {
    scopes_of(name).is_some() || Scope::Broker.has(name)
}

/// Whether Kafka has this topic setting, and the engine lacks it.
pub fn is_unmodelled_topic_setting(name: &str) -> bool {
    Scope::Topic.has(name) && !is_among(TopicConfig::SETTINGS, name)
}

pub fn is_among(settings: &[Setting], name: &str) -> bool {
    settings.iter().any(|setting| setting.name == name)
}

/// The values of a setting, if they are a fixed set.
pub fn choices(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Bool => &["true", "false"],
        Kind::Acks => &["0", "1", "all"],
        Kind::Isolation => &["read_uncommitted", "read_committed"],
        Kind::GroupProtocol => &["classic", "consumer"],
        Kind::Word(words) => words,
        Kind::CleanupPolicy => &CleanupPolicy::NAMES,
        Kind::MigrationPolicy => &MigrationPolicy::NAMES,
        Kind::OffsetReset => &["earliest", "latest", "none"],
        Kind::Millis { .. } | Kind::Int { .. } | Kind::Text | Kind::Replicas | Kind::Ratio => &[],
    }
}

/// kafka-console-producer's defaults, where they differ from the producer's. Source: ConsoleProducerOptions.
pub const CONSOLE_PRODUCER_DEFAULTS: [(&str, &str); 3] =
    [("retries", "3"), ("request.timeout.ms", "1500"), ("linger.ms", "1000")];

/// A broker setting that gives the default of a topic setting which the engine has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TopicDefault {
    pub name: &'static str,
    pub topic_setting: &'static str,
    /// The number of the topic setting's units in one of this setting's. Of several defaults for one topic setting,
    /// that with the smallest unit counts.
    pub unit: i64,
}

/// Source: ServerTopicConfigSynonyms.
pub fn topic_defaults() -> impl Iterator<Item = TopicDefault> {
    const MINUTE: i64 = 60_000;
    const HOUR: i64 = 60 * MINUTE;
    let with_default =
        TopicConfig::SETTINGS.iter().map(|setting| setting.name).filter(|name| has_cluster_default(name));
    let in_other_units = [
        ("log.retention.minutes", "retention.ms", MINUTE),
        ("log.retention.hours", "retention.ms", HOUR),
        ("log.roll.hours", "segment.ms", HOUR),
    ];
    let all = with_default.map(|name| (broker_setting_name(name), name, 1)).chain(in_other_units);
    all.map(|(name, topic_setting, unit)| TopicDefault { name, topic_setting, unit })
}

pub fn topic_default(name: &str) -> Option<TopicDefault> {
    topic_defaults().find(|default| default.name == name)
}
