//! The results of a story's `expect` lines on a real cluster: for each fact, the value found or why it was not checked.
//!
//! A story can expect a transient state, but the lab (which runs it on real Kafka) reads only a settled cluster. If a
//! fact is false on Kafka and the engine, when run on from that line, makes it false too, the fact is treated as
//! transient and skipped.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::exclusion::Exclusion;

/// The result of one `expect` line on Kafka.
#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
pub struct ExpectResult {
    /// The number, in the recording, of the last act (an operation on the cluster) before this line.
    pub n: u32,
    /// The story's line.
    pub line: u32,
    /// The line's text, without its comment.
    pub text: String,
    /// For a line about a response or a tool's output: the numbers of the acts that have it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub about: Vec<u32>,
    pub facts: Vec<Fact>,
}

/// One `name=value` of an `expect` line: `fact` is the name, and `wanted` the value.
#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
pub struct Fact {
    pub fact: String,
    pub wanted: String,
    #[serde(flatten)]
    pub checked: FactResult,
}

#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
#[serde(untagged)]
pub enum FactResult {
    Observed {
        #[serde(rename = "so")]
        holds: bool,
        /// The value on Kafka.
        found: String,
        /// The engine's value at this line, if it also differs from the wanted one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        engine: Option<String>,
    },
    Skipped {
        not_checked: SkipReason,
        /// A more specific explanation than the reason's own.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        why: Option<String>,
    },
}

/// Why a fact was not checked on Kafka. `Exclusion::why` explains each.
#[derive(Serialize, Deserialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum SkipReason {
    ModelTime,
    RunningSession,
    #[serde(rename = "passing-moment")]
    Transient,
    WithoutRule,
    #[serde(rename = "unseen")]
    Unobservable,
    /// Only in a replay: the subject is not in the recording.
    NotReplayed,
}

impl SkipReason {
    pub fn kind(self) -> Exclusion {
        match self {
            SkipReason::ModelTime => Exclusion::ModelTime,
            SkipReason::RunningSession => Exclusion::RunningSession,
            SkipReason::Transient => Exclusion::Transient,
            SkipReason::WithoutRule => Exclusion::WithoutRule,
            SkipReason::Unobservable => Exclusion::Unobservable,
            SkipReason::NotReplayed => Exclusion::NotReplayed,
        }
    }
}

impl FactResult {
    /// The value on Kafka. `None` if the fact was skipped.
    pub fn found(&self) -> Option<&str> {
        match self {
            FactResult::Observed { found, .. } => Some(found),
            FactResult::Skipped { .. } => None,
        }
    }

    pub fn failed(&self) -> bool {
        matches!(self, FactResult::Observed { holds: false, .. })
    }
}

impl ExpectResult {
    pub fn failed(&self) -> bool {
        self.facts.iter().any(|fact| fact.checked.failed())
    }

    /// Whether at least one of its facts was checked on Kafka.
    pub fn is_checked(&self) -> bool {
        self.facts.iter().any(|fact| fact.checked.found().is_some())
    }
}

impl fmt::Display for ExpectResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, {}: ", self.line, self.text)?;
        let failed: Vec<String> = self.facts.iter().filter_map(describe_failure).collect();
        match (failed.is_empty(), self.is_checked()) {
            (true, true) => f.write_str("holds on Kafka")?,
            (true, false) => {}
            (false, _) => write!(f, "fails: {}", failed.join(", "))?,
        }
        // Each reason for skipping, with the names of the facts that it applies to.
        let mut reasons: Vec<(&str, Vec<&str>)> = Vec::new();
        for fact in &self.facts {
            if let FactResult::Skipped { not_checked, why } = &fact.checked {
                let why = why.as_deref().unwrap_or(not_checked.kind().why());
                match reasons.iter_mut().find(|(known, _)| *known == why) {
                    Some((_, names)) => names.push(&fact.fact),
                    None => reasons.push((why, vec![&fact.fact])),
                }
            }
        }
        for (n, (why, names)) in reasons.iter().enumerate() {
            let separator = if n == 0 && !self.is_checked() { "" } else { "; " };
            write!(f, "{separator}{} not checked: {why}", names.join(", "))?;
        }
        Ok(())
    }
}

