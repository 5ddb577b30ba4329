//! Tests each kind of question that the planner answers about pasted output of Kafka's tools. The expected values are
//! worked out from Kafka's rules: the comment on a test names the method in Kafka's source, or the KIP.

use planner::advice::Action;
use planner::answer::{Answer, Fault, Question, Target};

use crate::{IF_AS_USUAL, assert_mentions, form, partitions_labelled, planner, what_if};

/// Four brokers in two racks. Broker 3 is late (outside the ISR) in orders-1 only.
const CLUSTER: &str = "\
k1:9092 (id: 1 rack: a)\nk2:9092 (id: 2 rack: a)\nk3:9092 (id: 3 rack: b)\nk4:9092 (id: 4 rack: b)
Topic: orders PartitionCount: 3 ReplicationFactor: 3 Configs: min.insync.replicas=2
Topic: orders Partition: 0 Leader: 4 Replicas: 4,3,1 Isr: 4,1,3 Elr:
Topic: orders Partition: 1 Leader: 1 Replicas: 1,3,2 Isr: 1,2 Elr:
Topic: orders Partition: 2 Leader: 2 Replicas: 2,3,4 Isr: 2,3,4 Elr:
";

fn ask(text: &str, question: Question) -> Answer {
    planner(text).answer(&question).unwrap()
}

