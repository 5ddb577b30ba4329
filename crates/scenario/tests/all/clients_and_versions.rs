//! `client=librdkafka` and `kafka=`: the names, defaults and rejections of a story's lines. What these producers and
//! brokers do is compared with recordings, in the crate `lab`.

use kafka_tools::TOOLS;
use replication::base::config::ProducerConfig;
use scenario::rebuild::{with_controllers, with_setting};
use scenario::runner::run;
use scenario::story::Story;

fn producer(settings: &str) -> ProducerConfig {
    let story = Story::parse(&format!("cluster brokers=1\nproducer p {settings}"), TOOLS).unwrap();
    story.declared.producer("p", story.lines[0].at).unwrap().clone()
}

fn rejection(text: &str) -> String {
    Story::parse(text, TOOLS).expect_err(text).expected.clone()
}

/// Source: CONFIGURATION.md of librdkafka.
#[test]
fn librdkafka_has_its_own_defaults_and_names() {
    let config = producer("client=librdkafka");
    assert!(!config.enable_idempotence);
    assert_eq!((config.delivery_timeout.0, config.max_in_flight, config.batch_size), (300_000, 1_000_000, 1_000_000));
    assert_eq!(
        producer("Request.Required.Acks = 1 message.send.max.retries=3 message.timeout.ms=900 client=LibRdKafka"),
        producer("client=librdkafka acks=1 retries=3 delivery.timeout.ms=900")
    );
    assert_eq!(producer("client=librdkafka enable.idempotence=true").max_in_flight, 5);
}

#[test]
fn the_explicit_settings_of_a_producer_give_that_producer_again() {
    for settings in [
        "acks=1",
        "client=librdkafka enable.idempotence=true message.timeout.ms=120000 batch.size=16384",
        "client=librdkafka message.max.bytes=2000 topic.metadata.refresh.interval.ms=5 message.timeout.ms=0",
    ] {
        let config = producer(settings);
        let written = config.explicit_settings().into_iter().map(|(name, value)| format!(" {name}={value}"));
        assert_eq!(producer(&String::from_iter(written)), config, "{settings}");
    }
}

/// The messages in backticks are those of librdkafka 2.16.
#[test]
fn librdkafka_rejects_what_the_real_one_rejects() {
    for (settings, expected) in [
        ("enable.idempotence=true acks=1", "`acks` must be set to `all` when `enable.idempotence` is true"),
        ("enable.idempotence=true retries=0", "`retries` must be set >= 1 when `enable.idempotence` is true"),
        (
            "enable.idempotence=true max.in.flight=6",
            "`max.in.flight` must be set <= 5 when `enable.idempotence` is true",
        ),
        ("reconnect.backoff.ms=20000", "`reconnect.backoff.max.ms` must be >= `reconnect.backoff.ms`"),
        ("linger.ms=50 message.timeout.ms=50", "`message.timeout.ms` must be greater than `linger.ms`"),
        ("message.max.bytes=999", "expected a whole number from 1000 to 1000000000"),
        ("max.block.ms=1", "only the Java producer has this setting"),
        ("max.request.size=5000", "librdkafka calls it message.max.bytes"),
        ("transactional.id=a", "librdkafka's transactions are not modelled"),
    ] {
        assert_eq!(rejection(&format!("cluster brokers=1\nproducer p client=librdkafka {settings}")), expected);
    }
    assert!(rejection("cluster brokers=1\nproducer p message.timeout.ms=5").contains("client=librdkafka"));
    assert!(rejection("cluster brokers=1\nproducer p\nconfig producer p client=librdkafka").contains("cannot change"));
}

#[test]
fn what_a_version_lacks_is_rejected_by_name() {
    for (rest, expected) in [
        ("3.9 eligible.leader.replicas.version=1", "Kafka 3.9 has no eligible leader replicas"),
        ("3.9 transaction.version=2", "Kafka 3.9 has no transaction.version above 0"),
        ("3.6 metadata.version=21", "Kafka 3.6 has no metadata.version above 14"),
        ("3.6 controllers=3 kraft.version=1", "Kafka 3.6 has no dynamic voters"),
        ("3.6 unclean.leader.election.interval.ms=5", "Kafka 3.6 has no such setting"),
        ("3.6\nrule min-isr-holds-high-watermark on", "Kafka 3.6 has no such rule"),
        ("3.9\nconsumer c group.id=g group.protocol=consumer", "Kafka 3.9 has no production-ready consumer protocol"),
        ("3.9\nconfig process c1 kafka=4.3", "all processes run one version, which the `cluster` line chooses"),
        ("3.7", "expected one of 3.6, 3.9, 4.3, 4.4"),
    ] {
        assert_eq!(rejection(&format!("cluster brokers=3 kafka={rest}")), expected);
    }
}

