//! Holds the engine to the outcomes that real Kafka had with faults under steady traffic.

use std::fs;
use std::sync::LazyLock;

use lab::compare::with_engine;
use lab::conformance::chart::SteadyResult;
use lab::recording::Recording;
use lab::steady::predict;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/steady");
/// In the order of the chart.
const STORIES: [&str; 4] = ["crashed_leader", "isolated_leader", "cut_follower", "clean_stop"];
/// The chart marks these, and `trials.json` explains them.
const KNOWN_DIFFERENCES: &[&str] = &[
    "crashed_leader, acks=0, records lost",
    "clean_stop, acks=0, records lost",
    "clean_stop, acks=1, records lost",
    "clean_stop, acks=all, longest wait",
];

pub static STEADY: LazyLock<[SteadyResult; 4]> = LazyLock::new(|| {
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
fn each_story_was_recorded_at_least_three_times_with_default_timers() {
    for story in STORIES {
        let (runs, text) = (runs_of(story), fs::read_to_string(format!("{FOLDER}/{story}.story")).expect("a story"));
        assert!(runs.len() >= 3, "{story}");
        for Recording { header, .. } in runs {
            assert_eq!(header.steady_story.as_ref(), Some(&text));
            assert!(header.properties.keys().all(|name| !name.ends_with(".ms")), "{story}");
        }
    }
}

#[test]
fn the_outcomes_agree_except_for_the_known_differences() {
    let mut differing = Vec::new();
    for (story, result) in STORIES.iter().zip(&*STEADY) {
        let cells = result.predictions.iter().filter(|cell| !result.agrees(cell));
        differing.extend(cells.map(|cell| format!("{story}, acks={}, {}", cell.acks, cell.measure.label())));
    }
    assert_eq!(differing, KNOWN_DIFFERENCES);
}

#[test]
fn an_engine_with_a_doubled_timer_differs() {
    for (story, setting, doubled, field) in [
        ("crashed_leader", "broker.session.timeout.ms", "18000", "pall, longest wait"),
        ("isolated_leader", "broker.session.timeout.ms", "18000", "p1, records lost"),
        ("cut_follower", "replica.lag.time.max.ms", "60000", "pall, longest wait"),
    ] {
        let mut run = runs_of(story).remove(0);
        run.header.properties.insert(setting.into(), doubled.into());
        let differences = with_engine(&run, None).expect("the engine plays it").differences;
        assert!(differences.iter().any(|difference| difference.field == field), "{story}: {differences:?}");
    }
}
