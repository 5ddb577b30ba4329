//! The frameworks that build a producer from their own keys: which keys each passes on, and which of them wins.
//!
//! A *channel* is an outgoing channel of SmallRye, or an output binding of Spring Cloud Stream. Each has its own producer.

use super::key::Key;
use super::mention::squeeze;
use crate::delivery::RETRIES;
use crate::facts::ACKS;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Framework {
    /// SmallRye Reactive Messaging, which Quarkus uses.
    SmallRye,
    CloudStream,
    Connect,
    SpringBoot,
}
use Framework::*;

/// The producers that a key applies to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Target {
    All,
    /// The bindings of one of several binders. Its name is squeezed, like a channel's.
    Binder(String),
    Channel(String),
}

pub(super) const OUTGOING: &str = "mp.messaging.outgoing.";
pub(super) const STREAM: &str = "spring.cloud.stream.";
pub(super) const STREAMS_BINDER: &str = "spring.cloud.stream.kafka.streams.";

// The tables have what may precede a setting's name, in the spelling of `squeeze`, each with its precedence. `*` stands
// for a channel.

/// Source: ConnectorConfig.getOptionalValue and ConfigHelper.retrieveChannelConfiguration in SmallRye Reactive Messaging
/// 4.28; KafkaRuntimeConfigProducer in Quarkus 3.24.
const SMALLRYE: [(&str, u8); 3] = [("kafka", 0), (ANY_CONNECTOR, 1), ("mpmessagingoutgoing*", 2)];
const ANY_CONNECTOR: &str = "mpmessagingconnectorkafka";
/// Source: KafkaProperties.buildProducerProperties in Spring Boot 3.5. `BOOT_PRODUCER` has only acks and retries.
const SPRING_BOOT: [(&str, u8); 3] =
    [("springkafkaproperties", 1), (BOOT_PRODUCER, 2), ("springkafkaproducerproperties", 3)];
const BOOT_PRODUCER: &str = "springkafkaproducer";
/// The binder also takes Spring Boot's keys, and gives its own `required-acks` the lowest precedence.
/// Source: BindingUtils.createProducerConfigs and KafkaBinderConfigurationProperties.mergedProducerConfiguration in 4.3.
const CLOUD_STREAM: [(&str, u8); 5] = [
    ("springcloudstreamkafkabindertransactionproducerconfiguration", 0),
    ("springcloudstreamkafkabinderconfiguration", 4),
    ("springcloudstreamkafkabinderproducerproperties", 5),
    ("springcloudstreamkafkadefaultproducerconfiguration", 6),
    ("springcloudstreamkafkabindings*producerconfiguration", 7),
];
/// A connector's override leaves the worker's value in force for the others. Source: Worker.baseProducerConfigs.
const CONNECT: [(&str, u8); 2] = [("producer", 0), ("produceroverride", 0)];

/// In a variable, the name of a channel ends before one of these words.
const ATTRIBUTES: &str = "connector topic acks value key bootstrap retries enable delivery request destination producer \
    consumer group binder content contenttype";

impl Framework {
    pub const ALL: [Framework; 4] = [SmallRye, CloudStream, Connect, SpringBoot];

    /// Whether the key shows that the framework is in use.
    pub fn is_shown_by(self, key: &Key) -> bool {
        match self {
            SmallRye => key.name.starts_with(OUTGOING),
            CloudStream => key.name.starts_with(STREAM),
            Connect => ["config.storage.topic", "offset.storage.file.filename"].contains(&&*key.name),
            SpringBoot => key.name.starts_with("spring.kafka."),
        }
    }

    /// Whether the key is in the framework's own namespace, and so is none of the application's.
    pub fn owns(self, key: &Key) -> bool {
        match self {
            SmallRye => key.name.starts_with("mp.messaging.") || key.name.starts_with("quarkus."),
            Connect => key.name.starts_with("producer."),
            CloudStream | SpringBoot => self.is_shown_by(key),
        }
    }

    /// It replaces the Java producer's default with acks=1, even if idempotence is switched on.
    pub fn has_weak_acks(self) -> bool {
        matches!(self, SmallRye | CloudStream)
    }

