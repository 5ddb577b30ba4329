//! `kafka-delete-records`: what it prints about the answer to one DeleteRecords request.
//!
//! Differs: once it has sent its request, Kafka's tool looks for the leader again after a lost connection or a retriable
//! error; here it prints that error.
//!
//! Source: DeleteRecordsCommand.execute; observed on 4.3.1.

use replication::base::error_code::ErrorCode;
use replication::message::Response;
use replication::message::application::Answer;
use replication::message::delete_records::DeleteRecordsRequest;
use simulation::cluster::Cluster;

use super::admin::timed_out_call;
use super::{PartitionName, Printout, waiting};
use simulation::names::partition_name;

pub const HEADING: &str = "Executing records delete operation\nRecords delete operation completed:\n";

/// The output, given the cluster before the request and the answer, if any yet.
/// The tool exits with status 0 even if a partition fails.
pub fn answered(request: &DeleteRecordsRequest, before: &Cluster, answer: Option<&Answer>) -> Printout {
    let mut output = String::from(HEADING);
    let mut results = &[][..];
    if let Some(Answer::Response(response)) = answer
        && let Response::DeleteRecords(deleted) = &**response
    {
        results = &deleted.partitions;
    }
    let failure = |error: ErrorCode| format!("error: {}: {}", error.exception(), error.message());
    for (partition, _) in request.partitions.iter().filter(|_| answer.is_some()) {
        let outcome = match results.iter().find(|result| result.partition == *partition) {
            Some(result) if result.error.is_error() => failure(result.error),
            Some(result) => format!("low_watermark: {}", result.low_watermark.0),
            None => failure(ErrorCode::RequestTimedOut),
        };
        output += &format!("partition: {}\t{outcome}\n", partition_name(before, *partition));
    }
    let command = "kafka-delete-records.sh --offset-json-file offsets.json".into();
    Printout { command, output, done: answer.is_some(), failed: false }
}

/// The line for a partition whose leader the tool has not found in time.
pub fn timed_out(cluster: &Cluster, name: &PartitionName) -> String {
    let call = "deleteRecords(api=METADATA)";
    let message = if waiting::any_broker(cluster).is_some() { timed_out_call(call) } else { waiting::no_node(call) };
    format!("partition: {name}\terror: {}: {message}\n", ErrorCode::RequestTimedOut.exception())
}
