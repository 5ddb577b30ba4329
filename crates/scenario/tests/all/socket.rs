//! A message that has reached a paused or busy process stays in its socket, whatever then happens to the sender or the link.
//!
//! Source: observed on 4.3.1 for a timeout and a crash (`cases/a_paused_*`); `docs/trust.md` describes the measurement. The
//! rest follows from TCP: the receiver's kernel has acknowledged the data, so the sender's side has no more say in it.

use crate::wire::{DEATHS, play};

const DELAYS: [&str; 3] = ["run 0s", "slow LINK by=240ms", "slow LINK by=240ms where=wire"];
const LINK_FAULTS: [&str; 5] = ["run 0s", "cut LINK", "hold LINK", "reset LINK", "lose LINK"];

/// Each pair of a delay before the message is sent, and a fault after it has arrived.
fn delays_and_faults(link: &str) -> impl Iterator<Item = (String, String)> {
    DELAYS
        .iter()
        .flat_map(move |delay| LINK_FAULTS.map(|fault| (delay.replace("LINK", link), fault.replace("LINK", link))))
}

#[test]
fn a_paused_follower_reads_a_response_whatever_became_of_the_leader_and_the_link() {
    for (delay, fault) in delays_and_faults("b1>b2") {
        let arrived = format!("{delay}; pause b2; produce t B from=p; run 1s");
        play(&format!("{arrived}; {fault}; run 1s; expect b2.t-0 leo=1; resume b2; run 1ms; expect b2.t-0 log=A,B"));
        for death in DEATHS {
            for both in [format!("{fault}; {death} b1"), format!("{death} b1; {fault}")] {
                play(&format!("{arrived}; {both}; run 1s; resume b2; run 1ms; expect b2.t-0 log=A,B; run 40s"));
            }
        }
    }
}

#[test]
fn a_paused_leader_reads_every_request_whatever_became_of_the_producer_and_the_link() {
    // After a reset, the producer's retries follow them.
    let has_both = "expect b1.t-0@1 key=B and b1.t-0@2 key=C";
    for (delay, fault) in delays_and_faults("p>b1") {
        let arrived = format!("{delay}; pause b1; produce t B from=p; run 50ms; produce t C from=p; run 1s");
        for end in ["run 0s", "crash p"] {
            play(&format!("{arrived}; {fault}; {end}; run 1s; resume b1; run 1ms; {has_both}; run 40s"));
        }
    }
}

#[test]
fn a_paused_producer_reads_the_acknowledgement_of_a_dead_leader() {
    for death in DEATHS {
        play(&format!(
            "produce t B from=p; run until b1.t-0 leo=2; pause p; run 10ms; {death} b1; expect p acknowledged=1; \
             resume p; run 1ms; expect p acknowledged=2"
        ));
    }
}

#[test]
fn a_request_behind_an_unanswered_one_is_in_the_socket_too() {
    play(
        "producer q acks=all; produce t B from=q; settle; hold b2>b1; produce t C from=q; run 50ms; pause b1; \
         produce t D from=q; run 50ms; expect b1.t-0 log=A,B,C; crash q; resume b1; run 1ms; expect b1.t-0 log=A,B,C,D",
    );
}

#[test]
fn a_send_that_has_failed_is_stored_and_a_retried_one_is_stored_once_with_idempotence() {
    let pause = |settings: &str| {
        format!(
            "producer q request.timeout.ms=3000 {settings}; produce t B from=q; settle; pause b1; produce t C from=q; \
             run 5s; resume b1; run 15s; expect t-0 log=A,B,C"
        )
    };
    play(&format!("{}; expect q failed=1", pause("acks=1 retries=0")));
    play(&format!("{}; expect q failed=0 duplicated=0", pause("acks=all")));
}