    pub fn title(self) -> &'static str {
        match self {
            SmallRye => "SmallRye Reactive Messaging",
            CloudStream => "Spring Cloud Stream",
            Connect => "Kafka Connect",
            SpringBoot => "Spring Boot",
        }
    }

    pub fn word_for_channel(self) -> &'static str {
        if self == CloudStream { "binding" } else { "channel" }
    }

    /// The key to advise for a setting. `channel` is the name as the text writes it.
    pub fn key(self, setting: &str, channel: Option<&str>) -> String {
        match (self, channel) {
            (SmallRye, Some(channel)) => format!("{OUTGOING}{channel}.{setting}"),
            (SmallRye, None) => format!("mp.messaging.connector.smallrye-kafka.{setting}"),
            (CloudStream, _) if setting == ACKS => format!("{STREAM}kafka.binder.required-acks"),
            (CloudStream, _) => format!("{STREAM}kafka.binder.producer-properties.{setting}"),
            (Connect, _) => format!("producer.{setting}"),
            (SpringBoot, _) if matches!(setting, ACKS | RETRIES) => format!("spring.kafka.producer.{setting}"),
            (SpringBoot, _) => format!("spring.kafka.producer.properties.{setting}"),
        }
    }

    /// The name of the channel that the key configures, as it is written, and the rest of the key.
    pub fn channel_of(self, key: &Key) -> Option<(&str, &str)> {
        let rest = match self {
            SmallRye => key.name.strip_prefix(OUTGOING)?,
            CloudStream => key.name.strip_prefix(STREAM)?.trim_start_matches("kafka.").strip_prefix("bindings.")?,
            Connect | SpringBoot => return None,
        };
        let mut dots = rest.match_indices('.').map(|(at, _)| at);
        let is_attribute =
            |at: &usize| ATTRIBUTES.split(' ').any(|word| rest[at + 1..].split('.').next() == Some(word));
        let end = match key.is_variable {
            true => dots.find(is_attribute),
            false if rest.starts_with('"') => dots.find(|at| *at > 1 && rest[..*at].ends_with('"')),
            false => dots.next(),
        }?;
        // A setting with dots, as in `mp.messaging.outgoing.enable.idempotence`, names no channel.
        let is_name =
            !["enable", "delivery.timeout.ms", "request.timeout.ms"].iter().any(|it| [rest, &rest[..end]].contains(it));
        (is_name && rest[..end].contains(char::is_alphanumeric)).then(|| (&rest[..end], &rest[end + 1..]))
    }

    /// If the framework passes the key on as this setting: to which producers, and with which precedence.
    pub fn reach(self, key: &Key, setting: &str) -> Option<(Target, u8)> {
        let of_binder =
            key.name.strip_prefix("spring.cloud.stream.binders.").and_then(|it| it.split_once(".environment."));
        let (general, name) = match of_binder {
            Some((binder, name)) if self == CloudStream => (Target::Binder(squeeze(binder)), name),
            _ => (Target::All, key.name.as_str()),
        };
        if self == CloudStream && setting == ACKS && squeeze(name) == "springcloudstreamkafkabinderrequiredacks" {
            return Some((general, 0));
        }
        // Spring relaxes the spelling of its own keys, but a producer knows each setting by one name.
        let mut prefix = squeeze(name.strip_suffix(setting)?.strip_suffix('.')?);
        if prefix.starts_with("mpmessagingconnector") && prefix.ends_with("kafka") {
            prefix = ANY_CONNECTOR.into();
        }
        let tables: &[&[(&str, u8)]] = match self {
            SmallRye => &[&SMALLRYE],
            CloudStream => &[&SPRING_BOOT, &CLOUD_STREAM],
            Connect => &[&CONNECT],
            SpringBoot => &[&SPRING_BOOT],
        };
        let channel = self.channel_of(key).map(|(channel, _)| squeeze(channel));
        tables.iter().copied().flatten().find_map(|&(pattern, precedence)| match &channel {
            _ if pattern == BOOT_PRODUCER && !matches!(setting, ACKS | RETRIES) => None,
            Some(channel) => {
                (pattern.replace('*', channel) == prefix).then(|| (Target::Channel(channel.clone()), precedence))
            }
            None => (pattern == prefix).then(|| (general.clone(), precedence)),
        })
    }
}
