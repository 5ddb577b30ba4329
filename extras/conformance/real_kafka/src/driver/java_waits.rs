//! Waits for Java clients. Unlike the simple clients in `clients.rs`, they act by themselves, on their own timers.

use std::collections::BTreeMap;

use lab::facts::is_transient;
use lab::internal_log::OFFSETS_TOPIC;
use lab::recording::{Partition, WaitCondition};
use replication::base::config::BrokerConfig;
use replication::base::coordinator::CoordinatorType;
use scenario::language::condition::{Condition, Subject};

use super::Driver;
use crate::error::LabResult;

/// Kafka's default `auto.commit.interval.ms`. A consumer with a longer interval is not waited for.
const AUTO_COMMIT_MS: u32 = 5_000;

impl Driver<'_> {
    /// In a story with Java clients, waits for those facts (named values) of the condition that are read from clients,
    /// coordinators and leaders. Transient values are not waited for, because polling could miss them.
    pub(super) async fn await_java_client_facts(&mut self, condition: &Condition) -> LabResult<()> {
        let is_polled = |name: &str| match condition.subject {
            Subject::Partition(_) => name == "last-stable-offset",
            Subject::Position { .. } => name == "position",
            Subject::Producer(_) => !["error", "producer-id"].contains(&name),
            Subject::Consumer(_) | Subject::Group(_) | Subject::GroupOffset { .. } => name != "pending",
            _ => false,
        };
        let polled = condition
            .facts
            .iter()
            .filter(|(spec, wanted)| is_polled(spec.name) && !is_transient(spec.name, &wanted.to_string()));
        let facts = BTreeMap::from_iter(polled.map(|(spec, wanted)| (spec.name.into(), wanted.to_string())));
        if facts.is_empty() || !self.has_java_clients {
            return Ok(());
        }
        self.wait(WaitCondition::Facts { subject: condition.subject_text.clone(), facts }).await?;
        self.is_snapshot_stale = true;
        Ok(())
    }

    /// Waits until every polling subscriber has joined its group, and the sessions of crashed ones have ended.
    pub(super) async fn await_group_members(&mut self) -> LabResult<()> {
        if self.cluster.java_clients.is_empty() {
            return Ok(());
        }
        let (partitions, facts) = self.cluster.read_state().await?;
        // A member that does not poll, or whose poll() throws, may or may not be in the group. So each group has a
        // range of member counts.
        let mut member_ranges: BTreeMap<String, (u32, u32)> = BTreeMap::new();
        for (name, client) in &self.cluster.java_clients {
            let is_subscribed = client.start_calls.last().is_some_and(|call| call["do"] == "subscribe");
            let group =
                client.config.get("group.id").filter(|group| is_subscribed && has_coordinator(group, &partitions));
            if let Some(group) = group {
                let has_failed = facts.get(name).is_some_and(|facts| facts["error"] != "none");
                let (least, most) = member_ranges.entry(self.cluster.group_subject(group)).or_default();
                *least += u32::from(client.is_running && client.is_polling && !has_failed);
                *most += u32::from(client.is_running);
            }
        }
        for (subject, (least, most)) in member_ranges {
            // If all members are gone, the group may be unknown to every coordinator, and there is nothing to wait for.
            if least > 0 || facts.contains_key(&subject) {
                self.wait(WaitCondition::Facts {
                    subject,
                    facts: [("members".into(), format!("{least}..{most}"))].into(),
                })
                .await?;
                self.is_snapshot_stale = true;
            }
        }
        Ok(())
    }

    /// Lets the next automatic commit happen, so that a snapshot does not depend on when it is taken.
    pub(super) async fn await_auto_commit(&mut self) -> LabResult<()> {
        let configs =
            self.cluster.java_clients.values().filter(|client| client.is_running).map(|client| &client.config);
        // A config has only non-default settings, so `enable.auto.commit` is present only if it is false.
        let intervals =
            configs.filter(|config| config.contains_key("group.id") && !config.contains_key("enable.auto.commit")).map(
                |config| config.get("auto.commit.interval.ms").and_then(|ms| ms.parse().ok()).unwrap_or(AUTO_COMMIT_MS),
            );
        match intervals.filter(|ms| *ms <= AUTO_COMMIT_MS).max() {
            Some(for_ms) => self.wait(WaitCondition::Time { for_ms }).await,
            None => Ok(()),
        }
    }
}

/// Whether a running broker leads the group's partition of `__consumer_offsets`. If none does, nobody can report its members.
fn has_coordinator(group: &str, partitions: &BTreeMap<String, Partition>) -> bool {
    let count = partitions.keys().filter(|name| name.starts_with(OFFSETS_TOPIC)).count();
    let config = BrokerConfig { offsets_topic_partitions: count.max(1) as i32, ..BrokerConfig::default() };
    let name = format!("{OFFSETS_TOPIC}-{}", CoordinatorType::Group.partition_for(group, &config));
    let leader = partitions.get(&name).and_then(|partition| partition.on.get(&partition.leader));
    leader.is_some_and(|leader| leader.state == "up")
}
