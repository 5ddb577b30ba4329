//! Tests what the `highwater plan` commands print, and their exit status. Their options are given as JSON.

use planner::report::{Report, Request};
use serde_json::{Value, json};

const CLUSTER: &str = "\
k1:9092 (id: 1 rack: a) -> (\nk2:9092 (id: 2 rack: a) -> (\nk3:9092 (id: 3 rack: 7) -> (
Topic: orders PartitionCount: 1 Configs: min.insync.replicas=2
Topic: orders Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3
Topic: tmp-scratch PartitionCount: 1 Configs:
Topic: tmp-scratch Partition: 0 Leader: 3 Replicas: 3 Isr: 3
";

fn run(options: Value, text: &str) -> Report {
    serde_json::from_value::<Request>(options).unwrap().run(Ok(text))
}

#[test]
fn the_exit_status_is_the_verdict() {
    // 0 is "yes" or no question, 1 is "no", 2 is a question that cannot be answered, and 3 is "unknown".
    for (options, status) in [
        (json!({"health": true}), 0),
        (json!({"restart": ["1"]}), 0),
        (json!({"restart": ["3"]}), 1),
        (json!({"restart": ["3"], "ignore-topic": ["tmp-*"]}), 0),
        (json!({"restart": ["3"], "ignore-topic": ["tmp"]}), 1),
        (json!({"crash": ["a"]}), 1),
        (json!({"gone": ["rack:7"], "ignore-topic": ["*scr*ch"]}), 0),
        (json!({"gone": ["7"]}), 2),
        (json!({"reassignment": true}), 2),
        (json!({"restart": ["1", "2"]}), 1),
        (json!({"restart": ["1"], "crash": ["2"]}), 2),
        (json!({}), 0),
    ] {
        let report = run(options.clone(), CLUSTER);
        assert_eq!(report.status, status, "{options}: {report:?}");
        assert_eq!(report.stdout.is_empty(), status == 2);
    }
    assert_eq!(run(json!({"restart": ["1"]}), "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3").status, 3);
    assert_eq!([json!({"health": true}), json!({})].map(|options| run(options, "hello").status), [2, 1]);
}

#[test]
fn json_has_the_outcome_and_what_each_step_costs() {
    let report: Value = serde_json::from_str(&run(json!({"gone": ["3"], "json": true}), CLUSTER).stdout).unwrap();
    let answer = &report["answers"][0];
    assert_eq!(
        (&answer["outcome"], &answer["findings"][0]["partitions"]),
        (&json!("harmful"), &json!(["tmp-scratch-0"]))
    );
    assert_eq!(answer["steps"][0]["loses"], json!([]));
}

#[test]
fn json_tells_a_program_what_each_step_does() {
    let text = crate::advice::input("w1-new-broker-wipes-the-last-copy");
    let report: Value = serde_json::from_str(&run(json!({"gone": ["1"], "json": true}), &text).stdout).unwrap();
    let steps = report["answers"][0]["steps"].as_array().unwrap();
    let place = |kind: &str| steps.iter().position(|step| step["kind"] == kind).expect(kind);
    assert!(["start", "elect-unclean", "check-leaders", "replace"].map(place).is_sorted());
    assert_eq!(["start", "replace"].map(|kind| &steps[place(kind)]["node"]), [2, 1]);
}

#[test]
fn an_answer_has_all_of_its_commands_or_no_steps() {
    let text = crate::sizes::randomly_placed(1_900, 12);
    let all = run(json!({}), &text).stdout;
    assert!(all.len() < 60_000 && all.contains("Ask this question on its own") && !all.contains("unregister"));
    let [short, full] = [false, true].map(|full| run(json!({"gone": ["3"], "full": full}), &text).stdout);
    assert!(short.contains("--execute") && short.contains('…'));
    assert!(full.contains("--execute") && !full.contains('…'));
}

#[test]
fn the_answers_follow_the_chosen_version_and_client_and_say_so() {
    let text = "Topic: t PartitionCount: 1 Configs: min.insync.replicas=3
Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2";
    // Only 3.6 rejects acks=all if the minimum exceeds the number of copies. Source: Partition.effectiveMinIsr.
    assert_eq!(["3.6", "3.9", "3.7"].map(|kafka| run(json!({"health": true, "kafka": kafka}), text).status), [1, 0, 2]);
    let all = run(json!({"kafka": "3.9", "client": "librdkafka"}), text).stdout;
    for sentence in ["runs Kafka 3.9", "uses librdkafka, as you chose", "not idempotent by default"] {
        assert!(all.contains(sentence), "{sentence}: {all}");
    }
}
