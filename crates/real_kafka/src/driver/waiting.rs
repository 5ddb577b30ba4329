//! Runs `run`, `run until` and `settle`: waits for a condition, or for sessions and lag times to end, and then takes a
//! snapshot of the real cluster's state. A link between nodes is *held* if the proxy makes its messages wait.

use std::collections::BTreeMap;
use std::time::Duration;

use lab::act::{Act, Link, Purpose};
use lab::recording::{Line, WaitCondition};
use scenario::language::condition::{Condition, ExpectedValue, Subject};
use scenario::language::value::NodeName;
use serde_json::{Value, json};

use super::{Driver, consuming, producing};
use crate::cluster::observe::{SETTLE_TIME_AFTER_HEAL, SETTLE_TIME_AFTER_STEP};
use crate::cluster::{NO_LAG, SETTLE_TIME};
use crate::error::LabResult;
use crate::wire::partition_of;

/// Kafka's default `broker.session.timeout.ms`.
const SESSION_MS: u32 = 9_000;

impl Driver<'_> {
    /// Runs `run TIME`. It sleeps only if the time matters: for the timers of Java clients, of retention and of a
    /// quorum without a majority, and while logs are growing.
    pub(super) async fn run_for(&mut self, for_ms: u32) -> LabResult<()> {
        if self.has_java_clients || self.retention_check_ms().is_some() || self.are_logs_growing() {
            self.wait(WaitCondition::Time { for_ms }).await?;
        } else if self.cluster.processes.spec.has_quorum() && !self.cluster.has_majority() {
            // In the engine a request line takes no time. Here its tool has run until it timed out, so deduct that.
            let for_ms = for_ms.saturating_sub(std::mem::take(&mut self.tool_timeout_ms));
            self.wait(WaitCondition::Time { for_ms }).await?;
        } else if for_ms >= SESSION_MS {
            return self.settle().await;
        }
        self.snapshot_if_stable().await
    }

    pub(super) async fn run_until(&mut self, condition: &Condition) -> LabResult<()> {
        self.await_election().await?;
        self.await_facts(condition).await?;
        self.await_move(condition).await?;
        match &condition.subject {
            Subject::Partition(partition) => {
                let facts: BTreeMap<String, Value> =
                    condition.facts.iter().filter_map(|(spec, wanted)| recorded_field(spec.name, wanted)).collect();
                if !facts.is_empty() {
                    let partition = partition.to_string();
                    self.wait(WaitCondition::Partition { partition, facts }).await?;
                }
            }
            Subject::Answer(name) => {
                if let Some(of) = self.answers.get(name).copied()
                    && self.cluster.pending_produces().iter().any(|(open, _)| *open == of)
                {
                    self.act(Act::Answer { of }).await?;
                }
            }
            // A replica's view follows the controller's record, so wait for that. "Record" here means the partition's
            // metadata.
            Subject::Replica { broker, partition } => {
                let mut facts: BTreeMap<String, Value> = condition
                    .facts
                    .iter()
                    .filter(|(spec, _)| ["isr", "epoch"].contains(&spec.name))
                    .filter_map(|(spec, wanted)| recorded_field(spec.name, wanted))
                    .collect();
                let leads = |wanted: &ExpectedValue| matches!(wanted, ExpectedValue::Text(role) if role == "leader");
                if condition.facts.iter().any(|(spec, wanted)| spec.name == "role" && leads(wanted)) {
                    facts.insert("leader".into(), json!(broker));
                }
                let partition = partition.to_string();
                if !facts.is_empty() && self.can_become_true(*broker, &partition, &facts)? {
                    self.wait(WaitCondition::Partition { partition, facts }).await?;
                }
            }
            // A controller's metrics change when sessions end.
            Subject::Server(NodeName::Controller(_)) => return self.settle().await,
            // A broker may be about to halt on a full disk.
            Subject::Server(_) if !self.cluster.processes.spec.on_tmpfs.is_empty() => return self.settle().await,
            // The producer may be waiting for a dead leader to be fenced.
            Subject::Producer(name) if self.clients.is_waiting(name) => return self.settle().await,
            _ => {}
        }
        self.snapshot_if_stable().await
    }

    /// Whether it makes sense to wait for these facts in the controller's record. It does not if the broker is cut off
    /// from metadata, or the wanted epoch is already past.
    fn can_become_true(&mut self, broker: i32, partition: &str, facts: &BTreeMap<String, Value>) -> LabResult<bool> {
        let (topic, number) = partition_of(partition)?;
        let log = self.cluster.metadata();
        let Some(record) = log.partitions.get(&(topic.to_string(), number)) else {
            return Ok(false);
        };
        let is_past = |epoch: &Value| epoch.as_i64().is_some_and(|epoch| epoch < record.leader_epoch.into());
        let blocked_links = || self.cut.iter().chain(&self.held);
        let controllers = self.deciding_controllers();
        let gets_no_metadata =
            controllers.iter().all(|id| blocked_links().any(|link| link.covers(*id, broker, Purpose::Metadata)));
        Ok(!gets_no_metadata && !facts.get("leader_epoch").is_some_and(is_past))
    }

    /// Brokers that are down or cut from every controller, and not yet fenced.
    pub(super) fn brokers_awaiting_fencing(&mut self) -> Vec<i32> {
        let is_fenced = false;
        self.stale_fencing(is_fenced)
    }

    /// Brokers that are up and can reach a controller, but are still fenced.
    fn brokers_awaiting_unfencing(&mut self) -> Vec<i32> {
        let is_fenced = true;
        self.stale_fencing(is_fenced)
    }

    /// With `fenced`, the brokers that are fenced although available. Without, those that are unfenced although unavailable.
    fn stale_fencing(&mut self, fenced: bool) -> Vec<i32> {
        // Without a majority of controllers nobody is fenced or unfenced.
        if !self.cluster.has_majority() {
            return Vec::new();
        }
        let log = self.cluster.metadata();
        let mut brokers = self.cluster.processes.spec.brokers.clone();
        brokers.retain(|broker| {
            let is_available = self.cluster.processes.state(*broker) == "up" && !self.is_cut_off(*broker);
            log.brokers.get(broker) == Some(&fenced) && is_available == fenced
        });
        brokers
    }

    /// Takes a snapshot, unless a dead broker is still waiting to be fenced.
    pub(super) async fn snapshot_if_stable(&mut self) -> LabResult<()> {
        self.await_election().await?;
        if !self.brokers_awaiting_fencing().is_empty() {
            return Ok(());
        }
        self.snapshot(SETTLE_TIME).await
    }

    /// Waits for sessions and lag times to end, then takes a snapshot.
    pub(super) async fn settle(&mut self) -> LabResult<()> {
        self.await_election().await?;
        self.send_batches().await?;
        self.await_halts().await?;
        for broker in self.brokers_awaiting_fencing() {
            self.wait(WaitCondition::Fenced { broker }).await?;
        }
        for broker in self.brokers_awaiting_unfencing() {
            self.wait(WaitCondition::Unfenced { broker }).await?;
        }
        self.await_isr_shrinks().await?;
        self.await_members().await?;
        self.snapshot(SETTLE_TIME).await
    }

    /// Whether the broker's heartbeats are cut or held on their way to every controller that could accept them.
    pub(super) fn is_cut_off(&self, broker: i32) -> bool {
        let blocked_links = || self.cut.iter().chain(&self.held);
        let is_unreachable =
            |controller: &i32| blocked_links().any(|link| link.covers(broker, *controller, Purpose::Heartbeat));
        self.deciding_controllers().iter().all(is_unreachable)
    }

    /// Waits until followers that are behind and cannot fetch have left the ISR. If AlterPartition is held, waits until
    /// the leader has sent it.
    async fn await_isr_shrinks(&mut self) -> LabResult<()> {
        let lag = self.cluster.processes.spec.properties.get("replica.lag.time.max.ms");
        if self.held.is_empty() && self.cut.is_empty() || lag.is_some_and(|lag| lag == NO_LAG) {
            return Ok(());
        }
        let (partitions, _) = self.cluster.settle(SETTLE_TIME).await?;
        for (name, partition) in partitions {
            let leader = partition.leader;
            let Some(end) =
                partition.on.get(&leader).filter(|replica| replica.state == "up").map(|replica| replica.leo)
            else {
                continue;
            };
            let behind = |id: &i32| partition.on.get(id).is_some_and(|replica| replica.leo < end);
            let isr: Vec<i32> = partition.isr.iter().copied().filter(|id| !behind(id)).collect();
            if isr.len() == partition.isr.len() || self.is_cut_off(leader) || !self.cluster.has_majority() {
                continue;
            }
            let controllers = self.deciding_controllers();
            let held = |link: &Link| controllers.iter().any(|id| link.covers(leader, *id, Purpose::AlterPartition));
            match self.held.iter().any(held) {
                true => self.wait(WaitCondition::Proposed { broker: leader }).await?,
                false => {
                    let facts = [("isr".to_string(), json!(isr))].into();
                    self.wait(WaitCondition::Partition { partition: name, facts }).await?;
                }
            }
        }
        Ok(())
    }

    pub(super) async fn send_batches(&mut self) -> LabResult<()> {
        let retry_failed = false;
        producing::send(self, retry_failed).await
    }

    /// Lets clients retry and read, then records a snapshot once nothing has changed for `quiet`.
    pub(super) async fn snapshot(&mut self, quiet: Duration) -> LabResult<()> {
        let has_growth_ended = self.were_logs_growing && !self.are_logs_growing();
        if !self.is_stale && !has_growth_ended {
            return Ok(());
        }
        self.await_election().await?;
        self.await_auto_commit().await?;
        self.await_retention().await?;
        let quiet = match () {
            () if self.has_healed => SETTLE_TIME_AFTER_HEAL,
            () if self.just_stepped => SETTLE_TIME_AFTER_STEP.min(quiet),
            () => quiet,
        };
        if self.clients.have_work(self.cluster) {
            self.wait(WaitCondition::Rest).await?;
            producing::collect(self).await?;
            let retry_failed = true;
            producing::send(self, retry_failed).await?;
        }
        if self.clients.any_assigned() {
            self.wait(WaitCondition::Rest).await?;
            consuming::read(self).await?;
        }
        self.were_logs_growing = self.are_logs_growing();
        let quiet = (!self.were_logs_growing).then_some(quiet);
        let (n, line) = (self.recorder.number(), self.line);
        let begun = self.recorder.begun();
        let snapshot = self.cluster.snapshot(n, line, quiet, || begun.elapsed().as_millis() as u64).await?;
        self.recorder.write(Line::Snapshot(Box::new(snapshot)));
        self.is_stale = false;
        self.has_healed = false;
        self.has_started_node = false;
        Ok(())
    }
}

/// Converts a story's fact (a named value, such as `isr=1,2`) to a field of the recorded `Partition`; `None` if the
/// controller does not record it.
fn recorded_field(name: &str, wanted: &ExpectedValue) -> Option<(String, Value)> {
    let value = match wanted {
        ExpectedValue::Numbers(from, to) if from == to => json!(from),
        ExpectedValue::Broker(id) => json!(id.unwrap_or(-1)),
        ExpectedValue::Brokers(ids) => json!(ids.iter().copied().collect::<Vec<i32>>()),
        _ => return None,
    };
    let name = match name {
        "leader" | "isr" | "elr" => name.to_string(),
        "epoch" => "leader_epoch".into(),
        "partition-epoch" => "partition_epoch".into(),
        "last-known-elr" => "last_known_elr".into(),
        _ => return None,
    };
    Some((name, value))
}
