//! Runs the story lines about throttled reassignments, and waits for those and for steady writers (producers that send
//! at a fixed interval). While either is in progress the logs keep growing, so there is no stable state to wait for.
//! The story command `run` then waits in real time, and snapshots of the cluster's state are marked as unsettled.

use std::collections::BTreeMap;
use std::time::Instant;

use lab::act::{Act, Tool as LabTool};
use lab::recording::WaitCondition;
use replication::message::Request;
use replication::message::reassignment::AlterPartitionReassignmentsRequest;
use scenario::language::command::{AdminRequest, Command, Line};
use scenario::language::condition::{Condition, Subject};
use scenario::printed::{PartitionName, Tool};

use super::Driver;
use crate::error::LabResult;

/// The target replicas, by partition name.
type Plan = BTreeMap<String, Vec<i32>>;

const PRESERVE_THROTTLES: &str = " --preserve-throttles";

impl Driver<'_> {
    /// Runs the line with `kafka-reassign-partitions` if it may set or clear throttles, and says whether it did.
    pub(super) async fn maybe_run_throttle_line(&mut self, line: &Line) -> LabResult<bool> {
        let (options, plan) = match &line.command {
            Command::VerifyReassignment { plan, preserve_throttles } => {
                (format!("--verify{}", if *preserve_throttles { PRESERVE_THROTTLES } else { "" }), self.targets(plan))
            }
            Command::Print(Tool::ReassignmentVerify(plan)) if self.has_throttles => {
                ("--verify".into(), self.targets(plan))
            }
            Command::Admin(admin @ AdminRequest { request: Request::AlterPartitionReassignments(request), .. }) => {
                let Some(options) = self.throttle_options(admin, request) else { return Ok(false) };
                let plan = request.partitions.iter().map(|target| {
                    let name = format!("{}-{}", target.partition.topic, target.partition.partition);
                    (name, target.replicas.iter().flatten().map(|id| id.0).collect())
                });
                (options, plan.collect())
            }
            _ => return Ok(false),
        };
        self.send_batches().await?;
        self.snapshot_if_stable().await?;
        self.act(Act::Tool(LabTool::ReassignWith { options, plan })).await?;
        Ok(true)
    }

    /// The tool's options for a request; `None` if the request leaves throttles alone.
    fn throttle_options(
        &mut self,
        admin: &AdminRequest,
        request: &AlterPartitionReassignmentsRequest,
    ) -> Option<String> {
        let mut options = format!("--execute --throttle {}", admin.throttle?);
        if admin.additional && !self.reassignments_in_progress().is_empty() {
            options += " --additional";
        }
        if !request.allow_replication_factor_change {
            options += " --disallow-replication-factor-change";
        }
        Some(options)
    }

    /// Completes a plan: a partition that is listed without replicas gets its current target replicas.
    fn targets(&mut self, plan: &[(PartitionName, Vec<i32>)]) -> Plan {
        let log = self.cluster.metadata();
        let target = |(name, replicas): &(PartitionName, Vec<i32>)| {
            let target = match log.partitions.get(&(name.topic.clone(), name.partition)) {
                Some(record) if replicas.is_empty() => {
                    record.replicas.iter().copied().filter(|id| !record.removing.contains(id)).collect()
                }
                _ => replicas.clone(),
            };
            (name.to_string(), target)
        };
        plan.iter().map(target).collect()
    }

    /// The partitions that are being reassigned, in a story with throttles.
    fn reassignments_in_progress(&mut self) -> Vec<String> {
        match self.has_throttles {
            true => self.cluster.metadata().reassigning().cloned().collect(),
            false => Vec::new(),
        }
    }

    pub(super) fn are_logs_growing(&mut self) -> bool {
        Instant::now() < self.writing_until || !self.reassignments_in_progress().is_empty()
    }

    /// Waits for the end of a reassignment if a `run until` asks for that, and so records its duration.
    pub(super) async fn await_reassignment_end(&mut self, condition: &Condition) -> LabResult<()> {
        let Subject::Partition(partition) = &condition.subject else { return Ok(()) };
        let mut facts = condition.facts.iter().map(|(spec, wanted)| (spec.name, wanted.to_string()));
        // A story asks for the end of a reassignment with `reassigning=false`, or with an empty `adding` list.
        let asks_for_end =
            facts.any(|(name, wanted)| matches!((name, &*wanted), ("reassigning", "false") | ("adding", "")));
        if asks_for_end && self.has_throttles {
            self.wait(WaitCondition::Reassigned { partition: partition.to_string() }).await?;
        }
        Ok(())
    }

    /// Waits until steady writers have sent everything and throttled reassignments have ended.
    pub(super) async fn await_writers_and_reassignments(&mut self) -> LabResult<()> {
        if let Some(left) = self.writing_until.checked_duration_since(Instant::now()) {
            // The added millisecond rounds up.
            self.wait(WaitCondition::Time { for_ms: left.as_millis() as u32 + 1 }).await?;
        }
        for partition in self.reassignments_in_progress() {
            self.wait(WaitCondition::Reassigned { partition }).await?;
        }
        Ok(())
    }
}
