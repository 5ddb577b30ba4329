//! Runs the story lines that Kafka's Java clients and tools were given, and reads the engine's facts by their names. A
//! fact is a value that a story can `expect` of a subject, such as a consumer's `assigned`. The lab is the program that
//! ran the story on real Kafka.

use std::collections::BTreeMap;

use replication::base::id::NodeId;
use replication::base::time::Millis;
use replication::client::admin::API_TIMEOUT;
use replication::message::application::{Completion, ReadError};
use scenario::facts::unmet;
use scenario::language::command::Command;
use scenario::language::condition::{Condition, ExpectedValue, Subject};
use scenario::language::error::SourceLocation;
use scenario::language::group::GroupCommand;
use scenario::language::txn::TxnCommand;
use scenario::printed::{Printout, Tool};
use serde_json::Value;
use simulation::event::Step;

use super::{Replay, ReplayResult, Unsupported};
use crate::facts::{Facts, is_met};

/// The model time given to a client's call. On real Kafka the lab waited for each to return; this suffices unless it is
/// stuck.
const CALL_DURATION: Millis = Millis(500);

impl Replay {
    /// Runs one story line. Returns the tool's result if the line runs a tool, and otherwise null.
    pub(super) fn story_line(&mut self, text: &str) -> ReplayResult<Value> {
        let unsupported = |error| Unsupported(format!("{text}: {error}"));
        let Some(line) = scenario::language::line(1, text, &mut self.declared).map_err(unsupported)? else {
            return Ok(Value::Null);
        };
        self.runner.line(&line, /* is_user_action */ false).map_err(unsupported)?;
        // Freeze a consumer's assignment while it does not poll; see `read_assignment`.
        match &line.command {
            Command::Group(GroupCommand::Polling { by, on: true }) => drop(self.at_last_poll.remove(by)),
            Command::Group(GroupCommand::Polling { by, .. }) => self.read_assignment(by),
            Command::Group(GroupCommand::Unsubscribe { by }) if self.at_last_poll.remove(by).is_some() => {
                self.read_assignment(by)
            }
            _ => {}
        }
        // The tool whose output has to be awaited. Other lines return from here.
        let tool = match line.command {
            Command::Print(tool) => tool,
            Command::Txn(TxnCommand::AbortHanging { name, .. } | TxnCommand::ForceTerminate { name, .. }) => {
                Tool::RequestOutput(name)
            }
            Command::Group(command) if command.command_line().is_some() => {
                let output = self.runner.executed.last().and_then(|done| done.printed.clone()).unwrap_or_default();
                return Ok(self.tool_result(Printout::of(command.command_line().unwrap_or_default(), Ok(output))));
            }
            // librdkafka starts at once, so the next line comes before its first metadata.
            Command::Producer { config, .. } if config.is_librdkafka() => return Ok(Value::Null),
            _ => {
                self.run_for(CALL_DURATION);
                return Ok(Value::Null);
            }
        };
        let end = self.cluster().now + API_TIMEOUT;
        while !self.runner.print(&tool).done && self.cluster().now <= end {
            self.run_for(CALL_DURATION);
        }
        let printout = self.runner.print(&tool);
        Ok(self.tool_result(printout))
    }

    /// The lab's application reads its assignment and positions after each `poll()`, and reports those until the next.
    /// A member of the consumer protocol may drop its partitions in between.
    fn read_assignment(&mut self, consumer: &str) {
        let assigned = self.fact(consumer, "assigned").unwrap_or_default();
        let positions = assigned.split(',').map(|partition| (format!("{consumer}.{partition}"), "position"));
        let facts = positions.chain([(consumer.into(), "assigned")]).filter_map(|(subject, name)| {
            let value = self.fact(&subject, name)?;
            Some((subject, BTreeMap::from([(name.into(), value)])))
        });
        let facts = facts.collect();
        self.at_last_poll.insert(consumer.into(), facts);
    }

    /// The lab's application reports every exception of `poll()` as `error`, where a story's fact has only those of a group.
    pub(super) fn collect_read_errors(&mut self, step: &Step) {
        for completion in &step.completed {
            if let (Completion::ReadFailed { error, .. }, Some(consumer)) = (completion, step.actor()) {
                let exception = match error {
                    ReadError::OffsetOutOfRange { .. } => "OffsetOutOfRangeException",
                    ReadError::LogTruncation { .. } => "LogTruncationException",
                    _ => continue,
                };
                self.read_errors.insert(consumer, exception);
            }
        }
    }

    /// The engine's value of one fact, as a story would write it.
    pub(super) fn fact(&self, subject: &str, name: &str) -> Option<String> {
        if let Some(value) = self.at_last_poll.values().find_map(|facts| facts.get(subject)?.get(name)) {
            return Some(value.clone());
        }
        let read_error = self.cluster().client_named(subject).and_then(|id| self.read_errors.get(&NodeId::Client(id)));
        if let ("error", Some(exception)) = (name, read_error) {
            return Some(exception.to_string());
        }
        // The location would only appear in an error, which is discarded here.
        let parsed = Subject::read(subject, SourceLocation::START, &self.declared).ok()?;
        let spec = parsed.facts().iter().find(|spec| spec.name == name)?;
        // To read the value, expect it in the empty range from 1 to 0: that always fails, and `unmet` reports
        // `name=value`.
        let condition = Condition {
            subject: parsed,
            subject_text: subject.into(),
            facts: vec![(spec, ExpectedValue::Numbers(1, 0))],
        };
        let found = unmet(&condition, &self.runner.history, &self.runner.context).pop()?;
        Some(found.split_once('=')?.1.into())
    }

    /// The engine's values of the facts that Kafka's snapshot has.
    pub(super) fn facts_like(&self, kafka: &Facts) -> Facts {
        let of_subject = |(subject, facts): (&String, &BTreeMap<String, String>)| {
            (subject.clone(), facts.keys().filter_map(|name| Some((name.clone(), self.fact(subject, name)?))).collect())
        };
        kafka.iter().map(of_subject).collect()
    }

    pub(super) fn has_facts(&self, subject: &str, wanted: &BTreeMap<String, String>) -> bool {
        wanted.iter().all(|(name, value)| self.fact(subject, name).is_some_and(|found| is_met(value, &found)))
    }
}
