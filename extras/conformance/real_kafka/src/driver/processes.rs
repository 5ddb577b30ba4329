//! Stops, starts and restarts the processes that a story names.

use lab::act::{Act, FIRST_CONTROLLER, Link, Purpose};
use lab::recording::WaitCondition;
use scenario::language::command::RollWait;
use scenario::language::value::NodeName;
use serde_json::json;

use super::Driver;
use crate::error::{LabError, LabResult};
use crate::wire::partition_of;

/// Brokers that crash this far apart are fenced in the same order, because they send five heartbeats a second.
const CRASH_INTERVAL_MS: u32 = 1_000;

impl Driver<'_> {
    /// The node id for a name in a story. In a story that declares no quorum, `act_on_nodes` may replace c1 with
    /// another controller.
    pub(super) fn node(&self, name: &NodeName) -> LabResult<i32> {
        match name {
            NodeName::Broker(id) => Ok(*id),
            NodeName::Controller(id) => Ok(FIRST_CONTROLLER + id - 1),
            NodeName::Role(role) => {
                self.roles.get(role).copied().ok_or_else(|| LabError(format!("no controller is {role} now")))
            }
            NodeName::Client(name) => Err(LabError(format!("{name} is not a broker or controller"))),
        }
    }

    /// Applies the action that `act_for` gives to each named process. If the names come from a rack, those already in
    /// the wanted state are skipped.
    pub(super) async fn act_on_nodes(
        &mut self,
        names: &[NodeName],
        names_a_rack: bool,
        act_for: impl Fn(i32) -> Act,
    ) -> LabResult<()> {
        for name in names {
            if let NodeName::Client(name) = name {
                // For a client only the kind of act matters, so the node id is a dummy.
                self.act_on_client(name, &act_for(0)).await?;
                continue;
            }
            let mut node = self.node(name)?;
            let spec = &self.cluster.processes.spec;
            let has_broker = spec.process(node) < FIRST_CONTROLLER;
            // The story knows only c1, but the real cluster has several controllers. Crash or stop the active one;
            // apply any other act to one that is not up.
            if !has_broker && spec.controllers.len() > 1 && !spec.has_quorum() {
                node = match act_for(node) {
                    Act::Crash { .. } | Act::Stop { .. } => self.cluster.await_quorum().await?.unwrap_or(node),
                    _ => {
                        let all = self.cluster.processes.spec.controllers.clone();
                        let live = self.cluster.processes.live(&all);
                        all.into_iter().find(|id| !live.contains(id)).unwrap_or(node)
                    }
                };
            }
            let act = act_for(node);
            let required_states: &[&str] = match act {
                Act::Start { .. } => &["down"],
                Act::Resume { .. } => &["paused"],
                Act::Pause { .. } => &["up"],
                Act::LoseDisk { .. } => &["up", "paused", "down"],
                _ => &["up", "paused"],
            };
            if names_a_rack && !required_states.contains(&self.cluster.processes.state(node)) {
                continue;
            }
            if matches!(act, Act::Crash { .. } | Act::LoseDisk { .. }) && !self.brokers_awaiting_fencing().is_empty() {
                self.wait(WaitCondition::Time { for_ms: CRASH_INTERVAL_MS }).await?;
            }
            // Let the previously started broker rejoin its ISRs first, or the two would race.
            if self.has_started_node && has_broker && matches!(act, Act::Start { .. }) {
                self.wait(WaitCondition::Rest).await?;
            }
            if has_broker && matches!(act, Act::LoseDisk { .. }) {
                self.lost_disks.insert(node);
            }
            match matches!(act, Act::Start { .. }) && self.lost_disks.remove(&node) {
                true => self.start_on_new_disk(node).await?,
                false => _ = self.act(act).await?,
            }
        }
        Ok(())
    }

    /// Starts a broker whose disk was lost. Its report of the new directory races with its unfencing, so the report is held
    /// back until the broker runs: that is the order which the engine has.
    async fn start_on_new_disk(&mut self, node: i32) -> LabResult<()> {
        let link = |to| Link { from: node, to, purpose: Some(Purpose::Forwarding), both_ways: false };
        let is_open = |link: &Link| !self.held.iter().any(|held| held.covers(node, link.to, Purpose::Forwarding));
        let spec = &self.cluster.processes.spec;
        let others = spec.controllers.iter().copied().filter(|controller| spec.process(*controller) != node);
        let links = Vec::from_iter(others.map(link).filter(is_open));
        if links.is_empty() {
            return self.act(Act::Start { node }).await.map(drop);
        }
        for act in [Act::Hold { links: links.clone() }, Act::Start { node }, Act::Release { links }] {
            self.act(act).await?;
        }
        Ok(())
    }

    /// Restarts brokers one after another.
    pub(super) async fn roll(&mut self, brokers: &[NodeName], wait: RollWait) -> LabResult<()> {
        for name in brokers {
            let node = self.node(name)?;
            self.act(Act::Stop { node }).await?;
            self.snapshot_if_stable().await?;
            self.act(Act::Start { node }).await?;
            if wait == RollWait::Isr {
                for partition in self.cluster.partitions.clone() {
                    let (topic, number) = partition_of(&partition)?;
                    let key = (topic.to_string(), number);
                    let replicas = self.cluster.metadata().partitions.get(&key).map(|record| record.replicas.clone());
                    if let Some(replicas) = replicas.filter(|replicas| replicas.contains(&node)) {
                        let facts = [("isr".to_string(), json!(replicas))].into();
                        self.wait(WaitCondition::Partition { partition, facts }).await?;
                    }
                }
            }
            self.settle().await?;
        }
        Ok(())
    }
}
