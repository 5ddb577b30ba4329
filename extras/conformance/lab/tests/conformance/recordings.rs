//! Checks that the engine reproduces what a real Kafka cluster did, and that the comparison fails when it should.

use lab::act::{Act, Tool};
use lab::compare::with_engine;
use lab::races::{is_race, with_other_latencies};
use lab::recording::{Line, RecordedAct, Recording, Wait, WaitCondition};
use replication::base::rule::Rule;

use crate::{RECORDINGS, RESULTS, recordings};

/// For each of these recordings, a safety rule of Kafka without which the engine would differ from it.
const RULES_THAT_MATTER: &[(&str, Rule)] = &[
    ("a_divergent_tail_is_cut_fetch_by_fetch", Rule::TruncationByEpoch),
    ("two_divergent_tails_meet", Rule::DivergenceNamesEpoch),
    ("a_leader_cut_from_the_controller_is_a_zombie", Rule::FetchFencedByLeaderEpoch),
    ("stopped_one_by_one_and_started_again", Rule::MinIsrHoldsHighWatermark),
    ("stopped_one_by_one_and_started_again", Rule::FullIsrEmptiesElr),
    ("all_killed_and_the_last_known_leader_leads", Rule::UncleanShutdownLeavesElr),
    ("an_unclean_election_by_command", Rule::UncleanElectionNeedsConsent),
    ("a_pending_expansion_holds_the_high_watermark", Rule::JoiningMemberHoldsHighWatermark),
    ("a_pending_shrink_does_not_move_the_high_watermark", Rule::LeavingMemberHoldsHighWatermark),
    ("a_new_leader_with_an_older_high_watermark", Rule::UnknownFollowerHoldsHighWatermark),
    ("three_controllers_commit_a_topic_that_timed_out", Rule::CommitNeedsMajority),
    ("a_consumer_protocol_group_commits_below_min_isr", Rule::CommitWaitsForHighWatermark),
    ("a_transaction_commits_and_the_next_aborts", Rule::ReadCommittedStopsAtOpen),
    ("a_transaction_commits_and_the_next_aborts", Rule::FetchNamesAborted),
    ("a_second_producer_fences_the_first", Rule::CoordinatorFencesOldEpochs),
    ("a_new_coordinator_finishes_a_commit", Rule::NewCoordinatorResendsMarkers),
];

fn recording_of(story: &str) -> Recording {
    let text = std::fs::read_to_string(format!("{RECORDINGS}/{story}.jsonl")).expect("a recording");
    Recording::parse(&text).expect("a valid recording")
}

#[test]
fn every_compared_field_agrees() {
    let mut problems = 0;
    for result in RESULTS.iter() {
        let name = &result.recording.header.story;
        match &result.compared {
            Ok(comparison) => {
                let found = comparison.differences.len();
                println!("{name}: {} fields compared, {found} differ", comparison.fields());
                for difference in &comparison.differences {
                    println!("  {difference}");
                }
                problems += found + usize::from(comparison.is_empty());
            }
            Err(unsupported) => {
                println!("{name}: {unsupported}");
                problems += 1;
            }
        }
    }
    assert_eq!(problems, 0, "fields in which the engine differs from Kafka");
}

#[test]
fn a_recording_is_printed_as_it_is_read() {
    for (name, text) in recordings() {
        let recording = Recording::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert!(recording.print() == text, "{name}");
    }
}

#[test]
fn an_engine_without_a_rule_of_kafka_differs_from_it() {
    let recordings = recordings();
    let mut unnoticed = Vec::new();
    for (name, rule) in RULES_THAT_MATTER {
        let (_, text) = recordings.iter().find(|(found, _)| found == name).expect(name);
        let recording = Recording::parse(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let first = match with_engine(&recording, Some(*rule)) {
            Ok(comparison) => comparison.differences.first().map(ToString::to_string),
            Err(unsupported) => Some(unsupported.0),
        };
        match first {
            Some(first) => println!("without {}: {first}", rule.name()),
            None => unnoticed.push(rule.name()),
        }
    }
    assert!(unnoticed.is_empty(), "nothing differs without {unnoticed:?}");
}

#[test]
fn every_expectation_holds_on_kafka() {
    let mut failed = Vec::new();
    for recording in RESULTS.iter().map(|result| &result.recording) {
        failed.extend(recording.lines.iter().filter_map(|line| match line {
            Line::Expect(expect) if expect.failed() => Some(format!("{}, {expect}", recording.header.story)),
            _ => None,
        }));
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

/// The replay lets two equal controllers swap ids if the other one wins an election. That must not excuse every winner.
#[test]
fn a_winner_with_the_shorter_log_is_a_difference() {
    let mut recording = recording_of("three_controllers_commit_a_topic_that_timed_out");
    let last_winner = recording.lines.iter_mut().rev().find_map(|line| match line {
        Line::Wait(Wait { condition: WaitCondition::Quorum { active }, .. }) => Some(active),
        _ => None,
    });
    // On Kafka, controller 100 won. Claim instead that 102 did, whose log is shorter.
    assert_eq!(last_winner.expect("an election").replace(102), Some(100));
    let differences = with_engine(&recording, None).expect("the engine plays it").differences;
    assert_eq!(Vec::from_iter(differences.iter().map(|difference| &difference.field)), ["what was waited for"]);
}

/// A race is a difference that depends on timing, rather than on a bug in the engine.
#[test]
fn a_difference_is_a_race_only_if_another_run_lacks_it() {
    let agreeing = recording_of("the_life_of_a_batch");
    let mut differing = agreeing.clone();
    let partition = differing.lines.iter_mut().rev().find_map(|line| match line {
        Line::Snapshot(snapshot) => snapshot.partitions.values_mut().next(),
        _ => None,
    });
    partition.expect("a partition").leader_epoch += 1;
    let [first, second] = [&differing, &agreeing].map(|run| with_engine(run, None).expect("the engine plays it"));
    let [difference] = &first.differences[..] else { panic!("{:?}", first.differences) };
    let mut others = with_other_latencies(&differing);
    assert!(!others.is_empty() && !is_race(difference, &others));
    others.push(second);
    assert!(is_race(difference, &others));
}

/// The fields that differ if the engine gets another throttle than Kafka had, apart from what the tool prints about it.
fn differences_with_throttle(story: &str, rate: u64) -> Vec<String> {
    let mut recording = recording_of(story);
    let options = recording.lines.iter_mut().find_map(|line| match line {
        Line::Act(RecordedAct { act: Act::Tool(Tool::ReassignWith { options, .. }), .. }) => Some(options),
        _ => None,
    });
    *options.expect("a throttled move") = format!("--execute --throttle {rate}");
    let differences = with_engine(&recording, None).expect("the engine can replay it").differences;
    differences.into_iter().filter(|found| !found.point.contains("(tool")).map(|found| found.field).collect()
}

/// The recording was made with a throttle of 1 MB/s.
#[test]
fn the_tolerance_for_a_move_does_not_hide_a_wrong_rate() {
    for rate in [700_000, 1_500_000] {
        let differences = differences_with_throttle("a_throttled_move_takes_its_size_divided_by_the_rate", rate);
        assert_eq!(differences, ["duration of a throttled move in ms, within 25 %"], "{rate} B/s");
    }
}

/// The recording was made with a throttle of 250 KB/s.
#[test]
fn the_tolerance_for_growing_logs_does_not_hide_a_wrong_rate() {
    let differences = differences_with_throttle("a_throttled_move_falls_behind_a_steady_writer", 400_000);
    assert!(differences.contains(&"t-0 on b2, log end offset".to_string()), "{differences:?}");
}
