//! The settings of a producer that is built on librdkafka, as those of Python, .NET, C and Go often are: their names,
//! defaults and bounds. `client::producer::librdkafka` has what this producer does differently.
//!
//! Source: CONFIGURATION.md and rdkafka_conf.c of librdkafka 2.16.

use super::config::{ProducerConfig, Setting, settings_without};
use super::time::Millis;

/// The name of the setting that chooses the client. Kafka itself has no such setting.
pub const CLIENT_SETTING: &str = "client";

/// The settings of `ProducerConfig` that Java's producer doesn't have.
const NOT_IN_JAVA: &[&str] = &[CLIENT_SETTING, "partitioner", "socket.timeout.ms"];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ClientLibrary {
    Java,
    Librdkafka,
}

impl ClientLibrary {
    pub const ALL: [ClientLibrary; 2] = [ClientLibrary::Java, ClientLibrary::Librdkafka];
    pub const NAMES: [&str; 2] = ["java", "librdkafka"];

    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }

    pub fn named(name: &str) -> Option<ClientLibrary> {
        Self::ALL.into_iter().find(|client| client.name() == name)
    }
}

/// The hash of a key, and with `Random` that records without a key are spread instead of hashed as an empty key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Partitioner {
    ConsistentRandom,
    Consistent,
    Murmur2Random,
    Murmur2,
    Fnv1aRandom,
    Fnv1a,
}

impl Partitioner {
    pub const ALL: [Partitioner; 6] =
        [Self::ConsistentRandom, Self::Consistent, Self::Murmur2Random, Self::Murmur2, Self::Fnv1aRandom, Self::Fnv1a];
    pub const NAMES: [&str; 6] =
        ["consistent_random", "consistent", "murmur2_random", "murmur2", "fnv1a_random", "fnv1a"];
}

/// A setting of librdkafka that is modelled.
#[derive(Clone, Copy, Debug)]
pub struct Property {
    /// Its name in `ProducerConfig`.
    pub setting: &'static str,
    /// Its name in librdkafka, and any alias.
    pub names: &'static [&'static str],
    /// `None` if it is that of `ProducerConfig`.
    pub default: Option<&'static str>,
    /// The least and the most of a number.
    pub bounds: Option<(i64, i64)>,
}

const INT: i64 = i32::MAX as i64;

const fn property(
    setting: &'static str,
    names: &'static [&'static str],
    default: Option<&'static str>,
    bounds: Option<(i64, i64)>,
) -> Property {
    Property { setting, names, default, bounds }
}

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
const SETUP_TIMEOUT: &str = "socket.connection.setup.timeout.ms";
const REBOOTSTRAP: &str = "metadata.recovery.rebootstrap.trigger.ms";

pub static PROPERTIES: &[Property] = &[
    property("acks", &["acks", "request.required.acks"], None, None),
    property("enable.idempotence", &["enable.idempotence"], Some("false"), None),
    property("partitioner", &["partitioner"], None, None),
    property("batch.size", &["batch.size"], Some("1000000"), Some((1, INT))),
    property("linger.ms", &["linger.ms", "queue.buffering.max.ms"], None, Some((0, 900_000))),
    property(IN_FLIGHT, &[IN_FLIGHT, "max.in.flight"], Some("1000000"), Some((1, 1_000_000))),
    property("max.request.size", &["message.max.bytes"], Some("1000000"), Some((1_000, 1_000_000_000))),
    property("request.timeout.ms", &["request.timeout.ms"], None, Some((1, 900_000))),
    property("socket.timeout.ms", &["socket.timeout.ms"], None, Some((10, 300_000))),
    property("delivery.timeout.ms", &["message.timeout.ms", "delivery.timeout.ms"], Some("300000"), Some((0, INT))),
    property("retries", &["retries", "message.send.max.retries"], None, Some((0, INT))),
    property("retry.backoff.ms", &["retry.backoff.ms"], None, Some((1, 300_000))),
    property("retry.backoff.max.ms", &["retry.backoff.max.ms"], None, Some((1, 300_000))),
    property("metadata.max.age.ms", &["topic.metadata.refresh.interval.ms"], None, Some((-1, 3_600_000))),
    property(REBOOTSTRAP, &[REBOOTSTRAP], None, Some((0, INT))),
    property(SETUP_TIMEOUT, &[SETUP_TIMEOUT], Some("30000"), Some((1_000, INT))),
    property("reconnect.backoff.ms", &["reconnect.backoff.ms"], Some("100"), Some((0, 3_600_000))),
    property("reconnect.backoff.max.ms", &["reconnect.backoff.max.ms"], Some("10000"), Some((0, 3_600_000))),
];

