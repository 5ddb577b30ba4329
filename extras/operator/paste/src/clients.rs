//! The libraries that producers are built on: the names by which each is recognised, its defaults and its constants.
//!
//! The engine models Java's producer and librdkafka's. Java's stands in for the others, with their acks and
//! idempotence.

use crate::delivery::{DELIVERY_TIMEOUT, JAVA_DELIVERY_TIMEOUT_MS, MESSAGE_TIMEOUT, RETRIES};
use crate::facts::{ACKS, IDEMPOTENCE};

pub const JAVA: &str = "java";
pub(crate) const JAVA_2: &str = "java-2";
pub(crate) const JAVA_3_0: &str = "java-3.0";
pub const LIBRDKAFKA: &str = "librdkafka";
pub const CONNECT: &str = "connect";
pub(crate) const SMALLRYE: &str = "smallrye";
const SARAMA: &str = "sarama";

#[derive(PartialEq, Eq, Debug)]
pub struct Library {
    /// As `--client` takes it.
    pub name: &'static str,
    /// As a sentence names it.
    pub title: &'static str,
    /// Versions and wrappers of one library share this. Of those that a text fits, the first in the table is taken.
    pub(crate) family: &'static str,
    pub acks: &'static str,
    /// By default, and with acks=all.
    pub is_idempotent: bool,
    /// A text uses the library if it has all words of one of these lists. No other library has them.
    pub(crate) marks: &'static [&'static [&'static str]],
    /// Its names for the values of acks.
    pub(crate) constants: &'static [(&'static str, &'static str)],
}

/// kafka-go's `NewWriter`, for which an acks of 0 means the default.
pub(crate) const KAFKA_GO_NEW_WRITER: &str = "kafka-go-new-writer";
pub(crate) const KAFKA_PYTHON: &str = "kafka-python";
pub(crate) const SPRING_CLOUD_STREAM: &str = "spring-cloud-stream";

/// What its wrappers and its older versions have too, unless they say otherwise. Source: ProducerConfig in 4.3.
const JAVA_CLIENT: Library = Library {
    name: JAVA,
    title: "the Java client",
    family: JAVA,
    acks: "all",
    is_idempotent: true,
    marks: &[],
    constants: &[],
};

pub static LIBRARIES: [Library; 15] = [
    // Source: KafkaBinderConfigurationProperties.requiredAcks. It sets only acks, and leaves idempotence to Java's producer.
    // `read/producer_keys.rs` knows this and the next by their channels.
    Library {
        name: SPRING_CLOUD_STREAM,
        title: "Spring Cloud Stream's Kafka binder before 5.0.2",
        acks: "1",
        ..JAVA_CLIENT
    },
    // Source: the outgoing attributes of the connector smallrye-kafka, which Quarkus uses.
    Library { name: SMALLRYE, title: "SmallRye Reactive Messaging", acks: "1", ..JAVA_CLIENT },
    // Source: Worker.baseProducerConfigs.
    Library {
        name: CONNECT,
        title: "Kafka Connect",
        is_idempotent: false,
        marks: &[
            &["config.storage.topic"],
            &["offset.storage.file.filename"],
            &["CONNECT_PRODUCER_"],
            &["producer.override."],
            &["kind: KafkaConnect", "spec.config.producer."],
        ],
        ..JAVA_CLIENT
    },
    // Source: the notable changes of Kafka 3.0.0; KIP-679. `read/client.rs` knows this and the next by their version.
    Library { name: JAVA_2, title: "the Java client before 3.0", acks: "1", is_idempotent: false, ..JAVA_CLIENT },
    // Source: ProducerConfig.idempotenceEnabled in 3.0.0; KAFKA-13598.
    Library { name: JAVA_3_0, title: "the Java client 3.0.0 or 3.1.0", is_idempotent: false, ..JAVA_CLIENT },
    // Spring Boot's KafkaProperties.Producer sets neither acks nor idempotence unless it is given.
    Library {
        marks: &[
            &["org.apache.kafka.clients.producer"],
            &["org.apache.kafka.common.serialization", "Serializer"],
            &["ProducerConfig.", "_CONFIG"],
            &["ProducerConfig values"],
            &["KafkaProducer<"],
            &["KafkaProducer["],
            &["KafkaTemplate"],
            &["spring.kafka.producer"],
            &["spring.kafka.bootstrap"],
            &["SPRING_KAFKA_PRODUCER"],
            &["SPRING_KAFKA_BOOTSTRAP"],
            &["kafka-console-producer"],
        ],
        ..JAVA_CLIENT
    },
    // Source: CONFIGURATION.md of librdkafka; the enum Acks of Confluent.Kafka. The wrappers for Python, Go, .NET,
    // Node, Rust and Ruby keep its defaults. `read/client.rs` also knows it by the names of its settings.
    Library {
        name: LIBRDKAFKA,
        title: "librdkafka",
        family: LIBRDKAFKA,
        acks: "all",
        is_idempotent: false,
        marks: &[
            &["confluent_kafka"],
            &["confluent-kafka-"],
            &["confluent-kafka=="],
            &["Confluent.Kafka"],
            &["confluentinc/kafka-javascript"],
            &["kafka.ConfigMap"],
            &["ProducerBuilder<"],
            &["new ProducerConfig", "BootstrapServers"],
            &[".BootstrapServers: ", ".Acks: "],
            &["__BootstrapServers", "__Acks"],
            &["Acks.All"],
            &["Acks.Leader"],
            &["Acks.None"],
            &["rdkafka"],
            &["Rdkafka"],
            &["RdKafka"],
            &["rd_kafka_"],
        ],
        constants: &[("Acks.None", "0"), ("Acks.Leader", "1"), ("Acks.All", "all")],
    },
    // Source: KafkaProducer.DEFAULT_CONFIG in 3.0.0.
    Library {
        name: "kafka-python-3",
        title: "kafka-python 3",
        family: "kafka-python",
        acks: "all",
        is_idempotent: true,
        marks: &[&["kafka-python==3"], &["kafka-python>=3"], &["kafka-python~=3"]],
        constants: &[],
    },
    // Source: KafkaProducer.DEFAULT_CONFIG in 2.0.2 and 2.3.3.
    Library {
        name: KAFKA_PYTHON,
        title: "kafka-python before 3.0",
        family: "kafka-python",
        acks: "1",
        is_idempotent: false,
        marks: &[
            &["from kafka import", "KafkaProducer"],
            &["KafkaProducer(", "bootstrap_servers"],
            &["kafka-python=="],
        ],
        constants: &[],
    },
    // Source: AIOKafkaProducer.__init__ in 0.15.0.
    Library {
        name: "aiokafka",
        title: "aiokafka",
        family: "aiokafka",
        acks: "1",
        is_idempotent: false,
        marks: &[&["AIOKafkaProducer"]],
        constants: &[],
    },
    // Source: NewConfig and the type RequiredAcks in 1.62.0.
    Library {
        name: SARAMA,
        title: "sarama",
        family: "sarama",
        acks: "1",
        is_idempotent: false,
        marks: &[
            &["sarama", ".Producer."],
            &["sarama.NewSyncProducer"],
            &["sarama.NewAsyncProducer"],
            &["sarama.WaitFor"],
        ],
        constants: &[("NoResponse", "0"), ("WaitForLocal", "1"), ("WaitForAll", "all")],
    },
    // Source: pkg/kgo/config.go in 1.22.4.
    Library {
        name: "franz-go",
        title: "franz-go",
        family: "franz-go",
        acks: "all",
        is_idempotent: true,
        marks: &[&["kgo."]],
        constants: &[("NoAck", "0"), ("LeaderAck", "1"), ("AllISRAcks", "all")],
    },
    // Source: Writer.RequiredAcks in 0.4.51. It has no idempotence.
    Library {
        name: "kafka-go",
        title: "kafka-go's Writer",
        family: "kafka-go",
        acks: "0",
        is_idempotent: false,
        marks: &[&["kafka.Writer{"], &["kafka.Writer {"], &["segmentio/kafka-go", ".Writer{"]],
        constants: &[("RequireNone", "0"), ("RequireOne", "1"), ("RequireAll", "all")],
    },
    // Source: NewWriter in 0.4.51.
    Library {
        name: KAFKA_GO_NEW_WRITER,
        title: "kafka-go's NewWriter",
        family: "kafka-go",
        acks: "all",
        is_idempotent: false,
        marks: &[&["kafka.WriterConfig"], &["segmentio/kafka-go", ".WriterConfig{"]],
        constants: &[],
    },
    // Source: src/producer/index.js and messageProducer.js in 2.2.4.
    Library {
        name: "kafkajs",
        title: "KafkaJS",
        family: "kafkajs",
        acks: "all",
        is_idempotent: false,
        marks: &[&["'kafkajs'"], &["\"kafkajs\""]],
        constants: &[],
    },
];

impl Library {
    pub fn named(name: &str) -> Option<&'static Library> {
        LIBRARIES.iter().find(|library| library.name == name)
    }

