//! `kafka-console-producer`: silent on success; logs retried batches and failed records.
//!
//! Works for any producer of a run. Not printed: the network client's warnings and those about invalid metadata.
//!
//! Source: ConsoleProducer, ErrorLoggingCallback, Sender.completeBatch.

use replication::base::config::{ProcessConfig, ProducerConfig};
use replication::base::error_code::ErrorCode;
use replication::base::id::{NodeId, TopicPartition};
use replication::base::why::Why;
use replication::client::producer::accumulator::allocation;
use replication::message::application::{Completion, FailedRecord, SendError, SendOutcome};
use replication::node::Node;
use simulation::event::{Step, StepKind};
use simulation::world::World;

use super::log_line::{Level, log_line};
use simulation::names::partition_name;

/// The command line. It names the topic of the producer's latest record, or `TOPIC` before the first one.
pub fn command(world: &World, name: &str) -> String {
    let topic = || {
        let id = world.cluster.client_named(name)?;
        let batches = &world.truth.senders.get(&id)?.batches;
        let last = batches.len().checked_sub(1).and_then(|index| batches.get(index))?;
        let image = world.cluster.metadata()?;
        image.topic_label(last.partition?.topic).map(|topic| topic.to_string())
    };
    let topic = topic().unwrap_or_else(|| "TOPIC".into());
    format!("kafka-console-producer.sh --topic {topic}")
}

/// What the named producer prints in one step of the simulation: a warning for each batch that it retries or splits,
/// and an error for each record that fails.
pub fn lines(step: &Step, world: &World, name: &str) -> String {
    let Some(id) = world.cluster.client_named(name) else {
        return String::new();
    };
    if acting_node(step) != Some(NodeId::Client(id)) {
        return String::new();
    }
    let Some(config) = config(world, NodeId::Client(id)) else {
        return String::new();
    };
    let mut out = String::new();
    for warning in step.explained.iter().filter_map(|why| warning(why, world, config)) {
        let message = format!("[Producer clientId=console-producer] Got error produce response {warning}");
        out.push_str(&log_line(step.at, Level::Warn, &message, "org.apache.kafka.clients.producer.internals.Sender"));
    }
    for completion in &step.completed {
        if let Completion::Sent { partition, outcome: SendOutcome::Failed { error, .. }, failed, .. } = completion {
            for record in failed {
                out.push_str(&log_failure(step, world, config, record, failed.len(), *partition, *error));
            }
        }
    }
    out
}

/// The end of the Sender's warning, if `why` (a decision made in the step) is to retry or split a batch.
fn warning(why: &Why, world: &World, config: &ProducerConfig) -> Option<String> {
    let (Why::BatchRetried { partition, attempts, correlation, .. }
    | Why::BatchSplit { partition, attempts, correlation }) = why
    else {
        return None;
    };
    let request =
        format!("correlation id {} on topic-partition {}", correlation.0, partition_name(&world.cluster, *partition));
    let retrying = format!("retrying ({} attempts left)", i64::from(config.retries) - i64::from(*attempts));
    let Why::BatchRetried { error, disconnected_from, .. } = why else {
        return Some(format!("in {request}, splitting and {retrying}. Error: MESSAGE_TOO_LARGE"));
    };
    let lost = disconnected_from
        .map_or(String::new(), |broker| format!(". Error Message: {}", disconnection(broker.0, *error)));
    Some(format!("with {request}, {retrying}. Error: {}{lost}", error.name()))
}

fn disconnection(broker: i32, error: ErrorCode) -> String {
    let how = if error == ErrorCode::RequestTimedOut { " due to timeout" } else { "" };
    format!("Disconnected from node {broker}{how}")
}

/// What is left of `buffer.memory` in the producer whose step this is.
fn free_memory(step: &Step, world: &World, config: &ProducerConfig) -> Option<i64> {
    let Node::Producer(producer) = world.cluster.node(step.actor()?)? else { return None };
    Some(producer.accumulator().free_memory(config))
}

