//! Counts how often real Kafka lost a record that it had acknowledged with acks=all, in the runs of `acks_all_loss/`.

use std::fs;

use lab::act::Act;
use lab::compare::with_engine;
use lab::recording::{Line, Recording};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/acks_all_loss");
/// The value of the record that is sent to the replaced leader.
const RECORD: &str = "k1";

fn runs() -> Vec<Recording> {
    let paths = fs::read_dir(FOLDER).expect("a folder").map(|file| file.expect("a file").path());
    let paths = paths.filter(|path| path.extension().is_some_and(|extension| extension == "jsonl"));
    let texts = paths.map(|path| fs::read_to_string(path).expect("a recording"));
    texts.map(|text| Recording::parse(&text).expect("a valid recording")).collect()
}

fn loses_the_record(run: &Recording) -> bool {
    let is_acknowledged = run.lines.iter().any(
        |line| matches!(line, Line::Act(it) if matches!(it.act, Act::Answer { .. }) && it.result["error"] == "NONE"),
    );
    let partition = &run.last_snapshot().expect("a final snapshot").partitions["t-0"];
    let mut values = partition.on.values().flat_map(|replica| &replica.log).map(|(.., value)| value.as_deref());
    is_acknowledged && !values.any(|value| value == Some(RECORD))
}

pub fn losses_and_runs() -> [usize; 2] {
    let runs = runs();
    [runs.iter().filter(|run| loses_the_record(run)).count(), runs.len()]
}

/// The engine always loses the record. Kafka doesn't if broker 1 learns of the two elections one by one.
#[test]
fn the_engine_matches_exactly_the_runs_that_lose_the_record() {
    for run in runs() {
        let differences = with_engine(&run, None).expect("the engine plays it").differences;
        assert_eq!(differences.is_empty(), loses_the_record(&run), "{differences:?}");
    }
}
