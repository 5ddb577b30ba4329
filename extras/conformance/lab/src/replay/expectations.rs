//! Asks the engine for the value of each fact of an `expect` line that was checked on Kafka.
//!
//! The line is parsed and read as in a story. Only responses and printed output come from the results of the replayed
//! acts, because a recording does not have the story's names for them.

use scenario::facts::read_fact;
use scenario::language::command::Command;
use scenario::language::condition::{Condition, ExpectedValue, FactSpec, FactValue, Subject};
use scenario::language::declared::Declarations;
use scenario::language::error::Code;
use scenario::language::raft::DeclaredQuorum;
use scenario::language::value::NodeName;

use super::{Replay, ReplayResult, Unsupported};
use crate::act::FIRST_CONTROLLER;
use crate::answer::{answer_fact, answer_of, is_printed, output_of, quoted, unquoted};
use crate::expectation::{ExpectResult, Fact, FactResult, SkipReason};
use crate::facts;
use crate::recording::Line;
use crate::tool_text::is_same_output;

const NOT_REPLAYED: FactResult = FactResult::Skipped { not_checked: SkipReason::NotReplayed, why: None };

impl Replay {
    /// The engine's counterpart of an `expect` line of Kafka's recording. `replayed` is the engine's recording so far.
    pub(super) fn expect(&self, kafka: &ExpectResult, replayed: &[Line]) -> ReplayResult<ExpectResult> {
        if !kafka.is_checked() && !kafka.facts.is_empty() {
            return Ok(kafka.clone());
        }
        let not_replayed = || kafka.facts.iter().map(|fact| Fact { checked: NOT_REPLAYED, ..fact.clone() }).collect();
        let line = scenario::language::line(kafka.line, &kafka.text, &mut self.names_for(kafka));
        let facts = match line.map(|line| line.map(|line| line.command)) {
            Ok(Some(Command::Expect(condition))) => {
                let fact = |(spec, wanted): &(&FactSpec, ExpectedValue)| {
                    let found = match &condition.subject {
                        Subject::Answer(_) => (kafka.about.first())
                            .and_then(|n| answer_of(replayed, *n))
                            .map(|result| answer_fact(result, spec.name).unwrap_or(FactValue::Nothing)),
                        Subject::Producer(_) | Subject::Consumer(_) | Subject::Position { .. } => {
                            self.fact(&condition.subject_text, spec.name).map(|value| facts::found(spec.kind, &value))
                        }
                        _ => self.read(spec.name, &condition),
                    };
                    let observed = |found: FactValue| observed(wanted.is_met_by(&found), found.to_string());
                    let checked = found.map_or(NOT_REPLAYED, observed);
                    Fact { fact: spec.name.into(), wanted: wanted.to_string(), checked }
                };
                condition.facts.iter().map(fact).collect()
            }
            Ok(Some(Command::ExpectPrinted { lines, among_others })) => {
                let checked = output_of(replayed, &kafka.about).map_or(NOT_REPLAYED, |(command, printed)| {
                    // The same output with other ids and addresses is written as Kafka's.
                    let on_kafka = kafka.facts.first().and_then(|fact| unquoted(fact.checked.found()?));
                    let shown = on_kafka.filter(|on_kafka| is_same_output(&command, &printed, on_kafka));
                    observed(is_printed(&command, &printed, &lines, among_others), quoted(&shown.unwrap_or(printed)))
                });
                vec![Fact { fact: "printed".into(), wanted: quoted(&lines), checked }]
            }
            // One of the lab's own clients, or a name that the story has given to a controller.
            Err(error) if matches!(error.code, Code::UnknownSubject | Code::UnknownTopic | Code::UnknownPartition) => {
                not_replayed()
            }
            other => return Err(Unsupported(format!("{}: {other:?}", kafka.text))),
        };
        Ok(ExpectResult { facts, ..kafka.clone() })
    }

    /// The names that an `expect` line may use.
    fn names_for(&self, expect: &ExpectResult) -> Declarations {
        let mut declared = self.declared.clone();
        if !expect.about.is_empty() {
            declared.requests.extend(expect.text.split_whitespace().nth(1).map(String::from));
        }
        declared.quorum =
            self.quorum_setup.as_ref().map(|setup| Box::new(DeclaredQuorum::of(setup, &self.controller_config)));
        declared
    }

    /// `None` for a controller that is named by its role, which the lab has resolved at an earlier moment.
    fn read(&self, fact: &str, condition: &Condition) -> Option<FactValue> {
        let subject = match &condition.subject {
            Subject::Server(NodeName::Controller(id)) => {
                Subject::Server(NodeName::Controller(self.controllers.get(&(FIRST_CONTROLLER + id - 1))?.0))
            }
            Subject::Server(NodeName::Role(role)) if role != "active" => return None,
            other => other.clone(),
        };
        Some(read_fact(fact, &Condition { subject, ..condition.clone() }, &self.runner.history, &self.runner.context))
    }
}

fn observed(holds: bool, found: String) -> FactResult {
    FactResult::Observed { holds, found, engine: None }
}
