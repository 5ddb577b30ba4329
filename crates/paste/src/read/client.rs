//! Recognises the configuration of a producer that is built on librdkafka: by the names of its settings, or because it
//! is a Python dict for `confluent_kafka`.

use super::Reader;
use crate::facts::{CLIENT, Form, LIBRDKAFKA};

/// How the names of settings begin that librdkafka has, and Java's producer and Kafka's brokers do not.
const OWN_NAMES: [&str; 14] = [
    "api.version.request",
    "batch.num.messages",
    "delivery.report.only.error",
    "enable.gapless.guarantee",
    "message.send.max.retries",
    "message.timeout.ms",
    "metadata.broker.list",
    "queue.buffering.",
    "request.required.acks",
    "socket.keepalive.enable",
    "ssl.ca.location",
    "statistics.interval.ms",
    "sticky.partitioning.linger.ms",
    "topic.metadata.",
];

impl Reader {
    /// Takes the client to be librdkafka if only that has a setting of this name.
    pub(super) fn note_client_of(&mut self, setting: &str) {
        if setting == "max.in.flight" || OWN_NAMES.iter().any(|start| setting.starts_with(start)) {
            self.note_librdkafka();
        }
    }

    fn note_librdkafka(&mut self) {
        self.facts.producer.insert(CLIENT.into(), LIBRDKAFKA.into());
    }

    /// Reads a line of Python that imports the client, or has a dict of its settings or a part of one.
    pub(super) fn python_line(&mut self, text: &str) -> bool {
        if !text.contains(['\'', '"', '{', '(']) && !text.contains("confluent_kafka") {
            return false;
        }
        // Other Python clients take keyword arguments with underscores, and JSON has no single quotes.
        let is_python =
            regex!(r"\bconfluent_kafka\b|\bProducer\(\s*(?:\{|\w*\)|$)|^\w+ *= *\{|'bootstrap\.servers' *:")
                .is_match(text);
        let entry =
            regex!(r#"['"](acks|partitioner|retries|[a-z]+(?:\.[a-z]+)+)['"] *: *(?:'([^']*)'|"([^"]*)"|([\w.+-]+))"#);
        if !is_python && !self.is_in_python_dict {
            return false;
        }
        self.is_in_python_dict = !text.contains('}') && (self.is_in_python_dict || text.contains('{'));
        let entries = Vec::from_iter(entry.captures_iter(text));
        if entries.iter().any(|found| found[1].contains('.'))
            || regex!(r"\bconfluent_kafka\b|\bProducer\(").is_match(text)
        {
            self.note_librdkafka();
        }
        for found in &entries {
            self.facts.forms.insert(Form::Settings);
            let value = found.get(2).or(found.get(3)).or(found.get(4)).map_or("", |value| value.as_str());
            // A producer's `message.max.bytes` must not be taken for the brokers'.
            if &found[1] != "message.max.bytes" {
                self.set(found[1].into(), value.to_lowercase());
            }
        }
        is_python || !entries.is_empty()
    }
}
