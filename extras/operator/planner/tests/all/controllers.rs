//! Tests the planner on pasted tool output that shows the controller quorum, and runs the stories (scripts for the
//! simulator) that it writes. More than half of the voters are needed to elect and to commit (KIP-595).

use planner::answer::{Fault, Question, Target};

use crate::{partitions_labelled, planner, run, what_if};

const ROW_UP_TO_ISR: &str = "min.insync.replicas=1\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: ";

/// Lines of the quorum's status which show that every voter is fetching, and so running.
const ALL_FETCH: &str = "MaxFollowerLag: 0\nMaxFollowerLagTimeMs: 120\n";

/// A listing in which brokers 1 to `brokers` are alive.
fn live_brokers(brokers: i32) -> String {
    (1..=brokers).map(|id| format!("k:9092 (id: {id} rack: null) -> (\n")).collect()
}

/// Tool output that has partition t-0 with this ISR, and the status of a quorum that the first voter leads.
fn status(voters: &str, isr: &str) -> String {
    format!(
        "{ROW_UP_TO_ISR}{isr}\nLeaderId: {}\nLeaderEpoch: 7\nCurrentVoters: [{voters}]\n",
        voters.split(',').next().unwrap()
    )
}

#[test]
fn the_story_has_the_pasted_voters_leader_and_epoch() {
    let story = planner::import(&status("102,101,103", "1,2,3")).unwrap();
    run(&format!("{story}expect quorum leader=c102 epoch=7 voters=c101,c102,c103"));
}

#[test]
fn a_minority_can_fail_and_every_answer_can_be_played() {
    let replication = "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n\
        101 900 0 3 ms ago 3 ms ago Leader\n102 900 0 9 ms ago 9 ms ago Follower\n103 -1 901 -1 -1 Follower";
    for (text, verdict) in [
        (status("1", "1,2,3"), "None."),
        (status("1,2,3", "1,2,3"), "1 at a time."),
        (status("101,102,103,104", "1,2,3"), "Unknown."),
        (status("101,102,103,104", "1,2,3") + ALL_FETCH, "1 at a time."),
        (status("1,2,3,104,105", "1,2,3") + ALL_FETCH, "2 at a time."),
        (status("1,2,3", "1,2"), "Unknown."),
        (status("1,2,3", "1,2") + &live_brokers(2), "None."),
        (status("1,2,3", "1") + &live_brokers(1), "Too many have already failed."),
        (format!("{ROW_UP_TO_ISR}1,2,3\n{replication}"), "None."),
    ] {
        let pasted = planner(&text);
        assert_eq!(pasted.answer(&Question::Controllers).unwrap().verdict, verdict, "{text}");
        let story = crate::setup(&pasted);
        for question in pasted.questions() {
            let answer = pasted.answer(&question).unwrap_or_else(|error| panic!("{error} {question:?} {text}"));
            // Of the questions about one broker, only those about broker 1 are played.
            if !matches!(question, Question::WhatIf { target: Target::Broker(2..), .. }) {
                run(&(story.clone() + &answer.play));
            }
        }
    }
}

#[test]
fn weak_spots_name_a_quorum_without_a_majority_or_a_spare() {
    let reason = |text: String| planner(&text).answer(&Question::WeakSpots).unwrap().reason;
    assert!(reason(status("1,2,3", "1") + &live_brokers(1)).contains("currently have no majority"));
    assert!(reason(status("1", "1,2,3")).contains("A quorum of 1 voter has no controller to spare."));
    assert!(!reason(status("1,2,3", "1,2,3")).contains("controller"));
}

#[test]
fn no_new_leader_is_elected_if_the_crash_also_loses_the_quorum() {
    let crash = |voters| what_if(&planner(&(status(voters, "1,2") + &live_brokers(2))), 1, Fault::Crash);
    assert_eq!(partitions_labelled(&crash("1,2,3"), "No leader"), ["t-0"]);
    assert_eq!(partitions_labelled(&crash("101,102,103"), "Led by broker 2 instead"), ["t-0"]);
}
