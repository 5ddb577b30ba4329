//! Recognises the configuration of a producer that is built on librdkafka: by the names of its settings, or because it
//! is written as a Python dict or a Go map. Java's producer is configured in neither way.
//!
//! Each line is read by itself, so a part of a dict means the same as the whole.

use super::{Reader, log, spelling, unread};
use crate::facts::{CLIENT, Form, LIBRDKAFKA};

/// How the names of settings begin that librdkafka has, and Java's producer and Kafka's brokers do not.
/// Source: CONFIGURATION.md of librdkafka.
const OWN_NAMES: [&str; 22] = [
    "api.version.request",
    "batch.num.messages",
    "broker.address.family",
    "broker.version.fallback",
    "compression.codec",
    "delivery.report.only.error",
    "enable.gapless.guarantee",
    "log.connection.close",
    "message.send.max.retries",
    "message.timeout.ms",
    "metadata.broker.list",
    "queue.buffering.",
    "request.required.acks",
    "sasl.mechanisms",
    "sasl.username",
    "socket.keepalive.enable",
    "socket.max.fails",
    "socket.nagle.disable",
    "ssl.ca.location",
    "statistics.interval.ms",
    "sticky.partitioning.linger.ms",
    "topic.metadata.",
];
/// Such names with which other settings begin too.
const WHOLE_OWN_NAMES: [&str; 3] = ["max.in.flight", "partitioner", "socket.timeout.ms"];
/// The names of a producer's settings that decide an answer.
const DECISIVE_NAMES: [&str; 3] = ["acks", "request.required.acks", "enable.idempotence"];
/// Other common names that both clients have.
const SHARED_NAMES: [&str; 6] =
    ["batch.size", "bootstrap.servers", "client.id", "delivery.timeout.ms", "linger.ms", "retries"];

/// What the source code in a paste has shown so far.
#[derive(Default)]
pub(super) struct SourceCode {
    /// It has a producer's settings, or creates a producer.
    has_producer: bool,
    /// It uses kafka-python or aiokafka, which are not built on librdkafka.
    has_other_client: bool,
}

/// `'name': value` in a dict, or `['name'] = value`.
struct Entry {
    name: String,
    /// `None` if it is cut off, or computed.
    value: Option<String>,
}

impl Reader {
    /// Takes the client to be librdkafka if only that has a setting of this name.
    pub(super) fn note_client_of(&mut self, setting: &str) {
        if is_own_name(setting) {
            self.facts.producer.insert(CLIENT.into(), LIBRDKAFKA.into());
        }
    }

    /// Reads a line of source code that imports or creates the client, or has some of its settings.
    pub(super) fn source_line(&mut self, text: &str) -> bool {
        if text.starts_with("from confluent_kafka") || text.starts_with("import confluent_kafka") {
            self.source_code.has_producer = true;
            return true;
        }
        if !text.contains(['\'', '"', '{', '(']) {
            return false;
        }
        // A broker's log of requests has their `acks` as JSON.
        if text.starts_with(|first: char| first == '[' || first.is_ascii_digit()) && log::is_entry(text) {
            return false;
        }
        let code = without_comment(text);
        self.source_code.has_other_client |= code.contains("bootstrap_servers") || code.contains("KafkaProducer(");
        let creates_client = regex!(r"\bProducer\(\s*(?:\{|[\w.]*\)|$)|\bConfigMap\{").is_match(code);
        let begins_dict = regex!(r"^[\w.]+(?:: [\w\[\], |]+)? *= *\{").is_match(code);
        let entries = entries(code);
        let is_producer_s = |Entry { name, .. }: &Entry| {
            is_own_name(name) || DECISIVE_NAMES.contains(&name.as_str()) || SHARED_NAMES.contains(&name.as_str())
        };
        let has_producer = creates_client || entries.iter().any(is_producer_s);
        self.source_code.has_producer |= has_producer;
        // A producer's `message.max.bytes` must not be taken for the brokers'.
        let is_size_limit = |entry: &Entry| entry.name == "message.max.bytes";
        let has_size_limit = self.source_code.has_producer && entries.iter().any(is_size_limit);
        if !has_producer && !begins_dict && !has_size_limit {
            return false;
        }
        entries.into_iter().filter(|entry| !is_size_limit(entry)).for_each(|entry| self.entry(entry));
        // An error that quotes the settings still has to be reported.
        creates_client || begins_dict || code.starts_with(['{', '\'', '"']) || !unread::is_error(code)
    }

    fn entry(&mut self, Entry { name, value }: Entry) {
        let is_decisive = DECISIVE_NAMES.contains(&name.as_str());
        let is_setting = is_decisive || is_own_name(&name) || name.contains('.');
        match value {
            None if is_decisive => self.unreadable(self.line, &format!("the value of {name} is not in the text")),
            Some(value) if is_setting || spelling::meant_setting(&name).is_some() => {
                self.facts.forms.insert(Form::Settings);
                self.set(name, value);
            }
            _ => self.note_client_of(&name),
        }
    }

    pub(super) fn end_source_code(&mut self) {
        if self.source_code.has_producer && !self.source_code.has_other_client {
            self.facts.producer.insert(CLIENT.into(), LIBRDKAFKA.into());
        }
    }
}

fn is_own_name(name: &str) -> bool {
    WHOLE_OWN_NAMES.contains(&name) || OWN_NAMES.iter().any(|start| name.starts_with(start))
}

/// The line up to a `#` or `//` outside quotes.
fn without_comment(text: &str) -> &str {
    let mut strings_and_signs = regex!(r#"'[^']*'|"[^"]*"|#|//"#).find_iter(text);
    strings_and_signs.find(|found| matches!(found.as_str(), "#" | "//")).map_or(text, |sign| &text[..sign.start()])
}

fn entries(code: &str) -> Vec<Entry> {
    let entry = regex!(concat!(
        r#"['"]([\w.]+)['"](?:\s*:|\]\s*=)\s*"#,
        r#"(?:'([^']*)'|"([^"]*)"|([+-]?\d[\d_]*|[Tt]rue|[Ff]alse)\b)?"#
    ));
    let entries = entry.captures_iter(code).map(|found| Entry {
        name: found[1].to_lowercase(),
        value: found.get(2).or(found.get(3)).or(found.get(4)).map(|value| value.as_str().trim().to_lowercase()),
    });
    entries.collect()
}
