//! Sends produce, fetch and offset requests to a real broker, and converts each response to the JSON that a recording
//! (the file of a story's results on a real Kafka) keeps. The number in each call of `ask` is the version of the
//! request.

use std::time::{Duration, Instant};

use kafka_protocol::messages::delete_records_request::{DeleteRecordsPartition, DeleteRecordsTopic};
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kafka_protocol::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{
    BrokerId, DeleteRecordsRequest, FetchRequest, InitProducerIdRequest, ListOffsetsRequest, MetadataRequest,
    MetadataResponse, OffsetForLeaderEpochRequest, ProduceRequest,
};
use lab::act::{Act, Numbered};
use replication::base::version::KafkaVersion;
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::error::{LabError, LabResult};
use crate::wire::{ask, batch, error_name, partition_of, send_without_response, text, topic_name};
use crate::{admin_requests, disk};

/// The replica id with which a debugging tool reads past the high watermark.
pub const DEBUGGING: i32 = -2;
/// The replica id that consumers send.
const CONSUMER: i32 = -1;
const PRODUCER_ID_TIMEOUT: Duration = Duration::from_secs(10);
const PRODUCER_ID_POLL: Duration = Duration::from_millis(50);

/// Replaces any failure of a request with the result for a broker that could not be reached.
fn or_disconnected(result: LabResult<Value>) -> Value {
    result.unwrap_or_else(|_| json!({"error": "DISCONNECTED"}))
}

/// `records` are keys and values. `numbered` makes the batch idempotent, and `size` pads each value to that many bytes.
pub async fn produce(
    (port, kafka): (u16, KafkaVersion),
    partition: &str,
    acks: i16,
    records: &[(Option<String>, Option<String>)],
    timeout_ms: i32,
    numbered: Option<Numbered>,
    size: Option<u32>,
) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let data = PartitionProduceData::default().with_index(number).with_records(Some(batch(records, numbered, size)?));
    // From version 12 on, a transactional Produce adds its partition to the transaction, and a story's `request` line
    // has no real transaction.
    let transactional = numbered.is_some_and(|numbered| numbered.transactional);
    let version = match kafka {
        KafkaVersion::V3_6 => 9,
        KafkaVersion::V4_3 | KafkaVersion::V4_4 if !transactional => 12,
        _ => 11,
    };
    let request = ProduceRequest::default()
        .with_transactional_id(transactional.then(|| text("raw").into()))
        .with_acks(acks)
        .with_timeout_ms(timeout_ms)
        .with_topic_data(vec![
            TopicProduceData::default().with_name(topic_name(topic)).with_partition_data(vec![data]),
        ]);
    if acks == 0 {
        let closed = send_without_response(port, version, &request).await;
        return Ok(match closed {
            Ok(closed) => json!({"connection_closed": closed}),
            Err(_) => json!({"error": "DISCONNECTED"}),
        });
    }
    let pending = async {
        let answer = ask(port, version, &request).await?;
        let part = answer.responses.first().and_then(|topic| topic.partition_responses.first());
        let part = part.ok_or_else(|| LabError("empty response to Produce".into()))?;
        let mut json = json!({"error": error_name(part.error_code), "base_offset": part.base_offset});
        if part.current_leader.leader_epoch >= 0 {
            json["current_leader"] = json!([*part.current_leader.leader_id, part.current_leader.leader_epoch]);
        }
        Ok(json)
    };
    Ok(or_disconnected(pending.await))
}

/// The parameters of a consumer's Fetch.
#[derive(Clone, Copy, Debug)]
pub struct FetchParams<'a> {
    pub offset: i64,
    pub epoch: Option<i32>,
    pub last_fetched_epoch: Option<i32>,
    pub rack: Option<&'a str>,
    pub max_wait_ms: i32,
    pub min_bytes: i32,
    pub read_committed: bool,
}

impl FetchParams<'_> {
    pub fn at(offset: i64) -> Self {
        FetchParams {
            offset,
            epoch: None,
            last_fetched_epoch: None,
            rack: None,
            max_wait_ms: 0,
            min_bytes: 0,
            read_committed: false,
        }
    }
}

