//! Compares the engine with every recording of a real Kafka. Each recording is replayed once, and the tests share the
//! result.

mod acks_all_loss;
mod figures;
mod outages;
mod page;
mod pairs;
mod planted;
mod predicted;
mod random;
mod recordings;
mod steady;
mod stories;

#[path = "../../../../../crates/seeds.rs"]
mod seeds;

use std::fs;
use std::sync::LazyLock;

use lab::conformance::StoryResult;
use lab::recording::Recording;

const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/recordings");

/// The results of all recordings, as every text contains the empty string.
static RESULTS: LazyLock<Vec<StoryResult>> = LazyLock::new(|| results(""));

/// Replays the recordings that contain this text.
fn results(containing: &str) -> Vec<StoryResult> {
    let parsed =
        |(name, text): (String, String)| Recording::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
    recordings().into_iter().filter(|(_, text)| text.contains(containing)).map(parsed).map(StoryResult::of).collect()
}

/// The name and text of every recording, sorted by name.
fn recordings() -> Vec<(String, String)> {
    let entries = fs::read_dir(RECORDINGS).expect("there are recordings");
    let paths = entries.map(|entry| entry.expect("a folder can be read").path());
    let mut found: Vec<(String, String)> = paths
        .filter(|path| path.extension().is_some_and(|extension| extension == "jsonl"))
        .map(|path| {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            (name, fs::read_to_string(path).expect("a recording can be read"))
        })
        .collect();
    found.sort();
    found
}
