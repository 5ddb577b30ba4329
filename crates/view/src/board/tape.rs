//! The tape: how the page draws a busy log. Each record is a mark that passes a fixed line when it is committed.
//!
//! A partition's tape is its leader's log, followed by the records that are on their way there. Replicas hold a part of
//! it, and perhaps a tail of their own. Times are in µs since the story's `begin`.

mod log;
mod pending;
mod read;
mod stall;

use serde::Serialize;

pub(crate) use self::read::add_tapes;
pub(crate) use self::stall::add_stalls;

/// The tapes of a cluster that is small enough to show them all.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Tapes {
    /// Steady sending has begun, so records pass too quickly for their names to be read.
    pub is_busy: bool,
    /// One for each partition, except those of Kafka's internal topics.
    pub partitions: Vec<Tape>,
}

#[derive(Serialize, Clone, PartialEq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Tape {
    pub partition: String,
    /// The offset after the last committed record. It falls only when committed records are lost.
    pub line: i64,
    /// The leader's, or `line` while none acts. It is below `line` for a moment after an election.
    pub high_watermark: i64,
    /// The newest rises of `line`, newest first.
    pub rises: Vec<Rise>,
    /// The offset of the first record of `runs`, a little before `line`.
    pub start: i64,
    /// The end of the leader's log. Later records of `runs` are queued, travelling or being retried.
    pub log_end: i64,
    /// A second broker has the records below this offset.
    pub copied: i64,
    pub runs: Vec<TapeRun>,
    /// In the order of the assignment.
    pub replicas: Vec<TapeReplica>,
    /// All records of this partition that the run has lost so far. They are not in `runs`.
    pub lost: u32,
    /// Kafka's name of the error with which a broker has last answered one of the records after `log_end`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub refusal: Option<&'static str>,
}

/// A step that has committed records.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Rise {
    pub position: u64,
    pub time: i64,
    pub records: i64,
}

/// Neighbouring records that look the same.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TapeRun {
    pub records: i64,
    pub state: RecordState,
    /// Their producer reported success before they were committed.
    pub is_acknowledged_early: bool,
    /// A retry has appended them a second time. The tally counts them once.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_repeat: bool,
    /// Of the leader that appended them.
    pub epoch: Option<i32>,
}

/// See `RecordStates`, which counts them.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum RecordState {
    Safe,
    Waiting,
    AtRisk,
    Failed,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TapeReplica {
    pub broker: i32,
    /// Its log matches the leader's below this offset.
    pub end: i64,
    /// How many records it has after that, which it will truncate.
    pub diverged: i64,
    /// How many of those are lost.
    pub lost: u32,
    /// The broker that it fetches from, which may be a former leader.
    pub source: Option<i32>,
    /// A story keeps it from fetching.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_held_back: bool,
}
