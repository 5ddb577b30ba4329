//! What the playground is for, shown through the exports that a page calls: `open` a story, `act` at a position, and
//! read the `board` at any position.
//!
//! The expected values are Kafka's. Each test names the recording in `extras/conformance/lab/recordings` in which a
//! real cluster does the same.

use js_sys::{Array, JSON};
use wasm_bindgen::JsValue;
use wasm_bindgen_test::wasm_bindgen_test;

use super::{object, property};
use crate::Session;

/// Broker 1 leads, and all three logs hold the committed record A.
const CLUSTER: &str = "cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle";

/// A session, and the position at which its run ends.
struct Run {
    session: Session,
    end: f64,
}

impl Run {
    /// Opens `CLUSTER`, followed by more story lines.
    fn open(lines: &str) -> Run {
        let story = format!("{CLUSTER}\n{lines}\nbegin");
        let mut session = crate::open(&story, None, None, None, None).expect("a valid story");
        let end = position_of(&property(&session.timeline(0.0), "end"));
        Run { session, end }
    }

    /// Applies a story line at the end of the run.
    fn act(&mut self, line: &str) {
        self.act_at(self.end, line);
    }

    /// Applies a story line at a position, in place of everything that followed it.
    fn act_at(&mut self, position: f64, line: &str) {
        let end = self.session.act(position, line);
        self.end = position_of(&end.unwrap_or_else(|error| panic!("{line}: {}", text(&error))));
    }

    fn board(&mut self) -> Board {
        self.board_at(self.end)
    }

    fn board_at(&mut self, position: f64) -> Board {
        let viewport = object(r#"{"openPartitions": ["orders-0"], "records": 10}"#);
        Board(self.session.board(position, viewport).expect("a valid viewport"))
    }

    /// Sends B while neither follower can fetch, so that only the leader has it.
    fn send_to_the_leader_alone(&mut self, producer: &str) {
        self.act("hold b1>b2:fetch");
        self.act("hold b1>b3:fetch");
        // The leader still holds one fetch of each follower, for up to replica.fetch.wait.max.ms.
        self.act("run 600ms");
        self.act(&format!("produce orders B from={producer}"));
        self.act("run 100ms");
    }

    /// Crashes broker 1, and runs until broker 2 has taken over and the clients have found it.
    fn fail_over(&mut self) {
        self.act("crash b1");
        self.act("release all");
        self.act("run until b2.orders-0 role=leader max=20s");
        self.act("run 3s");
    }
}

/// The cluster at one position.
struct Board(JsValue);

impl Board {
    /// A field of orders-0, as JSON.
    fn partition(&self, field: &str) -> String {
        text(&property(&self.orders(), field))
    }

    fn replica(&self, broker: u32, field: &str) -> JsValue {
        property(&Array::from(&property(&self.orders(), "replicas")).get(broker - 1), field)
    }

    /// The keys in a broker's log, such as "AB".
    fn log(&self, broker: u32) -> String {
        let records = Array::from(&self.replica(broker, "records"));
        records.iter().filter_map(|record| property(&record, "key").as_string()).collect()
    }

    fn logs(&self) -> [String; 3] {
        [1, 2, 3].map(|broker| self.log(broker))
    }

    fn producer(&self, name: &str, field: &str) -> JsValue {
        let producers = Array::from(&property(&self.0, "producers"));
        let producer = producers.iter().find(|producer| property(producer, "node") == name);
        property(&producer.expect("the story has this producer"), field)
    }

    /// How many acknowledged records are lost.
    fn lost(&self) -> JsValue {
        property(&property(&property(&self.0, "tally"), "states"), "lost")
    }