/// Common settings of librdkafka's producer that are not modelled, and that Java's producer does not have.
pub const NOT_MODELLED: &[&str] = &[
    "allow.auto.create.topics",
    "api.version.request",
    "batch.num.messages",
    "broker.address.family",
    "broker.version.fallback",
    "compression.codec",
    "compression.level",
    "delivery.report.only.error",
    "enable.gapless.guarantee",
    "log.connection.close",
    "metadata.broker.list",
    "queue.buffering.backpressure.threshold",
    "queue.buffering.max.kbytes",
    "queue.buffering.max.messages",
    "sasl.mechanisms",
    "sasl.password",
    "sasl.username",
    "socket.keepalive.enable",
    "socket.max.fails",
    "socket.nagle.disable",
    "ssl.ca.location",
    "ssl.certificate.location",
    "ssl.key.location",
    "statistics.interval.ms",
    "sticky.partitioning.linger.ms",
    "topic.metadata.propagation.max.ms",
    "topic.metadata.refresh.fast.interval.ms",
];

impl Property {
    /// The property with this name in librdkafka.
    pub fn named(name: &str) -> Option<&'static Property> {
        PROPERTIES.iter().find(|property| property.names.contains(&name))
    }

    /// A value as `ProducerConfig` takes it. librdkafka has more ways to write a truth value, switches the refresh of
    /// metadata off with -1 as with 0, and takes a `linger.ms` with a fraction, which is rounded up here.
    /// Source: rd_kafka_anyconf_set_prop.
    pub fn plain_value(&self, text: &str) -> String {
        match (self.setting, text.trim_ascii()) {
            ("enable.idempotence", "1" | "t" | "T") => "true".into(),
            ("enable.idempotence", "0" | "f" | "F") => "false".into(),
            ("metadata.max.age.ms", "-1") => "0".into(),
            ("linger.ms", number) => rounded_up(number).map_or_else(|| text.into(), |whole| whole.to_string()),
            _ => text.into(),
        }
    }

    /// The property for a setting of `ProducerConfig`; `None` if only Java's producer has the setting.
    pub fn of_setting(setting: &str) -> Option<&'static Property> {
        PROPERTIES.iter().find(|property| property.setting == setting)
    }
}

/// The next whole number at or above a decimal one such as `0.5`; `None` for any other text.
fn rounded_up(number: &str) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').filter(|_| number != ".")?;
    let whole: u32 = format!("0{whole}").parse().ok().filter(|_| fraction.bytes().all(|byte| byte.is_ascii_digit()))?;
    Some(u64::from(whole) + u64::from(fraction.bytes().any(|digit| digit != b'0')))
}

/// Whether librdkafka's producer has a setting of this name, and Java's has none.
pub fn is_own_name(name: &str) -> bool {
    let is_javas = ProducerConfig::JAVA_SETTINGS.iter().any(|setting| setting.name == name);
    NOT_MODELLED.contains(&name) || Property::named(name).is_some() && !is_javas
}

impl ProducerConfig {
    /// The settings that Java's producer has.
    pub const JAVA_SETTINGS: &[Setting] = {
        // A static, because a constant would be duplicated in each crate that reads it.
        static LIST: [Setting; ProducerConfig::SETTINGS.len() - NOT_IN_JAVA.len()] =
            settings_without(ProducerConfig::SETTINGS, NOT_IN_JAVA);
        &LIST
    };

    /// The defaults of a client.
    pub fn of_client(client: ClientLibrary) -> ProducerConfig {
        let mut config = ProducerConfig { client, ..ProducerConfig::default() };
        for property in PROPERTIES.iter().filter(|_| client == ClientLibrary::Librdkafka) {
            if let Some(default) = property.default {
                config.set(property.setting, default).expect("a default lies within its bounds");
            }
        }
        config
    }

    pub fn is_librdkafka(&self) -> bool {
        self.client == ClientLibrary::Librdkafka
    }

    /// The client's name for `delivery_timeout`.
    pub fn delivery_timeout_setting(&self) -> &'static str {
        if self.is_librdkafka() { "message.timeout.ms" } else { "delivery.timeout.ms" }
    }

    /// How long the producer waits for a response, and the setting that says so.
    pub fn response_timeout(&self) -> (Millis, &'static str) {
        match self.client {
            ClientLibrary::Java => (self.request_timeout, "request.timeout.ms"),
            ClientLibrary::Librdkafka => (self.socket_timeout, "socket.timeout.ms"),
        }
    }

    /// What has to be written to get this configuration: the client unless it is Java's, and the settings that differ
    /// from that client's defaults, by its names.
    pub fn explicit_settings(&self) -> Vec<(&'static str, String)> {
        let defaults = ProducerConfig::of_client(self.client);
        let mut written = Vec::from_iter(self.is_librdkafka().then(|| (CLIENT_SETTING, self.client.name().into())));
        for setting in Self::SETTINGS {
            let name = match self.is_librdkafka() {
                true => Property::of_setting(setting.name).map(|property| property.names[0]),
                false => Some(setting.name),
            };
            let value = self.get(setting.name).filter(|value| Some(value) != defaults.get(setting.name).as_ref());
            written.extend(name.zip(value));
        }
        written
    }
}
