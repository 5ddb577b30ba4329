//! `slow`: a message that has left its sender arrives, whatever happens to the sender.
//!
//! Source: observed on 4.3.1; `docs/trust.md` describes the measurement. Its two records are cases in `cases/wire_*`.

mod cuts;
mod scenes;

use kafka_tools::TOOLS;
use scenario::checking::unexpected;
use scenario::language::command::Lab;
use scenario::runner::run;
use scenario::session::Session;
use scenario::story::Story;

/// Both fetches are waiting at broker 1.
const CLUSTER: &str =
    "cluster brokers=3\ntopic t assignment=1,2,3\nproducer p acks=1\nproduce t A from=p\nsettle\nrun 10ms";
pub const DEATHS: [&str; 3] = ["crash", "power-loss", "lose-disk"];

/// Plays lines that are separated by `;`, and fails on an unmet `expect` or a violated invariant.
pub fn play(lines: &str) {
    let story = Story::parse(&format!("{CLUSTER}\nbegin\n{}", lines.replace("; ", "\n")), TOOLS).unwrap();
    let mut runner = run(&story).unwrap_or_else(|error| panic!("{lines}: {error}"));
    assert_eq!(unexpected(&story, &mut runner.history), [], "{lines}");
}

/// Sends B, lets broker 1 die 50 ms later in each way, and checks whether B reaches broker 2.
fn assert_arrives(before_send: &str, before_death: &str, arrives: bool) {
    let log = if arrives { "A,B" } else { "A" };
    for death in DEATHS {
        play(&format!(
            "{before_send}; produce t B size=100KB from=p; run until b1.t-0 leo=2; run 50ms; {before_death}; \
             expect b2.t-0 leo=1; {death} b1; heal all; release all; run 3s; expect b2.t-0 log={log}"
        ));
    }
}

#[test]
fn a_response_outlives_its_sender_only_on_the_wire() {
    assert_arrives("slow b1-b2 by=240ms where=wire", "run 0s", true);
    assert_arrives("slow b1-b2 by=240ms where=sender", "run 0s", false);
    assert_arrives("slow b1-b2 by=240ms", "run 0s", true);
}

#[test]
fn a_later_slow_replaces_an_earlier_one_for_later_messages() {
    assert_arrives("slow b1-b2 by=240ms where=sender; slow b1-b2 by=240ms", "run 0s", true);
    assert_arrives("slow b1-b2 by=240ms; slow b1-b2 by=240ms where=sender", "run 0s", false);
    assert_arrives("slow b1>b2:fetch by=240ms; slow b1 by=240ms where=sender", "run 0s", false);
    assert_arrives("slow b1-b2 by=240ms where=sender; slow b1>b2:fetch by=240ms", "run 0s", true);
    assert_arrives("slow b1-b2 by=240ms", "slow b1-b2 by=240ms where=sender", true);
    assert_arrives("slow b1-b2 by=240ms where=sender", "slow b1-b2 by=240ms", false);
}

#[test]
fn text_with_the_delays_of_free_play_before_0_7_0_keeps_them_inside_the_sender() {
    let delays = |last| format!("slow b1-b2 by=170ms # a comment; slow b1-b3 by=190ms; slow b2-b3 by={last}");
    for (last, log) in [("180ms", "A"), ("181ms", "A,B")] {
        play(&format!(
            "{}; produce t B from=p; run until b1.t-0 leo=2; run 50ms; crash b1; run 3s; expect b2.t-0 log={log}",
            delays(last)
        ));
    }
}

/// The user's line becomes part of that text, so it must mean the same when the text is opened again.
#[test]
fn a_plain_slow_that_the_user_adds_to_such_a_text_is_inside_the_sender_too() {
    let delays = "slow b1-b2 by=170ms\nslow b1-b3 by=190ms\nslow b2-b3 by=180ms";
    let mut session = Session::open(&format!("{CLUSTER}\n{delays}\nbegin"), TOOLS).unwrap();
    session.act(session.begin().position, "slow b1 by=2s\nproduce t B from=p").unwrap();
    session.extend_by(15_000_000);
    let mut reopened = Session::open(&session.text(), TOOLS).unwrap();
    let [one, other] = [&mut session, &mut reopened].map(|it| {
        let end = it.end().position;
        it.history_mut().world_at(end).state_digest()
    });
    assert_eq!(one, other);
}

#[test]
fn a_message_that_is_held_or_partly_transferred_dies_with_its_sender() {
    let slow = "slow b1-b2 by=240ms where=wire";
    assert_arrives(slow, "hold b1>b2", false);
    // 100 KB take 100 ms at 1 MB/s.
    let limited = format!("{slow}; bandwidth b2 1MB/s only=network");
    assert_arrives(&limited, "run 0s", false);
    assert_arrives(&limited, "run 100ms", true);
}

#[test]
fn a_request_outlives_its_sender() {
    for death in DEATHS {
        // The fetch that tells the leader that broker 2 has B is on its way.
        play(&format!(
            "slow b2>b1 by=240ms where=wire; produce t B from=p; run until b2.t-0 leo=2; run 50ms; {death} b2; \
             expect t-0 hw=1; run 200ms; expect t-0 hw=2"
        ));
    }
    play(
        "slow p by=240ms where=wire; produce t B from=p; produce t C from=p; run 50ms; crash p; run 1s; expect t-0 log=A,B,C",
    );
}

#[test]
fn an_acknowledgement_outlives_the_leader() {
    for death in DEATHS {
        play(&format!(
            "slow p by=240ms where=wire; produce t B from=p; run until b1.t-0 leo=2; run 50ms; {death} b1; \
             expect p acknowledged=1; run 200ms; expect p acknowledged=2"
        ));
    }
}

#[test]
fn the_close_follows_the_messages_after_a_crash_but_not_after_a_power_loss() {
    let lines = |death| {
        format!(
            "producer q acks=1 retries=0; produce t B from=q; settle; slow q by=240ms where=wire; \
             produce t C from=q; run until b1.t-0 leo=3; run 50ms; produce t D from=q; run 50ms; {death} b1; \
             run 200ms; expect q acknowledged=2 failed=0; run 100ms"
        )
    };
    play(&format!("{}; expect q failed=1 error=NETWORK_EXCEPTION", lines("crash")));
    play(&format!("{}; run 20s; expect q failed=0", lines("power-loss")));
}

/// Both incarnations number their requests from the start, so the old response would fit the new request.
#[test]
fn a_restarted_sender_gets_no_response_that_was_meant_for_its_predecessor() {
    for death in DEATHS {
        play(&format!(
            "crash b3; run 12s; slow b3-c1 by=240ms where=wire; start b3; run 50ms; {death} b3; start b3; \
             run until t-0 isr=1,2,3 max=60s"
        ));
    }
}

#[test]
fn the_lab_rejects_both_kinds() {
    for line in ["slow b1-b2 by=1s", "slow b1-b2 by=1s where=sender"] {
        let story = Story::parse(&format!("{CLUSTER}\n{line}"), TOOLS).unwrap();
        assert!(matches!(story.lines.last().unwrap().lab, Lab::Rejects(_)), "{line}");
    }
}
