//! Decodes the Fetch and AlterPartition traffic that passes through the proxy.
//!
//! Followers use incremental fetch sessions: a request lists only the partitions that changed, and a response only
//! those with new data. So `Session` remembers the last request for each partition. A request with session epoch 0 or
//! -1 lists all its partitions anew.

use std::collections::BTreeMap;

use bytes::Bytes;
use kafka_protocol::messages::{AlterPartitionRequest, FetchRequest, FetchResponse, ResponseHeader};
use kafka_protocol::protocol::{Decodable, HeaderVersion};
use serde_json::{Value, json};

use crate::disk;
use crate::wire::{RequestFrame, error_name};

/// Topic names by topic id.
pub type TopicNames = BTreeMap<u128, String>;

/// A Fetch that follower `from` sent to leader `to`, with its response.
#[derive(Clone, PartialEq, Debug)]
pub struct Exchange {
    pub from: i32,
    pub to: i32,
    /// The request and the response, by partition name. The response is null if it omitted the partition.
    pub partitions: BTreeMap<String, (Value, Value)>,
}

impl Exchange {
    pub fn partitions_json(&self) -> Value {
        let each = self.partitions.iter();
        each.map(|(name, (requested, response))| (name.clone(), json!({"req": requested, "resp": response})))
            .collect::<serde_json::Map<_, _>>()
            .into()
    }
}

/// One partition of an AlterPartition request.
#[derive(Clone, PartialEq, Debug)]
pub struct Proposal {
    pub broker: i32,
    pub json: Value,
}

/// The fetch session of one connection.
#[derive(Debug, Default)]
pub struct Session {
    /// What was last requested of each partition, by topic id and partition number.
    requested: BTreeMap<(u128, i32), Value>,
}

impl Session {
    pub fn on_request(&mut self, header: &RequestFrame) {
        let Ok(fetch) = FetchRequest::decode(&mut header.body.clone(), header.version) else {
            return;
        };
        if fetch.session_epoch <= 0 {
            self.requested.clear();
        }
        for topic in &fetch.topics {
            for partition in &topic.partitions {
                let requested = json!({
                    "cur_epoch": partition.current_leader_epoch,
                    "offset": partition.fetch_offset,
                    "last_epoch": partition.last_fetched_epoch,
                });
                self.requested.insert((topic.topic_id.as_u128(), partition.partition), requested);
            }
        }
        for topic in &fetch.forgotten_topics_data {
            for partition in &topic.partitions {
                self.requested.remove(&(topic.topic_id.as_u128(), *partition));
            }
        }
    }

    pub fn on_response(
        &self,
        header: &RequestFrame,
        from: i32,
        to: i32,
        frame: &Bytes,
        names: &TopicNames,
    ) -> Option<Exchange> {
        let fetch = fetch_response(header, frame)?;
        let mut answers = BTreeMap::new();
        for topic in &fetch.responses {
            for partition in &topic.partitions {
                let records = partition.records.clone().unwrap_or_default();
                let records = disk::batches(&records);
                let records: Vec<Value> = records.iter().flatten().map(|record| json!(disk::entry(record))).collect();
                let mut answer = json!({
                    "error": error_name(partition.error_code),
                    "hw": partition.high_watermark,
                    "log_start": partition.log_start_offset,
                    "records": records,
                });
                if partition.diverging_epoch.end_offset >= 0 {
                    answer["diverging"] =
                        json!([partition.diverging_epoch.epoch, partition.diverging_epoch.end_offset]);
                }
                if partition.current_leader.leader_epoch >= 0 {
                    let leader = &partition.current_leader;
                    answer["current_leader"] = json!([*leader.leader_id, leader.leader_epoch]);
                }
                answers.insert((topic.topic_id.as_u128(), partition.partition_index), answer);
            }
        }
        let partitions = self.requested.iter().filter_map(|(id, requested)| {
            let (topic_id, number) = id;
            let name = format!("{}-{number}", names.get(topic_id)?);
            Some((name, (requested.clone(), answers.get(id).cloned().unwrap_or(Value::Null))))
        });
        Some(Exchange { from, to, partitions: partitions.collect() })
    }
}

fn fetch_response(header: &RequestFrame, frame: &Bytes) -> Option<FetchResponse> {
    let mut body = frame.clone();
    ResponseHeader::decode(&mut body, FetchResponse::header_version(header.version)).ok()?;
    FetchResponse::decode(&mut body, header.version).ok()
}

/// The high watermark in a controller's Fetch response, if it has one.
pub fn metadata_high_watermark(header: &RequestFrame, frame: &Bytes) -> Option<usize> {
    let partition = fetch_response(header, frame)?.responses.pop()?.partitions.pop()?;
    usize::try_from(partition.high_watermark).ok().filter(|_| partition.error_code == 0)
}

/// The partitions of an AlterPartition request.
pub fn proposals(header: &RequestFrame, names: &TopicNames) -> Vec<Proposal> {
    let Ok(alter) = AlterPartitionRequest::decode(&mut header.body.clone(), header.version) else {
        return Vec::new();
    };
    let broker = *alter.broker_id;
    let mut found = Vec::new();
    for topic in &alter.topics {
        let Some(name) = names.get(&topic.topic_id.as_u128()) else {
            continue;
        };
        for partition in &topic.partitions {
            let with_epochs = partition.new_isr_with_epochs.iter().map(|member| *member.broker_id);
            let mut isr: Vec<i32> = with_epochs.chain(partition.new_isr.iter().map(|id| **id)).collect();
            isr.sort_unstable();
            found.push(Proposal {
                broker,
                json: json!({
                    "broker": broker,
                    "partition": format!("{name}-{}", partition.partition_index),
                    "leader_epoch": partition.leader_epoch,
                    "partition_epoch": partition.partition_epoch,
                    "new_isr": isr,
                    "recovery": partition.leader_recovery_state,
                }),
            });
        }
    }
    found
}