    /// The one that is assumed.
    pub fn java() -> &'static Library {
        Library::named(JAVA).expect("it is in the table")
    }

    /// Whether it retries until its delivery timeout unless `retries` is set. Other libraries give up after a few
    /// retries, or have done so in older releases.
    pub fn retries_by_default(&self) -> bool {
        matches!(self.family, JAVA | LIBRDKAFKA) && self.name != JAVA_2
    }

    /// Its default delivery timeout, or else that of Java's producer, which stands in for it. Kafka Connect and franz-go
    /// have no limit. The sources are those of the table.
    pub fn delivery_timeout_ms(&self) -> i64 {
        match self.name {
            LIBRDKAFKA => 300_000,
            CONNECT | "franz-go" => i32::MAX.into(),
            _ => JAVA_DELIVERY_TIMEOUT_MS,
        }
    }

    /// Whether it is built on one of the two producers that the engine has.
    pub fn is_simulated(&self) -> bool {
        matches!(self.family, JAVA | LIBRDKAFKA)
    }

    /// `Some` if it spends a retry on each connection that a dead leader refuses, unlike the engine's producers.
    /// Source: NewConfig, partitionProducer.dispatch and asyncProducer.retryBatch in sarama 1.62.0; read, not run.
    pub fn retry_budget(&self) -> Option<RetryBudget> {
        (self.name == SARAMA).then_some(RetryBudget { retries: 3, backoff_ms: 100 })
    }

    /// The line that gives the Java producer's `setting` this value in the library, if that is known. A value of acks or
    /// idempotence is always the safe one. The sources are those of the table.
    pub(crate) fn line(&self, setting: &str, value: &str) -> Option<String> {
        Some(match (self.name, self.family, setting) {
            (SMALLRYE | SPRING_CLOUD_STREAM | CONNECT, ..) => return None,
            (LIBRDKAFKA, _, DELIVERY_TIMEOUT) => format!("{MESSAGE_TIMEOUT}={value}"),
            _ if self.is_simulated() => format!("{setting}={value}"),
            (_, "kafka-python" | "aiokafka", ACKS) => "acks='all'".into(),
            (_, "kafka-python", RETRIES) => format!("retries={value}"),
            (_, "aiokafka", IDEMPOTENCE) => "enable_idempotence=True".into(),
            (SARAMA, _, ACKS) => "config.Producer.RequiredAcks = sarama.WaitForAll".into(),
            (SARAMA, _, RETRIES) => format!("config.Producer.Retry.Max = {value}"),
            ("franz-go", _, ACKS) => "kgo.RequiredAcks(kgo.AllISRAcks())".into(),
            ("kafka-go", _, ACKS) => "RequiredAcks: kafka.RequireAll".into(),
            _ => return None,
        })
    }
}

/// A library's defaults for its retries.
#[derive(Clone, Copy, Debug)]
pub struct RetryBudget {
    pub retries: i32,
    pub backoff_ms: i32,
}

/// The acks that a constant such as `sarama.WaitForAll` stands for.
pub(crate) fn acks_of_constant(written: &str) -> Option<&'static str> {
    let is_written =
        |constant: &str| written.strip_suffix(constant).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'));
    LIBRARIES
        .iter()
        .flat_map(|library| library.constants)
        .find(|(constant, _)| is_written(constant))
        .map(|(_, acks)| *acks)
}

/// For a constant such as `sarama.WaitForLocal`, the same library's constant for acks=all.
pub(crate) fn constant_for_acks_all(written: &str) -> Option<String> {
    LIBRARIES.iter().find_map(|library| {
        let package = library.constants.iter().find_map(|(constant, _)| written.strip_suffix(constant))?;
        let (constant, _) = library.constants.iter().find(|(_, acks)| *acks == "all")?;
        Some(format!("{package}{constant}"))
    })
}
