//! What a cut has held back arrives at TCP's next retransmission, even if its sender has closed the connection or crashed.
//!
//! Source: observed on 4.3.1, where stated; otherwise RFC 6298 and Linux's `tcp_orphan_retries`.

use super::play;

/// Both followers' fetches are answered behind a cut.
const STRANDED: &str = "cut b1-b2; cut b1-b3; produce t B from=p; run 50ms";

/// Observed.
#[test]
fn a_record_arrives_after_13_s_if_its_cut_lasted_7_s() {
    play("cut p-b1; produce t B from=p; run 7s; heal all; run 6s; expect t-0 log=A; run 300ms; expect t-0 log=A,B");
}

#[test]
fn a_second_cut_delays_it_further() {
    play(
        "cut p-b1; produce t B from=p; run 7s; heal all; run 1s; cut p-b1; run 6s; heal all; run 12s; \
         expect t-0 log=A; run 1s; expect t-0 log=A,B",
    );
}

/// The fetch times out after 30 s, and the follower connects again a second later. It repeats the handshake after 1, 2, 3,
/// 4, 5 and 7 s, and starts again after 10 s.
#[test]
fn a_follower_that_is_connecting_gets_through_at_its_next_handshake() {
    for (cut, wait) in [("34500ms", "0s..1s"), ("39s", "1s..3s"), ("50s", "1s..3s")] {
        play(&format!(
            "cut b1-b3; produce t B from=p; run {cut}; label healed; heal all; run until b3.t-0 leo=2 max=30s; \
             expect time since=healed at={wait}"
        ));
    }
}

#[test]
fn a_response_outlives_its_senders_process_but_not_its_power() {
    for delay in ["run 0s", "slow b1-b2 by=20ms"] {
        for (death, log) in [
            ("crash b1", "A,B"),
            ("lose-disk b1", "A,B"),
            ("crash b1; start b1", "A,B"),
            ("power-loss b1", "A"),
            ("crash b1; power-loss b1", "A"),
        ] {
            // The sender dies during the cut, or after it and before the retransmission.
            for faults in [format!("{death}; run 2s; heal all"), format!("run 2s; heal all; {death}")] {
                play(&format!("{delay}; {STRANDED}; {faults}; run 3s; expect b2.t-0 log={log}"));
            }
        }
    }
}

#[test]
fn a_record_that_no_fetch_was_waiting_for_dies_with_its_leader() {
    play("cut b1-b2; cut b1-b3; run 600ms; produce t B from=p; run 50ms; crash b1; heal all; run 15s; expect p lost=1");
}

/// The request times out after 30 s, and its last retransmission is at about 53 s.
#[test]
fn an_abandoned_request_arrives_if_the_link_heals_before_its_last_retransmission() {
    for (cut, log) in [("28s", "A,B,C,D,C"), ("50s", "A,B,C,D,C"), ("55s", "A,B,C,D"), ("110s", "A,B,C,D")] {
        let producer = "producer q acks=1 retries=0; produce t B from=q; settle";
        let by_hand = "produce t C from=p; produce t D from=p";
        play(&format!(
            "{producer}; cut q-b1; produce t C from=q; {by_hand}; run {cut}; heal all; run 90s; \
             expect q failed=1; expect t-0 log={log}"
        ));
    }
}

#[test]
fn a_restarted_producer_neither_waits_for_its_old_request_nor_takes_its_response() {
    play(
        "cut p-b1; produce t B from=p; run 7s; crash p; heal all; start p; produce t C from=p; run 1s; \
         expect t-0 log=A,C; run 10s; expect t-0 log=A,C,B; expect p acknowledged=2",
    );
}

#[test]
fn a_restarted_broker_knows_nothing_of_an_abandoned_request() {
    play(
        "topic u assignment=1; produce u A from=p; settle; cut p-b1; produce u B from=p; run 1s; crash p; \
         crash b1; start b1; run 15s; heal all; run 60s; expect u-0 log=A",
    );
}
