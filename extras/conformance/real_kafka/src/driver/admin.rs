//! Runs a story's administrative requests and `print` lines on the real cluster, directly or with Kafka's tools.

use std::collections::BTreeSet;

use lab::act::{Act, Tool as LabTool};
use lab::tool::act_for;
use replication::client::admin::API_TIMEOUT;
use scenario::language::command::{AdminRequest, Command, Line};
use scenario::printed::Tool;
use scenario::printed::topics::DescribeOptions;

use super::Driver;
use crate::cluster::SETTLE_TIME;
use crate::error::LabResult;
use crate::wire::partition_of;

impl Driver<'_> {
    /// Runs a line that is one of Kafka's commands, word for word.
    pub(super) async fn run_typed(&mut self, line: &Line) -> LabResult<()> {
        self.send_batches().await?;
        self.snapshot_if_stable().await?;
        let changes = line.group.acts();
        self.tool_waited_ms = if changes && !self.cluster.has_majority() { API_TIMEOUT.0 as u32 } else { 0 };
        self.act(Act::Tool(LabTool::Typed { text: line.text.clone(), changes })).await?;
        if let Command::Admin(admin) = &line.command {
            self.cluster.learn_partitions(&admin.request).await?;
        }
        self.snapshot_if_stable().await
    }

    /// Sends a request over the protocol if there is an `Act` (an action on the real cluster) for it. Otherwise, and
    /// whenever the story prints the result, Kafka's own tool sends it.
    pub(super) async fn administer(&mut self, admin: &AdminRequest, line: &str) -> LabResult<()> {
        self.tool_waited_ms = if self.cluster.has_majority() { 0 } else { API_TIMEOUT.0 as u32 };
        let is_printed = admin.name.as_ref().is_some_and(|name| self.printed_requests.contains(name));
        let Some(act) = act_for(admin) else {
            self.act(Act::Tool(LabTool::Line { line: line.into(), changes: true })).await?;
            return self.snapshot_if_stable().await;
        };
        // Two more cases need the tool. Without --additional, it is the tool that rejects a second reassignment.
        // Without a majority of controllers, only the tool waits for as long as a broker tries to forward the request.
        if is_printed || !admin.additional || !self.cluster.has_majority() {
            self.act(Act::Tool(LabTool::Ask { act: Box::new(act.clone()) })).await?;
        } else {
            // For a request with a name (`as=NAME`), note the number of the next act, whose result is its answer.
            self.request_act_numbers.extend(admin.name.clone().map(|name| (name, self.recorder.last_number() + 1)));
            for request in self.single_requests(&act) {
                self.act(request).await?;
            }
        }
        match act {
            Act::CreateTopic { .. } => self.snapshot(SETTLE_TIME).await,
            Act::CreatePartitions { .. } => self.snapshot_if_stable().await,
            _ => Ok(()),
        }
    }

    /// Splits an act into requests about one partition each, where possible, so that an answer has one error code.
    fn single_requests(&self, act: &Act) -> Vec<Act> {
        match act {
            Act::Elect { unclean, partition: None } => {
                let elect = |name: &String| Act::Elect { unclean: *unclean, partition: Some(name.clone()) };
                self.cluster.partitions.iter().map(elect).collect()
            }
            Act::ReassignPlan { plan, allow_replication_factor_change: true, .. } if plan.len() == 1 => {
                plan.clone().into_iter().map(|(partition, replicas)| Act::Reassign { partition, replicas }).collect()
            }
            _ => vec![act.clone()],
        }
    }

    /// Runs a `print` line, so that the tool's output is recorded.
    pub(super) async fn print(&mut self, tool: &Tool, line: &str) -> LabResult<()> {
        let has_controller = self.cluster.has_majority();
        match tool {
            // Its output was recorded when the tool sent the request.
            Tool::RequestOutput(_) => Ok(()),
            // A `describe` with no option other than the topic.
            Tool::Describe(wanted)
                if has_controller
                    && *wanted == (DescribeOptions { topic: wanted.topic.clone(), ..DescribeOptions::default() }) =>
            {
                self.describe(wanted.topic.as_deref()).await
            }
            _ => {
                self.snapshot_if_stable().await?;
                self.act(Act::Tool(LabTool::Line { line: line.into(), changes: false })).await.map(drop)
            }
        }
    }

    async fn describe(&mut self, topic: Option<&str>) -> LabResult<()> {
        self.snapshot_if_stable().await?;
        let topics: BTreeSet<String> = match topic {
            Some(one) => [one.to_string()].into(),
            None => {
                self.cluster.partitions.iter().filter_map(|name| Some(partition_of(name).ok()?.0.to_string())).collect()
            }
        };
        for topic in topics {
            self.act(Act::Describe { topic }).await?;
        }
        Ok(())
    }
}