/// Source: rd_kafka_anyconf_set_prop of librdkafka.
#[test]
fn librdkafka_takes_values_as_the_real_one_does() {
    for (written, plain) in [
        ("enable.idempotence=1", "enable.idempotence=true"),
        ("enable.idempotence=F", "enable.idempotence=false"),
        ("linger.ms=0.5", "linger.ms=1"),
        ("queue.buffering.max.ms=20.0", "linger.ms=20"),
        ("topic.metadata.refresh.interval.ms=-1", "topic.metadata.refresh.interval.ms=0"),
    ] {
        assert_eq!(producer(&format!("client=librdkafka {written}")), producer(&format!("client=librdkafka {plain}")));
    }
    for wrong in ["linger.ms=.", "linger.ms=-0.5", "linger.ms=900000.5", "topic.metadata.refresh.interval.ms=-2"] {
        assert!(
            Story::parse(&format!("cluster brokers=1\nproducer p client=librdkafka {wrong}"), TOOLS).is_err(),
            "{wrong}"
        );
    }
}

/// Source: LogConfig of 3.9.1 and 4.3.1.
#[test]
fn the_least_segment_size_is_that_of_the_version() {
    for lines in ["log.segment.bytes=N", "\ntopic t segment.bytes=N", "\nconfig cluster segment.bytes=N"] {
        let is_taken = |version: &str, bytes: &str| {
            let text = format!("cluster brokers=1 kafka={version} {}", lines.replace('N', bytes));
            Story::parse(&text, TOOLS).is_ok_and(|story| run(&story).is_ok())
        };
        assert_eq!(
            [is_taken("3.9", "14"), is_taken("3.9", "13"), is_taken("4.3", "14")],
            [true, false, false],
            "{lines}"
        );
    }
}

#[test]
fn what_was_not_compared_with_an_older_version_gets_one_remark() {
    let remarks = |version: &str| {
        let text = format!(
            "cluster brokers=3 controllers=3 kafka={version}\nconsumer alone\nconsumer a group.id=g\n\
             consumer b group.id=g\nproducer p transactional.id=x"
        );
        Vec::from_iter(
            Story::parse(&text, TOOLS).unwrap().remarks().iter().map(|remark| (remark.line, remark.found.clone())),
        )
    };
    assert_eq!(
        remarks("3.9"),
        [(1, "the quorum of controllers".into()), (3, "groups".into()), (5, "transactions".into())]
    );
    assert_eq!(remarks("4.3"), []);
}

#[test]
fn naming_the_defaults_changes_nothing() {
    let digest = |cluster: &str, producer: &str| {
        let text = format!("cluster brokers=2 {cluster}\ntopic t\nproducer p {producer}\nproduce t a from=p\nsettle");
        run(&Story::parse(&text, TOOLS).unwrap()).unwrap().history.world().state_digest()
    };
    assert_eq!(digest("kafka=4.3", "client=java"), digest("", ""));
}

#[test]
fn the_editors_of_settings_write_lines_that_the_client_and_the_version_accept() {
    let story = "cluster brokers=3 kafka=3.6\nproducer p client=librdkafka request.required.acks=0\n";
    assert!(with_setting(story, "p", "acks", "1", TOOLS).unwrap().ends_with(" client=librdkafka acks=1\n"));
    assert!(
        with_controllers(story, 3, false, TOOLS).unwrap().starts_with("cluster brokers=3 kafka=3.6 controllers=3\n")
    );
}

/// On Kafka 4.3.1, one of five producers waited 122 s, and the others 61 s.
#[test]
fn librdkafka_needs_one_timeout_or_two_to_leave_an_isolated_leader() {
    let waits = |seed: u32, wait: &str| {
        let text = format!(
            "cluster brokers=3 seed={seed}\ntopic t assignment=1,2,3 min.insync.replicas=2\nproducer shop client=librdkafka\n\
             produce t warm from=shop\nsettle\nbegin\nproduce t k{{n}} count=260 rate=2 from=shop\nrun 2s\nisolate b1\n\
             run 135s\nexpect shop failed=0 max-latency={wait}\n"
        );
        run(&Story::parse(&text, TOOLS).unwrap()).is_ok()
    };
    let (quick, slow): (Vec<_>, Vec<_>) = (1..=8).partition(|seed| waits(*seed, "59s..63s"));
    assert!(!quick.is_empty() && !slow.is_empty(), "{quick:?}");
    assert!(slow.iter().all(|seed| waits(*seed, "119s..124s")), "{slow:?}");
}
