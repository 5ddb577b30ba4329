//! What `highwater plan` says about the pastes in `tests/pastes`, and about others of their kinds.

use planner::answer::{Fault, Question, Target};
use planner::report::{Report, Request};
use serde_json::{Map, Value, json};

use crate::follow::Operator;
use crate::{planner, run, setup};

pub fn input(file: &str) -> String {
    let extension = if file.contains('.') { "" } else { ".txt" };
    std::fs::read_to_string(format!("{}/tests/pastes/{file}{extension}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// What a terminal shows, and the exit status.
pub struct Printed {
    pub text: String,
    pub status: u8,
}

/// `question` is an option without its dashes, and perhaps its value: `gone 4,5`.
pub fn plan(text: &str, question: &str) -> Printed {
    let option = match question.split_once(' ') {
        Some((name, value)) => (name.to_string(), json!([value])),
        None => (question.to_string(), json!(true)),
    };
    Printed::of(serde_json::from_value::<Request>(Value::Object(Map::from_iter([option]))).unwrap().run(Ok(text)))
}

impl Printed {
    pub fn of(report: Report) -> Printed {
        Printed { text: report.stderr + &report.stdout, status: report.status }
    }

    #[track_caller]
    pub fn exits(self, status: u8) -> Self {
        assert_eq!(self.status, status, "{}", self.text);
        self
    }

    /// The phrases come in this order.
    #[track_caller]
    pub fn says(self, phrases: &[&str]) -> Self {
        let mut rest = self.text.as_str();
        for phrase in phrases {
            let Some((_, after)) = rest.split_once(phrase) else { panic!("expected: {phrase}\n{}", self.text) };
            rest = after;
        }
        self
    }

    #[track_caller]
    pub fn omits(self, phrases: &[&str]) -> Self {
        assert_eq!(phrases.iter().find(|phrase| self.text.contains(*phrase)), None, "{}", self.text);
        self
    }
}

/// A listing of orders, with all copies in sync on brokers 1, 2 and 3.
fn healthy() -> String {
    String::from_iter(input("03-later-shrink").split_inclusive('\n').take(4))
}

#[test]
fn two_clusters_get_no_verdict_and_no_commands() {
    for (file, question) in [("01-two-clusters", "gone 3"), ("02-two-clusters-same-topic", "restart 2")] {
        let without_commands = String::from_iter(input(file).split_inclusive('\n').filter(|line| !line.contains('$')));
        let texts = [input(file)].into_iter().chain(file.contains("same-topic").then_some(without_commands));
        for text in texts {
            plan(&text, question)
                .exits(3)
                .says(&["Conflict: The input seems to describe two", "Unknown."])
                .omits(&["kafka-"]);
        }
    }
}

#[test]
fn two_addresses_of_one_cluster_are_no_second_cluster() {
    let at = |server: &str| healthy().replace("localhost:9092", server);
    let quorum = "$ kafka-metadata-quorum.sh --bootstrap-server kafka-2.example:9092 describe --status\n";
    for text in [at("kafka-1.example:9092") + quorum, at("east.example:9092") + &at("west.example:9092")] {
        plan(&text, "restart 1").exits(0);
    }
    plan(&(at("other.example:9092") + quorum), "restart 1").exits(3);
}

#[test]
fn a_later_shrink_contradicts_the_listing_and_an_earlier_one_is_history() {
    let text = input("03-later-shrink");
    plan(&text, "restart 2").exits(3).says(&["Conflict: orders-0 (line 5): has a smaller ISR", "Unknown."]);
    plan(&format!("{}\n{}", text.lines().last().unwrap(), healthy()), "restart 2").exits(0);
    plan(&(text + "INFO [Partition orders-0 broker=1] ISR updated to 1,2,3 and version updated to 9"), "restart 2")
        .exits(0);
}

/// KIP-595: a record commits when a majority has it, and voter 3 must first fetch the 88,799 records before it.
#[test]
fn a_voter_that_is_far_behind_is_waited_for() {
    let text = input("04-voter-far-behind");
    plan(&text, "restart 1").exits(1).says(&[
        "Not yet.",
        "Wait until controller 3 has caught up",
        "repeat the question",
    ]);
    plan(&text, "restart 3").exits(0);
    plan(&text, "health").exits(1).says(&["controller 3 is 88799 records behind"]);
    plan(&text, "controllers").exits(1).says(&["None."]);
    plan(&text.replace("1789990000000", "1789999999800"), "restart 1").exits(0);
}

#[test]
fn a_rack_is_a_weak_spot_if_its_loss_stops_writes_or_the_quorum() {
    let text = input("05-two-copies-in-a-rack");
    plan(&text, "weak-spots").exits(1).says(&["Reassign orders-1", "Too many replicas in one rack (1): orders-1"]);
    plan(&text, "crash a").exits(1).says(&["Rejecting acks=all (1): orders-1"]);
    let pasted = planner(&text);
    let mut operator = Operator::new(&setup(&pasted));
    operator.follow(&pasted, &pasted.answer(&Question::WeakSpots).unwrap()).unwrap();
    operator.play("crash b1 b2\nsettle").unwrap();
    assert!(operator.observe().values().all(|partition| partition.is_writable));
    plan(&input("06-voters-in-a-rack"), "weak-spots").exits(1).says(&["Too many controllers are in rack a"]);
}

#[test]
fn a_plan_that_makes_a_rack_a_weak_spot_says_so() {
    plan(&input("07-plan-two-copies-in-a-rack"), "reassignment")
        .exits(1)
        .says(&["It finishes, but leaves weak spots.", "Too many replicas in one rack for orders-0 after the move"]);
    plan(&input("06-voters-in-a-rack"), "gone c")
        .says(&["Too many replicas in one rack for orders-0 and orders-1 after"]);
}

/// LogDirsCommand prints a failed directory's error, and no partitions for it.
#[test]
fn a_failed_log_directory_is_named_with_its_cure() {
    let text = input("08-failed-disk");
    let logged = text[..text.find('{').unwrap()].to_string()
        + "[2026-03-02 10:15:40,101] WARN [ReplicaManager broker=3] Stopping serving replicas in dir /data2 with uuid \
           None because the log directory has failed. (kafka.server.ReplicaManager)";
    let cure = ["broker 3 has a failed log directory", "1. Stop broker 3", "2. Repair", "3. Start broker 3"];
    plan(&text, "health").exits(1).says(&cure).omits(&["kafka-log-dirs"]);
    plan(&logged, "health").exits(1).says(&cure);
}

#[test]
fn a_forgotten_throttle_is_named_and_removed() {
    let text = input("09-forgotten-throttle");
    for text in [&text[..], &text[..text.find("{\"brokers").unwrap()]] {
        plan(text, "health").exits(1).says(&[
            "a throttle of 1 KB/s, which no reassignment needs, is holding back broker 3",
            "1. Remove the replication throttle on orders.",
            "--entity-name orders --delete-config",
            "--entity-name 3 --delete-config",
            "2. Wait until broker 3",
        ]);
    }
    // 40 GB at the assumed 100 MB/s are 400 s.
    plan(&text, "health").says(&["2. Wait until broker 3", "about 7 min"]);
    let moving = text.replace("Isr: 1,2\t", "Isr: 1,2\tAdding Replicas: 3\tRemoving Replicas: \t");
    plan(&moving, "reassignment").omits(&["--delete-config"]);
    plan(&text.replace("=0:1,0:2,0:3", "=7:1").replace("=0:3", "=7:3"), "health").omits(&["throttle on orders"]);
}

#[test]
fn the_commands_remove_a_throttle_that_the_tool_has_left() {
    let mut operator = Operator::new("cluster brokers=3\ntopic orders assignment=1,2\nbegin");
    let moved = r#"'{"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3]}]}'"#;
    operator
        .output_of(&format!("kafka-reassign-partitions --execute --throttle 1024 --reassignment-json-file {moved}"));
    operator.play("settle\nstop b3\nsettle").unwrap();
    let collect = |operator: &mut Operator| {
        let tools = ["topics --describe", "broker-api-versions", "configs --describe --entity-type brokers"];
        tools.map(|tool| operator.output_of(&format!("kafka-{tool}"))).concat()
    };
    let pasted = planner(&collect(&mut operator));
    operator.follow(&pasted, &pasted.answer(&Question::Health).unwrap()).unwrap();
    assert!(!collect(&mut operator).contains("throttled.replicas"));
}

/// Partition.appendRecordsToLeader: a leader that is alone in its ISR rejects only if the minimum is above 1.
#[test]
fn a_rejection_proves_a_minimum_of_two() {
    let text = input("10-refusal-ignored");
    plan(&text, "health").exits(1).says(&["No: 1 partition is rejecting writes."]);
    plan(&(healthy() + text.lines().last().unwrap()), "health")
        .exits(3)
        .says(&["Conflict: orders-0: reported as rejecting"]);
}

#[test]
fn an_error_in_a_clients_metadata_rules_out_a_yes() {
    plan(&input("11-kcat-replica-error"), "health").exits(3).says(&["Replica not available", "Unknown."]);
    plan(&input("12-kcat-topic-error"), "health").exits(3).says(&["clicks", "Leader not available", "Unknown."]);
    for row in [
        "(error_code=CODE, topic='t', partitions=[(error_code=CODE, partition=0, leader=1, replicas=[1], isr=[1])])",
        r#"{"topic":"t","partitions":[{"error_code":CODE,"partition":0,"leader":1,"replicas":[1],"isr":[1]}]}"#,
    ] {
        plan(&row.replace("CODE", "9"), "health").exits(3);
        plan(&row.replace("CODE", "0"), "health").exits(0);
    }
}

#[test]
fn other_errors_and_misspelt_settings_rule_out_a_yes() {
    for line in [
        "java.lang.OutOfMemoryError: Java heap space",
        "[2026-03-02 10:15:40,101] WARN Connection to node 3 (k/10.0.0.3:9092) could not be established. Node may not be available.",
        "[2026-03-02 10:15:40,101] ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)",
        "kafka_controller_kafkacontroller_offlinepartitionscount 2.0",
        "min.insync.replica=3",
        "unclean.leader.election.enable=yes",
    ] {
        plan(&(healthy() + line), "health").exits(3).says(&[": ", "Is the cluster healthy? Unknown."]);
    }
    plan(&(healthy() + "is this fine?"), "health").exits(0).says(&["Not understood: line 5", "Yes."]);
}

#[test]
fn two_brokers_that_are_gone_get_one_plan() {
    let text = input("13-two-brokers-gone");
    plan(&text, "gone 4,5")
        .exits(1)
        .says(&[
            "What if brokers 4 and 5 are gone",
            "1. Reassign",
            "--execute",
            "--verify",
            "3. Remove brokers 4 and 5",
        ])
        .omits(&["Start broker", "or add --full", "\n  4. "]);
    plan(&text, "gone 4").exits(1).says(&["orders-2 already accepts no writes", "ask about 4,5 together"]);
    plan(&text, "gone 4,7").exits(2).says(&["no broker 7"]);

    let pasted = planner(&text);
    let answer = pasted.answer(&Question::WhatIf { target: Target::Brokers(vec![4, 5]), fault: Fault::Gone }).unwrap();
    let mut operator = Operator::new(&(setup(&pasted) + "lose-disk b4 b5\nsettle"));
    operator.follow(&pasted, &answer).unwrap();
    for mut partition in operator.observe().into_values() {
        partition.isr.sort_unstable();
        assert_eq!(partition.isr, [1, 2, 3]);
    }
}

#[test]
fn several_brokers_stop_or_crash_together() {
    plan(&healthy(), "restart 1,2").exits(1).says(&["May I restart brokers 1 and 2 together now?"]);
    plan(&input("06-voters-in-a-rack"), "restart 4,5")
        .exits(0)
        .says(&["Stop brokers 4 and 5", "Start brokers 4 and 5"]);
    plan(&input("06-voters-in-a-rack"), "crash 1,3").exits(1).says(&["No controller would be active"]);
}

#[test]
fn a_healthy_move_is_not_blamed_on_brokers_and_its_target_is_not_made_up() {
    plan(&input("14-move-blamed-on-down-brokers"), "reassignment")
        .says(&["finish? Only once the replicas catch up.", "--list"])
        .omits(&["highwater-plan.json"]);
}

#[test]
fn time_outs_of_the_script_are_explained() {
    let text = input("15-controllers-unreachable");
    plan(&text, "health")
        .exits(1)
        .says(&["No: no controller is responding.", "--bootstrap-controller"])
        .omits(&["kafka-topics"]);
    plan(&text, "restart 1").exits(3).omits(&["Stop broker"]);
    plan(&text, "controllers").exits(3);
    plan("Error while executing topic command : Timed out waiting for a node assignment. Call: listTopics", "health")
        .exits(2)
        .says(&["No broker responded", "--command-config"]);
    plan("sh: 2: kafka-topics.sh: not found", "health").exits(2).says(&["PATH"]);
}

#[test]
fn an_offline_offsets_partition_is_explained_and_own_topics_come_first() {
    let text = input("16-offsets-topic-offline");
    plan(&text, "health").exits(1).says(&["__consumer_offsets-1 has no leader", "no coordinator"]);
    let text = text + "Topic: orders Partition: 0 Leader: none Replicas: 2 Isr: 2";
    plan(&text, "health").says(&["orders-0 and __consumer_offsets-1", "(2): orders-0, __consumer_offsets-1"]);
    let pasted = planner(&text);
    assert_eq!(pasted.columns(&pasted.answer(&Question::Health).unwrap(), "", 1).shown[0].name, "orders-0");
}

#[test]
fn a_separate_controller_can_be_asked_about() {
    let text = input("17-separate-controller");
    plan(&text, "restart 902").exits(1).says(&[
        "restart controller 902 now? Not yet.",
        "controller 903 is down",
        "Start controller 903",
        "repeat the question",
    ]);
    let all_run = text.replace("-1\t90001\t-1\t-1", "90000\t0\t1789999999900\t1789999999900");
    plan(&all_run, "restart 902").exits(0);
    plan(&all_run, "rolling-restart").exits(0).says(&["Stop controller 902", "for controllers 903 and 901"]);
    let pasted = planner(&all_run);
    for fault in [Fault::Stop, Fault::Crash, Fault::Gone] {
        let answer = pasted.answer(&Question::WhatIf { target: Target::Broker(901), fault }).unwrap();
        assert!(!answer.steps.is_empty(), "{answer}");
        run(&(answer.setup + &answer.play));
    }
}

/// Partition's gauges are 0 on every broker but the leader.
#[test]
fn the_jmx_exporters_metrics_are_read() {
    let leader = input("18-jmx-exporter");
    let follower = leader.replace("1.0", "0.0").replace("3.0", "0.0");
    for text in [leader.clone(), format!("# TYPE kafka_cluster_partition_underminisr gauge\n{leader}{follower}")] {
        plan(&text, "health").exits(1).says(&["No: 1 partition is rejecting writes."]).omits(&["Not understood"]);
    }
}

#[test]
fn the_output_of_rpk_and_kaf_is_read() {
    let kaf = "Group ID:  billing\nState:  Stable\nProtocol:  range\nProtocol Type:  consumer\nOffsets:\n  orders:\n\
        Partition  Group Offset  High Watermark  Lag  Metadata\n---------  ---\n0  501  502  1\nTotal  501  1\n\
        Members:\n  app-1:\n  Host:  /10.0.0.5\n  Assignments:\n  Topic  Partitions\n  orders  [0]\n";
    for text in [&input("19-rpk-group"), kaf] {
        plan(text, "lag billing").exits(1).says(&["A lag of 1 may not be a record."]).omits(&["Not understood"]);
    }
    let health = "CLUSTER HEALTH OVERVIEW\n=======\nHealthy:  false\nUnhealthy reasons:  [nodes_down]\nController ID:  1\n\
        All nodes:  [1 2 3]\nNodes down:  [3]\nLeaderless partitions (1):  [kafka/orders/0]\nUnder-replicated partitions (0):  []";
    plan(health, "health").exits(1).says(&["No: 1 partition is offline.", "orders-0"]).omits(&["Not understood"]);
    assert_eq!(planner(health).layout().down(), [3]);
    let topic = "SUMMARY\n=======\nNAME  t\nPARTITIONS  1\nREPLICAS  3\n\nCONFIGS\n=======\nKEY  VALUE  SOURCE\n\
        cleanup.policy  delete  DEFAULT_CONFIG\nmin.insync.replicas  2  DYNAMIC_TOPIC_CONFIG\n\nPARTITIONS\n==========\n\
        PARTITION  LEADER  EPOCH  REPLICAS  LOG-START-OFFSET  HIGH-WATERMARK\n0  1  4  [1 2 3]  0  17";
    let pasted = planner(topic);
    assert_eq!((pasted.layout().topic("t").min_isr, pasted.layout().warnings().count()), (2, 0));
}

#[test]
fn commands_keep_the_address_and_the_path() {
    plan(&input("address_replaced_by_localhost"), "restart 1")
        .says(&[r#"--bootstrap-server SASL_SSL://kafka-a:9093 --command-config "$HOME/client.properties" "#]);
    plan(&input("config_path_with_a_blank"), "restart 1")
        .says(&["--command-config '/opt/my kafka/client.properties' "]);
    for (written, kept) in [
        ("[2001:db8::1]:9092", "'[2001:db8::1]:9092'"),
        ("$BROKERS", r#""$BROKERS""#),
        ("\"${HOST}_1:9092\"", r#""${HOST}_1:9092""#),
        ("k:1 \\\n  --command-config=/srv/josé/c.properties \\\n ", "k:1 --command-config '/srv/josé/c.properties'"),
        ("k:1 --command-config /srv/ana@corp/kafka+tls/c", "k:1 --command-config /srv/ana@corp/kafka+tls/c"),
        (r"k:1 --command-config C:\kafka\tls\new.properties", r"k:1 --command-config 'C:\kafka\tls\new.properties'"),
        (r"k:1 --command-config ~/my\ c", "k:1 --command-config ~/'my c'"),
        ("k:1 --command-config /my kafka/c.properties", "k:1 --command-config '/my kafka/c.properties'"),
        (r#"k:1 --command-config "/o'neil/c""#, r"k:1 --command-config '/o'\''neil/c'"),
        ("k:1 --command-config '$(touch x)'", "k:1 --command-config '$(touch x)'"),
    ] {
        let expected = format!("kafka-topics.sh --bootstrap-server {kept} --describe --at-min");
        plan(&healthy().replace("localhost:9092", written), "restart 1").exits(0).says(&[&expected]);
    }
    for computed in ["$(hostname):9092", "`hostname`:9092", "<broker>:9092"] {
        plan(&healthy().replace("localhost:9092", computed), "restart 1")
            .says(&["Set $BOOTSTRAP_SERVER", r#"--bootstrap-server "$BOOTSTRAP_SERVER""#])
            .omits(&["localhost", "hostname"]);
    }
    plan(&healthy().replace(".sh", ""), "restart 1").says(&["kafka-topics --bootstrap-server"]).omits(&[".sh"]);
}

/// LeaderElectionCommand has `--command-config` since 4.2.
#[test]
fn flags_fit_the_version() {
    let text = input("old_cluster_with_a_lost_leader");
    plan(&text, "gone 1")
        .says(&["kafka-leader-election.sh --bootstrap-server kafka1:9093 --admin.config admin.properties"]);
    let new = String::from_iter(text.lines().take(4).map(|line| line.replace("Isr: ", "Elr: N/A\tIsr: ") + "\n"));
    plan(&new, "gone 1").says(&["kafka-leader-election.sh --bootstrap-server kafka1:9093 --command-config"]);
    let features = "Feature: metadata.version SupportedMaxVersion: 4.1-IV1 FinalizedVersionLevel: 4.1-IV1";
    plan(&(new + features), "gone 1").says(&["--admin.config"]);
}

#[test]
fn a_spreadsheet_is_read_with_commas_or_semicolons() {
    let commas = input("comma_separated_table.csv");
    let semicolons =
        "Topic;Partition;Leader;Replicas;ISR\norders;0;1;1,2,3;1,2,3\norders;1;2;2,3,1;2,1\norders;2;3;3,1,2;3,1,2";
    for text in [&commas, semicolons] {
        assert_eq!(planner(text).layout().summary(), "3 brokers, 1 topic, 3 partitions");
        plan(text, "health").says(&["orders-1"]).omits(&["Not understood"]);
    }
    plan(&commas.replace("\"2,1\"", "2,1"), "health").exits(3).says(&["Not understood: line 3"]);
}

#[test]
fn an_unreadable_entry_of_a_plan_is_named() {
    let text = input("plan_entry_with_a_typo");
    let intact = text.replace("\"replica\"", "\"replicas\"");
    let damages = [
        ("\"partition\":0", "\"partiton\":0"),
        ("\"partition\":0", "\"partition\":null"),
        ("\"partition\":0", "\"partition\":\"n/a\""),
        ("\"topic\":\"orders\",\"partition\":2", "\"topik\":\"orders\",\"partition\":2"),
        ("[2,3,1]", "[2,\"x\",1]"),
        ("0,\"replicas\"", "0 \"replicas\""),
    ];
    for text in damages.map(|(right, wrong)| intact.replace(right, wrong)).into_iter().chain([text]) {
        plan(&text, "reassignment").exits(3).says(&["Not understood: line 5", "Unknown."]).omits(&["--execute"]);
    }
}

#[test]
fn a_plan_may_name_any_log_directory() {
    let text = input("plan_with_a_windows_log_dir");
    for path in [r"D:\\kafka\\logs", r"D:\\new\\temp", "/data/o'neil"] {
        plan(&text.replace(r"D:\\kafka\\logs", path), "reassignment")
            .exits(0)
            .says(&["Yes.", "specifies log directories"]);
    }
}

#[test]
fn a_new_topic_without_leaders_gets_no_election() {
    let new =
        "Topic: new\tPartitionCount: 1\tConfigs: \n\tTopic: new\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: \n";
    plan(new, "health").exits(1).says(&["No: 1 partition has no leader yet."]).omits(&["down", "election"]);
}

#[test]
fn the_same_step_for_nine_brokers_is_one_step() {
    let text = crate::sizes::randomly_placed(90, 9);
    plan(&text, "rolling-restart")
        .says(&["1. Stop broker 0", "4. Repeat steps 1 to 3 for brokers 1, 2, 3, 4, 5, 6, 7 and 8"])
        .omits(&["\n  6. "]);
    let rows =
        String::from_iter((1..=9).map(|id| format!("Topic: t Partition: {id} Leader: 0 Replicas: 0,{id} Isr: 0\n")));
    plan(&format!("min.insync.replicas=1\nk:9092 (id: 0 rack: null) -> (\n{rows}"), "health")
        .says(&["1. Start brokers 1, 2, 3, 4, 5, 6, 7, 8 and 9", "2. Wait until brokers 1, 2", "--full adds"])
        .omits(&["\n  3. "]);
}
