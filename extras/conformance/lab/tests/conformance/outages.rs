//! The trials in `outages/`, `incident/`, `handovers/` and `librdkafka/`, and what the lab compares for them: failed sends,
//! lone sends, open ones and exact counts.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use lab::conformance::chart::{SteadyResult, Tally};
use lab::conformance::trials::Trials;
use lab::conformance::{SteadyResults, page};
use lab::recording::{Line, Recording};
use lab::steady::{Measure, predict_story};

use crate::page::{read, trials};
use crate::predicted::load;
use crate::steady::{differing_cells, plant};

pub static OUTAGES: LazyLock<Vec<SteadyResult>> = LazyLock::new(|| load("outages"));
pub static INCIDENT: LazyLock<Vec<SteadyResult>> = LazyLock::new(|| load("incident"));
pub static HANDOVERS: LazyLock<Vec<SteadyResult>> = LazyLock::new(|| load("handovers"));
pub static LIBRDKAFKA: LazyLock<Vec<SteadyResult>> = LazyLock::new(|| load("librdkafka"));

#[test]
fn a_trial_with_a_miss_explains_what_differs() {
    let Trials { outages, incident, handovers, librdkafka, .. } = trials();
    for (results, trial) in
        [(&*OUTAGES, outages), (&*INCIDENT, incident), (&*HANDOVERS, handovers), (&*LIBRDKAFKA, librdkafka)]
    {
        let misses = Vec::from_iter(results.iter().flat_map(differing_cells));
        assert_eq!(misses.is_empty(), trial.differences.is_empty(), "trials.json should explain {misses:#?}");
    }
}

/// The only broker crashes for good, so a lone send fails after its `delivery.timeout.ms`. Kafka's run is made up: that
/// send has waited for `wait`, and has failed or is still open.
fn lone_send(delivery_timeout_ms: u32, wait: &str, has_failed: bool) -> SteadyResult {
    let story = format!(
        "cluster brokers=1\ntopic t assignment=1\nproducer lone request.timeout.ms=1000 delivery.timeout.ms={delivery_timeout_ms}\n\
         produce t warm-up from=lone\nsettle\nbegin\ncrash b1\nproduce t A from=lone\nrun 10s"
    );
    let mut predictions = predict_story(&story, &BTreeMap::new(), None).expect("the engine plays it");
    predictions.retain(|cell| matches!(cell.measure, Measure::Failed | Measure::LongestWait));
    let mut run = Recording::parse(&read("steady/crashed_leader.1.jsonl")).expect("a valid recording");
    for line in &mut run.lines {
        if let Line::Snapshot(snapshot) = line {
            let facts = [("sent", "2"), ("acknowledged", "1")].map(|(name, value)| (name.into(), value.into()));
            snapshot.facts.insert("lone".into(), facts.into());
        }
    }
    plant(&mut run, "lone", Measure::LongestWait, wait);
    plant(&mut run, "lone", Measure::Failed, u8::from(has_failed));
    SteadyResult { runs: vec![run], predictions }
}

#[test]
fn a_lone_send_must_fail_or_stay_open_on_both_sides() {
    for (delivery_timeout_ms, wait, has_failed, wanted) in [
        (5_000, "5s", true, [true, true]),
        (5_000, "9s", true, [true, false]),
        // The send has waited for as long as the engine's, but its wait has not ended.
        (5_000, "5s", false, [false, false]),
        (120_000, "10s", true, [false, false]),
        (120_000, "25s", false, [true, true]),
    ] {
        let result = lone_send(delivery_timeout_ms, wait, has_failed);
        let agree = Vec::from_iter(result.predictions.iter().map(|cell| result.agrees(cell)));
        assert_eq!(agree, wanted, "{delivery_timeout_ms} {wait} {has_failed}");
    }
}

#[test]
fn the_page_has_a_trial_only_once_it_has_run() {
    let page_with = |outages| page(&[], &SteadyResults { outages, ..SteadyResults::default() }, &trials());
    assert!(!page_with(&[]).contains("Long outages"));
    let results = [lone_send(5_000, "5s", true), lone_send(5_000, "5s", false)];
    assert_eq!(Tally::of(&results).with_failed_send, 2);
    for part in ["right in 1 of 2 cases", "Failed sends", "acks=all, lone send", "still open <b class=\"differs\">"] {
        assert!(page_with(&results).contains(part), "{part}");
    }
}

/// Kafka's counts are made up. The tolerance accepts all three, and the engine's range only the first.
#[test]
fn a_handover_s_losses_are_also_compared_without_a_tolerance() {
    let results = [2, 1, 6].map(|lost| {
        let mut run = Recording::parse(&read("steady/clean_stop.1.jsonl")).expect("a valid recording");
        plant(&mut run, "p1", Measure::Lost, lost);
        let cell = r#"{"producer":"p1","settings":"acks=1","measure":"Lost","values":[2,4],"interval_micros":1000}"#;
        SteadyResult { runs: vec![run], predictions: vec![serde_json::from_str(cell).expect("a prediction")] }
    });
    let page = page(&[], &SteadyResults { handovers: &results, ..SteadyResults::default() }, &trials());
    assert!(page.contains("right in 3 of 3 cases") && page.contains("range in 1 of the 3 cases with a loss"));
}