/// ErrorLoggingCallback's message for a failed record. The exception is printed without a stack trace.
fn log_failure(
    step: &Step,
    world: &World,
    config: &ProducerConfig,
    record: &FailedRecord,
    records_in_batch: usize,
    partition: Option<TopicPartition>,
    error: SendError,
) -> String {
    let image = world.cluster.metadata();
    let of_partition = partition.zip(image).and_then(|(id, image)| image.topic_label(id.topic));
    let topic = record.topic.as_ref().or(of_partition).map_or("", |topic| topic);
    let bytes = |size: Option<u32>| size.map_or("null".to_string(), |size| format!("{size} bytes"));
    let message = format!(
        "Error when sending message to topic {topic} with key: {}, value: {} with error:",
        bytes(record.key),
        bytes(record.value)
    );
    let total = config.buffer_memory;
    // A record without a partition failed before it was put into a batch.
    let text = match (error, partition) {
        (SendError::Timeout { .. }, None) => {
            format!("Topic {topic} not present in metadata after {} ms.", config.max_block.0)
        }
        (SendError::Timeout { .. }, Some(partition)) => format!(
            "Expiring {records_in_batch} record(s) for {}:{} ms has passed since batch creation. The request has not been sent, or no \
             server response has been received yet.",
            partition_name(&world.cluster, partition),
            step.at.since(record.created).0 / 1_000,
        ),
        (SendError::BufferExhausted, _) => format!(
            "Failed to allocate {} bytes within the configured max blocking time {} ms. Total memory: {total} bytes. \
             Available memory: {} bytes. Poolable size: {} bytes",
            allocation(record.serialized, config),
            config.max_block.0,
            free_memory(step, world, config).unwrap_or(0),
            config.batch_size.max(1),
        ),
        (SendError::BatchAboveBuffer, _) => format!(
            "Attempt to allocate {} bytes, but there is a hard limit of {total} on memory allocations.",
            config.batch_size
        ),
        (SendError::Broker(ErrorCode::MessageTooLarge), None)
            if record.serialized <= config.max_request_size.into() =>
        {
            format!(
                "The message is {} bytes when serialized which is larger than the total memory buffer you have \
                 configured with the buffer.memory configuration.",
                record.serialized
            )
        }
        (SendError::Broker(ErrorCode::MessageTooLarge), None) => format!(
            "The message is {} bytes when serialized which is larger than {}, which is the value of the \
             max.request.size configuration.",
            record.serialized, config.max_request_size
        ),
        (SendError::Broker(code), _) => code.message().into(),
        (SendError::NotInTransaction | SendError::Librdkafka { .. }, _) => String::new(),
        (SendError::TransactionAborted, _) => "Failing batch since transaction was aborted".into(),
    };
    let class = match error {
        SendError::Timeout { .. } => ErrorCode::RequestTimedOut.exception(),
        SendError::Broker(code) => code.exception(),
        SendError::Librdkafka { error, .. } => error.name().into(),
        SendError::BufferExhausted => "org.apache.kafka.clients.producer.BufferExhaustedException".into(),
        SendError::BatchAboveBuffer => "java.lang.IllegalArgumentException".into(),
        SendError::NotInTransaction => "java.lang.IllegalStateException".into(),
        SendError::TransactionAborted => "org.apache.kafka.common.errors.TransactionAbortedException".into(),
    };
    let colon = if text.is_empty() { "" } else { ": " };
    let logger = "org.apache.kafka.clients.producer.internals.ErrorLoggingCallback";
    log_line(step.at, Level::Error, &message, logger) + &format!("{class}{colon}{text}\n")
}

fn config(world: &World, id: NodeId) -> Option<&ProducerConfig> {
    match &world.cluster.slot(id)?.config.process {
        ProcessConfig::Producer(config) => Some(config),
        _ => None,
    }
}

/// The process that acted in a step.
pub(super) fn acting_node(step: &Step) -> Option<NodeId> {
    match &step.kind {
        StepKind::Arrived { connection, direction, .. } => Some(match direction {
            simulation::act::Direction::Request => connection.to,
            simulation::act::Direction::Response => connection.from,
        }),
        StepKind::Disconnected { notified, .. } => Some(*notified),
        StepKind::TimerFired { node, .. } | StepKind::Deferred { node } => Some(*node),
        StepKind::FeedRecord { client } => Some(NodeId::Client(*client)),
        _ => None,
    }
}
