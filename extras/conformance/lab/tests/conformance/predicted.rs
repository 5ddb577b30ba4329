//! Reads a trial whose predictions are stored before Kafka runs its stories.

use std::fs;

use lab::conformance::chart::SteadyResult;
use lab::recording::Recording;
use lab::steady::StoredPrediction;

use crate::page::read;

fn path(file: &str) -> String {
    format!("{}/{file}", env!("CARGO_MANIFEST_DIR"))
}

/// The sorted names of the folder's files with this ending, without it.
pub fn names(folder: &str, ending: &str) -> Vec<String> {
    let files = fs::read_dir(path(folder)).expect("a folder");
    let files = files.map(|file| file.expect("a file").file_name().to_string_lossy().into_owned());
    let mut names = Vec::from_iter(files.filter_map(|file| Some(file.strip_suffix(ending)?.to_string())));
    names.retain(|name| name != "predictions");
    names.sort();
    names
}

/// The stories that Kafka has run, each with its stored predictions.
pub fn load(folder: &str) -> Vec<SteadyResult> {
    let text = fs::read_to_string(path(&format!("{folder}/predictions.jsonl"))).unwrap_or_default();
    let stored =
        Vec::from_iter(text.lines().map(|line| serde_json::from_str::<StoredPrediction>(line).expect("valid")));
    let result = |story: &String| SteadyResult {
        runs: vec![Recording::parse(&read(&format!("{folder}/{story}.jsonl"))).expect("a valid recording")],
        predictions: stored.iter().filter(|it| it.story == *story).map(|it| it.prediction.clone()).collect(),
    };
    names(folder, ".jsonl").iter().map(result).collect()
}

#[test]
fn each_run_has_its_story_its_predictions_and_default_timers() {
    assert_eq!(names("pairs", ".jsonl"), names("pairs", ".story"));
    for folder in ["pairs", "outages", "incident", "handovers", "librdkafka"] {
        let predictions = read(&format!("{folder}/predictions.jsonl"));
        for story in names(folder, ".story") {
            assert!(predictions.contains(&format!("\"story\":\"{story}\"")), "{folder}/{story} has no prediction");
        }
        for SteadyResult { runs, predictions } in load(folder) {
            let header = &runs[0].header;
            assert_eq!(header.steady_story, Some(read(&format!("{folder}/{}.story", header.story))));
            assert!(!predictions.is_empty(), "{}", header.story);
            assert!(header.properties.keys().all(|name| !name.ends_with(".ms")), "{}", header.story);
        }
    }
}
