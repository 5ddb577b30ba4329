//! Builds the raw requests of a story: one request to one node, as a tool would send it.

use std::sync::Arc;

use replication::base::epoch::LeaderEpoch;
use replication::base::id::{ClientId, RecordId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::time::Millis;
use replication::log::record::Record;
use replication::log::record_batch::{NO_SEQUENCE, RecordBatch};
use replication::message::Request;
use replication::message::delete_records::DeleteRecordsRequest;
use replication::message::fetch::{FetchPartition, FetchRequest, Reader};
use replication::message::fetch_session::FetchMetadata;
use replication::message::list_offsets::{ListOffsetsPartition, ListOffsetsRequest};
use replication::message::offset_for_leader_epoch::{OffsetForLeaderEpochRequest, OffsetForLeaderPartition};
use replication::message::produce::ProduceRequest;
use replication::message::reassignment::AlterReplicaLogDirsRequest;
use replication::message::transaction::{WritableTxnMarker, WriteTxnMarkersRequest};
use simulation::cluster::Cluster;
use simulation::names::Label;
use simulation::world::World;

use crate::language::command::{RawRequest, Records};

/// A fetch size that does not limit the response.
const NO_LIMIT: i32 = i32::MAX;

/// `ProduceRequest::topic_names` for one batch, in the newest version of the request that the cluster has.
pub fn topic_names(cluster: &Cluster, partition: TopicPartition) -> Vec<Arc<str>> {
    match cluster.rules.version.has_topic_ids_in_produce() {
        true => Vec::new(),
        false => vec![partition.topic.label(cluster).into()],
    }
}

/// The request that a line asks for, sent by `sender`.
pub fn raw_request(world: &World, sender: ClientId, partition: TopicPartition, request: &RawRequest) -> Request {
    match request {
        RawRequest::Produce { acks, timeout, records, numbered, transactional, timestamp, corrupt } => {
            let batch = RecordBatch {
                producer: numbered.map(|numbered| numbered.producer),
                base_sequence: numbered.map_or(NO_SEQUENCE, |numbered| numbered.base_sequence),
                is_transactional: *transactional,
                is_corrupt: *corrupt,
                ..batch(world, sender, records, timestamp.unwrap_or(world.cluster.now.as_millis()))
            };
            Request::Produce(ProduceRequest {
                topic_names: topic_names(&world.cluster, partition),
                transactional_id: None,
                acks: *acks,
                timeout: Millis(*timeout),
                batches: vec![(partition, batch)],
            })
        }
        RawRequest::WriteTxnMarkers { producer, marker, transaction_version } => {
            Request::WriteTxnMarkers(WriteTxnMarkersRequest {
                markers: vec![WritableTxnMarker {
                    producer: *producer,
                    marker: *marker,
                    transaction_version: *transaction_version,
                    partitions: vec![partition],
                }],
            })
        }
        RawRequest::Fetch { offset, epoch, isolation, last_fetched_epoch, rack, debugging, max_wait, min_bytes } => {
            Request::Fetch(FetchRequest {
                reader: match debugging {
                    true => Reader::Debugging,
                    false => Reader::Consumer { isolation: *isolation, rack: rack.as_deref().map(Arc::from) },
                },
                max_wait: Millis(*max_wait),
                min_bytes: *min_bytes as i32,
                max_bytes: NO_LIMIT,
                session: FetchMetadata::SESSIONLESS,
                forgotten: Vec::new(),
                partitions: vec![FetchPartition {
                    partition,
                    fetch_offset: Offset(*offset),
                    current_leader_epoch: epoch.map(LeaderEpoch),
                    last_fetched_epoch: last_fetched_epoch.map(LeaderEpoch),
                    log_start_offset: Offset::UNKNOWN,
                    partition_max_bytes: NO_LIMIT,
                }],
            })
        }
        RawRequest::AlterReplicaLogDirs { path } => {
            Request::AlterReplicaLogDirs(AlterReplicaLogDirsRequest { partition, path: path.as_str().into() })
        }
        RawRequest::DeleteRecords { before, timeout } => Request::DeleteRecords(DeleteRecordsRequest {
            timeout: Millis(*timeout),
            partitions: vec![(partition, Offset(*before))],
        }),
        RawRequest::OffsetForLeaderEpoch { of, epoch } => Request::OffsetForLeaderEpoch(OffsetForLeaderEpochRequest {
            partitions: vec![OffsetForLeaderPartition {
                partition,
                current_leader_epoch: epoch.map(LeaderEpoch),
                leader_epoch: LeaderEpoch(*of),
            }],
        }),
        RawRequest::ListOffsets { at, epoch, isolation } => Request::ListOffsets(ListOffsetsRequest {
            reader: Reader::Consumer { isolation: *isolation, rack: None },
            partitions: vec![ListOffsetsPartition {
                partition,
                current_leader_epoch: epoch.map(LeaderEpoch),
                spec: *at,
            }],
        }),
    }
}

/// The records as one batch. Their ids continue the count of the records that this client has sent.
fn batch(world: &World, sender: ClientId, records: &Records, timestamp: i64) -> RecordBatch {
    // `world.truth` is what the simulation observes from outside, including every record sent.
    let sent = world.truth.senders.get(&sender).map_or(0, |sender| sender.records.len() as u32);
    let records = (sent..).zip(records.texts()).map(|(n, (key, value))| {
        Record::new(RecordId { producer: sender, n }, timestamp, records.payload(key.as_deref(), value.as_deref()))
    });
    RecordBatch::of(records.collect())
}
