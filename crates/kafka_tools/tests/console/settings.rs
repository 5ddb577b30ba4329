//! What the console says about settings of Kafka that the model lacks.

use kafka_tools::TOOLS;
use scenario::recording::recording;
use scenario::runner::run;
use scenario::story::Story;

use crate::terminal::{STORY, Terminal, assert_contains};

#[test]
fn a_setting_that_is_not_modelled_is_named_in_a_remark() {
    let mut terminal = Terminal::open(STORY);
    for (command, name) in [
        ("topic other preallocate=true", "preallocate"),
        ("config topic orders flush.ms=1", "flush.ms"),
        ("echo a | kafka-console-producer --topic orders --command-property send.buffer.bytes=1", "send.buffer.bytes"),
    ] {
        let printed = terminal.enter(command);
        assert!(!printed.failed, "{command}: {}", printed.notes);
        assert_contains(&printed.notes, &format!("Not modelled, so without effect here: {name}."));
    }
}

#[test]
fn a_name_that_kafka_lacks_is_not_called_not_modelled() {
    let command = "echo a | kafka-console-producer --topic orders --command-property lingr.ms=1";
    let notes = Terminal::open(STORY).enter(command).notes;
    assert_contains(&notes, "Not a setting that Kafka 4.3 has for this client, so without effect: lingr.ms.");
    assert!(!notes.contains("Not modelled"), "{notes}");
}

/// Source: DynamicBrokerConfig.validateConfigs, ALL_DYNAMIC_CONFIGS.
#[test]
fn only_a_static_setting_cannot_be_updated_dynamically() {
    let mut terminal = Terminal::open(STORY);
    let mut alter =
        |setting: &str| terminal.enter(&format!("kafka-configs --alter --broker-defaults --add-config {setting}"));
    let rejection = "Cannot update these configs dynamically: [log.retention.hours]";
    assert_contains(&alter("log.retention.hours=1").output, rejection);
    assert_contains(&alter("num.io.threads=4").notes, "without effect here: num.io.threads.");
}

#[test]
fn a_setting_of_one_broker_is_not_reported_as_a_throttle() {
    let story = "cluster brokers=1\nbegin\nkafka-configs --alter --broker 1 --add-config log.retention.ms=5000\nrun 1s";
    let trace = recording(&mut run(&Story::parse(story, TOOLS).unwrap()).unwrap(), false);
    assert_contains(&trace, "sets retention.ms=5000");
    assert!(!trace.contains("throttle"), "{trace}");
}
