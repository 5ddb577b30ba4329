//! Checks that the conformance page, which reports how the engine compares with the recordings of real Kafka, is up
//! to date. `BLESS=1` regenerates it.

use std::fs;
use std::path::Path;

use lab::conformance::trials::Trials;
use lab::conformance::{SteadyResults, page};

use crate::outages::{HANDOVERS, INCIDENT, LIBRDKAFKA, OUTAGES};
use crate::pairs::PAIRS;
use crate::steady::STEADY;
use crate::{RESULTS, results};

const CRATE_DIR: &str = env!("CARGO_MANIFEST_DIR");

/// A file of the repository, by its path from this crate.
pub fn read(file: &str) -> String {
    fs::read_to_string(Path::new(CRATE_DIR).join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

pub fn trials() -> Trials {
    Trials::parse(&read("trials.json"), &read("random/results.jsonl")).expect("the trials are complete")
}

#[test]
fn the_page_says_what_the_recordings_say() {
    let steady = SteadyResults {
        outages: &OUTAGES,
        incident: &INCIDENT,
        handovers: &HANDOVERS,
        librdkafka: &LIBRDKAFKA,
        pairs: &PAIRS,
        single_faults: &STEADY,
    };
    let wanted = page(&RESULTS, &steady, &trials());
    if std::env::var_os("BLESS").is_some() {
        fs::write(Path::new(CRATE_DIR).join("conformance.html"), wanted).expect("the file can be written");
    } else {
        let is_current = read("conformance.html") == wanted;
        assert!(is_current, "conformance.html is out of date: BLESS=1 cargo test -p lab --test conformance");
    }
}

#[test]
fn the_stories_of_the_trials_exist() {
    let Trials { new_stories, replays, .. } = trials();
    for story in [&new_stories, &replays].iter().flat_map(|trial| trial.matched.iter().chain(trial.differed.keys())) {
        let files = [format!("stories/{story}.story"), format!("recordings/{story}.jsonl")];
        assert!(files.iter().any(|file| Path::new(CRATE_DIR).join(file).exists()), "{story}");
    }
}

/// A page that could not show a difference would prove nothing.
#[test]
fn a_difference_is_shown_on_the_page_with_both_values() {
    let mut results = results("the_life_of_a_batch");
    let comparison = results[0].compared.as_mut().expect("the engine plays it");
    comparison.differences.push(lab::compare::Difference {
        story: "a <story>".into(),
        point: "snapshot after 3 (line 9)".into(),
        line: 9,
        field: "b1 hw".into(),
        kafka: 41.into(),
        ours: 42.into(),
    });
    let page = page(&results, &SteadyResults::default(), &trials());
    assert!(page.contains("a &lt;story&gt;, snapshot after 3 (line 9), b1 hw: Kafka has 41, ours is 42"));
    assert!(page.contains("The engine matches 0 of the 1 story"));
}
