//! The tape: how the page draws a busy log. Each record is a mark that passes a fixed line when it is committed.
//!
//! A partition's tape is its leader's log, followed by the records that are on their way there. Replicas hold a part of
//! it, and perhaps a tail of their own. Times are in µs since the story's `begin`.

mod log;
mod pending;
mod read;
mod replica;
mod stall;

use serde::Serialize;

pub(super) use self::log::line_of;
pub(crate) use self::read::add_tapes;
pub(crate) use self::stall::add_stalls;
use super::isr_exit::IsrExit;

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
    /// The ISR is large enough now, but won't be once the replicas with an `isr_exit` have left it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub will_be_under_min_isr: bool,
    /// The name of the last record of `runs`, if that is the single record which the user has sent last.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub last_name: Option<String>,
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
    /// The ledger has them as lost. `state` is then what they were before.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_lost: bool,
}

impl TapeRun {
    /// Records that the leader's log does not have.
    fn off_the_log(records: i64, state: RecordState) -> TapeRun {
        let is_acknowledged_early = state == RecordState::AtRisk;
        TapeRun { records, state, is_acknowledged_early, is_repeat: false, epoch: None, is_lost: false }
    }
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

#[derive(Serialize, Clone, PartialEq, Eq, Debug, Default)]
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
    /// Present if it has diverged, or lacks committed records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub own: Option<LogEnd>,
    /// Present for 4 s after it has truncated its log.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub truncation: Option<TapeTruncation>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub isr_exit: Option<IsrExit>,
    /// Like `Tape::last_name`, for the last record of this log.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub last_name: Option<String>,
}

/// The last records of a log that no longer moves with the tape.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LogEnd {
    /// The offset that stood at the line when it left the tape.
    pub line: i64,
    /// The offset of the first record of `runs`.
    pub start: i64,
    pub runs: Vec<TapeRun>,
}

#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TapeTruncation {
    pub position: u64,
    pub time: i64,
    /// The records that it has removed.
    pub tail: LogEnd,
}
