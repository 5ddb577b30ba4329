//! Which client a producer's configuration is taken for, and what is read from it.

use crate::{DISTORTIONS, layout, notes};

const PYTHON: &str = "\
from confluent_kafka import KafkaError, Producer

conf: dict[str, str] = {
    'acks': 1,  # was 'acks': 'all'
    # 'acks': 0,
    'bootstrap.servers': 'a:9092,b:9092',
    \"sasl.password\": \"a#b\", \"enable.idempotence\": False,
    'message.max.bytes': 2000,
}
producer = Producer(conf)
";

/// The producer's settings as they were read.
fn producer(text: &str) -> String {
    Vec::from_iter(layout(text).producer.iter().map(|(name, value)| format!("{name}={value}"))).join(" ")
}

#[test]
fn a_python_dict_is_read_however_it_was_pasted() {
    for distort in DISTORTIONS {
        // In a text that is all comments, the setting that is commented out cannot be told from the others.
        let text = distort(&PYTHON.replace("    # 'acks': 0,\n", ""));
        assert_eq!(producer(&text), "acks=1 client=librdkafka enable.idempotence=false", "{text}");
    }
    assert_eq!(producer(PYTHON), "acks=1 client=librdkafka enable.idempotence=false");
    let read = layout(PYTHON);
    assert_eq!((read.warnings().count(), read.settings.get("message.max.bytes")), (0, None), "{}", notes(&read));
}

#[test]
fn librdkafka_is_recognised_in_a_part_of_its_configuration() {
    for text in [
        "{'acks': '1'}",
        "'ACKS' : 1,",
        "{\"bootstrap.servers\": \"a:9092\", \"acks\": \"1\"}",
        "{\n‘acks’: ‘1’,\n‘bootstrap.serv",
        "self.conf['acks'] = 1",
        "Producer({'default.topic.config': {'request.required.acks': 1}})",
        "p, err := kafka.NewProducer(&kafka.ConfigMap{\"acks\": 1}) // \"acks\": 0",
        "acks=1\nsasl.username=me",
        "acks=1\npartitioner=murmur2_random",
    ] {
        assert_eq!(producer(text), "acks=1 client=librdkafka", "{text}");
    }
}

#[test]
fn other_configurations_are_not_taken_for_librdkafka_s() {
    for text in [
        "acks=1\nsasl.mechanism=PLAIN\nmax.in.flight.requests.per.connection=1\npartitioner.class=a.B",
        "conf = {'acks': 1,\n'bootstrap_servers': 'a:9092'}",
        "acks=1\n[2026-01-10 09:00:00,123] DEBUG Completed request:{\"request\":{\"acks\":-1}} (kafka.request.logger)",
        "acks=1\ntopic_config = {'min.insync.replicas': '2'}",
    ] {
        assert_eq!(producer(text), "acks=1", "{text}");
        assert!(notes(&layout(text)).contains("The producer is Java's"), "{text}");
    }
}

#[test]
fn a_decisive_value_that_is_missing_or_misspelt_is_reported() {
    for (text, warning) in [
        ("{'acks': ACKS}", "the value of acks is not in the text"),
        ("{'linger.ms': 5, 'acks': 'al", "the value of acks is not in the text"),
        ("{'linger.ms': 5, 'enable.idempotance': True}", "did you mean enable.idempotence?"),
    ] {
        let warnings = String::from_iter(layout(text).warnings().map(ToString::to_string));
        assert!(warnings.contains(warning), "{text}: {warnings}");
    }
}
