//! Throttled reassignments, and their verification.
//!
//! Both are sequences of requests that kafka-reassign-partitions makes, so these lines run the model of that tool.

use replication::message::reassignment::AlterPartitionReassignmentsRequest;
use tools::{Action, CommandLine, Output};

use super::kafka_tool::printed_text;
use super::{Outcome, Runner};
use crate::facts::NamedRequest;
use crate::language::command::AdminRequest;
use crate::language::error::{Code, StoryError};
use crate::language::value::{At, PartitionName};
use crate::printed::Printout;

impl Runner {
    /// `--execute --throttle`: sets the throttles, then starts the reassignment.
    pub(super) fn reassign_with_throttle(
        &mut self,
        admin: &AdminRequest,
        request: &AlterPartitionReassignmentsRequest,
        rate: u64,
        at: At,
    ) -> Outcome {
        let entries = request.partitions.iter().map(|entry| {
            let replicas = Vec::from_iter(entry.replicas.iter().flatten().map(|id| id.0));
            plan_entry(&entry.partition.topic, entry.partition.partition, &replicas)
        });
        let mut flags = format!("--execute --throttle {rate}");
        flags.extend(admin.additional.then_some(" --additional"));
        flags.extend((!request.allow_replication_factor_change).then_some(" --disallow-replication-factor-change"));
        let position = self.history.position();
        let (output, last_action) = self.run_reassign_tool(&flags, entries.collect(), at)?;
        let Some(name) = &admin.name else { return check_status(&output, admin.action, at) };
        // The reassignment is the tool's last request, unless the tool failed before it.
        let was_sent = last_action.is_some_and(|action| action.line.starts_with("reassign"));
        let tag = self.context.requests.last().filter(|_| was_sent).and_then(|request| request.tag);
        let text = output.stdout() + &output.stderr();
        let printed = if output.status == 0 { Ok(text) } else { Err(text) };
        let printout = Some(Printout::of(format!("kafka-reassign-partitions.sh {flags}"), printed));
        self.context.requests.push(NamedRequest { name: name.clone(), at: position, tag, printout });
        Ok(())
    }

    /// `--verify`. Returns what it prints. A partition without replicas is checked against its current target.
    pub(super) fn verify_reassignment(
        &mut self,
        plan: &[(PartitionName, Vec<i32>)],
        preserve_throttles: bool,
        at: At,
    ) -> Result<String, StoryError> {
        let mut entries = Vec::new();
        for (name, replicas) in plan {
            let mut replicas = replicas.clone();
            if replicas.is_empty()
                && let Some(current) = self.history.world().cluster.registration(self.partition(name, at)?)
            {
                let staying = current.replicas.iter().filter(|id| !current.removing_replicas.contains(id));
                replicas.extend(staying.map(|id| id.0));
            }
            entries.push(plan_entry(&name.topic, name.partition, &replicas));
        }
        let flags = if preserve_throttles { "--verify --preserve-throttles" } else { "--verify" };
        self.run_reassign_tool(flags, entries, at).map(|(output, _)| printed_text(&output))
    }

    fn run_reassign_tool(
        &mut self,
        flags: &str,
        entries: Vec<String>,
        at: At,
    ) -> Result<(Output, Option<Action>), StoryError> {
        let words = flags.split(' ').chain(["--bootstrap-server", "localhost:9092", "--reassignment-json-file"]);
        let plan = format!(r#"{{"partitions":[{}]}}"#, entries.join(","));
        let tool = CommandLine::new("kafka-reassign-partitions", words.map(String::from).chain([plan]).collect());
        self.host_tool(&tool, &[], at)
    }
}

fn plan_entry(topic: &str, partition: i32, replicas: &[i32]) -> String {
    format!(r#"{{"topic":{topic:?},"partition":{partition},"replicas":{replicas:?}}}"#)
}

fn check_status(output: &Output, action: &str, at: At) -> Outcome {
    if output.status == 0 {
        return Ok(());
    }
    // A note of the model explains a failure better than the first line of a Java exception does.
    let reason = output.notes() + &output.stderr();
    Err(StoryError::new(Code::NotPossible, at, action, reason.lines().next().unwrap_or_default()))
}
