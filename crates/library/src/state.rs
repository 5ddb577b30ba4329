//! What `state()` returns. These doc comments also become those of the TypeScript types.

mod parts;
mod read;

use serde::Serialize;

pub use self::parts::parts;
pub use self::read::{InMs, read, text};
use crate::arguments::Acks;

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct State {
    /// In milliseconds since the end of the set-up, like all times.
    pub time: f64,
    pub brokers: Vec<Broker>,
    pub partitions: Vec<Partition>,
    /// The Produce and Fetch requests and responses in flight.
    pub messages: Vec<Message>,
    /// Every record that was passed to any producer, oldest first, unless the option `records` limits them.
    pub sends: Vec<SentRecord>,
    /// How many records have been passed to producers. If `sends` is shorter, the option `records` has cut it.
    pub send_count: usize,
    pub consumers: Vec<Consumer>,
}

#[derive(Serialize, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Broker {
    pub id: i32,
    #[cfg_attr(test, ts(type = r#""starting" | "running" | "fenced" | "stopping" | "paused" | "down""#))]
    pub state: &'static str,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Partition {
    pub topic: String,
    pub partition: i32,
    /// As the controller has it, like the epoch and the ISR. A crashed broker stays the leader until it is fenced.
    pub leader: Option<i32>,
    pub leader_epoch: i32,
    /// The brokers of the in-sync replicas.
    pub isr: Vec<i32>,
    /// The brokers of the eligible leader replicas, which the controller assumes to have every committed record. One that
    /// has lost data stays until its broker registers again.
    pub elr: Vec<i32>,
    /// The `min.insync.replicas` in effect. Except in Kafka 3.6, that is at most the number of replicas.
    pub min_in_sync_replicas: i32,
    /// In the order of the assignment.
    pub replicas: Vec<Replica>,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Replica {
    pub broker: i32,
    /// What this broker believes. It is `offline` while the broker is down, or knows of no leader.
    #[cfg_attr(test, ts(type = r#""leader" | "follower" | "offline""#))]
    pub role: &'static str,
    /// The offset that the next record will get.
    pub log_end_offset: i64,
    /// This broker knows that the offsets below it are committed. `null` while the broker hasn't loaded the replica, as when
    /// it is down or starting.
    pub high_watermark: Option<i64>,
    /// The newest records on its disk, oldest first.
    pub records: Vec<LogRecord>,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LogRecord {
    pub offset: i64,
    pub key: Option<String>,
    /// `null` in a tombstone, and in the marker that ends a transaction.
    pub value: Option<String>,
    /// The epoch of the leader that appended it.
    pub leader_epoch: i32,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Message {
    #[cfg_attr(test, ts(type = r#""Produce" | "Fetch""#))]
    pub api: &'static str,
    pub is_response: bool,
    /// A process as stories name it: `b1` for broker 1, or a client's name.
    pub from: String,
    pub to: String,
    pub sent_at: f64,
    /// `null` while something holds it up, such as a cut link or an earlier request.
    pub arrives_at: Option<f64>,
    pub parts: Vec<MessagePart>,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessagePart {
    pub topic: String,
    pub partition: i32,
    /// The offset that a Fetch request asks for. `null` in other messages.
    pub fetch_offset: Option<i64>,
    /// How many records it carries.
    pub records: usize,
    /// Kafka's name of the error in a response, such as `NOT_LEADER_OR_FOLLOWER`. `null` if there is none.
    pub error: Option<&'static str>,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SentRecord {
    pub topic: String,
    /// `null` until the producer has sent it, unless you chose one.
    pub partition: Option<i32>,
    /// Where a leader has appended it. `null` if none has.
    pub offset: Option<i64>,
    pub key: Option<String>,
    pub value: Option<String>,
    pub acks: Acks,
    /// What the producer has told its application.
    pub result: SendResult,
    /// Kafka's name of the error, such as `NOT_ENOUGH_REPLICAS` or `TimeoutException`, if the send has failed with one.
    pub error: Option<&'static str>,
    /// What has really become of the record, which no producer can know.
    pub fate: Fate,
    /// The producer's name, as `from` and `to` have it in a message.
    pub producer: String,
    /// When it was passed to the producer. It is negative if that was during the set-up.
    pub sent_at: f64,
    /// When it got its result. `null` while it is pending.
    pub finished_at: Option<f64>,
    /// How often it is in the log of the partition's `leader`. More than one is a duplicate.
    pub copies: usize,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum SendResult {
    Pending,
    Acknowledged,
    Failed,
    /// With acks=0 there is no acknowledgement.
    Sent,
}

/// The fates of `simulation::ledger`, which defines them.
#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Fate {
    Waiting,
    Uncommitted,
    Committed,
    Undecided,
    NotStored,
    Lost,
}

#[derive(Serialize, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Consumer {
    pub name: String,
    /// Its `group.id`.
    pub group: Option<String>,
    /// The partitions that are assigned to it. There are none while it is down.
    pub partitions: Vec<ConsumerPartition>,
}

#[derive(Serialize, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConsumerPartition {
    pub topic: String,
    pub partition: i32,
    /// The next offset that it will read. `null` while it is finding out where to start.
    pub position: Option<i64>,
    /// The offset that its group has stored. `null` without a group, or before the first commit.
    pub committed_offset: Option<i64>,
    /// The broker that it fetches from, which can be a follower. `null` while it knows of none.
    pub broker: Option<i32>,
}
