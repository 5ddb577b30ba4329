//! Every setting of Kafka 4.3 is known by name: it works, is converted, or is called not modelled.

use kafka_settings::{self as settings, Scope};
use kafka_tools::TOOLS;
use replication::base::config::{
    BrokerConfig, ConsumerConfig, ControllerConfig, DIRTY_EXPIRY, DynamicBrokerConfig, ProducerConfig, TopicConfig,
};
use scenario::language::error::{Code, StoryError};
use scenario::runner::run;
use scenario::story::Story;

const START: &str = "cluster brokers=1\ntopic t assignment=1\nproducer p\nconsumer c\n";

/// A story that is one `cluster` line, or `START` and another line.
fn parse(line: &str) -> Result<Story, StoryError> {
    Story::parse(&if line.starts_with("cluster") { line.into() } else { format!("{START}{line}") }, TOOLS)
}

fn remarks(line: &str) -> Vec<String> {
    parse(line).unwrap().remarks().iter().map(ToString::to_string).collect()
}

/// The settings of a topic that has none of its own, in a cluster that was started with these.
fn topic_config(settings: &str) -> TopicConfig {
    let runner = run(&parse(&format!("cluster brokers=1 {settings}\ntopic t assignment=1")).unwrap()).unwrap();
    let cluster = &runner.history.world().cluster;
    cluster.metadata().unwrap().topic_config(cluster.partition_named("t", 0).unwrap().topic)
}

#[test]
fn the_lists_are_as_long_as_the_config_defs_of_4_3_1() {
    let scopes = [Scope::Broker, Scope::Dynamic, Scope::Topic, Scope::Producer, Scope::Consumer, Scope::Group];
    assert_eq!(scopes.map(|scope| scope.names().count()), [360, 102, 34, 113, 116, 17]);
    assert!(settings::names().is_sorted());
}

#[test]
fn every_setting_of_the_engine_is_one_of_kafka() {
    // These are chosen when a cluster is installed and formatted.
    let features = ["kafka", "metadata.version", "eligible.leader.replicas.version", "transaction.version"];
    for (scope, list) in [
        (Scope::Broker, BrokerConfig::SETTINGS),
        (Scope::Broker, ControllerConfig::SETTINGS),
        (Scope::Dynamic, DynamicBrokerConfig::SETTINGS),
        (Scope::Topic, TopicConfig::SETTINGS),
        (Scope::Producer, ProducerConfig::JAVA_SETTINGS),
        (Scope::Consumer, ConsumerConfig::SETTINGS),
    ] {
        for setting in list {
            let name = setting.name;
            assert!(scope.has(name) || features.contains(&name) || name == DIRTY_EXPIRY, "{name}");
        }
    }
    assert!(settings::topic_defaults().all(|default| Scope::Broker.has(default.name)));
}

/// The comparisons with Kafka's definitions leave out the choice of the client, and two settings of librdkafka.
#[test]
fn the_settings_that_java_s_producer_lacks_are_none_of_its_definitions() {
    let is_java_s = |name: &&str| ProducerConfig::JAVA_SETTINGS.iter().any(|setting| setting.name == *name);
    let names = ProducerConfig::SETTINGS.iter().map(|setting| setting.name);
    let others = Vec::from_iter(names.filter(|name| !is_java_s(name)));
    assert_eq!(others, ["client", "partitioner", "socket.timeout.ms"]);
    for name in others {
        assert!(!Scope::Producer.has(name), "{name}");
        assert!(parse(&format!("console-producer shell {name}=100")).is_err(), "{name}");
    }
    assert!(parse("producer q socket.timeout.ms=100").is_err() && parse("producer q partitioner=murmur2").is_err());
    assert!(!settings::exists("kafka"));
}

#[test]
fn each_setting_is_accepted_by_the_line_that_starts_its_owner() {
    for (scope, start) in [
        (Scope::Broker, "cluster brokers=1"),
        (Scope::Topic, "topic u"),
        (Scope::Topic, "config topic t"),
        (Scope::Producer, "producer q"),
        (Scope::Consumer, "consumer d"),
    ] {
        // Racks are given with `racks=`.
        for name in scope.names().filter(|name| *name != "broker.rack") {
            // A setting that works may reject this value, but not its name.
            let code = parse(&format!("{start} {name}=1")).err().map(|error| error.code);
            assert_ne!(code, Some(Code::UnknownKey), "{start} {name}");
        }
    }
}

