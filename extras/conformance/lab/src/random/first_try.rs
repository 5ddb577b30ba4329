//! The result of a random story's first run on Kafka. It stays as it was, even if the engine is corrected later.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::ends_the_same;
use crate::compare::with_engine;
use crate::recording::Recording;
use crate::replay::Unsupported;

/// The file in a trial's folder that has one `FirstTry` on each line.
pub const RESULTS_FILE: &str = "results.jsonl";

#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
#[serde(deny_unknown_fields)]
pub struct FirstTry {
    pub seed: u64,
    /// The commit of the checkout in which the lab ran, if it ran in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commit: Option<String>,
    pub outcome: Outcome,
    /// The first field that differed, or why the story wasn't finished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
}

#[derive(Serialize, Deserialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// Every compared field agreed.
    Exact,
    /// It ended the same, but something differed along the way.
    SameEnding,
    DifferentEnding,
    /// The lab couldn't finish the story on Kafka, or couldn't replay it on the engine.
    Unfinished,
}

impl Outcome {
    pub fn has_same_ending(self) -> bool {
        matches!(self, Outcome::Exact | Outcome::SameEnding)
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Outcome::Exact => "agreed in every field",
            Outcome::SameEnding => "ended the same, but differed along the way",
            Outcome::DifferentEnding => "ended differently",
            Outcome::Unfinished => "could not be finished",
        })
    }
}

impl FirstTry {
    /// Compares a run with the engine. `run` is the recording, or why the lab has none.
    pub fn judge(seed: u64, commit: Option<&str>, run: Result<&Recording, &str>) -> FirstTry {
        let judged = run.map_err(String::from).and_then(|recording| compare(recording).map_err(|error| error.0));
        let (outcome, detail) = judged.unwrap_or_else(|reason| (Outcome::Unfinished, Some(reason)));
        FirstTry { seed, commit: commit.map(String::from), outcome, detail }
    }

    /// Its line in `RESULTS_FILE`.
    pub fn print(&self) -> String {
        serde_json::to_string(self).expect("it has only numbers and texts") + "\n"
    }

    /// Reads the text of `RESULTS_FILE`. The error names the line.
    pub fn parse_all(text: &str) -> Result<Vec<FirstTry>, String> {
        let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
        lines.map(|(n, line)| serde_json::from_str(line).map_err(|error| format!("line {n}: {error}"))).collect()
    }
}

fn compare(recording: &Recording) -> Result<(Outcome, Option<String>), Unsupported> {
    let first_difference = with_engine(recording, None)?.differences.first().map(ToString::to_string);
    let outcome = match (ends_the_same(recording)?, &first_difference) {
        (true, None) => Outcome::Exact,
        (true, Some(_)) => Outcome::SameEnding,
        (false, _) => Outcome::DifferentEnding,
    };
    Ok((outcome, first_difference))
}

/// The counts of a trial.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Score {
    pub count: usize,
    pub same_ending: usize,
    /// These count under `same_ending` too.
    pub exact: usize,
    pub unfinished: usize,
}

impl Score {
    pub fn of(tries: &[FirstTry]) -> Score {
        let count_of = |is_counted: fn(Outcome) -> bool| tries.iter().filter(|it| is_counted(it.outcome)).count();
        Score {
            count: tries.len(),
            same_ending: count_of(Outcome::has_same_ending),
            exact: count_of(|outcome| outcome == Outcome::Exact),
            unfinished: count_of(|outcome| outcome == Outcome::Unfinished),
        }
    }
}
