//! Scores the trial of predictions in `pairs/`. The predictions are read from their file, so no change to the engine
//! can improve the count.

use std::fs;
use std::sync::LazyLock;

use lab::conformance::chart::{SteadyResult, Tally};
use lab::recording::Recording;
use lab::steady::{Measure, Prediction, predict};
use serde::Deserialize;

use crate::page::read;
use crate::steady::{differing_cells, plant};

/// The chart marks these, and `trials.json` explains them.
const DIFFERENCES: &[&str] = &[
    "isolated_follower_then_crashed_leader, acks=1, longest wait",
    "isolated_follower_then_stopped_leader, acks=0, longest wait",
    "paused_follower_then_crashed_leader, acks=1, longest wait",
    "paused_follower_then_stopped_leader, acks=0, records lost",
    "paused_follower_then_stopped_leader, acks=0, longest wait",
];

pub static PAIRS: LazyLock<Vec<SteadyResult>> = LazyLock::new(load);

/// A line of `predictions.jsonl`.
#[derive(Deserialize)]
struct StoredPrediction {
    story: String,
    #[serde(flatten)]
    prediction: Prediction,
}

fn load() -> Vec<SteadyResult> {
    let parse = |line| serde_json::from_str::<StoredPrediction>(line).expect("a prediction");
    let text = read("pairs/predictions.jsonl");
    let stored = Vec::from_iter(text.lines().map(parse));
    let result = |of_story: &[StoredPrediction]| SteadyResult {
        runs: vec![Recording::parse(&read(&format!("pairs/{}.jsonl", of_story[0].story))).expect("a valid recording")],
        predictions: of_story.iter().map(|it| it.prediction.clone()).collect(),
    };
    stored.chunk_by(|one, next| one.story == next.story).map(result).collect()
}

#[test]
fn every_story_has_its_predictions_and_a_run_with_default_timers() {
    let files = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/pairs")).expect("a folder");
    let names = files.map(|file| file.expect("a file").file_name().to_string_lossy().into_owned());
    assert_eq!(names.filter(|name| name.ends_with(".story")).count(), PAIRS.len());
    for SteadyResult { runs, .. } in &*PAIRS {
        let header = &runs[0].header;
        assert_eq!(header.steady_story, Some(read(&format!("pairs/{}.story", header.story))));
        assert!(header.properties.keys().all(|name| !name.ends_with(".ms")), "{}", header.story);
    }
}

#[test]
fn the_predictions_hold_except_for_the_explained_differences() {
    assert_eq!(Vec::from_iter(PAIRS.iter().flat_map(differing_cells)), DIFFERENCES);
}

#[test]
fn a_planted_difference_lowers_the_count() {
    for (measure, value) in [(Measure::Lost, "1"), (Measure::Duplicated, "1"), (Measure::LongestWait, "60s")] {
        let mut results = load();
        plant(&mut results[0].runs[0], "pall", measure, value);
        assert_eq!(Tally::of(&results).agreeing, Tally::of(&*PAIRS).agreeing - 1, "{measure:?}");
    }
}

#[test]
fn a_run_without_results_is_a_mismatch_for_every_producer() {
    let mut result = load().remove(0);
    result.runs[0].lines.clear();
    let Tally { agreeing, cases, .. } = Tally::of([&result]);
    assert_eq!((agreeing, cases), (0, 4));
}

/// The engine of the trial always asked the broker with the lowest ID for metadata. Now the seed chooses.
#[test]
fn each_difference_goes_away_if_the_producer_may_ask_either_follower() {
    for result in PAIRS.iter().filter(|result| !differing_cells(result).is_empty()) {
        let predictions = predict(&result.runs[0].header, None).expect("the engine plays it");
        let still_differing = differing_cells(&SteadyResult { runs: result.runs.clone(), predictions });
        assert!(!still_differing.iter().any(|cell| DIFFERENCES.contains(&cell.as_str())), "{still_differing:?}");
    }
}
