//! `kafka-transactions abort` and `forceTerminateTransaction`: the request that each makes, and what it prints.
//! Success prints nothing.
//!
//! Differs: once the tool has found the leader or coordinator, it does not look for it again.
//!
//! Source: TransactionsCommand, AbortTransactionHandler, FenceProducersHandler.

use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, ProducerIdAndEpoch};
use replication::base::offset::Offset;
use replication::client::admin::REQUEST_TIMEOUT;
use replication::log::record_batch::{EndTransactionMarker, TransactionResult};
use replication::message::Request;
use replication::message::application::Answer;
use replication::message::producer_id::InitProducerIdRequest;
use replication::message::transaction::{WritableTxnMarker, WriteTxnMarkersRequest};
use replication::message::txn::InitTxn;
use simulation::cluster::Cluster;
use simulation::names::Label;
use simulation::txn;

use super::{TOOL, failure, producers};
use crate::PartitionName;
use crate::Printout;
use crate::waiting::no_node;

/// The broker and the request that the tool sends to it, or the error that the tool prints instead.
type RequestOrError = Result<(BrokerId, Request), String>;

pub fn abort_command(PartitionName { topic, partition }: &PartitionName, start_offset: i64) -> String {
    format!("{TOOL} abort --topic {topic} --partition {partition} --start-offset {start_offset}")
}

pub fn terminate_command(transactional_id: &str) -> String {
    format!("{TOOL} forceTerminateTransaction --transactionalId {transactional_id}")
}

/// Builds the request that aborts the transaction which starts at `start_offset`.
/// The marker carries the epochs that the partition knows, so the leader accepts it like one from a coordinator.
pub fn abort_request(cluster: &Cluster, name: &PartitionName, start_offset: i64) -> RequestOrError {
    let partition = cluster.partition_named(&name.topic, name.partition);
    let producers = producers(cluster, partition, None)
        .map_err(|cause| failure(&format!("validate producer state for partition {name}"), &cause))?;
    let request = || {
        let (id, entry) =
            producers.iter().find(|(_, entry)| entry.current_txn_first_offset == Some(Offset(start_offset)))?;
        let marker = WritableTxnMarker {
            producer: ProducerIdAndEpoch { id: *id, epoch: entry.producer_epoch },
            marker: EndTransactionMarker {
                result: TransactionResult::Abort,
                coordinator_epoch: entry.coordinator_epoch.max(0),
            },
            transaction_version: 0,
            partitions: vec![partition?],
        };
        Some((
            cluster.acting_leader(partition?)?.0,
            Request::WriteTxnMarkers(WriteTxnMarkersRequest { markers: vec![marker] }),
        ))
    };
    request().ok_or_else(|| {
        format!("Could not find any open transactions starting at offset {start_offset} on partition {name}\n")
    })
}

/// Builds the request that force-terminates a transaction. The tool initialises the id as a new producer would.
pub fn terminate_request(cluster: &Cluster, id: &str) -> RequestOrError {
    let coordinator = txn::coordinator(cluster, id)
        .ok_or_else(|| not_terminated(id, &no_node("fenceProducer(api=FIND_COORDINATOR)")))?;
    let init = InitTxn { transactional_id: id.into(), timeout: REQUEST_TIMEOUT, current: None };
    Ok((coordinator, Request::InitProducerId(InitProducerIdRequest { transaction: Some(Box::new(init)) })))
}

fn not_terminated(id: &str, cause: &str) -> String {
    failure(&format!("force terminate transactionalId `{id}`"), cause)
}

/// The tool's command line and output, given the cluster before the request and the answer, if any yet.
/// `None` for a request that the tool cannot have made.
pub fn answered(request: &Request, before: &Cluster, answer: Option<&Answer>) -> Option<Printout> {
    let error = match answer {
        Some(Answer::Response(response)) => response.first_error(),
        Some(_) => ErrorCode::RequestTimedOut,
        None => ErrorCode::None,
    };
    let (command, complaint) = match request {
        Request::InitProducerId(InitProducerIdRequest { transaction: Some(init) }) => {
            let id = &init.transactional_id;
            let cause = match error {
                ErrorCode::RequestTimedOut => no_node("fenceProducer(api=INIT_PRODUCER_ID)"),
                _ => format!("InitProducerId request for transactionalId `{id}` failed due to unexpected error"),
            };
            (terminate_command(id), not_terminated(id, &cause))
        }
        Request::WriteTxnMarkers(request) => abort_texts(request.markers.first()?, before, error)?,
        _ => return None,
    };
    let text = if error.is_error() { Err(complaint) } else { Ok(String::new()) };
    Some(Printout { done: answer.is_some(), ..Printout::of(command, text) })
}

/// The command line that sends this marker, and the message that the tool prints if it fails.
fn abort_texts(sent: &WritableTxnMarker, before: &Cluster, error: ErrorCode) -> Option<(String, String)> {
    // The tool sends only abort markers of transaction version 0, so any other marker is not its own and gives `None`.
    let partition = *sent
        .partitions
        .first()
        .filter(|_| sent.marker.result == TransactionResult::Abort && sent.transaction_version == 0)?;
    let start = producers(before, Some(partition), None).ok()?.get(&sent.producer.id)?.current_txn_first_offset?;
    let name = PartitionName { topic: partition.topic.label(before), partition: partition.partition };
    let spec = format!(
        "AbortTransactionSpec(topicPartition={name}, producerId={}, producerEpoch={}, coordinatorEpoch={})",
        sent.producer.id, sent.producer.epoch, sent.marker.coordinator_epoch
    );
    let reason = match error {
        ErrorCode::InvalidProducerEpoch => "due an invalid producer epoch".into(),
        _ => format!("due to unexpected error: {}", error.message()),
    };
    let complaint =
        failure(&format!("abort transaction {spec}"), &format!("WriteTxnMarkers request with {spec} failed {reason}"));
    Some((abort_command(&name, start.0), complaint))
}
