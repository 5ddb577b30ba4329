//! What a message says about each partition.

use replication::base::error_code::ErrorCode;
use replication::base::id::TopicPartition;
use replication::base::raft::METADATA_PARTITION;
use replication::message::{Body, Envelope, Request, Response};
use simulation::cluster::Cluster;
use simulation::names::Label;

use super::MessagePart;

/// The parts of a message that has not been read yet. There are none unless it is a Produce or a Fetch, or the response
/// to one.
pub fn parts(cluster: &Cluster, Envelope { connection, body, .. }: &Envelope) -> Vec<MessagePart> {
    let part = |id: TopicPartition, records: usize, error: ErrorCode| MessagePart {
        topic: id.topic.label(cluster),
        partition: id.partition,
        fetch_offset: None,
        records,
        error: error.is_error().then(|| error.name()),
    };
    let asks_for = |id, offset| MessagePart { fetch_offset: Some(offset), ..part(id, 0, ErrorCode::None) };
    match body {
        Body::Request(Request::Produce(produce)) => {
            produce.batches.iter().map(|(id, batch)| part(*id, batch.kept_count(), ErrorCode::None)).collect()
        }
        Body::Response(Response::Produce(produce)) => {
            produce.partitions.iter().map(|it| part(it.partition, 0, it.error)).collect()
        }
        Body::Request(Request::Fetch(fetch)) => {
            let asked = cluster.fetched_partitions(*connection, fetch);
            asked.iter().map(|it| asks_for(it.partition, it.fetch_offset.0)).collect()
        }
        Body::Response(Response::Fetch(fetch)) => {
            let named = fetch.partitions.iter();
            let named =
                named.map(|it| part(it.partition, it.records.iter().map(|batch| batch.kept_count()).sum(), it.error));
            // An error of the fetch session comes without partitions, and applies to all of them.
            let omitted = cluster.omitted_partitions(*connection, fetch).into_iter();
            named.chain(omitted.map(|id| part(id, 0, fetch.error))).collect()
        }
        Body::Request(Request::MetadataFetch(fetch)) => vec![asks_for(METADATA_PARTITION, fetch.fetch_offset)],
        Body::Request(Request::RaftFetch(fetch)) => vec![asks_for(METADATA_PARTITION, fetch.log_end.offset)],
        Body::Response(Response::MetadataFetch(fetch)) => {
            vec![part(METADATA_PARTITION, fetch.records.len(), ErrorCode::None)]
        }
        Body::Response(Response::RaftFetch(fetch)) => {
            let records = fetch.batches.iter().map(|batch| batch.records.len()).sum();
            vec![part(METADATA_PARTITION, records, fetch.status.error)]
        }
        _ => Vec::new(),
    }
}
