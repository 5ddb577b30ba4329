//! Holds the engine to the outcomes that real Kafka had with faults under steady traffic.

use std::fs;
use std::sync::LazyLock;

use lab::compare::with_engine;
use lab::conformance::chart::SteadyResult;
use lab::recording::{Line, Recording};
use lab::steady::predict;

use crate::page::trials;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/steady");
/// In the order of the chart.
const STORIES: [&str; 5] = ["crashed_leader", "frozen_leader", "isolated_leader", "cut_follower", "clean_stop"];
/// The chart marks these, and `trials.json` explains them.
const KNOWN_DIFFERENCES: &[&str] = &["crashed_leader, acks=0, records lost"];

pub static STEADY: LazyLock<[SteadyResult; 5]> = LazyLock::new(|| {
    STORIES.map(|story| {
        let runs = runs_of(story);
        SteadyResult { predictions: predict(&runs[0].header, None).expect("the engine plays it"), runs }
    })
});

fn runs_of(story: &str) -> Vec<Recording> {
    let texts = (1..).map_while(|run| fs::read_to_string(format!("{FOLDER}/{story}.{run}.jsonl")).ok());
    texts.map(|text| Recording::parse(&text).expect("a valid recording")).collect()
}

#[test]
fn each_story_was_recorded_at_least_five_times_with_default_timers() {
    for story in STORIES {
        let (runs, text) = (runs_of(story), fs::read_to_string(format!("{FOLDER}/{story}.story")).expect("a story"));
        assert!(runs.len() >= 5, "{story}");
        for Recording { header, .. } in runs {
            assert_eq!(header.steady_story.as_ref(), Some(&text));
            assert!(header.properties.keys().all(|name| !name.ends_with(".ms")), "{story}");
        }
    }
}

/// The cells of the chart in which a run on Kafka is outside the engine's range.
fn differing_cells(story: &str, result: &SteadyResult) -> Vec<String> {
    let cells = result.predictions.iter().filter(|cell| !result.agrees(cell));
    cells.map(|cell| format!("{story}, acks={}, {}", cell.acks, cell.measure.label())).collect()
}

#[test]
fn the_outcomes_agree_except_for_the_known_differences() {
    let differing = STORIES.iter().zip(&*STEADY).flat_map(|(story, result)| differing_cells(story, result));
    assert_eq!(Vec::from_iter(differing), KNOWN_DIFFERENCES);
    assert_eq!(trials().steady_differences.len(), KNOWN_DIFFERENCES.len(), "the page explains each");
}

/// The lab can't cut a machine's power, so a frozen leader stands in for it.
#[test]
fn a_power_loss_in_the_engine_agrees_with_a_frozen_leader_on_kafka() {
    let runs = runs_of("frozen_leader");
    let mut header = runs[0].header.clone();
    let frozen = header.steady_story.take().expect("a steady run");
    let without_power = frozen.replace("pause b1", "power-loss b1").replace("crash b1\n", "");
    assert_ne!(without_power, frozen);
    header.steady_story = Some(without_power);
    let result = SteadyResult { predictions: predict(&header, None).expect("the engine plays it"), runs };
    assert_eq!(differing_cells("frozen_leader", &result), Vec::<String>::new());
}

/// Kafka's runs stay as they were recorded. Only the engine gets the setting, in place of its default.
#[test]
fn a_doubled_timer_in_the_engine_fails_that_test() {
    for (story, setting, doubled, cell) in [
        ("crashed_leader", "broker.session.timeout.ms", "18000", "acks=all, longest wait"),
        ("isolated_leader", "broker.session.timeout.ms", "18000", "acks=1, records lost"),
        ("cut_follower", "replica.lag.time.max.ms", "60000", "acks=all, longest wait"),
    ] {
        let runs = runs_of(story);
        let mut header = runs[0].header.clone();
        header.properties.insert(setting.into(), doubled.into());
        let result = SteadyResult { predictions: predict(&header, None).expect("the engine plays it"), runs };
        let (cell, differing) = (format!("{story}, {cell}"), differing_cells(story, &result));
        assert!(differing.contains(&cell) && !KNOWN_DIFFERENCES.contains(&cell.as_str()), "{cell}: {differing:?}");
    }
}

/// `lab run` and `lab compare` judge a single run.
#[test]
fn a_single_run_differs_if_it_is_out_of_range_or_was_not_measured() {
    let mut run = runs_of("crashed_leader").remove(0);
    for line in &mut run.lines {
        if let Line::Snapshot(snapshot) = line {
            snapshot.facts.entry("p1".into()).or_default().remove("duplicated");
            snapshot.facts.entry("pall".into()).or_default().insert("lost".into(), "1".into());
        }
    }
    let differences = with_engine(&run, None).expect("the engine plays it").differences;
    let fields = Vec::from_iter(differences.iter().map(|difference| &difference.field));
    assert_eq!(fields, ["p1, records duplicated", "pall, records lost"]);
}
