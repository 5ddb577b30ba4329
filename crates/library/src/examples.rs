//! The class at work, as tests in a browser: `wasm-pack test --headless --chrome crates/library`.
//!
//! Unless a test has a story of its own, broker 1 leads `orders`, brokers 2 and 3 follow, and `min.insync.replicas` is 2.
//! The expected values follow from Kafka's rules and defaults, which the comments name.

use js_sys::{Error, Function, JSON};
use wasm_bindgen::prelude::*;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

use crate::Cluster;

// The test runner gives up on a page whose main thread is busy for long.
wasm_bindgen_test_configure!(run_in_dedicated_worker);

#[wasm_bindgen_test]
fn acks_0_reports_a_send_that_no_broker_has_seen() {
    let mut cluster = cluster();
    produce(&mut cluster, "A", "0");
    advance(&mut cluster, 1_000);
    check(&mut cluster, "[sends[0].result, sends[0].fate]", r#"["sent","committed"]"#);

    act(&mut cluster, "cut producer-b1");
    produce(&mut cluster, "B", "0");
    advance(&mut cluster, 1_000);
    check(&mut cluster, "[sends[1].result, sends[1].offset]", r#"["sent",null]"#);
}

#[wasm_bindgen_test]
fn acks_1_waits_only_for_the_leader() {
    let mut cluster = cluster();
    act(&mut cluster, "cut b1-b2\ncut b1-b3");
    produce(&mut cluster, "A", "1");
    advance(&mut cluster, 1_000);
    check(&mut cluster, "[sends[0].result, sends[0].fate]", r#"["acknowledged","uncommitted"]"#);
    check(&mut cluster, "replicas.map((it) => [it.logEndOffset, it.highWatermark])", "[[1,0],[0,0],[0,0]]");
}

#[wasm_bindgen_test]
fn acks_all_waits_for_every_in_sync_replica() {
    let mut cluster = cluster();
    act(&mut cluster, "cut b1-b3");
    produce(&mut cluster, "A", r#""all""#);
    advance(&mut cluster, 1_000);
    // Two replicas have the record, which meets the minimum. But broker 3 is still in the ISR.
    check(&mut cluster, "[sends[0].result, replicas.map((it) => it.logEndOffset)]", r#"["pending",[1,1,0]]"#);

    act(&mut cluster, "heal b1-b3");
    advance(&mut cluster, 2_000);
    check(&mut cluster, "[sends[0].result, sends[0].offset, replicas[0].highWatermark]", r#"["acknowledged",0,1]"#);
}

#[wasm_bindgen_test]
fn followers_fetch_from_their_log_end_offset() {
    let mut cluster = cluster();
    act(&mut cluster, "slow b1-b2 by=100ms where=wire\nproduce orders A\nrun until b2.orders-0 leo=1");
    let to_and_from_2 = "messages.filter((it) => it.api === 'Fetch' && [it.from, it.to].includes('b2'))";
    check(
        &mut cluster,
        &format!("{to_and_from_2}.map((it) => [it.isResponse, it.to, Math.floor(it.arrivesAt - it.sentAt), it.parts])"),
        r#"[[false,"b1",100,[{"topic":"orders","partition":0,"fetchOffset":1,"records":0}]]]"#,
    );
    act(&mut cluster, "cut b1-b2");
    check(&mut cluster, &format!("{to_and_from_2}.map((it) => it.arrivesAt)"), "[null]");
}

#[wasm_bindgen_test]
fn a_committed_record_survives_a_failover() {
    let mut cluster = cluster();
    produce(&mut cluster, "A", r#""all""#);
    advance(&mut cluster, 1_000);
    cluster.crash(1.into()).unwrap();
    // The session lasts 9 s (`broker.session.timeout.ms`) from the last heartbeat, and those are 2 s apart.
    advance(&mut cluster, 6_000);
    check(&mut cluster, "[leader, leaderEpoch, isr, brokers[0].state]", r#"[1,0,[1,2,3],"down"]"#);
    advance(&mut cluster, 6_000);
    check(&mut cluster, "[leader, leaderEpoch, isr, sends[0].fate]", r#"[2,1,[2,3],"committed"]"#);
}

/// Broker 1 acknowledges A while it is cut off, and crashes.
fn cluster_that_lost_a_record() -> Cluster {
    let mut cluster = cluster();
    act(&mut cluster, "isolate b1");
    produce(&mut cluster, "A", "1");
    advance(&mut cluster, 1_000);
    cluster.crash(1.into()).unwrap();
    advance(&mut cluster, 15_000);
    cluster
}

#[wasm_bindgen_test]
fn a_record_that_only_the_leader_had_is_lost_in_a_failover() {
    let mut cluster = cluster_that_lost_a_record();
    check(&mut cluster, "[leader, sends[0].result, sends[0].fate]", r#"[2,"acknowledged","lost"]"#);
    check(&mut cluster, "[replicas[0].role, replicas[0].highWatermark, logs]", r#"["offline",null,["A","",""]]"#);
}

#[wasm_bindgen_test]
fn the_old_leader_truncates_its_log_when_it_returns() {
    let mut cluster = cluster_that_lost_a_record();
    produce(&mut cluster, "B", r#""all""#);
    advance(&mut cluster, 5_000);
    check(&mut cluster, "logs", r#"["A","B","B"]"#);

    act(&mut cluster, "heal all");
    cluster.start(1.into()).unwrap();
    advance(&mut cluster, 10_000);
    // The new leader's epoch begins at offset 0, so broker 1 truncates to there (KIP-101).
    check(&mut cluster, "replicas[0].records", r#"[{"offset":0,"key":null,"value":"B","leaderEpoch":1}]"#);
    check(&mut cluster, "[replicas[0].role, isr.toSorted()]", r#"["follower",[1,2,3]]"#);
}

#[wasm_bindgen_test]
fn below_the_minimum_isr_acks_all_is_rejected_and_nothing_is_committed() {
    let story = "cluster brokers=3
        topic orders assignment=1,2,3 min.insync.replicas=2
        producer producer retries=0 enable.idempotence=false
        crash b2 b3
        run 15s";
    let mut cluster = Cluster::new(story.into()).unwrap();
    produce(&mut cluster, "A", r#""all""#);
    produce(&mut cluster, "B", "1");
    advance(&mut cluster, 5_000);
    check(
        &mut cluster,
        "sends.map((it) => [it.result, it.error, it.fate])",
        r#"[["failed","NOT_ENOUGH_REPLICAS","not-stored"],["acknowledged",null,"uncommitted"]]"#,
    );
    // The high watermark does not advance below the minimum (KIP-966).
    check(&mut cluster, "[isr, logs[0], replicas[0].highWatermark]", r#"[[1],"B",0]"#);
}

#[wasm_bindgen_test]
fn rewinding_to_before_the_crash_saves_the_record() {
    let mut cluster = cluster_that_lost_a_record();
    let before_the_crash = cluster.state(json(r#"{ "at": 900 }"#)).unwrap();
    cluster.rewind(900.into()).unwrap();
    assert_eq!(text(&cluster.state(JsValue::UNDEFINED).unwrap()), text(&before_the_crash));

    act(&mut cluster, "heal all");
    advance(&mut cluster, 15_000);
    check(&mut cluster, "[time, leader, sends[0].fate]", r#"[15900,1,"committed"]"#);
    let lines = "isolate b1\nproduce orders value=A acks=1\nrun to 900ms\nheal all\nrun to 15.9s\n";
    assert!(cluster.story().unwrap().ends_with(lines));
}

#[wasm_bindgen_test]
fn a_mistake_throws_an_error_that_names_it_and_changes_nothing() {
    let mut cluster = cluster();
    let (orders, a) = (|| JsValue::from("orders"), || JsValue::from("A"));
    let before = cluster.story().unwrap();
    let mistakes = [
        (cluster.advance((-1).into()), "ms must be a finite number of milliseconds ≥ 0, but is -1"),
        (cluster.advance(f64::NAN.into()), "ms must be a finite number of milliseconds ≥ 0, but is NaN"),
        (cluster.advance("5".into()), "ms must be a finite number of milliseconds ≥ 0, but is '5'"),
        (cluster.advance(4e6.into()), "ms is too large"),
        (cluster.rewind(1.into()), "at must not be in the future; the time is 0"),
        (cluster.crash(9.into()), "unknown broker b9; this cluster has b1, b2, b3"),
        (cluster.crash(1.5.into()), "broker must be a broker's ID, such as 1, but is 1.5"),
        (cluster.start(1.into()), "cannot start b1: it is already running"),
        (cluster.produce("ordres".into(), a(), JsValue::UNDEFINED), "unknown topic ordres"),
        (cluster.produce(orders(), 7.into(), JsValue::UNDEFINED), "value must be a string, but is 7"),
        (cluster.produce(orders(), a(), "all".into()), "options must be an object, but is 'all'"),
        (cluster.produce(orders(), a(), json(r#"{ "ack": 1 }"#)), "unknown option ack; the options are key, "),
        (cluster.produce(orders(), a(), json(r#"{ "acks": 2 }"#)), "acks must be 0, 1 or 'all', but is 2"),
        (cluster.produce(orders(), a(), json(r#"{ "partition": 1 }"#)), "unknown partition 1"),
        (cluster.state(json(r#"{ "records": -1 }"#)).map(drop), "records must be an integer ≥ 0"),
        (cluster.act("crash b1\n  crash b4".into()), "line 2, column 9: unknown broker b4"),
    ];
    for (outcome, expected) in mistakes {
        let error: Error = JsValue::from(outcome.expect_err(expected)).dyn_into().expect("an Error");
        assert!(error.message().starts_with(expected, 0), "{}", error.message());
    }
    assert_eq!(cluster.story().unwrap(), before);
}

fn cluster() -> Cluster {
    Cluster::new(JsValue::UNDEFINED).unwrap()
}

/// `acks` is JSON.
fn produce(cluster: &mut Cluster, value: &str, acks: &str) {
    cluster.produce("orders".into(), value.into(), json(&format!(r#"{{ "acks": {acks} }}"#))).unwrap();
}

fn act(cluster: &mut Cluster, lines: &str) {
    cluster.act(lines.into()).unwrap();
}

fn advance(cluster: &mut Cluster, ms: u32) {
    cluster.advance(ms.into()).unwrap();
}

/// Compares a JavaScript expression with JSON. It can use the fields of the state and of its first partition, and
/// `logs`, which has the values in each replica's log as one string.
#[track_caller]
fn check(cluster: &mut Cluster, expression: &str, expected: &str) {
    let parameters = "{ time, brokers, messages, sends, partitions: [{ leader, leaderEpoch, isr, replicas }] }";
    let logs = "const logs = replicas.map(({ records }) => records.map(({ value }) => value).join(''))";
    let evaluate = Function::new_with_args(parameters, &format!("{logs}; return {expression}"));
    let found = evaluate.call1(&JsValue::NULL, &cluster.state(JsValue::UNDEFINED).unwrap()).unwrap();
    assert_eq!(text(&found), expected, "{expression}");
}

fn json(text: &str) -> JsValue {
    JSON::parse(text).unwrap()
}

fn text(value: &JsValue) -> String {
    JSON::stringify(value).unwrap().into()
}
