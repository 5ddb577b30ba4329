//! What the deployments in `tests/misread` show about their racks, their version, their other hosts and their topics.

use paste::basis::Fact;
use planner::loss::LossRequest;
use planner::loss::incident::{Incident, IncidentOutcome};

use crate::claims::ask;
use crate::consistency::stored_pastes;
use crate::decision::{decide, pasted};
use crate::pastes::plan;
use crate::unseen::edited;

/// The file whose name begins like this.
pub fn input(start: &str) -> String {
    stored_pastes().into_iter().find(|(path, _)| path.contains(&format!("tests/misread/{start}"))).unwrap().1
}

/// Source: ServerConfigs.BROKER_RACK_CONFIG, whose default is null.
#[test]
fn a_broker_whose_whole_configuration_has_no_rack_has_none() {
    let text = input("a-healthy-listing");
    let listing = &text[text.find("Topic:").unwrap()..];
    let file = |id| format!("process.roles=broker\nnode.id={id}\nlog.dirs=/srv/kafka\n\n");
    plan(&text, "weak-spots").exits(0);
    plan(&(String::from_iter([1, 2, 3].map(file)) + listing), "weak-spots").exits(0);
    for doubtful in [
        file(1) + listing,
        edited(&text, "NODE_ID: 2", "NODE_ID: 2\n      KAFKA_BROKER_RACK: a"),
        edited(&text, "  node2:\n", "  node2:\n    env_file: node2.env\n"),
        text.replace("apache/kafka", "shop/kafka"),
    ] {
        ask(&doubtful, "weak-spots --storage persistent --voters separate --offsets-copies 3 --transaction-log 3/2")
            .exits(3)
            .says(&["which rack"]);
    }
}

/// A new cluster has the ELR since Kafka 4.1, which is Confluent Platform 8.1. Without it, the last member of the ISR
/// leads again with whatever is left on its disk (KIP-966).
#[test]
fn an_old_image_has_no_eligible_leader_replicas() {
    let loses_older_records = |text: &str, kafka: Option<&str>| {
        let answers = pasted(&[(Fact::UncleanElection, "false"), (Fact::Acks, "all")]);
        let rows = decide(text, LossRequest { kafka: kafka.map(String::from), ..answers }).incidents;
        rows.iter().any(|row| (row.incident, row.given) == (Incident::LeaderAlone, Some(IncidentOutcome::LostEarlier)))
    };
    let text = input("an-old-image");
    for (image, is_old) in [
        ("confluentinc/cp-kafka:7.6.1", true),
        ("confluentinc/cp-kafka:8.1.0", false),
        ("apache/kafka:4.0.0", true),
        ("apache/kafka:latest", false),
    ] {
        assert_eq!(loses_older_records(&text.replace("confluentinc/cp-kafka:7.6.1", image), None), is_old, "{image}");
    }
    assert!(!loses_older_records(&text, Some("4.3")));
    for (platform, kafka) in [("7.6.1", "3.6"), ("7.8.0", "3.9"), ("8.0.0", "4.3")] {
        assert_eq!(crate::planner(&text.replace("7.6.1", platform)).overview().unwrap().kafka, kafka);
    }
    let with_elr = "Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1\tElr: 2\tLastKnownElr: ";
    assert_eq!(crate::planner(&format!("{text}{with_elr}")).overview().unwrap().kafka, "4.3");
    let strimzi = "kind: Kafka\nspec:\n  kafka:\n    version: 3.9.0\n    config:\n      \
                   default.replication.factor: 3\n      min.insync.replicas: 2";
    assert!(loses_older_records(strimzi, None) && !loses_older_records(&strimzi.replace("3.9", "4.1"), None));
}

#[test]
fn a_placeholder_for_the_quorum_hides_the_other_hosts() {
    let text = input("one-host");
    let kraft =
        edited(&text, "ZOOKEEPER_CONNECT", "PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_QUORUM_VOTERS");
    let one_server = "ZooKeeper has 1 server";
    for text in [&text, &edited(&text, "${ENSEMBLE}", "$ENSEMBLE/kafka"), &kraft] {
        ask(text, "weak-spots --copies 3").omits(&["Conflict", "Add brokers", one_server]);
    }
    ask(&format!("{text}  zk:\n    image: zookeeper\n"), "weak-spots --copies 3").says(&[one_server]);
    ask(&text, "weak-spots --copies 3").exits(0).says(&["how many servers ZooKeeper has"]);
    ask(&kraft, "weak-spots --copies 3").exits(3).says(&["--voters"]);
    ask(&edited(&text, "${ENSEMBLE}", "localhost:2181"), "weak-spots --copies 3").exits(3).says(&["Add brokers"]);
}

#[test]
fn a_topic_without_a_name_is_known_by_its_line() {
    let text = input("a-topic-gets");
    let subject = "the topics that line 34 creates";
    plan(&text, "weak-spots").exits(1).says(&[subject]).omits(&["topic-in-line", "example-"]);
    plan(&edited(&text, "$$t", "parcels"), "weak-spots").exits(1).says(&["for parcels:"]).omits(&["parcels-0"]);
    assert_eq!(decide(&text, pasted(&[])).weakest.subjects, [subject]);
}
