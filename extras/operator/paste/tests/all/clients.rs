//! Which client a producer's configuration is taken for, and what is read from it.

use paste::basis::Fact::{Acks, Client, Idempotence};

use crate::{DISTORTIONS, basis, layout, notes};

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

/// The producer's client, acks and idempotence.
fn producer(text: &str) -> String {
    [Client, Acks, Idempotence].map(|fact| layout(text).value(fact).to_string()).join(" ")
}

#[test]
fn a_python_dict_is_read_however_it_was_pasted() {
    for distort in DISTORTIONS {
        let text = distort(PYTHON);
        match text.trim_start().starts_with(['#', '/']) {
            // Code that is commented out sets nothing.
            true => assert_eq!(layout(&text).topics, [], "{text}"),
            false => assert_eq!(producer(&text), "librdkafka 1 false", "{text}"),
        }
    }
    assert_eq!(producer(PYTHON), "librdkafka 1 false");
    let read = layout(PYTHON);
    assert_eq!((read.warnings().count(), read.settings.get("message.max.bytes")), (0, None), "{}", notes(&read));
}

#[test]
fn a_library_is_known_by_its_own_names_and_has_its_own_defaults() {
    for (text, expected) in [
        ("Producer({'default.topic.config': {'request.required.acks': 1}})", "librdkafka 1 false"),
        ("p, err := kafka.NewProducer(&kafka.ConfigMap{\"acks\": 1}) // \"acks\": 0", "librdkafka 1 false"),
        ("acks=1\nsasl.username=me", "librdkafka 1 false"),
        ("partitioner=murmur2_random", "librdkafka all false"),
        ("var config = new ProducerConfig { Acks = Acks.None };", "librdkafka 0 false"),
        ("import confluent_kafka\nconf = {'transactional.id': 'shop'}", "librdkafka all true"),
        ("props.put(ProducerConfig.ACKS_CONFIG, \"-1\");", "java all true"),
        ("spring:\n  kafka:\n    producer:\n      retries: 3", "java all true"),
        ("spring.cloud.stream.bindings.send-out-0.destination=orders", "spring-cloud-stream 1 false"),
        (
            "mp.messaging.outgoing.a.key.serializer=org.apache.kafka.common.serialization.StringSerializer",
            "smallrye 1 false",
        ),
        ("from kafka import KafkaProducer", "kafka-python 1 false"),
        ("kafka-python==3.0.1\nfrom kafka import KafkaProducer", "kafka-python-3 all true"),
        ("p = AIOKafkaProducer(bootstrap_servers=a)", "aiokafka 1 false"),
        ("p = AIOKafkaProducer(bootstrap_servers=a, enable_idempotence=True)", "aiokafka all true"),
        ("p, err := sarama.NewSyncProducer(addresses, nil)", "sarama 1 false"),
        ("c.Producer.RequiredAcks = sarama.WaitForAll", "sarama all false"),
        ("client, err := kgo.NewClient(kgo.SeedBrokers(a))", "franz-go all true"),
        ("kgo.RequiredAcks(kgo.LeaderAck()),\nkgo.DisableIdempotentWrite(),", "franz-go 1 false"),
        ("w := &kafka.Writer{Topic: name}", "kafka-go 0 false"),
        ("w := &kafka.Writer{\nRequiredAcks: kafka.RequireOne,\n}", "kafka-go 1 false"),
        ("w := kafka.NewWriter(kafka.WriterConfig{})", "kafka-go-new-writer all false"),
        ("const { Kafka } = require('kafkajs')\nkafka.producer({ idempotent: true })", "kafkajs all true"),
    ] {
        assert_eq!(producer(text), expected, "{text}");
        assert_eq!(layout(text).warnings().next(), None, "{text}");
    }
}

#[test]
fn a_library_is_known_under_an_alias_and_not_by_shared_keys() {
    let aliased = "import (\n\tk \"github.com/segmentio/kafka-go\"\n)\nvar w = &k.Writer{}";
    assert_eq!((producer(aliased), layout(aliased).warnings().count()), ("kafka-go 0 false".into(), 0));
    assert_eq!(basis(&layout("spring.kafka.bootstrap-servers=k:9092"), &[Client]), "java (Assumed)");
    assert_eq!(producer("spring.cloud.stream.rabbit.bindings.a.producer.prefix=b\nlinger.ms=5"), "java all true");
    let callback = format!("{PYTHON}def send(on_delivery=None):").replace("'acks': 1,", "'acks': 'all',");
    assert_eq!(basis(&layout(&callback), &[Acks]), "all (Assumed)");
}

#[test]
fn an_initialiser_of_c_sharp_is_no_json() {
    let text = "var config = new ProducerConfig\n{\n    Acks = Acks.Leader,\n    LingerMs = 5,\n}";
    assert_eq!(producer(text), "librdkafka 1 false");
}

#[test]
fn syntax_names_no_library() {
    for text in [
        "acks=1\nsasl.mechanism=PLAIN\nmax.in.flight.requests.per.connection=1\npartitioner.class=a.B",
        "conf = {'acks': 1,\n'bootstrap_servers': 'a:9092'}",
        "{\n‘acks’: ‘1’,\n‘bootstrap.serv",
        "{\"bootstrap.servers\": \"a:9092\", \"acks\": \"1\"}",
        "self.conf['acks'] = 1",
        "'ACKS' : 1,",
        "acks=1\nKAFKA_SASL_USERNAME=me",
        "acks=1\n[2026-01-10 09:00:00,123] DEBUG Completed request:{\"request\":{\"acks\":-1}} (kafka.request.logger)",
    ] {
        assert_eq!(producer(text), "java 1 false", "{text}");
        assert!(notes(&layout(text)).contains("the input doesn't mention a library"), "{text}");
    }
}

#[test]
fn a_mention_without_a_firm_value_is_unknown() {
    for text in [
        "{'acks': ACKS}",
        "{'linger.ms': 5, 'acks': 'al",
        "acks=${ACKS:all}",
        "acks = 'all' if durable else 1",
        "we do not use acks=all",
        "never set acks=0",
        "kafka.NewWriter(kafka.WriterConfig{RequiredAcks: 0})",
    ] {
        assert_eq!(basis(&layout(text), &[Acks]), "all (Unknown)", "{text}");
        assert_eq!(layout(text).warnings().count(), 1, "{text}");
    }
    assert!(
        notes(&layout("{'linger.ms': 5, 'enable.idempotance': True}")).contains("did you mean enable.idempotence?")
    );
}