#[test]
fn on_any_other_line_the_error_says_where_a_setting_belongs() {
    for start in ["topic u", "config cluster", "config broker b1", "producer q", "consumer d", "crash b1"] {
        for name in settings::names() {
            let Err(error) = parse(&format!("{start} {name}=1")) else { continue };
            let is_placed =
                ["belongs on", "the topic setting is", "per-group"].iter().any(|it| error.expected.contains(it));
            assert!(error.code != Code::UnknownKey || is_placed, "{start} {name}: {error}");
            let (command, _) = start.rsplit_once(' ').filter(|_| start != "config cluster").unwrap_or((start, ""));
            assert!(!error.expected.contains(&format!("a `{command}` line")), "{start} {name}: {error}");
        }
    }
}

#[test]
fn errors_name_the_right_line_or_the_right_spelling() {
    for (line, expected) in [
        ("topic u log.retention.hours=1", "this is a broker setting; the topic setting is retention.ms"),
        ("config cluster log.retention.hours=1", "this setting belongs on a `cluster` line"),
        ("config cluster log.dir=/a", "this setting belongs on a `cluster` line, and is not modelled"),
        ("produce t a linger.ms=0", "this setting belongs on a `producer` line"),
        ("consumer d consumer.session.timeout.ms=50000", "per-group settings are not modelled"),
        ("topic u cleanup.polcy=delete", "did you mean `cleanup.policy`?"),
        ("cluster brokers=1 broker.rack=a", "give it with racks="),
    ] {
        assert_eq!(parse(line).unwrap_err().expected, expected, "{line}");
    }
}

#[test]
fn a_setting_that_is_not_modelled_gets_a_remark_and_changes_nothing() {
    assert_eq!(
        remarks("topic u Flush.Ms = 1 Cleanup.Policy = compact, delete retention.ms=5 remote.storage.enable=true"),
        ["line 5, column 9: not modelled: flush.ms, remote.storage.enable; this has no effect here"]
    );
    assert_eq!(remarks("cluster brokers=1 listener.name.a.ssl.keystore.type=PEM log.retention.hours=1").len(), 1);
    assert!(remarks("producer q linger.ms=1").is_empty());
    let digest = |text: &str| run(&Story::parse(text, TOOLS).unwrap()).unwrap().history.world().state_digest();
    assert_eq!(
        digest(
            "cluster brokers=1 num.io.threads=16 num.replica.fetchers=4\ntopic t preallocate=true as=made\n\
             producer p send.buffer.bytes=1\nconfig topic t compression.type=lz4\nconfig producer p client.id=a"
        ),
        digest("cluster brokers=1\ntopic t as=made\nproducer p")
    );
}

/// Source: KafkaConfig.logRetentionTimeMillis, logRollTimeMillis, validateValues.
#[test]
fn defaults_for_topics_are_converted() {
    for (settings, millis) in [
        ("log.retention.hours=1", 3_600_000),
        ("log.retention.hours=1 log.retention.minutes=2", 120_000),
        ("log.retention.ms=7 log.retention.minutes=2", 7),
        ("log.retention.hours=-2", -1),
    ] {
        assert_eq!(topic_config(settings).retention_ms.0, millis, "{settings}");
    }
    let config = topic_config("log.roll.hours=2 message.max.bytes=100 min.insync.replicas=2 controllers=3");
    assert_eq!((config.segment_ms.0, config.max_message_bytes, config.min_insync_replicas), (7_200_000, 100, 2));
    for (setting, code) in [
        ("log.retention.hours=0", Code::OutOfBounds),
        ("log.roll.hours=-1", Code::OutOfBounds),
        ("log.retention.hours=2147483648", Code::OutOfBounds),
        ("log.retention.hours=1h", Code::BadValue),
        ("log.segment.bytes=1000", Code::OutOfBounds),
    ] {
        assert_eq!(parse(&format!("cluster brokers=1 {setting}")).unwrap_err().code, code, "{setting}");
    }
}

/// Kafka 4.3.1 rejects the first of these commands, and so does the console (`kafka_checks_session.txt`).
#[test]
fn a_story_with_a_flag_on_the_wrong_side_of_a_subcommand_plays_with_a_remark() {
    let wrong = "kafka-metadata-quorum describe --status --bootstrap-server localhost:9092";
    let right = "kafka-metadata-quorum --bootstrap-server localhost:9092 describe --status";
    let printed = |line| run(&parse(line).unwrap()).unwrap().executed.last().unwrap().printed.clone().unwrap();
    assert_eq!(printed(wrong), printed(right));
    let [remark] = &remarks(wrong)[..] else { panic!("expected one remark") };
    assert!(remark.contains("--bootstrap-server") && remark.contains("it belongs before describe"), "{remark}");
    assert!(remarks(right).is_empty());
}
