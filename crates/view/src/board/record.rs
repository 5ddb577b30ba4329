//! The outcome of records, as the stage (the page's picture of the cluster) shows it at producers, consumers and logs.
//!
//! A record's `name` is its key, or else a letter. A position is a number of simulation steps, and an act is something
//! done to the cluster, such as a `produce` command.

use serde::Serialize;

pub use crate::record::state::Safety;

/// Something that went wrong with a record.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum RecordMark {
    Lost,
    /// A log has it twice, or a consumer got it again.
    Duplicate,
    /// It comes after a record that its producer sent later.
    Reordered,
    /// At a producer: the send failed, yet a log has the record.
    Stored,
    /// At a consumer: it is lost, and the consumer got another record at its offset.
    Missed,
}

/// The result that a producer has reported to its application.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum SendResult {
    Waiting,
    /// No result yet, and at least one attempt has failed.
    Retrying,
    Written,
    /// Sent with acks=0, so there is no acknowledgement.
    Sent,
    Failed,
    /// The producer's process ended before a response came.
    Unknown,
}

/// A record that a producer has sent, with its result.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SentRecordView {
    pub name: String,
    /// The record's number among those of its producer, from 0.
    #[serde(skip)]
    pub n: u32,
    pub sent_at: i64,
    /// The position of the act that sent it.
    pub act: u64,
    /// The epoch of the leader that appended it last.
    #[serde(skip)]
    pub epoch: Option<i32>,
    pub result: SendResult,
    /// How many times it was sent.
    #[serde(skip)]
    pub attempts: u32,
    /// The offset in the acknowledgement.
    #[serde(skip)]
    pub offset: Option<i64>,
    /// Kafka's name of the error, if the send failed.
    pub error: Option<String>,
    #[serde(skip)]
    pub mark: Option<RecordMark>,
    /// Absent unless a log has it or had it, or the producer has reported success.
    #[serde(skip)]
    pub safety: Option<Safety>,
    /// The tally counts it as at risk.
    #[serde(skip)]
    pub is_at_risk: bool,
    /// `open`, `committed` or `aborted`, by the markers in the leader's log. Absent outside transactions.
    #[serde(skip)]
    pub transaction: Option<&'static str>,
    /// The partition and the broker of its latest attempt.
    #[serde(skip)]
    pub partition: Option<String>,
    #[serde(skip)]
    pub sent_to: Option<i32>,
    /// Kafka's name of the error in the latest response, while the record is not acknowledged.
    #[serde(skip)]
    pub refusal: Option<&'static str>,
}

/// The ledger's records of all producers.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Tally {
    /// The leader's log has them more than once.
    pub twice: u32,
    /// The failed records that are in the log all the same, so that sending them again would duplicate them.
    #[serde(skip)]
    pub failed_but_stored: u32,
    pub states: RecordStates,
}

/// Every record that was passed to `send()` is in one of these counts. With acks=0, sending counts as the acknowledgement.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RecordStates {
    /// Acknowledged, committed, and on at least two brokers.
    pub safe: u32,
    /// Its producer has no result yet.
    pub waiting: u32,
    /// Acknowledged, but not committed, or on one broker only.
    pub at_risk: u32,
    /// Acknowledged, but a leader has taken over without it.
    pub lost: u32,
    /// Acknowledged, in a transaction that is still open.
    pub open: u32,
    /// Acknowledged, in a transaction that was aborted.
    pub aborted: u32,
    /// The send has failed, or its producer has ended without a result. A log may have the record all the same.
    pub failed: u32,
}

impl RecordStates {
    pub fn acknowledged(self) -> u32 {
        self.safe + self.at_risk + self.lost + self.open + self.aborted
    }

    pub fn sent(self) -> u32 {
        self.acknowledged() + self.waiting + self.failed
    }
}

/// One producer's share of the run's `Tally`.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProducerTally {
    pub lost: u32,
}

/// A batch that a broker has answered with an error, and that no log has.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RefusalView {
    pub broker: i32,
    /// The name of its first record.
    pub name: String,
    /// Kafka's name of the error.
    pub error: &'static str,
    /// How many times it was sent.
    #[serde(skip)]
    pub attempts: u32,
}

/// A record that a consumer has read, or missed.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReadView {
    #[serde(skip)]
    pub name: String,
    pub partition: String,
    #[serde(skip)]
    pub offset: i64,
    #[serde(skip)]
    pub epoch: i32,
    #[serde(skip)]
    pub mark: Option<RecordMark>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LostRecordView {
    pub name: String,
    /// Its former offset, which another record may have by now.
    pub offset: i64,
}

/// A client that sends single Produce requests, without a producer's batching and retries.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RawClientView {
    pub node: String,
    /// The records that this client has sent, each with its result, as in `ProducerView`.
    #[serde(skip)]
    pub sends: Vec<SentRecordView>,
    /// A producer has written a record that it sent after this client's last one, so this client's failures are past.
    pub outdated: bool,
}
