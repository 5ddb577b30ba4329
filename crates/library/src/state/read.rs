//! Copies a `State` out of the simulation. Its cost depends on how many records are asked for, not on the run's length.

use std::sync::Arc;

use replication::base::config;
use replication::base::id::{BrokerId, NodeId, RecordId, TopicPartition};
use replication::base::sort::sort_by_key;
use replication::base::time::SimTime;
use replication::log::log::Log;
use replication::log::metadata_record::PartitionRegistration;
use replication::message::{Body, Request, Response};
use simulation::cluster::Cluster;
use simulation::ground_truth::{Outcome, ProcessEnd, appends};
use simulation::history::{History, SendArguments};
use simulation::ledger::{self, Ledger};
use simulation::names::{self, Label};
use simulation::network::{Link, Packet};

use super::*;

/// Converts a time of the simulation to the caller's.
type InMs<'a> = &'a dyn Fn(SimTime) -> f64;

/// The state at `now`, when the history's latest step is the one at its current position.
pub fn read(history: &History, now: SimTime, records: usize, in_ms: InMs<'_>) -> State {
    let cluster = &history.world().cluster;
    let broker =
        |(id, _): (BrokerId, _)| Broker { id: id.0, state: scenario::facts::state(cluster, NodeId::Broker(id)) };
    let registrations = cluster.metadata().into_iter().flat_map(|image| &image.partitions);
    let mut messages = Vec::new();
    for link in cluster.network.links() {
        for pipe in [&link.requests, &link.responses] {
            for (index, packet) in pipe.packets.iter().enumerate() {
                // A message that is overdue is waiting for its receiver to read it.
                let is_held_up = pipe.blocks(index) || packet.arrives_at <= now;
                messages.extend(message(cluster, link, packet, is_held_up, in_ms));
            }
        }
    }
    let ledger = Ledger::new(history.world(), history.track());
    State {
        time: in_ms(now),
        brokers: cluster.brokers().map(broker).collect(),
        partitions: registrations.map(|(id, registration)| partition(cluster, *id, registration, records)).collect(),
        messages,
        sends: newest_sends(history, records).into_iter().filter_map(|sent| send(&ledger, sent)).collect(),
    }
}

fn partition(cluster: &Cluster, id: TopicPartition, registration: &PartitionRegistration, records: usize) -> Partition {
    let replica = |&broker: &BrokerId| {
        // A broker that is down has nothing in memory, but its log is still on its disk.
        let (in_memory, log) = (cluster.replica(broker, id), cluster.log(broker, id));
        Replica {
            broker: broker.0,
            role: in_memory.map_or("offline", |replica| names::role(replica.role)),
            log_end_offset: log.map_or(0, |log| log.log_end_offset().0),
            high_watermark: in_memory.map(|replica| replica.high_watermark.0),
            records: log.map_or_else(Vec::new, |log| newest_records(log, records)),
        }
    };
    Partition {
        topic: id.topic.label(cluster),
        partition: id.partition,
        leader: registration.leader.map(|leader| leader.0),
        leader_epoch: registration.leader_epoch.0,
        isr: registration.isr.iter().map(|broker| broker.0).collect(),
        replicas: registration.replicas.iter().map(replica).collect(),
    }
}

/// Without the records that retention or compaction has removed.
fn newest_records(log: &Log, count: usize) -> Vec<LogRecord> {
    let newest_first = log.batches().rev().flat_map(|batch| {
        let kept = Vec::from_iter(batch.kept_records().filter(|(offset, _)| *offset >= log.log_start_offset()));
        kept.into_iter().rev().map(|(offset, record)| LogRecord {
            offset: offset.0,
            key: text(record.key()),
            value: text(record.value()),
            leader_epoch: batch.leader_epoch.0,
        })
    });
    let mut records = Vec::from_iter(newest_first.take(count));
    records.reverse();
    records
}