/// `CLUSTER` with a reassignment plan that moves one partition of orders to `replicas`, which is put into the JSON as
/// it is.
fn with_plan(partition: i32, replicas: &str) -> String {
    format!(r#"{CLUSTER}{{"partitions":[{{"topic":"orders","partition":{partition},"replicas":[{replicas}]}}]}}"#)
}

/// PartitionChangeBuilder.electAnyLeader goes by the order of the replicas, not of the ISR.
#[test]
fn a_safe_restart_names_the_new_leader() {
    let answer = what_if(&planner(CLUSTER), 4, Fault::Stop);
    assert_eq!(answer.verdict, format!("Yes, {IF_AS_USUAL}"));
    assert_eq!(partitions_labelled(&answer, "Led by broker 3 instead"), ["orders-0"]);
}

/// Partition.appendRecordsToLeader rejects below min.insync.replicas.
#[test]
fn a_restart_waits_for_the_late_replica() {
    let answer = what_if(&planner(CLUSTER), 2, Fault::Stop);
    assert_eq!(answer.verdict, "Not yet.");
    assert_eq!(partitions_labelled(&answer, "Rejecting acks=all"), ["orders-1"]);
    assert_mentions(&answer, "Wait until broker 3 is in the ISR of orders-1.");
    assert_mentions(&answer, "the time needed for copying is unknown");
}

/// Partition.effectiveMinIsr caps the setting at the number of replicas.
#[test]
fn no_waiting_helps_where_every_copy_is_needed() {
    let text = "min.insync.replicas=3\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2 Elr:";
    assert!(ask(text, Question::Health).findings.is_empty());
    assert_eq!(what_if(&planner(text), 1, Fault::Stop).verdict, "Not without an outage.");
}

/// KIP-966: a member of the ELR is elected when the ISR is empty, and has every committed record.
#[test]
fn a_crash_of_the_last_in_sync_replica_loses_records_only_without_an_eligible_one() {
    let crash = |elr| {
        let row = format!("Topic: t Partition: 7 Leader: 1 Replicas: 1,2,3 Isr: 1 Elr: {elr}");
        what_if(&planner(&format!("min.insync.replicas=2\nk3:9092 (id: 3 rack: null)\n{row}")), 1, Fault::Crash)
    };
    assert_eq!(partitions_labelled(&crash("3"), "Led by broker 3 instead"), ["t-7"]);
    assert!(partitions_labelled(&crash("3"), "May lose acknowledged records").is_empty());
    assert_eq!(partitions_labelled(&crash("N/A"), "No leader"), ["t-7"]);
    assert_eq!(partitions_labelled(&crash("N/A"), "May lose acknowledged records"), ["t-7"]);
}

/// ReplicationControlManager.generateLeaderAndIsrUpdates elects uncleanly where the topic allows it.
#[test]
fn with_unclean_election_even_a_clean_stop_loses_records() {
    let text = form("18-shrink-log-line.txt") + "min.insync.replicas=1\n";
    assert!(partitions_labelled(&what_if(&planner(&text), 0, Fault::Stop), "May lose acknowledged records").is_empty());
    let answer = what_if(&planner(&format!("{text}unclean.leader.election.enable=true")), 0, Fault::Stop);
    assert_eq!(partitions_labelled(&answer, "May lose acknowledged records"), ["orders-0"]);
    assert_eq!(partitions_labelled(&answer, "Led by broker 1 instead"), ["orders-0"]);
}

#[test]
fn a_broker_that_is_gone_takes_single_copies_along_and_others_need_a_new_place() {
    let answer = what_if(&planner(&form("11-3x-padded-missing-broker.txt")), 100, Fault::Gone);
    assert_eq!(partitions_labelled(&answer, "No replica left"), ["walls-1"]);
    assert_mentions(
        &what_if(&planner(CLUSTER), 4, Fault::Gone),
        r#"{"topic":"orders","partition":0,"replicas":[3,1,2]}"#,
    );
}

#[test]
fn a_rack_fails_as_a_whole() {
    let fails = |rack: &str| ask(CLUSTER, Question::WhatIf { target: Target::Rack(rack.into()), fault: Fault::Crash });
    assert_eq!(partitions_labelled(&fails("a"), "No leader"), ["orders-1"]);
    assert_eq!(partitions_labelled(&fails("b"), "Rejecting acks=all"), ["orders-0", "orders-2"]);
}

/// The defaults of broker.session.timeout.ms and request.timeout.ms.
#[test]
fn a_crash_gives_the_wait_for_the_session_and_that_for_a_dead_machine() {
    let reason = what_if(&planner(CLUSTER), 1, Fault::Crash).reason;
    assert!(reason.contains("up to 10.1 s") && reason.contains("request.timeout.ms, which is 30 s"), "{reason}");
}

/// ReplicationControlManager.handleBrokerUnfenced elects from the ISR only.
#[test]
fn only_the_last_in_sync_replica_brings_an_offline_partition_back() {
    let cluster = planner("min.insync.replicas=1\nTopic: t Partition: 2 Leader: -1 Replicas: 1,3 Isr: 1");
    assert_eq!(cluster.answer(&Question::Health).unwrap().verdict, "No: 1 partition is offline.");
    assert_eq!(partitions_labelled(&what_if(&cluster, 3, Fault::Stop), "Still no leader"), ["t-2"]);
    assert_eq!(partitions_labelled(&what_if(&cluster, 1, Fault::Stop), "Writable again"), ["t-2"]);
}

#[test]
fn a_rolling_restart_waits_where_it_must() {
    let answer = ask(CLUSTER, Question::RollingRestart);
    let steps = answer.single_steps().filter_map(|step| match step.action.as_ref()? {
        Action::Stop(ids) => Some(format!("stop {}", ids[0])),
        Action::AwaitIsr { broker, partitions } => Some(format!("await {broker} in {partitions:?}")),
        _ => None,
    });
    assert_eq!(
        Vec::from_iter(steps).join(", "),
        "stop 3, await 3 in [0, 1, 2], stop 4, await 4 in [0, 2], stop 1, await 1 in [0, 1], stop 2, await 2 in [1, 2]"
    );
}

/// PartitionReassignmentReplicas.maybeCompleteReassignment: a late replica that stays matters only if the copies shrink.
#[test]
fn a_reassignment_waits_for_a_late_replica_only_if_it_lowers_the_copies() {
    assert_eq!(ask(&with_plan(1, "1,3,4"), Question::Reassignment).verdict, "Yes.");
    assert_eq!(
        partitions_labelled(&ask(&with_plan(1, "1,3"), Question::Reassignment), "Waiting for broker 3"),
        ["orders-1"]
    );
    assert_eq!(ask(&form("20-reassignment-with-log-dirs.json"), Question::Reassignment).verdict, "Unknown.");
}

/// PartitionReassignmentRevert drops the added replicas and keeps the order of the rest.
#[test]
fn a_running_reassignment_can_be_cancelled() {
    let row = "Topic: t Partition: 0 Leader: 1 Replicas: 3,2,1 Isr: 1 Adding Replicas: 3 Removing Replicas: 1";
    let answer = ask(&format!("min.insync.replicas=1\n{row}"), Question::Reassignment);
    assert_mentions(&answer, "The move of t-0 has to wait because broker 3 has not caught up.");
    assert_mentions(&answer, "This leaves t-0 on 2,1.");
    assert_mentions(&answer, "--reassignment-json-file highwater-plan.json --cancel");
}

#[test]
fn a_known_backlog_gives_a_duration() {
    let dir = |id, size| {
        format!(r#"{{"broker":{id},"logDirs":[{{"partitions":[{{"partition":"orders-1","size":{size}}}]}}]}}"#)
    };
    let text = format!(
        "{}follower.replication.throttled.rate=1000000\n{}\n{}",
        CLUSTER.replace("Configs: ", "Configs: follower.replication.throttled.replicas=*,"),
        dir(1, 900_000_000),
        dir(3, 300_000_000)
    );
    // At exactly 1 MB/s it would be 10 min. A throttled fetcher also backs off for a second at a time.
    let answer = what_if(&planner(&text), 2, Fault::Stop).to_string();
    let sentence = |minutes| {
        format!("Broker 3 is behind by 600 MB, which takes about {minutes} min to fetch at the throttle of 1 MB/s")
    };
    assert!((10..=11).any(|minutes| answer.contains(&sentence(minutes))), "{answer}");
}

/// KIP-595: two of three voters are a majority, one is not.
#[test]
fn a_broker_that_votes_may_not_stop_while_another_voter_is_down() {
    let rows = "Topic: t PartitionCount: 1 Configs:\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,4 Isr: 1,2,4\n\
        k:9092 (id: 3 rack: null isFenced: true)\nLeaderId: 2\n";
    let verdict = |voters| what_if(&planner(&format!("{rows}CurrentVoters: [{voters}]")), 1, Fault::Stop).verdict;
    assert_eq!([verdict("1,2,3"), verdict("2,3,4")], ["Not yet.", &format!("Yes, {IF_AS_USUAL}")]);
}

#[test]
fn a_move_is_safe_only_if_the_racks_are_known_or_known_to_be_unset() {
    let text = r#"Topic: t PartitionCount: 1 Configs: min.insync.replicas=2
        Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3
        Topic: u PartitionCount: 1 Configs: min.insync.replicas=2
        Topic: u Partition: 0 Leader: 4 Replicas: 4,2,3 Isr: 4,2,3
        {"partitions":[{"topic":"t","partition":0,"replicas":[1,2,4]}]}"#;
    let with_racks = |racks: [&str; 4]| {
        let listing = (1..).zip(racks).map(|(id, rack)| format!("\nk:9092 (id: {id} rack: {rack}) -> ("));
        format!("{text}{}", String::from_iter(listing))
    };
    for question in [Question::Reassignment, Question::WeakSpots] {
        let answer = ask(text, question);
        assert_eq!(answer.verdict, "Unknown.");
        assert_mentions(&answer, "The input doesn't say which rack brokers 1, 2");
        assert_mentions(&answer, "kafka-broker-api-versions");
    }
    let verdict = |racks| ask(&with_racks(racks), Question::Reassignment).verdict;
    assert_eq!(verdict(["null"; 4]), "Yes.");
    assert_eq!(verdict(["a", "b", "c", "c"]), "Yes.");
    assert_eq!(verdict(["a", "a", "b", "a"]), "It finishes, but leaves weak spots.");
}

/// The move ends when broker 3 is in sync (PartitionReassignmentReplicas.maybeCompleteReassignment), and removes broker 2.
#[test]
fn nobody_waits_for_a_replica_that_a_move_removes() {
    let text = "Topic: t PartitionCount: 1 Configs: min.insync.replicas=2
        Topic: t Partition: 0 Leader: 1 Replicas: 1,3,2 Isr: 1 Adding Replicas: 3 Removing Replicas: 2 Elr: 2
        k:9092 (id: 2 rack: null isFenced: false)\nk:9092 (id: 3 rack: null isFenced: true)
        k:9092 (id: 4 rack: null isFenced: false)\nLeaderId: 1\nCurrentVoters: [1,3,4]";
    let answer = what_if(&planner(text), 1, Fault::Crash).to_string();
    assert!(answer.contains("Wait until brokers 1 and 3 are in the ISR") && !answer.contains("broker 2"), "{answer}");
}

/// Brokers 1 and 2 would register in any order once they are a majority, and an unclean election takes the first.
#[test]
fn a_stale_replica_is_not_started_to_regain_the_majority() {
    let text = "Topic: t PartitionCount: 1 Configs: unclean.leader.election.enable=true
        Topic: t Partition: 0 Leader: 1 Replicas: 2,1 Isr: 1
        k:9092 (id: 1 rack: a isFenced: false)\nk:9092 (id: 2 rack: b isFenced: true)
        k:9092 (id: 3 rack: a isFenced: false)\nk:9092 (id: 4 rack: c isFenced: false)
        LeaderId: 1\nCurrentVoters: [1,2,3]";
    let answer = ask(text, Question::WhatIf { target: Target::Rack("a".into()), fault: Fault::Crash });
    let started = answer.single_steps().filter_map(|step| match step.action {
        Some(Action::Start(id)) => Some(id),
        _ => None,
    });
    assert_eq!(Vec::from_iter(started), [1, 3, 2]);
}

#[test]
fn weak_spots_need_no_failure() {
    let topic = |name, min_isr, ids| {
        format!(
            "Topic: {name} Configs: min.insync.replicas={min_isr}\nTopic: {name} Partition: 0 Replicas: {ids} Isr: {ids}\n"
        )
    };
    let text = [CLUSTER.into(), topic("single", 1, "1"), topic("near", 1, "1,2"), topic("tight", 2, "1,3")].concat();
    let answer = ask(&text, Question::WeakSpots);
    assert_eq!(partitions_labelled(&answer, "Only one replica"), ["single-0"]);
    assert_eq!(partitions_labelled(&answer, "All replicas in one rack"), ["near-0"]);
    assert_eq!(partitions_labelled(&answer, "min.insync.replicas is 1"), ["near-0"]);
    assert_eq!(partitions_labelled(&answer, "min.insync.replicas requires every replica"), ["tight-0"]);
    // With two racks, one of them has two of the three copies.
    let in_sync = CLUSTER.replace("Isr: 1,2 ", "Isr: 1,2,3 ");
    assert_mentions(&ask(&in_sync, Question::WeakSpots), "Fixing this requires running brokers in more racks.");
    let four_racks = in_sync.replace("2 rack: a", "2 rack: c").replace("4 rack: b", "4 rack: d");
    assert_eq!(ask(&four_racks, Question::WeakSpots).verdict, format!("None found, {IF_AS_USUAL}"));
}

#[test]
fn a_topic_that_is_being_deleted_needs_no_repair() {
    let deleted = "Topic:old Configs: MarkedForDeletion:true\nTopic: old Partition: 0 Leader: -1 Replicas: 1 Isr: 1";
    assert!(partitions_labelled(&ask(&format!("{CLUSTER}{deleted}"), Question::Health), "No leader").is_empty());
}

#[test]
fn a_replica_outside_the_isr_is_not_blamed_for_an_election_that_is_overdue() {
    let text = format!("{CLUSTER}Topic: t Partition: 0 Leader: none Replicas: 9,3 Isr: 3");
    assert_mentions(&ask(&text, Question::Health), "read or written, because an in-sync replica was not elected");
}

/// ReassignPartitionsCommand.parseExecuteAssignmentArgs rejects the whole plan.
#[test]
fn a_plan_with_a_broker_or_partition_twice_or_without_replicas_is_rejected() {
    // The third of these texts closes its JSON entry and opens a second one for the same partition.
    for replicas in ["4,4,1", "", r#"1,2,3]},{"topic":"orders","partition":0,"replicas":[1,2,4"#] {
        let answer = ask(&with_plan(0, replicas), Question::Reassignment);
        assert_eq!(answer.verdict, "No.");
        assert!(answer.steps.is_empty());
    }
}

/// `--generate` writes "any" for each replica, which is the same as no `log_dirs` (ReassignPartitionsCommand.ANY_LOG_DIR).
#[test]
fn log_directories_of_a_plan_are_kept_or_else_mentioned() {
    for (third, is_mentioned) in [("any", false), ("/data/b", true), ("/data/$(b)", true)] {
        let entry = format!(r#"1,2,4],"log_dirs":["any","any","{third}""#);
        let answer = ask(&with_plan(0, &entry), Question::Reassignment);
        assert_eq!(answer.reason.contains("The plan specifies log directories."), is_mentioned, "{}", answer.reason);
        assert_eq!(
            format!("{answer:#}").contains(&format!(r#""log_dirs":["any","any","{third}"]"#)),
            third == "/data/b"
        );
    }
}

#[test]
fn a_listing_that_ends_with_an_error_gets_no_yes() {
    let text = format!("{CLUSTER}Error while executing topic command : Topic authorization failed.");
    assert_eq!(what_if(&planner(&text), 4, Fault::Stop).verdict, "Unknown.");
}

#[test]
fn a_listing_that_is_cut_within_a_header_gets_no_yes() {
    let command = "$ kafka-topics.sh --bootstrap-server k:9093 --command-config /etc/admin.properties --describe";
    let answer =
        what_if(&planner(&format!("{command}\n{CLUSTER}Topic: pay PartitionCount: 1 ReplicationFa")), 4, Fault::Stop);
    assert_eq!(answer.verdict, "Unknown.");
    assert_mentions(
        &answer,
        "kafka-topics.sh --bootstrap-server k:9093 --command-config /etc/admin.properties --describe",
    );
}

/// With `Isr: 1,2`, stopping broker 2 would leave fewer than the minimum. With all or only one in sync it changes nothing.
#[test]
fn a_restart_gets_no_yes_without_the_isr() {
    let text =
        "Topic: t PartitionCount: 1 Configs: min.insync.replicas=2\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,3";
    let planner = planner(text);
    assert_eq!(what_if(&planner, 2, Fault::Stop).verdict, "Unknown.");
    assert_eq!(planner.overview().unwrap().brokers[1].verdict, "unknown");
}

#[test]
fn a_no_for_some_topics_says_that_the_rest_was_not_looked_at() {
    let text = "$ kafka-topics.sh --bootstrap-server k:9092 --describe --topic t\n\
        Topic: t PartitionCount: 1 Configs: min.insync.replicas=2\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2";
    let answer = what_if(&planner(text), 2, Fault::Stop);
    assert!(answer.verdict.starts_with("No"), "{answer}");
    assert!(answer.remarks.join(" ").contains("The rest of the cluster was not checked."), "{answer}");
}
