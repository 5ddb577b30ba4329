//! Checks the planner's answers for the pastes (output of Kafka's tools) in `tests/advice`, which are easy to answer
//! wrongly. A `name` below is that of such a file, without `.txt`.

use planner::Planner;
use planner::advice::Action;
use planner::answer::Outcome::{Harmful, Ok as Yes, Unknown};
use planner::answer::{Answer, Fault, Outcome, Question};

use crate::follow::Operator;
use crate::{IF_AS_USUAL, assert_mentions, partitions_labelled, planner, setup, what_if};

pub fn input(name: &str) -> String {
    std::fs::read_to_string(format!("{}/tests/advice/{name}.txt", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn pasted(name: &str) -> Planner {
    planner(&input(name))
}

fn ask(name: &str, question: Question) -> Answer {
    pasted(name).answer(&question).unwrap()
}

fn restart(name: &str, broker: i32) -> Answer {
    what_if(&pasted(name), broker, Fault::Stop)
}

#[track_caller]
fn assert_verdict(answer: &Answer, outcome: Outcome, verdict: &str) {
    assert_eq!((answer.outcome, answer.verdict.as_str()), (outcome, verdict), "{answer:#}");
}

/// The steps that change something or wait for something.
fn actions(answer: &Answer) -> Vec<Action> {
    answer
        .single_steps()
        .filter_map(|step| step.action.clone())
        .filter(|action| !matches!(action, Action::Check(_)))
        .collect()
}

/// Name, leader, replicas and ISR of the paste's first ten partitions.
fn rows(name: &str) -> Vec<String> {
    let pasted = pasted(name);
    let columns = pasted.columns(&Answer::default(), "", 10).shown;
    columns
        .iter()
        .map(|column| format!("{} {}", column.name, column.description.split(" Elr").next().unwrap()))
        .collect()
}

#[test]
fn stopping_a_second_broker_is_unknown_without_min_isr() {
    let answer = restart("01-second-broker-down", 1);
    assert_verdict(&answer, Unknown, "Unknown.");
    assert_mentions(&answer, "what min.insync.replicas is for invoices");
    assert_mentions(&answer, "If min.insync.replicas is 2: Not yet.");
    assert_mentions(&answer, "kafka-topics.sh --bootstrap-server localhost:9092 --describe\n");
    assert_eq!(actions(&answer), []);
    assert_verdict(&ask("01-second-broker-down", Question::RollingRestart), Harmful, "Not yet.");
    let with_minimum = planner(&(input("01-second-broker-down") + "min.insync.replicas=1"));
    assert_mentions(&what_if(&with_minimum, 1, Fault::Stop), "only one replica would be left");
}

/// TopicCommand's filter compares the ISR's size with the setting. A dynamic default overrides server.properties
/// (DynamicBrokerConfig).
#[test]
fn min_isr_is_inferred_from_filters_and_from_the_setting_that_takes_precedence() {
    for name in [
        "02-filter-tells-the-minimum",
        "05-setting-of-the-wrong-owner",
        "06-dynamic-beats-static",
        "17-isr-under-another-title",
    ] {
        for broker in [1, 2] {
            let answer = restart(name, broker);
            assert_verdict(&answer, Harmful, "Not yet.");
            assert!(
                partitions_labelled(&answer, "Rejecting acks=all").iter().all(|name| name.starts_with("invoices")),
                "{answer}"
            );
        }
    }
    let topics = pasted("05-setting-of-the-wrong-owner").overview().unwrap().topics;
    assert_eq!(Vec::from_iter(topics.iter().map(|topic| topic.min_isr)), [2, 1]);
    let (rows, settings) =
        input("06-dynamic-beats-static").split_once("Default").map(|(a, b)| (a.to_string(), b.to_string())).unwrap();
    for text in [
        format!("{rows}min.insync.replicas=1\nDefault{settings}"),
        input("06-dynamic-beats-static").replace("node.id=1\n", ""),
    ] {
        assert_eq!(planner(&text).layout().topics[0].possible_min_isr, 2..=2, "{text}");
    }
}

#[test]
fn a_voter_that_does_not_fetch_is_down() {
    for name in ["03-quorum-status-dead-voter", "04-quorum-last-fetch"] {
        assert_verdict(&ask(name, Question::Controllers), Harmful, "None.");
        let answer = restart(name, 2);
        assert_verdict(&answer, Harmful, "Not yet.");
        assert_mentions(&answer, "no majority");
    }
    assert_mentions(&ask("03-quorum-status-dead-voter", Question::Controllers), "describe --replication");
    assert_verdict(&restart("03-quorum-status-dead-voter", 3), Unknown, "Unknown.");
    assert_eq!(actions(&restart("04-quorum-last-fetch", 1))[0], Action::Start(3));
}

#[test]
fn the_topic_that_matters_may_be_the_301st() {
    let topic = |n| {
        let isr = if n == 300 { "1,2" } else { "1,2,3" };
        format!(
            "Topic: t{n:03}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\
             \tTopic: t{n:03}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: {isr}\n"
        )
    };
    let cluster = planner(&String::from_iter((0..=300).map(topic)));
    for broker in [1, 2] {
        let answer = what_if(&cluster, broker, Fault::Stop);
        assert_verdict(&answer, Harmful, "Not yet.");
        assert_eq!(partitions_labelled(&answer, "Rejecting acks=all"), ["t300-0"]);
    }
}

#[test]
fn a_verdict_states_its_scope() {
    assert_verdict(&restart("08-only-some-topics", 1), Yes, &format!("Yes, for invoices only, {IF_AS_USUAL}"));
    assert_verdict(
        &what_if(&planner(&input("08-only-some-topics").replace(" --topic invoices", "")), 1, Fault::Stop),
        Yes,
        &format!("Yes, {IF_AS_USUAL}"),
    );
}

#[test]
fn host_names_in_a_broker_list_are_not_read_as_settings() {
    let cluster = pasted("09-host-names-as-settings");
    let broker = cluster.layout().broker(3).unwrap();
    assert!(broker.down && !broker.guessed);
    assert!(!(setup(&cluster) + &format!("{:?}", cluster.layout().notes)).contains("example.com"));
}

#[test]
fn a_reassignment_needs_its_brokers() {
    let answer = ask("10-plan-names-unknown-broker", Question::Reassignment);
    assert_verdict(&answer, Unknown, "Unknown.");
    assert_mentions(&answer, "whether broker 3 exists");
    assert_mentions(&answer, "kafka-broker-api-versions.sh");
    assert_verdict(
        &ask("11-move-waits-for-down-broker", Question::Reassignment),
        Harmful,
        "Not while broker 9 is down.",
    );
}

#[test]
fn nobody_waits_for_an_observer() {
    let cluster = pasted("12-observers");
    assert_verdict(&cluster.answer(&Question::Health).unwrap(), Yes, "Yes.");
    // No broker is taken as down. `[0; 0]` is an empty array.
    assert_eq!(cluster.layout().down(), [0; 0]);
    for question in cluster.questions() {
        let waits = actions(&cluster.answer(&question).unwrap());
        assert!(!waits.iter().any(|action| matches!(action, Action::AwaitIsr { broker: 3 | 4, .. })), "{question:?}");
    }
}

#[test]
fn any_member_of_a_leaderless_isr_may_lead() {
    for broker in [5, 7, 9] {
        let cluster = planner(&(input("13-start-any-isr-member") + "min.insync.replicas=1"));
        assert_mentions(&what_if(&cluster, broker, Fault::Stop), "Writable again (1): invoices-4");
        assert!(partitions_labelled(&restart("13-start-any-isr-member", broker), "Still no leader").is_empty());
    }
    assert_mentions(&ask("13-start-any-isr-member", Question::Health), "the controller may be stuck");
}

#[test]
fn made_up_brokers_get_no_verdict_and_no_steps() {
    let answer = ask("14-made-up-brokers", Question::Health);
    assert_mentions(
        &answer,
        "a replica that the input doesn't identify is out of sync. Alternatively, if the cluster is older than Kafka \
         3.7, the topic may have fewer replicas",
    );
    assert_mentions(&answer, "--describe");
    assert!(actions(&answer).is_empty() && !answer.reason.contains("broker "), "{answer}");
    assert_verdict(&restart("14-made-up-brokers", 1), Unknown, "Unknown.");
}

#[test]
fn no_row_and_no_cell_is_dropped() {
    assert_eq!(rows("15-healthy-after-dropping-the-fault"), ["invoices-0 Leader: 4 Replicas: 8,4 Isr: 4"]);
    assert_eq!(
        rows("16-empty-cell-shifts-columns"),
        ["unnamed-0 Leader: 1 Replicas: 1,2,3 Isr: 1,2", "unnamed-1 Leader: 2 Replicas: 2,3,1 Isr: 2,1"]
    );
    for name in ["15-healthy-after-dropping-the-fault", "16-empty-cell-shifts-columns", "24-refused-exporter"] {
        assert_verdict(
            &ask(name, Question::Health),
            Harmful,
            if name.starts_with("16") {
                "Not quite: 2 partitions are under-replicated."
            } else {
                "Not quite: 1 partition is under-replicated."
            },
        );
    }
    let healthy = input("08-only-some-topics");
    for unreadable in
        ["Topic: x Partition: seven Leader: 1 Replicas: 1,2 Isr: 1", "PARTITION LEADER EPOCH REPLICAS HW\n3 1 [1 2]"]
    {
        assert_verdict(
            &planner(&format!("{healthy}{unreadable}")).answer(&Question::Health).unwrap(),
            Unknown,
            "Unknown.",
        );
    }
}

/// Before 3.7, Partition.appendRecordsToLeader compared the ISR with the setting itself.
#[test]
fn a_minimum_above_the_copies_rejected_every_write_in_old_versions() {
    assert_verdict(&ask("18-minimum-above-copies", Question::Health), Harmful, "No: 1 partition is rejecting writes.");
    let new_version = planner(
        "Topic: t PartitionCount: 1 Configs: min.insync.replicas=2\nTopic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1 Elr:",
    );
    assert_verdict(&new_version.answer(&Question::Health).unwrap(), Yes, "Yes.");
    assert_eq!(
        partitions_labelled(
            &new_version.answer(&Question::WeakSpots).unwrap(),
            "min.insync.replicas exceeds the replica count"
        ),
        ["t-0"]
    );
}

#[test]
fn a_plan_that_leaves_weak_spots_is_warned_of() {
    let answer = ask("19-plan-makes-it-worse", Question::Reassignment);
    assert_verdict(&answer, Harmful, "It finishes, but leaves weak spots.");
    assert_eq!(partitions_labelled(&answer, "All replicas in one rack afterwards"), ["invoices-0"]);
    assert_eq!(partitions_labelled(&answer, "min.insync.replicas requires every replica afterwards"), ["invoices-0"]);
    assert_eq!(partitions_labelled(&answer, "Only one replica afterwards"), ["invoices-1"]);
}

#[test]
fn weak_spots_include_the_present_isr_and_the_producer() {
    assert_eq!(
        partitions_labelled(&ask("20-none-to-spare", Question::WeakSpots), "No replica to spare right now").len(),
        2
    );
    assert_mentions(
        &ask("28-producer-settings", Question::WeakSpots),
        "acks=1, so a single failure can lose an acknowledged record",
    );
    assert_eq!(what_if(&pasted("28-producer-settings"), 1, Fault::Crash).outcome, Harmful);
}

#[test]
fn a_failed_log_directory_is_repaired_and_not_waited_for() {
    let answer = ask("21-failed-log-directory", Question::Health);
    assert_mentions(&answer, "broker 3 has a failed log directory");
    assert_eq!(actions(&answer)[..3], [Action::Stop(vec![3]), Action::RepairLogDirectory(3), Action::Start(3)]);
}

#[test]
fn a_failed_log_directory_stays_offline_in_the_story() {
    let setup = ask("21-failed-log-directory", Question::Health).setup;
    let story = format!("{setup}run 1min\nexpect b3 state=running offline-dirs=1\n");
    scenario::runner::run(&scenario::story::Story::parse(&story, kafka_tools::TOOLS).unwrap()).unwrap();
}

#[test]
fn log_lines_metrics_and_controller_maps_are_read() {
    for (name, partition) in [("22-refused-roller-counts", "invoices-3"), ("23-refused-log-then-prose", "invoices-0")] {
        assert_eq!(partitions_labelled(&ask(name, Question::Health), "Rejecting acks=all"), [partition]);
    }
    assert!(rows("22-refused-roller-counts")[0].contains("Replicas: 4,"));
    assert!(rows("23-refused-log-then-prose")[0].ends_with("Isr: 6"));
    let exported = pasted("24-refused-exporter").layout().topics[0].partitions[0].clone();
    assert_eq!((exported.leader, exported.replicas.len(), exported.isr.len()), (Some(1), 3, 2));
    assert_eq!(
        rows("25-refused-controller-map"),
        ["invoices-0 Leader: 2 Replicas: 2,3 Isr: 2,3", "invoices-1 Leader: none Replicas: 1 Isr: 1"]
    );
}

#[test]
fn groups_keep_their_idle_members_and_their_names() {
    assert_mentions(
        &ask("26-idle-members", Question::Lag { group: "unnamed".into() }),
        "3 members, including 2 without a partition",
    );
    assert_mentions(
        &ask("29-group-name", Question::Lag { group: "billing;v2".into() }),
        "--group 'billing;v2' --reset-offsets",
    );
}

/// ReassignPartitionsCommand.executeAssignment rejects without --additional while any reassignment runs.
#[test]
fn advice_respects_a_running_move() {
    let cluster = pasted("27-a-move-is-running");
    let weak_spots = cluster.answer(&Question::WeakSpots).unwrap();
    assert_mentions(&weak_spots, " --additional\n");
    Operator::new(&setup(&cluster)).follow(&cluster, &weak_spots).unwrap();
    let mut operator = Operator::new(&(setup(&cluster) + "lose-disk b3\nsettle"));
    operator.follow(&cluster, &what_if(&cluster, 3, Fault::Gone)).unwrap();
    assert_eq!(operator.observe()["orders-0"].replicas, [1, 2, 4]);
}

/// PartitionChangeBuilder.canElectLastKnownLeader would elect the empty broker.
#[test]
fn the_old_copy_is_elected_before_the_new_broker_starts() {
    for name in ["w1-new-broker-wipes-the-last-copy", "w1-right-order"] {
        let answer = what_if(&pasted(name), 1, Fault::Gone);
        assert_eq!(actions(&answer)[..3], [Action::Start(2), Action::ElectUnclean(vec![0]), Action::Replace(1)]);
        assert_eq!(Vec::from_iter(answer.steps.iter().flat_map(|step| &step.loses)), ["orders-0"]);
    }
    let bare = what_if(&planner("Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1"), 1, Fault::Gone);
    assert_eq!(actions(&bare)[..3], [Action::Start(2), Action::ElectUnclean(vec![0]), Action::Replace(1)]);
}

/// ReassignPartitionsCommand.verifyBrokerIds.
#[test]
fn a_broker_is_started_before_a_plan_names_it() {
    let answer = what_if(&pasted("w2-plan-names-a-broker-that-is-down"), 2, Fault::Gone);
    assert_eq!(actions(&answer)[0], Action::Start(3));
    assert_mentions(&answer, r#""replicas":[1,3,4]"#);
}

#[test]
fn without_a_majority_there_are_no_commands() {
    let answer = what_if(&pasted("w3-unregister-without-a-majority"), 2, Fault::Gone);
    assert_mentions(
        &answer,
        "No safe way was found. Reassignments, elections and unregistering a broker all need an active controller",
    );
    assert_eq!(answer.steps, []);
}

/// Only a leader adds to an ISR: Partition.maybeExpandIsr.
#[test]
fn a_wait_comes_after_the_start_of_the_broker_that_can_lead() {
    let answer = restart("w4-wait-for-an-isr-that-cannot-come", 2);
    assert_mentions(&answer, "because broker 1 is down");
    assert_eq!(
        actions(&answer),
        [Action::Start(1), Action::Start(2), Action::AwaitIsr { broker: 2, partitions: vec![0] }]
    );
}
