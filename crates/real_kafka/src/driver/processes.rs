//! Stops, starts and restarts the processes that a story names.

use lab::act::{Act, FIRST_CONTROLLER};
use lab::recording::Want;
use scenario::language::command::RollWait;
use scenario::language::value::NodeName;
use serde_json::json;

use super::Driver;
use crate::error::{LabError, Outcome};
use crate::request::partition_of;

/// Brokers that crash so long apart are fenced in this order: they send a heartbeat five times a second.
const APART_MS: u32 = 1_000;

impl Driver<'_> {
    /// A process by its name. In a story without a quorum, c1 is whichever controller is active.
    pub(super) fn node(&self, name: &NodeName) -> Outcome<i32> {
        match name {
            NodeName::Broker(id) => Ok(*id),
            NodeName::Controller(id) => Ok(FIRST_CONTROLLER + id - 1),
            NodeName::Role(role) => {
                self.roles.get(role).copied().ok_or_else(|| LabError(format!("no controller is {role} now")))
            }
            NodeName::Client(name) => Err(LabError(format!("{name} is no process of the cluster"))),
        }
    }

    pub(super) async fn on_nodes(&mut self, names: &[NodeName], make: impl Fn(i32) -> Act) -> Outcome<()> {
        for name in names {
            if let NodeName::Client(name) = name {
                self.on_client(name, &make(0)).await?;
                continue;
            }
            let mut node = self.node(name)?;
            let plan = &self.lab.processes.plan;
            let has_broker = plan.process(node) < FIRST_CONTROLLER;
            if !has_broker && plan.controllers.len() > 1 && !plan.has_quorum() {
                node = match make(node) {
                    Act::Crash { .. } | Act::Stop { .. } => self.lab.await_quorum().await?.unwrap_or(node),
                    _ => {
                        let all = self.lab.processes.plan.controllers.clone();
                        let live = self.lab.processes.live(&all);
                        all.into_iter().find(|id| !live.contains(id)).unwrap_or(node)
                    }
                };
            }
            let act = make(node);
            if matches!(act, Act::Crash { .. } | Act::LoseDisk { .. }) && !self.sessions_running().is_empty() {
                self.wait(Want::Time { for_ms: APART_MS }).await?;
            }
            // Whether the one before has joined its ISRs by now would be a race.
            if self.started && has_broker && matches!(act, Act::Start { .. }) {
                self.wait(Want::Rest).await?;
            }
            self.act(act).await?;
        }
        Ok(())
    }

    /// Restarts brokers one after another.
    pub(super) async fn roll(&mut self, brokers: &[NodeName], wait: RollWait) -> Outcome<()> {
        for name in brokers {
            let node = self.node(name)?;
            self.act(Act::Stop { node }).await?;
            self.look_if_stable().await?;
            self.act(Act::Start { node }).await?;
            if wait == RollWait::Isr {
                for partition in self.lab.partitions.clone() {
                    let (topic, number) = partition_of(&partition)?;
                    let key = (topic.to_string(), number);
                    let replicas = self.lab.metadata().partitions.get(&key).map(|record| record.replicas.clone());
                    if let Some(replicas) = replicas.filter(|replicas| replicas.contains(&node)) {
                        let facts = [("isr".to_string(), json!(replicas))].into();
                        self.wait(Want::Partition { partition, facts }).await?;
                    }
                }
            }
            self.settle().await?;
        }
        Ok(())
    }
}