    fn orders(&self) -> JsValue {
        Array::from(&property(&self.0, "partitions")).get(0)
    }
}

fn position_of(place: &JsValue) -> f64 {
    property(place, "position").as_f64().expect("a number")
}

fn text(value: &JsValue) -> String {
    JSON::stringify(value).expect("plain data").into()
}

/// Source: `acks_0_1_and_all_wait_for_different_things`.
#[wasm_bindgen_test]
fn acks_0_succeeds_before_any_broker_has_the_record() {
    let mut run = Run::open("producer app acks=0");
    run.act("produce orders B from=app");
    run.act("run until app acknowledged=1");
    assert_eq!(run.board().logs(), ["A", "A", "A"]);
}

/// Source: `acks_0_1_and_all_wait_for_different_things`.
#[wasm_bindgen_test]
fn acks_1_is_acknowledged_when_only_the_leader_has_the_record() {
    let mut run = Run::open("producer app acks=1");
    run.send_to_the_leader_alone("app");
    let board = run.board();
    assert_eq!(board.producer("app", "acknowledged"), 1);
    assert_eq!(board.logs(), ["AB", "A", "A"]);
    assert_eq!(board.replica(1, "highWatermark"), 1);
}

/// Source: `acks_0_1_and_all_wait_for_different_things`; Partition.checkEnoughReplicasReachOffset.
#[wasm_bindgen_test]
fn acks_all_waits_for_every_in_sync_replica_and_not_just_the_minimum() {
    let mut run = Run::open("producer app acks=all");
    run.act("hold b1>b3:fetch");
    run.act("run 600ms");
    run.act("produce orders B from=app");
    run.act("run 2s");
    let board = run.board();
    assert_eq!(board.logs(), ["AB", "AB", "A"]);
    assert_eq!(board.producer("app", "acknowledged"), 0);

    run.act("release all");
    run.act("run until app acknowledged=1");
    assert_eq!(run.board().logs(), ["AB", "AB", "AB"]);
}

/// Source: `the_life_of_a_batch` and `followers_learn_the_high_watermark_one_fetch_later`.
#[wasm_bindgen_test]
fn the_high_watermark_advances_when_the_followers_fetch_past_the_record() {
    let mut run = Run::open("run 1s");
    run.act("produce orders B");
    run.act("run until b3.orders-0 leo=2");
    // The leader only learns that broker 3 has the record from that broker's next fetch.
    let board = run.board();
    assert_eq!(board.replica(3, "leaderKnows"), 1);
    assert_eq!(board.replica(1, "highWatermark"), 1);

    run.act("run until orders-0 hw=2");
    let board = run.board();
    assert_eq!([2, 3].map(|follower| board.replica(follower, "leaderKnows")), [2, 2]);
    // The followers learn the high watermark from a later response.
    assert_eq!([1, 2, 3].map(|broker| board.replica(broker, "highWatermark")), [2, 1, 1]);

    run.act("run 1s");
    let board = run.board();
    assert_eq!([1, 2, 3].map(|broker| board.replica(broker, "highWatermark")), [2, 2, 2]);
}

/// Source: `acks_1_record_is_lost_when_its_leader_dies`.
#[wasm_bindgen_test]
fn a_failover_loses_an_acks_1_record_that_no_follower_has_fetched() {
    let mut run = Run::open("producer app acks=1");
    run.send_to_the_leader_alone("app");
    run.fail_over();
    let board = run.board();
    assert_eq!(["leader", "leaderEpoch", "isr"].map(|field| board.partition(field)), ["2", "1", "[2,3]"]);
    assert_eq!(board.log(2), "A");
    assert_eq!(board.lost(), 1);
    // The producer is never told.
    assert_eq!(["acknowledged", "failed"].map(|field| board.producer("app", field)), [1, 0]);
}

/// Source: `the_life_of_a_batch`.
#[wasm_bindgen_test]
fn the_same_failover_loses_nothing_with_acks_all_because_the_producer_retries() {
    let mut run = Run::open("producer app acks=all");
    run.send_to_the_leader_alone("app");
    assert_eq!(run.board().producer("app", "acknowledged"), 0);
    run.fail_over();
    let board = run.board();
    assert_eq!([board.log(2), board.log(3)], ["AB", "AB"]);
    assert_eq!(board.producer("app", "acknowledged"), 1);
    assert_eq!(board.lost(), 0);
}

/// Source: `old_leader_truncates_its_divergent_tail`.
#[wasm_bindgen_test]
fn the_old_leader_truncates_what_the_new_leader_never_had() {
    let mut run = Run::open("producer app acks=1");
    run.send_to_the_leader_alone("app");
    run.fail_over();
    run.act("produce orders C from=app");
    run.act("run 3s");
    // Offset 1 holds B on the old leader, but C on the new one.
    assert_eq!(run.board().logs(), ["AB", "AC", "AC"]);

    run.act("start b1");
    run.act("run until b1.orders-0 leo=1 max=20s");
    assert_eq!(run.board().log(1), "A");

    run.act("run until orders-0 isr=1,2,3 max=20s");
    let board = run.board();
    assert_eq!(board.logs(), ["AC", "AC", "AC"]);
    assert_eq!(text(&board.replica(1, "epochs")), r#"[{"epoch":0,"startOffset":0},{"epoch":1,"startOffset":1}]"#);
}

/// Source: `min_isr_refuses_before_the_append`.
#[wasm_bindgen_test]
fn below_the_minimum_isr_acks_all_is_rejected_and_acks_1_is_not_committed() {
    let mut run = Run::open("producer careful retries=0\nproducer quick acks=1");
    for line in ["stop b2", "settle", "stop b3", "settle", "produce orders B from=careful"] {
        run.act(line);
    }
    run.act("run until careful failed=1");
    let board = run.board();
    assert_eq!(board.partition("isr"), "[1]");
    assert_eq!(property(&property(&board.orders(), "refused"), "error"), "NOT_ENOUGH_REPLICAS");
    assert_eq!(board.log(1), "A");

    run.act("produce orders C from=quick");
    run.act("run until quick acknowledged=1");
    run.act("run 1s");
    let board = run.board();
    assert_eq!(board.log(1), "AC");
    assert_eq!(board.replica(1, "highWatermark"), 1);
}

/// Source: `unclean_election_loses_committed_records`.
#[wasm_bindgen_test]
fn an_unclean_election_loses_a_committed_record() {
    let mut run = Run::open("stop b3\nsettle\nproduce orders B\nsettle");
    assert_eq!(run.board().replica(1, "highWatermark"), 2);
    for line in ["crash b2", "run 12s", "crash b1", "run 12s", "start b3", "run 12s"] {
        run.act(line);
    }
    // Broker 3 is running, but it left the ISR before B was written.
    assert_eq!(run.board().partition("leader"), "null");

    run.act("elect unclean orders-0");
    run.act("run until b3.orders-0 role=leader");
    let board = run.board();
    assert_eq!(["leader", "isr"].map(|field| board.partition(field)), ["3", "[3]"]);
    assert_eq!(board.log(3), "A");
    assert_eq!(board.lost(), 1);
}

#[wasm_bindgen_test]
fn rewinding_shows_the_past_and_acting_there_starts_another_branch() {
    let mut run = Run::open("producer app acks=1");
    run.send_to_the_leader_alone("app");
    let before_the_crash = run.end;
    let digest = run.session.digest_at(before_the_crash);
    run.fail_over();

    // Reading an earlier position changes nothing.
    assert_eq!(run.board_at(before_the_crash).partition("leader"), "1");
    assert_eq!(run.session.digest_at(before_the_crash), digest);
    assert_eq!(run.board().lost(), 1);

    // In a fork, the followers fetch B before the leader crashes.
    let mut branch = Run { session: run.session.fork(), end: run.end };
    branch.act_at(before_the_crash, "release all");
    branch.act("run until orders-0 hw=2");
    branch.fail_over();
    assert_eq!(branch.board().log(2), "AB");
    assert_eq!(branch.board().lost(), 0);
    assert_eq!(run.board().lost(), 1);

    // A run's text is a story that plays to the same state.
    let mut replay = crate::open(&branch.session.text(), None, None, None, None).expect("a valid story");
    assert_eq!(replay.digest_at(branch.end), branch.session.digest_at(branch.end));
}