/// `None` unless the packet is a Produce or a Fetch, or the response to one.
fn message(cluster: &Cluster, link: &Link, packet: &Packet, is_held_up: bool, in_ms: InMs<'_>) -> Option<Message> {
    let envelope = packet.message()?;
    let part = |id: TopicPartition, records: usize| MessagePart {
        topic: id.topic.label(cluster),
        partition: id.partition,
        fetch_offset: None,
        records,
    };
    let parts = match &envelope.body {
        Body::Request(Request::Produce(produce)) => {
            produce.batches.iter().map(|(id, batch)| part(*id, batch.kept_count())).collect()
        }
        Body::Response(Response::Produce(produce)) => {
            produce.partitions.iter().map(|it| part(it.partition, 0)).collect()
        }
        Body::Request(Request::Fetch(fetch)) => {
            let asked = cluster.fetched_partitions(link.connection, fetch).into_iter();
            asked.map(|it| MessagePart { fetch_offset: Some(it.fetch_offset.0), ..part(it.partition, 0) }).collect()
        }
        Body::Response(Response::Fetch(fetch)) => {
            let named = fetch.partitions.iter();
            let named = named.map(|it| part(it.partition, it.records.iter().map(|batch| batch.kept_count()).sum()));
            named.chain(cluster.omitted_partitions(link.connection, fetch).into_iter().map(|id| part(id, 0))).collect()
        }
        _ => return None,
    };
    Some(Message {
        api: envelope.body.api().name(),
        is_response: matches!(envelope.body, Body::Response(_)),
        from: envelope.sender().label(cluster),
        to: envelope.receiver().label(cluster),
        sent_at: in_ms(packet.sent_at),
        arrives_at: (!is_held_up && !cluster.awaits_bandwidth(link, envelope)).then(|| in_ms(packet.arrives_at)),
        parts,
    })
}

struct Sent {
    id: RecordId,
    at: SimTime,
    arguments: SendArguments,
}

/// The newest records of all producers together, oldest first.
fn newest_sends(history: &History, count: usize) -> Vec<Sent> {
    let mut sends = Vec::new();
    for (&producer, sender) in &history.world().truth.senders {
        let newest = sender.records.len().saturating_sub(count)..sender.records.len();
        for (n, record) in newest.clone().zip(sender.records.range(newest)) {
            let id = RecordId { producer, n: n as u32 };
            sends.extend(history.send_arguments(id).map(|arguments| Sent { id, at: record.sent_at, arguments }));
        }
    }
    sort_by_key(&mut sends, |sent| (sent.at, sent.arguments.position));
    sends.split_off(sends.len().saturating_sub(count))
}

fn send(ledger: &Ledger<'_>, Sent { id, arguments, .. }: Sent) -> Option<SentRecord> {
    let world = ledger.world;
    // The records of a batch share their result and their fate. A record gets its batch when the producer sends it.
    let (record, batch) = world.truth.record(id)?;
    let batch = batch.as_deref();
    let partition = batch.and_then(|batch| batch.partition);
    let acks = match ledger::acks(world, id.producer, batch)? {
        config::Acks::None => Acks(0),
        config::Acks::Leader => Acks(1),
        config::Acks::All => Acks::ALL,
        config::Acks::Invalid(number) => Acks(number),
    };
    let is_later_end = |end: &ProcessEnd| end.node == NodeId::Client(id.producer) && end.step > arguments.position;
    let outcome = batch.and_then(|batch| batch.result).map(|result| result.outcome);
    let (result, error) = match outcome {
        Some(Outcome::Acknowledged { .. } | Outcome::Unknown) if acks == Acks(0) => (SendResult::Sent, None),
        Some(Outcome::Acknowledged { .. }) => (SendResult::Acknowledged, None),
        Some(Outcome::Failed(error)) => (SendResult::Failed, Some(names::send_error(error))),
        Some(Outcome::Rejected(error)) => (SendResult::Failed, Some(error.name())),
        None if !world.truth.ends.iter().any(is_later_end) => (SendResult::Pending, None),
        // The client or its connection has ended, so no result will ever come.
        Some(Outcome::Unknown) | None => (SendResult::Failed, None),
    };
    let base_offset = match outcome {
        Some(Outcome::Acknowledged { base_offset: Some(offset) }) => Some(offset),
        _ => batch.and_then(|batch| appends(batch).next_back()).map(|append| append.base_offset),
    };
    Some(SentRecord {
        topic: text(arguments.topic).or_else(|| partition.map(|id| id.topic.label(&world.cluster)))?,
        partition: partition.map(|id| id.partition).or(arguments.partition),
        offset: base_offset.map(|base| base.0 + i64::from(record.index_in_batch)),
        key: text(arguments.key),
        value: text(arguments.value),
        acks,
        result,
        error,
        fate: match batch.map_or_else(|| ledger.fate_outside_a_batch(id.producer), |batch| ledger.fate(batch)) {
            ledger::Fate::Waiting => Fate::Waiting,
            ledger::Fate::Uncommitted => Fate::Uncommitted,
            ledger::Fate::Committed => Fate::Committed,
            ledger::Fate::Undecided => Fate::Undecided,
            ledger::Fate::NotStored => Fate::NotStored,
            ledger::Fate::Lost => Fate::Lost,
        },
    })
}

fn text(shared: Option<Arc<str>>) -> Option<String> {
    shared.as_deref().map(String::from)
}
