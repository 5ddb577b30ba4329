//! The outcome digest: a hash of a run's result as a user sees it.
//!
//! It covers leaders, epochs, ISRs, high watermarks, logs and the results of sends. Times, timers, connections and the
//! internal state of processes are left out, so that the digest survives changes of the engine that do not change the
//! result.

use std::hash::Hash;
use std::sync::Arc;

use replication::base::config::Acks;
use replication::base::id::{BrokerId, TopicPartition};
use replication::base::sort::sort;
use replication::log::log::Log;
use replication::message::application::SendError;

use crate::digest::Digest;
use crate::ground_truth::{BatchTruth, Outcome};
use crate::world::World;

/// A topic's name and a partition's number.
type PartitionName<'a> = (&'a str, i32);

#[derive(Hash)]
struct PartitionOutcome<'a> {
    partition: PartitionName<'a>,
    leader: Option<i32>,
    leader_epoch: i32,
    partition_epoch: i32,
    isr: Vec<i32>,
    elr: Vec<i32>,
    last_known_elr: Vec<i32>,
}

#[derive(Hash)]
struct ReplicaOutcome<'a> {
    broker: i32,
    partition: PartitionName<'a>,
    log_start_offset: i64,
    log_end_offset: i64,
    /// None while its process is down.
    high_watermark: Option<i64>,
    /// Each leader epoch with its start offset.
    epochs: Vec<(i32, i64)>,
    batches: Vec<BatchOutcome<'a>>,
}

#[derive(Hash)]
struct BatchOutcome<'a> {
    base_offset: i64,
    leader_epoch: i32,
    records: Vec<RecordOutcome<'a>>,
}

#[derive(Hash)]
struct RecordOutcome<'a> {
    sender: &'a str,
    n: u32,
    key: Option<Arc<str>>,
    value: Option<Arc<str>>,
}

#[derive(Hash)]
struct SendResult<'a> {
    client: &'a str,
    /// The number of the batch's first record among those of its client.
    first: u32,
    records: u32,
    partition: Option<PartitionName<'a>>,
    /// As in Kafka's protocol, where -1 is `all`.
    acks: Option<i16>,
    /// The name of the result, and the base offset if one was acknowledged.
    result: Option<(&'static str, Option<i64>)>,
}

impl World {
    pub fn outcome_digest(&self) -> u64 {
        Digest::of(&(self.partition_outcomes(), self.replica_outcomes(), self.send_results()))
    }

    fn partition_name(&self, partition: TopicPartition) -> PartitionName<'_> {
        let topic = self.cluster.metadata().and_then(|image| image.topic_name(partition.topic));
        (topic.map_or("", |name| name), partition.partition)
    }

    fn partition_outcomes(&self) -> Vec<PartitionOutcome<'_>> {
        let sorted = |ids: &[BrokerId]| {
            let mut ids: Vec<i32> = ids.iter().map(|id| id.0).collect();
            sort(&mut ids);
            ids
        };
        let Some(image) = self.cluster.metadata() else { return Vec::new() };
        image
            .partitions
            .iter()
            .map(|(partition, registration)| PartitionOutcome {
                partition: self.partition_name(*partition),
                leader: registration.leader.map(|id| id.0),
                leader_epoch: registration.leader_epoch.0,
                partition_epoch: registration.partition_epoch.0,
                isr: sorted(&registration.isr),
                elr: sorted(&registration.elr),
                last_known_elr: sorted(&registration.last_known_elr),
            })
            .collect()
    }

    fn replica_outcomes(&self) -> Vec<ReplicaOutcome<'_>> {
        let mut outcomes = Vec::new();
        for partition in self.cluster.partitions() {
            for (broker, log) in self.cluster.logs(partition) {
                let replica = self.cluster.replica(broker, partition);
                outcomes.push(ReplicaOutcome {
                    broker: broker.0,
                    partition: self.partition_name(partition),
                    log_start_offset: log.log_start_offset().0,
                    log_end_offset: log.log_end_offset().0,
                    high_watermark: replica.map(|replica| replica.high_watermark.0),
                    epochs: log.epochs.entries().iter().map(|e| (e.epoch.0, e.start_offset.0)).collect(),
                    batches: self.batch_outcomes(log),
                });
            }
        }
        outcomes
    }

    fn batch_outcomes(&self, log: &Log) -> Vec<BatchOutcome<'_>> {
        let mut outcomes = Vec::new();
        for batch in log.batches().filter(|batch| !batch.is_gap()) {
            let mut records = Vec::with_capacity(batch.records.len());
            for (_, record) in batch.kept_records() {
                let sender = self.client_name(record.id.producer.0);
                records.push(RecordOutcome { sender, n: record.id.n, key: record.key(), value: record.value() });
            }
            outcomes.push(BatchOutcome {
                base_offset: batch.base_offset.0,
                leader_epoch: batch.leader_epoch.0,
                records,
            });
        }
        outcomes
    }

    fn client_name(&self, id: u16) -> &str {
        self.cluster.clients.get(usize::from(id)).map_or("", |name| name)
    }

    fn send_results(&self) -> Vec<SendResult<'_>> {
        let mut outcomes = Vec::new();
        for (client, sender) in &self.truth.senders {
            for batch in sender.batches.iter() {
                outcomes.push(SendResult {
                    client: self.client_name(client.0),
                    first: batch.first.n,
                    records: batch.records,
                    partition: batch.partition.map(|partition| self.partition_name(partition)),
                    acks: batch.acks.map(|acks| match acks {
                        Acks::None => 0,
                        Acks::Leader => 1,
                        Acks::All => -1,
                        Acks::Invalid(n) => n,
                    }),
                    result: result_name_and_offset(&batch),
                });
            }
        }
        outcomes
    }
}

fn result_name_and_offset(batch: &BatchTruth) -> Option<(&'static str, Option<i64>)> {
    let result = batch.result?;
    Some(match result.outcome {
        Outcome::Acknowledged { base_offset } => ("acknowledged", base_offset.map(|offset| offset.0)),
        Outcome::Failed(SendError::Broker(error)) | Outcome::Rejected(error) => (error.name(), None),
        Outcome::Failed(SendError::Timeout { .. }) => ("timeout", None),
        Outcome::Failed(error) => (crate::names::send_error(error), None),
        Outcome::Unknown => ("unknown", None),
    })
}
