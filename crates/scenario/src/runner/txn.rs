//! Carries out the lines that act on transactions.
//!
//! Simplified: the application of `transaction copy` learns its group's committed offsets without a request, and takes
//! the records that its consumer was given from a replica's log.

use std::sync::Arc;

use printed::Printout;
use printed::txn::{abort_request, terminate_request};
use replication::base::id::{ClientId, NodeId, RecordId, TopicPartition};
use replication::base::offset::Offset;
use replication::client::producer::txn::SessionState;
use replication::log::record::{Payload, Record};
use replication::message::application::{Command, RecordToSend};
use replication::message::group::OffsetCommitRequest;
use replication::message::txn::TxnCall;
use replication::node::Node;
use simulation::cluster::Cluster;
use simulation::txn;
use simulation::world::World;

use super::{Outcome, Runner};
use crate::language::error::SourceLocation;
use crate::language::limits;
use crate::language::txn::TxnCommand;

impl Runner {
    pub(super) fn txn(&mut self, command: &TxnCommand, at: SourceLocation) -> Outcome {
        let world = self.history.world();
        // The producer's calls return early. The others are kafka-transactions commands, which yield either a request
        // with the broker to send it to, or the tool's error output.
        let (name, tool_request) = match command {
            TxnCommand::Call { producer, call } => {
                return self.call(self.client(producer, at)?, Command::Txn(call.clone()), at);
            }
            TxnCommand::Offsets { producer, consumer } => {
                let offsets = positions(&world.cluster, self.client(consumer, at)?)
                    .map_err(|reason| self.cannot_run(at, reason))?;
                return self.call(self.client(producer, at)?, Command::Txn(TxnCall::SendOffsets(offsets)), at);
            }
            TxnCommand::Copy { producer, consumer, to } => {
                let producer = self.client(producer, at)?;
                let calls = copy_calls(world, producer, self.client(consumer, at)?, to)
                    .map_err(|reason| self.cannot_run(at, reason))?;
                return calls.into_iter().try_for_each(|call| self.call(producer, call, at));
            }
            TxnCommand::AbortHanging { partition, start_offset, name } => {
                (name, abort_request(&world.cluster, partition, *start_offset))
            }
            TxnCommand::ForceTerminate { transactional_id, name } => {
                (name, terminate_request(&world.cluster, transactional_id))
            }
        };
        match tool_request {
            Ok((broker, request)) => self.ask(Some(name), NodeId::Broker(broker), request, at).map(drop),
            Err(output) => {
                self.name_request(Some(name), None, command.command_line().map(|line| Printout::of(line, Err(output))));
                Ok(())
            }
        }
    }
}

/// A consumer's current positions, as the offsets that it would commit.
fn positions(cluster: &Cluster, consumer: ClientId) -> Result<Arc<OffsetCommitRequest>, &'static str> {
    let Some(Node::Consumer(consumer)) = cluster.node(NodeId::Client(consumer)) else {
        return Err("the consumer is down");
    };
    consumer.offsets_to_commit().map(Arc::new).ok_or("the consumer needs a group.id")
}

/// The calls of one round of read-process-write, or why the application cannot begin one now.
pub fn copy_calls(
    world: &World,
    producer: ClientId,
    consumer: ClientId,
    to: &str,
) -> Result<[Command; 3], &'static str> {
    let cluster = &world.cluster;
    let session = txn::session(cluster, producer).ok_or("the producer is down")?;
    let is_paused = cluster.slot(NodeId::Client(producer)).is_some_and(|slot| slot.paused);
    if session.state != SessionState::Ready || session.is_busy() || session.to_repeat().is_some() || is_paused {
        return Err(
            "the producer is not ready: end its transaction, or let time pass until its last call has returned",
        );
    }
    let offsets = positions(cluster, consumer)?;
    // The records to copy are those from the group's committed offsets up to the consumer's positions.
    let group = cluster.group(&offsets.group).filter(|group| group.coordinator.is_some() && !group.loading);
    let group = group.ok_or("the group has no coordinator to report its committed offsets")?;
    let target = cluster.partition_named(to, 0).ok_or("the topic does not exist")?.topic;
    let partition_count = cluster.partitions().iter().filter(|id| id.topic == target).count() as i32;
    let mut records = Vec::new();
    for (source, position) in &offsets.offsets {
        let from = group.offsets.get(source).map_or(Offset::ZERO, |committed| committed.offset);
        if group.pending.contains_key(source) || position.offset < from {
            return Err("the group's offsets are in another transaction, or ahead of this consumer; let time pass");
        }
        let id = cluster.partition_named(&source.topic, source.partition);
        for record in id.map_or_else(Vec::new, |id| delivered_records(world, consumer, id, from..position.offset)) {
            let id = RecordId { producer, n: cluster.sent_by(producer) + records.len() as u32 };
            let payload = Payload::new(record.key().as_deref(), record.value().as_deref())
                .with_headers(record.headers().to_vec());
            let payload = match record.payload.value_size() {
                Some(size) => payload.with_value_size(size),
                None => payload,
            };
            records.push(RecordToSend {
                id,
                payload: payload.into(),
                partition: Some(source.partition % partition_count),
            });
        }
    }
    if u64::from(cluster.sent_by(producer)) + records.len() as u64 > limits::RECORDS {
        return Err("the producer would exceed the limit on records in a story");
    }
    Ok([
        Command::Txn(TxnCall::Begin),
        Command::Send { topic: to.into(), records },
        Command::Txn(TxnCall::SendOffsets(offsets)),
    ])
}

/// The records at these offsets that a consumer has handed to its application.
fn delivered_records(
    world: &World,
    consumer: ClientId,
    partition: TopicPartition,
    offsets: std::ops::Range<Offset>,
) -> Vec<Record> {
    let Some(reads) = world.truth.reads.get(&(consumer, partition)) else { return Vec::new() };
    let logs = world.cluster.logs(partition);
    let record = |offset: Offset| {
        // Logs can differ at an offset, so look for the batch of the leader epoch that the consumer last read there.
        let read = reads.iter().rfind(|read| read.has(offset))?;
        let batch =
            logs.iter().filter_map(|(_, log)| log.batch_at(offset)).find(|batch| batch.leader_epoch == read.epoch)?;
        let is_left_out = batch.control.is_some() || world.truth.has_skipped(consumer, partition, batch.base_offset);
        batch.records.get((offset.0 - batch.base_offset.0) as usize).filter(|_| !is_left_out).cloned()
    };
    // A position can be set far beyond anything that was read.
    let end = reads.iter().map(|read| read.next).max().unwrap_or(Offset::ZERO).min(offsets.end);
    (offsets.start.0..end.0).map(Offset).filter_map(record).collect()
}
