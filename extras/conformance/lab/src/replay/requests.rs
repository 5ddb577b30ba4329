//! Sends the requests of a recording to the engine's brokers and controller. Each request comes from a new client, as
//! the lab, which made the recording on real Kafka, used a new connection for each.
//!
//! An act is one recorded operation. Its field `to` is the broker that gets the request.

use replication::base::config::{Acks, Isolation};
use replication::base::epoch::LeaderEpoch;
use replication::base::id::{ClientId, NodeId, ProducerIdAndEpoch, RecordId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::time::Millis;
use replication::log::record::{Payload, Record};
use replication::log::record_batch::{NO_SEQUENCE, RecordBatch};
use replication::message::application::{Answer, Command};
use replication::message::delete_records::DeleteRecordsRequest;
use replication::message::fetch::{FetchPartition, FetchRequest, Reader};
use replication::message::fetch_session::FetchMetadata;
use replication::message::list_offsets::{ListOffsetsPartition, ListOffsetsRequest, OffsetSpec};
use replication::message::offset_for_leader_epoch::{OffsetForLeaderEpochRequest, OffsetForLeaderPartition};
use replication::message::produce::ProduceRequest;
use replication::message::{Request, Response};
use scenario::printed::topics::{DescribeOptions, describe};
use serde_json::{Value, json};
use simulation::act::{ClientKind, Operation, StepInput};

use super::{Replay, ReplayResult, Unsupported};
use crate::act::{Act, FIRST_CONTROLLER, Numbered};
use crate::recording::Entry;
use crate::tool;

/// How long the lab keeps the connection of an acks=0 request open, to see whether the broker closes it.
const ACKS_0_WAIT: Millis = Millis(300);

fn disconnected() -> Value {
    json!({"error": "DISCONNECTED"})
}

impl Replay {
    /// Sends the request of an act, and returns its result in the recording's format.
    pub(super) fn request(&mut self, act_number: u32, act: &Act) -> ReplayResult<Value> {
        match act {
            Act::Produce { partition, to, acks, records, timeout_ms, patience_ms, numbered, size } => {
                let partition = self.partition(partition)?;
                let client = self.add_client();
                let request = Request::Produce(ProduceRequest {
                    topic_names: scenario::raw_request::topic_names(self.cluster(), partition),
                    transactional_id: None,
                    acks: acks_of(*acks),
                    timeout: Millis((*timeout_ms).into()),
                    batches: vec![(partition, self.batch(client, records, *numbered, *size))],
                });
                let tag = self.send(client, self.node(*to), request);
                if *acks == 0 {
                    self.run_for(ACKS_0_WAIT);
                    return Ok(json!({"connection_closed": self.disconnected.contains(&NodeId::Client(client))}));
                }
                self.run_until_answered(tag, Millis((*patience_ms).into()));
                // If Kafka took longer, an `Act::Answer` asks for the response later, even if the engine has it now.
                self.produce_tags.insert(act_number, tag);
                Ok(match self.answers.get(&tag).cloned() {
                    None => json!({"open": true}),
                    answer => produce_result(answer),
                })
            }
            Act::Answer { of } => {
                let tag = self.produce_tags.remove(of);
                let tag = tag.ok_or_else(|| Unsupported(format!("act {of} is not an open Produce request")))?;
                self.run_until_answered(tag, super::WAIT_TIMEOUT);
                Ok(produce_result(self.answers.remove(&tag)))
            }
            Act::Fetch { .. } => self.fetch(act),
            Act::SessionFetch { partition, to, session_epoch, offset } => {
                self.session_fetch(partition, *to, *session_epoch, *offset)
            }
            Act::ListOffsets { partition, to, at, epoch } => {
                self.list_offsets(self.partition(partition)?, *to, *at, *epoch)
            }
            Act::EpochEndOffset { partition, to, epoch, current_epoch } => {
                let request = Request::OffsetForLeaderEpoch(OffsetForLeaderEpochRequest {
                    partitions: vec![OffsetForLeaderPartition {
                        partition: self.partition(partition)?,
                        current_leader_epoch: (*current_epoch >= 0).then_some(LeaderEpoch(*current_epoch)),
                        leader_epoch: LeaderEpoch(*epoch),
                    }],
                });
                let Some(Response::OffsetForLeaderEpoch(epochs)) = self.ask(self.node(*to), request) else {
                    return Ok(disconnected());
                };
                let part = &epochs.partitions[0];
                Ok(json!({
                    "error": part.error.name(),
                    "epoch": part.leader_epoch.0,
                    "end_offset": part.end_offset.0,
                }))
            }
            Act::DeleteRecords { partition, to, before, timeout_ms } => {
                let partition = self.partition(partition)?;
                let request = Request::DeleteRecords(DeleteRecordsRequest {
                    timeout: Millis((*timeout_ms).into()),
                    partitions: vec![(partition, Offset(*before))],
                });
                let Some(Response::DeleteRecords(deleted)) = self.ask(self.node(*to), request) else {
                    return Ok(disconnected());
                };
                let part = &deleted.partitions[0];
                Ok(json!({"error": part.error.name(), "low_watermark": part.low_watermark.0}))
            }
            Act::Tool(tool) => self.tool(tool),
            // The lab has no broker to ask.
            Act::Describe { .. } if self.cluster().brokers().all(|(_, slot)| slot.process.is_none()) => Ok(Value::Null),
            Act::Describe { topic } => Ok(describe(self.cluster(), &DescribeOptions::of(topic)).into()),
            _ => self.administer(act),
        }
    }

    /// Sends an administrative request to the controller.
    fn administer(&mut self, act: &Act) -> ReplayResult<Value> {
        let request = tool::request(act).ok_or_else(|| Unsupported(act.name()))?;
        let Some(response) = self.ask(self.node(FIRST_CONTROLLER), request.clone()) else {
            return Ok(disconnected());
        };
        self.learn_partitions(&request);
        let (error, message) = match response {
            Response::CreateTopics(created) => return Ok(json!({"error": created.topics[0].error.name()})),
            Response::AlterConfigs(altered) => return Ok(json!({"error": altered.error.name()})),
            Response::ElectLeaders(elected) => match elected.partitions.first() {
                Some((_, error, message)) => (*error, message.clone()),
                None => (elected.error, None),
            },
            Response::AlterPartitionReassignments(altered) if matches!(act, Act::ReassignPlan { .. }) => {
                let parts = altered.partitions.iter().map(|(partition, error, message)| {
                    let name = format!("{}-{}", partition.topic, partition.partition);
                    (name, json!({"error": error.name(), "message": message}))
                });
                return Ok(Value::Object(parts.collect()));
            }
            Response::AlterPartitionReassignments(altered) => {
                let (_, error, message) = altered.partitions[0].clone();
                (error, message)
            }
            Response::CreatePartitions(created) => (created.error, created.message),
            // In this response Kafka sends an empty error message rather than null.
            Response::UnregisterBroker(unregistered) => {
                (unregistered.error, unregistered.message.or(Some(String::new())))
            }
            _ => return Err(Unsupported(act.name())),
        };
        Ok(json!({"error": error.name(), "message": message}))
    }

    /// Registers the names of the partitions that a request has created.
    pub(super) fn learn_partitions(&mut self, request: &Request) {
        if tool::topic_gaining_partitions(request).is_some() {
            self.settle();
            self.name_partitions();
        }
    }

    /// Registers the name of every partition in the controller's metadata.
    pub(super) fn name_partitions(&mut self) {
        let Some(image) = self.runner.history.world().cluster.metadata() else { return };
        for id in image.partitions.keys() {
            let topic = &image.topics[&id.topic];
            self.partitions.insert(format!("{topic}-{}", id.partition), *id);
            // Partitions come in order, so the last one leaves the topic's partition count, for the story parser.
            self.declared.topics.insert(topic.to_string(), id.partition + 1);
        }
    }

    /// Adds a new client to the cluster.
    pub(super) fn add_client(&mut self) -> ClientId {
        let name = format!("lab-{}", self.next_tag + 1);
        let added = self.operate(Operation::AddClient { name: name.as_str().into(), kind: ClientKind::Admin });
        assert!(added.is_ok());
        self.cluster().client_named(&name).expect("it was just added")
    }

    /// Sends a request without waiting, and returns the tag under which its answer will arrive.
    pub(super) fn send(&mut self, client: ClientId, to: NodeId, request: Request) -> u32 {
        self.next_tag += 1;
        let command = Command::Request { to, request: Box::new(request), tag: self.next_tag };
        let step = self.runner.history.advance(&StepInput::Operate(Operation::Command { client, command }));
        self.collect_answers(&step.completed);
        self.next_tag
    }

    pub(super) fn run_until_answered(&mut self, tag: u32, timeout: Millis) {
        let end = self.cluster().now + timeout;
        while !self.answers.contains_key(&tag) && self.advance(end) {}
    }

    pub(super) fn run_for(&mut self, time: Millis) {
        let end = self.cluster().now + time;
        while self.advance(end) {}
    }

    /// Sends a request and waits for the response; `None` if the connection was lost.
    pub(super) fn ask(&mut self, to: NodeId, request: Request) -> Option<Response> {
        let client = self.add_client();
        let tag = self.send(client, to, request);
        self.run_until_answered(tag, super::WAIT_TIMEOUT);
        match self.answers.remove(&tag)? {
            Answer::Response(response) => Some(*response),
            _ => None,
        }
    }

    /// A batch of these keys and values. `numbered` has the producer id, epoch and sequence of an idempotent batch, and
    /// `size` is the size to which each value is padded.
    fn batch(
        &mut self,
        producer: ClientId,
        records: &[(Option<String>, Option<String>)],
        numbered: Option<Numbered>,
        size: Option<u32>,
    ) -> RecordBatch {
        let timestamp = self.cluster().now.as_millis();
        let record = |(key, value): &(Option<String>, Option<String>)| {
            let n = self.records_produced;
            self.records_produced += 1;
            let mut payload = Payload::new(key.as_deref(), value.as_deref());
            if let Some(size) = size {
                payload = payload.with_value_size(size);
            }
            Record::new(RecordId { producer, n }, timestamp, payload)
        };
        let records = records.iter().map(record).collect();
        RecordBatch {
            producer: numbered
                .map(|numbered| ProducerIdAndEpoch { id: numbered.producer_id, epoch: numbered.producer_epoch }),
            base_sequence: numbered.map_or(NO_SEQUENCE, |numbered| numbered.sequence),
            is_transactional: numbered.is_some_and(|numbered| numbered.transactional),
            ..RecordBatch::of(records)
        }
    }

    fn fetch(&mut self, act: &Act) -> ReplayResult<Value> {
        let Act::Fetch {
            partition,
            to,
            offset,
            epoch,
            last_fetched_epoch,
            rack,
            max_wait_ms,
            min_bytes,
            read_committed,
        } = act
        else {
            return Err(Unsupported(act.name()));
        };
        let request = Request::Fetch(FetchRequest {
            reader: Reader::Consumer {
                isolation: match read_committed {
                    true => Isolation::ReadCommitted,
                    false => Isolation::ReadUncommitted,
                },
                rack: rack.as_deref().map(Into::into),
            },
            max_wait: Millis((*max_wait_ms).into()),
            min_bytes: *min_bytes,
            max_bytes: i32::MAX,
            session: FetchMetadata::SESSIONLESS,
            forgotten: Vec::new(),
            partitions: vec![FetchPartition {
                partition: self.partition(partition)?,
                fetch_offset: Offset(*offset),
                current_leader_epoch: epoch.map(LeaderEpoch),
                last_fetched_epoch: last_fetched_epoch.map(LeaderEpoch),
                log_start_offset: Offset::UNKNOWN,
                partition_max_bytes: i32::MAX,
            }],
        });
        let asked_at = self.cluster().now;
        let Some(Response::Fetch(fetch)) = self.ask(self.node(*to), request) else {
            return Ok(disconnected());
        };
        let part = &fetch.partitions[0];
        // The first batch may begin before the requested offset.
        let records: Vec<Entry> = self.fetched_entries(part).into_iter().filter(|(at, ..)| *at >= *offset).collect();
        let mut json = json!({
            "error": part.error.name(),
            "hw": part.high_watermark.0,
            "last_stable_offset": part.last_stable_offset.0,
            "preferred_read_replica": part.preferred_read_replica.map_or(-1, |replica| replica.0),
            "records": records,
        });
        if let Some(end) = part.diverging_epoch {
            json["diverging"] = json!([end.epoch.0, end.end_offset.0]);
        }
        if *max_wait_ms > 0 {
            // A Fetch counts as parked if the broker held it for at least 80 % of its maximum wait.
            let nearly_max_wait = asked_at + Millis(i64::from(*max_wait_ms) * 8 / 10);
            json["parked"] = json!(self.cluster().now >= nearly_max_wait);
        }
        Ok(json)
    }

    /// `at` is a timestamp, or one of the negative values that have a special meaning in Kafka's protocol.
    fn list_offsets(&mut self, partition: TopicPartition, to: i32, at: i64, epoch: Option<i32>) -> ReplayResult<Value> {
        let request = Request::ListOffsets(ListOffsetsRequest {
            reader: Reader::Consumer { isolation: Isolation::ReadUncommitted, rack: None },
            partitions: vec![ListOffsetsPartition {
                partition,
                current_leader_epoch: epoch.map(LeaderEpoch),
                spec: match at {
                    -1 => OffsetSpec::Latest,
                    -2 => OffsetSpec::Earliest,
                    -3 => OffsetSpec::MaxTimestamp,
                    time => OffsetSpec::Timestamp(time),
                },
            }],
        });
        let Some(Response::ListOffsets(list)) = self.ask(self.node(to), request) else {
            return Ok(disconnected());
        };
        let part = &list.partitions[0];
        Ok(json!({
            "error": part.error.name(),
            "timestamp": part.timestamp,
            "offset": part.offset.0,
            "epoch": part.leader_epoch.0,
        }))
    }
}

fn acks_of(acks: i16) -> Acks {
    match acks {
        -1 => Acks::All,
        0 => Acks::None,
        1 => Acks::Leader,
        other => Acks::Invalid(other),
    }
}

fn produce_result(answer: Option<Answer>) -> Value {
    let Some(Answer::Response(response)) = answer else {
        return disconnected();
    };
    let Response::Produce(produce) = *response else {
        return Value::Null;
    };
    let part = &produce.partitions[0];
    let mut json = json!({"error": part.error.name(), "base_offset": part.base_offset.0});
    if let Some(hint) = part.current_leader {
        json["current_leader"] = json!([hint.leader.map_or(-1, |id| id.0), hint.leader_epoch.0]);
    }
    json
}
