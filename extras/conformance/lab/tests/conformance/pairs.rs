//! Scores the trial of predictions in `pairs/`. The predictions are read from their file, so no change to the engine
//! can improve the count.

use std::sync::LazyLock;

use lab::conformance::chart::{SteadyResult, Tally};
use lab::steady::{Measure, predict};

use crate::predicted::load;
use crate::steady::{differing_cells, plant};

/// The chart marks these, and `trials.json` explains them.
const DIFFERENCES: &[&str] = &[
    "isolated_follower_then_crashed_leader, acks=1, longest wait",
    "isolated_follower_then_stopped_leader, acks=0, longest wait",
    "paused_follower_then_crashed_leader, acks=1, longest wait",
    "paused_follower_then_stopped_leader, acks=0, records lost",
    "paused_follower_then_stopped_leader, acks=0, longest wait",
];

pub static PAIRS: LazyLock<Vec<SteadyResult>> = LazyLock::new(|| load("pairs"));

#[test]
fn the_predictions_hold_except_for_the_explained_differences() {
    assert_eq!(Vec::from_iter(PAIRS.iter().flat_map(differing_cells)), DIFFERENCES);
}

#[test]
fn a_planted_difference_lowers_the_count() {
    for (measure, value) in [(Measure::Lost, "1"), (Measure::Duplicated, "1"), (Measure::LongestWait, "60s")] {
        let mut results = load("pairs");
        plant(&mut results[0].runs[0], "pall", measure, value);
        assert_eq!(Tally::of(&results).agreeing, Tally::of(&*PAIRS).agreeing - 1, "{measure:?}");
    }
}

#[test]
fn a_run_without_results_is_a_mismatch_for_every_producer() {
    let mut result = load("pairs").remove(0);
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
