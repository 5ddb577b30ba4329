//! Reads the engine's state into the types in which snapshots of real Kafka are recorded, so that the two can be
//! compared.

use std::collections::BTreeMap;

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::broker::Broker;
use replication::log::metadata_record::LeaderRecoveryState;
use replication::node::Node;
use serde_json::{Value, json};
use simulation::cluster::End;
use simulation::names::{Label, renamed_logs};

use super::Replay;
use super::metadata::{changes, ids};
use crate::act::FIRST_CONTROLLER;
use crate::recording::{Partition, Replica};

impl Replay {
    /// Every partition by name, with the state of each of its replicas.
    pub(super) fn read_state(&self) -> BTreeMap<String, Partition> {
        let named_partitions = self.partitions.iter();
        named_partitions
            .filter_map(|(name, id)| {
                let mut record = self.partition_metadata(*id)?;
                record.on = record.replicas.iter().map(|broker| (*broker, self.replica(*broker, *id))).collect();
                Some((name.clone(), record))
            })
            .collect()
    }

    /// The brokers that are down because their disk was full or broken.
    pub(super) fn halted_brokers(&self) -> Vec<i32> {
        let world = self.runner.history.world();
        let down = world.cluster.brokers().filter(|(_, slot)| slot.process.is_none());
        let is_halted = |node: NodeId| {
            world.truth.last_end(node) == Some(End::Halted)
                && !world.truth.last_halt(node).is_some_and(|(_, because)| because.is_about_directories())
        };
        down.filter(|(id, _)| is_halted(NodeId::Broker(*id))).map(|(id, _)| id.0).collect()
    }

    /// By broker: the log directories that were renamed for deletion or as stray.
    pub(super) fn renamed_logs(&self) -> BTreeMap<String, Vec<String>> {
        let cluster = self.cluster();
        cluster.brokers().map(|(broker, slot)| (broker.to_string(), renamed_logs(cluster, &slot.disk))).collect()
    }

    /// The controller's metadata about a partition. `on`, the state of each replica, is left empty.
    pub(super) fn partition_metadata(&self, partition: TopicPartition) -> Option<Partition> {
        let record = self.cluster().registration(partition)?;
        Some(Partition {
            leader: record.leader.map_or(-1, |leader| leader.0),
            leader_epoch: record.leader_epoch.0,
            partition_epoch: record.partition_epoch.0,
            replicas: ids(&record.replicas),
            adding: ids(&record.adding_replicas),
            removing: ids(&record.removing_replicas),
            isr: ids(&record.isr),
            elr: ids(&record.elr),
            last_known_elr: ids(&record.last_known_elr),
            recovery: i32::from(record.leader_recovery_state == LeaderRecoveryState::Recovering),
            on: BTreeMap::new(),
        })
    }

    pub(super) fn process_state(&self, node: NodeId) -> &'static str {
        let slot = &self.cluster().slots[&node];
        match (&slot.process, slot.paused) {
            (None, _) => "down",
            (Some(_), true) => "paused",
            (Some(_), false) => "up",
        }
    }

    fn replica(&self, broker: i32, partition: TopicPartition) -> Replica {
        let broker = BrokerId(broker);
        let cluster = self.cluster();
        let slot = &cluster.slots[&NodeId::Broker(broker)];
        let state = self.process_state(NodeId::Broker(broker));
        let log = cluster.log(broker, partition);
        // The files of a broker that is down hold what it will find when it starts, deleted records included. So its
        // log is read from the checkpointed log start offset.
        let checkpoint = slot.disk.log_start_offset_checkpoint.get(&partition).filter(|_| state == "down");
        let checkpoint = checkpoint.copied().unwrap_or(Offset::ZERO);
        let on_disk = log.filter(|_| state == "down").cloned().map(|mut log| {
            log.restore_log_start(checkpoint);
            log
        });
        let log = on_disk.as_ref().or(log);
        let start = log.map_or(0, |log| log.log_start_offset().max(checkpoint).0);
        let process = match slot.node() {
            Some(Node::Broker(process)) if state == "up" => Some(process),
            _ => None,
        };
        // The lab asks by name, so it asks nothing while that name is the log of a deleted topic.
        let has_same_name = |other: &TopicPartition| other.label(cluster) == partition.label(cluster);
        let process = process.filter(|_| log.is_some() || !slot.disk.logs.keys().any(has_same_name));
        let hosted = process.and_then(|process| process.partitions.get(&partition));
        Replica {
            state: state.into(),
            log: log
                .into_iter()
                .flat_map(|log| log.batches())
                .flat_map(|batch| self.entries(batch))
                .filter(|(offset, ..)| *offset >= start)
                .collect(),
            // Of a broker that is down, the lab can only read the files.
            leo: log.map_or(0, |log| if hosted.is_some() { log.log_end_offset().0 } else { log.end_of_files().0 }),
            hw: process.map_or(Value::Null, |process| high_watermark(process, partition)),
            // The checkpoint is not compared with Kafka's.
            hw_checkpoint: None,
            dir: slot
                .config
                .broker()
                .log_dirs
                .as_ref()
                .and(cluster.log_dir_of(broker, partition))
                .map(|dir| dir.path.to_string()),
            epochs: log
                .into_iter()
                .flat_map(|log| log.epochs.entries())
                .map(|entry| (entry.epoch.0, entry.start_offset.0))
                .collect(),
        }
    }

    /// The metadata records about partitions and brokers that were written since the last call.
    pub(super) fn new_changes(&mut self) -> Vec<Value> {
        let log = match &self.cluster().quorum {
            Some(quorum) => quorum.committed.records(0, i64::MAX),
            None => self.cluster().slots[&self.node(FIRST_CONTROLLER)].disk.metadata_log.to_vec(),
        };
        let names: BTreeMap<TopicPartition, &str> =
            self.partitions.iter().map(|(name, id)| (*id, name.as_str())).collect();
        let found = changes(log.iter().map(AsRef::as_ref), &names, self.metadata_records_read);
        self.metadata_records_read = log.len();
        found
    }

    /// AlterPartition requests since the last call.
    pub(super) fn new_proposals(&mut self) -> Vec<Value> {
        let proposals = std::mem::take(&mut self.proposals);
        let name = |id: TopicPartition| self.partitions.iter().find(|(_, known)| **known == id).map(|(name, _)| name);
        proposals
            .into_iter()
            .map(|(broker, proposal)| {
                let mut isr: Vec<i32> = proposal.new_isr.iter().map(|(member, _)| member.0).collect();
                isr.sort_unstable();
                json!({
                    "broker": broker.0,
                    "partition": name(proposal.partition),
                    "leader_epoch": proposal.leader_epoch.0,
                    "partition_epoch": proposal.partition_epoch.0,
                    "new_isr": isr,
                    "recovery": i32::from(proposal.leader_recovery_state == LeaderRecoveryState::Recovering),
                })
            })
            .collect()
    }
}

/// What a consumer learns that asks a running broker for a partition by name: the high watermark, or an error.
fn high_watermark(broker: &Broker, partition: TopicPartition) -> Value {
    match broker.hosted(partition) {
        _ if !broker.lifecycle.accepts_requests => json!("DISCONNECTED"),
        Ok(replica) => json!(replica.high_watermark.0),
        Err(error) => json!(error.name()),
    }
}