pub async fn fetch(port: u16, partition: &str, params: FetchParams<'_>) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let part = FetchPartition::default()
        .with_partition(number)
        .with_current_leader_epoch(params.epoch.unwrap_or(-1))
        .with_fetch_offset(params.offset)
        .with_last_fetched_epoch(params.last_fetched_epoch.unwrap_or(-1))
        .with_log_start_offset(-1)
        .with_partition_max_bytes(1 << 20);
    let request = FetchRequest::default()
        .with_replica_id(BrokerId(CONSUMER))
        .with_max_wait_ms(params.max_wait_ms)
        .with_min_bytes(params.min_bytes)
        .with_max_bytes(1 << 20)
        .with_isolation_level(i8::from(params.read_committed))
        .with_session_epoch(-1)
        .with_rack_id(text(params.rack.unwrap_or_default()))
        .with_topics(vec![FetchTopic::default().with_topic(topic_name(topic)).with_partitions(vec![part])]);
    let begin = Instant::now();
    let answer = ask(port, 12, &request).await?;
    let waited = begin.elapsed().as_millis() as i64;
    let part = answer.responses.first().and_then(|topic| topic.partitions.first());
    let Some(part) = part else {
        return Ok(json!({"error": error_name(answer.error_code)}));
    };
    let records = part.records.clone().unwrap_or_default();
    let records: Vec<_> = disk::batches(&records).iter().flatten().map(disk::entry).collect();
    // A response holds whole batches, so a consumer skips the records before its position.
    let records: Vec<_> = records.into_iter().filter(|(offset, ..)| *offset >= params.offset).collect();
    let mut json = json!({
        "error": error_name(part.error_code),
        "hw": part.high_watermark,
        "last_stable_offset": part.last_stable_offset,
        "preferred_read_replica": *part.preferred_read_replica,
        "records": records,
    });
    if part.diverging_epoch.epoch >= 0 {
        json["diverging"] = json!([part.diverging_epoch.epoch, part.diverging_epoch.end_offset]);
    }
    if params.max_wait_ms > 0 {
        // A Fetch counts as parked if the broker held it for at least 80 % of its maximum wait.
        json["parked"] = json!(waited >= i64::from(params.max_wait_ms) * 8 / 10);
    }
    Ok(json)
}

/// Sends a Fetch in a fetch session. `session` holds the id of the session granted last, and is updated. Without
/// `offset`, the request lists no partition.
pub async fn session_fetch(
    port: u16,
    partition: &str,
    session: &mut i32,
    epoch: i32,
    offset: Option<i64>,
) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let requested_topic = offset.map(|offset| {
        let part = FetchPartition::default()
            .with_partition(number)
            .with_fetch_offset(offset)
            .with_partition_max_bytes(1 << 20);
        FetchTopic::default().with_topic(topic_name(topic)).with_partitions(vec![part])
    });
    let request = FetchRequest::default()
        .with_replica_id(BrokerId(CONSUMER))
        .with_session_id(if epoch == 0 { 0 } else { *session })
        .with_session_epoch(epoch)
        .with_topics(Vec::from_iter(requested_topic));
    let answer = ask(port, 12, &request).await?;
    let in_session = answer.session_id != 0;
    if in_session {
        *session = answer.session_id;
    }
    let high_watermark =
        answer.responses.iter().flat_map(|topic| &topic.partitions).map(|part| part.high_watermark).next();
    Ok(json!({"error": error_name(answer.error_code), "in_session": in_session, "hw": high_watermark}))
}

/// `reader` is the request's replica id, and `at` its timestamp (-1 for the latest offset, -2 for the earliest).
pub async fn list_offsets(port: u16, partition: &str, reader: i32, at: i64, epoch: Option<i32>) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let part = ListOffsetsPartition::default()
        .with_partition_index(number)
        .with_current_leader_epoch(epoch.unwrap_or(-1))
        .with_timestamp(at);
    let request = ListOffsetsRequest::default()
        .with_replica_id(BrokerId(reader))
        .with_topics(vec![ListOffsetsTopic::default().with_name(topic_name(topic)).with_partitions(vec![part])]);
    let answer = ask(port, 7, &request).await?;
    let part = answer.topics.first().and_then(|topic| topic.partitions.first());
    let part = part.ok_or_else(|| LabError("empty response to ListOffsets".into()))?;
    Ok(json!({
        "error": error_name(part.error_code),
        "timestamp": part.timestamp,
        "offset": part.offset,
        "epoch": part.leader_epoch,
    }))
}

async fn epoch_end_offset(port: u16, partition: &str, epoch: i32, current_epoch: i32) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let part = OffsetForLeaderPartition::default()
        .with_partition(number)
        .with_current_leader_epoch(current_epoch)
        .with_leader_epoch(epoch);
    let topic = OffsetForLeaderTopic::default().with_topic(topic_name(topic)).with_partitions(vec![part]);
    let request = OffsetForLeaderEpochRequest::default().with_replica_id(BrokerId(DEBUGGING)).with_topics(vec![topic]);
    let answer = ask(port, 4, &request).await?;
    let part = answer.topics.first().and_then(|topic| topic.partitions.first());
    let part = part.ok_or_else(|| LabError("empty response to OffsetForLeaderEpoch".into()))?;
    Ok(json!({
        "error": error_name(part.error_code),
        "epoch": part.leader_epoch,
        "end_offset": part.end_offset,
    }))
}

