//! What became of records, as the stage shows it at producers, consumers and logs.

use serde::Serialize;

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

/// What a producer has told its application.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum SendResult {
    Waiting,
    /// Nothing yet, and an attempt has failed.
    Retrying,
    Written,
    /// With acks=0.
    Sent,
    Failed,
    /// The producer ended before it had an answer.
    Unknown,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ToldView {
    pub name: String,
    /// Which of the producer's records it is.
    pub n: u32,
    pub sent_at: i64,
    /// The position of the act that sent it.
    pub act: u64,
    /// Of the leader that appended it last.
    pub epoch: Option<i32>,
    pub result: SendResult,
    /// How many times it was sent.
    pub attempts: u32,
    /// Of a written record: the offset that the producer was told.
    pub offset: Option<i64>,
    /// Of a failed one: Kafka's name of the error.
    pub error: Option<String>,
    pub mark: Option<RecordMark>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReadView {
    pub name: String,
    pub partition: String,
    pub offset: i64,
    pub epoch: i32,
    pub mark: Option<RecordMark>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LostRecordView {
    pub name: String,
    /// Where it was. Another record may have that offset now.
    pub offset: i64,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RawClientView {
    pub node: String,
    pub told: Vec<ToldView>,
}
