//! The engine against the project's recordings. The tests share one replay of each.

mod page;
mod recordings;

use std::fs;
use std::sync::LazyLock;

use lab::conformance::Outcome;
use lab::recording::Recording;

const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/recordings");

static OUTCOMES: LazyLock<Vec<Outcome>> = LazyLock::new(|| outcomes(""));

/// Replays the recordings that contain this text.
fn outcomes(containing: &str) -> Vec<Outcome> {
    let parsed =
        |(name, text): (String, String)| Recording::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
    recordings().into_iter().filter(|(_, text)| text.contains(containing)).map(parsed).map(Outcome::of).collect()
}

/// By name, in order: name and text.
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