/// Such as "leader is 3". `None` unless the fact is false on Kafka.
fn describe_failure(fact: &Fact) -> Option<String> {
    match &fact.checked {
        FactResult::Observed { holds: false, found, engine } => {
            let found = if found.is_empty() { "empty" } else { found };
            let on_engine = match engine {
                Some(engine) if engine == found => ", in the playground too".into(),
                Some(engine) => format!(", in the playground {engine}"),
                None => String::new(),
            };
            Some(format!("{} is {found}{on_engine}", fact.fact))
        }
        _ => None,
    }
}

/// How many `expect` lines passed, failed, or had no fact that could be checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    pub passed: usize,
    pub failed: usize,
    pub not_checked: usize,
}

impl Tally {
    pub fn of<'a>(lines: impl IntoIterator<Item = &'a ExpectResult>) -> Tally {
        let mut tally = Tally::default();
        for expect in lines {
            *match (expect.failed(), expect.is_checked()) {
                (true, _) => &mut tally.failed,
                (false, true) => &mut tally.passed,
                (false, false) => &mut tally.not_checked,
            } += 1;
        }
        tally
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::Line;

    fn fact(fact: &str, wanted: &str, checked: FactResult) -> Fact {
        Fact { fact: fact.into(), wanted: wanted.into(), checked }
    }

    fn checked(holds: bool, found: &str, engine: Option<&str>) -> FactResult {
        FactResult::Observed { holds, found: found.into(), engine: engine.map(String::from) }
    }

    fn expect(facts: Vec<Fact>) -> ExpectResult {
        ExpectResult { n: 3, line: 12, text: "expect t-0 leader=2 flushed=0".into(), about: Vec::new(), facts }
    }

    #[test]
    fn a_line_says_whether_it_holds_and_what_was_not_checked() {
        let unobservable =
            || FactResult::Skipped { not_checked: SkipReason::Unobservable, why: Some("no file has it".into()) };
        let message = |facts| expect(facts).to_string();
        let head = "line 12, expect t-0 leader=2 flushed=0: ";
        assert_eq!(message(vec![fact("leader", "2", checked(true, "2", None))]), format!("{head}holds on Kafka"));
        assert_eq!(
            message(vec![
                fact("leader", "2", checked(false, "3", None)),
                fact("flushed", "0", unobservable()),
                fact("leader-knows", "0", unobservable())
            ]),
            format!("{head}fails: leader is 3; flushed, leader-knows not checked: no file has it")
        );
        assert_eq!(
            message(vec![fact("flushed", "0", unobservable())]),
            format!("{head}flushed not checked: no file has it")
        );
        assert_eq!(
            message(vec![fact("elr", "2", checked(false, "", Some("3")))]),
            format!("{head}fails: elr is empty, in the playground 3")
        );
    }

    #[test]
    fn lines_are_counted_by_their_result() {
        let time = FactResult::Skipped { not_checked: SkipReason::ModelTime, why: None };
        let lines = [
            expect(vec![fact("hw", "4", checked(true, "4", None)), fact("at", "1s", time.clone())]),
            expect(vec![fact("hw", "4", checked(true, "4", None)), fact("leo", "4", checked(false, "5", None))]),
            expect(vec![fact("at", "1s", time)]),
        ];
        let tally = Tally::of(&lines);
        assert_eq!((tally.passed, tally.failed, tally.not_checked), (1, 1, 1));
    }

    #[test]
    fn an_expect_line_round_trips_through_json() {
        let text = r#"{"kind":"expect","n":3,"line":12,"text":"expect t-0 leader=2","facts":[{"fact":"leader","wanted":"2","so":false,"found":"3"},{"fact":"at","wanted":"1s","not_checked":"model-time"}]}"#;
        let line: Line = serde_json::from_str(text).expect("a line of a recording");
        assert_eq!(serde_json::to_string(&line).expect("it is JSON"), text);
        let Line::Expect(expect) = line else {
            panic!("an expectation");
        };
        assert!(expect.failed());
    }
}