#[test]
fn what_has_not_arrived_yet_is_not_in_the_socket() {
    let never = "run 1s; resume b2; run 1s; expect b2.t-0 log=A";
    for death in DEATHS {
        play(&format!(
            "slow b1>b2 by=240ms where=sender; pause b2; produce t B from=p; run 100ms; {death} b1; {never}"
        ));
        for fault in ["hold b1>b2", "lose b1>b2"] {
            play(&format!("{fault}; pause b2; produce t B from=p; run 1s; {death} b1; release all; {never}"));
        }
        play(&format!("cut b1>b2; pause b2; produce t B from=p; run 1s; {death} b1; {never}"));
    }
    play(
        "pause b1; produce t B from=p; run 50ms; cut p>b1; produce t C from=p; run 1s; resume b1; run 1s; \
         expect t-0 log=A,B; heal all; run 2s; expect t-0 log=A,B,C",
    );
}

#[test]
fn a_socket_ends_with_its_own_process() {
    for death in DEATHS {
        play(&format!(
            "pause b1; produce t B from=p; run 1s; crash p; {death} b1; start b1; run 30s; expect t-0 log=A"
        ));
    }
}

#[test]
fn a_record_whose_only_copy_is_in_a_socket_is_not_lost() {
    let in_socket = "pause b2 b3; produce t B from=p; run 1s; power-loss b1; expect p acknowledged=2 lost=0";
    play(&format!("{in_socket}; resume b2 b3; run 15s; expect t-0 log=A,B; expect p lost=0"));
    play(&format!("{in_socket}; crash b2; expect p lost=0; crash b3; expect p lost=1"));
}

/// B waits for a paused follower, so the leader has yet to read C, D and E.
const BUSY_LEADER: &str = "producer q acks=all; produce t W from=q; settle; pause b3; produce t B from=q; run 50ms; \
                           produce t C from=q; run 50ms; produce t D from=q; run 50ms; produce t E from=q; run 50ms; \
                           expect b1.t-0 log=A,W,B";

/// Source: Selector.pollSelectionKeys; observed on 4.3.1.
#[test]
fn a_busy_leader_serves_two_requests_of_a_dead_producer() {
    play(&format!("{BUSY_LEADER}; crash q; run 1s; resume b3; run 3s; expect t-0 log=A,W,B,C"));
}

#[test]
fn behind_a_cut_no_reset_stops_a_busy_leader() {
    for end in ["run 0s", "crash q"] {
        play(&format!("{BUSY_LEADER}; cut q-b1; {end}; run 1s; resume b3; run 3s; expect t-0 log=A,W,B,C,D,E"));
    }
}

#[test]
fn a_busy_leader_reads_nothing_more_from_a_connection_that_was_reset() {
    play(&format!("{BUSY_LEADER}; reset q>b1; crash q; run 1s; resume b3; run 3s; expect t-0 log=A,W,B"));
}

#[test]
fn a_request_stays_in_the_socket_between_the_response_and_the_next_read() {
    play(&format!("{BUSY_LEADER}; resume b3; run until b1.t-0 hw=3; crash q; run 1s; expect b1.t-0@3 key=C"));
}

/// Source: ReplicaManager.appendRecords.
#[test]
fn a_leader_finishes_a_slow_append_whatever_becomes_of_the_producer_and_the_link() {
    for (delay, fault) in delays_and_faults("p>b1") {
        for disk in ["run 0s", "slow-disk b1 by=0s"] {
            play(&format!(
                "{delay}; slow-disk b1 by=2s; produce t B from=p; run 1s; {disk}; {fault}; crash p; run 500ms; \
                 expect b1.t-0 log=A; run 1s; expect b1.t-0 log=A,B"
            ));
        }
    }
}

#[test]
fn a_slow_append_begins_when_the_request_arrives_and_ends_with_its_broker() {
    let on_its_way = "slow p>b1 by=240ms where=sender; produce t B from=p; run 100ms";
    for lines in [format!("slow-disk b1 by=2s; {on_its_way}"), format!("{on_its_way}; slow-disk b1 by=2s")] {
        play(&format!("{lines}; crash p; run 5s; expect t-0 log=A"));
    }
    for death in DEATHS {
        play(&format!(
            "slow-disk b1 by=2s; produce t B from=p; run 1s; crash p; {death} b1; start b1; run 30s; expect t-0 log=A"
        ));
    }
}
