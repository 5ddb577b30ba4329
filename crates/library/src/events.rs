//! What `events()` returns. The doc comments of fields also become those of the TypeScript types.

mod read;

use serde::Serialize;

pub use self::read::Period;
use crate::state::MessagePart;

#[derive(Serialize, PartialEq, Debug)]
#[serde(tag = "type", rename_all = "kebab-case", rename_all_fields = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ClusterEvent {
    /// A process has read a request or a response.
    Message {
        time: f64,
        /// Kafka's name of the API, such as `Fetch` or `BrokerHeartbeat`.
        api: &'static str,
        is_response: bool,
        /// A process as stories name it: `b1` for broker 1, `c1` for the controller, or a client's name.
        from: String,
        to: String,
        sent_at: f64,
        /// The same as `time`, so it includes any wait in the receiver's socket.
        arrives_at: f64,
        /// Empty unless the API is Produce or Fetch.
        parts: Vec<MessagePart>,
    },
    Append {
        time: f64,
        broker: i32,
        topic: String,
        partition: i32,
        log_end_offset: i64,
        previous: i64,
    },
    Truncate {
        time: f64,
        broker: i32,
        topic: String,
        partition: i32,
        log_end_offset: i64,
        previous: i64,
    },
    HighWatermark {
        time: f64,
        broker: i32,
        topic: String,
        partition: i32,
        high_watermark: i64,
        /// `null` if the broker has just loaded the replica, as after a restart.
        previous: Option<i64>,
    },
    /// The controller has begun a leader epoch.
    Leader {
        time: f64,
        topic: String,
        partition: i32,
        /// `null` if the partition now has no leader.
        leader: Option<i32>,
        leader_epoch: i32,
    },
    Isr {
        time: f64,
        topic: String,
        partition: i32,
        isr: Vec<i32>,
    },
    Broker {
        time: f64,
        broker: i32,
        #[cfg_attr(test, ts(type = r#"Broker["state"]"#))]
        state: &'static str,
    },
    /// A consumer's poll has returned records.
    Read {
        time: f64,
        consumer: String,
        topic: String,
        partition: i32,
        records: Vec<ReadRecord>,
    },
}

#[derive(Serialize, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReadRecord {
    pub offset: i64,
    pub key: Option<String>,
    /// `null` in a tombstone.
    pub value: Option<String>,
}
