//! What the tools print while brokers are down, or fail over.

use crate::terminal::{PLAN, READ, STORY, Terminal, assert_contains, ok};

const CHANGES: [(&str, &str); 7] = [
    ("kafka-configs --alter --topic orders --add-config retention.ms=1", "incrementalAlterConfigs"),
    ("kafka-topics --create --topic t", "createTopics"),
    ("kafka-topics --delete --topic orders", "listTopics"),
    ("kafka-leader-election --election-type unclean --all-topic-partitions", "electLeaders"),
    ("kafka-cluster unregister --id 1", "unregisterBroker"),
    ("kafka-reassign-partitions --execute --reassignment-json-file plan.json", "listPartitionReassignments"),
    ("kafka-reassign-partitions --cancel --reassignment-json-file plan.json", "listPartitionReassignments"),
];

/// A group and a transaction, whose coordinator is broker 1. That broker also leads `orders-0`.
const COORDINATED: &str = "cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
    topic __consumer_offsets assignment=1,2,3
    topic __transaction_state assignment=1,2,3
    topic orders assignment=1,2,3
    produce orders A
    producer pay transactional.id=pay
    consumer app group.id=g auto.offset.reset=earliest
    subscribe orders by=app
    run 10s
    close app
    run 1s
    begin";

fn after(faults: &str) -> Terminal {
    let mut terminal = Terminal::open(&format!("{STORY}\n{faults}"));
    terminal.shell.write_file("plan.json", PLAN);
    terminal.shell.write_file("offsets.json", r#"{"partitions":[{"topic":"orders","partition":0,"offset":0}]}"#);
    terminal
}

/// Source: observed on 4.3.1, or else the tool's first call of the Admin client.
#[test]
fn every_tool_times_out_in_its_first_call_without_a_broker() {
    let others = [
        ("kafka-topics --list", "listTopics"),
        ("kafka-get-offsets", "listTopics"),
        ("kafka-configs --describe --topic orders", "listTopics"),
        ("kafka-cluster list-endpoints", "listNodes"),
        ("kafka-log-dirs --describe", "listNodes"),
        ("kafka-reassign-partitions --list", "listPartitionReassignments"),
        ("kafka-metadata-quorum describe --status", "describeMetadataQuorum"),
        ("kafka-consumer-groups --list", "findAllBrokers"),
        ("kafka-consumer-groups --describe --group g", "describeConsumerGroups(api=FIND_COORDINATOR)"),
        ("kafka-consumer-groups --delete --group g", "deleteConsumerGroups(api=FIND_COORDINATOR)"),
        ("kafka-delete-records --offset-json-file offsets.json", "deleteRecords(api=METADATA)"),
        ("kafka-transactions list", "listTransactions(api=METADATA)"),
        ("kafka-transactions describe --transactional-id x", "describeTransactions(api=FIND_COORDINATOR)"),
    ];
    for (command, call) in CHANGES.into_iter().chain(others) {
        let mut terminal = after("crash b1 b2 b3 b4");
        let printed = terminal.enter(command);
        assert_contains(&printed.output, &format!("Timed out waiting for a node assignment. Call: {call}"));
        let exits_with_0 = command.starts_with("kafka-consumer-groups") || command.starts_with("kafka-delete-records");
        assert_eq!(printed.failed, !exits_with_0, "{command}");
        assert!(terminal.session.acts().all(|act| !act.is_user_action), "{command}");
    }
}

/// Source: KafkaApis.forwardToController.
#[test]
fn a_change_needs_a_broker_that_reaches_the_controller() {
    for (command, _) in CHANGES {
        let printed = after("crash b1\nisolate b2 b3 b4").enter(command);
        assert!(printed.failed && printed.output.contains("timed out at"), "{command}: {printed:?}");
    }
}

/// Source: KIP-919.
#[test]
fn a_tool_that_is_bootstrapped_at_the_controller_needs_no_broker() {
    let printed = after("crash b1 b2 b3 b4").enter("kafka-cluster unregister --id 1 --bootstrap-controller c1:9093");
    assert_eq!(printed, ok("Broker 1 is no longer registered.\n"));
}

#[test]
fn a_tool_waits_for_a_broker_that_is_starting() {
    let restarting = "crash b1 b2 b3 b4\nstart b1";
    assert_eq!(after(restarting).enter("kafka-topics --list"), ok("orders\npayments\n"));
    assert_eq!(after(restarting).enter(CHANGES[0].0), ok("Completed updating config for topic orders.\n"));
}

/// Source: AdminApiDriver looks the leader or coordinator up again after each failure.
#[test]
fn tools_outlast_the_failover_of_a_leader_or_coordinator() {
    for (command, wanted) in [
        ("kafka-consumer-groups --describe --group g", "g orders 0 1 1 0"),
        ("kafka-consumer-groups --describe --group g --state", "b2:9092 (2)"),
        ("kafka-consumer-groups --reset-offsets --group g --all-topics --to-earliest --dry-run", "g orders 0 0"),
        ("kafka-consumer-groups --reset-offsets --group g --all-topics --to-earliest --execute", "g orders 0 0"),
        ("kafka-transactions describe --transactional-id pay", "2 pay"),
        ("kafka-transactions describe-producers --topic orders --partition 0", "ProducerId"),
        (
            r#"kafka-delete-records --offset-json-file '{"partitions":[{"topic":"orders","partition":0,"offset":1}]}'"#,
            "low_watermark: 1",
        ),
        (&READ.replace("--timeout-ms 4000", "--max-messages 1 | cat"), "A"),
    ] {
        let printed = Terminal::open(&format!("{COORDINATED}\ncrash b1")).enter(command);
        assert_contains(&Vec::from_iter(printed.output.split_whitespace()).join(" "), wanted);
    }
}

/// Source: KafkaAdminClient.ConstantNodeIdProvider. The call waits for that very broker, even after it is fenced.
#[test]
fn a_tool_that_asks_every_broker_fails_until_a_crashed_one_is_fenced() {
    for command in ["kafka-log-dirs --describe", "kafka-consumer-groups --list", "kafka-transactions list"] {
        let output = |wait| Terminal::open(&format!("{COORDINATED}\ncrash b3\nrun {wait}")).enter(command).output;
        assert_contains(&output("1s"), "Timed out waiting for a node assignment");
        assert!(!output("11s").contains("Timed out"), "{command}");
    }
}