pub async fn metadata(port: u16) -> LabResult<MetadataResponse> {
    ask(port, 12, &MetadataRequest::default().with_topics(None)).await
}

/// Returns a new producer id and its epoch.
pub async fn init_producer_id(port: u16) -> LabResult<(i64, i16)> {
    let request = InitProducerIdRequest::default()
        .with_transactional_id(None)
        .with_transaction_timeout_ms(60_000)
        .with_producer_id((-1).into())
        .with_producer_epoch(-1);
    let begin = Instant::now();
    loop {
        let answer = ask(port, 4, &request).await?;
        match error_name(answer.error_code).as_str() {
            "NONE" => return Ok((*answer.producer_id, answer.producer_epoch)),
            // The broker is still fetching its first block of producer ids from the controller.
            "COORDINATOR_LOAD_IN_PROGRESS" if begin.elapsed() < PRODUCER_ID_TIMEOUT => sleep(PRODUCER_ID_POLL).await,
            error => return Err(LabError(format!("InitProducerId: {error}"))),
        }
    }
}

/// Sends the request for an act and returns its result; `None` if the act is not a request. `port` is that of the
/// target broker, or of any live one.
pub async fn answer(port: u16, act: &Act) -> LabResult<Option<Value>> {
    Ok(Some(match act {
        Act::CreateTopic { topic, assignment, config, .. } => {
            admin_requests::create_topic(port, topic, assignment, config).await?
        }
        Act::Fetch {
            partition,
            offset,
            epoch,
            last_fetched_epoch,
            rack,
            max_wait_ms,
            min_bytes,
            read_committed,
            ..
        } => {
            let params = FetchParams {
                offset: *offset,
                epoch: *epoch,
                last_fetched_epoch: *last_fetched_epoch,
                rack: rack.as_deref(),
                max_wait_ms: *max_wait_ms,
                min_bytes: *min_bytes,
                read_committed: *read_committed,
            };
            or_disconnected(fetch(port, partition, params).await)
        }
        Act::ListOffsets { partition, at, epoch, .. } => {
            or_disconnected(list_offsets(port, partition, CONSUMER, *at, *epoch).await)
        }
        Act::EpochEndOffset { partition, epoch, current_epoch, .. } => {
            or_disconnected(epoch_end_offset(port, partition, *epoch, *current_epoch).await)
        }
        Act::DeleteRecords { partition, before, timeout_ms, .. } => {
            delete_records(port, partition, *before, *timeout_ms).await?
        }
        Act::Elect { unclean, partition: Some(partition) } => admin_requests::elect(port, partition, *unclean).await?,
        Act::Reassign { partition, replicas } => admin_requests::reassign(port, partition, replicas.as_deref()).await?,
        Act::ReassignPlan { plan, allow_replication_factor_change, .. } => {
            admin_requests::reassign_plan(port, plan, *allow_replication_factor_change).await?
        }
        Act::CreatePartitions { topic, count, assignment } => {
            admin_requests::create_partitions(port, topic, *count, assignment.as_deref()).await?
        }
        Act::Unregister { broker } => admin_requests::unregister(port, *broker).await?,
        Act::Config { topic, broker, set } => {
            or_disconnected(admin_requests::config(port, topic.as_deref(), *broker, set).await)
        }
        _ => return Ok(None),
    }))
}

async fn delete_records(port: u16, partition: &str, before: i64, timeout_ms: i32) -> LabResult<Value> {
    let (topic, number) = partition_of(partition)?;
    let part = DeleteRecordsPartition::default().with_partition_index(number).with_offset(before);
    let request = DeleteRecordsRequest::default()
        .with_timeout_ms(timeout_ms)
        .with_topics(vec![DeleteRecordsTopic::default().with_name(topic_name(topic)).with_partitions(vec![part])]);
    let answer = ask(port, 2, &request).await?;
    let part = answer.topics.first().and_then(|topic| topic.partitions.first());
    let part = part.ok_or_else(|| LabError("empty response to DeleteRecords".into()))?;
    Ok(json!({"error": error_name(part.error_code), "low_watermark": part.low_watermark}))
}
