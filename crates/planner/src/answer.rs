//! Questions, and the one shape that all answers have.

use std::fmt;

use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Question {
    Health,
    WeakSpots,
    WhatIf { target: Target, fault: Fault },
    RollingRestart,
    Reassignment,
    Controllers,
    Lag { group: String },
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(untagged)]
pub enum Target {
    Broker(i32),
    Rack(String),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// A controlled shutdown, as for a restart.
    Stop,
    /// The machine fails, and may lose what it had not flushed.
    Crash,
    /// It never returns, nor does its disk.
    Gone,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Tone {
    #[default]
    Good,
    Warning,
    Bad,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Answer {
    pub question: String,
    /// A few words, such as "Not yet."
    pub verdict: String,
    pub tone: Tone,
    pub reason: String,
    /// The gravest first.
    pub findings: Vec<Finding>,
    /// What to do, in order.
    pub steps: Vec<Step>,
    /// Story lines that play the answer after the cluster's own. Empty if there is nothing to play.
    pub play: String,
}

/// The partitions to which one statement applies.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Finding {
    pub label: String,
    pub tone: Tone,
    pub partitions: Vec<String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Step {
    pub text: String,
    /// For a POSIX shell with Kafka's tools on its path.
    pub command: Option<String>,
}

impl Answer {
    pub(crate) fn to(question: impl Into<String>) -> Answer {
        Answer { question: question.into(), ..Answer::default() }
    }

    pub(crate) fn conclude(&mut self, tone: Tone, verdict: impl Into<String>, reason: impl Into<String>) {
        (self.tone, self.verdict, self.reason) = (tone, verdict.into(), reason.into());
    }

    /// Adds partitions to the finding with this label. A finding without partitions is left out.
    pub(crate) fn find(&mut self, tone: Tone, label: &str, partitions: impl IntoIterator<Item = String>) {
        let partitions = Vec::from_iter(partitions);
        if let Some(finding) = self.findings.iter_mut().find(|finding| finding.label == label) {
            finding.partitions.extend(partitions);
        } else if !partitions.is_empty() {
            let place = self.findings.partition_point(|finding| finding.tone >= tone);
            self.findings.insert(place, Finding { label: label.into(), tone, partitions });
        }
    }

    pub(crate) fn step(&mut self, text: impl Into<String>, command: impl Into<Option<String>>) {
        self.steps.push(Step { text: text.into(), command: command.into() });
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Broker(id) => write!(f, "broker {id}"),
            Target::Rack(name) => write!(f, "rack {name}"),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} {}\n  {}", self.question, self.verdict, self.reason)?;
        for finding in &self.findings {
            writeln!(f, "  - {} ({}): {}", finding.label, finding.partitions.len(), finding.partitions.join(", "))?;
        }
        for (number, step) in (1..).zip(&self.steps) {
            writeln!(f, "  {number}. {}", step.text)?;
            for line in step.command.iter().flat_map(|command| command.lines()) {
                writeln!(f, "       {line}")?;
            }
        }
        Ok(())
    }
}
